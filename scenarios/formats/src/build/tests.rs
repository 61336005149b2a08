//! Tests the switches, placements, fault budgets and starts of built scenarios.

use std::sync::atomic::{AtomicUsize, Ordering};

use models::config::TimeModel;
use models::rules::{IsrOrder, Switch};
use models::terms::Timer;
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, Partition, RecordId};
use models::world::clock;
use models::{Kafka, World};
use sim_core::{Action, Budget, Harmless, Span, Timed};
use sim_tools::ids::NodeId;

use super::{ClusterSetup, build, names, prelude};
use crate::scenario::load::load;

fn built(text: &str, pace: Option<TimeModel>) -> ClusterSetup {
    let loaded = load("test.ron", text.as_bytes(), &names()).expect("the sample is valid");
    build(&loaded.scenario, pace)
        .map_err(|why| why.to_string())
        .expect("the sample can be simulated")
}

const SAMPLE: &str = r#"(
    name: "sample",
    preset: "kraft-3.9",
    control: Kraft(controllers: [101]),
    brokers: [1, 2, 3],
    topics: [(name: "a", partitions: 4, replication: 2), (name: "b", assignment: [[3, 1]], config: {"min.insync.replicas": 2})],
    clients: [Producer(id: "p", topic: "a", records: 6)],
    script: [Produce(topic: "b", value: "hello")],
    switches: {"elr": true, "isr_order": "hashed"},
    broker_presets: {2: "kraft-4.3"},
    settings: {"replica.lag.time.max.ms": 5000},
    faults: (kill: 2, late: 1),
)"#;

#[test]
fn switches_override_every_preset_of_the_cluster() {
    let built = built(SAMPLE, None);
    let switched = |features: models::rules::Features| (features.elr, features.isr_order, features.fenced_sessions);
    assert_eq!(
        switched(built.config.controller),
        (Switch::On, IsrOrder::Hashed, Switch::Off)
    );
    assert_eq!(
        switched(built.config.brokers[1].features),
        (Switch::On, IsrOrder::Hashed, Switch::On)
    );
}

#[test]
fn partitions_without_an_assignment_are_striped_from_the_first_broker() {
    let built = built(SAMPLE, None);
    let rows: Vec<Vec<u32>> = built
        .config
        .partitions
        .iter()
        .map(|p| p.assignment.iter().map(|id| id.0).collect())
        .collect();
    assert_eq!(rows, [vec![1, 2], vec![2, 3], vec![3, 1], vec![1, 2], vec![3, 1]]);
    assert_eq!(built.config.partition_name(Partition(4)), "b-0");
}

#[test]
fn records_go_round_and_those_of_the_script_have_their_names() {
    let built = built(SAMPLE, None);
    let names: Vec<&str> = built.config.clients.iter().map(|client| client.name.as_str()).collect();
    assert_eq!(names, ["p-0", "p-1", "p-2", "p-3", "fresh client"]);
    assert_eq!(built.record(RecordId(6)), "m6");
    assert_eq!(built.record(built.roster.scripted(0)), "hello");
}

#[test]
fn a_clock_has_no_budget_and_a_search_has_the_scenarios() {
    assert_eq!(built(SAMPLE, None).config.faults.left(Fault::Kill), Budget::Unlimited);
    let free = built(SAMPLE, Some(TimeModel::Free));
    assert_eq!(free.config.faults.left(Fault::Kill), Budget::Left(2));
    assert_eq!(free.config.faults.left(Fault::Power), Budget::Left(0));
    assert!(free.config.is_finite());
    assert_eq!(free.config.times.lag.as_us(), 5_000_000);
    assert_eq!(free.initial().slots().len(), free.initial().values().len());
}

#[test]
fn broker_ids_go_as_far_as_those_of_kafka() {
    let broker = |id: u32| {
        built(
            &SAMPLE.replace("brokers: [1, 2, 3]", &format!("brokers: [1, 2, 3, {id}]")),
            None,
        )
    };
    for id in [0, 1001, 2_147_483_647] {
        assert_eq!(broker(id).broker(NodeId(id)), Some(BrokerId(id)));
    }
}

/// Returns the times and actions of the next two seconds.
fn next_actions(timed: &mut Timed<'_, Kafka>) -> Vec<String> {
    let limit = timed.now() + Span::from_s(2);
    let next = || {
        let action = clock::advance(timed, limit, &mut Harmless, &mut |_, _| None)?;
        Some(format!("{:?} {action}", timed.now()))
    };
    std::iter::from_fn(next).collect()
}

#[test]
fn a_built_start_equals_a_simulated_one() {
    let planes = [
        r#"control: Kraft(controllers: [101])"#,
        r#"control: Kraft(controllers: [101, 102, 103])"#,
        r#"control: ZooKeeper(ensemble: 3), preset: "zk-2.3""#,
        r#"control: ZooKeeper(ensemble: 3, protocol: Zab), preset: "zk-3.9""#,
    ];
    // With 499 ms, fetches are due at the moments at which the cluster has settled.
    let cases = planes.into_iter().flat_map(|plane| [(plane, 500), (plane, 499)]);
    for (plane, wait) in cases.chain([(planes[0], 70), (planes[0], 2_000), (planes[2], 5_000)]) {
        let text = format!(
            r#"(name: "start", {plane}, brokers: [1, 2, 3], settings: {{"replica.fetch.wait.max.ms": {wait}}},
                topics: [(name: "a", partitions: 3, replication: 3), (name: "b", assignment: [[3, 1]])],
                clients: [Producer(id: "p", topic: "a", records: 2), Consumer(id: "c", topic: "b")])"#
        );
        let built = built(&text, Some(TimeModel::Clock));
        let mut computed = built.timed(7);
        let mut simulated = built.start_with(World::new(&built.config), 7, prelude::nothing);
        assert_eq!(computed.now(), simulated.now(), "{text}");
        assert_eq!(computed.world.values(), simulated.world.values(), "{text}");
        assert!(computed.moments().eq(simulated.moments()), "{text}");
        assert!(computed.running().eq(simulated.running()), "{text}");
        assert!(computed.deadlines().eq(simulated.deadlines()), "{text}");
        assert_eq!(next_actions(&mut computed), next_actions(&mut simulated), "{text}");
    }
}

#[test]
fn a_start_skips_all_empty_fetches_but_the_last() {
    static FETCHES: AtomicUsize = AtomicUsize::new(0);
    let built = built(SAMPLE, Some(TimeModel::Clock));
    built.start_with(World::new(&built.config), 0, |timed, action, idle_until| {
        let delay = prelude::empty_fetches(timed, action, idle_until);
        let is_fetch = matches!(action, Action::Fire(_, Timer::FetchWait(..)));
        FETCHES.fetch_add(usize::from(is_fetch && delay.is_none()), Ordering::Relaxed);
        delay
    });
    assert_eq!(
        FETCHES.load(Ordering::Relaxed),
        5,
        "five partitions have one follower each"
    );
}
