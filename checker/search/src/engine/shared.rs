//! The data that the threads of a search share. At any time, one thread uses each part of it.

use std::sync::Mutex;
use std::sync::atomic::AtomicBool;

use super::block::Block;
use super::fingerprints::PARTITIONS;
use super::known::Known;
use super::moves::Moves;
use super::parents::Siblings;
use super::phases::Phases;
use super::register::Register;
use super::source::{JudgeAtRest, NewSource, World};
use super::tally::Counts;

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

/// A block with its successors.
#[derive(Default)]
pub(super) struct ExpandedBlock {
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

/// Data that threads write often. It has its own lines in the cache of a processor, so that reading its neighbours stays quick.
#[repr(align(128))]
pub(super) struct CachePadded<T>(pub(super) T);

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
    pub(super) at_rest: Option<JudgeAtRest<'w>>,
    pub(super) source: NewSource<'w>,
    pub(super) register: CachePadded<Mutex<Register>>,
    pub(super) expanded_blocks: Vec<Mutex<ExpandedBlock>>,
    /// By block and partition: fingerprints with the numbers of their candidates.
    pub(super) sorted: Vec<Mutex<Vec<(u64, u32)>>>,
    pub(super) seen: Vec<Mutex<Known>>,
    /// By partition. Only searches with several processes use it.
    pub(super) asked: Vec<Mutex<Asked>>,
    /// Whether the new states are not expanded, so that they need no moves.
    pub(super) is_last_level: AtomicBool,
    pub(super) phases: Phases,
}

impl<'w> Shared<'w> {
    /// Prepares a search with at most this many blocks in a round. `exact` compares whole states.
    pub(super) fn new(world: World<'w>, threads: usize, exact: bool, blocks: usize) -> Self {
        let expanded_block = |_| {
            Mutex::new(ExpandedBlock {
                counts: Counts::new(world.kinds, world.properties),
                ..ExpandedBlock::default()
            })
        };
        Shared {
            width: world.width,
            budget: world.budget,
            has_images: world.has_images,
            has_chains: world.has_chains,
            is_exact: exact,
            at_rest: world.at_rest,
            source: world.source,
            register: CachePadded(Mutex::new(Register::new(Moves::new(world.width, world.budget)))),
            expanded_blocks: (0..blocks).map(expanded_block).collect(),
            sorted: (0..blocks * PARTITIONS).map(|_| Mutex::default()).collect(),
            seen: (0..PARTITIONS).map(|_| Mutex::new(Known::new(exact))).collect(),
            asked: (0..PARTITIONS).map(|_| Mutex::default()).collect(),
            is_last_level: AtomicBool::new(false),
            phases: Phases::new(threads, blocks),
        }
    }
}
