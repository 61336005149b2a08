//! Tells the steps of a run of Kafka's classes in the columns of a trace.

use sim_classes::narrate::{entry, has_error, is_quiet, log};
use sim_classes::observed::ObservedRun;
use sim_explain::narrate::{Layout, Messages, ReplayedTrace};

use crate::answers::steps::report::ToldStep;

const REPEATED: &str = "      this happens again before anything changes\n";

/// Returns each step in words. One that changes only the messages in flight has no rows, unless `is_named` holds for its number.
pub(super) fn tell(run: &ObservedRun, layout: Layout, is_named: impl Fn(usize) -> bool) -> Vec<ToldStep> {
    // The columns take only the names of nodes from a trace, so one without steps will do.
    let names = ReplayedTrace::of(run.config(), run.setup.built().initial().values(), &[]);
    let names = names.unwrap_or_else(|_| unreachable!("a trace without steps cannot get stuck"));
    let mut told: Vec<ToldStep> = Vec::new();
    // The refusals since the last change, each with its place in `told`. A cluster that is stuck repeats them for ever.
    let mut refusals: Vec<usize> = Vec::new();
    for step in run.steps() {
        let entry = entry(step);
        let log = log(step);
        let is_asked = is_named(step.number) || layout.messages == Messages::Shown;
        let same = refusals.iter().copied().find(|at| told[*at].sentence == entry.sentence);
        let is_shown = match same {
            _ if is_asked || !is_quiet(step) => {
                refusals.clear();
                true
            }
            Some(at) => {
                if !told[at].rows.ends_with(REPEATED) {
                    told[at].rows += REPEATED;
                }
                false
            }
            // A cluster that settles sends many heartbeats and empty fetches.
            None if !has_error(step) && log.is_empty() => false,
            None => {
                refusals.push(told.len());
                true
            }
        };
        let rows = log.iter().fold(entry.render(&names, layout), |rows, line| {
            format!("{rows}      | {line}\n")
        });
        told.push(ToldStep {
            rows: if is_shown { rows } else { String::new() },
            sentence: entry.sentence,
            log,
        });
    }
    told
}
