//! The program around a search: it has the clock, shows the progress, and saves what must not be lost.

use std::ops::ControlFlow;
use std::time::Duration;

use checker::exact::ExactProgress;
use models::Kafka;
use sim_core::trace::Decision;
use sim_search::engine::SearchReport;
use sim_search::symbolic::SymbolicReport;

use crate::diagnosis::answer::Outcome;

/// The program around a search. `()` lets each search run to its end, and shows nothing.
pub trait Host: Sync {
    /// Returns why the search should end now. It is called often.
    #[doc(hidden)]
    fn stop(&self) -> Option<Stop> {
        None
    }

    /// Returns the time until the deadline, for work that cannot be ended in its middle.
    #[doc(hidden)]
    fn time_left(&self) -> Option<Duration> {
        None
    }

    /// Shows the progress, and may end the part of the search that is running.
    #[doc(hidden)]
    fn progress(&self, _progress: Progress<'_>) -> ControlFlow<Stop> {
        ControlFlow::Continue(())
    }

    /// Receives each outcome that counts as soon as it is found, while the search goes on.
    #[doc(hidden)]
    fn found(&self, _outcome: &Outcome) {}
}

impl Host for () {}

/// Why a search ends early, the most urgent reason last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stop {
    Memory,
    /// No new run begins. Shrinking goes on, because only a shrunk trace tells its cause.
    Deadline,
    /// The time for shrinking is over, too.
    Overdue,
    Interrupt,
}

/// How far a search has come.
pub enum Progress<'p> {
    Seeds {
        seeds: u64,
        events: u64,
    },
    /// The long runs that have ended, and the virtual time of all.
    LongRuns {
        runs: u64,
        time: Duration,
    },
    /// The states of the small world of a bug.
    SmallWorld(u64),
    /// One of the exhaustive searches begins.
    Begun,
    States(ExactProgress),
    /// The states of a graph that is built with all its steps.
    Graph(usize),
    /// Safety holds in all these states, and the long search for fair cycles follows.
    SafetyHolds(u128),
    SymbolicEnded(&'p SymbolicReport<Kafka>),
    BreadthFirstEnded(&'p SearchReport<Decision<Kafka>>),
}
