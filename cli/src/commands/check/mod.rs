//! `sim check`: searches every interleaving within bounds, and reports the verdict of each property.

mod engine;
mod reductions;
mod report;
mod state_graph;
mod workers;

use checker::explore::Found;
use checker::reduction;
use models::config::TimeModel;
use models::settle::settled;
use scenarios::bugs::Catalogue;
use scenarios::bugs::small::SmallWorld;
use sim_core::trace::Decision;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::expect;
use sim_formats::scenario::schema::{Client, Scenario};
use sim_search::engine::{SearchReport, SearchVerdict};

use engine::SearchOutcome;

use super::Call;
use super::explore::{TOUR, expected_on_tour, refuse_ignored_fields};
use crate::args::Check;
use crate::exit::{CallError, CommandResult, Exit};
use crate::expected::ExpectedVerdict;
use crate::output::grouped;
use crate::{crash, input, interrupt, overrides, traces};
use report::{CheckReport, Counterexample};

/// Searches one scenario, or a small version of the tour.
pub fn run(call: &mut Call<'_>, args: &Check) -> CommandResult {
    call.settings
        .flag("max-states", args.max_states.map(|states| states.to_string()));
    call.settings.flag("out", args.out.clone());
    call.settings.flag("jobs", args.jobs.map(|jobs| jobs.to_string()));
    call.settings
        .flag("max-mem", args.max_mem.map(|bytes| format!("{}KiB", bytes >> 10)));
    call.settings.reduce_by(&args.reduce);
    traces::check_folder(&call.settings)?;
    let (scenario, expected, name) = subject(call, args)?;
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    let built = build(&scenario, Some(TimeModel::Free)).map_err(|problem| input::with_position(*problem, given))?;
    crash::working_on(format!("{}, rules {}", scenario.name, scenario.preset));
    call.out
        .note(format_args!("searching {} under {}", scenario.name, scenario.preset));
    let answer = engine::search(call, args, &built, &name, &format!("{scenario:?}"))?;
    if let Some(own) = args.process.filter(|own| *own > 0) {
        return Ok(finish_worker(call, own, &answer));
    }
    let found = match &answer.report.verdict {
        SearchVerdict::Violated { trace, .. } => {
            let found = match answer.has_steps_at_once() {
                true => shorten_trace(call, &built, trace),
                false => built.violation_of(trace),
            };
            let found = found.expect("a search replays its own trace to the violation");
            Some(save_counterexample(call, &scenario, found, &name)?)
        }
        SearchVerdict::Holds | SearchVerdict::Inconclusive(_) => None,
    };
    let missing: Vec<String> = built
        .witnesses
        .iter()
        .filter(|name| answer.report.unreached().any(|never| never == *name))
        .cloned()
        .collect();
    let exit = match built.checks_nothing() {
        true => Exit::Inconclusive,
        false => exit(&answer.report, &expected, &missing),
    };
    let exit = traces::exit_with(found.as_ref().map(|found| &found.path), exit);
    let searched = CheckReport {
        args,
        settings: overrides::in_heading(&call.settings, &[], |key| key.starts_with("faults.")),
        scenario,
        built: &built,
        answer,
        expected,
        missing,
        found,
        exit,
    };
    call.answer(&searched, exit)?;
    if let Some(Err(refusal)) = searched.found.map(|found| found.path) {
        call.out.problems(&refusal.0);
    }
    Ok(exit)
}

/// Ends a process that has taken part in a search. Process 0 prints the result.
fn finish_worker(call: &mut Call<'_>, own: usize, answer: &SearchOutcome) -> Exit {
    let states = grouped(answer.report.states);
    writeln!(
        call.out,
        "Process {own} has finished: {states} states together. Process 0 prints the result."
    );
    match answer.report.verdict {
        SearchVerdict::Inconclusive(_) if interrupt::is_requested() => Exit::Interrupted,
        _ => Exit::Expected,
    }
}

