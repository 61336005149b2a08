//! Tests that each command recognises other common files, and suggests the command that accepts them.

use expect_test::{Expect, expect};

use crate::folder::{Folder, root};

/// Returns a folder with inputs of `scenarios/tests/cases`, and with a bug as `sim new` writes it.
fn folder() -> Folder {
    let folder = Folder::new();
    let copy = |from: &str, to: &str| folder.write(to, std::fs::read(root().join(from)).expect("the file exists"));
    for name in [
        "server.properties",
        "reassignment.json",
        "quorum-describe.txt",
        "pasted-with-spaces.txt",
    ] {
        copy(&format!("scenarios/tests/cases/{name}"), name);
    }
    let bugs = "stored/bugs/d99ada6";
    copy(&format!("{bugs}/budgets.ron"), "bugs/budgets.ron");
    for name in ["bug.ron", "scenario.ron"] {
        copy(
            &format!("{bugs}/cut-to-high-watermark/{name}"),
            &format!("bugs/cut-to-high-watermark/{name}"),
        );
    }
    folder
}

#[track_caller]
fn check(folder: &Folder, line: &str, expected: Expect) {
    let ran = folder.line(line);
    expected.assert_eq(&format!("{}{}exit {}\n", ran.stdout, ran.stderr, ran.code));
}

#[test]
fn a_file_of_another_kind_is_named_with_the_command_that_takes_it() {
    let folder = folder();
    check(
        &folder,
        "run server.properties",
        expect![[r#"
            error[scenario]: this is a properties file of Kafka, not a scenario
             --> server.properties
              = help: `sim new scenario mine --from server.properties` makes a scenario of
                      it
            exit 4
        "#]],
    );
    check(
        &folder,
        "explore reassignment.json",
        expect![[r#"
            error[scenario]: this is an assignment for `kafka-reassign-partitions`, not a scenario
             --> reassignment.json
              = help: `sim new scenario mine --from reassignment.json` makes a scenario of
                      it
            exit 4
        "#]],
    );
    check(
        &folder,
        "replay pasted-with-spaces.txt",
        expect![[r#"
        error[trace]: this is a table of `kafka-topics --describe`, not a trace
         --> pasted-with-spaces.txt
          = help: `sim describe tour --against pasted-with-spaces.txt` compares a
                  scenario with it
        exit 4
    "#]],
    );
    check(
        &folder,
        "conform quorum-describe.txt",
        expect![[r#"
        error[recording]: this is output of `kafka-metadata-quorum describe`, not a recording
         --> quorum-describe.txt
          = help: `sim describe 23-separate --quorum --against quorum-describe.txt`
                  compares a quorum with it
        exit 4
    "#]],
    );
    check(
        &folder,
        "describe bugs/cut-to-high-watermark/bug.ron",
        expect![[r#"
        error[scenario]: this is the card of a bug, not a scenario
         --> bugs/cut-to-high-watermark/bug.ron
          = help: `sim mutants --folder bugs` tries the bugs of its catalogue
        exit 4
    "#]],
    );
}

#[test]
fn a_table_that_was_pasted_with_spaces_is_compared_cell_by_cell() {
    let folder = folder();
    let scenario = "(name: \"college\", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
        topics: [(name: \"skcc-college\", assignment: [[2, 3, 1], [3, 1, 2], [1, 2, 3]])])";
    folder.write("college.ron", scenario);
    let ran = folder.line("describe college.ron --against pasted-with-spaces.txt");
    let changes = ran.stdout.split_once("against pasted-with-spaces.txt\n");
    let changes = changes.expect("the comparison follows the table").1.replace("  ", "");
    expect![[r#"
          skcc-college Configs: segment.bytes=1073741824 -> min.insync.replicas=1
          skcc-college-0 Leader: 3 -> 2
          skcc-college-0 Isr: 3,1 -> 2,3,1
          skcc-college-1 Isr: 3,1 -> 3,1,2
          skcc-college-2 Isr: 1,3 -> 1,2,3
    "#]]
    .assert_eq(&changes);
}

#[test]
fn a_reassignment_becomes_a_scenario_with_the_suggested_command() {
    let folder = folder();
    let help = folder.line("run reassignment.json").stderr;
    let command = help.split('`').find_map(|command| command.strip_prefix("sim "));
    let ran = folder.line(command.expect("the help has a command"));
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    let ran = folder.line("run mine.ron --show describe");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    assert!(ran.stdout.contains("Replicas: 1,3,2"), "{}", ran.stdout);
}

#[test]
fn validate_knows_each_kind() {
    let folder = folder();
    folder.write("sim.ron", "(jobs: 1)");
    let files =
        "pasted-with-spaces.txt quorum-describe.txt bugs/cut-to-high-watermark/bug.ron bugs/budgets.ron sim.ron";
    check(
        &folder,
        &format!("validate {files}"),
        expect![[r#"
        pasted-with-spaces.txt   table   valid
        quorum-describe.txt   table of a quorum   valid
        bugs/cut-to-high-watermark/bug.ron   card of a bug   valid
        bugs/budgets.ron   budgets   valid
        sim.ron   settings   valid
        exit 0
    "#]],
    );
    let card = folder
        .read("bugs/cut-to-high-watermark/bug.ron")
        .replace("no-committed-loss", "no-loss");
    folder.write("bugs/cut-to-high-watermark/bug.ron", card);
    assert_eq!(folder.line("validate bugs/cut-to-high-watermark/bug.ron").code, 4);
}
