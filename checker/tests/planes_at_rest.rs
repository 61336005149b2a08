//! Liveness properties hold after arbitrary faults, with a quorum of controllers and with ZooKeeper servers.

use std::ops::ControlFlow;

use checker::explore::{OnViolation, Plan, SamplerKind, explore};
use checker::properties::LIVENESS;
use models::config::Config;
use models::config::roster::Roster;
use models::consensus::net::{self, Layer};
use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::rules::{Features, HwRecheck, Switch};
use models::terms::Control;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ControllerId};

/// Three brokers and a budget of all kinds of faults.
fn cluster(features: Features) -> Config {
    let features = Features {
        hw_recheck: HwRecheck::Answered,
        ..features
    };
    let mut config = Config::small(features, 3, 1);
    let all = [
        (Fault::Kill, 3),
        (Fault::Power, 2),
        (Fault::Pause, 1),
        (Fault::Stop, 1),
        (Fault::Reset, 1),
        (Fault::Cut, 1),
        (Fault::Late, 1),
        (Fault::Expiry, 4),
    ];
    config.faults = all
        .into_iter()
        .fold(Faults::default(), |faults, (fault, times)| faults.with(fault, times));
    config
}

/// Returns the first liveness property that a run violates, with its seed.
fn first_missing(config: &Config) -> Option<String> {
    let named = |name: &str| ["isr-recovers", "write-answered", "leader-returns"].contains(&name);
    let liveness: Vec<_> = LIVENESS.iter().filter(|known| named(known.name)).copied().collect();
    assert_eq!(liveness.len(), 3, "all of them are registered");
    let plan = Plan {
        config,
        properties: &[],
        step_properties: &[],
        liveness: &liveness,
        sampler: SamplerKind::Pct,
        first_seed: 0,
        runs: 2_000,
        steps_max: 400,
        jobs: 2,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
    };
    let tried = explore(&plan, &mut |_, _| ControlFlow::Continue(()));
    let found = tried.first.map(|(seed, found)| (seed, found.violation));
    found.map(|(seed, violation)| format!("seed {seed}: {}: {}", violation.property, violation.failure.reason))
}

#[track_caller]
fn all_comes(config: &Config) {
    assert_eq!(first_missing(config), None);
}

/// Returns the same cluster with a quorum of three controllers.
fn with_quorum(controllers: [u32; 3]) -> Config {
    let mut config = cluster(Features::KRAFT_4_3);
    let brokers: Vec<BrokerId> = config.broker_ids().collect();
    config.control = Control::Quorum;
    config.quorum = Some(Roster::new(
        &controllers.map(ControllerId),
        &brokers,
        Rules::LISTED_VOTERS,
    ));
    config
}

#[test]
fn what_must_come_comes_whatever_became_of_the_quorum() {
    all_comes(&with_quorum([101, 102, 103]));
}

#[test]
fn what_must_come_comes_where_each_process_is_broker_and_controller() {
    all_comes(&with_quorum([1, 2, 3]));
}

/// Returns the same cluster with three ZooKeeper servers.
fn with_servers(elected_controller_starts: Switch) -> Config {
    let mut config = cluster(Features {
        elected_controller_starts,
        ..Features::ZK_3_9
    });
    config.control = Control::ZooKeeper { ensemble: 3 };
    config.ensemble = Some(zab::Config {
        servers: 3,
        rules: zab::Rules::ALL_ON,
        faults: net::Faults::entries(0),
        client: Layer::Absent,
    });
    config
}

#[test]
fn what_must_come_comes_whatever_became_of_the_servers_of_zookeeper() {
    all_comes(&with_servers(Switch::On));
}

#[test]
fn a_broker_that_ignores_its_own_election_leaves_the_cluster_without_a_controller() {
    let found = first_missing(&with_servers(Switch::Off)).unwrap_or_default();
    assert!(found.contains("leader-returns"), "{found}");
}

#[test]
fn what_must_come_comes_with_zookeeper() {
    let mut config = cluster(Features::ZK_3_9);
    config.control = Control::ZooKeeper { ensemble: 1 };
    all_comes(&config);
}
