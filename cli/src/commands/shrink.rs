//! `sim shrink`: makes a trace smaller without losing its violation, and reports the effect of each pass.

use checker::explore::Found;
use checker::shrink::{Minimal, Shrinker, Shrunk};
use scenarios::input::quote::quoted;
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
    let found = found(&opened)?;
    let world = opened.built.initial();
    let watch = opened.built.watch(&world);
    let tries = call.settings.number("max-tries");
    let shrunk = Shrinker::new(&opened.built.config, opened.initial.clone(), &watch, tries).shrink(&found);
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

/// Replays the trace and returns its violation.
fn found(opened: &Opened) -> Result<Found, CallError> {
    let replayed = Replay::new(&opened.trace, &opened.built).finish();
    let replayed = replayed.map_err(|divergence| CallError::from(divergence.diagnostic()))?;
    let Some((step, violation)) = replayed.violation else {
        return Err(CallError::usage("this trace has no violation, so it cannot be shrunk"));
    };
    let mut decisions = opened.trace.decisions();
    decisions.truncate(step);
    Ok(Found { violation, decisions })
}

fn keep(call: &mut Call<'_>, args: &Shrink, opened: &Opened, shrunk: &Shrunk) -> Result<String, CallError> {
    let run = Run {
        scenario: &opened.trace.scenario,
        pace: opened.trace.pace(),
        seed: opened.trace.header.seed,
        decisions: &shrunk.found.decisions,
        violation: Some(&shrunk.found.violation),
    };
    let mut trace = TraceFile::record(&run).map_err(|problem| CallError::from(*problem))?;
    trace.header.parent = opened.trace.header.parent.clone();
    trace.header.why = opened.trace.header.why.clone();
    let smaller = trace.steps.len() < opened.trace.steps.len();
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

fn human(call: &mut Call<'_>, opened: &Opened, shrunk: &Shrunk, path: Option<&str>) {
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
    match shrunk.minimal {
        Minimal::Proved => call
            .out
            .line("Every remaining event is necessary: removing any one of them loses the violation."),
        Minimal::Unknown => call
            .out
            .line("Stopped at --max-tries: some remaining events may not be necessary."),
    }
    let left = counted(shrunk.found.decisions.len() as u64, "step");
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

fn json(call: &mut Call<'_>, opened: &Opened, shrunk: &Shrunk, path: Option<&str>, exit: Exit) {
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
        steps: shrunk.found.decisions.len(),
        minimal: shrunk.minimal == Minimal::Proved,
        passes: shrunk.passes.iter().map(pass).collect(),
        tries: shrunk.tries,
        trace: path,
        exit: exit.code(),
    });
}
