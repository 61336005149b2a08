//! Guided sampling: a run returns to states that it reached before and continues from there, mostly from those that it
//! rarely left. States count as equal if leaders, ISRs and logs are equal. After Ecoffet et al., "First return, then
//! explore" (Nature 2021).

use std::hash::{Hash, Hasher};

use models::state::replica::{Replica, Role};
use models::state::slots::Value;
use models::world::authority_of;
use models::{Kafka, World};
use rustc_hash::{FxHashSet, FxHasher};
use sim_core::trace::Decision;
use sim_core::{Purpose, Stream};

/// Maximum number of events in one run. The run keeps its archive for this long.
pub const EVENTS_MAX: u64 = 50_000;
/// Possible lengths of a segment.
const LENGTHS: &[usize] = &[8, 16, 32, 64];
/// Number of states to draw. The one that was left least often is next.
const DRAWN: usize = 4;
/// Maximum number of saved states.
const STATES_MAX: usize = 1 << 13;

/// A state to which a run can return.
struct SavedState {
    values: Vec<Value>,
    /// Index of the state from which `path` leads here. The first state refers to itself.
    from: usize,
    path: Vec<Decision<Kafka>>,
    left: u32,
}

/// States reached so far. The first is the settled cluster.
pub struct StateArchive {
    states: Vec<SavedState>,
    known: FxHashSet<u64>,
    /// Hash of the replication state in each slot.
    parts: Vec<u64>,
    order: Stream,
}

/// One continuation from a saved state.
pub struct Segment {
    from: usize,
    /// Seed of its sampler.
    pub seed: u64,
    /// Maximum number of steps.
    pub steps: usize,
    /// All decisions that lead to its first state.
    pub path: Vec<Decision<Kafka>>,
}

impl StateArchive {
    /// Starts with the current state of the world.
    pub fn new(world: &World<'_>, seed: u64) -> Self {
        let start = SavedState {
            values: world.values().to_vec(),
            from: 0,
            path: Vec::new(),
            left: 0,
        };
        Self {
            states: vec![start],
            known: FxHashSet::default(),
            parts: Vec::new(),
            order: Stream::new(seed, Purpose::Workload),
        }
    }

    /// Resets the world to a state that was rarely left.
    pub fn next_segment(&mut self, world: &mut World<'_>) -> Segment {
        let all = self.states.len() as u64;
        let drawn = [(); DRAWN].map(|()| self.order.below(all) as usize);
        let from = drawn.into_iter().min_by_key(|at| self.states[*at].left);
        let from = from.expect("at least one is drawn");
        self.states[from].left += 1;
        world.set_values(self.states[from].values.clone());
        self.parts = world.values().iter().map(part).collect();
        Segment {
            from,
            seed: self.order.word(),
            steps: *self.order.pick(LENGTHS).expect("a table is not empty"),
            path: self.path(from),
        }
    }

    fn path(&self, to: usize) -> Vec<Decision<Kafka>> {
        let mut parts = Vec::new();
        let mut at = to;
        while at != 0 {
            parts.push(&self.states[at].path);
            at = self.states[at].from;
        }
        parts.into_iter().rev().flatten().cloned().collect()
    }

    /// Records the state after one step. `decisions` holds all decisions that lead to it.
    pub fn record(&mut self, world: &World<'_>, touched: &[usize], segment: &Segment, decisions: &[Decision<Kafka>]) {
        if self.states.len() == STATES_MAX {
            return;
        }
        for at in touched {
            self.parts[*at] = part(&world.values()[*at]);
        }
        let mut hasher = FxHasher::default();
        self.parts.hash(&mut hasher);
        if self.known.insert(hasher.finish()) {
            self.states.push(SavedState {
                values: world.values().to_vec(),
                from: segment.from,
                path: decisions[segment.path.len()..].to_vec(),
                left: 0,
            });
        }
    }
}

/// Hashes the replication state in a slot. It ignores messages in flight, clients and the ledger.
fn part(value: &Value) -> u64 {
    let mut hasher = FxHasher::default();
    if let Some(cluster) = authority_of(value) {
        for (_, state) in cluster.partitions() {
            (state.leader, state.leader_epoch, &state.isr, &state.elr).hash(&mut hasher);
        }
    } else if let Value::Replica(replica) = value {
        of_replica(replica, &mut hasher);
    } else if let Value::Log(log) = value {
        log.high_watermark().hash(&mut hasher);
        log.batches()
            .iter()
            .for_each(|batch| (batch.base, batch.epoch).hash(&mut hasher));
    }
    hasher.finish()
}

fn of_replica(replica: &Replica, hasher: &mut FxHasher) {
    replica.leader_epoch.hash(hasher);
    match &replica.role {
        Role::Offline => 0.hash(hasher),
        Role::Leader(leading) => {
            (1, &leading.isr).hash(hasher);
            leading.peers.iter().for_each(|(id, peer)| (id, peer.end).hash(hasher));
        }
        Role::Follower(following) => (2, following.leader).hash(hasher),
    }
}
