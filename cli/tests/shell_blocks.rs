//! Checks the commands that the manual shows without their output. `documented_commands.rs` runs the `console` blocks.

use std::collections::BTreeSet;

use clap::error::ErrorKind;

use crate::documented_commands::is_of_manual;
use crate::folder::{Folder, copy, root, words};
use crate::repository::{files, read};

/// The examples of this page are those of the help texts, which have their own test.
const COMMANDS_PAGE: &str = "docs/commands.md";

/// A call of `sim` on a page.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Example {
    arguments: Vec<String>,
    page: String,
}

/// Returns the text of each block with this language.
fn blocks<'t>(page: &'t str, language: &str) -> Vec<&'t str> {
    let fenced = page.split("\n```").skip(1).step_by(2);
    let blocks = fenced.filter_map(|block| block.split_once('\n'));
    blocks
        .filter(|(fence, _)| *fence == language)
        .map(|(_, text)| text)
        .collect()
}

/// Returns the calls in `sh` blocks, and those behind a prompt in `text` blocks.
fn examples() -> BTreeSet<Example> {
    let mut found = BTreeSet::new();
    for page in files("md").into_iter().filter(|page| is_of_manual(page)) {
        let text = read(&page);
        let typed = blocks(&text, "sh").into_iter().flat_map(str::lines);
        let shown = blocks(&text, "text").into_iter().flat_map(str::lines);
        for line in typed.chain(shown.filter_map(|line| line.strip_prefix("$ "))) {
            let words = words(line).into_iter();
            let words = Vec::from_iter(words.take_while(|word| !["#", "&", ">"].contains(&word.as_str())));
            let mut calls = words.split(|word| word == "|");
            if let Some(call) = calls.find(|call| call.first().is_some_and(|program| program == "sim")) {
                found.insert(Example {
                    arguments: call[1..].to_vec(),
                    page: page.clone(),
                });
            }
        }
    }
    found
}

impl Example {
    /// True if the command needs real Kafka, a running cluster, a browser, or the reader's own files.
    fn needs_more_than_a_clone(&self) -> bool {
        let has = |words: &[&str]| self.arguments.iter().any(|word| words.contains(&word.as_str()));
        has(&["serve", "page", "test", "ctl"])
            || has(&["--kafka", "--log", "--control-plane", "--bootstrap-server", "--watch"])
            || has(&["my-cluster.ron", "out/notes-kraft-4.4.txt", "--changes"])
    }
}

#[test]
fn the_program_accepts_the_flags_of_each_example() {
    let examples = examples();
    assert!(examples.len() > 200, "only {} examples", examples.len());

    let mut command = sim_cli::args::command();
    for Example { arguments, page } in examples {
        let typed = ["sim"].into_iter().chain(arguments.iter().map(String::as_str));
        if let Err(error) = command.try_get_matches_from_mut(typed) {
            assert_eq!(error.kind(), ErrorKind::DisplayHelp, "{page}: {arguments:?}\n{error}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn each_example_that_needs_only_a_clone_runs() {
    let folder = Folder::with_scenarios();
    copy(&root().join("real/findings"), &folder.path().join("real/findings"));
    folder.write("leader.ron", read("benches/operations/leader.ron"));

    let mut examples = examples();
    examples.retain(|example| example.page != COMMANDS_PAGE && !example.needs_more_than_a_clone());
    assert!(examples.len() > 50, "only {} examples", examples.len());

    let mut failures = String::new();
    for Example { arguments, page } in examples {
        let ran = folder.sim(&Vec::from_iter(arguments.iter().map(String::as_str)));
        if ![0, 1, 3].contains(&ran.code) || ran.stderr.contains("error[") {
            failures += &format!("{page}: sim {}: exit {}\n{}", arguments.join(" "), ran.code, ran.stderr);
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn the_examples_of_the_shell_do_what_their_page_says() {
    let page = read("docs/shell.md");
    let run = |word: &str, flags: &str| {
        let folder = Folder::new();
        let block = blocks(&page, "sh").into_iter().find(|block| block.contains(word));
        folder.write("notes.sh", block.unwrap());
        folder.line(&format!("run notes.sh {flags}")).stdout
    };

    let upgrade = run("kafka-features upgrade", "--release kraft-3.9");
    let mut rest = upgrade.as_str();
    for event in [
        "Could not upgrade metadata.version",
        "eligible.leader.replicas.version was upgraded",
        "node 3 has ended",
    ] {
        (_, rest) = rest
            .split_once(event)
            .unwrap_or_else(|| panic!("no `{event}` in\n{upgrade}"));
    }

    let tiered = run("remote.storage.enable=true", "");
    assert!(
        tiered.contains("\nt:0:3\n") && tiered.contains("\na\nb\nc\n"),
        "{tiered}"
    );
}
