//! Partial order sampling: every pending event has a random priority, and the highest runs first. Events that race with
//! it, here those of the same node, get new priorities. After Yuan, Yang and Gu, "Partial Order Aware Concurrency
//! Sampling" (CAV 2018). Faults occur as `FaultPlan` plans them.

use models::Kafka;
use models::config::Config;
use models::state::slots::Slot;
use models::terms::ids::Node;
use sim_core::{Action, Candidate, Sampler, Stream};

use super::fault_plan::{FaultPlan, NextAction};

/// Priorities of the pending events.
pub struct Pos {
    faults: FaultPlan,
    waiting: Vec<(Action<Kafka>, u64)>,
}

impl Pos {
    /// Creates the sampler of one run.
    pub fn new(config: &Config, seed: u64) -> Self {
        Self {
            faults: FaultPlan::new(config, seed),
            waiting: Vec::new(),
        }
    }
}

/// Returns the node at which an event happens.
fn node(action: &Action<Kafka>) -> Option<Node> {
    match action {
        Action::Deliver(Slot::Queue(_, to, _)) | Action::DeliverOverdue(Slot::Queue(_, to, _)) => Some(*to),
        Action::Deliver(_) | Action::DeliverOverdue(_) => None,
        Action::Fire(node, _) | Action::Command(node, _) => Some(*node),
        Action::Environment(_) => None,
    }
}

impl Sampler<Kafka> for Pos {
    fn pick(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> Option<usize> {
        let free = match self.faults.next(candidates, stream) {
            NextAction::Fault(fault) => return Some(fault),
            NextAction::End => return None,
            NextAction::Free(free) => free,
        };
        let mut still: Vec<(Action<Kafka>, u64)> = Vec::with_capacity(free.len());
        for at in &free {
            let action = &candidates[*at].action;
            let known = self.waiting.iter().find(|(waiting, _)| waiting == action);
            let priority = known.map_or_else(|| stream.word(), |(_, priority)| *priority);
            still.push((action.clone(), priority));
        }
        // If two priorities are equal, the first event in canonical order wins.
        let highest = |at: &usize| (still[*at].1, std::cmp::Reverse(*at));
        let first = (0..still.len()).max_by_key(highest)?;
        let (picked, _) = still.swap_remove(first);
        let here = node(&picked);
        still.retain(|(action, _)| here.is_none() || node(action) != here);
        self.waiting = still;
        Some(free[first])
    }
}
