//! The phases of a round on whole states: expands blocks, drops known successors, judges new states.

use std::hint::black_box;
use std::sync::{Mutex, PoisonError, RwLock, RwLockReadGuard};

use super::known::{Known, partition_of};
use super::notes::{About, Kinds, judged, stuck};
use crate::engine::fingerprints::PARTITIONS;
use crate::engine::phases::{Phase, Phases, ROUND, lock};
use crate::search::Search;
use crate::system::{Findings, Step, Steps, System};

/// The place of a stored state.
#[derive(Clone, Copy)]
pub(super) struct Stored {
    partition: u8,
    index: u32,
}

/// A step from a state of a block. The order is that of the search.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Turn {
    /// The expanded state, as its place in the block.
    pub(super) source: u32,
    /// The number of the step among all steps of that state.
    pub(super) step: u32,
}

/// A successor: first the state itself, then its place.
#[derive(Clone, Copy)]
pub(super) struct Successor<T> {
    pub(super) turn: Turn,
    pub(super) fingerprint: u64,
    pub(super) state: T,
}

/// The findings of a step, or of the new state after it.
pub(super) struct Note {
    pub(super) turn: Turn,
    /// `None` for an expanded state without steps.
    pub(super) about: Option<About>,
    pub(super) found: Findings,
}

/// A block with its results.
#[derive(Default)]
pub(super) struct ExpandedBlock {
    pub(super) block: Vec<Stored>,
    pub(super) kinds: Kinds,
    /// The new states in their order.
    pub(super) new: Vec<Successor<Stored>>,
    /// The findings in their order.
    pub(super) notes: Vec<Note>,
}

/// The successors of one block in one partition.
struct Sorted<T> {
    candidates: Vec<Successor<T>>,
    new: Vec<Successor<Stored>>,
}

/// All known states, while no thread adds any.
pub(super) struct States<'b, T>(Vec<RwLockReadGuard<'b, Known<T>>>);

impl<T: Eq> States<'_, T> {
    #[inline]
    pub(super) fn get(&self, stored: Stored) -> &T {
        &self.0[usize::from(stored.partition)].states[stored.index as usize]
    }

    pub(super) fn contains(&self, fingerprint: u64, state: &T) -> bool {
        self.0[partition_of(fingerprint, self.0.len())].contains(fingerprint, state)
    }
}

/// The data that the threads of a search share.
pub(super) struct Blocks<'s, S: System> {
    pub(super) system: &'s S,
    pub(super) search: &'s Search,
    pub(super) phases: Phases,
    pub(super) expanded_blocks: Vec<Mutex<ExpandedBlock>>,
    /// By block and partition.
    sorted: Vec<Mutex<Sorted<S::State>>>,
    /// By partition. One thread has one partition, so that it reads and writes the states in the order of the search.
    known: Vec<RwLock<Known<S::State>>>,
}

impl<'s, S: System> Blocks<'s, S> {
    pub(super) fn new(system: &'s S, search: &'s Search, threads: usize) -> Self {
        let sorted = |_| {
            let (candidates, new) = (Vec::new(), Vec::new());
            Mutex::new(Sorted { candidates, new })
        };
        let partitions = if threads > 1 { PARTITIONS } else { 1 };
        Blocks {
            system,
            search,
            phases: Phases::new(threads, ROUND),
            expanded_blocks: (0..ROUND).map(|_| Mutex::default()).collect(),
            sorted: (0..ROUND * partitions).map(sorted).collect(),
            known: (0..partitions).map(|_| RwLock::new(Known::new())).collect(),
        }
    }

