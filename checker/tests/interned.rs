//! A world on IDs has the same states, steps, violations and traces as the world on values.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use checker::cluster::{Cluster, answers_a_fetch, interned, search_in_order};
use checker::properties::{REGISTERED, STEP};
use checker::watch::Watch;
use models::config::Config;
use models::rules::Features;
use models::terms::UncleanElection;
use models::terms::faults::{Fault, Faults};
use models::world::settle::{goes_on, settled};
use models::{Kafka, World};
use sim_core::trace::{Decision, perform};
use sim_core::{Failure, Purpose, Scratch, Stream};
use sim_search::engine::{BfsOptions, SearchReport, SearchVerdict};
use sim_search::interned::{AtRest, Interned, InternedSystem, Successors};
use sim_search::search::{OnViolation, Report, Search, Verdict};

type Found = SearchReport<Decision<Kafka>>;

fn fast(config: &Config, search: &BfsOptions) -> Found {
    let space = interned(config, REGISTERED, STEP);
    search
        .run(&space, &mut |_| ControlFlow::Continue(()))
        .expect("the temporary folder can be written")
}

fn all() -> BfsOptions {
    BfsOptions {
        on_violation: OnViolation::CountAll,
        ..BfsOptions::default()
    }
}

/// Small worlds of all kinds: rules, faults, sizes.
fn worlds() -> Vec<(&'static str, Config)> {
    let small = |features, brokers, faults: Faults| {
        let mut config = Config::small(features, brokers, 1);
        config.faults = faults;
        config
    };
    let none = Faults::default;
    let mut unclean = small(Features::KRAFT_4_3, 2, none().with(Fault::Kill, 1));
    unclean.topics[0].settings.unclean = UncleanElection::Allowed;
    vec![
        ("no fault", small(Features::KRAFT_4_3, 2, none())),
        ("late", small(Features::KRAFT_3_8, 2, none().with(Fault::Late, 1))),
        ("reset", small(Features::KRAFT_3_9, 2, none().with(Fault::Reset, 1))),
        ("power", small(Features::HW_TRUNCATION, 2, none().with(Fault::Power, 1))),
        ("kill", small(Features::HW_TRUNCATION, 2, none().with(Fault::Kill, 1))),
        ("stop", small(Features::KRAFT_4_3, 2, none().with(Fault::Stop, 1))),
        ("unclean", unclean),
        ("three", small(Features::KRAFT_4_3, 3, none().with(Fault::Late, 1))),
        (
            "power of all",
            small(Features::KRAFT_3_9, 2, none().with(Fault::PowerAll, 1)),
        ),
    ]
}

fn plain(config: &Config, bound: usize) -> Report<Cluster<'_>> {
    Search::breadth_first()
        .count_all()
        .max_depth(bound)
        .run(&Cluster::new(config, REGISTERED, STEP))
}

#[test]
#[ignore = "slow"]
fn both_searches_see_the_same_states_transitions_and_violations() {
    for (name, config) in worlds() {
        let plain = plain(&config, 11);
        let fast = fast(
            &config,
            &BfsOptions {
                max_depth: Some(11),
                ..all()
            },
        );
        assert_eq!(
            (fast.states, fast.digest),
            (plain.states as u64, plain.digest),
            "{name}"
        );
        assert_eq!(fast.levels, plain.levels, "{name}");
        assert_eq!(fast.transitions, plain.transitions, "{name}");
        let mut judged: Vec<_> = plain
            .properties
            .iter()
            .map(|p| (p.name, p.violating_states, p.violating_steps))
            .collect();
        judged.dedup_by_key(|(name, ..)| *name);
        for counted in &fast.properties {
            let same = judged.iter().find(|(name, ..)| *name == counted.name);
            assert_eq!(
                same,
                Some(&(counted.name, counted.violating_states, counted.violating_steps)),
                "{name}"
            );
        }
        let reached: Vec<_> = plain
            .witnesses
            .iter()
            .map(|witness| (witness.name, witness.depth))
            .collect();
        assert_eq!(fast.witnesses, reached, "{name}");
        assert_eq!(fast.kinds, plain.kinds, "{name}");
    }
}

#[test]
fn searches_in_other_orders_see_the_same_states_transitions_and_violations() {
    for (name, config) in worlds() {
        let bounds = BfsOptions {
            max_depth: Some(9),
            ..all()
        };
        let fast = fast(&config, &bounds);
        let violating: Vec<_> = fast
            .properties
            .iter()
            .map(|property| (property.name, property.violating_states, property.violating_steps))
            .collect();
        for search in [Search::depth_first(), Search::iterative()] {
            let space = interned(&config, REGISTERED, STEP);
            let system = InternedSystem::new(&space);
            let search = search.count_all().max_depth(9);
            let report = search_in_order(&search, &system, &mut |_| ControlFlow::Continue(()));
            assert_eq!(report.states as u64, fast.states, "{name}");
            assert_eq!(report.transitions, fast.transitions, "{name}");
            assert_eq!(report.levels, fast.levels, "{name}");
            assert_eq!(report.digest, fast.digest, "{name}");
            let properties = report.properties.iter();
            let counts =
                properties.map(|property| (property.name, property.violating_states, property.violating_steps));
            assert_eq!(counts.collect::<Vec<_>>(), violating, "{name}");
        }
    }
}

