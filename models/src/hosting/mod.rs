//! Hosts the handlers of [`crate::coordinator`] on the leaders of the internal topics.
//!
//! A replica that becomes leader loads its own log. It coordinates until its broker learns of the next leader. Entries are
//! ordinary batches, and responses wait for the high watermark.
//!
//! | module | job |
//! |---|---|
//! | `side` | the slots of a coordinator, and its access to the log |
//! | `groups` | requests and timers of groups |
//! | `transactions` | requests and timers of transactional ids, and their markers |
//! | `coordinator` | passes each input to them, and follows the role and the high watermark of the replica |
//! | [`leader`] | a partition with transactions: the verification of batches, and markers |

mod coordinator;
mod groups;
pub mod leader;
mod side;
mod transactions;

pub use coordinator::{on_call, on_replica_changed, on_timer, on_unanswered, timers};
pub use groups::stored_group;
pub use side::{CoordinatorSide, Cost};
