//! Runs the engine on an interned world.

use std::ops::ControlFlow;

use sim_core::trace::Decision;

use super::{Interned, KINDS, Shareable};
use crate::engine::tally::Names;
use crate::engine::walk;
use crate::engine::{BfsOptions, SearchError, SearchReport, Space};
use crate::search::Progress;

impl<M: Shareable> Space for Interned<'_, M> {
    type Action = Decision<M>;

    fn search(
        &self,
        bounds: &BfsOptions,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<SearchReport<Decision<M>>, SearchError> {
        search(bounds, self, watch)
    }
}

/// Searches a world within these bounds, and reports progress to `watch`.
///
/// # Errors
/// Same as [`BfsOptions::run`].
pub fn search<M: Shareable>(
    bounds: &BfsOptions,
    space: &Interned<'_, M>,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> Result<SearchReport<Decision<M>>, SearchError> {
    let at_rest = |state: &[u32]| space.violated_at_rest(state);
    let world = space.searched(&at_rest);
    let names = space.names.len().max(space.witnesses.len());
    assert!(names <= 32, "a set of properties or witnesses has 32 bits");
    let (found, steps) = walk::search(bounds, world, watch)?;
    let names = Names {
        properties: &space.names,
        witnesses: &space.witnesses,
        kinds: &KINDS,
    };
    Ok(SearchReport::new(found, &names, bounds.exact, || {
        space.single_steps(&steps)
    }))
}
