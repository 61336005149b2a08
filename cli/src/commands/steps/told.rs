//! Tells the steps of a run of Kafka's classes in the columns of a trace.

use checker::narrate::{Layout, Messages, ReplayedTrace};
use sim_classes::narrate::{entry, is_quiet};
use sim_classes::observed::ObservedRun;

use super::report::ToldStep;

/// Returns each step in words. One that changes only the messages in flight has no rows, unless `is_named` holds for its number.
pub(super) fn tell(run: &ObservedRun, layout: Layout, is_named: impl Fn(usize) -> bool) -> Vec<ToldStep> {
    // The columns take only the names of nodes from a trace, so one without steps will do.
    let names = ReplayedTrace::of(run.config(), run.setup.built().initial().values(), &[]);
    let names = names.unwrap_or_else(|_| unreachable!("a trace without steps cannot get stuck"));
    let told = run.steps().map(|step| {
        let entry = entry(step);
        // A cluster that settles sends many heartbeats and empty fetches.
        let is_shown = is_named(step.number) || layout.messages == Messages::Shown || !is_quiet(step);
        ToldStep {
            rows: if is_shown {
                entry.render(&names, layout)
            } else {
                String::new()
            },
            sentence: entry.sentence,
        }
    });
    told.collect()
}
