//! Checks the catalogue of bugs: every card is valid, every regression trace shows its bug and nothing more, and trials
//! find exactly the known bugs.

use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

use checker::explore::{Found, SamplerKind};
use checker::quiescence::is_at_rest;
use checker::shrink::{Minimal, Shrinker};
use checker::watch::Violation;
use models::Kafka;
use models::world::settle::settled;
use scenarios::bugs::card::Kind;
use scenarios::bugs::releases::{Verdict, named, under};
use scenarios::bugs::search::search;
use scenarios::bugs::small::SmallWorld;
use scenarios::bugs::trial::{Reduction, SamplingResult, TrialLimits, trial};
use scenarios::bugs::{Bug, Catalogue, control};
use scenarios::testing::check_trace;
use sim_core::trace::Decision;
use sim_core::{Recorded, Scratch};
use sim_formats::build::{ClusterSetup, build};
use sim_search::engine::SearchVerdict;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("bugs")
}

fn catalogue() -> Catalogue {
    Catalogue::read(&folder()).unwrap_or_else(|problems| panic!("{}", problems[0]))
}

fn find(name: &str) -> Bug {
    catalogue().find(name).expect("the catalogue has it").clone()
}

#[test]
fn every_card_fits_its_scenario_and_its_budget() {
    let (on_disk, embedded) = (catalogue(), Catalogue::embedded().expect("it is the same catalogue"));
    let names = |catalogue: &Catalogue| -> Vec<String> { catalogue.bugs.iter().map(|bug| bug.name.clone()).collect() };
    assert_eq!(names(&on_disk), names(&embedded));
    assert!(!on_disk.bugs.is_empty());
}

#[test]
fn every_regression_trace_shows_its_violation() {
    assert!(catalogue().bugs.iter().all(|bug| bug.regression.is_some()));
    scenarios::builtin::traces().for_each(|(_, text)| check_trace(text));
}

/// Returns the violation that these decisions cause. Decisions that do not fit are skipped.
fn outcome(built: &ClusterSetup, decisions: &[Decision<Kafka>]) -> Option<Violation> {
    let mut world = settled(&built.config);
    let watch = built.watch(&world);
    let mut scratch = Scratch::watching(built.step_properties.clone());
    let on_the_way = decisions.iter().find_map(|decision| {
        let offer = world.find(&decision.action)?;
        world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
        watch.after(&world, &scratch)
    });
    on_the_way.or_else(|| is_at_rest(&world).then(|| watch.in_the_end(&world)).flatten())
}

#[test]
fn every_decision_of_a_regression_is_necessary() {
    for bug in catalogue().bugs {
        let trace = bug.regression.as_ref().expect("every bug has one");
        let built = trace.built().expect("it was read");
        let all = trace.decisions();
        for left_out in 0..all.len() {
            let mut decisions = all.clone();
            decisions.remove(left_out);
            let violation = outcome(&built, &decisions).filter(|violation| violation.property == bug.card.property);
            assert!(
                violation.is_none(),
                "{}: step {} is not necessary",
                bug.name,
                left_out + 1
            );
        }
    }
}

/// Tries more than single decisions, because a fault and the action that ends it can sometimes be removed only
/// together.
#[test]
fn a_regression_cannot_be_shrunk() {
    for bug in catalogue().bugs {
        let trace = bug.regression.as_ref().expect("every bug has one");
        let built = trace.built().expect("it was read");
        let decisions = trace.decisions();
        // A run that repeats a cycle forever violates no property at any step. Only the search judges it.
        let Some(violation) = outcome(&built, &decisions) else {
            continue;
        };
        let steps = decisions.len();
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let shrinker = Shrinker::new(&built.config, world.into_values(), &watch, 100_000);
        let shrunk = shrinker.shrink(&Found { violation, decisions });
        assert_eq!(shrunk.minimal, Minimal::Proved, "{}", bug.name);
        assert_eq!(
            shrunk.found.decisions.len(),
            steps,
            "{}: `sim shrink` makes it smaller",
            bug.name
        );
    }
}

#[test]
fn the_decisions_of_a_regression_do_no_harm_with_the_safeguard_on() {
    for bug in catalogue().bugs.iter().filter(|bug| !bug.card.safeguard.is_empty()) {
        let trace = bug.regression.as_ref().expect("every bug has one");
        let built = build(&control(bug), Some(trace.pace())).expect("the control run can be played");
        assert_eq!(outcome(&built, &trace.decisions()), None, "{}", bug.name);
    }
}

