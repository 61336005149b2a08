//! Specifications as worlds for [`BfsOptions::run`].

use std::io;
use std::ops::ControlFlow;

use sim_search::engine::{BfsOptions, SearchError, SearchReport, Space, systems};
use sim_search::search::{Progress, Search, Trace};
use sim_search::system::System;

/// A system that [`BfsOptions::run`] can search, with one thread and without a memory limit.
///
/// ```
/// # use std::ops::ControlFlow;
/// # use sim_search::engine::{BfsOptions, SearchVerdict};
/// # use sim_specs::{Symmetry, packed::PackedSpace, two_phase_commit::TwoPhaseCommit};
/// let commit = TwoPhaseCommit::new(5, Symmetry::Off).expect("five is within the bounds");
/// let report = BfsOptions::default().run(&PackedSpace::new(&commit), &mut |_| ControlFlow::Continue(()));
/// let report = report.expect("there is no checkpoint");
/// assert_eq!((report.verdict, report.states), (SearchVerdict::Holds, 8_832));
/// ```
pub struct PackedSpace<'s, S>(&'s S);

impl<'s, S: System> PackedSpace<'s, S> {
    /// Wraps a system.
    pub fn new(system: &'s S) -> Self {
        PackedSpace(system)
    }
}

impl<S: System> Space for PackedSpace<'_, S> {
    type Action = S::Action;

    fn search(
        &self,
        bounds: &BfsOptions,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<SearchReport<S::Action>, SearchError> {
        if let Some(checkpoint) = &bounds.checkpoint {
            let error = io::Error::new(io::ErrorKind::Unsupported, "a specification has no checkpoints");
            return Err(SearchError::Io(checkpoint.path.clone(), error));
        }
        let search = Search {
            max_states: bounds.max_states.map(|states| states as usize),
            max_depth: bounds.max_depth,
            on_violation: bounds.on_violation,
            ..Search::breadth_first()
        };
        let actions = |trace: &Trace<S>| trace.actions().cloned().collect();
        Ok(systems::search(self.0, &search, watch).summary(actions))
    }
}

// Older programs have this bound.
#[doc(hidden)]
pub trait Packed: System {}

impl<S: System> Packed for S {}
