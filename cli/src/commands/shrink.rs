//! `sim shrink`: makes a trace smaller without losing its violation, and reports the effect of each pass.

use checker::explore::Found;
use checker::shrink::{Minimal, Shrinker, Shrunk};
use checker::watch::Violation;
use models::config::TimeModel;
use scenarios::diagnosis::answer::SearchEnd;
use scenarios::diagnosis::case::checking;
use serde_json::{Value, json};
use sim_cluster::play::{FailingPlay, Removable};
use sim_core::words::{counted, grouped};
use sim_formats::build::build;
use sim_formats::scenario::load::event_to_ron;
use sim_formats::trace::{Replay, Run, TraceFile};
use sim_text::input::quote::quoted;

use super::Call;
use crate::args::Shrink;
use crate::exit::{CallError, CommandResult};
use crate::loaded::{self, LoadedTrace};
use crate::process::interrupt;
use crate::process::output::Output;
use crate::report::{Report, each};
use crate::traces;

/// Makes a trace smaller.
pub fn run(call: &mut Call<'_>, args: &Shrink) -> CommandResult {
    call.settings.flag("max-tries", args.max_tries);
    args.out.as_deref().map_or(Ok(()), traces::can_save_as)?;
    let opened = loaded::load(call, &args.trace)?;
    let shrunk = shrink(&opened, call.settings.number("max-tries"))?;
    let ending = SearchEnd::complete_if(shrunk.minimal == Minimal::Proved);
    let exit = ending.exit(interrupt::is_requested());
    let saved = save_trace(call, args, &opened, &shrunk);
    let path = saved.as_deref();
    call.answer(&ShrinkReport { opened, shrunk, path }, exit)
}

/// A smaller run.
struct ShrunkRun {
    violation: Violation,
    trace: TraceFile,
    /// Whether the passes have removed events of the scenario instead of steps.
    is_play: bool,
}

/// Removes decisions if the steps show the violation. Otherwise removes events of the script, and plays it again.
fn shrink(opened: &LoadedTrace, tries: u64) -> Result<Shrunk<ShrunkRun>, CallError> {
    let (trace, built) = (&opened.trace, &opened.built);
    let replayed = Replay::new(trace, built).finish();
    let replayed = replayed.map_err(|divergence| CallError::from(divergence.diagnostic()))?;
    let first_property = replayed.violation.as_ref().map(|(_, first)| first.property);
    let Some((step, violation)) = replayed
        .claimed
        .or(replayed.violation)
        .filter(|_| opened.violation_of_clients().is_none())
    else {
        let is_play = trace.pace() == TimeModel::Clock && trace.header.violated.is_some();
        let failing = is_play
            .then(|| FailingPlay::of(&trace.scenario, trace.header.seed))
            .flatten();
        let failing = failing.ok_or_else(|| CallError::usage("this trace has no violation, so it cannot be shrunk"))?;
        let shrunk = failing.shrink(Removable::All, tries);
        let trace = shrunk.found.play().trace()?;
        return Ok(shrunk.map(|found| ShrunkRun {
            violation: found.violation,
            trace,
            is_play,
        }));
    };
    let mut decisions = trace.decisions();
    decisions.truncate(step);

    // A candidate ends at its first violation, so a property that fails before the claimed one must not be checked.
    let scenario = if first_property == Some(violation.property) {
        trace.scenario.clone()
    } else {
        checking(&trace.scenario, &[violation.property])
    };
    let built = build(&scenario, Some(trace.pace()))?;
    let world = built.initial();
    let watch = built.watch(&world);
    let shrunk =
        Shrinker::new(&built.config, world.into_values(), &watch, tries).shrink(&Found { violation, decisions });
    let run = Run {
        scenario: &scenario,
        pace: trace.pace(),
        seed: trace.header.seed,
        decisions: &shrunk.found.decisions,
        violation: Some(&shrunk.found.violation),
    };
    let trace = TraceFile::record(&run)?;
    Ok(shrunk.map(|found| ShrunkRun {
        violation: found.violation,
        trace,
        is_play: false,
    }))
}

