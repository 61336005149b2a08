//! The methods of [`Search`] that run it.

use std::ops::ControlFlow;

use crate::engine::systems;
use crate::search::{Progress, Report, Search};
use crate::system::System;

impl Search {
    /// Searches `system`.
    pub fn run<S: System>(&self, system: &S) -> Report<S> {
        self.run_watched(system, &mut |_| ControlFlow::Continue(()))
    }

    /// Searches `system`, and reports progress to `watch` at least every 8,192 states. If `watch` breaks, the search ends and reports
    /// its results so far.
    pub fn run_watched<S: System>(&self, system: &S, watch: &mut dyn FnMut(Progress) -> ControlFlow<()>) -> Report<S> {
        systems::search(system, self, watch).report()
    }

    /// Like [`run_watched`](Self::run_watched), with several threads. The result is the same. A depth-first search uses one of them.
    ///
    /// ```
    /// # use std::ops::ControlFlow;
    /// # use sim_search::{Findings, Steps, System};
    /// # use sim_search::search::Search;
    /// /// Counts from 0 to 999.
    /// struct Counter;
    ///
    /// impl System for Counter {
    ///     type State = u32;
    ///     type Action = &'static str;
    ///
    ///     fn initial(&self) -> Vec<u32> {
    ///         vec![0]
    ///     }
    ///
    ///     fn successors(&self, state: &u32, steps: &mut Steps<Self>) {
    ///         steps.add("count", (state + 1) % 1_000);
    ///     }
    /// #   fn properties(&self) -> Vec<&'static str> { Vec::new() }
    /// #   fn judge(&self, _: &u32, _: &mut Findings) {}
    /// }
    ///
    /// let report = Search::breadth_first().run_on(2, &Counter, &mut |_| ControlFlow::Continue(()));
    /// assert_eq!(report.states, 1_000);
    /// ```
    pub fn run_on<S>(&self, threads: usize, system: &S, watch: &mut dyn FnMut(Progress) -> ControlFlow<()>) -> Report<S>
    where
        S: System<State: Send + Sync> + Sync,
    {
        systems::search_on(threads, system, self, watch).report()
    }
}