fn exit<A>(report: &SearchReport<A>, expected: &ExpectedVerdict, missing: &[String]) -> Exit {
    let verdict = match &report.verdict {
        SearchVerdict::Violated { property, .. } => expect::Verdict::Violated(property),
        SearchVerdict::Holds => expect::Verdict::Holds,
        SearchVerdict::Inconclusive(_) if interrupt::is_requested() => return Exit::Interrupted,
        SearchVerdict::Inconclusive(_) => expect::Verdict::Inconclusive,
    };
    match expected.judge(verdict) {
        Exit::Expected if verdict == expect::Verdict::Holds && !missing.is_empty() => Exit::Inconclusive,
        exit => exit,
    }
}

/// Returns the scenario, the claimed verdict, and the base name of its traces.
fn subject(call: &mut Call<'_>, args: &Check) -> Result<(Scenario, ExpectedVerdict, String), CallError> {
    let (mut scenario, given) = world(call, args.scenario.as_deref(), &args.faults, &args.property, args.small)?;
    let expected = match given {
        TOUR if args.scenario.is_some() => expected_on_tour(&mut scenario, args.expect).0,
        _ => ExpectedVerdict::of(&scenario, args.expect),
    };
    let name = match call.settings.preset() {
        Some(preset) => format!("{}-{preset}-check", scenario.name),
        None => format!("{}-check", scenario.name),
    };
    Ok((scenario, expected, name))
}

/// Returns the scenario to search and its name. Without a name, returns a small version of the tour. `small` keeps only what the
/// trace of the bug uses.
pub fn world<'a>(
    call: &mut Call<'_>,
    named: Option<&'a str>,
    faults: &[String],
    properties: &[String],
    small: bool,
) -> Result<(Scenario, &'a str), CallError> {
    let given = named.unwrap_or(TOUR);
    let change = |scenario: &mut Scenario| {
        if named.is_none() {
            make_smallest(scenario);
        }
        if small {
            *scenario = small_world(scenario)?;
        }
        overrides::faults(scenario, faults)?;
        overrides::properties(scenario, properties)
    };
    let scenario = input::scenario(given, &call.settings, change, call.out)?;
    refuse_ignored_fields(&scenario, given)?;
    overrides::applicable(&scenario, properties, TimeModel::Free)?;
    Ok((scenario, given))
}

/// Returns the small world of a bug.
fn small_world(scenario: &Scenario) -> Result<Scenario, CallError> {
    let catalogue = Catalogue::embedded().map_err(CallError)?;
    let bug = catalogue.find(&scenario.name).ok_or_else(|| {
        let problem = format!("--small needs a bug of the catalogue, and `{}` is none", scenario.name);
        CallError::usage(problem)
            .help("`sim list bugs` lists them; `--faults kill=1` limits the faults of other scenarios")
    })?;
    let small = SmallWorld::of(bug)?;
    Ok(small.world(scenario))
}

/// Reduces the tour to two brokers, one record, and one kill with restart. No preset loses a record within these bounds.
fn make_smallest(tour: &mut Scenario) {
    "smallest".clone_into(&mut tour.name);
    tour.about = None;
    tour.brokers.truncate(2);
    for topic in &mut tour.topics {
        topic
            .assignment
            .iter_mut()
            .flatten()
            .for_each(|replicas| replicas.truncate(2));
    }
    for client in &mut tour.clients {
        if let Client::Producer { records, .. } = client {
            *records = 1;
        }
    }
    tour.faults = sim_formats::scenario::schema::Faults {
        kill: 1,
        ..Default::default()
    };
}

/// Saves the trace of a violation.
fn save_counterexample(
    call: &mut Call<'_>,
    scenario: &Scenario,
    found: Found,
    name: &str,
) -> Result<Counterexample, CallError> {
    let trace = traces::record(scenario, 0, &found)?;
    let folder = call.settings.out().to_owned();
    let path = traces::keep(&trace, &folder, name, call.out);
    Ok(Counterexample {
        violation: found.violation,
        decisions: found.decisions,
        path,
    })
}

/// Returns the violation without the steps at once that it does not need.
fn shorten_trace(call: &Call<'_>, built: &ClusterSetup, decisions: &[Decision<models::Kafka>]) -> Option<Found> {
    let world = settled(&built.config);
    let watch = built.watch(&world);
    reduction::shortened(&built.config, &watch, decisions, call.settings.number("max-tries"))
}
