//! Plays the scenario of a trace again, for what its steps do not have: the times, and the requests of groups and transactions.

use models::Kafka;
use models::config::TimeModel;
use sim_core::trace::Decision;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::trace::TraceFile;

use super::{Manner, Options, Player, Until, bounds};
use crate::Cluster;
use crate::journal::{AfterViolation, Timeline};

impl<'p> Player<'p, 'p> {
    /// Returns a player that ends just behind the steps of a trace. `None` unless the trace is that of a play.
    pub(super) fn of_trace(trace: &'p TraceFile, built: &'p ClusterSetup) -> Option<Self> {
        let (scenario, steps, seed) = (&trace.scenario, trace.steps.len(), trace.header.seed);
        if trace.pace() == TimeModel::Free || !scenario.grown.is_empty() {
            return None;
        }

        let until = Until::Quiet;
        let manner = Manner {
            after_violation: match &trace.header.violated {
                Some(violated) if violated.step == steps => AfterViolation::Stop,
                Some(_) | None => AfterViolation::GoOn,
            },
            unkept_steps: trace.header.after_steps,
            ..Manner::default()
        };
        let mut bounds = bounds(built, scenario, &Options { seed, until }, manner);
        bounds.steps = bounds.steps.min(manner.unkept_steps + steps + 1);
        Some(Self::new(
            Cluster::of_scenario(built, scenario, seed, &bounds, None),
            until,
        ))
    }
}

/// Returns the whole run of a trace over time, even if the trace has only its end. `None` if its play has other steps in this build.
pub fn timeline(trace: &TraceFile) -> Option<Timeline> {
    let (trace, built) = from_beginning(trace)?;
    let mut player = Player::of_trace(&trace, &built)?;
    player.cluster.guide_mut().timeline = Some(Timeline::new(player.cluster.world()));
    player.play();

    let timeline = player.cluster.guide_mut().timeline.take();
    let (run, _) = player.cluster.finish();
    let decisions = &run.history.decisions;
    if decisions.len() < trace.steps.len() || !has_steps(&trace, decisions) {
        return None;
    }
    timeline
}

/// Returns a trace and its cluster, without the state in which the end of a long run begins.
pub(super) fn from_beginning(trace: &TraceFile) -> Option<(TraceFile, ClusterSetup)> {
    let mut trace = trace.clone();
    trace.scenario.resumed = None;
    let built = build(&trace.scenario, Some(trace.pace())).ok()?;
    Some((trace, built))
}

pub(super) fn has_steps(trace: &TraceFile, decisions: &[Decision<Kafka>]) -> bool {
    let mut pairs = decisions.iter().zip(&trace.steps);
    pairs.all(|(now, recorded)| Ok(now) == recorded.decision.as_ref())
}
