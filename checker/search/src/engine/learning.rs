//! Asks the world for offers, moves and verdicts that are not known yet.
//!
//! Each thread has its own [`Source`](super::source::Source), and asks it without a lock. It locks the [`Register`] only to add the answer.

use super::moves::{MoveOutcome, Span};
use super::phases::lock_soon;
use super::register::{Described, Register, Traits};
use super::source::{Change, SourceOutcome};
use super::thread::Thread;

impl Thread<'_, '_> {
    /// Adds to the original tables, and copies what this thread lacks of them.
    pub(super) fn register<T>(&mut self, add: impl FnOnce(&mut Register, &[u32]) -> T) -> T {
        let mut register = lock_soon(&self.shared.register.0);
        let added = add(&mut register, &self.state);
        self.moves.catch_up(&register.moves);
        added
    }

    /// Returns the offers of a value of a slot that this value of the fault budget permits.
    #[inline]
    pub(super) fn offers(&mut self, slot: u16, value: u32, budget: u32) -> Span {
        match self.moves.offered(slot, value, budget) {
            Some(known) => known,
            None => self.learn_offers(slot, value, budget),
        }
    }

    /// Returns the move of an offer in the current state.
    #[inline]
    pub(super) fn move_of(&mut self, offer: u32) -> u32 {
        match self.moves.find(offer, &self.state) {
            Some(known) => known,
            None => self.learn_move(offer),
        }
    }

    /// Returns the properties that the current state violates after this outcome. The state before it must not violate any.
    #[inline]
    pub(super) fn judge(&mut self, number: u32, outcome: &MoveOutcome) -> u32 {
        let Some(slots) = outcome.judged_with else { return 0 };
        match self
            .moves
            .verdicts
            .get(number, &self.moves.slots[slots.range()], &self.state)
        {
            Some(known) => known,
            None => self.learn_verdict(number, outcome.changes, slots),
        }
    }

    #[cold]
    #[inline(never)]
    fn learn_offers(&mut self, slot: u16, value: u32, budget: u32) -> Span {
        let offers = self.source.offers(slot, value, budget);
        self.register(|register, _| register.add_offers((slot, value, budget), &offers))
    }

    #[cold]
    #[inline(never)]
    fn learn_move(&mut self, offer: u32) -> u32 {
        let origin = self.moves.offers[offer as usize];
        let performed = self.source.perform(origin.slot, origin.place, &self.state);
        let traits = Traits::of(offer, &performed);
        let number = traits.known_move(&self.moves, &performed).unwrap_or_else(|| {
            let described: Vec<_> = performed.outcomes.iter().map(|one| self.describe(one)).collect();
            self.register(|register, _| register.add_move(&traits, &performed, described))
        });
        self.register(|register, state| register.link(offer, performed.reads, state, number));
        number
    }

    #[cold]
    #[inline(never)]
    fn learn_verdict(&mut self, number: u32, changes: Span, slots: Span) -> u32 {
        let changes = &self.moves.changes[changes.range()];
        let violated = self.source.violated(&self.state, Some(changes));
        self.register(|register, state| {
            let moves = &mut register.moves;
            moves
                .verdicts
                .insert(number, &moves.slots[slots.range()], state, violated);
        });
        violated
    }

    /// Returns the consequences of an outcome in the current state.
    fn describe(&mut self, outcome: &SourceOutcome) -> Described {
        let mut judged_with = self.source.judged_with(&outcome.changes);
        let is_judged = !judged_with.is_empty();
        judged_with.retain(|slot| outcome.changes.iter().all(|change| change.at != *slot));
        Described {
            judged_with: is_judged.then_some(judged_with),
            opens: self.opened(&outcome.changes),
        }
    }

    /// Returns the offers of the changed slots that may go first. They spend no fault, so the budget does not affect the list.
    fn opened(&mut self, changes: &[Change]) -> Vec<(u16, u32)> {
        let mut opened = Vec::new();
        if !self.shared.has_chains {
            return opened;
        }
        let spent = changes.iter().find(|change| change.at == self.shared.budget);
        let budget = spent.map_or(self.state[usize::from(self.shared.budget)], |change| change.word);
        for change in changes {
            let offers = self.offers(change.at, change.word, budget);
            let offers = self.moves.listed[offers.range()].iter();
            let offers = offers.filter(|offer| self.moves.offers[**offer as usize].may_go_first);
            opened.extend(offers.map(|offer| (change.at, *offer)));
        }
        opened
    }
}
