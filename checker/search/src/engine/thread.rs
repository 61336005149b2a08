//! One thread of a search: expands blocks, drops known successors, creates new states.

use std::hint::black_box;
use std::sync::atomic::Ordering;

use super::block::{Block, Head};
use super::chain_buffers::Chain;
use super::fingerprints::{Fingerprints, PARTITIONS, partition};
use super::known::Known;
use super::moves::{MoveOutcome, Moves};
use super::parents::Siblings;
use super::phases::{BLOCK, Phase, lock};
use super::shared::{Asked, Candidate, Chains, ExpandedBlock, Shared};
use super::source::{Renumbered, Source, Sums};
use super::tally::Counts;

/// Fingerprints that are read from memory together.
const BATCH: usize = 64;

/// Moves of a state that can be asleep.
pub(super) const SLEEPERS: usize = 64;

/// A thread with its copy of the moves.
pub(super) struct Thread<'s, 'w> {
    pub(super) shared: &'s Shared<'w>,
    number: usize,
    pub(super) moves: Moves,
    pub(super) source: Box<dyn Source + 'w>,
    parent: Vec<u32>,
    /// The state to create.
    pub(super) state: Vec<u32>,
    /// Its moves.
    pub(super) list: Vec<u32>,
    /// The slots in which it may differ from its parent, in ascending order.
    pub(super) changed: Vec<u16>,
    pub(super) chain: Chain,
    /// The bytes of a state.
    bytes: Vec<u8>,
    /// The new states of a block.
    open: Block,
}

impl<'s, 'w> Thread<'s, 'w> {
    pub(super) fn new(shared: &'s Shared<'w>, number: usize) -> Self {
        Thread {
            shared,
            number,
            moves: Moves::new(shared.width, shared.budget),
            source: (shared.source)(),
            parent: vec![0; shared.width],
            state: vec![0; shared.width],
            list: Vec::new(),
            changed: Vec::new(),
            chain: Chain::new(shared.has_chains && !shared.is_exact),
            bytes: Vec::new(),
            open: Block::default(),
        }
    }

    /// Works on a phase until nothing is left of it.
    pub(super) fn work(&mut self, phase: Phase) {
        self.refresh();
        let mut last = 0;
        for at in self.shared.phases.claims(phase, self.number) {
            // A chain may only join one that comes before it in the order of the search.
            if phase == Phase::Expand && at < std::mem::replace(&mut last, at) {
                self.chain.forget();
            }
            match phase {
                Phase::Expand if self.shared.has_chains => self.expand::<true>(at),
                Phase::Expand => self.expand::<false>(at),
                Phase::Filter => self.filter(at),
                Phase::Answer => self.answer(at),
                Phase::Create => self.create(at),
            }
        }
    }

    /// Copies the moves that other threads have added.
    fn refresh(&mut self) {
        self.register(|_, _| ());
    }

    /// Calculates the fingerprints of all successors of a block, sorted by partition.
    #[inline(never)]
    fn expand<const CHAINS: bool>(&mut self, at: usize) {
        let mut expanded_block = lock(&self.shared.expanded_blocks[at]);
        let ExpandedBlock {
            block,
            first,
            candidates,
            chains,
            counts,
            ..
        } = &mut *expanded_block;
        let sorted = &self.shared.sorted[at * PARTITIONS..][..PARTITIONS];
        let mut sorted: Vec<_> = sorted.iter().map(lock).collect();
        sorted.iter_mut().for_each(|list| list.clear());
        candidates.clear();
        chains.links.clear();
        chains.ends.clear();
        for source in 0..block.len() {
            let head = block.head(source);
            if CHAINS {
                block.read(source, &mut self.state);
                self.begin_chains(block.moves(source));
            }
            let mut step = 0_usize;
            for (place, number) in block.moves(source).iter().enumerate() {
                let chosen = self.moves.moves[*number as usize];
                counts.transitions += u64::from(chosen.outcomes);
                counts.kinds[usize::from(chosen.kind)] += u64::from(chosen.outcomes);
                if chosen.is_marked {
                    let outcomes = chosen.range().map(|outcome| &self.moves.outcomes[outcome as usize]);
                    note_steps(counts, outcomes, *first + source as u64, step);
                }
                if self.shared.has_images || place >= SLEEPERS || head.second >> place & 1 == 0 {
                    for (step, outcome) in (step..).zip(chosen.range()) {
                        let fingerprint = match chosen.outcomes {
                            _ if CHAINS => match self.end_of_chain(head, outcome, chains, counts) {
                                Some(fingerprint) => fingerprint,
                                None => continue,
                            },
                            1 if !self.shared.has_images => head.sum.wrapping_add(chosen.gain),
                            _ => self.sums(head, outcome, &[]).0,
                        };
                        sorted[partition(fingerprint)].push((fingerprint, candidates.len() as u32));
                        candidates.push(Candidate {
                            outcome,
                            source: source as u16,
                            place: place as u16,
                            step: step as u16,
                        });
                    }
                }
                step += usize::from(chosen.outcomes);
            }
            assert!(step <= usize::from(u16::MAX), "a state has at most 65,535 successors");
        }
    }

