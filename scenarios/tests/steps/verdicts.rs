//! A file passes only for what Kafka does by itself, and "impossible" covers the consequences of its faults.

use scenarios::builtin;
use sim_steps::{Steps, Verdict};

use super::play;

#[track_caller]
fn check(settings: &str, lines: &str, expected: Verdict) {
    let (steps, played) = play(&format!("brokers 1 and 2, min.insync.replicas=1, {settings}\n{lines}"));
    assert_eq!(played.verdict, expected, "{lines}: {}", steps.summary(&played));
}

#[test]
fn a_follower_that_cannot_fetch_leaves_the_isr() {
    for fault in ["broker 2 is cut off from broker 1", "the disk of broker 2 stalls"] {
        let lines = format!("{fault}\nm1 is acknowledged\nexpect: the ISR is 1");
        check("kafka 4.4", &lines, Verdict::AsExpected);
    }
}

#[test]
fn an_expectation_causes_no_fault() {
    for expectation in ["crashes", "is fenced", "drops out of the ISR"] {
        let lines = format!("m1 is acknowledged\nexpect: broker 2 {expectation}");
        check("kafka 4.4", &lines, Verdict::Unexpected);
    }
    check(
        "kafka 4.4",
        "broker 2 crashes\nexpect: broker 2 is fenced",
        Verdict::AsExpected,
    );
}

#[test]
fn a_violation_fails_a_file_that_expects_no_harm() {
    let kip_903 = "the session of broker 2 ends\nbroker 1 acknowledges m1\nbroker 1 requests ISR 1,2\n\
                   broker 2 is killed, and its disk is wiped\nthe controller unfences broker 2\n\
                   the controller accepts that request\nbroker 1 is killed";
    check(
        "kafka 3.3",
        &format!("{kip_903}\nexpect: broker 2 leads"),
        Verdict::Unexpected,
    );
    check(
        "kafka 3.3",
        &format!("{kip_903}\nexpect: m1 is lost"),
        Verdict::AsExpected,
    );
}

#[test]
fn one_line_can_commit_two_records() {
    check("kafka 4.4", "broker 1 commits m1 and m2", Verdict::AsExpected);
}

#[test]
fn one_refusal_has_all_unknown_lines_and_a_header_has_a_limit() {
    let problems = |text: &str| Steps::parse("test.steps", text, &builtin::scenario).unwrap_err();
    assert_eq!(problems("broker 1 explodes\nbroker 2 crashes\nbroker 3 sings").len(), 2);
    let long = problems(&"replicas 1, 2 and 3\n".repeat(20_000));
    assert_eq!(long[0].message.to_string(), "a header can have at most 200 lines");
}
