//! The data that the threads of a search share. At any time, one thread uses each part of it.

use std::any::Any;
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicUsize, Ordering};
use std::sync::{Barrier, Mutex, MutexGuard, PoisonError};

use serde::{Deserialize, Serialize};

use super::block::Block;
use super::fingerprints::PARTITIONS;
use super::known::Known;
use super::learning::Learning;
use super::moves::Moves;
use super::parents::Siblings;
use super::source::{JudgeAtRest, Visit, World};

/// Blocks that a round expands.
pub(super) const ROUND: usize = 16;
/// Maximum states of a block.
pub(super) const BLOCK: usize = 512;

/// One of the phases of a round. All threads finish a phase before the next one begins.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    /// Calculates the fingerprints of all successors, block by block.
    Expand,
    /// Drops the known fingerprints, partition by partition.
    Filter,
    /// Adds the fingerprints of all processes, partition by partition.
    Answer,
    /// Creates the new states, block by block.
    Create,
    /// Ends the threads.
    End,
}

const PHASES: [Phase; 5] = [Phase::Expand, Phase::Filter, Phase::Answer, Phase::Create, Phase::End];

/// A successor that may be new.
#[derive(Clone, Copy)]
pub(super) struct Candidate {
    pub(super) outcome: u32,
    /// The expanded state, as its place in the block.
    pub(super) source: u16,
    /// The place of the move in the list of that state.
    pub(super) place: u16,
    /// The number of the step among all steps of that state.
    pub(super) step: u16,
}

/// The chains of all candidates of a block. Empty in a world without chains.
#[derive(Default)]
pub(super) struct Chains {
    /// The outcomes of all chains.
    pub(super) links: Vec<u32>,
    /// By candidate: the end of its outcomes.
    pub(super) ends: Vec<u32>,
}

impl Chains {
    /// Returns the outcomes that follow the step of a candidate.
    #[inline]
    pub(super) fn of(&self, candidate: usize) -> &[u32] {
        let Some(end) = self.ends.get(candidate) else {
            return &[];
        };
        let start = candidate.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.links[start as usize..*end as usize]
    }
}

/// A violation: the step to it. The initial states have no step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Violation {
    /// The expanded state.
    pub(super) source: u64,
    pub(super) step: Option<u16>,
    pub(super) property: u8,
}

/// Counts of one round.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Counts {
    pub(super) transitions: u64,
    pub(super) kinds: Vec<u64>,
    /// Violating steps of each property.
    pub(super) steps: Vec<u64>,
    /// Violating states of each property.
    pub(super) states: Vec<u64>,
    pub(super) first_step: Option<Violation>,
    pub(super) first_state: Option<Violation>,
    /// The reached witnesses.
    pub(super) reached: u32,
    /// The sum of the fingerprints of the new states.
    pub(super) digest: u64,
}

impl Counts {
    pub(super) fn new(kinds: usize, properties: usize) -> Counts {
        Counts {
            kinds: vec![0; kinds],
            steps: vec![0; properties],
            states: vec![0; properties],
            ..Counts::default()
        }
    }

    /// Counts a violating state or step, and returns the violation of its first property.
    pub(super) fn tally(list: &mut [u64], violated: u32, source: u64, step: Option<u16>) -> Violation {
        for (at, count) in list.iter_mut().enumerate() {
            *count += u64::from(violated >> at & 1);
        }
        Violation {
            source,
            step,
            property: violated.trailing_zeros() as u8,
        }
    }

    /// Adds the counts of a block and resets them. Blocks come in the order of their states.
    pub(super) fn take(&mut self, other: &mut Counts) {
        let add = |sums: &mut [u64], more: &mut [u64]| {
            for (sum, more) in sums.iter_mut().zip(more) {
                *sum += std::mem::take(more);
            }
        };
        add(&mut self.kinds, &mut other.kinds);
        add(&mut self.steps, &mut other.steps);
        add(&mut self.states, &mut other.states);
        self.transitions += std::mem::take(&mut other.transitions);
        self.digest = self.digest.wrapping_add(std::mem::take(&mut other.digest));
        self.reached |= std::mem::take(&mut other.reached);
        self.first_step = self.first_step.or(other.first_step.take());
        self.first_state = self.first_state.or(other.first_state.take());
    }
}

/// A block with its successors.
pub(super) struct Desk {
    pub(super) block: Block,
    /// The number of its first state.
    pub(super) first: u64,
    pub(super) candidates: Vec<Candidate>,
    pub(super) chains: Chains,
    /// Whether each candidate is new.
    pub(super) is_new: Vec<bool>,
    /// The new states with their parents.
    pub(super) found: Vec<Block>,
    pub(super) siblings: Siblings,
    pub(super) counts: Counts,
}

