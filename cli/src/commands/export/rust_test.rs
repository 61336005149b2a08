//! A Rust test that repeats a trace.

use crate::loaded::LoadedTrace;

/// Returns the test with the whole trace in it.
pub fn text(opened: &LoadedTrace) -> String {
    let letters = opened.name.chars();
    let name: String = letters
        .map(|letter| {
            if letter.is_ascii_alphanumeric() {
                letter.to_ascii_lowercase()
            } else {
                '_'
            }
        })
        .collect();
    let trace = opened.trace.to_text();
    // A raw text ends at a quote with as many signs as its beginning.
    let mut signs = "#".to_owned();
    while trace.contains(&format!("\"{signs}")) {
        signs.push('#');
    }
    format!("#[test]\nfn trace_{name}() {{\n    scenarios::testing::check_trace(r{signs}\"{trace}\"{signs});\n}}\n")
}
