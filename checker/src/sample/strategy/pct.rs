//! Probabilistic concurrency testing: chains of events have random priorities, and the highest chain with a pending
//! event runs first. At a few random steps, the current chain drops below all others. After Burckhardt et al., "A
//! Randomized Scheduler with Probabilistic Guarantees of Finding Bugs" (ASPLOS 2010). For messages: Ozkan et al.,
//! "Randomized Testing of Distributed Systems with Probabilistic Guarantees" (OOPSLA 2018). Faults occur as `FaultPlan`
//! plans them.
//!
//! For fairness, a chain that was passed over too often runs next. Otherwise a client that keeps retrying could block
//! all other chains.

use models::Kafka;
use models::config::Config;
use models::state::slots::Slot;
use models::terms::Event;
use models::terms::ids::Node;
use rustc_hash::FxHashMap;
use sim_core::{Action, Candidate, Purpose, Sampler, Stream};

use super::fault_plan::{FaultPlan, NextAction};

/// Possible numbers of priority changes in a run.
const CHANGES: &[u64] = &[0, 1, 2, 3, 4, 6];
/// Possible ranges of steps for these changes.
const HORIZONS: &[u64] = &[16, 32, 64, 96];
/// A chain that was passed over this many times runs next.
const PASSED_OVER_MAX: u32 = 40;

/// Events that run one after the other.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Chain {
    Queue(Slot),
    /// Timers and commands of a node.
    Node(Node),
    /// The end of a fault, or a start.
    Environment(Event),
}

fn chain(action: &Action<Kafka>) -> Chain {
    match action {
        Action::Deliver(slot) | Action::DeliverOverdue(slot) => Chain::Queue(*slot),
        Action::Fire(node, _) | Action::Command(node, _) => Chain::Node(*node),
        Action::Environment(event) => Chain::Environment(*event),
    }
}

/// The priority of a chain.
struct Ranked {
    priority: u64,
    passed_over: u32,
}

/// Priorities of the chains in one run.
pub struct Pct {
    faults: FaultPlan,
    ranks: Vec<Ranked>,
    /// The index of each chain in `ranks`.
    chains: FxHashMap<Chain, usize>,
    /// Steps at which the current chain drops below the others, latest first.
    changes: Vec<u64>,
    step: u64,
}

impl Pct {
    /// Creates the sampler of one run.
    pub fn new(config: &Config, seed: u64) -> Self {
        let mut stream = Stream::new(seed, Purpose::Workload);
        let mut draw = |table: &[u64]| *stream.pick(table).expect("a table is not empty");
        let (count, horizon) = (draw(CHANGES), draw(HORIZONS));
        let mut changes: Vec<u64> = (0..count).map(|_| stream.below(horizon)).collect();
        changes.sort_unstable_by_key(|step| std::cmp::Reverse(*step));
        Self {
            faults: FaultPlan::new(config, seed),
            ranks: Vec::new(),
            chains: FxHashMap::default(),
            changes,
            step: 0,
        }
    }

    /// Returns the index of a chain. A new chain gets a random priority above all chains that dropped.
    fn rank(&mut self, chain: Chain, stream: &mut Stream) -> usize {
        *self.chains.entry(chain).or_insert_with(|| {
            self.ranks.push(Ranked {
                priority: stream.word() | 1 << 63,
                passed_over: 0,
            });
            self.ranks.len() - 1
        })
    }

    /// Picks one of these chains: the first that starves, or else the one with the highest priority.
    fn first(&self, ranks: &[usize]) -> Option<usize> {
        let starving = (0..ranks.len()).find(|at| self.ranks[ranks[*at]].passed_over >= PASSED_OVER_MAX);
        let highest = |at: &usize| (self.ranks[ranks[*at]].priority, std::cmp::Reverse(*at));
        starving.or_else(|| (0..ranks.len()).max_by_key(highest))
    }
}

impl Sampler<Kafka> for Pct {
    fn pick(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> Option<usize> {
        let free = match self.faults.next(candidates, stream) {
            NextAction::Fault(fault) => return Some(fault),
            NextAction::End => return None,
            NextAction::Free(free) => free,
        };
        let ranks: Vec<usize> = free
            .iter()
            .map(|at| self.rank(chain(&candidates[*at].action), stream))
            .collect();
        let mut first = self.first(&ranks)?;
        self.step += 1;
        while self.changes.last().is_some_and(|change| *change < self.step) {
            self.changes.pop();
            // A later drop goes below all earlier ones.
            self.ranks[ranks[first]].priority = self.changes.len() as u64;
            first = self.first(&ranks)?;
        }
        for (at, rank) in ranks.iter().enumerate() {
            let passed_over = &mut self.ranks[*rank].passed_over;
            *passed_over = if at == first { 0 } else { *passed_over + 1 };
        }
        Some(free[first])
    }
}
