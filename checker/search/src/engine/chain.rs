//! Follows the steps that go first after a move. The search stores only the state at the end of such a *chain*.
//!
//! The next step of a chain is the first one in the order of slots and offers. A chain also ends if it returns to one of its states, or
//! after [`CHAIN_MAX`] steps. The search takes all steps of each stored state, so an endless chain cannot postpone a step indefinitely.

use super::chain_buffers::{Chain, Pending, Turn};
use super::moves::MoveOutcome;
use super::source::Change;
use super::thread::Thread;

/// Maximum number of steps of a chain.
const CHAIN_MAX: usize = 64;

impl Thread<'_, '_> {
    /// Prepares the chains from the current state, which has these moves.
    #[inline]
    pub(super) fn begin_chains(&mut self, moves: &[u32]) {
        let candidates = moves
            .iter()
            .filter(|number| self.moves.moves[**number as usize].may_go_first);
        self.chain.initial.clear();
        self.chain
            .initial
            .extend(candidates.map(|number| Pending::of(&self.moves, *number)));
    }

    /// Appends the outcomes of the chain that follows an outcome in the current state, whose sum is `start`. Leaves that state as it is.
    /// Returns false if the chain joins an earlier one, and is therefore incomplete.
    #[inline]
    pub(super) fn follow_chain(&mut self, start: u64, first: u32, links: &mut Vec<u32>) -> bool {
        let mut outcome = self.moves.outcomes[first as usize];
        self.chain.pending.clone_from(&self.chain.initial);
        self.chain.sums.clear();
        self.chain.sums.push(start);
        let mut sum = start;
        // The number of steps behind the last state of `sums`. `None` if the chain is cut off.
        let (is_new, rest) = loop {
            sum = sum.wrapping_add(outcome.gain);
            let Chain { sums, recent, .. } = &mut self.chain;
            let joined = recent.as_ref().and_then(|recent| recent.get(sum));
            // A chain beyond the limit has another end. The result must not depend on the content of `recent`.
            if let Some(rest) = joined.filter(|rest| sums.len() + usize::from(*rest) <= CHAIN_MAX) {
                break (false, Some(rest + 1));
            }
            if sums.len() > CHAIN_MAX || sums.contains(&sum) {
                break (true, None);
            }
            sums.push(sum);
            let Some(next) = self.advance(&outcome) else {
                break (true, Some(0));
            };
            links.push(next);
            outcome = self.moves.outcomes[next as usize];
        };
        let Chain {
            sums, recent, replaced, ..
        } = &mut self.chain;
        if let (Some(recent), Some(rest)) = (recent, rest) {
            for (sum, rest) in sums[1..].iter().rev().zip(rest..) {
                recent.insert(*sum, rest);
            }
        }
        while let Some(change) = replaced.pop() {
            self.state[usize::from(change.at)] = change.word;
        }
        is_new
    }

    /// Applies an outcome to the current state. Returns the outcome that goes first after it.
    #[inline]
    fn advance(&mut self, outcome: &MoveOutcome) -> Option<u32> {
        let (changes, pending) = (&self.moves.changes[outcome.changes.range()], &mut self.chain.pending);
        for change in changes {
            let word = std::mem::replace(&mut self.state[usize::from(change.at)], change.word);
            self.chain.replaced.push(Change { at: change.at, word });
        }
        pending.retain_mut(|known| {
            if known.slots & outcome.writes == 0 {
                return true;
            }
            known.turn = Turn::Unknown;
            changes.iter().all(|change| change.at != known.slot)
        });
        for (slot, offer) in self.moves.opened[outcome.opens.range()].iter().copied() {
            let opened = Pending {
                slots: u64::MAX,
                offer,
                slot,
                turn: Turn::Unknown,
            };
            let at = pending.iter().take_while(|known| known.slot <= slot).count();
            pending.insert(at, opened);
        }
        for at in 0..self.chain.pending.len() {
            if let Turn::Unknown = self.chain.pending[at].turn {
                let number = self.move_of(self.chain.pending[at].offer);
                self.chain.pending[at] = Pending::of(&self.moves, number);
            }
            if let Turn::First(next) = self.chain.pending[at].turn {
                return Some(next);
            }
        }
        None
    }

    /// Returns a path from the initial state with the steps of its chains. Each step has its number among all steps of its state.
    pub(super) fn with_chains(&mut self, initial: &[u32], path: &[u16]) -> Vec<u16> {
        self.chain.recent = None;
        self.state.copy_from_slice(initial);
        let (mut steps, mut links) = (Vec::new(), Vec::new());
        for step in path {
            let first = self.outcomes()[usize::from(*step)];
            let moves = self.list.clone();
            self.begin_chains(&moves);
            links.clear();
            self.follow_chain(0, first, &mut links);
            steps.push(*step);
            self.apply(first);
            for link in &links {
                let step = self.outcomes().iter().position(|outcome| outcome == link);
                steps.push(step.expect("each step of a chain is a step of its state") as u16);
                self.apply(*link);
            }
        }
        steps
    }

    /// Lists the moves of the current state. Returns their outcomes.
    fn outcomes(&mut self) -> Vec<u32> {
        self.list.clear();
        self.all_moves();
        let moves = self.list.iter().map(|number| &self.moves.moves[*number as usize]);
        moves.flat_map(|known| known.range()).collect()
    }
}
