//! Small models of single mechanisms, each with the guards that it needs.

pub mod groups;
pub mod handover;
mod hosted;
pub mod idempotence;
mod members;
pub mod moves;
pub mod small;
pub mod tiered;
pub mod transactions;
