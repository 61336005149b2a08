//! Tests of long runs below the command: their checks agree with those of whole states, a saved scenario repeats them, and their state stays small.

use std::collections::BTreeMap;

use checker::watch::{Checked, Violation};
use models::config::TimeModel;
use models::message::Command;
use models::metadata::{Cluster, Record};
use models::replication::Reader;
use models::state::raft_host::MERGED_MIN;
use models::state::slots::{Slot, Value};
use models::terms::disks::LogCommand;
use models::terms::faults::Fault;
use models::terms::ids::{Offset, Partition, TopicIndex};
use models::world::authority;
use sim_cluster::play::{LongRun, Options, Played, play};
use sim_cluster::random_faults::{FaultKind, FaultLimit, FaultRates};
use sim_core::trace::perform;
use sim_core::{Action, Scratch, Span};
use sim_formats::build::{build, names};
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::{Load, Scenario};

use crate::sample::sample;

/// Releases and further fields. Most have a bug or a risky setting.
const CLUSTERS: [(&str, &str); 11] = [
    ("kraft-4.4", ""),
    ("zk-0.10", ""),
    ("kraft-4.4", r#"settings: {"unclean.leader.election.enable": true},"#),
    ("zk-3.9", ""),
    ("kraft-4.4", r#"switches: {"producer_state": "off"},"#),
    ("kraft-3.9", r#"switches: {"maximal_isr": "off"},"#),
    ("zk-0.11", r#"settings: {"unclean.leader.election.enable": true},"#),
    ("kraft-4.4", r#"switches: {"truncation": "high-watermark"},"#),
    (
        "kraft-4.4",
        r#"properties: ["no-duplicate", "no-acked-loss", "no-read-loss", "no-promised-loss"],"#,
    ),
    ("kraft-3.9", ""),
    ("kraft-4.4", r#"switches: {"flush_before_ack": "off"},"#),
];

fn scenario(seed: u64) -> Scenario {
    let (release, more) = CLUSTERS[seed as usize % CLUSTERS.len()];
    let control = if release.starts_with("zk-") {
        "ZooKeeper(ensemble: 3)"
    } else {
        "Kraft(controllers: [101, 102, 103])"
    };
    let (minimum, is_idempotent) = (1 + seed % 2, release != "zk-0.10");
    let text = format!(
        r#"(
    name: "short", release: "{release}", control: {control}, brokers: [1, 2, 3], {more}
    topics: [(name: "t", partitions: 2, replication: 3, config: {{"min.insync.replicas": {minimum}}})],
    clients: [
        Producer(id: "safe", topic: "t", records: 1, idempotent: {is_idempotent}),
        Producer(id: "plain", topic: "t", records: 1, idempotent: false),
        Consumer(id: "reader", topic: "t", reset: Earliest),
    ],
    script: [Wait("1s")],
    // A quick start leaves time for more faults.
    costs: (start: (fixed: "1s"), recovery: (fixed: "0s"), shutdown: (fixed: "0s")),
    load: (rate: 3, lasts: "210s", retained: 40),
    faults: (crash: 1, power: 1, wipe: 1, stop: 1, pause: 1, cut: 1, late: 1),
)"#
    );
    let loaded = load("short.ron", text.as_bytes(), &names());
    loaded.unwrap_or_else(|problems| panic!("{}", problems[0])).scenario
}

/// Makes a long run, and plays the scenario that repeats it.
fn played(seed: u64) -> Played {
    let kinds = [
        Fault::Kill,
        Fault::Power,
        Fault::Wipe,
        Fault::Stop,
        Fault::Pause,
        Fault::Cut,
        Fault::Late,
    ];
    let limit = |fault| FaultLimit {
        kind: FaultKind::OfCluster(fault),
        at_once: 2,
        total: None,
    };
    let rates = FaultRates {
        every: Span::from_s(3),
        limits: kinds.map(limit).into(),
        is_survivable: false,
        varies_timing: true,
    };
    let run = LongRun::new(scenario(seed), &rates, seed);
    let leg = run.play(&|| false, &|_| ()).unwrap();

    let played = play(
        &run.scenario_of(&leg),
        &Options {
            seed,
            ..Options::default()
        },
        None,
    )
    .unwrap();
    assert_eq!(played.violation, leg.violation, "seed {seed}");
    played
}

/// Returns true if the run of this seed violates a property of states.
#[track_caller]
fn check_agreement(seed: u64) -> bool {
    let played = played(seed);
    let mut world = played.built.initial();
    let (watch, mut checked, mut scratch) = (played.built.watch(&world), Checked::default(), Scratch::default());
    let mut of_changes: BTreeMap<&str, (usize, Violation)> = BTreeMap::new();
    let mut of_whole_states = BTreeMap::new();

    for (step, decision) in played.decisions.iter().enumerate() {
        perform(&mut world, decision, &mut scratch).unwrap();
        for violation in watch.all_new(&world, &scratch, &mut checked) {
            checked.retire(violation.property);
            of_changes.entry(violation.property).or_insert((step, violation));
        }
        for violation in watch.all_of(&world) {
            of_whole_states.entry(violation.property).or_insert((step, violation));
        }
    }
    assert_eq!(of_changes, of_whole_states, "seed {seed}");
    !of_whole_states.is_empty()
}

#[test]
fn the_changes_of_each_step_show_what_whole_states_show() {
    let violating = [0, 2, 4, 7].into_iter().filter(|seed| check_agreement(*seed)).count();
    assert!(violating > 0);
}

#[test]
#[ignore = "slow"]
fn they_agree_in_a_thousand_runs() {
    let seeds = sample(0..1_000, 13);
    let violating = seeds.iter().filter(|seed| check_agreement(**seed)).count();
    println!("{violating} of {} runs have a violation", seeds.len());
    assert!(5 * violating >= seeds.len(), "{violating}");
}

#[test]
fn the_metadata_log_stays_short() {
    let scenario = scenario(0).under_load(Load {
        rate: 1,
        lasts: "25min".parse().unwrap(),
        retained: Some(40),
    });
    let stop = FaultLimit {
        kind: FaultKind::OfCluster(Fault::Stop),
        at_once: 2,
        total: None,
    };
    let rates = FaultRates {
        every: Span::from_s(3),
        limits: vec![stop],
        is_survivable: true,
        varies_timing: false,
    };
    let run = LongRun::new(scenario, &rates, 0);
    let leg = run.play(&|| false, &|_| ()).unwrap();
    let played = play(&run.scenario_of(&leg), &Options::default(), None).unwrap();
    assert_eq!(played.violation, None);

    let mut logs = 0;
    for value in &played.values {
        let (kept, end) = match value {
            Value::RaftManager(manager) => (manager.log.entries().len(), manager.log.end()),
            Value::Committed(committed) => (committed.ledger.committed.len(), committed.ledger.end()),
            _ => continue,
        };
        assert!(
            kept < 2 * MERGED_MIN && end.0 as usize > 2 * MERGED_MIN,
            "{kept} of {end}"
        );
        logs += 1;
    }
    assert_eq!(logs, 7);
}

#[test]
fn a_segment_rolls_on_time_although_the_load_frees_its_oldest_records() {
    let text = r#"(
    name: "segments", control: Kraft(controllers: [101]), brokers: [1],
    topics: [(name: "t", replication: 1, config: {"segment.ms": 120000})],
    clients: [Producer(id: "p", topic: "t", records: 840)],
    script: [Wait("1s")],
    load: (rate: 2, lasts: "7min", retained: 20),
)"#;
    let loaded = load("segments.ron", text.as_bytes(), &names()).unwrap();
    let played = play(&loaded.scenario, &Options::default(), None).unwrap();

    let rolls = played.decisions.iter().filter(|decision| {
        matches!(
            decision.action,
            Action::Command(_, Command::Log(_, LogCommand::Roll(_)))
        )
    });
    assert_eq!(rolls.count(), 3);
}

/// Its coordinators read metadata before it registers. As a follower without records, it would tell a consumer to reset its position.
#[test]
fn an_elected_leader_answers_no_consumer_before_it_has_registered() {
    let built = build(&scenario(0), Some(TimeModel::Clock)).unwrap();
    let (mut world, partition) = (built.initial(), Partition(0));
    let known = authority(&world).clone();
    let mut state = known.partition(partition).unwrap().clone();
    let follower = state.replicas[1];
    state.leader = Some(follower);

    let mut answer_with = |records: &[Record]| {
        let mut image = world.get(Slot::Image(follower)).clone();
        let Value::Image(metadata) = &mut image else {
            unreachable!("the slot has an image")
        };
        metadata.0 = Cluster::empty(&built.config);
        records.iter().for_each(|record| metadata.0.apply(record));
        world.set(world.index(Slot::Image(follower)), image);
        let reader = Reader::of(&world, follower, partition).unwrap();
        reader.fetch(None, Offset::ZERO..Offset(1)).map(drop)
    };
    let records = [
        Record::Topic(TopicIndex(0), *known.topic(TopicIndex(0)).unwrap()),
        Record::Partition(partition, state),
        Record::Broker(follower, known.broker(follower).unwrap().to_owned()),
    ];
    assert!(answer_with(&records[..2]).is_err());
    assert_eq!(answer_with(&records), Ok(()));
}
