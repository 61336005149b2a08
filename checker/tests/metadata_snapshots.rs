//! Snapshots of the metadata log break no property, whenever they are made, unless they contain uncommitted metadata.

use std::ops::ControlFlow;

use checker::explore::{OnViolation, Plan, SamplerKind, Tried, explore};
use checker::properties::{REGISTERED, STEP};
use models::config::Config;
use models::config::roster::Roster;
use models::consensus::raft::rules::Rules;
use models::rules::{Features, Switch};
use models::terms::Control;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ControllerId};

/// Properties of a quorum, and properties that depend on them.
const NAMES: [&str; 8] = [
    "one-controller-per-epoch",
    "metadata-agreement",
    "metadata-complete",
    "controller-agreement",
    "isr-complete",
    "leader-complete",
    "log-agreement",
    "no-committed-loss",
];

fn cluster(controllers: &[u32], rules: Rules) -> Config {
    // Without this fix, these runs find `forgotten-proposal`, which needs no snapshot.
    let features = Features {
        proposal_kept: Switch::On,
        ..Features::KRAFT_4_3
    };
    let mut config = Config::small(features, 3, 2);
    let controllers: Vec<ControllerId> = controllers.iter().copied().map(ControllerId).collect();
    let brokers: Vec<BrokerId> = config.broker_ids().collect();
    config.control = Control::Quorum;
    config.quorum = Some(Roster::new(&controllers, &brokers, rules));
    config.faults = Faults::default()
        .with(Fault::Kill, 3)
        .with(Fault::Power, 1)
        .with(Fault::Stop, 1)
        .with(Fault::Cut, 1)
        .with(Fault::Reset, 1)
        .with(Fault::Expiry, 4)
        .with(Fault::Snapshot, 4);
    config
}

fn sampled(config: &Config, sampler: SamplerKind, runs: u64) -> Tried {
    let properties: Vec<_> = REGISTERED
        .iter()
        .filter(|known| NAMES.contains(&known.name))
        .copied()
        .collect();
    assert_eq!(properties.len(), NAMES.len(), "all of them are registered");
    let plan = Plan {
        config,
        properties: &properties,
        step_properties: STEP,
        liveness: &[],
        sampler,
        first_seed: 0,
        runs,
        steps_max: 400,
        jobs: 2,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
    };
    explore(&plan, &mut |_, _| ControlFlow::Continue(()))
}

fn holds(controllers: &[u32], sampler: SamplerKind) {
    let tried = sampled(&cluster(controllers, Rules::LISTED_VOTERS), sampler, 1_500);
    let found = tried
        .first
        .map(|(seed, found)| format!("seed {seed}: {:?}", found.violation));
    assert_eq!(found, None, "{controllers:?}");
    assert!(tried.thoroughness.faults.contains(&(Fault::Snapshot, true)));
}

#[test]
#[ignore = "slow"]
fn snapshots_at_any_moment_break_nothing_where_controllers_are_apart() {
    holds(&[101, 102, 103], SamplerKind::Swarm);
    holds(&[101, 102, 103], SamplerKind::Pos);
}

#[test]
#[ignore = "slow"]
fn snapshots_at_any_moment_break_nothing_where_controllers_are_brokers() {
    holds(&[1, 2, 3], SamplerKind::Swarm);
    holds(&[1, 2, 3], SamplerKind::Pos);
}

#[test]
fn a_snapshot_with_what_is_not_committed_is_noticed() {
    let rules = Rules {
        snapshot_committed: Switch::Off,
        ..Rules::LISTED_VOTERS
    };
    let tried = sampled(&cluster(&[101, 102, 103], rules), SamplerKind::Pos, 5_000);
    let (_, found) = tried.first.expect("somebody takes for committed what is not");
    assert!(
        ["metadata-agreement", "controller-agreement"].contains(&found.violation.property),
        "{}",
        found.violation.property
    );
}
