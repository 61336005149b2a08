//! Answers "can this cluster lose a record?" as data. `sim explore`, `sim check` and `sim_test!` call these functions.
//!
//! A search has no clock, and saves no trace. Its [`Host`] does both, and with one job it starts no thread.

mod by_kind;
mod check;
pub(crate) mod explore;
pub mod grid;
mod host;
pub mod long;
pub(crate) mod question;
mod release;
mod search;

pub use check::{AcceptedLoss, Checked, Cycles, Reductions, SymbolicExtent, Verdict, check, setup, take_part};
pub use explore::{
    Coverage, Explored, FirstViolation, STEPS_MAX, SmallWorldSearch, ViolatingRun, explore, losing_seeds,
};
pub use host::{Host, Progress, Stop};
pub use question::{Question, Strategy, refuse_ignored_fields};
pub use search::Findings;