    /// Adds the chain after an outcome, and counts its witnesses. Returns the fingerprint of its last state, unless that is known.
    #[inline]
    fn end_of_chain(&mut self, head: Head, outcome: u32, chains: &mut Chains, counts: &mut Counts) -> Option<u64> {
        let start = chains.links.len();
        let is_new = self.follow_chain(head.sum, outcome, &mut chains.links);
        for link in &chains.links[start..] {
            counts.reached |= self.moves.outcomes[*link as usize].reached;
        }
        if !is_new {
            chains.links.truncate(start);
            return None;
        }
        chains.ends.push(chains.links.len() as u32);
        Some(self.sums(head, outcome, &chains.links[start..]).0)
    }

    /// Drops the known fingerprints of a partition, in the order of the blocks.
    #[inline(never)]
    fn filter(&mut self, partition: usize) {
        let mut seen = lock(&self.shared.seen[partition]);
        for at in 0..self.shared.phases.blocks() {
            let mut list = lock(&self.shared.sorted[at * PARTITIONS + partition]);
            let seen = match &mut *seen {
                Known::Fingerprints(seen) => seen,
                Known::States(states) => {
                    let expanded_block = lock(&self.shared.expanded_blocks[at]);
                    list.retain(|(_, number)| {
                        let candidate = &expanded_block.candidates[*number as usize];
                        expanded_block
                            .block
                            .read(usize::from(candidate.source), &mut self.parent);
                        self.change(candidate.outcome, expanded_block.chains.of(*number as usize));
                        states.insert(&self.state, &mut self.bytes)
                    });
                    continue;
                }
            };
            let mut left = 0;
            for start in (0..list.len()).step_by(BATCH) {
                let batch = start..(start + BATCH).min(list.len());
                touch(seen, list[batch.clone()].iter().map(|(fingerprint, _)| *fingerprint));
                for number in batch {
                    let entry = list[number];
                    list[left] = entry;
                    left += usize::from(seen.insert(entry.0));
                }
            }
            list.truncate(left);
        }
    }

    /// Adds the fingerprints of a partition that the processes ask about, in the order of the processes.
    fn answer(&mut self, partition: usize) {
        let mut asked = lock(&self.shared.asked[partition]);
        let Asked { lists, is_new } = &mut *asked;
        let Known::Fingerprints(seen) = &mut *lock(&self.shared.seen[partition]) else {
            unreachable!("several processes compare fingerprints")
        };
        is_new.clear();
        for list in lists {
            let mut answers = Vec::with_capacity(list.len());
            for batch in list.chunks(BATCH) {
                touch(seen, batch.iter().copied());
                answers.extend(batch.iter().map(|fingerprint| seen.insert(*fingerprint)));
            }
            is_new.push(answers);
        }
    }

    /// Creates the new successors of a block, in their order.
    #[inline(never)]
    fn create(&mut self, at: usize) {
        let mut expanded_block = lock(&self.shared.expanded_blocks[at]);
        let ExpandedBlock {
            block,
            first,
            candidates,
            chains,
            is_new,
            found,
            siblings,
            counts,
        } = &mut *expanded_block;
        is_new.clear();
        is_new.resize(candidates.len(), false);
        for list in &self.shared.sorted[at * PARTITIONS..][..PARTITIONS] {
            for (_, number) in lock(list).iter() {
                is_new[*number as usize] = true;
            }
        }
        *siblings = Siblings::after(*first);
        let mut read = usize::MAX;
        for (number, candidate) in candidates.iter().enumerate().filter(|(number, _)| is_new[*number]) {
            let source = usize::from(candidate.source);
            if read != source {
                block.read(source, &mut self.parent);
                read = source;
            }
            let parent = *first + source as u64;
            let (fingerprint, head) = self.successor(block, candidate, chains.of(number), |violated| {
                let violation = Counts::tally(&mut counts.states, violated, parent, Some(candidate.step.into()));
                counts.first_state.get_or_insert(violation);
            });
            counts.digest = counts.digest.wrapping_add(fingerprint);
            siblings.push(parent, candidate.step.into());
            self.open.push(head, &self.state, &self.list);
            if self.open.len() == BLOCK {
                found.push(self.open.take());
            }
        }
        if self.open.len() > 0 {
            found.push(self.open.take());
        }
    }

    /// Copies the state in `parent` with the changes of an outcome and of its chain.
    #[inline]
    fn change(&mut self, outcome: u32, links: &[u32]) {
        self.state.copy_from_slice(&self.parent);
        self.apply(outcome);
        links.iter().for_each(|link| self.apply(*link));
    }

    /// Applies the changes of an outcome to the current state.
    #[inline]
    pub(super) fn apply(&mut self, outcome: u32) {
        let changes = self.moves.outcomes[outcome as usize].changes;
        for change in &self.moves.changes[changes.range()] {
            self.state[usize::from(change.at)] = change.word;
        }
    }

