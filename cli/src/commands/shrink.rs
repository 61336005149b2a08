//! `sim shrink`: makes a trace smaller without losing its violation, and reports the effect of each pass.

use checker::explore::Found;
use checker::shrink::{Minimal, Shrinker, Shrunk};
use checker::watch::Violation;
use models::config::Pace;
use scenarios::build::Refusal;
use scenarios::input::quote::quoted;
use scenarios::play::{FailingPlay, Removable};
use scenarios::scenario::load::event_to_ron;
use scenarios::trace::{Replay, Run, TraceFile};
use serde::Serialize;

use super::Call;
use super::replay::{self, Opened};
use crate::args::Shrink;
use crate::exit::{CallError, Ended, Exit};
use crate::output::{Format, counted, grouped};
use crate::traces;

/// Makes a trace smaller.
pub fn run(call: &mut Call<'_>, args: &Shrink) -> Ended {
    call.settings
        .flag("max-tries", args.max_tries.map(|tries| tries.to_string()));
    args.out.as_deref().map_or(Ok(()), traces::can_save_as)?;
    let opened = replay::load(call, &args.trace)?;
    let shrunk = shrink(&opened, call.settings.number("max-tries"))?;
    let exit = if shrunk.minimal == Minimal::Proved {
        Exit::Expected
    } else {
        Exit::Unsettled
    };
    // Prints the answer even if the trace cannot be written.
    let kept = keep(call, args, &opened, &shrunk);
    let path = kept.as_deref().ok();
    match call.out.format {
        Format::Human => human(call, &opened, &shrunk, path),
        Format::Json | Format::Jsonl => json(call, &opened, &shrunk, path, exit),
    }
    kept.map(|_| exit)
}

/// A smaller run.
struct Smaller {
    violation: Violation,
    trace: TraceFile,
    /// Whether the passes have removed events of the scenario instead of steps.
    is_play: bool,
}

/// Removes decisions if the steps show the violation. Otherwise removes events of the script, and plays it again.
fn shrink(opened: &Opened, tries: u64) -> Result<Shrunk<Smaller>, CallError> {
    let (trace, built) = (&opened.trace, &opened.built);
    let replayed = Replay::new(trace, built).finish();
    let replayed = replayed.map_err(|divergence| CallError::from(divergence.diagnostic()))?;
    let refused = |problem: Refusal| CallError::from(*problem);
    let Some((step, violation)) = replayed.violation.filter(|_| opened.violation_of_clients().is_none()) else {
        let is_play = trace.pace() == Pace::Clock && trace.header.violated.is_some();
        let failing = is_play
            .then(|| FailingPlay::of(&trace.scenario, trace.header.seed))
            .flatten();
        let failing = failing.ok_or_else(|| CallError::usage("this trace has no violation, so it cannot be shrunk"))?;
        let shrunk = failing.shrink(Removable::All, tries);
        let trace = shrunk.found.play().trace().map_err(refused)?;
        return Ok(shrunk.map(|found| Smaller {
            violation: found.violation,
            trace,
            is_play,
        }));
    };
    let mut decisions = trace.decisions();
    decisions.truncate(step);
    let watch = built.watch(&built.initial());
    let shrunk =
        Shrinker::new(&built.config, opened.initial.clone(), &watch, tries).shrink(&Found { violation, decisions });
    let run = Run {
        scenario: &trace.scenario,
        pace: trace.pace(),
        seed: trace.header.seed,
        decisions: &shrunk.found.decisions,
        violation: Some(&shrunk.found.violation),
    };
    let trace = TraceFile::record(&run).map_err(refused)?;
    Ok(shrunk.map(|found| Smaller {
        violation: found.violation,
        trace,
        is_play: false,
    }))
}

fn keep(call: &mut Call<'_>, args: &Shrink, opened: &Opened, shrunk: &Shrunk<Smaller>) -> Result<String, CallError> {
    let mut trace = shrunk.found.trace.clone();
    trace.header.parent = opened.trace.header.parent.clone();
    trace.header.why = opened.trace.header.why.clone();
    let has_fewer_events = shrunk.passes.iter().any(|pass| pass.after < pass.before);
    let smaller = has_fewer_events || trace.steps.len() < opened.trace.steps.len();
    match &args.out {
        Some(path) => {
            traces::save_as(&trace, path)?;
            Ok(path.clone())
        }
        None if !smaller => Ok(args.trace.clone()),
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
            traces::keep(&trace, &folder, &format!("{name}.min"), call.out)
        }
    }
}

fn human(call: &mut Call<'_>, opened: &Opened, shrunk: &Shrunk<Smaller>, path: Option<&str>) {
    let violation = &shrunk.found.violation;
    let (property, about) = (violation.property, &violation.failure.about);
    let steps = counted(opened.trace.steps.len() as u64, "step");
    call.out.line(format_args!(
        "{}   violates {property} of {about}   {steps}",
        opened.name
    ));
    call.out.line("");
    let width = shrunk.passes.iter().map(|pass| pass.what.len()).max().unwrap_or(0) + 3;
    call.out.line(format_args!(
        "  {:width$}{:>6}{:>8}",
        "pass: leave out", "before", "after"
    ));
    for pass in &shrunk.passes {
        let (before, after) = (grouped(pass.before as u64), grouped(pass.after as u64));
        call.out
            .line(format_args!("  {:width$}{before:>6}{after:>8}", pass.what));
    }
    call.out.line("");
    if shrunk.found.is_play {
        call.out
            .line("The passes count the events of the scenario. These are left:");
        for event in shrunk.found.trace.scenario.events() {
            call.out.line(format_args!("  {}", event_to_ron(event)));
        }
    }
    match shrunk.minimal {
        Minimal::Proved => call
            .out
            .line("Every remaining event is necessary: removing any one of them loses the violation."),
        Minimal::Unknown => call
            .out
            .line("Stopped at --max-tries: some remaining events may not be necessary."),
    }
    let left = counted(shrunk.found.trace.steps.len() as u64, "step");
    call.out.line(format_args!(
        "{left} left, {} replayed.",
        counted(shrunk.tries, "candidate")
    ));
    if let Some(path) = path.map(quoted) {
        call.out.line(format_args!("\n  see it      sim replay {path} --diff"));
        call.out.line(format_args!("  why         sim explain {path}"));
    }
}

#[derive(Serialize)]
struct Json<'s> {
    schema: &'static str,
    property: &'s str,
    about: &'s str,
    steps_before: usize,
    steps: usize,
    minimal: bool,
    passes: Vec<JsonPass>,
    tries: u64,
    trace: Option<&'s str>,
    exit: u8,
}

#[derive(Serialize)]
struct JsonPass {
    what: &'static str,
    before: usize,
    after: usize,
}

fn json(call: &mut Call<'_>, opened: &Opened, shrunk: &Shrunk<Smaller>, path: Option<&str>, exit: Exit) {
    let violation = &shrunk.found.violation;
    let pass = |pass: &checker::shrink::Pass| JsonPass {
        what: pass.what,
        before: pass.before,
        after: pass.after,
    };
    call.out.json(&Json {
        schema: "sim.shrink/1",
        property: violation.property,
        about: &violation.failure.about,
        steps_before: opened.trace.steps.len(),
        steps: shrunk.found.trace.steps.len(),
        minimal: shrunk.minimal == Minimal::Proved,
        passes: shrunk.passes.iter().map(pass).collect(),
        tries: shrunk.tries,
        trace: path,
        exit: exit.code(),
    });
}
