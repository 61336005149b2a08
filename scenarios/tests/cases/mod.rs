//! Small regression scenarios, each with the correct result.
//!
//! The scenario of a case is `tests/cases/NAME.ron`. The modules group the cases by component.

mod assignors;
mod clients;
mod coordinators;
mod deposed;
mod extremes;
mod fetches;
mod libraries;
mod limits;
mod losses;
mod producers;
mod quorum;
mod random_faults;
mod replication;
mod run_ends;
mod timed_rules;
mod tools;
mod zookeeper;

use std::fs;
use std::path::Path;

use checker::explore::{Plan, SamplerKind, explore};
use models::config::TimeModel;
use sim_cluster::play::{Options, Played, Until, event_lines, play};
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::{Expectation, Scenario};

/// Loads the scenario of a case.
fn scenario(name: &str) -> Scenario {
    let file = format!("{name}.ron");
    let bytes =
        fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases").join(&file)).expect("the case exists");
    let loaded = load(&file, &bytes, &names()).map_err(|problems| problems[0].to_string());
    loaded.expect("the case is valid").scenario
}

/// Runs the scenario of a case to its end, with the preset of the file or another one.
fn played(name: &str, preset: Option<&str>, seed: u64) -> Played {
    played_until(name, preset, seed, Until::Quiet)
}

/// Runs the scenario of a case up to a given time or step.
fn played_until(name: &str, preset: Option<&str>, seed: u64, until: Until) -> Played {
    let mut scenario = scenario(name);
    if let Some(preset) = preset {
        preset.clone_into(&mut scenario.preset);
    }
    play_until(&scenario, seed, until)
}

/// Runs a scenario to its end.
fn play_to_end(scenario: &Scenario, seed: u64) -> Played {
    play_until(scenario, seed, Until::Quiet)
}

fn play_until(scenario: &Scenario, seed: u64, until: Until) -> Played {
    let played = play(scenario, &Options { seed, until }, None);
    played
        .map_err(|why| why.to_string())
        .expect("the case can be simulated")
}

/// Returns the property that a run violates.
fn violated(played: &Played) -> Option<&'static str> {
    played.violation.as_ref().map(|violation| violation.property)
}

/// Returns the event lines of a run, as `sim run` prints them.
fn events(played: &Played) -> String {
    event_lines(&played.entries)
}

/// Returns the first event line that contains a text.
fn line<'e>(events: &'e str, text: &str) -> Option<&'e str> {
    events.lines().find(|line| line.contains(text))
}

/// Runs only these seeds, and checks the properties against the expectation. The default stages would find other bugs of the scenario.
#[track_caller]
fn check_single_runs(scenario: &Scenario, seeds: std::ops::Range<u64>) {
    let mut scenario = scenario.clone();
    let expected = match scenario.expect.clone() {
        Expectation::Violates(property) => Some(property),
        _ => None,
    };
    // Another property may fail before the expected one.
    if let Some(property) = &expected {
        scenario.properties = vec![property.clone()];
    }
    let built = sim_formats::build::build(&scenario, Some(TimeModel::Free)).unwrap();
    let plan = Plan {
        sampler: SamplerKind::Swarm,
        first_seed: seeds.start,
        runs: seeds.end - seeds.start,
        steps_max: scenario.bounds.steps.unwrap_or(scenarios::ask::STEPS_MAX) as usize,
        ..built.plan()
    };
    let tried = explore(&plan, &mut |_, _| std::ops::ControlFlow::Continue(()));
    assert_eq!(
        tried.first.map(|(_, found)| found.violation.property),
        expected.as_deref()
    );
}