/// The fingerprints of one partition that the processes of a search ask about.
#[derive(Default)]
pub(super) struct Asked {
    /// By process.
    pub(super) lists: Vec<Vec<u64>>,
    /// The answers: whether each fingerprint is new.
    pub(super) is_new: Vec<Vec<bool>>,
}

/// Everything that the threads share.
pub(super) struct Shared<'w> {
    pub(super) width: usize,
    /// The slot of the fault budget.
    pub(super) budget: u16,
    /// Whether a state and its image count as one.
    pub(super) has_images: bool,
    /// Whether some steps go first. No move sleeps then, because two orders of the same moves can have different chains.
    pub(super) has_chains: bool,
    /// Whether whole states are compared.
    pub(super) is_exact: bool,
    pub(super) visit: Option<Visit<'w>>,
    pub(super) at_rest: Option<JudgeAtRest<'w>>,
    pub(super) learning: Mutex<Learning<'w>>,
    /// The version of the moves in `learning`.
    pub(super) version: AtomicUsize,
    pub(super) desks: Vec<Mutex<Desk>>,
    /// By block and partition: fingerprints with the numbers of their candidates.
    pub(super) sorted: Vec<Mutex<Vec<(u64, u32)>>>,
    pub(super) seen: Vec<Mutex<Known>>,
    /// By partition. Only searches with several processes use it.
    pub(super) asked: Vec<Mutex<Asked>>,
    /// Number of blocks in this round.
    pub(super) blocks: AtomicUsize,
    /// Whether the new states are not expanded, so that they need no moves.
    pub(super) is_last_level: AtomicBool,
    phase: AtomicU8,
    claimed: AtomicUsize,
    gate: Barrier,
    pub(super) panic: Mutex<Option<Box<dyn Any + Send>>>,
}

/// Locks a mutex. After a panic the search ends, and nothing reads the data of that thread.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl<'w> Shared<'w> {
    /// Prepares a search with at most this many blocks in a round. `exact` compares whole states.
    pub(super) fn new(world: World<'w>, threads: usize, exact: bool, blocks: usize) -> Self {
        let learning = Learning::new(world.source, Moves::new(world.width, world.budget), world.has_chains);
        let desk = |_| {
            Mutex::new(Desk {
                block: Block::default(),
                first: 0,
                candidates: Vec::new(),
                chains: Chains::default(),
                is_new: Vec::new(),
                found: Vec::new(),
                siblings: Siblings::default(),
                counts: Counts::new(world.kinds, world.properties),
            })
        };
        Shared {
            width: world.width,
            budget: world.budget,
            has_images: world.has_images,
            has_chains: world.has_chains,
            is_exact: exact,
            visit: world.visit,
            at_rest: world.at_rest,
            learning: Mutex::new(learning),
            version: AtomicUsize::new(0),
            desks: (0..blocks).map(desk).collect(),
            sorted: (0..blocks * PARTITIONS).map(|_| Mutex::default()).collect(),
            seen: (0..PARTITIONS).map(|_| Mutex::new(Known::new(exact))).collect(),
            asked: (0..PARTITIONS).map(|_| Mutex::default()).collect(),
            blocks: AtomicUsize::new(0),
            is_last_level: AtomicBool::new(false),
            phase: AtomicU8::new(0),
            claimed: AtomicUsize::new(0),
            gate: Barrier::new(threads),
            panic: Mutex::new(None),
        }
    }

    /// Starts a phase on all threads, and returns after it. `work` is the share of this thread.
    pub(super) fn run(&self, phase: Phase, work: impl FnOnce()) {
        self.claimed.store(0, Ordering::Relaxed);
        self.phase.store(phase as u8, Ordering::Relaxed);
        self.gate.wait();
        if phase != Phase::End {
            work();
            self.gate.wait();
        }
    }

    /// Takes part in the phases that another thread starts.
    pub(super) fn help(&self, mut work: impl FnMut(Phase)) {
        loop {
            self.gate.wait();
            match PHASES[usize::from(self.phase.load(Ordering::Relaxed))] {
                Phase::End => return,
                phase => work(phase),
            }
            self.gate.wait();
        }
    }

    /// Returns the next block or partition of this phase.
    pub(super) fn claim(&self, phase: Phase) -> Option<usize> {
        let all = match phase {
            Phase::Expand | Phase::Create => self.blocks.load(Ordering::Relaxed),
            Phase::Filter | Phase::Answer => PARTITIONS,
            Phase::End => 0,
        };
        let at = self.claimed.fetch_add(1, Ordering::Relaxed);
        (at < all).then_some(at)
    }
}
