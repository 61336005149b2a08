//! An operator deletes records at any moment (`kafka-delete-records`), and no other record is lost.

use std::ops::ControlFlow;

use checker::explore::{OnViolation, Plan, SamplerKind, explore};
use checker::properties::{LIVENESS, REGISTERED, STEP};
use models::config::{ClientConfig, ClientKind, Config, ConsumerConfig, Reset, Wants};
use models::message::Command;
use models::rules::{Features, FollowerEnds, HwRecheck, Switch};
use models::terms::Control;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{Offset, Partition};

/// Three brokers, two records, a reader, all kinds of faults, and two deletions.
fn config(features: Features, control: Control) -> Config {
    // Three rules are on that no release has. Without them, these runs find other bugs of the catalogue.
    let features = Features {
        hw_recheck: HwRecheck::Answered,
        follower_ends: FollowerEnds::ForgottenAfterGap,
        proposal_kept: Switch::On,
        ..features
    };
    let mut config = Config::small(features, 3, 3);
    config.control = control;
    config.clients.push(ClientConfig {
        name: "reader".into(),
        kind: ClientKind::Consumer(ConsumerConfig {
            partition: Partition(0),
            reset: Reset::Earliest,
            wants: Wants::Records,
            nearby: [].into_iter().collect(),
        }),
    });
    let faults = [
        (Fault::Kill, 3),
        (Fault::Stop, 1),
        (Fault::Reset, 1),
        (Fault::Late, 1),
        (Fault::Expiry, 3),
        (Fault::Admin, 2),
    ];
    let none = Faults::default();
    config.faults = faults
        .into_iter()
        .fold(none, |faults, (fault, times)| faults.with(fault, times));
    config.admin = vec![
        Command::DeleteRecords(Partition(0), Some(Offset(1))),
        Command::DeleteRecords(Partition(0), None),
    ];
    config
}

#[track_caller]
fn all_holds(config: &Config) {
    let plan = Plan {
        config,
        properties: REGISTERED,
        step_properties: STEP,
        liveness: LIVENESS,
        sampler: SamplerKind::Pct,
        first_seed: 0,
        runs: 3_000,
        steps_max: 400,
        jobs: 2,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
    };
    let tried = explore(&plan, &mut |_, _| ControlFlow::Continue(()));
    let found = tried.first.map(|(seed, found)| (seed, found.violation));
    assert_eq!(found, None);
}

#[test]
#[ignore = "slow"]
fn nobody_loses_more_than_an_operator_deletes() {
    all_holds(&config(Features::KRAFT_4_3, Control::Kraft));
}

#[test]
#[ignore = "slow"]
fn nobody_loses_more_than_an_operator_deletes_with_zookeeper() {
    all_holds(&config(Features::ZK_3_9, Control::ZooKeeper { ensemble: 1 }));
}
