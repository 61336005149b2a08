//! Turns the `story.steps` of a bug into its `story.trace.ron`, so that a replay needs no search.

use sim_formats::trace::TraceFile;
use sim_steps::{Played, Steps};

use crate::diagnosis::answer::{Outcome, timed};
use crate::diagnosis::case::checking;

/// Returns the run of a story as it is stored. Its violation is the damage, and not the invariant that breaks on the way there.
pub fn stored_trace(name: &str, steps: &Steps, played: Played) -> TraceFile {
    let mut trace = steps.labelled(played);
    name.clone_into(&mut trace.scenario.name);
    if let Some(narrowed) = about_damage(&trace) {
        trace = narrowed;
    }
    // A test plays each story again, so digests and texts would only make the web UI larger.
    for step in &mut trace.steps {
        step.digest = None;
        step.what.clear();
    }
    trace
}

fn about_damage(trace: &TraceFile) -> Option<TraceFile> {
    let outcomes = timed::of_trace(trace);
    let damage = outcomes.first()?;
    // A loss that Kafka allows can leave the name of the risk to the property that breaks before it.
    let is_named = |outcome: &Outcome| outcome.cause.name() == Some(&trace.scenario.name);
    if !is_named(damage) && outcomes.iter().any(is_named) {
        return None;
    }
    let mut narrowed = trace.clone();
    narrowed.scenario = checking(&trace.scenario, &[&damage.property]);
    narrowed.steps.iter_mut().for_each(|step| step.digest = None);
    narrowed.header.violated = Some(narrowed.violation_on_replay(&narrowed.built().ok()?)?);
    let same = timed::of_trace(&narrowed).into_iter().next()?;
    same.is_like(damage).then_some(narrowed)
}
