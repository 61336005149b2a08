//! The model of a cluster: what its slots make possible, which handler runs, and the settled start.

pub mod clock;
mod grow;
pub mod limits;
pub mod migration;
mod model;
mod offers;
pub mod settle;
pub mod start_state;
mod step;

pub use model::{authority, authority_of, authority_slot, latency};
