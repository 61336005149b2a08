//! Tests the outcomes and causes that `run`, `replay` and `compare` give for a single run.

use crate::folder::{Folder, root};

/// Controller 102 cannot run 3.9 with these levels, so the quorum never has a majority again.
const LOST_MAJORITY: &str = r#"(
    name: "lost-majority",
    control: Kraft(controllers: [101, 102]),
    brokers: [1],
    topics: [(name: "t", assignment: [[1]])],
    script: [Run(command: ".upgrade 102 3.9"), Wait("10s"), Stop(broker: 1, how: Kill),
        Start(broker: 1), Wait("50s"), Produce(topic: "t", value: "a")],
    properties: ["leader-returns"],
)"#;

const NEW_DISK: &str = r#"(
    name: "new-disk",
    preset: "kraft-4.2",
    control: Kraft(controllers: [90]),
    brokers: [1, 2],
    topics: [(name: "bills", assignment: [[2, 1]])],
    script: [
        Stop(broker: 1, how: Clean),
        Settle(),
        Produce(topic: "bills", value: "bill-1"),
        Stop(broker: 2, how: Kill),
        Start(broker: 1),
        Settle(),
        Start(broker: 2, disk: Wiped),
        Settle(),
    ],
)"#;

const LAST_REPLICA: &str = r#"(
    name: "last-replica",
    preset: "kraft-3.9",
    control: Kraft(controllers: [90]),
    brokers: [1, 2],
    topics: [(name: "t", assignment: [[1, 2]], config: {"min.insync.replicas": 2})],
    script: [
        Produce(topic: "t", value: "a"), Stop(broker: 2, how: Clean), Settle(), Stop(broker: 1, how: Kill), Start(broker: 2), Settle(),
        Start(broker: 1, disk: Wiped), Wait("400s"),
    ],
)"#;

/// Only the entries of `x` are lost.
const TWO_PRODUCERS: &str = r#"(
    name: "two-producers",
    control: Kraft(controllers: [90]),
    brokers: [1, 2, 3],
    topics: [
        (name: "t", assignment: [[3]]), (name: "u", assignment: [[3]]),
        (name: "__transaction_state", assignment: [[1, 2]], config: {"min.insync.replicas": 1, "unclean.leader.election.enable": true}),
    ],
    script: [
        Stop(broker: 2, how: Clean),
        Transaction(client: "a", does: Init(id: "x")), Transaction(client: "a", does: Write(topic: "t", value: "a")),
        Stop(broker: 1, how: Kill), Start(broker: 2), Settle(),
        Transaction(client: "b", does: Init(id: "y")), Transaction(client: "b", does: Write(topic: "u", value: "b")),
        Run(command: "kafka-transactions abort --topic u --partition 0 --start-offset 0"), Transaction(client: "b", does: Commit),
    ],
)"#;

/// Runs a command beside `a.ron`, and returns its output.
#[track_caller]
fn check(scenario: &str, line: &str, code: i32, expected: &[&str]) -> String {
    let folder = Folder::new();
    folder.write("a.ron", scenario);
    let ran = folder.line(line);
    let has_all = expected.iter().all(|part| ran.stdout.contains(part));
    assert!(
        ran.code == code && has_all,
        "{line}: exit {}\n{}{}",
        ran.code,
        ran.stdout,
        ran.stderr
    );
    ran.stdout
}

#[test]
fn a_property_that_was_not_evaluated_is_not_ok() {
    let expected = [
        "properties  none checked\n",
        "not evaluated, because the controller quorum has no majority",
    ];
    check(LOST_MAJORITY, "run a.ron", 0, &expected);
}

#[test]
fn the_summary_begins_with_the_lost_record_and_the_offline_partition() {
    let expected = "\nverdict     LOST: bill-1 was acknowledged, and is gone (allowed: a single in-sync replica)\n\
        also        STUCK: bills-0 has no leader, although all its replicas run (allowed: no replica is eligible)\noutages ";
    check(NEW_DISK, "run a.ron", 1, &[expected]);
}

#[test]
fn the_causes_decide_the_exit_code_if_the_scenario_asks_for_that() {
    for (scenario, field, code) in [
        (NEW_DISK, "fail_on: Bug", 0),
        (NEW_DISK, "fail_on: Any", 1),
        (NEW_DISK, r#"expect: Violates("kip-966")"#, 3),
        (NEW_DISK, r#"expect: Violates("isr-of-one")"#, 0),
        (LAST_REPLICA, "fail_on: New", 0),
        (LAST_REPLICA, "fail_on: Bug", 1),
        (LAST_REPLICA, r#"expect: Violates("kip-966")"#, 0),
        (LAST_REPLICA, r#"expect: Violates("kip-101")"#, 1),
    ] {
        check(
            &scenario.replace("script:", &format!("{field}, script:")),
            "run a.ron",
            code,
            &["LOST"],
        );
    }
}

#[test]
fn a_comparison_names_the_bug_of_a_side() {
    check(
        LAST_REPLICA,
        "compare a.ron --releases 3.9,4.4",
        0,
        &["LOST: a was acknowledged, and is gone (known bug KIP-966"],
    );
}

#[test]
fn a_replay_does_not_blame_a_release_for_a_changed_rule() {
    let trace = root().join("scenarios/bugs/kip-101/regression.trace.ron");
    let text = check(
        "",
        &format!("replay '{}'", trace.display()),
        0,
        &["\ncluster    model of Kafka 4.3 (KRaft) without the fix of KIP-101"],
    );
    assert!(text.starts_with("verdict    LOST: m1 was acknowledged, and is gone (known bug KIP-101, fixed in 0.11"));
    check("", "replay kafka-19850", 0, &["(allowed:"]);
}

#[test]
fn a_lost_entry_explains_only_the_transaction_of_its_own_producer() {
    let expected = [
        "b in u-0 was committed, but consumers do not get it (allowed: aborted-commit)",
        "in t-0, and no coordinator will end it (allowed: unclean election)",
    ];
    check(TWO_PRODUCERS, "run a.ron", 1, &expected);
}

#[test]
fn a_fixed_bug_names_its_fix_however_its_card_words_that() {
    for (bug, ticket, release) in [
        ("kafka-13100", "known bug KAFKA-13100", "3.0.0"),
        ("kafka-7414", "known bug KAFKA-7414", "2.0.1"),
        ("kafka-15168", "KAFKA-15168, which no release had", "3.6.0"),
        ("kafka-14704", "known bug KAFKA-14704", "3.4.1"),
    ] {
        let text = check("", &format!("replay {bug}"), 0, &[]);
        let words = Vec::from_iter(text.split_whitespace()).join(" ");
        assert!(words.contains(&format!("({ticket}, fixed in {release})")), "{text}");
    }
}

#[test]
fn a_finding_is_a_known_bug_only_if_it_has_a_ticket() {
    for (bug, label) in [
        ("forgotten-proposal", "(suspected bug forgotten-proposal)"),
        ("kafka-15591", "(known bug KAFKA-15591)"),
    ] {
        let text = check("", &format!("replay {bug}"), 0, &[]);
        assert!(
            Vec::from_iter(text.split_whitespace()).join(" ").contains(label),
            "{text}"
        );
    }
}