fn effort(jobs: usize) -> TrialLimits {
    TrialLimits {
        seeds: 3,
        events: 40_000,
        steps: 1_000,
        sampler: SamplerKind::Pct,
        check_states: 2_000,
        check_reduction: Reduction::Eager,
        check_memory: 1 << 30,
        control_events: 10_000,
        jobs,
    }
}

#[test]
fn a_trial_is_the_same_for_every_number_of_threads() {
    let bug = find("kip-497");
    let tried = |jobs| trial(&bug, &effort(jobs), &mut |_, _| ControlFlow::Continue(())).expect("it ends");
    let (one, two) = (tried(1), tried(2));
    // The duration is no part of the result.
    let found = |explore: &SamplingResult| (explore.found, explore.median_events, explore.events, explore.first_seed);
    assert_eq!(found(&one.explore), found(&two.explore));
    assert_eq!((&one.check, &one.control), (&two.check, &two.control));
    assert!(one.explore.found > 0 && one.is_clean());
    assert_eq!(one.check.shortest_steps, Some(5));
}

#[test]
fn a_search_finds_the_bugs_of_transactions_and_producers_only_with_their_safeguards_off() {
    let effort = TrialLimits {
        check_states: 10_000,
        ..effort(1)
    };
    for name in [
        "kafka-14402",
        "kafka-17754",
        "kafka-6119",
        "kafka-19446",
        "kafka-19999",
        "kafka-5494",
        "kip-848-revoke",
        "kafka-9807",
        "kafka-8483",
        "kafka-14422",
        "kafka-19367",
    ] {
        let bug = find(name);
        let small = SmallWorld::of(&bug).expect("its trace is valid");
        let verdicts = [bug.scenario.clone(), control(&bug)].map(|scenario| {
            let built = build(&small.world(&scenario), None).expect("it can be simulated");
            let report = search(&built, &effort, "check", &mut |_, _| ControlFlow::Continue(()));
            match report.expect("it ends").verdict {
                SearchVerdict::Violated { property, .. } => property,
                SearchVerdict::Holds => "holds",
                SearchVerdict::Inconclusive(_) => "inconclusive",
            }
        });
        assert_eq!(verdicts, [bug.card.property.as_str(), "holds"], "{name}");
    }
}

#[test]
fn a_scenario_without_the_bug_is_not_found() {
    let mut bug = find("kip-497");
    bug.scenario = control(&bug);
    let tried = trial(&bug, &effort(2), &mut |_, _| ControlFlow::Continue(())).expect("it ends");
    assert!(!tried.is_caught() && tried.is_clean());
}

#[test]
fn a_control_run_without_the_safeguard_is_not_clean() {
    let mut bug = find("kip-497");
    bug.card.safeguard.clear();
    let tried = trial(&bug, &effort(2), &mut |_, _| ControlFlow::Continue(())).expect("it ends");
    assert!(tried.is_caught() && !tried.is_clean());
    bug.card.kind = Kind::Accepted("to see that it counts for nothing".to_owned());
    let tried = trial(&bug, &effort(2), &mut |_, _| ControlFlow::Continue(())).expect("it ends");
    assert!(tried.control.is_none());
}

#[test]
fn a_trial_that_is_broken_off_has_no_result() {
    let tried = trial(&find("kip-497"), &effort(1), &mut |_, _| ControlFlow::Break(()));
    assert!(tried.is_err());
}

/// Returns the verdict of a trial under the rules of this release.
fn verdict(bug: &str, release: &str) -> Option<Verdict> {
    let bug = find(bug);
    let under = under(&bug, release, &effort(2), &mut |_, _| ControlFlow::Continue(())).expect("it goes on");
    under.map(|under| under.verdict(named(&bug, release).is_some()))
}

#[test]
#[ignore = "slow"]
fn a_release_has_the_bugs_that_history_names() {
    // The trial uses the release's own control plane, although the scenario has another one.
    assert_eq!(verdict("kip-101", "zk-0.10"), Some(Verdict::Found));
    assert_eq!(verdict("kip-101", "zk-0.11"), Some(Verdict::Clean));
    assert_eq!(verdict("kafka-1647", "zk-0.10"), Some(Verdict::Clean));
    // Another bug violates the same property there.
    assert_eq!(verdict("isr-version", "zk-0.10"), Some(Verdict::Other));
    // The feature is off in that release unless an operator enables it.
    assert_eq!(verdict("kafka-19522", "kraft-4.0"), Some(Verdict::Found));
    assert_eq!(verdict("kafka-19522", "kraft-4.1"), Some(Verdict::Clean));
    assert_eq!(verdict("kip-570", "kraft-3.9"), None);
}
