//! Finds the plan for `sim confirm` or for whole servers in a finding, a plan, a trace, steps or a scenario.

use std::path::Path;

use checker::explore::explore_from;
use checker::shrink::Shrinker;
use models::world::settle::settled;
use real::confirm::plan::Plan;
use real::confirm::{Obstacle, findings, limits};
use sim_formats::trace::TraceFile;
use sim_steps::Steps;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::quote::quoted;

use crate::call::Call;
use crate::exit::CallError;
use crate::file_kind::File;
use crate::process::interrupt;
use crate::{classes, input, loaded, steps, traces};

/// Returns the plan, or the step that no plan can force.
pub fn plan(call: &mut Call<'_>, given: &str, kafka: Option<&str>) -> Result<Result<Plan, Obstacle>, CallError> {
    if let Some(steps) = steps::without_gaps(given)? {
        return of_classes(call, (&steps, given), kafka);
    }
    let is_file = given == "-" || Path::new(given).is_file();
    let finding = findings().chain(limits()).find(|(name, _)| *name == given && !is_file);
    let text = match finding {
        Some((_, text)) => text.to_owned(),
        None if is_file => input::text(given, Kind::Trace, traces::BYTES_MAX)?,
        None => String::new(),
    };
    if Plan::is_one(&text) {
        let plan = Plan::parse(&text)
            .map_err(|why| Diagnostic::error(Kind::Trace, format!("{given} is no valid plan: {why}")));
        return Ok(Ok(plan?));
    }
    let trace = match File::of(&text) {
        Some(File::Trace) if finding.is_some() || given == "-" => TraceFile::parse(given, &text)?,
        Some(File::Steps) if given == "-" => {
            steps::trace((&steps::parse(given, &text)?, given), &call.settings, call.out)?
        }
        Some(File::Trace | File::Steps) => traces::read(call, given)?,
        _ if given.ends_with(sim_steps::ENDING) => traces::read(call, given)?,
        _ if input::built_in(given).is_some() => search(call, given)?,
        _ => match crate::named_runs::regression(given) {
            Some(text) => TraceFile::parse(given, text)?,
            None => search(call, given)?,
        },
    };
    if File::of(&text) == Some(File::Trace) {
        traces::warn_about_rule_flags(call, &trace, given);
    }
    let opened = loaded::repeat_with_notes(call, trace, given)?.whole()?;
    Ok(Plan::of(&opened.trace, &opened.replayed()?))
}

/// Returns the plan for steps without gaps. Their states come from the classes of the Kafka that the real processes are going to run.
fn of_classes(
    call: &mut Call<'_>,
    (steps, given): (&Steps, &str),
    kafka: Option<&str>,
) -> Result<Result<Plan, Obstacle>, CallError> {
    // Real processes have none of our fixes.
    let mut steps = steps.clone();
    steps.fixes.clear();
    let played = classes::play(call, (&steps, given), kafka, &[], None)?.whole(given)?;
    Ok(Plan::of_classes(traces::stem(given), &played.played.run))
}

/// Returns the shrunk trace of the first violation that sampling finds in a scenario.
fn search(call: &mut Call<'_>, given: &str) -> Result<TraceFile, CallError> {
    let scenario = input::scenario(given, &call.settings, |_| Ok(()), call.out)?;
    let by_hand = |message: String, verb: &str| {
        CallError::io(message).help(format!(
            "`sim {verb} {}` may write a trace, which `sim confirm` takes",
            quoted(given)
        ))
    };
    if !scenario.script.is_empty() {
        return Err(by_hand(
            format!("{given} has a script, and `sim confirm` searches only scenarios without one"),
            "explore",
        ));
    }
    let built = input::build_without_clock(&scenario, given)?;
    let plan = checker::explore::Plan {
        runs: call.settings.number("runs"),
        jobs: call.settings.jobs(),
        ..built.plan()
    };
    let world = settled(&built.config);
    let first = explore_from(&plan, world.values(), &mut |_, _| interrupt::flow()).first;
    let (seed, found) =
        first.ok_or_else(|| by_hand(format!("{} runs of {given} have no violation", plan.runs), "check"))?;
    let (watch, tries) = (built.watch(&world), call.settings.number("max-tries"));
    let shrunk = Shrinker::new(&built.config, world.values().to_vec(), &watch, tries).shrink(&found);
    traces::record(&scenario, seed, &shrunk.found)
}
