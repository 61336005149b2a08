//! The loop of a breadth-first search, for worlds of slots and for systems.

use std::ops::ControlFlow;

use super::tally::Stopped;
use super::tally::Tally;
use crate::search::Progress;

/// Receives the progress of a search. The search ends if it breaks.
pub(crate) type Watch<'w> = dyn FnMut(Progress) -> ControlFlow<()> + 'w;

/// The states of the level to expand and of the next one. A search begins with the initial states in the next level.
pub(super) trait Frontier {
    /// A failure of a file or of another process.
    type Error;

    fn tally(&mut self) -> &mut Tally;

    /// Whether all states of this level are expanded.
    fn is_expanded(&self) -> bool;

    /// Expands the next blocks. Returns the reason if a bound ends the search.
    fn round(&mut self, watch: &mut Watch<'_>) -> Result<Option<Stopped>, Self::Error>;

    /// Whether the next level has states.
    fn has_next(&self) -> bool;

    /// Whether the next level may have successors that are not known.
    fn may_lead_further(&self) -> bool;

    /// Makes the next level the one to expand.
    fn advance(&mut self) -> Result<(), Self::Error>;
}

/// Searches all levels. Returns the reason if a bound ends the search.
pub(super) fn search<F: Frontier>(
    frontier: &mut F,
    max_depth: Option<usize>,
    watch: &mut Watch<'_>,
) -> Result<Option<Stopped>, F::Error> {
    while !frontier.tally().is_over() {
        if !frontier.is_expanded() {
            match frontier.round(watch)? {
                None => continue,
                stopped => return Ok(stopped),
            }
        }
        let tally = frontier.tally();
        tally.complete_to = tally.levels.len().checked_sub(1);
        let is_last = max_depth == Some(tally.begun);
        if !frontier.has_next() {
            break;
        }
        if is_last && frontier.may_lead_further() {
            return Ok(Some(Stopped::MaxDepth));
        }
        frontier.tally().begun += 1;
        frontier.advance()?;
    }
    Ok(None)
}
