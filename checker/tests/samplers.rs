//! Every sampler finds the record loss of the old rules, repeats a run from its seed, and finds violations that can be
//! replayed.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use checker::explore::{OnViolation, Plan, Runner, SAMPLERS, SamplerKind, Series, series};
use checker::properties::REGISTERED;
use checker::sample::strategy::Swarm;
use checker::sample::{WorldRun, sample};
use checker::watch::{Checked, Watch};
use models::Kafka;
use models::config::{Config, PartitionConfig};
use models::rules::{Features, Switch};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, TopicIndex};
use models::world::settle::settled;
use sim_core::trace::perform;
use sim_core::{Action, Candidate, Registered, Sampler, Scratch, Stream};

/// Returns a world that is small enough for all samplers. Without a clock, a session can end at any moment. With a
/// clock, it ends only if its broker is silent, which needs a kill.
fn config(features: Features, sampler: SamplerKind) -> Config {
    let mut config = Config::small(features, 3, 1);
    config.faults = match sampler {
        SamplerKind::Timed => Faults::default().with(Fault::Kill, 2).with(Fault::Expiry, 3),
        _ => Faults::default().with(Fault::Expiry, 2),
    };
    config
}

fn losses() -> Vec<Registered<Kafka>> {
    let named = |property: &&Registered<Kafka>| property.name == "no-committed-loss";
    REGISTERED.iter().filter(named).copied().collect()
}

fn plan<'p>(config: &'p Config, properties: &'p [Registered<Kafka>], sampler: SamplerKind, jobs: usize) -> Plan<'p> {
    Plan {
        config,
        properties,
        step_properties: &[],
        liveness: &[],
        sampler,
        first_seed: 0,
        runs: 0,
        steps_max: 500,
        jobs,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
    }
}

/// Runs two series with the rules before KIP-101.
fn tried(config: &Config, sampler: SamplerKind, jobs: usize) -> Vec<Series> {
    let properties = losses();
    let plan = plan(config, &properties, sampler, jobs);
    series(&plan, 2, 100_000, &mut |_, _| ControlFlow::Continue(()))
}

#[test]
fn every_sampler_finds_the_loss_of_the_old_rules() {
    for (name, sampler, _) in SAMPLERS {
        let config = config(Features::HW_TRUNCATION, *sampler);
        let found = tried(&config, *sampler, 2).iter().any(|series| series.found.is_some());
        assert!(found, "{name} found nothing");
    }
}

#[test]
fn what_was_found_is_found_again_by_its_decisions() {
    for (name, sampler, _) in SAMPLERS {
        let config = config(Features::HW_TRUNCATION, *sampler);
        let made = tried(&config, *sampler, 2);
        let (_, found) = made.iter().find_map(|series| series.found.as_ref()).expect("see above");
        let mut world = settled(&config);
        let watch = Watch::new(&world, &losses(), &[]);
        let mut scratch = Scratch::default();
        for decision in &found.decisions {
            perform(&mut world, decision, &mut scratch).unwrap_or_else(|misfit| panic!("{name}: {misfit}"));
        }
        let violation = watch
            .after(&world, &scratch)
            .expect("the last decision breaks the property");
        assert!(violation.is_like(&found.violation), "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn a_seed_is_one_run_whatever_was_run_before() {
    for (name, sampler, _) in SAMPLERS {
        let config = config(Features::KRAFT_4_3, *sampler);
        let plan = plan(&config, &[], *sampler, 1);
        let states = |runner: &mut Runner<'_>, seed| {
            let outcome = runner.run(seed, 0);
            (outcome.events, outcome.states)
        };
        let mut forwards = Runner::new(&config, &plan);
        let first: Vec<_> = (0..8).map(|seed| states(&mut forwards, seed)).collect();
        let mut backwards = Runner::new(&config, &plan);
        for seed in (0..8).rev() {
            assert_eq!(
                states(&mut backwards, seed),
                first[seed as usize],
                "{name}, seed {seed}"
            );
        }
        assert!(
            first.iter().any(|run| *run != first[0]),
            "{name}: seeds are different runs"
        );
    }
}

#[test]
fn series_are_the_same_for_every_number_of_threads() {
    for (name, sampler, _) in SAMPLERS {
        let config = config(Features::HW_TRUNCATION, *sampler);
        let events = |jobs| -> Vec<(u64, Option<u64>)> {
            let made = tried(&config, *sampler, jobs);
            made.iter()
                .map(|series| (series.events, series.found.as_ref().map(|(seed, _)| *seed)))
                .collect()
        };
        assert_eq!(events(1), events(2), "{name}");
    }
}

/// Weighs all candidates at each step.
struct FromScratch(Swarm);

impl Sampler<Kafka> for FromScratch {
    fn pick(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> Option<usize> {
        self.0.pick(candidates, stream)
    }
}

fn actions(config: &Config, sampler: impl Sampler<Kafka>, seed: u64) -> Vec<Action<Kafka>> {
    let (mut world, mut actions) = (settled(config), Vec::new());
    let mut run = WorldRun::new(&mut world, sampler, seed, Vec::new());
    sample(&mut run, 200, |_, performed| {
        actions.push(performed.action);
        ControlFlow::<()>::Continue(())
    });
    actions
}

#[test]
fn a_swarm_that_keeps_its_weights_picks_the_same_actions() {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 1);
    config.faults = Faults::default().with(Fault::Kill, 2).with(Fault::Cut, 1);
    for seed in 0..40 {
        let swarm = || Swarm::new(&config, seed);
        let kept = actions(&config, swarm(), seed);
        assert!(!kept.is_empty());
        assert_eq!(kept, actions(&config, FromScratch(swarm()), seed), "seed {seed}");
    }
}

#[test]
fn skipping_unchanged_logs_and_partitions_finds_the_same_first_violation() {
    let mut found = BTreeSet::new();
    let mut stale = Features::KRAFT_4_3;
    stale.fence_one_at_a_time = Switch::Off;
    for (features, partitions) in [(Features::HW_TRUNCATION, 1), (stale, 10)] {
        let mut config = Config::small(features, 3, 2);
        let further = |number| PartitionConfig::new(TopicIndex(0), number, (1..=3).map(BrokerId).collect());
        config.partitions.extend((1..partitions).map(further));
        config.faults = Faults::default().with(Fault::Kill, 2).with(Fault::Expiry, 3);
        let start = settled(&config);
        let watch = Watch::new(&start, REGISTERED, &[]);
        for seed in 0..60 {
            let (mut world, mut checked) = (start.clone(), Checked::default());
            let mut run = WorldRun::new(&mut world, Swarm::new(&config, seed), seed, Vec::new());
            found.extend(sample(&mut run, 300, |run, _| {
                let violation = watch.first_new(run.world, &run.scratch, &mut checked);
                assert_eq!(violation, watch.of(run.world), "seed {seed}");
                violation.map_or(ControlFlow::Continue(()), |one| ControlFlow::Break(one.property))
            }));
        }
    }
    assert!(found.contains("isr-active") && found.len() > 1, "{found:?}");
}