#[test]
fn a_depth_first_trace_replays() {
    let (_, config) = worlds().swap_remove(4);
    let space = interned(&config, REGISTERED, STEP);
    let system = InternedSystem::new(&space);
    let search = Search::depth_first().report_deadlocks();
    let report = search_in_order(&search, &system, &mut |_| ControlFlow::Continue(()));
    let Verdict::Violated { trace, .. } = &report.verdict else {
        panic!("every run ends in a state without actions")
    };
    let mut world = settled(&config);
    for decision in system.decisions(trace) {
        perform(&mut world, &decision, &mut Scratch::default()).expect("a trace replays");
    }
    let mut offers = Vec::new();
    world.enabled(&mut offers);
    assert!(offers.is_empty() && !trace.is_empty());
}

#[test]
fn a_violation_comes_with_a_trace_that_is_as_short_as_the_plain_one_and_replays() {
    let mut config = Config::small(Features::HW_TRUNCATION, 3, 1);
    config.faults = Faults::default().with(Fault::Kill, 1).with(Fault::Late, 1);
    let plain = Search::breadth_first().run(&Cluster::new(&config, REGISTERED, STEP));
    let Verdict::Violated { trace: shortest, .. } = plain.verdict else {
        panic!("the old rules lose a record")
    };
    let SearchVerdict::Violated { property, trace } = fast(&config, &BfsOptions::default()).verdict else {
        panic!("the old rules lose a record")
    };
    assert_eq!(trace.len(), shortest.len());
    let mut world = settled(&config);
    let watch = Watch::new(&world, REGISTERED, STEP);
    let mut scratch = Scratch::watching(STEP.to_vec());
    let mut last = None;
    for decision in &trace {
        assert!(last.is_none(), "the violation is in the last step");
        perform(&mut world, decision, &mut scratch).expect("each step is possible");
        last = watch.after(&world, &scratch);
    }
    assert_eq!(last.map(|violation| violation.property), Some(property));
}

#[test]
fn ids_and_values_agree_along_random_walks() {
    for (name, config) in worlds() {
        let fine = || interned(&config, REGISTERED, STEP);
        for space in [fine(), fine().with_round_trips(answers_a_fetch)] {
            let mut worker = space.worker();
            for seed in 0..60 {
                let mut picks = Stream::new(seed, Purpose::Schedule);
                let (mut words, mut fingerprint) = space.initial();
                let (mut path, mut out) = (Vec::new(), Successors::default());
                for _ in 0..40 {
                    out.clear();
                    space.successors(&mut worker, &words, fingerprint, &mut out);
                    if out.is_empty() {
                        break;
                    }
                    let number = picks.below(out.len() as u64) as usize;
                    let (next, changes) = out.get(number);
                    fingerprint = next;
                    changes
                        .iter()
                        .for_each(|change| words[usize::from(change.at)] = change.word);
                    path.push(number as u16);
                }
                let mut world = settled(&config);
                let mut scratch = Scratch::default();
                for decision in space.decisions(&path) {
                    perform(&mut world, &decision, &mut scratch).expect("what is possible on ids is possible");
                }
                assert_eq!(world.fingerprint(), fingerprint, "{name}, seed {seed}");
            }
        }
    }
}

#[test]
fn atomic_round_trips_reach_less_and_find_nothing_else() {
    let mut config = Config::small(Features::KRAFT_4_3, 2, 1);
    config.faults = Faults::default().with(Fault::Reset, 1).with(Fault::Kill, 1);
    let found = |space: Interned<'_, Kafka>| {
        let run = all().run(&space, &mut |_| ControlFlow::Continue(()));
        run.expect("the temporary folder can be written")
    };
    let fine = found(interned(&config, REGISTERED, STEP));
    let coarse = found(interned(&config, REGISTERED, STEP).with_round_trips(answers_a_fetch));
    assert!(coarse.states < fine.states, "{} of {}", coarse.states, fine.states);
    assert_eq!(
        (&coarse.verdict, &fine.verdict),
        (&SearchVerdict::Holds, &SearchVerdict::Holds)
    );
    assert_eq!(
        coarse.unreached().collect::<Vec<_>>(),
        fine.unreached().collect::<Vec<_>>()
    );
}

#[test]
fn what_must_hold_at_rest_is_judged_in_every_state_of_rest_and_in_no_other() {
    let (_, config) = worlds().swap_remove(1);
    let never = |_: &World<'_>| Err(Failure::new("rest", "somebody has to be wrong"));
    let space = interned(&config, REGISTERED, STEP).resting(AtRest {
        goes_on,
        properties: vec![("never-rests", never)],
    });
    let report = all()
        .run(&space, &mut |_| ControlFlow::Continue(()))
        .expect("the temporary folder can be written");
    let counted = report.properties.iter().find(|counted| counted.name == "never-rests");
    let (mut resting, mut seen) = (0, BTreeSet::new());
    let mut waiting = vec![settled(&config)];
    while let Some(world) = waiting.pop() {
        if !seen.insert(world.fingerprint()) {
            continue;
        }
        let mut offers = Vec::new();
        world.enabled(&mut offers);
        resting += u64::from(!offers.iter().any(goes_on));
        for offer in &offers {
            // No handler has a choice in this world.
            let mut next = world.clone();
            next.apply_default(offer, &mut Scratch::default());
            waiting.push(next);
        }
    }
    assert_eq!(report.states, seen.len() as u64);
    assert!(resting > 0 && resting < report.states);
    assert_eq!(counted.map(|counted| counted.violating_states), Some(resting));
    let SearchVerdict::Violated { trace, .. } = &report.verdict else {
        panic!("every run rests somewhere")
    };
    let mut world = settled(&config);
    for decision in trace {
        perform(&mut world, decision, &mut Scratch::default()).expect("each step is possible");
    }
    let mut offers = Vec::new();
    world.enabled(&mut offers);
    assert!(!offers.iter().any(goes_on), "the trace ends at rest");
}
