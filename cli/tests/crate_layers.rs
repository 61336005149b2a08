//! Checks that each crate imports only from the layers below its own, and that it stays small enough to have one job.

use crate::repository::{files, read};

/// The folders of the crates, from the lowest layer to the highest. ARCHITECTURE.md shows the same layers.
const LAYERS: &[&[&str]] = &[
    &["sim-core"],
    &["crates/search", "crates/http", "crates/judge"],
    &["models", "crates/text", "crates/specs"],
    &["crates/storage"],
    &["checker", "crates/tools"],
    &[
        "crates/formats",
        "crates/explorer",
        "crates/stream",
        "crates/fetches",
        "crates/logs",
    ],
    &["crates/view"],
    &["crates/records"],
    &["crates/cluster"],
    &["crates/advisor", "crates/diagnosis"],
    &["crates/conform", "crates/args"],
    &["crates/shell"],
    &["wire", "autopsy", "crates/verify"],
    &["scenarios", "kafka-sim-test"],
    &["page", "real", "crates/trial", "crates/live", "crates/console"],
    &["cli", "benches", "book/reference"],
];

/// Maximum lines of a crate without its tests. `models` has no limit: it has one job, and a step must be inlined.
const LINES_MAX: usize = 21_000;
/// The limit of `scenarios`, which is only the built-in data, the test helpers and the old paths.
const SCENARIOS_LINES_MAX: usize = 7_000;

#[test]
fn each_crate_has_a_layer() {
    let manifests = files("toml");
    let folders = manifests.iter().filter_map(|path| path.strip_suffix("/Cargo.toml"));
    for folder in folders.filter(|folder| !folder.starts_with("compat/")) {
        assert!(LAYERS.concat().contains(&folder), "{folder} has no layer");
    }
}

#[test]
fn a_crate_imports_only_from_lower_layers() {
    for (height, layer) in LAYERS.iter().enumerate() {
        for importer in *layer {
            for other in LAYERS[height..].concat() {
                assert!(!imports(importer, other), "{importer} imports {other}");
            }
        }
    }
}

#[test]
fn only_the_page_and_the_program_import_the_old_paths() {
    let mut importers = LAYERS.concat();
    importers.retain(|importer| imports(importer, "scenarios"));
    assert_eq!(importers, ["page", "cli"]);
}

#[test]
fn no_crate_is_too_large() {
    for folder in LAYERS.concat() {
        let limit = match folder {
            "models" => continue,
            "scenarios" => SCENARIOS_LINES_MAX,
            _ => LINES_MAX,
        };
        let lines = lines_without_tests(folder);
        assert!(
            lines < limit,
            "{folder} has {lines} lines: a new capability gets a new crate"
        );
    }
}

/// Returns true if the crate in the folder `importer` depends on that in the folder `imported`. Its tests do not count.
fn imports(importer: &str, imported: &str) -> bool {
    let manifest = read(&format!("{importer}/Cargo.toml"));
    let (before_tests, _) = manifest.split_once("[dev-dependencies]").unwrap_or((&manifest, ""));
    let package = imported.replace("crates/", "sim-");
    let mut names = before_tests.lines().filter_map(|line| line.split(['.', ' ']).next());
    names.any(|name| name == package)
}

/// Counts the lines of the sources of a crate, with comments and blank lines.
fn lines_without_tests(folder: &str) -> usize {
    let prefix = format!("{folder}/src/");
    let mut lines = 0;
    for path in files("rs") {
        if path.starts_with(&prefix) && !path.ends_with("/tests.rs") {
            let text = read(&path);
            let (code, _) = text.split_once("#[cfg(test)]\nmod tests {").unwrap_or((&text, ""));
            lines += code.lines().count();
        }
    }
    lines
}
