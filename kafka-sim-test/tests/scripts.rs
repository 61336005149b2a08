//! Checks that short proptests find known losses, shrink them, and pass where Kafka keeps its promise.

#[path = "scripts/causes.rs"]
mod causes;
#[path = "scripts/dependencies.rs"]
mod dependencies;
#[path = "scripts/manual.rs"]
mod manual;
#[path = "scripts/producer.rs"]
mod producer;
#[path = "scripts/seeds.rs"]
mod seeds;
#[path = "scripts/settings.rs"]
mod settings;
#[path = "scripts/survivable.rs"]
mod survivable;
#[path = "scripts/traces.rs"]
mod traces;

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
    assert!(
        report.starts_with("verdict    LOST: ") && report.contains("KIP-101"),
        "{report}"
    );
    assert!(report.contains("truncated it to its own high watermark"), "{report}");
    let trace = TraceFile::parse("saved.trace.ron", &saved_file(&report)).unwrap();
    assert!(trace.replay().unwrap().violation.is_some());
    Model::newest()
        .check(&script, |outcome| outcome.lost.is_empty())
        .unwrap();
}

#[test]
fn the_loss_with_acks_1_is_shrunk_and_allowed() {
    let model = Model::newest().set("acks", "1");
    let (report, script) = failure(config(0, 256), |script| {
        model.check(&script, |outcome| outcome.lost.is_empty())
    });
    assert!(script.0.len() <= 4, "{script:#?}");
    assert!(
        report.starts_with("verdict    LOST: ") && report.contains("(allowed: acks=1)"),
        "{report}"
    );
}

#[test]
fn the_loss_of_the_last_replica_in_sync_is_named_as_kip_966() {
    let kill = Action::Kill(Role::Follower);
    let script =
        Script::of([Action::Write, kill, kill, Action::LoseDisk(Role::Leader)].map(|action| (Moment::Settled, action)));
    let report = Model::preset("3.9")
        .check(&script, |outcome| outcome.lost.is_empty())
        .unwrap_err()
        .to_string();
    assert!(
        report.contains("LOST: v1 was acknowledged, and is gone (known bug KIP-966"),
        "{report}"
    );
    assert!(!report.contains("NEW"), "{report}");
}

#[test]
fn a_script_can_stop_a_broker_that_stops_or_starts() {
    let stop = Action::Stop(Role::Follower);
    for actions in [[stop, stop, stop], [Action::Kill(Role::Follower), Action::Start, stop]] {
        let script = Script::of(actions.map(|action| (Moment::AtOnce, action)));
        Model::newest()
            .check(&script, |outcome| outcome.lost.is_empty())
            .unwrap();
    }
}

#[test]
fn each_lossy_script_can_be_played_and_some_lose_records() {
    proptest!(ProptestConfig::with_cases(64), |(script in lossy_scripts())| {
        Model::newest().check(&script, |_| true)?;
    });
    for action in [Action::PowerLoss(Role::Leader), Action::LoseDisk(Role::Leader)] {
        let script = Script::of([(Moment::AtOnce, Action::Write), (Moment::AtOnce, action)]);
        let loses = |model: Model| model.check(&script, |outcome| outcome.lost.is_empty()).is_err();
        let alone = |seed| Model::newest().replicas(1).set("min.insync.replicas", "1").seed(seed);
        // A power loss may spare the record.
        assert!((0..8).any(|seed| loses(alone(seed))), "{action:?}");
        assert!(!loses(Model::newest()), "{action:?}");
    }
}

#[test]
fn a_preset_with_zookeeper_plays_scripts() {
    proptest!(config(0, 8), |(script in scripts())| {
        Model::preset("zk-3.9").check(&script, |outcome| outcome.lost.is_empty())?;
    });
}

fn check_producer(acks: &str, script: &Script, property: impl FnOnce(&Outcome) -> bool) -> TestCaseResult {
    let live = Live::new(|bootstrap| {
        let producer = Producer::connect(bootstrap, acks);
        move |value: &str| producer.send(TOPIC, value).is_ok()
    });
    live.check(script, property)
}

#[test]
#[ignore = "slow"]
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
#[ignore = "slow"]
fn a_client_with_acks_all_survives_one_failed_broker() {
    proptest!(config(LIVE_SEED, 4), |(script in survivable_scripts(1))| {
        check_producer("acks=all", &script, |outcome| outcome.lost.is_empty())?;
    });
}

#[test]
#[ignore = "slow"]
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
