//! Checks that short proptests find known losses, shrink them, and pass where Kafka keeps its promise.

#[path = "scripts/producer.rs"]
mod producer;

use std::cell::Cell;

use kafka_sim_test::prelude::*;
use producer::Producer;
use proptest::test_runner::{TestCaseResult, TestError, TestRunner};
use sim_formats::trace::TraceFile;

/// The first script of this seed isolates the leader before a write. Other seeds need more scripts, which take real time.
const LIVE_SEED: u64 = 2;

fn config(seed: u64, cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        max_shrink_iters: 256,
        ..ProptestConfig::default()
    }
}

/// Returns the report and the shrunk script of a test that must fail.
fn failure(config: ProptestConfig, test: impl Fn(Script) -> TestCaseResult) -> (String, Script) {
    match TestRunner::new(config).run(&scripts(), test) {
        Err(TestError::Fail(report, script)) => {
            println!("{report}");
            (report.to_string(), script)
        }
        other => panic!("the test does not fail: {other:?}"),
    }
}

/// Returns the text of the file in the last line of a report.
fn saved_file(report: &str) -> String {
    let command = report.split_once("see it        sim ").expect(report).1;
    std::fs::read_to_string(command.split_once(' ').unwrap().1.trim()).unwrap()
}

#[test]
fn the_loss_under_hw_truncation_is_found_and_shrunk() {
    let (report, script) = failure(config(0, 256), |script| {
        Model::preset("hw-truncation").check(&script, |outcome| outcome.lost.is_empty())
    });
    assert!(script.0.len() <= 6, "{script:#?}");
    assert!(report.contains("truncated it to its own high watermark"), "{report}");
    let trace = TraceFile::parse("saved.trace.ron", &saved_file(&report)).unwrap();
    assert!(trace.replay().unwrap().violation.is_some());
    Model::newest()
        .check(&script, |outcome| outcome.lost.is_empty())
        .unwrap();
}

proptest! {
    #![proptest_config(config(0, 128))]

    #[test]
    fn the_newest_release_keeps_acknowledged_records(script in scripts()) {
        Model::newest().check(&script, |outcome| outcome.lost.is_empty())?;
    }
}

#[test]
fn a_preset_with_zookeeper_plays_scripts() {
    proptest!(config(0, 8), |(script in scripts())| {
        Model::preset("zk-3.9").check(&script, |outcome| outcome.lost.is_empty())?;
    });
}

#[test]
fn an_unknown_preset_fails_the_test() {
    let error = Model::preset("kraft-0.1")
        .check(&Script(Vec::new()), |_| true)
        .unwrap_err();
    assert!(error.to_string().contains("kraft-0.1"), "{error}");
}

fn check_producer(acks: &str, script: &Script, property: impl FnOnce(&Outcome) -> bool) -> TestCaseResult {
    let live = Live::new(|bootstrap| {
        let producer = Producer::connect(bootstrap, acks);
        move |value: &str| producer.send(TOPIC, value).is_ok()
    });
    live.check(script, property)
}

#[test]
fn a_client_with_acks_1_loses_a_record() {
    // Each script takes real time, so the shrinking is short.
    let config = ProptestConfig {
        max_shrink_iters: 3,
        ..config(LIVE_SEED, 64)
    };
    let (report, script) = failure(config, |script| {
        check_producer("acks=1", &script, |outcome| outcome.lost.is_empty())
    });
    assert!(report.contains("the producer used acks=1"), "{report}");
    assert!(
        wire::Session::parse(&saved_file(&report))
            .unwrap()
            .outcome()
            .unwrap()
            .missing
            > 0
    );
    check_producer("acks=all", &script, |outcome| outcome.lost.is_empty()).unwrap();
}

#[test]
fn a_client_with_acks_all_loses_no_record() {
    let acknowledged = Cell::new(0);
    proptest!(config(LIVE_SEED, 4), |(script in scripts())| {
        check_producer("acks=all", &script, |outcome| {
            acknowledged.set(acknowledged.get() + outcome.acknowledged.len());
            outcome.lost.is_empty()
        })?;
    });
    assert!(acknowledged.get() > 0);
}