    /// Returns the fingerprint of the successor after an outcome and its chain, and its sums.
    #[inline]
    fn sums(&self, head: Head, outcome: u32, links: &[u32]) -> (u64, Sums) {
        let outcomes = || std::iter::once(&outcome).chain(links).map(|outcome| *outcome as usize);
        let own = outcomes().fold(head.sum, |sum, at| sum.wrapping_add(self.moves.outcomes[at].gain));
        if !self.shared.has_images {
            return (own, Sums { own, image: 0 });
        }
        let image = outcomes().fold(head.second, |sum, at| sum.wrapping_add(self.moves.image_gains[at]));
        let sums = Sums { own, image };
        (sums.joint(), sums)
    }

    /// Creates a successor of the state in `parent`, with its moves. `links` is the chain of the candidate.
    fn successor(
        &mut self,
        block: &Block,
        candidate: &Candidate,
        links: &[u32],
        violates: impl FnOnce(u32),
    ) -> (u64, Head) {
        let outcome = self.moves.outcomes[candidate.outcome as usize];
        let source = usize::from(candidate.source);
        let head = block.head(source);
        self.change(candidate.outcome, links);
        // A chain changes no slot that a property reads.
        let violated = if head.violates() {
            self.judge_all()
        } else {
            self.judge(candidate.outcome, &outcome)
        };
        self.list.clear();
        let (mut asleep, mut unfinished) = (0, 0);
        if !self.shared.is_last_level.load(Ordering::Relaxed) {
            if outcome.spends {
                self.all_moves();
            } else {
                let writes = self.note_changes(&outcome, links);
                asleep = self.inherit(block.moves(source), head.second, usize::from(candidate.place), writes);
            }
            unfinished = self.judge_at_rest();
        }
        if violated | unfinished != 0 {
            violates(violated | unfinished);
        }
        let (fingerprint, sums) = self.sums(head, candidate.outcome, links);
        let second = match (self.shared.has_images, self.shared.has_chains) {
            (true, _) => sums.image,
            (false, true) => 0,
            (false, false) => asleep,
        };
        (fingerprint, Head::new(sums.own, second, violated != 0))
    }

    /// Creates the initial state. Returns its fingerprint, the state, and the violated properties.
    pub(super) fn initial(&mut self, state: &[u32], sums: Sums) -> (u64, Block, u32) {
        self.refresh();
        let fingerprint = if self.shared.has_images { sums.joint() } else { sums.own };
        self.state.copy_from_slice(state);
        match &mut *lock(&self.shared.seen[partition(fingerprint)]) {
            Known::Fingerprints(seen) => seen.insert(fingerprint),
            Known::States(states) => states.insert(state, &mut self.bytes),
        };
        self.list.clear();
        let violated = self.judge_all();
        self.all_moves();
        let mut block = Block::default();
        block.push(Head::new(sums.own, sums.image, violated != 0), &self.state, &self.list);
        (fingerprint, block, violated | self.judge_at_rest())
    }

    /// Copies states from a checkpoint. They keep their order, and get the moves of this process.
    pub(super) fn renew(&mut self, saved: &Block, ids: &Renumbered) -> Block {
        for at in 0..saved.len() {
            saved.read(at, &mut self.state);
            ids.renumber(&mut self.state);
            self.list.clear();
            // States that are not expanded have no moves.
            if !saved.moves(at).is_empty() {
                self.all_moves();
            }
            assert_eq!(
                self.list.len(),
                saved.moves(at).len(),
                "a state always has the same moves"
            );
            self.open.push(saved.head(at).copied(), &self.state, &self.list);
        }
        self.open.take()
    }

    fn judge_all(&mut self) -> u32 {
        self.source.violated(&self.state, None)
    }

    /// Returns the properties that the new state violates if it is quiescent.
    fn judge_at_rest(&self) -> u32 {
        let goes_on = |number: &u32| self.moves.moves[*number as usize].goes_on;
        match self.shared.at_rest {
            Some(at_rest) if !self.list.iter().any(goes_on) => at_rest(&self.state),
            Some(_) | None => 0,
        }
    }
}

/// Reads the memory of these fingerprints together, so that the processor waits only once.
#[inline]
fn touch(seen: &Fingerprints, batch: impl Iterator<Item = u64>) {
    black_box(
        batch
            .map(|fingerprint| seen.touch(fingerprint))
            .fold(0, u64::wrapping_add),
    );
}

/// Counts the violated step properties and the reached witnesses of a move. `step` is the number of its first outcome.
#[cold]
fn note_steps<'o>(counts: &mut Counts, outcomes: impl Iterator<Item = &'o MoveOutcome>, source: u64, step: usize) {
    for (step, outcome) in (step..).zip(outcomes) {
        counts.reached |= outcome.reached;
        if outcome.violated != 0 {
            let violation = Counts::tally(&mut counts.steps, outcome.violated, source, Some(step as u32));
            counts.first_step.get_or_insert(violation);
        }
    }
}
