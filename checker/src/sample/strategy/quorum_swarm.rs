//! Swarm sampling for quorums: each run draws a weight for each kind of action.

use models::consensus::net::{Fault, Quorum};
use sim_core::{Action, Candidate, Purpose, Sampler, Stream};

/// Number of kinds of actions. Actions of one kind share a weight.
const KINDS: usize = 6;

/// Weights of one run.
pub struct QuorumSwarm {
    weights: [u32; KINDS],
}

impl QuorumSwarm {
    /// Draws the weights of one run.
    pub fn new(seed: u64) -> Self {
        let mut stream = Stream::new(seed, Purpose::Faults);
        let weights = [(); KINDS].map(|()| 1 << (2 * stream.below(4)));
        Self { weights }
    }
}

fn kind<M: Quorum>(candidate: &Candidate<M>) -> usize {
    match (&candidate.action, candidate.spends) {
        (Action::Deliver(_) | Action::DeliverOverdue(_), _) => 0,
        (Action::Fire(..), None) => 1,
        (Action::Fire(..), Some(_)) => 2,
        (_, Some(Fault::Write(_))) => 3,
        (_, Some(Fault::Of(_))) => 4,
        (Action::Command(..) | Action::Environment(_), None) => 5,
    }
}

impl<M: Quorum> Sampler<M> for QuorumSwarm {
    fn pick(&mut self, candidates: &[&Candidate<M>], stream: &mut Stream) -> Option<usize> {
        let weights = candidates.iter().map(|candidate| self.weights[kind(candidate)]);
        stream.weighted(&weights.collect::<Vec<u32>>())
    }
}
