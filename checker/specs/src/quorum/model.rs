//! Searches a quorum of either protocol and reports the result, with a counterexample in words.

use std::ops::{ControlFlow, Range};

use models::consensus::net::Quorum;
use sim_core::trace::{Decision, perform};
use sim_core::{Action, Arrival, Input, Op, Scratch, World};
use sim_search::engine::{self, BfsOptions, SearchError, SearchReport, SearchVerdict};
use sim_search::interned::{AtRest, Interned, Shareable};
use sim_search::search::Progress;

use super::checks::Judged;
use super::sampling::sample_quorum;
use super::{Draw, Granularity, Reduced, Sampled, Voters, raft, zab};

/// A quorum that can be searched.
pub enum QuorumModel {
    /// The metadata quorum.
    Raft(models::consensus::raft::Config),
    /// The ZooKeeper ensemble.
    Zab(models::consensus::zab::Config),
}

/// Result of a search.
pub struct Searched {
    /// Verdict and counts, with the trace in words.
    pub report: SearchReport<Step>,
    /// Reason why the property fails at the end of that trace.
    pub reason: Option<String>,
    /// Slot with the most distinct values, and their number.
    pub widest: (String, usize),
}

/// One step of a counterexample.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    pub action: String,
    /// Facts that the action announces.
    pub facts: Vec<String>,
}

impl QuorumModel {
    /// Whether two voters are interchangeable.
    pub fn has_alike(&self) -> bool {
        match self {
            Self::Raft(config) => models::consensus::raft::mirror::Mirror::of(config).is_some(),
            // Server IDs break ties in elections.
            Self::Zab(_) => false,
        }
    }

    /// Runs these seeds from the settled state and counts the runs in which `only` fails, or any property if `only` is
    /// `None`.
    pub(crate) fn sample(&self, only: Option<&str>, draw: Draw, seeds: Range<u64>) -> Sampled {
        match self {
            Self::Raft(config) => {
                let start = models::consensus::raft::settle::settled(config);
                sample_quorum(&start, &raft::judged(config).restricted(only), draw, seeds)
            }
            Self::Zab(config) => {
                let start = models::consensus::zab::settle::settled(config);
                sample_quorum(&start, &zab::judged(config).restricted(only), draw, seeds)
            }
        }
    }

    /// Searches the quorum from its settled state and reports progress to `watch`. Checks `only`, or all properties.
    ///
    /// # Errors
    /// Fails if a frontier that does not fit into memory cannot be written to a temporary file.
    pub fn search(
        &self,
        only: Option<&str>,
        reduced: impl Into<Reduced>,
        bounds: &BfsOptions,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<Searched, SearchError> {
        self.search_reduced(only, reduced.into(), bounds, watch)
    }

    /// This part is not generic, so that the search is compiled here, with the optimization level of this crate.
    fn search_reduced(
        &self,
        only: Option<&str>,
        reduced: Reduced,
        bounds: &BfsOptions,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<Searched, SearchError> {
        match self {
            Self::Raft(config) => {
                let start = models::consensus::raft::settle::settled(config);
                search(start, raft::judged(config).restricted(only), reduced, bounds, watch)
            }
            Self::Zab(config) => {
                let start = models::consensus::zab::settle::settled(config);
                search(start, zab::judged(config).restricted(only), reduced, bounds, watch)
            }
        }
    }
}

fn search<M: Shareable + Quorum>(
    start: World<'_, M>,
    mut judged: Judged<M>,
    reduced: Reduced,
    bounds: &BfsOptions,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> Result<Searched, SearchError> {
    let witnesses = judged.witnesses.clone();
    let space = Interned::new(
        start.clone(),
        &judged.properties,
        &judged.steps,
        witnesses,
        judged.witnessing,
    );
    let space = space.resting(AtRest {
        goes_on: judged.at_rest.goes_on,
        properties: judged.at_rest.properties.clone(),
    });
    let space = match reduced.grain {
        Granularity::Fine => space,
        Granularity::RoundTrips => space.with_round_trips(judged.answers),
    };
    let space = match (reduced.voters, judged.mirror.take()) {
        (Voters::Alike, Some(mirror)) => space.with_mirror(mirror),
        (Voters::Alike, None) | (Voters::Apart, _) => space,
    };
    let report = engine::search(bounds, &space, watch)?;
    let (verdict, reason) = match &report.verdict {
        SearchVerdict::Violated { property, trace } => {
            let (trace, reason) = told(start, &judged, property, trace);
            (SearchVerdict::Violated { property, trace }, reason)
        }
        SearchVerdict::Holds => (SearchVerdict::Holds, None),
        SearchVerdict::Inconclusive(stopped) => (SearchVerdict::Inconclusive(*stopped), None),
    };
    let widest = space.values_per_slot().into_iter().next();
    Ok(Searched {
        widest: widest.map_or((String::new(), 0), |(slot, count)| (slot.to_string(), count)),
        reason,
        report: SearchReport {
            verdict,
            states: report.states,
            transitions: report.transitions,
            levels: report.levels,
            complete_to: report.complete_to,
            frontier: report.frontier,
            digest: report.digest,
            properties: report.properties,
            witnesses: report.witnesses,
            kinds: report.kinds,
            exact: report.exact,
            memory: report.memory,
            unsaved: report.unsaved,
        },
    })
}

/// Returns a trace in words, and the reason for the violation at its end.
fn told<M: Shareable + Quorum>(
    mut world: World<'_, M>,
    judged: &Judged<M>,
    property: &str,
    trace: &[Decision<M>],
) -> (Vec<Step>, Option<String>) {
    let mut scratch = Scratch::watching(judged.steps.clone());
    let mut steps = Vec::new();
    for decision in trace {
        let action = in_words(&world, decision);
        perform(&mut world, decision, &mut scratch).expect("a search replays its own trace");
        let facts = scratch.ops.iter().filter_map(|(_, op)| match op {
            Op::Record(node, fact) => Some(format!("{node} {fact}")),
            _ => None,
        });
        let choices = scratch.choices.iter().filter(|choice| choice.taken > 0);
        let choices: Vec<String> = choices
            .map(|choice| format!("{}: {}", choice.what, choice.taken))
            .collect();
        let action = match &choices[..] {
            [] => action,
            some => format!("{action} ({})", some.join(", ")),
        };
        let facts = facts.collect();
        steps.push(Step { action, facts });
    }
    let reason = judged.reason(property, &world, &scratch);
    (steps, reason)
}

/// Describes a decision before it is applied.
fn in_words<M: Quorum>(world: &World<'_, M>, decision: &Decision<M>) -> String {
    let offer = world.find(&decision.action);
    let arrived = offer.as_ref().and_then(|offer| offer.steps.first());
    match (&decision.action, arrived) {
        (_, Some((to, Input::Received { from, msg, arrival }))) => {
            let late = match arrival {
                Arrival::InOrder => "",
                Arrival::Overdue => "late, ",
            };
            format!("{from} -> {to}: {late}{msg}")
        }
        (Action::Deliver(slot), _) => format!("{slot}: the connection is gone"),
        (action, _) => action.to_string(),
    }
}
