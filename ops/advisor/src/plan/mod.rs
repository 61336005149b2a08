//! Plans for the operator of a cluster, from its tables or its scenario.
//!
//! | module | job |
//! |---|---|
//! | `layout` | the state of the partitions and brokers that a plan reads |
//! | [`recover`] | which brokers to start if partitions have no leader |
//! | [`restart`] | rounds of brokers that may restart together |
//! | [`rollout`] | the steps of an upgrade and of the migration to KRaft, and the way back |

mod layout;
pub mod recover;
pub mod restart;
pub mod rollout;

pub use layout::{Layout, Partition};
