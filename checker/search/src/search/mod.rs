//! Exhaustive search of any [`System`](crate::System). This file has its options and `report` its results. The [`engine`](crate::engine) runs it.

pub mod drawing;
pub mod fairness;
pub mod liveness;
mod report;

pub use report::{Extent, Judged, Reached, Report, Trace, Traces, Unfinished, Verdict, Why};

/// The property that a state without successors violates, where deadlocks are looked for.
pub const NO_DEADLOCK: &str = "no-deadlock";

/// A search with its order, its bounds, and its reaction to violations.
///
/// It stores whole states, so the result is exact. It does not depend on the number of threads.
///
/// ```
/// # use sim_search::search::{Search, Verdict};
/// # use sim_search::{Steps, System};
/// # struct Dial;
/// # impl System for Dial {
/// #     type State = u8;
/// #     type Action = &'static str;
/// #     fn initial(&self) -> Vec<u8> { vec![0] }
/// #     fn successors(&self, at: &u8, steps: &mut Steps<Self>) { steps.add("turn", (at + 1) % 10); }
/// # }
/// let report = Search::breadth_first().max_states(4).run(&Dial);
/// assert!(matches!(report.verdict, Verdict::Inconclusive(_)));
/// assert_eq!(Search::breadth_first().run(&Dial).states, 10);
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Search {
    /// The order in which states are expanded.
    pub order: Order,
    /// Stop rather than keep more than this many distinct states.
    pub max_states: Option<usize>,
    /// Leave out states that are more than this many steps from every initial state.
    pub max_depth: Option<usize>,
    /// Whether to go on after a violation.
    pub on_violation: OnViolation,
    /// Whether a state in which nothing can happen is a violation.
    pub deadlocks: Deadlocks,
}

/// The order of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Level by level: counterexamples are the shortest of their property, by construction.
    BreadthFirst,
    /// Newest state first. It finds deep states early, but counterexamples can be long.
    DepthFirst,
    /// Up to 0, 1, 2, ... steps from the start. Counterexamples are the shortest of their property. Each limit continues
    /// from the states at the previous one, so the search expands each state once.
    Iterative,
}

/// The reaction of a search to a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnViolation {
    /// The first one ends it.
    Stop,
    /// All violating states are counted, each property apart, and states behind a violation are searched, too.
    CountAll,
}

/// The treatment of a state without successors that is not final.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deadlocks {
    /// It is no violation.
    Allowed,
    /// It violates [`NO_DEADLOCK`].
    Reported,
}

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Distinct states reached.
    pub states: usize,
    /// Steps taken from them.
    pub transitions: u64,
    /// States reached and not expanded yet.
    pub frontier: usize,
    /// Steps from the start to the state that is expanded next.
    pub depth: usize,
    /// Memory of the reached states in bytes. Zero if it is not counted.
    pub memory: u64,
}

impl Search {
    fn in_order(order: Order) -> Search {
        let (on_violation, deadlocks) = (OnViolation::Stop, Deadlocks::Allowed);
        Search {
            order,
            max_states: None,
            max_depth: None,
            on_violation,
            deadlocks,
        }
    }

    /// A breadth-first search without bounds that stops at the first violation.
    pub fn breadth_first() -> Search {
        Search::in_order(Order::BreadthFirst)
    }

    /// A depth-first search without bounds that stops at the first violation.
    pub fn depth_first() -> Search {
        Search::in_order(Order::DepthFirst)
    }

    /// An iterative deepening without bounds that stops at the first violation.
    pub fn iterative() -> Search {
        Search::in_order(Order::Iterative)
    }

    /// The same search, keeping at most this many distinct states.
    pub fn max_states(self, states: usize) -> Search {
        Search {
            max_states: Some(states),
            ..self
        }
    }

    /// The same search, going at most this many steps from the start.
    pub fn max_depth(self, steps: usize) -> Search {
        Search {
            max_depth: Some(steps),
            ..self
        }
    }

    /// The same search, counting all violations instead of stopping at the first.
    pub fn count_all(self) -> Search {
        Search {
            on_violation: OnViolation::CountAll,
            ..self
        }
    }

    /// The same search, with deadlocks reported as violations of [`NO_DEADLOCK`].
    pub fn report_deadlocks(self) -> Search {
        Search {
            deadlocks: Deadlocks::Reported,
            ..self
        }
    }

    /// Returns whether the traces of this search are the shortest.
    pub fn traces(&self) -> Traces {
        match self.order {
            Order::BreadthFirst | Order::Iterative => Traces::Shortest,
            Order::DepthFirst => Traces::AsFound,
        }
    }
}
