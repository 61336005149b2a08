//! Answers "can this cluster lose a record?" as data. `sim explore`, `sim check` and `sim_test!` call these functions.
//!
//! A search has no clock, and saves no trace. Its [`Host`] does both, and with one job it starts no thread.

mod by_kind;
#[doc(hidden)]
pub mod check;
#[doc(hidden)]
pub mod explore;
#[doc(hidden)]
pub mod host;
#[doc(hidden)]
pub mod question;
mod search;

pub use check::check;
pub use explore::explore;
pub use host::Host;
pub use question::Question;
pub use search::Findings;
