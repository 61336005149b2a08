//! Tests that an answer names a cause on which the user can act, and gives only advice that it has checked.

use crate::races::prose;

/// Checks that the text of an answer has some phrases, and lacks others.
#[track_caller]
pub fn check(line: &str, code: i32, present: &[&str], absent: &[&str]) {
    let text = prose(line, code);
    for phrase in present {
        assert!(text.contains(phrase), "sim {line} lacks `{phrase}`: {text}");
    }
    for phrase in absent {
        assert!(!text.contains(phrase), "sim {line} has `{phrase}`: {text}");
    }
}

#[test]
fn setting_is_not_the_cause_if_its_safer_value_loses_the_record_too() {
    check("run one-copy.steps", 1, &["is gone (known bug KIP-966"], &["allowed"]);
    let destroyed = [
        "(allowed by design: too many copies destroyed)",
        "every disk with a copy has lost it",
    ];
    check(
        "run both-wiped.ron",
        1,
        &destroyed,
        &["unclean election", "was unclean"],
    );
}

#[test]
fn steps_without_an_expectation_begin_with_their_loss() {
    assert!(prose("run allowed.steps", 0).starts_with("verdict LOST: m1"));
}

#[test]
#[ignore = "slow"]
fn loss_without_an_election_says_why_the_leader_has_stayed() {
    let phrases = ["is back before the controller has replaced it, so it still leads, without m1"];
    let line = "explore --release zk-3.9 --set min.insync.replicas=1 --faults power=1";
    check(line, 1, &phrases, &["exit code"]);
}

#[test]
#[ignore = "slow"]
fn story_shows_the_steps_that_are_no_faults() {
    let of_pause = [
        "broker 1 is paused, and loses its session",
        "still believes that it leads",
    ];
    check(
        "explore --release zk-2.0 --set acks=1 --faults pause=1",
        1,
        &of_pause,
        &[],
    );
    let of_race = [
        "the leader asks to add broker",
        "makes the leader forget that request",
        "the controller adds broker",
    ];
    check("explore --release 4.4 --faults pause=1,dir-fail=1", 1, &of_race, &[]);
}

#[test]
#[ignore = "slow"]
fn race_names_its_late_messages_if_the_story_does_not() {
    let phrases = ["if messages are late. These must be late: "];
    check("explore --release zk-0.11 --faults crash=1,stop=1", 1, &phrases, &[]);
}

#[test]
#[ignore = "slow"]
fn advice_says_why_it_has_several_changes() {
    let line = "explore --release 3.5 --set replication.factor=2 --set controllers=3 --faults crash=1,dir-fail=1";
    let phrases = [
        "3 controllers",
        "try --release kraft-4.4 --set",
        "The first change alone is not enough",
    ];
    check(line, 1, &phrases, &[]);
}

#[test]
#[ignore = "slow"]
fn blackout_is_not_blamed_on_min_insync_replicas() {
    for setting in ["min.insync.replicas=1", "acks=1"] {
        let line = format!("explore --release 4.4 --set {setting} --faults power-all=1");
        let cause = "cause a limit of Kafka: brokers acknowledge a record before they flush it";
        check(
            &line,
            1,
            &[cause, "try --set flush.messages=1"],
            &["promise", "your settings"],
        );
    }
}

#[test]
#[ignore = "slow"]
fn advice_names_the_losses_that_remain() {
    let remains = "but not another that needs late messages (suspected bug forgotten-proposal)";
    check(
        "explore move.ron",
        1,
        &["try --release kraft-4.4", remains],
        &["finds no loss"],
    );
}

#[test]
#[ignore = "slow"]
fn advice_against_a_race_does_not_stop_writes_during_each_restart() {
    let line = "explore --release 4.4 --set replication.factor=5 --faults crash=3";
    check(
        line,
        1,
        &["sim list bugs forgotten-proposal"],
        &["min.insync.replicas=5"],
    );
}

#[test]
#[ignore = "slow"]
fn loss_with_milder_faults_comes_first() {
    let line = "explore --release 3.3 --set replication.factor=2 --faults power=2,stop=1";
    let phrases = [
        "LOST: one power loss and one clean shutdown",
        "cause known bug KIP-966",
        "also two power losses can",
    ];
    check(line, 1, &phrases, &[]);
}

#[test]
#[ignore = "slow"]
fn violated_invariant_says_that_nothing_is_lost() {
    check(
        "check replace.ron",
        1,
        &["VIOLATED", "No acknowledged record is lost, in any order"],
        &[],
    );
}
