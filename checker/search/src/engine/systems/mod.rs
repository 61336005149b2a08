//! The search of a [`System`]. Its states have no slots, so the engine stores and compares whole states.
//!
//! | file | job |
//! |---|---|
//! | `run`, `searched` | starts a search; its result |
//! | `rounds` | the frontier of a breadth-first search |
//! | `blocks` | the work of each phase |
//! | `known` | set of the known states |
//! | `depth_first` | the order that has no levels |
//! | `notes` | violations, witnesses and kinds of steps, by name |

mod blocks;
mod depth_first;
mod known;
mod notes;
mod rounds;
mod run;
mod searched;

use super::levels::Watch;
use crate::search::{Order, Search};
use crate::system::System;
use blocks::Blocks;
pub use searched::Searched;

/// Searches a system on this thread.
pub fn search<S: System>(system: &S, search: &Search, watch: &mut Watch<'_>) -> Searched<S> {
    match search.order {
        Order::DepthFirst => depth_first::search(system, search, watch),
        Order::BreadthFirst | Order::Iterative => rounds::search(&Blocks::new(system, search, 1), watch),
    }
}

/// Searches a system on several threads. The result is the same. A depth-first search uses one of them.
pub(crate) fn search_on<S>(threads: usize, system: &S, search: &Search, watch: &mut Watch<'_>) -> Searched<S>
where
    S: System<State: Send + Sync> + Sync,
{
    if search.order == Order::DepthFirst {
        return depth_first::search(system, search, watch);
    }
    let blocks = Blocks::new(system, search, threads);
    let blocks = &blocks;
    let helper = |thread| move |phase| blocks.work(phase, thread);
    blocks.phases.with_threads(helper, || rounds::search(blocks, watch))
}
