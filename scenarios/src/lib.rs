//! The built-in bugs, labs and worlds, and helpers for regression tests.
//!
//! | module | job |
//! |---|---|
//! | `arbitrary` | proptest strategies for scenarios (feature `proptest`) |
//! | [`ask`] | the searches of `sim explore` and `sim check` as functions |
//! | [`bugs`] | the catalogue of real bugs: cards, budgets, trials |
//! | [`builtin`] | scenarios that are embedded in the program |
//! | [`findings`] | the bugs that the newest releases still have, ranked |
//! | `lab` | lessons: scenarios, steps in two languages, expected tables (feature `full`, on by default) |
//! | [`small_models`] | the bounds and guards of each small model of `sim spec` |
//! | [`testing`] | seeds and traces as ordinary tests: `sim_test!`, `replay_all!` |
//!
//! The other modules are re-exports, so that a program needs only this crate to load a scenario and to run it.
//! Those of the advisor, the shell and `conform` also need the feature `full`.
//! The workspace itself imports them from the crates that define them.

#[cfg(any(test, feature = "proptest"))]
pub mod arbitrary;
pub mod ask;
pub mod bugs;
pub mod builtin;
mod catalogued;
pub mod findings;
#[cfg(feature = "full")]
pub mod lab;
pub mod small_models;
pub mod testing;

#[doc(hidden)]
pub use catalogued::{catalogued, expected_bug};
#[doc(no_inline)]
pub use models::replication::segments;
#[cfg(feature = "full")]
#[doc(hidden)]
pub use sim_advisor::infer as whence;
#[cfg(feature = "full")]
pub use sim_advisor::{audit, import, infer, plan};
pub use sim_cluster::{compare, losses, play, play as player, view};
#[cfg(feature = "full")]
pub use sim_conform as conform;
pub use sim_diagnosis::cause;
pub use sim_formats::{build, expect, recording, scenario, trace};
#[cfg(feature = "full")]
pub use sim_shell as shell;
pub use sim_text::{encoding, input, whole_file};
pub use sim_tools::{command, groups, ids, tools};

/// A simulated cluster under virtual time, with its operators and clients.
pub mod cluster {
    pub use sim_cluster::*;
    pub use sim_formats::build;
    #[cfg(feature = "full")]
    #[doc(hidden)]
    pub use sim_shell as typed;
}
