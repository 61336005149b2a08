//! Exhaustive search of any system or model. It has no word of Kafka.
//!
//! | module | job |
//! |---|---|
//! | `system` | interface of searchable systems: [`System`], [`Steps`], [`Findings`] |
//! | [`search`] | options and verdicts of a search of any system; liveness |
//! | [`engine`] | the search itself: threads, fingerprints, checkpoints |
//! | [`interned`] | any model as a world for [`engine`]: every value has an ID, and every local step runs once |
//! | [`symbolic`] | an exact search of such a world over sets of states |
//! | [`in_order`] | independent tasks on several threads, with the result that one thread would have |

pub mod engine;
pub mod in_order;
pub mod interned;
pub mod search;
pub mod symbolic;
mod system;

pub use system::{Findings, Steps, System};
