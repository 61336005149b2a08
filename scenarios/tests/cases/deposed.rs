//! Cases in which clients of a play must find another coordinator, or their coordinator cannot write.

use sim_formats::build::names;
use sim_formats::scenario::load::load;

use super::{events, line, play_to_end, violated};

const MEMBER: &str = r#"Consume(consumer: "c1", group: "g", topics: ["t"], reset: Earliest), Wait("10s")"#;
const OPEN: &str = r#"Transaction(client: "p", does: Init(id: "x")),
    Transaction(client: "p", does: Write(topic: "t", value: "x1")), Wait("10s")"#;
const COMMIT: &str = r#"Transaction(client: "p", does: Commit)"#;
const PRODUCE: &str = r#"Produce(topic: "t", value: "a")"#;
const DEPOSE: &str = r#"Cut(between: (1, 101)), Wait("12s")"#;

/// Returns the lines of a play without a violation. Broker 1 is the first coordinator, and has no replica of `t`.
#[track_caller]
fn play(script: &[&str]) -> String {
    play_on(r#"preset: "kraft-4.4", control: Kraft(controllers: [101])"#, script)
}

#[track_caller]
fn play_on(release: &str, script: &[&str]) -> String {
    let internal = |name| format!(r#"(name: "{name}", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 2}})"#);
    let text = format!(
        r#"(name: "case", {release}, brokers: [1, 2, 3, 4],
            topics: [(name: "t", assignment: [[4]]), {}, {}], script: [{}])"#,
        internal("__consumer_offsets"),
        internal("__transaction_state"),
        script.join(",")
    );
    let loaded = load("case.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    let played = play_to_end(&loaded.expect("the case is valid").scenario, 0);
    let lines = events(&played);
    assert_eq!(violated(&played), None, "{lines}");
    lines
}

/// Returns the whole seconds of the first line with this text.
#[track_caller]
pub(super) fn second(lines: &str, text: &str) -> u64 {
    let time = line(lines, text).and_then(|line| line.split_whitespace().nth(1)?.split('.').next()?.parse().ok());
    time.unwrap_or_else(|| panic!("no line has `{text}`:\n{lines}"))
}

#[test]
fn a_member_stays_with_a_deposed_coordinator_until_its_commit_times_out() {
    // Without the wait, a commit would fall into the moment in which the followers still fetch from the old coordinator.
    let lines = play(&[r#"Wait("500ms")"#, MEMBER, DEPOSE, PRODUCE, "Settle()"]);
    let refused = second(&lines, "group g: broker 1 is deposed") + 5;
    assert!(second(&lines, "group g: broker 2 coordinates it now") < refused);
    assert!((refused..refused + 5).contains(&second(&lines, "consumer c1: finds its coordinator on broker 2")));
    assert!(second(&lines, "g t-0: offset 1 acknowledged") >= refused);
    assert_eq!(line(&lines, "generation 2"), None, "the member keeps its place");
}

#[test]
fn a_commit_at_a_deposed_coordinator_ends_after_the_request_timeout() {
    let lines = play(&[OPEN, DEPOSE, COMMIT, r#"Wait("60s")"#]);
    let sent = second(&lines, "transactional.id=x: broker 1 is deposed");
    assert_eq!(second(&lines, "COMMIT acknowledged at t-0"), sent + 30);
    assert_eq!(line(&lines, "ABORT"), None);
    assert_eq!(line(&lines, "has timed out"), None);
}

#[test]
fn a_member_waits_for_a_suspended_coordinator_until_its_request_times_out() {
    let lines = play(&[MEMBER, "Pause(broker: 1)", r#"Wait("60s")"#]);
    assert!(
        (40..=43).contains(&second(&lines, "finds its coordinator on broker 2")),
        "{lines}"
    );
}

#[test]
fn a_member_leaves_a_suspended_coordinator_when_its_session_of_ten_seconds_ends() {
    let release = r#"preset: "zk-2.8", control: ZooKeeper(ensemble: 1, session: "4s")"#;
    let lines = play_on(release, &[MEMBER, "Pause(broker: 1)", r#"Wait("60s")"#]);
    assert!(
        (17..=21).contains(&second(&lines, "finds its coordinator on broker 2")),
        "{lines}"
    );
    assert_eq!(line(&lines, "generation 2"), None, "{lines}");
}

#[test]
fn a_marker_waits_for_a_link_that_is_cut() {
    let lines = play(&[
        OPEN,
        "Cut(between: (1, 4))",
        COMMIT,
        r#"Wait("9s")"#,
        "Heal()",
        "Settle()",
    ]);
    assert_eq!(second(&lines, "x: PrepareCommit acknowledged"), 10);
    assert_eq!(second(&lines, "x: CompleteCommit acknowledged"), 20);
}

#[test]
fn a_coordinator_with_too_few_replicas_stores_no_offset() {
    let stop = r#"Stop(broker: 2, how: Clean), Stop(broker: 3, how: Clean), Wait("10s")"#;
    let lines = play(&[MEMBER, stop, PRODUCE, r#"Wait("60s")"#, "Start(broker: 2)", "Settle()"]);
    assert_eq!(second(&lines, "consumer c1: reads 1 record"), 20);
    assert!(second(&lines, "g t-0: offset 1 acknowledged") >= 80, "{lines}");
}
