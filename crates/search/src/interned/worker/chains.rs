//! Decides which steps form the chains of a search: those that are taken at once, and those that go first.

use std::cell::RefCell;

use sim_core::Op;

use super::Worker;
use crate::engine::source::SourceOutcome;
use crate::interned::first::{GoFirst, Unobserved};
use crate::interned::{Interned, Shareable};

/// An offer that was performed in a state.
pub(super) struct Performance<'p> {
    pub(super) offer: u32,
    pub(super) state: &'p [u32],
    pub(super) outcomes: &'p [SourceOutcome],
    /// The IDs of its operations.
    pub(super) operations: &'p [u32],
}

impl<M: Shareable> Worker<M> {
    /// Whether an offer is part of a chain in some states.
    pub(super) fn may_go_first(&self, space: &Interned<'_, M>, offer: u32) -> bool {
        self.offers[offer as usize].at_once.len > 0 || self.rule_for(space, offer).is_some()
    }

    /// Whether a step is part of a chain. `reads` has the slots that the step touches. Adds the other slots that decide.
    pub(super) fn goes_first(&self, space: &Interned<'_, M>, step: &Performance<'_>, reads: &mut Vec<u16>) -> bool {
        let touched = reads.len();
        self.is_taken_at_once(space, step, reads) || self.is_unobserved(space, step, touched, reads)
    }

    fn is_taken_at_once(&self, space: &Interned<'_, M>, step: &Performance<'_>, reads: &mut Vec<u16>) -> bool {
        let places = &self.ids[self.offers[step.offer as usize].at_once.range()];
        let Some((steps, _)) = space.at_once.as_ref().filter(|_| !places.is_empty()) else {
            return false;
        };
        reads.extend(places.iter().map(|place| *place as u16));
        let arena = &space.arena;
        let value = |place: &u32| arena.get(*place as usize, step.state[*place as usize]);
        let values: Vec<&M::Value> = places.iter().map(value).collect();
        let holds = steps.holds(&self.contents[step.offer as usize], &values);
        assert!(
            !holds || is_invisible(space, step, |_| true),
            "`{}` has one outcome, changes no slot that a property reads, and records no fact",
            self.action(step.offer)
        );
        holds
    }

    fn is_unobserved(
        &self,
        space: &Interned<'_, M>,
        step: &Performance<'_>,
        touched: usize,
        reads: &mut Vec<u16>,
    ) -> bool {
        let Some(rule) = self.rule_for(space, step.offer) else {
            return false;
        };
        if !is_invisible(space, step, |fact| rule.is_judged(fact)) || step.outcomes[0].changes.is_empty() {
            return false;
        }
        let (arena, slots, reads) = (&space.arena, space.initial.slots(), RefCell::new(reads));
        let value = |place: u16, id: u32| (slots[usize::from(place)], arena.get(usize::from(place), id));
        let before = |place: &u16| value(*place, step.state[usize::from(*place)]);
        let read = |slot: M::Slot| {
            let place = space.initial.index(slot) as u16;
            reads.borrow_mut().push(place);
            before(&place).1
        };
        let changes = step.outcomes[0].changes.iter();
        let touched = reads.borrow()[..touched].iter().map(before).collect();
        rule.goes_first(&Unobserved {
            offer: &self.contents[step.offer as usize],
            touched,
            changed: changes.map(|change| value(change.at, change.word)).collect(),
            reader: &read,
        })
    }

    /// Returns the rule, if it lets this offer go first in some states.
    fn rule_for<'s>(&self, space: &'s Interned<'_, M>, offer: u32) -> Option<&'s dyn GoFirst<M>> {
        let offered = &self.offers[offer as usize];
        let rule = space.first.as_deref()?;
        let is_free = offered.spend.is_none() && (offered.goes_on || space.at_rest.is_empty());
        (is_free && rule.may_go_first(&self.contents[offer as usize])).then_some(rule)
    }
}

/// Whether a step has one outcome, changes no slot that a property reads, and records no fact that is judged.
fn is_invisible<M: Shareable>(
    space: &Interned<'_, M>,
    step: &Performance<'_>,
    is_judged: impl Fn(&M::Fact) -> bool,
) -> bool {
    let [outcome] = step.outcomes else { return false };
    let arena = &space.arena;
    let mut operations = step.operations.iter().flat_map(|id| arena.ops_of(*id).1);
    let mut places = outcome.changes.iter().map(|change| usize::from(change.at));
    outcome.marks.violated == 0
        && places.all(|place| space.readers[place].is_empty())
        && !operations.any(|op| matches!(op, Op::Record(_, fact) if is_judged(fact)))
}
