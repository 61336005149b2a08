//! Combines the outcomes of all runs in the order of their seeds. The result does not depend on the number of threads.

use std::collections::BTreeSet;

use models::rules::readable;
use models::terms::faults::Fault;

use super::run::{Found, RunOutcome};
use super::{OnViolation, Plan, Source};
use crate::witness::Reached;

/// Result of a plan.
#[derive(Clone, Debug)]
pub struct Tried {
    /// The lowest seed with a violation, and the violation.
    pub first: Option<(u64, Found)>,
    /// Number of tried seeds with a violation. With `KeepGoing`, all seeds are tried.
    pub failing: u64,
    /// Number of events in each run with a violation, in seed order.
    pub events_to: Vec<u64>,
    /// Number of tried seeds.
    pub runs: u64,
    /// Number of performed actions.
    pub events: u64,
    /// Number of runs without a violation in which acknowledged records are gone, and the lowest seed of them.
    pub losing: Option<(u64, u64)>,
    /// Coverage of the runs.
    pub thoroughness: Coverage,
    /// Whether the caller interrupted it.
    pub interrupted: bool,
}

/// Coverage of the runs.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// Fault kinds in the budget, and whether each one happened.
    pub faults: Vec<(Fault, bool)>,
    /// Number of switches, and the number of those that were read.
    pub switches: (usize, usize),
    /// Switches that were read, one bit each, in the order of `Features::TABLE`.
    pub reads: u128,
    /// Witnesses that were reached.
    pub reached: Reached,
    /// Number of distinct states in the sampled runs (one in 16 at first).
    pub states: u64,
    /// New states per thousand sampled runs, over the last thousand runs.
    pub new_states: u64,
}

/// A run without its steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Run {
    /// Its place among the seeds of the plan, from 0.
    pub at: u64,
    /// Number of performed actions.
    pub events: u64,
    /// Whether it has a violation.
    pub is_violated: bool,
    /// Number of acknowledged records that are gone at the end. 0 with a violation.
    pub lost: u64,
    /// The most records that one group has read again. Only plays count them.
    pub repeated: u64,
    /// Whether the cluster of a play did not settle.
    pub is_restless: bool,
    /// Witnesses that were reached.
    pub reached: Reached,
    /// Fault kinds that happened, one bit each.
    pub fired: u32,
    /// Switches that were read, one bit each.
    pub reads: u128,
    /// Fingerprints of the visited states, collected in some runs only.
    pub states: Option<BTreeSet<u64>>,
}

/// The runs of some seeds of a plan.
#[derive(Clone, Debug, Default)]
pub struct Part {
    /// The runs, in the order of their seeds.
    pub runs: Vec<Run>,
    /// The first violation, and the place of its run.
    pub first: Option<(u64, Found)>,
    /// Whether the caller interrupted it.
    pub interrupted: bool,
}

impl Part {
    pub(super) fn of(mut outcomes: Vec<(u64, RunOutcome)>, interrupted: bool) -> Self {
        outcomes.sort_by_key(|(at, _)| *at);
        let mut part = Self {
            interrupted,
            ..Self::default()
        };
        for (at, outcome) in outcomes {
            part.runs.push(Run {
                at,
                events: outcome.events,
                is_violated: outcome.found.is_some(),
                lost: outcome.lost,
                repeated: outcome.repeated,
                is_restless: outcome.is_restless,
                reached: outcome.reached,
                fired: outcome.fired,
                reads: outcome.reads,
                states: outcome.states,
            });
            if let Some(found) = outcome.found {
                part.first.get_or_insert((at, found));
            }
        }
        part
    }

    /// Joins the runs of several parts of the same plan. It repeats the first run with a violation.
    pub fn joined_from(plan: &Plan<'_>, source: &dyn Source, mut runs: Vec<Run>) -> Self {
        runs.sort_by_key(|run| run.at);
        let first = runs.iter().find(|run| run.is_violated).and_then(|run| {
            let config = plan.config.clone();
            let outcome = source.runner(&config)(plan.first_seed.wrapping_add(run.at), run.at);
            Some((run.at, outcome.found?))
        });
        Self {
            runs,
            first,
            interrupted: false,
        }
    }
}

impl Tried {
    /// Combines the runs of a plan.
    pub fn of(plan: &Plan<'_>, part: &Part) -> Self {
        let first = part.runs.iter().position(|run| run.is_violated);
        let runs = match first {
            Some(first) if plan.on_violation == OnViolation::Stop => &part.runs[..=first],
            _ => &part.runs[..],
        };
        let failing = || runs.iter().filter(|run| run.is_violated);
        let mut losing = runs.iter().filter(|run| run.lost > 0);
        let count = losing.clone().count() as u64;
        let losing = losing.next().map(|run| (count, plan.first_seed.wrapping_add(run.at)));
        let seed = |(at, found): &(u64, Found)| (plan.first_seed.wrapping_add(*at), found.clone());
        Self {
            first: part.first.as_ref().map(seed),
            failing: failing().count() as u64,
            events_to: failing().map(|run| run.events).collect(),
            runs: runs.len() as u64,
            events: runs.iter().map(|run| run.events).sum(),
            losing,
            thoroughness: thoroughness(plan, runs),
            interrupted: part.interrupted,
        }
    }
}

fn thoroughness(plan: &Plan<'_>, runs: &[Run]) -> Coverage {
    let (mut reached, mut fired, mut reads) = (Reached::default(), 0, 0);
    let mut states: BTreeSet<u64> = BTreeSet::new();
    let mut grown = Vec::new();
    for run in runs {
        reached.0 |= run.reached.0;
        fired |= run.fired;
        reads |= run.reads;
        if let Some(passed) = &run.states {
            let before = states.len();
            states.extend(passed);
            grown.push((run.at, (states.len() - before) as u64));
        }
    }
    let last = runs.last().map_or(0, |run| run.at);
    let window: Vec<u64> = grown
        .iter()
        .filter(|(at, _)| *at + 1000 > last)
        .map(|(_, new)| *new)
        .collect();
    // New states per sampled run, times a thousand.
    let new_states = if window.is_empty() {
        0
    } else {
        window.iter().sum::<u64>() * 1000 / window.len() as u64
    };
    let budget = plan.config.faults.iter().filter(|(_, budget)| budget.allows());
    Coverage {
        faults: budget
            .map(|(fault, _)| (fault, fired & (1 << fault as u32) != 0))
            .collect(),
        switches: (readable(plan.config.control), reads.count_ones() as usize),
        reads,
        reached,
        states: states.len() as u64,
        new_states,
    }
}
