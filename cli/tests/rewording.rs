//! Tests that no result depends on the wording of a sentence of our own.

use crate::folder::Folder;
use crate::repository::{SOURCES, read};

const TRACE: &str = "scenarios/bugs/kip-101/regression.trace.ron";

#[test]
fn an_old_trace_that_names_another_record_replays_whatever_its_reason_says() {
    let folder = Folder::new();
    let old = read(TRACE).replace(r#"about:"m1""#, r#"about:"m2""#);
    folder.write("reworded.trace.ron", old.replace("but leader", "yet the leader"));
    assert_eq!(folder.line("replay reworded.trace.ron").code, 0);
    folder.write("another.trace.ron", old.replace("step:10", "step:9"));
    assert_eq!(folder.line("replay another.trace.ron").code, 5);
}

#[test]
fn a_filter_by_broker_takes_its_whole_id_from_a_recorded_step() {
    let folder = Folder::new();
    // With an impossible first step, the later ones exist only as recorded.
    let stale = read(TRACE).replace("(1,Command(Client((0))", "(1,Command(Client((7))");
    folder.write("t.trace.ron", stale.replace("of broker 2 ends", "of broker 12 ends"));
    let shown = folder.line("replay t.trace.ron --only broker:1").stdout;
    assert!(shown.contains("of broker 1 ends"), "{shown}");
    assert!(!shown.contains("of broker 12 ends"), "{shown}");
}

#[test]
fn the_crash_of_broker_10_does_not_hide_that_of_broker_1() {
    let folder = Folder::new();
    let scenario = r#"(name: "both", control: Kraft(controllers: [101]), brokers: [1, 2, 10],
        topics: [(name: "t", assignment: [[1, 2, 10]])],
        script: [Stop(broker: 10, how: Kill), Stop(broker: 1, how: Kill), Settle()])"#;
    folder.write("both.ron", scenario);
    let shown = folder.line("run both.ron").stdout;
    assert!(shown.contains("kill broker 10, kill broker 1: t-0"), "{shown}");
}

#[test]
fn the_code_of_an_answer_searches_no_text_for_words() {
    for folder in [
        "scenarios/src/diagnosis/",
        "scenarios/src/ask/",
        "cli/src/answers/",
        "cli/src/commands/check/",
        "cli/src/commands/explore/",
    ] {
        let sources = Vec::from_iter(SOURCES.iter().filter(|(path, _)| path.starts_with(folder)));
        assert!(!sources.is_empty(), "{folder} has moved");
        for (path, text) in sources {
            for line in text.lines().take_while(|line| *line != "#[cfg(test)]") {
                assert!(!searches_for_words(line), "{path} must decide by a type: {line}");
            }
        }
    }
    assert!(searches_for_words(r#"if reason.contains("but leader") {"#));
}

/// A printer may look for punctuation or a conjunction, to join two sentences.
fn searches_for_words(line: &str) -> bool {
    let starts = [".contains(\"", ".starts_with(\"", ".ends_with(\"", ".split_once(\""];
    let mut literals = starts
        .iter()
        .filter_map(|start| line.split_once(start)?.1.split_once('"'));
    let is_word = |part: &&str| part.contains(char::is_alphabetic);
    literals.any(|(literal, _)| literal.split(' ').filter(is_word).count() > 1)
}
