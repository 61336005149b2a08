//! Shows the judge of `sim-steps` a run in which Kafka's classes have followed the model.

use sim_steps::judge::{self, KafkaRun, OneOrder};
use sim_steps::pattern::{Api, Clause, Condition, Event, Who};
use sim_steps::{Played, Steps};

use super::meaning::{Names, is_effect};
use crate::Error;
use crate::action::Action;
use crate::follow::Followed;
use crate::observed::{ObservedRun, ObservedStep};
use crate::run::Run;

const ROUNDS_MAX: usize = 60;
/// A heartbeat takes three rounds, and a controlled shutdown needs several without a visible change.
const QUIET_ROUNDS: usize = 9;

/// Delivers all messages and fires all timers, but ends no fault. Returns whether the cluster has stopped changing.
///
/// # Errors
/// If the JVM fails.
pub fn settle_under_faults(run: &mut Run<'_>, observed: &mut ObservedRun) -> Result<bool, Error> {
    let mut quiet_rounds = 0;
    for _ in 0..ROUNDS_MAX {
        let changes = run.changes();
        let mut timeouts = run.recoveries();
        timeouts.retain(|it| matches!(it, Action::SessionEnds(_) | Action::Lag { .. } | Action::Controller(_)));
        for action in [timeouts, run.deliveries()].concat() {
            observed.take(run, &action)?;
        }
        quiet_rounds = if run.changes() == changes { quiet_rounds + 1 } else { 0 };
        if quiet_rounds == QUIET_ROUNDS {
            return Ok(true);
        }
    }
    Ok(false)
}

pub fn judge(steps: &Steps, played: &Played, followed: &Followed, run: &ObservedRun, is_settled: bool) -> OneOrder {
    let mut ends = [&[0], &followed.ends[..]].concat();
    ends.extend(followed.actions.len() + 1..=run.last());
    let all = followed.ends.len();
    let same = (followed.difference.as_ref()).map_or(all, |it| it.step.saturating_sub(1));
    // After a difference, a fault can be impossible in Kafka's state.
    let is_fault = |at: usize| matches!(followed.decisions[at].action, sim_core::Action::Environment(_));
    let skipped = (same..all).find(|at| is_fault(*at) && ends[*at] == ends[at + 1]);
    let kafka = KafkaRun {
        observed: &Grouped { run, ends, is_settled },
        followed: same,
        driven: skipped.unwrap_or(all),
        violation: run.violated.as_ref().map(|it| it.property.as_str()),
    };
    steps.judge_kafka(played, &kafka)
}

/// A run whose steps are grouped like those of the model.
struct Grouped<'g> {
    run: &'g ObservedRun,
    /// The last step of each group, after a 0 for the start.
    ends: Vec<usize>,
    is_settled: bool,
}

impl judge::Run for Grouped<'_> {
    fn last(&self) -> usize {
        self.ends.len() - 1
    }

    fn fits(&self, clause: &Clause, event: &Event, group: usize, origin: Option<(&Clause, usize)>) -> Option<bool> {
        let mut steps = (self.ends[group - 1] + 1..=self.ends[group]).filter_map(|it| self.run.step(it));
        steps.try_fold(false, |found, step| {
            Some(has_event(clause, event, step).filter(|_| origin.is_none())? || found)
        })
    }

    fn holds(&self, clause: &Clause, condition: &Condition, group: usize) -> Option<bool> {
        let names = Names::new(clause, self.run.config(), self.run.cluster(self.ends[group]));
        let holds = names.holds(condition, self.run, self.ends[group]);
        match condition {
            Condition::IsSettled => (group == self.last() && self.is_settled).then_some(true),
            // A run keeps only its first violation.
            Condition::IsViolated(name) if self.run.violated.is_some() || !is_watched(self.run, name) => {
                holds.then_some(true)
            }
            _ => Some(holds),
        }
    }

    fn is_settled(&self) -> bool {
        self.is_settled
    }
}

fn is_watched(run: &ObservedRun, name: &str) -> bool {
    !run.setup.not_checked().contains(&name) && run.setup.built().liveness.iter().all(|it| it.name != name)
}

fn has_event(clause: &Clause, event: &Event, step: ObservedStep<'_>) -> Option<bool> {
    let names = Names::new(clause, step.config(), step.before);
    Some(match event {
        _ if is_effect(event) => names.has_effect(event, step),
        Event::Changes(change) => {
            let mut states = step.after.partitions.iter().filter(|(it, _)| names.is_about(**it));
            states.any(|(partition, new)| change.is_between(&step.before.partitions[partition], new))
        }
        // A response does not have the fields of its request.
        Event::Refuses(request, error) if request.fields.is_empty() => step.responses().any(|(id, call)| {
            let of_partitions = call.response.partitions.iter().flat_map(|it| &it.error);
            let mut errors = call.response.error.iter().chain(of_partitions);
            request.api == Api::Named(call.link.api.name())
                && errors.any(|given| error.as_ref().is_none_or(|it| it.eq_ignore_ascii_case(given)))
                && names.is(&request.from, call.link.from)
                && names.is(&request.to, call.link.to)
                && names.has_details(request, &call.request, step.run.records_of(id))
        }),
        Event::Receives(read) if read.to == Who::Consumer && !read.records.is_empty() => {
            step.call().is_some_and(|(_, call)| {
                let has_ends = names.is(&read.to, call.link.from) && names.is(&read.from, call.link.to);
                matches!(step.action, Action::Response(_)) && has_ends && names.has_details(read, &call.response, &[])
            })
        }
        _ => return None,
    })
}
