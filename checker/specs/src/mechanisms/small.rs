//! All small models as one [`System`], so that the search is compiled once, with the optimization level of this crate.

use std::fmt::{self, Display, Formatter};
use std::ops::ControlFlow;

use sim_search::search::{Progress, Report, Search};
use sim_search::{Findings, Steps, System};

use super::{groups, handover, idempotence, moves, tiered, transactions};
use crate::storage::{cleaner, recovery, timestamps};

const FOREIGN_STATE: &str = "a search passes only states of the system that it searches";

/// Defines [`SmallSystem`] with its states and actions. Each method of [`System`] forwards to the model of the variant.
macro_rules! small_systems {
    ($($variant:ident($model:ty)),* $(,)?) => {
        /// One of the small models, with its bounds and guards.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum SmallSystem { $($variant($model)),* }

        /// A state of the model with the same variant.
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum State { $($variant(<$model as System>::State)),* }

        /// An action of the model with the same variant.
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Action { $($variant(<$model as System>::Action)),* }

        impl Display for Action {
            fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
                match self { $(Action::$variant(action) => action.fmt(f)),* }
            }
        }

        impl System for SmallSystem {
            type State = State;
            type Action = Action;

            fn initial(&self) -> Vec<State> {
                match self { $(Self::$variant(model) => model.initial().into_iter().map(State::$variant).collect()),* }
            }

            fn successors(&self, state: &State, steps: &mut Steps<Self>) {
                match (self, state) {
                    $((Self::$variant(model), State::$variant(state)) => {
                        for step in Steps::default().of(model, state).drain(..) {
                            *steps.add(Action::$variant(step.action), State::$variant(step.state)) = step.found;
                        }
                    })*
                    _ => unreachable!("{FOREIGN_STATE}"),
                }
            }

            fn properties(&self) -> Vec<&'static str> {
                match self { $(Self::$variant(model) => model.properties()),* }
            }

            fn witnesses(&self) -> Vec<&'static str> {
                match self { $(Self::$variant(model) => model.witnesses()),* }
            }

            fn judge(&self, state: &State, found: &mut Findings) {
                match (self, state) {
                    $((Self::$variant(model), State::$variant(state)) => model.judge(state, found),)*
                    _ => unreachable!("{FOREIGN_STATE}"),
                }
            }
        }
    };
}

// These models have no symmetry, final states or kinds of actions, so the other methods of `System` keep their defaults.
small_systems! {
    Cleaner(cleaner::Cleaner),
    Groups(groups::Failover),
    Handover(handover::Handover),
    Idempotence(idempotence::Idempotence),
    Recovery(recovery::Recovery),
    Tiered(tiered::Tiered),
    Timestamps(timestamps::Timestamps),
    Transactions(transactions::Transactions),
    Moves(moves::Moves),
}

impl SmallSystem {
    /// Searches breadth-first, and counts the violations of each property. The report does not depend on `threads`.
    pub fn search(
        &self,
        threads: usize,
        max_states: Option<usize>,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Report<SmallSystem> {
        let search = Search {
            max_states,
            ..Search::breadth_first().count_all()
        };
        search.run_on(threads, self, watch)
    }
}
