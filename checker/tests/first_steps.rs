//! Properties see the same values in a search in which steps go first as in the whole graph.

mod worlds;

use std::ops::ControlFlow;

use checker::cluster::{observe, search};
use checker::reduction::{FirstSteps, Uncovered, Unsupported};
use checker::watch::Watch;
use models::Kafka;
use models::config::Control;
use models::fact::Fact;
use models::message::{Command, Msg};
use models::settle::settled;
use models::state::slots::{Slot, Value};
use models::terms::actions::Timer;
use models::terms::faults::Fault::{self, Admin, Expiry, Kill, Late, Power, Reset, Stop, Wipe};
use sim_core::trace::Decision;
use sim_core::{Action, Input, Offer};
use sim_search::engine::{BfsOptions, SearchReport, SearchVerdict};
use sim_search::interned::first::Unobserved;
use sim_search::interned::{DeadParts, GoFirst, Interned, Missed};

use worlds::{Case, Reference};

fn searched(space: &Interned<'_, Kafka>, threads: usize) -> SearchReport<Decision<Kafka>> {
    let bounds = BfsOptions {
        threads,
        ..BfsOptions::default()
    };
    let report = search(&bounds, space, &mut |_| ControlFlow::Continue(())).expect("the search writes no file");
    // The memory is a measurement. It depends on the order in which threads number the moves.
    SearchReport { memory: 0, ..report }
}

#[test]
fn properties_see_the_values_of_the_whole_graph_in_random_worlds() {
    let (mut compared, mut all, mut stored) = (0, 0, 0);
    for seed in 0..16 {
        let case = Case::random(seed, 1);
        let Some(result) = case.compare(Reference::Whole, 40_000) else {
            continue;
        };
        assert_eq!(result.missed, Missed::default(), "seed {seed}: {:?}", case.words);
        let combined = case.compare(Reference::Commuting, u64::MAX).expect("there is no limit");
        assert_eq!(combined.missed, Missed::default(), "seed {seed}: {:?}", case.words);
        (compared, all, stored) = (compared + 1, all + result.all, stored + combined.stored);
    }
    assert!(compared >= 6, "only {compared} worlds are small enough");
    assert!(stored * 5 < all, "{stored} of {all} states");
}

#[test]
fn properties_see_the_same_values_in_larger_random_worlds() {
    let mut compared = 0;
    for seed in 100..120 {
        let case = Case::random(seed, 3);
        if let Some(result) = case.compare(Reference::Commuting, 20_000) {
            assert_eq!(result.missed, Missed::default(), "seed {seed}: {:?}", case.words);
            compared += 1;
        }
    }
    assert!(compared >= 4, "only {compared} worlds are small enough");
}

#[test]
fn properties_see_the_same_values_in_worlds_that_need_a_condition_of_the_rule() {
    let with = |mut case: Case, change: fn(&mut Case)| {
        change(&mut case);
        case
    };
    for case in [
        // A follower accepts an old response after it has led.
        Case::new("kraft-3.3", 2, 1, &[Kill, Wipe]),
        // The state in which a client rests depends on its last response.
        with(Case::new("kraft-3.3", 2, 1, &[Kill, Reset]), |case| {
            case.has_liveness = true
        }),
        // A replaced leader still runs.
        Case::new("kip-320", 3, 1, &[Expiry]),
        Case::new("kraft-4.4", 2, 1, &[Expiry, Late]),
        with(Case::new("kraft-4.4", 2, 0, &[Power, Stop]), |case| {
            case.set("marker_after_loading", "off")
        }),
    ] {
        let result = case.compare(Reference::Commuting, 200_000).expect("the world is small");
        assert_eq!(result.missed, Missed::default(), "{:?}", case.words);
        assert!(result.stored < result.all, "{:?}: {result:?}", case.words);
    }
}

#[test]
fn steps_at_once_hide_only_a_commit_with_an_isr_that_already_has_the_minimum_size() {
    for (min_isr, hidden) in [(1, 1), (2, 0)] {
        let mut case = Case::new("kip-320", 2, 1, &[Expiry]);
        case.config.topics[0].settings.min_isr = min_isr;
        let space = case.space(Reference::Whole);
        let all = observe(&space, 100_000).expect("the world is small");
        let reduced = observe(&space.with_steps_at_once(case.at_once()), u64::MAX).expect("there is no limit");
        let expected = Missed {
            facts: hidden,
            ..Missed::default()
        };
        assert_eq!(all.missed_by(&reduced), expected, "minimum ISR {min_isr}");
        assert_eq!(all.violated, reduced.violated);
    }
}

#[test]
fn a_state_without_its_dead_parts_has_the_same_steps_and_verdicts() {
    let mut unrecovered = Case::new("kraft-4.4", 2, 1, &[Power]);
    unrecovered.set("marker_after_loading", "off");
    let mut resting = Case::new("kraft-4.4", 2, 1, &[Stop]);
    resting.has_liveness = true;
    for (case, reference) in [
        (Case::new("kraft-4.4", 2, 1, &[Power]), Reference::Whole),
        (Case::new("kraft-4.4", 2, 1, &[Expiry]), Reference::Commuting),
        (Case::new("hw-truncation", 2, 2, &[Kill]), Reference::Commuting),
        (unrecovered, Reference::Commuting),
        (resting, Reference::Commuting),
    ] {
        let found = case.without_dead_parts(reference).check_dead_parts(100_000);
        let found = found.expect("the world is small");
        assert!(found.differing == 0 && found.reset > 0, "{:?}: {found:?}", case.words);
    }
}