fn save_trace(call: &mut Call<'_>, args: &Shrink, opened: &LoadedTrace, shrunk: &Shrunk<ShrunkRun>) -> Option<String> {
    let mut trace = shrunk.found.trace.clone();
    trace.header.parent = opened.trace.header.parent.clone();
    trace.header.why = opened.trace.header.why.clone();
    let has_fewer_events = shrunk.passes.iter().any(|pass| pass.after < pass.before);
    let smaller = has_fewer_events || trace.steps.len() < opened.trace.steps.len();
    match &args.out {
        Some(path) => traces::save_as(call, &trace, path),
        None if !smaller => Some(args.trace.clone()),
        None => {
            let folder = match args.trace.rsplit_once(['/', '\\']) {
                Some((folder, _)) if !folder.is_empty() => folder.to_owned(),
                Some(_) | None => ".".to_owned(),
            };
            let name = if args.trace == "-" {
                "standard-input"
            } else {
                &opened.name
            };
            call.out
                .files
                .keep(&folder, &format!("{name}.min"), traces::ENDING, &trace.to_text())
        }
    }
}

/// A trace before and after the passes.
struct ShrinkReport<'p> {
    opened: LoadedTrace,
    shrunk: Shrunk<ShrunkRun>,
    /// The file of the smaller trace, unless it cannot be written.
    path: Option<&'p str>,
}

impl Report for ShrinkReport<'_> {
    const SCHEMA: &'static str = "sim.shrink/1";

    fn text(&self, out: &mut Output) {
        let ShrinkReport { opened, shrunk, path } = self;
        let violation = &shrunk.found.violation;
        let (property, about) = (violation.property, &violation.failure.about);
        let steps = counted(opened.trace.steps.len(), "step");
        writeln!(out, "{}   violates {property} of {about}   {steps}", opened.name);
        out.line("");
        let width = shrunk.passes.iter().map(|pass| pass.what.len()).max().unwrap_or(0) + 3;
        writeln!(out, "  {:width$}{:>6}{:>8}", "pass: leave out", "before", "after");
        for pass in &shrunk.passes {
            let (before, after) = (grouped(pass.before), grouped(pass.after));
            writeln!(out, "  {:width$}{before:>6}{after:>8}", pass.what);
        }
        out.line("");
        if shrunk.found.is_play {
            out.line("The passes count the events of the scenario. These are left:");
            for event in shrunk.found.trace.scenario.events() {
                writeln!(out, "  {}", event_to_ron(event));
            }
        }
        match shrunk.minimal {
            Minimal::Proved => {
                out.line("Every remaining event is necessary: removing any one of them loses the violation.")
            }
            Minimal::Unknown => out.line("Stopped at --max-tries: some remaining events may not be necessary."),
        }
        let left = counted(shrunk.found.trace.steps.len(), "step");
        writeln!(out, "{left} left, {} replayed.", counted(shrunk.tries, "candidate"));
        if let Some(path) = path.map(quoted) {
            writeln!(out, "\n  replay      sim replay {path} --diff");
            writeln!(out, "  why         sim explain {path}");
        }
    }

    /// # JSON: sim.shrink/1
    ///
    /// The answer of `sim shrink`.
    ///
    /// - `property`, `about`: The violated property, and the subject of the violation.
    /// - `steps_before`, `steps`, `trace`: The length of the trace before and after shrinking, and the path of the result.
    /// - `reproduction`: See `docs/notation.md#replay-after-a-correction`.
    /// - `minimal`: No single event can be removed.
    /// - `passes`, `tries`: Each pass has its name in `what`, and the sizes `before` and `after`. `tries` counts the candidates that
    ///   were replayed.
    fn json(&self) -> Value {
        let (shrunk, violation) = (&self.shrunk, &self.shrunk.found.violation);
        let passes = each(
            &shrunk.passes,
            |pass| json!({ "what": pass.what, "before": pass.before, "after": pass.after }),
        );
        json!({
            "property": violation.property,
            "about": violation.failure.about,
            "steps_before": self.opened.trace.steps.len(),
            "steps": shrunk.found.trace.steps.len(),
            "minimal": shrunk.minimal == Minimal::Proved,
            "passes": passes,
            "tries": shrunk.tries,
            "trace": self.path,
            "reproduction": self.opened.reproduction(),
        })
    }
}
