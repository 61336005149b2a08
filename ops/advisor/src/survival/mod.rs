//! Says what each usual failure and operation does to the writes of a cluster, and to its acknowledged records.
//!
//! | module | job |
//! |---|---|
//! | `cluster` | the topics, racks and voters, and the changes that flags and advice make to them |
//! | `failures` | the ways in which each failure can hit a partition |
//! | `effects` | simulates one of them |
//! | `tables` | the worst effects for each group of partitions |
//! | `advice` | the changes that improve the worst row |
//! | `bugs` | the bugs of the release that need as few faults |
//! | `moves` | the effects of a reassignment |
//! | `answer`, `text` | the whole answer, and its words |

mod advice;
mod answer;
mod bugs;
mod cluster;
mod effects;
mod failures;
mod moves;
mod tables;
mod text;

pub use advice::Advice;
pub use answer::Survival;
pub use cluster::{Cluster, take_mixed_voters};
pub use effects::{Effect, Loss, Records, Writes};
pub use failures::Failure;
pub use moves::{Move, Reassignment};
pub use tables::{Row, Table, losses};
pub use text::WHILE_IN_SYNC;