    pub(super) fn states(&self) -> States<'_, S::State> {
        let known = self.known.iter();
        States(
            known
                .map(|known| known.read().unwrap_or_else(PoisonError::into_inner))
                .collect(),
        )
    }

    /// Returns the successors of a block, by partition.
    fn sorted(&self, block: usize) -> &[Mutex<Sorted<S::State>>] {
        &self.sorted[block * self.known.len()..][..self.known.len()]
    }

    /// Adds an initial state. Returns its place if it is new.
    pub(super) fn insert(&self, fingerprint: u64, state: S::State) -> Option<Stored> {
        let partition = partition_of(fingerprint, self.known.len());
        let mut known = self.known[partition].write().unwrap_or_else(PoisonError::into_inner);
        let (partition, index) = (partition as u8, known.insert(fingerprint, state)?);
        Some(Stored { partition, index })
    }

    /// Works on a phase until nothing is left of it.
    pub(super) fn work(&self, phase: Phase, thread: usize) {
        for at in self.phases.claims(phase, thread) {
            match phase {
                Phase::Expand => self.expand(at),
                Phase::Filter if at < self.known.len() => self.filter(at),
                Phase::Filter => return,
                Phase::Create => self.judge(at),
                Phase::Answer => unreachable!("one process searches a system"),
            }
        }
    }

    /// Calculates all successors of a block, sorted by partition.
    #[inline(never)]
    fn expand(&self, at: usize) {
        let ExpandedBlock {
            block, kinds, notes, ..
        } = &mut *lock(&self.expanded_blocks[at]);
        let mut sorted: Vec<_> = self.sorted(at).iter().map(lock).collect();
        let (system, states, mut steps) = (self.system, self.states(), Steps::default());
        kinds.clear();
        notes.clear();
        let mut note = |turn, about, found: Findings| {
            if !found.is_empty() {
                notes.push(Note { turn, about, found });
            }
        };
        // This loop waits for the memory of all parents together.
        let parents = block.iter().map(|stored| states.get(*stored));
        let parents: Vec<_> = parents.map(|parent| (parent, system.fingerprint(parent))).collect();
        for (source, (parent, own)) in (0..).zip(parents) {
            let possible = steps.of(system, parent);
            if possible.is_empty() {
                note(Turn { source, step: 0 }, None, stuck(system, self.search, parent));
            }
            for (step, Step { action, state, found }) in (0..).zip(possible.drain(..)) {
                let turn = Turn { source, step };
                kinds.add(system.kind(&action), 1);
                note(turn, Some(About::Step), found);
                let state = system.representative(state);
                let fingerprint = system.fingerprint(&state);
                // Many steps of specifications change nothing.
                if fingerprint != own || state != *parent {
                    let partition = partition_of(fingerprint, sorted.len());
                    sorted[partition].candidates.push(Successor {
                        turn,
                        fingerprint,
                        state,
                    });
                }
            }
        }
    }

    /// Stores the new successors of a partition, in the order of the blocks.
    #[inline(never)]
    fn filter(&self, partition: usize) {
        let mut known = self.known[partition].write().unwrap_or_else(PoisonError::into_inner);
        for at in 0..self.phases.blocks() {
            let Sorted { candidates, new } = &mut *lock(&self.sorted(at)[partition]);
            let rows = candidates.iter().map(|candidate| known.touch(candidate.fingerprint));
            black_box(rows.fold(0, u32::wrapping_add));
            for Successor {
                turn,
                fingerprint,
                state,
            } in candidates.drain(..)
            {
                if let Some(index) = known.insert(fingerprint, state) {
                    let partition = partition as u8;
                    let state = Stored { partition, index };
                    new.push(Successor {
                        turn,
                        fingerprint,
                        state,
                    });
                }
            }
        }
    }

    /// Judges the new successors of a block, in their order.
    fn judge(&self, at: usize) {
        let ExpandedBlock { new, notes, .. } = &mut *lock(&self.expanded_blocks[at]);
        new.clear();
        for sorted in self.sorted(at) {
            new.append(&mut lock(sorted).new);
        }
        new.sort_unstable_by_key(|new| u64::from(new.turn.source) << 32 | u64::from(new.turn.step));
        let states = self.states();
        for Successor { turn, state, .. } in new.iter().copied() {
            let (about, found) = (Some(About::State), judged(self.system, states.get(state)));
            if !found.is_empty() {
                notes.push(Note { turn, about, found });
            }
        }
        notes.sort_by_key(|note| (note.turn, note.about));
    }
}
