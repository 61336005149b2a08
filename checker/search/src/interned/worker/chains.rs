//! Decides which steps form the chains of a search: those that are taken at once.

use sim_core::Op;

use super::Worker;
use crate::engine::source::SourceOutcome;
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
    /// Whether a step is part of a chain. Adds the slots that decide it to `reads`.
    pub(super) fn is_taken_at_once(
        &self,
        space: &Interned<'_, M>,
        step: &Performance<'_>,
        reads: &mut Vec<u16>,
    ) -> bool {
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
            !holds || is_invisible(space, step),
            "`{}` has one outcome, changes no slot that a property reads, and records no fact",
            self.action(step.offer)
        );
        holds
    }
}

/// Whether a step has one outcome, changes no slot that a property reads, and records no fact.
fn is_invisible<M: Shareable>(space: &Interned<'_, M>, step: &Performance<'_>) -> bool {
    let [outcome] = step.outcomes else { return false };
    let arena = &space.arena;
    let mut operations = step.operations.iter().flat_map(|id| arena.ops_of(*id).1);
    let mut places = outcome.changes.iter().map(|change| usize::from(change.at));
    outcome.marks.violated == 0
        && places.all(|place| space.readers[place].is_empty())
        && !operations.any(|op| matches!(op, Op::Record(..)))
}
