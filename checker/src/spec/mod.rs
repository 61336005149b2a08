//! Small models of single mechanisms, each with the guards that it needs. Re-exports the published specifications of `sim-specs`.

pub mod groups;
pub mod handover;
mod hosted;
pub mod idempotence;
mod members;
pub mod moves;
pub mod small;
pub mod tiered;
pub mod transactions;

pub use sim_specs::*;
pub use sim_storage::{cleaner, directories, recovery, timestamps};
