//! Tests of files of steps, and of the streams of their runs.

use checker::losses::CopyLossCause;
use sim_explain::stream::availability::{Obstacle, Stall, Writes};
use sim_explain::stream::{Fact, State};
use sim_steps::{Steps, Verdict};

use super::{BOTH_STORE_M1, LEADER_COMMITS, ONE, P, TWO, prepared};
use crate::setup::Setup;
use crate::steps::{Played, play, scenario_of, setup_of};
use crate::stream::stream;

const HEADER: &str = r#"the classes of Kafka 4.4.0
scenario (
    name: "two", control: Kraft(controllers: [101]), brokers: [1, 2],
    topics: [(name: "t", assignment: [[1, 2]], config: {"min.insync.replicas": 2})],
    clients: [Producer(id: "c1", topic: "t", acks: All, records: 1)],
)
"#;
const TASK: &str = "broker 1 runs its task any\n";

fn played(lines: &str, responses: &[&str]) -> Played {
    let steps = Steps::parse("test.steps", &format!("{HEADER}{lines}"), &|_| None);
    let steps = steps.unwrap_or_else(|problems| panic!("{}", problems[0]));
    let setup = Setup::new(&scenario_of(&steps, &steps.scenario), &[]).unwrap();
    play(&steps, &setup_of(&steps, &setup), &mut prepared(responses)).unwrap()
}

/// Plays lines after both brokers have stored m1, and broker 1 has acknowledged it.
fn after_m1(lines: &str, responses: &[&str]) -> Played {
    let write = "client c1 sends m1 to broker 1
        broker 1 receives Produce from client c1
        client c1 receives the Produce response from broker 1\n";
    let stored = format!("{BOTH_STORE_M1}{LEADER_COMMITS}|call 7 RESPONSE c0 1 Produce offset=0");
    let of_write = ["|call 7 REQUEST c0 1 Produce", &stored, "|done 7"];
    played(&format!("{write}{lines}"), &[&of_write[..], responses].concat())
}

fn facts(played: &Played) -> Vec<Fact> {
    assert!(played.obstacle.is_none(), "{}", played.summary);
    let steps = stream(&played.run, P).steps.into_iter();
    steps.flat_map(|step| step.facts).collect()
}

#[test]
fn an_exception_that_no_line_expects_counts_like_a_violation() {
    let new = "|exception NullPointerException kafka.A.b text";
    let harmless = "|exception NullPointerException ReplicaAlterLogDirsThread.reassignmentState text";
    let verdict = |expectation: &str, response| played(&format!("{TASK}{expectation}"), &[response]).verdict;
    assert_eq!(verdict("", ""), Verdict::AsExpected);
    assert_eq!(verdict("", new), Verdict::Unexpected);
    assert_eq!(verdict("", harmless), Verdict::AsExpected);
    assert_eq!(verdict("expect: the ISR is 1,2", new), Verdict::Unexpected);
    assert_eq!(
        verdict("expect: Kafka throws NullPointerException", new),
        Verdict::AsExpected
    );
}

#[test]
fn a_harmless_or_an_expected_exception_does_not_hide_another_one() {
    let both = "|exception NullPointerException ReplicaAlterLogDirsThread.reassignmentState text\
        |exception OutOfMemoryError kafka.A.b text";
    for expectation in ["", "expect: Kafka throws NullPointerException"] {
        let summary = played(&format!("{TASK}{expectation}"), &[both]).summary;
        assert!(
            summary.ends_with("; Kafka throws OutOfMemoryError in kafka.A.b"),
            "{summary}"
        );
    }
}

#[test]
fn a_stream_says_why_writes_stall() {
    for (line, obstacle) in [
        ("broker 2 is paused", Obstacle::Paused),
        ("broker 2 is cut off from broker 1", Obstacle::Cut),
    ] {
        let step = stream(&played(line, &[]).run, P).steps.remove(0);
        let stalled = State::Writes(Writes::Stalled(Stall { broker: TWO, obstacle }));
        assert!(step.changes.iter().any(|change| change.state == stalled), "{step:?}");
    }
}

#[test]
fn a_stream_has_the_loss_of_a_run_that_ends_with_the_election() {
    let truncates = "|records 2 0 -|replica 2 0 follower 1 0 0 0 0 0 2 -";
    let elects = "|decision 0 2 1 1 1,2 - - 2 - - 0";
    let lines = format!("{TASK}{TASK}expect: m1 is lost");
    let last = facts(&after_m1(&lines, &[truncates, elects])).pop();
    let Some(Fact::Lost { copies, .. }) = &last else {
        panic!("{last:?}")
    };
    assert!(matches!(
        copies[0].removal,
        Some(CopyLossCause::Divergence { leader: ONE, .. })
    ));
}

#[test]
fn a_stream_does_not_call_a_deleted_record_lost() {
    let deletes = "|replica 1 0 leader 1 0 0 1 1 1 2 0:1 1,2 1,2 - 2:1:1:6";
    let leads_again = "|decision 0 1 1 1 1,2 - - 1,2 - - 0|replica 1 0 leader 1 1 1 1 1 1 2 1:1 1,2 1,2 - 2:1:1:6";
    let lines = format!("the operator deletes the records of t-0\n{TASK}");
    let facts = facts(&after_m1(&lines, &[deletes, leads_again]));
    assert!(matches!(facts.last(), Some(Fact::Acknowledged { .. })), "{facts:?}");
}

#[test]
fn a_condition_means_what_it_means_for_the_model() {
    let truncates = "|records 2 0 -|replica 2 0 follower 1 0 0 0 0 0 2 -";
    let obstacle = |line: &str, response| after_m1(&format!("{TASK}{line}"), &[response]).obstacle;
    assert!(obstacle("the logs are equal", "").is_none());
    assert_eq!(
        obstacle("the logs are equal", truncates).unwrap().instead.unwrap(),
        "the log of broker 1 is m1, and the log of broker 2 is empty"
    );
    let elects = format!("{truncates}|decision 0 2 1 1 1,2 - - 2 - - 0");
    assert!(obstacle("a record is lost", &elects).is_none());
    assert!(obstacle("a record is lost", truncates).is_some());
}
