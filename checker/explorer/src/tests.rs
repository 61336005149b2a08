//! Tests of whole explorations.

use std::path::Path;

use checker::explore::{Plan, Runner, SAMPLERS};
use checker::shrink::Minimal;
use checker::watch::Watch;
use models::Kafka;
use models::config::TimeModel;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, FaultTarget, Faults};
use models::world::settle::settled;
use sim_core::{Failure, Instance, Registered};
use sim_formats::build::{build, names};
use sim_formats::scenario::load::{load, load_file};

use crate::{explore, explore_whole, shrink_until};

/// Ends the run of a sampler with its last fault, because a whole guided run takes long.
const FAULTS_LEFT: Registered<Kafka> = Registered {
    name: "faults-left",
    claim: "The fault budget is not spent.",
    instances: |_| {
        vec![Instance {
            name: "faults-left",
            slots: vec![Slot::Faults],
            check: Box::new(|_, values| match values {
                [Value::Faults(left)] if *left == Faults::default() => Err(Failure::new("budget", "it is spent")),
                _ => Ok(()),
            }),
        }]
    },
};

#[test]
fn each_strategy_injects_each_kind_of_fault() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios/worlds");
    let samplers = SAMPLERS.iter().map(|(name, sampler, _)| (*name, Some(*sampler)));
    let mut missed = Vec::new();
    for &fault in Fault::ALL {
        let world = match fault {
            Fault::Snapshot => "quorum",
            Fault::Store => "tiered",
            _ => "kraft",
        };
        let loaded = load_file(&folder.join(format!("every-fault-{world}.ron")), &names()).expect("it is valid");
        let built = build(&loaded.scenario, Some(TimeModel::Free)).expect("it can be simulated");
        for (name, sampler) in samplers.clone().chain([(crate::NAME, None)]) {
            let mut config = built.config.clone();
            if Fault::OF_RACKS.contains(&fault) {
                let rack = config
                    .broker_ids()
                    .take(2)
                    .map(models::terms::ids::Node::Broker)
                    .collect();
                config.rack_members.insert("a".to_owned(), rack);
            }
            // Some faults of disks need a broker that is down.
            let kills = u8::from(fault.target() == FaultTarget::Disk);
            config.faults = Faults::default().with(Fault::Kill, kills).with(fault, 1);
            let plan = Plan {
                properties: &[],
                step_properties: &[],
                steps_max: 200,
                ..Plan::new(&config)
            };
            let mut runner = sampler.map(|sampler| {
                Runner::new(
                    &config,
                    &Plan {
                        sampler,
                        properties: &[FAULTS_LEFT],
                        ..plan
                    },
                )
            });
            let seeds = if name == "timed" { 20 } else { 500 };
            let mut outcomes = (0..seeds).map(|seed| match &mut runner {
                Some(runner) => runner.run(seed, 1),
                None => explore_whole(&plan, seed, 300),
            });
            if !outcomes.any(|outcome| outcome.found.is_some() || outcome.fired & 1 << fault as u32 != 0) {
                missed.push(format!("{name}: {fault}"));
            }
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn the_loss_of_kip_101_is_found_among_thirty_brokers() {
    let brokers: Vec<u32> = (1..=30).collect();
    let text = format!(
        r#"(name: "large", preset: "kraft-4.4", control: Kraft(controllers: [101]), brokers: {brokers:?},
            topics: [(name: "t", partitions: 10, replication: 3, config: {{"min.insync.replicas": 2}})],
            clients: [Producer(id: "p", topic: "t", acks: All, records: 40)],
            faults: (kill: 2), properties: ["no-committed-loss"], switches: {{"truncation": "high-watermark"}})"#
    );
    let loaded = load("large.ron", text.as_bytes(), &names()).expect("it is valid");
    let built = build(&loaded.scenario, Some(TimeModel::Free)).expect("it can be simulated");
    assert!((0..4).any(|seed| explore_whole(&built.plan(), seed, 100_000).found.is_some()));
}

#[test]
fn a_run_that_ends_in_a_cycle_shrinks_to_a_minimal_one() {
    let text = r#"(name: "cycle", preset: "kraft-4.4", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
        topics: [(name: "t", partitions: 1, replication: 3, config: {"min.insync.replicas": 2})],
        clients: [Transactional(id: "p", topic: "t", records: 2)], faults: (kill: 3, stop: 2, wipe: 2))"#;
    let loaded = load("cycle.ron", text.as_bytes(), &names()).expect("it is valid");
    let built = build(&loaded.scenario, Some(TimeModel::Free)).expect("it can be simulated");
    let plan = built.plan();
    let found = explore(plan.config, &plan, 5, &|| false)
        .found
        .expect("this seed has a cycle");
    let watch = Watch::new(&settled(plan.config), plan.properties, plan.step_properties).ending(plan.liveness);
    let shrunk = shrink_until(plan.config, &watch, &found, 10_000, &|| false);
    assert_eq!(shrunk.minimal, Minimal::Proved);
    assert!(shrunk.found.decisions.len() < found.decisions.len());
}
