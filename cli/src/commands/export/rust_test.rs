//! A Rust test that repeats a trace.

use crate::loaded::LoadedTrace;

/// Returns the test with the whole trace in it.
pub fn text(opened: &LoadedTrace) -> String {
    let name = opened.name.to_ascii_lowercase();
    let name = name.replace(|letter: char| !letter.is_ascii_alphanumeric(), "_");
    let trace = opened.trace.to_text();
    // A raw text ends at a quote with as many signs as its beginning.
    let mut signs = "#".to_owned();
    while trace.contains(&format!("\"{signs}")) {
        signs.push('#');
    }
    format!("#[test]\nfn trace_{name}() {{\n    scenarios::testing::check_trace(r{signs}\"{trace}\"{signs});\n}}\n")
}
