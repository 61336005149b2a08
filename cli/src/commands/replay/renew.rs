//! `sim replay --renew`: records a trace again with this build, or looks for its claim in another run if it no longer reproduces.

use checker::explore::{Found, Plan, SamplerKind, explore_from};
use checker::shrink::Shrinker;
use models::config::TimeModel;
use models::state::slots::Value;
use scenarios::diagnosis::answer::{Exit, Verdict};
use sim_cluster::play::{Options, Until, play};
use sim_core::words::counted;
use sim_formats::build::{ClusterSetup, build, names};
use sim_formats::scenario::schema::{Expectation, Scenario};
use sim_formats::trace::{Reproduction, TraceFile};
use sim_text::input::quote::quoted;

use crate::commands::Call;
use crate::exit::{CallError, CommandResult, known};
use crate::loaded::LoadedTrace;
use crate::process::interrupt;
use crate::traces;

/// Runs from each place.
const RUNS: u64 = 2_000;

/// The cluster of a trace, which checks only the violated property.
struct Search {
    scenario: Scenario,
    built: ClusterSetup,
}

/// Stores a new trace, unless the trace is the same on this build.
pub fn run(call: &mut Call<'_>, opened: &LoadedTrace) -> CommandResult {
    if opened.reach.result() == Reproduction::Same {
        writeln!(
            call.out,
            "This build repeats the whole trace: {} as before.",
            claim(&opened.trace)
        );
        return Ok(Exit::Expected);
    }
    let Some(renewed) = opened.trace.renewed(&opened.built, &opened.reach) else {
        return match opened.trace.pace() {
            TimeModel::Clock => run_script(call, opened),
            TimeModel::Free => search(call, opened),
        };
    };
    writeln!(call.out, "Recorded the same steps again: {}.", claim(&renewed));
    keep(call, opened, &renewed);
    Ok(Exit::Expected)
}

fn violated_property(trace: &TraceFile) -> Option<&str> {
    Some(&trace.header.violated.as_ref()?.property)
}

fn claim(trace: &TraceFile) -> String {
    format!("{} is violated", violated_property(trace).unwrap_or("nothing"))
}

fn keep(call: &mut Call<'_>, opened: &LoadedTrace, renewed: &TraceFile) {
    let path = traces::keep(call, renewed, &format!("{}-renewed", opened.name));
    if let Some(path) = path.as_deref().map(quoted) {
        writeln!(call.out, "\n  replay      sim replay {path} --diff");
    }
}

/// Runs the script of a timed trace with its seed, and stores the new trace if it has the same claim.
fn run_script(call: &mut Call<'_>, opened: &LoadedTrace) -> CommandResult {
    let stored = &opened.trace;
    if stored.scenario.script.is_empty() {
        return Err(CallError::usage(
            "--renew needs a timed trace whose scenario has a script",
        ));
    }

    let options = Options {
        seed: stored.header.seed,
        until: Until::Quiet,
    };
    let mut renewed = play(&stored.scenario, &options, None)?.trace()?;
    if violated_property(&renewed) != violated_property(stored) {
        writeln!(call.out, "Not found: when the script runs again, {}.", claim(&renewed));
        return Ok(Verdict::Inconclusive.exit());
    }

    renewed.header.why.clone_from(&stored.header.why);
    writeln!(call.out, "Ran the script again: {}.", claim(&renewed));
    keep(call, opened, &renewed);
    Ok(Exit::Expected)
}

/// Searches from the last step that this build can take, then from earlier ones, and stores a trace with the same
/// violation.
fn search(call: &mut Call<'_>, opened: &LoadedTrace) -> CommandResult {
    let Some(violated) = &opened.trace.header.violated else {
        return Err(CallError::usage("--renew needs a trace with a violation"));
    };
    let property = &violated.property;
    let search = Search::of(&opened.trace.scenario, property)?;
    let replayed_trace = opened.possible_steps()?;
    let repeated = replayed_trace.decisions().len();
    let mut runs = 0;
    for from in places(repeated) {
        let world = replayed_trace.world_after(from);
        let (tried, found) = search.run(call, opened.trace.header.seed, world.values());
        runs += tried;
        if let Some((seed, found)) = found {
            let mut decisions = replayed_trace.decisions()[..from].to_vec();
            decisions.extend(found.decisions);
            let found = Found { decisions, ..found };
            return search.store(call, opened, (seed, &found), from, runs);
        }
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
    }
    writeln!(
        call.out,
        "Not found: {} from {} places of the trace do not violate {property} under the rules of {}.",
        counted(runs, "run"),
        places(repeated).count(),
        opened.trace.header.preset
    );
    Ok(Verdict::Inconclusive
        .exit()
        .unless_interrupted(interrupt::is_requested()))
}

/// Returns the places at which a search starts: the last repeated step, then half as many steps each time, and the start.
fn places(repeated: usize) -> impl Iterator<Item = usize> {
    std::iter::successors(Some(repeated), |from| (*from > 0).then_some(from / 2))
}

impl Search {
    fn of(scenario: &Scenario, property: &str) -> Result<Self, CallError> {
        known("property", "properties", property, names().properties)?;
        let scenario = Scenario {
            properties: vec![property.to_owned()],
            omit: Vec::new(),
            expect: Expectation::Violates(property.to_owned()),
            ..scenario.clone()
        };
        let built = build(&scenario, Some(TimeModel::Free))?;
        Ok(Self { scenario, built })
    }

    /// Returns the number of runs from this state, and the violation with its seed.
    fn run(&self, call: &Call<'_>, first_seed: u64, initial: &[Value]) -> (u64, Option<(u64, Found)>) {
        let plan = Plan {
            sampler: SamplerKind::Uniform,
            first_seed,
            runs: RUNS,
            jobs: call.settings.jobs(),
            ..self.built.plan()
        };
        let tried = explore_from(&plan, initial, &mut |_, _| interrupt::flow());
        (tried.runs, tried.first)
    }

    /// Shrinks a violation, and stores its trace.
    fn store(
        &self,
        call: &mut Call<'_>,
        opened: &LoadedTrace,
        (seed, found): (u64, &Found),
        from: usize,
        runs: u64,
    ) -> CommandResult {
        let world = self.built.initial();
        let watch = self.built.watch(&world);
        let tries = call.settings.number("max-tries");
        let shrinker = Shrinker::new(&self.built.config, world.values().to_vec(), &watch, tries);
        let small = shrinker.shrink(found).found;
        let mut trace = traces::record(&self.scenario, seed, &small)?;
        trace.header.parent = Some(format!("{} at step {from}", opened.name));
        trace.header.why.clone_from(&opened.trace.header.why);
        writeln!(
            call.out,
            "Found in {}: {} is violated in {}.",
            counted(runs, "run"),
            small.violation.property,
            counted(small.decisions.len(), "step")
        );
        keep(call, opened, &trace);
        Ok(Exit::Expected)
    }
}
