//! Checks that each crate imports only from its own layer and from earlier ones, that it has a reason to be a crate, and that no
//! command imports another one.

use crate::import_circles::{Graph, files_of, graph_of_texts};
use crate::repository::{files, read};

/// The folders that contain crates. A crate imports only from its own folder, and from those before it.
const LAYERS: [&str; 13] = [
    "sim-core",
    "models",
    "checker",
    "scenarios",
    "wire",
    "kafka-sim-test",
    "ops",
    "real",
    "page",
    "cli",
    "benches",
    "book",
    ".ci",
];

/// The nested crates with fewer than two importers, and the reason why each is not a module of another crate.
/// Those at the top need no entry, because users know their names.
const SINGLE_IMPORTER: &[(&str, &str)] = &[
    ("ops/live", "it alone needs the packages for TLS, SASL and key stores"),
    (
        "real/conform",
        "the tests of `scenarios` also compare its recordings with the model",
    ),
    (
        "book/reference",
        "it reads the other crates as text, and so builds in seconds",
    ),
    (".ci/unit-tests", "Cargo has one level of optimisation for each package"),
];

#[test]
fn each_crate_has_a_layer() {
    let crates = crates();
    for manifest in files("toml") {
        if let Some(folder) = manifest.strip_suffix("/Cargo.toml") {
            assert!(
                crates.iter().any(|member| member == folder),
                "{folder} is no member of the workspace"
            );
        }
    }
    for folder in &crates {
        assert!(LAYERS.contains(&top_folder(folder)), "{folder} has no layer");
    }
}

#[test]
fn a_crate_imports_nothing_from_a_later_layer() {
    assert!(
        imports("scenarios/cluster", "checker/explain"),
        "the manifests are not understood"
    );

    let crates = crates();
    let layer = |folder: &str| LAYERS.iter().position(|layer| *layer == top_folder(folder));
    for importer in &crates {
        for later in crates.iter().filter(|other| layer(other) > layer(importer)) {
            assert!(!imports(importer, later), "{importer} imports {later}");
        }
    }
}

/// It lies in a later layer than `models`, so the order of the layers would allow that import.
#[test]
fn the_exhaustive_search_knows_nothing_of_kafka() {
    let mut imported = crates();
    imported.retain(|folder| imports("checker/search", folder));
    assert_eq!(imported, ["sim-core", "sim-core/text"]);
}

#[test]
fn an_internal_crate_has_a_second_importer_or_another_reason() {
    let crates = crates();
    for folder in crates.iter().filter(|folder| folder.contains('/')) {
        let importers = crates.iter().filter(|importer| imports(importer, folder)).count();
        let has_reason = SINGLE_IMPORTER.iter().any(|(listed, _)| listed == folder);
        assert_eq!(importers < 2, has_reason, "{folder} has {importers} importers");
    }
}

#[test]
fn the_architecture_shows_the_layers_in_order_and_each_readme_names_its_crates() {
    let architecture = read("ARCHITECTURE.md");
    let tree = architecture.split("```").nth(1).expect("the page begins with the tree");
    let rows = Vec::from_iter(tree.lines().filter_map(|line| Some(line.split_once('/')?.0)));

    let layers = Vec::from_iter(rows.iter().copied().filter(|row| LAYERS.contains(row)));
    assert_eq!(layers, LAYERS);
    for document in files("md").iter().filter(|path| path.contains('/')) {
        assert!(
            rows.contains(&top_folder(document)),
            "the tree lacks the folder of {document}"
        );
    }

    for folder in crates() {
        let Some((top, nested)) = folder.split_once('/') else {
            continue;
        };
        assert!(
            rows.contains(&format!("  {nested}").as_str()),
            "the tree lacks {folder}"
        );
        if top != ".ci" {
            let readme = read(&format!("{top}/README.md"));
            assert!(
                readme.contains(&format!("{nested}/")),
                "{top}/README.md does not name {nested}/"
            );
        }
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
                assert!(!makes_exit_code(line), "{path} must ask its `Verdict`: {line}");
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

/// Returns the folders of the members of the workspace.
fn crates() -> Vec<String> {
    let manifest = read("Cargo.toml");
    let (_, members) = manifest
        .split_once("\nmembers = [")
        .expect("the workspace lists its members");
    let (members, _) = members.split_once(']').expect("the list ends");
    members.split('"').skip(1).step_by(2).map(String::from).collect()
}

fn top_folder(path: &str) -> &str {
    path.split_once('/').map_or(path, |(top, _)| top)
}

/// Returns true if the crate in the folder `importer` depends on that in the folder `imported`. Its tests do not count.
fn imports(importer: &str, imported: &str) -> bool {
    let manifest = read(&format!("{imported}/Cargo.toml"));
    let name = manifest.lines().find_map(|line| line.strip_prefix("name = "));
    let package = name.expect("a package has a name").trim_matches('"');

    let manifest = read(&format!("{importer}/Cargo.toml"));
    let tables = manifest.split("\n[").filter_map(|table| table.split_once("]\n"));
    let mut dependencies = tables
        .filter(|(heading, _)| heading.ends_with("dependencies") && !heading.ends_with("dev-dependencies"))
        .flat_map(|(_, rows)| rows.lines());
    dependencies.any(|row| row.split(['.', ' ']).next() == Some(package))
}
