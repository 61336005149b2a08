//! Cases in which the leader of a partition changes or waits while consumers and transactional producers use it.

use sim_formats::build::names;
use sim_formats::scenario::load::load;

use super::deposed::second;
use super::{events, line, play_to_end, violated};

const NEWEST: &str = r#"preset: "kraft-4.4""#;
const WITHOUT_EPOCHS: &str = r#"preset: "kraft-4.4", switches: {"consumer_epoch": "off"}"#;
const MEMBER: &str = r#"Consume(consumer: "c1", group: "g", topics: ["t"], reset: Earliest), Wait("10s")"#;
const PRODUCE: &str = r#"Produce(topic: "t", value: "a")"#;
const INIT: &str = r#"Transaction(client: "p", does: Init(id: "x"))"#;
const WRITE: &str = r#"Transaction(client: "p", does: Write(topic: "t", value: "x1"))"#;
/// Broker 1 alone gets two records of three, and broker 2 leads after it.
const LOSS: &str = r#"Produce(topic: "t", value: "a"), Stop(broker: 2, how: Clean), Wait("5s"),
    Produce(topic: "t", value: "b"), Produce(topic: "t", value: "c"), Wait("10s"), Stop(broker: 1, how: Clean), Wait("5s")"#;
const UNCLEAN: &str = r#"Start(broker: 2), Wait("10s"), Elect(topic: "t", partition: 0, kind: Unclean), Wait("5s")"#;

/// Returns the lines of a play, and the property that it violates. Broker 1 leads `t`, and broker 3 is the coordinator.
#[track_caller]
fn play(rules: &str, script: &[&str]) -> (String, Option<&'static str>) {
    let text = format!(
        r#"(name: "case", {rules}, control: Kraft(controllers: [101]), brokers: [1, 2, 3],
            properties: ["nothing-skipped", "transaction-ends"],
            topics: [(name: "t", assignment: [[1, 2]]), (name: "__consumer_offsets", assignment: [[3]]),
                (name: "__transaction_state", assignment: [[3]], config: {{"min.insync.replicas": 1}})],
            script: [{}])"#,
        script.join(",")
    );
    let loaded = load("case.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    let played = play_to_end(&loaded.expect("the case is valid").scenario, 0);
    (events(&played), violated(&played))
}

#[test]
fn a_consumer_stays_with_a_deposed_leader_until_its_metadata_is_old() {
    let depose = r#"Cut(between: (1, 101)), Wait("12s")"#;
    let (lines, _) = play(NEWEST, &[MEMBER, depose, PRODUCE, r#"Wait("6min")"#]);
    assert_eq!(second(&lines, "consumer c1: reads 1 record"), 300, "{lines}");
}

#[test]
fn a_consumer_waits_for_a_suspended_leader_until_its_fetch_times_out() {
    let pause = r#"Pause(broker: 1), Wait("12s")"#;
    let (lines, _) = play(NEWEST, &[MEMBER, pause, PRODUCE, "Settle()"]);
    assert_eq!(second(&lines, "consumer c1: reads 1 record"), 40, "{lines}");
}

#[test]
fn a_consumer_finds_new_partitions_when_a_leader_changes() {
    let grow = r#"AddPartitions(topic: "t", partitions: 2), Wait("10s"), Stop(broker: 1, how: Clean), Wait("10s")"#;
    let (lines, _) = play(NEWEST, &[MEMBER, grow]);
    assert!(
        (20..22).contains(&second(&lines, "generation 2: c1 t-0,t-1")),
        "{lines}"
    );
}

/// KIP-320
#[test]
fn a_consumer_returns_to_the_offset_at_which_the_log_of_a_new_leader_diverges() {
    let script = [MEMBER, LOSS, UNCLEAN, PRODUCE, "Settle()"];
    let (lines, violated) = play(NEWEST, &script);
    assert!(
        line(&lines, "t-0 is truncated below offset 3, continues at 1").is_some(),
        "{lines}"
    );
    assert_eq!(violated, None, "{lines}");
    let (lines, _) = play(WITHOUT_EPOCHS, &script);
    assert!(
        line(&lines, "offset 3 of t-0 is out of range, continues at 0").is_some(),
        "{lines}"
    );
}

#[test]
fn a_new_owner_detects_a_truncation_with_the_leader_epoch_of_the_committed_offset() {
    let close = r#"ChangeConsumer(consumer: "c1", change: Close)"#;
    let script = [
        MEMBER, LOSS, close, UNCLEAN, PRODUCE, PRODUCE, PRODUCE, MEMBER, "Settle()",
    ];
    let (lines, violated) = play(NEWEST, &script);
    assert!(
        line(&lines, "t-0 is truncated below offset 3, continues at 1").is_some(),
        "{lines}"
    );
    assert_eq!(violated, None, "{lines}");
    assert_eq!(play(WITHOUT_EPOCHS, &script).1, Some("nothing-skipped"));
}

#[test]
fn a_coordinator_handles_a_request_after_its_timeout() {
    let commit = r#"Pause(broker: 3), Transaction(client: "p", does: Commit), Resume(broker: 3), Settle()"#;
    let (lines, _) = play(NEWEST, &[INIT, WRITE, commit]);
    assert!(line(&lines, "p got no response in time").is_some(), "{lines}");
    assert!(line(&lines, "x: PrepareCommit").is_some(), "{lines}");
}

/// KIP-890
#[test]
fn a_leader_that_cannot_reach_the_coordinator_appends_no_record_of_a_new_transaction() {
    let script = [INIT, "Cut(between: (1, 3))", WRITE, r#"Wait("10s")"#];
    assert_eq!(line(&play(NEWEST, &script).0, "x1 acknowledged"), None);
    let (lines, _) = play(r#"preset: "kraft-3.3""#, &script);
    assert!(line(&lines, "x1 acknowledged").is_some(), "{lines}");
}