/// Takes the flushed end of a log for dead, even before a power loss.
struct Forgetful;

impl DeadParts<Kafka> for Forgetful {
    fn is_concerned(&self, slot: Slot) -> bool {
        matches!(slot, Slot::Log(..))
    }

    fn is_affected(&self, _: Slot, _: Fault) -> bool {
        false
    }

    fn reset(&self, _: &Value, value: &mut Value) {
        if let Value::Log(log) = value {
            log.flush();
        }
    }
}

#[test]
fn the_comparison_finds_a_part_that_is_not_dead() {
    for (fault, is_dead) in [(Kill, true), (Power, false)] {
        let case = Case::new("kraft-4.4", 2, 1, &[fault]);
        let space = case.space(Reference::Commuting).without_dead_parts(Box::new(Forgetful));
        let found = space.check_dead_parts(100_000).expect("the world is small");
        assert_eq!(found.differing == 0, is_dead, "{fault}: {found:?}");
    }
}

/// Lets each of these offers go first that meets the general conditions and changes no slot of the controller.
struct Hasty(fn(&Offer<Kafka>) -> bool);

impl GoFirst<Kafka> for Hasty {
    fn may_go_first(&self, offer: &Offer<Kafka>) -> bool {
        self.0(offer)
    }

    fn is_judged(&self, _: &Fact) -> bool {
        true
    }

    fn goes_first(&self, step: &Unobserved<'_, Kafka>) -> bool {
        step.changed.iter().all(|(slot, _)| *slot != Slot::Controller)
    }
}

fn missed_with(case: &Case, rule: Hasty) -> (Missed, bool) {
    let space = case.space(Reference::Whole);
    let all = observe(&space, 100_000).expect("the world is small");
    let reduced = observe(&space.with_first_steps(Box::new(rule)), 100_000).expect("the world is small");
    (all.missed_by(&reduced), reduced.states < all.states)
}

#[test]
fn the_comparison_finds_a_rule_that_omits_values() {
    let any_delivery = Hasty(|offer| matches!(offer.action, Action::Deliver(_)));
    let (missed, _) = missed_with(&Case::new("kraft-3.3", 2, 1, &[Kill]), any_delivery);
    assert!(missed.views > 0, "{missed:?}");
}

#[test]
fn an_endless_chain_postpones_no_step_for_ever() {
    // A broker repeats its registration until the session of its last process ends.
    let registrations = Hasty(|offer| {
        offer.steps.iter().all(|(_, input)| match input {
            Input::Received { msg, .. } => matches!(msg, Msg::Register { .. } | Msg::DuplicateRegistration),
            _ => matches!(input, Input::Fired(Timer::Retry)),
        })
    });
    let found = missed_with(&Case::new("kraft-4.4", 2, 1, &[Kill]), registrations);
    assert_eq!(found, (Missed::default(), true));
}

#[test]
fn the_result_is_the_same_for_any_number_of_threads() {
    let case = Case::new("kraft-4.4", 3, 2, &[Kill]);
    let space = || case.first_steps().reduce(case.space(Reference::Commuting));
    let (one, three) = (space(), space());
    assert_eq!(searched(&one, 1), searched(&three, 3));
    assert_eq!(one.values_per_slot(), three.values_per_slot());
}

#[test]
fn the_trace_of_a_violation_has_the_steps_of_all_chains() {
    for (switch, fault) in [("hw_min_isr", Kill), ("isr_epoch_start", Power)] {
        let mut case = Case::new("kraft-4.4", 2, 1, &[fault]);
        case.set(switch, "off");
        let space = case.first_steps().reduce(case.space(Reference::Commuting));
        let SearchVerdict::Violated { property, trace } = searched(&space, 1).verdict else {
            panic!("{switch} is needed");
        };
        let entry = checker::properties::find(property).expect("a property");
        let watch = Watch::new(&settled(&case.config), entry.states.as_slice(), entry.steps.as_slice());
        let found = checker::reduction::shortened(&case.config, &watch, &trace, 0);
        assert_eq!(found.map(|found| found.violation.property), Some(property));
    }
}

#[test]
fn no_step_goes_first_in_a_world_with_which_the_rule_is_not_tested() {
    let mut config = Case::new("kraft-4.4", 2, 1, &[Kill, Admin]).config;
    let unknown = FirstSteps::new(&config, ["log-agreement", "of-a-user"]);
    assert_eq!(unknown.err(), Some(Uncovered::Property("of-a-user")));
    config.admin.push(Command::DeleteTopic(config.partitions[0].topic));
    assert!(matches!(FirstSteps::new(&config, []), Err(Uncovered::Command(_))));
    config.control = Control::Quorum;
    assert_eq!(
        FirstSteps::new(&config, []).err(),
        Some(Uncovered::World(Unsupported::Quorum))
    );
}
