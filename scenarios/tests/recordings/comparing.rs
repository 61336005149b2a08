//! A changed recording differs from the simulated cluster exactly in that change.

use sim_conform::{Blueprint, Difference, FileReport, Kinds, conform, not_modelled};
use sim_core::Instant;
use sim_formats::recording::Recording;

use super::text;

/// Compares `changed` with a cluster that repeats the original recording, which is equal in every cell. Returns the time at
/// the end too.
fn run_until_end(name: &str, changed: &str, only: &Kinds) -> (FileReport, Instant) {
    let original = Recording::parse(&text(name)).unwrap();
    let changed = Recording::parse(changed).unwrap_or_else(|e| panic!("{}", e.render(name)));
    let blueprint = Blueprint::of(&original).expect("it is modelled");
    let mut cluster = blueprint.cluster();
    let report = conform(name, &changed, only, &mut cluster);
    (report, cluster.now())
}

fn run(name: &str, changed: &str, only: &Kinds) -> FileReport {
    run_until_end(name, changed, only).0
}

fn told(differences: &[Difference]) -> Vec<String> {
    let one = |d: &Difference| {
        let got = d.got.as_deref().unwrap_or("-");
        format!("{} {}: {} | {got}", d.line, d.what, d.expected)
    };
    differences.iter().map(one).collect()
}

/// Checks the differences after one text of a recording is replaced.
#[track_caller]
fn check(name: &str, from: &str, to: &str, expected: &[&str]) {
    let original = text(name);
    assert!(original.contains(from), "{from} is in {name}");
    let report = run(name, &original.replacen(from, to, 1), &Kinds::all());
    assert_eq!(told(&report.differ), expected);
    assert_eq!(report.cells - report.equal, expected.len());
}

#[test]
fn a_changed_cell_differs_in_exactly_its_line() {
    let name = "elr-kraft-4.3";
    let change = "careful-0 leader 2->-1 epoch 2->4 isr 1,2,3->";
    check(
        name,
        change,
        "careful-0 leader 2->-1 epoch 2->5 isr 1,2,3->",
        &["128 change careful-0 epoch: 5 | 4"],
    );
    check(
        name,
        "Isr: \tElr: 1,2\t",
        "Isr: \tElr: 2\t",
        &["131 table careful-0 Elr: 2 | 1,2"],
    );
    let name = "divergence-kraft-3.9";
    check(
        name,
        "'e-new' -> 0@4",
        "'e-new' -> NOT_LEADER",
        &["43 answer fork-0 produce: NOT_LEADER | 0@4"],
    );
    check(
        name,
        "offset=2, completed",
        "offset=1, completed",
        &["63 cut node 1 fork-0 offset: 1 | 2"],
    );
    let epochs = "[  38.04] @ node 1 fork-0 leader-epoch-checkpoint: 0 0; 1 2";
    check(
        name,
        epochs,
        &epochs.replace("1 2", "1 3"),
        &["68 log node 1 fork-0 leader-epoch: 1 3 | 1 2"],
    );
    check(
        name,
        "Created topic fork.",
        "Created topic for.",
        &["12 tool kafka-topics stdout: Created topic for. | Created topic fork."],
    );
    let record = r#""isr":[2],"leader":2}"#;
    check(
        name,
        record,
        r#""isr":[2],"leader":3}"#,
        &["86 metadata fork-0 leader: 3 | 2"],
    );
    check(
        name,
        "4:e-new\n\n#",
        "4:e-old\n\n#",
        &["75 answer fork-0 consume: 4:e-old | 4:e-new"],
    );
}

#[test]
fn something_more_or_less_is_one_difference() {
    let name = "divergence-kraft-3.9";
    check(
        name,
        " 4:e-new\n\n#",
        "\n\n#",
        &["75 answer fork-0 consume: (nothing) | 4:e-new"],
    );
    let first = "[1-1 epoch 0] 1:b [2-2 epoch 0] 2:c-only-here";
    let both = "[1-1 epoch 0] 1:b [1-1 epoch 0] 1:bb [2-2 epoch 0] 2:c-only-here";
    check(
        name,
        first,
        both,
        &["26 log node 1 fork-0 batch: [1-1 epoch 0] 1:bb | (nothing)"],
    );
}

#[test]
fn an_unknown_command_counts_its_cells_and_those_of_its_topic() {
    let name = "elr-kraft-4.3";
    let changed = text(name).replacen("kafka-features --bootstrap", "kafka-futures --bootstrap", 1);
    let report = run(name, &changed, &Kinds::all());
    assert_eq!((report.not_understood[0].line, report.differ.len()), (14, 8));
    assert_eq!(
        report.not_understood[0].why,
        "kafka-futures is not modelled: did you mean `kafka-features`?"
    );
    assert!(
        report
            .differ
            .iter()
            .all(|d| d.got.is_none() && (14..=21).contains(&d.line))
    );

    let alter = "kafka-configs --bootstrap-server localhost:29094 --entity-type topics --entity-name careful";
    let changed = text(name).replacen(alter, &alter.replace("kafka-configs", "kafka-settings"), 1);
    let report = run(name, &changed, &Kinds::all());
    let line = report.not_understood[0].line;
    assert!(report.differ.iter().all(|d| d.line >= line));
    assert!(report.differ.iter().any(|d| d.what == "table careful-0 Elr"));
    assert!(!report.differ.iter().any(|d| d.what.contains("plain")));
    assert_eq!(report.not_understood[0].cells, 2);
    assert_eq!(report.not_understood[0].later + 2, report.differ.len());
}

#[test]
fn only_the_kinds_asked_for_are_counted() {
    let name = "divergence-kraft-3.9";
    let report = run(name, &text(name), &"change,cut".parse().unwrap());
    assert_eq!((report.cells, report.equal), (8, 8));
}

#[test]
fn without_a_subject_every_cell_is_different() {
    let recording = Recording::parse(&text("divergence-zk-3.9")).unwrap();
    let report = not_modelled("f", &recording, &Kinds::all(), "zk-3.9 is not modelled");
    assert_eq!((report.equal, report.differ.len()), (0, report.cells));
    assert_eq!(report.not_understood[0].why, "zk-3.9 is not modelled");
}

#[test]
fn a_step_waits_for_the_response_before_it_and_delays_the_next_ones() {
    let name = "acks-one-kraft-4.3";
    let original = text(name);
    let kill = "[  36.35] == kill -9 1";
    assert!(original.contains(kill));
    let end = |recording: &str| run_until_end(name, recording, &"answer".parse().unwrap());
    let (report, expected) = end(&original);
    assert!(report.conforms());
    // The producer before it still waits for its response.
    let (_, delayed) = end(&original.replacen(kill, "[  32.00] == kill -9 1", 1));
    assert!(delayed.saturating_since(expected).as_us() > 4_000_000);
}

#[test]
fn an_unknown_verb_changes_everything_after_it() {
    let name = "acks-one-kraft-4.3";
    let changed = text(name).replacen("== resume 2", "== juggle 2", 1);
    let line = 1 + changed.lines().position(|line| line.contains("juggle")).unwrap();
    let report = run(name, &changed, &"answer".parse().unwrap());
    assert_eq!(report.not_understood[0].why, "`juggle 2` is not a verb of a transcript");
    let (before, after): (Vec<_>, Vec<_>) = report.differ.iter().partition(|d| d.line < line);
    assert!(before.is_empty() && after.iter().all(|d| d.got.is_none()));
    assert_eq!((report.equal, after.len()), (3, 4));
}
