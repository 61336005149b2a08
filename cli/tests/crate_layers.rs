//! Checks that each crate imports only from the layers below its own, that it has a reason to be a crate, and that no
//! command imports another one.

use crate::import_circles::{Graph, files_of, graph_of_texts};
use crate::repository::{files, read};

/// The folders of the crates, from the lowest layer to the highest. ARCHITECTURE.md shows the same layers.
const LAYERS: &[&[&str]] = &[
    &["sim-core", "crates/http"],
    &["models", "checker/search", "sim-core/text"],
    &["checker/specs", "models/tools"],
    &["crates/storage"],
    &["checker"],
    &["checker/explorer", "scenarios/formats", "crates/stream"],
    &["scenarios/cluster", "scenarios/steps"],
    &["autopsy", "crates/diagnosis", "real/conform", "scenarios/shell"],
    &["ops/advisor", "real/classes"],
    &["wire", "real", "scenarios"],
    &["page", "kafka-sim-test", "ops/live"],
    &["cli", "benches", "book/reference", ".ci/unit-tests"],
];

/// The crates in `crates/` with fewer than two importers, and the reason why each is not a module of another crate.
/// Those at the top need no entry, because users know their names.
const SINGLE_IMPORTER: &[(&str, &str)] = &[
    (
        "real/conform",
        "the tests of `scenarios` also compare its recordings with the model",
    ),
    ("ops/live", "it alone needs the packages for TLS, SASL and key stores"),
    (".ci/unit-tests", "Cargo has one level of optimisation for each package"),
];

#[test]
fn each_crate_has_a_layer() {
    let manifests = files("toml");
    let folders = manifests.iter().filter_map(|path| path.strip_suffix("/Cargo.toml"));
    for folder in folders {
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

/// `kafka-sim-test` needs only the catalogue of `scenarios`, to name the bug behind a failure.
#[test]
fn only_the_users_of_the_catalogue_import_scenarios() {
    let mut importers = LAYERS.concat();
    importers.retain(|importer| imports(importer, "scenarios"));
    assert_eq!(importers, ["page", "kafka-sim-test", "cli"]);
}

#[test]
fn an_internal_crate_has_a_second_importer_or_another_reason() {
    let crates = LAYERS.concat();
    for folder in crates.iter().filter(|folder| folder.starts_with("crates/")) {
        let importers = crates.iter().filter(|importer| imports(importer, folder)).count();
        let has_reason = SINGLE_IMPORTER.iter().any(|(listed, _)| listed == folder);
        assert_eq!(importers < 2, has_reason, "{folder} has {importers} importers");
    }
}

#[test]
fn the_architecture_has_a_line_for_each_crate_and_each_folder_at_the_top() {
    let architecture = read("ARCHITECTURE.md");
    let documents = files("md");
    let top_folders = documents.iter().filter_map(|path| Some(path.split_once('/')?.0));
    for folder in top_folders.filter(|folder| *folder != "crates").chain(LAYERS.concat()) {
        let has_line = |line: &str| line.starts_with(&format!("| `{folder}` |"));
        assert!(
            architecture.lines().any(has_line),
            "ARCHITECTURE.md has no line for {folder}"
        );
    }
}

#[test]
fn no_command_imports_another_one() {
    let files = files_of("cli");
    assert!(files["commands"].contains("commands::explore"), "{files:?}");
    assert_eq!(imports_of_commands(files), [""; 0]);
}

#[test]
fn no_command_decides_that_a_search_has_failed_or_is_inconclusive() {
    let searches = [
        "audit", "check", "compare", "explore", "matrix", "mutants", "replay", "shrink", "spec", "sweep", "test",
    ];
    let mut starts = Vec::from(searches.map(|command| format!("cli/src/commands/{command}")));
    starts.extend(["answers", "on_kafka", "servers"].map(|folder| format!("cli/src/{folder}")));
    let sources = files("rs");
    for start in starts {
        let paths = Vec::from_iter(sources.iter().filter(|path| path.starts_with(&start)));
        assert!(!paths.is_empty(), "{start} has moved");
        for path in paths {
            for line in read(path).lines() {
                assert!(
                    !makes_exit_code(line),
                    "{path} must ask `Expected` or `SearchGoal`: {line}"
                );
            }
        }
    }
    assert!(makes_exit_code("Verdict::Violated { .. } => Exit::Unexpected,"));
}

/// A report may compare an exit code, or match on it, to choose its words.
fn makes_exit_code(line: &str) -> bool {
    let mut places = ["Exit::Unexpected", "Exit::Inconclusive", "expected_if("]
        .into_iter()
        .filter_map(|code| line.split_once(code));
    places.any(|(before, after)| !before.ends_with("== ") && !after.contains("=>"))
}

#[test]
fn an_import_of_a_command_is_noticed() {
    #[track_caller]
    fn check(importer: &str, text: &str, expected: &[&str]) {
        let files = [
            ("call", "pub struct Call;"),
            (
                "commands",
                "use crate::call::Call; fn dispatch() { run::run(); replay::run() }",
            ),
            ("commands::run", "pub fn run() {}"),
            ("commands::replay", "pub fn run() {}"),
            ("commands::replay::report", "pub fn head() {}"),
            (importer, text),
        ];
        assert_eq!(imports_of_commands(&graph_of_texts(&files)), expected, "{text}");
    }
    check("commands::run", "use super::Call; fn run(call: Call) {}", &[]);
    check("commands::replay", "fn run() { report::head() }", &[]);
    check(
        "commands::run",
        "use super::replay; fn run() { replay::run() }",
        &["commands::run imports commands::replay"],
    );
    check(
        "commands::run::steps",
        "fn run() { crate::commands::replay::report::head() }",
        &["commands::run::steps imports commands::replay::report"],
    );
    check(
        "traces",
        "fn read() { crate::commands::run::run() }",
        &["traces imports commands::run"],
    );
}

/// Returns each import of a command's file from outside of that command. Only `commands` itself may have one, to dispatch.
fn imports_of_commands(files: &Graph) -> Vec<String> {
    fn command_of(file: &str) -> Option<&str> {
        file.strip_prefix("commands::")?.split("::").next()
    }
    let mut found = Vec::new();
    for (importer, needs) in files.iter().filter(|(file, _)| *file != "commands") {
        let is_foreign = |needed: &&String| command_of(needed).is_some() && command_of(needed) != command_of(importer);
        found.extend(
            needs
                .iter()
                .filter(is_foreign)
                .map(|needed| format!("{importer} imports {needed}")),
        );
    }
    found
}

/// Returns true if the crate in the folder `importer` depends on that in the folder `imported`. Its tests do not count.
fn imports(importer: &str, imported: &str) -> bool {
    let manifest = read(&format!("{importer}/Cargo.toml"));
    let (before_tests, _) = manifest.split_once("[dev-dependencies]").unwrap_or((&manifest, ""));
    let package = imported.replace("crates/", "sim-");
    let mut names = before_tests.lines().filter_map(|line| line.split(['.', ' ']).next());
    names.any(|name| name == package)
}
