//! Hosts the handlers of [`crate::coordinator`] on the leaders of the internal topics.
//!
//! A replica that becomes leader loads its own log. It coordinates until its broker learns of the next leader. Entries are
//! ordinary batches, and responses wait for the high watermark. [`runtime`] has these rules for all drivers. The other modules connect
//! it to the slots of a world without a clock.
//!
//! | module | job |
//! |---|---|
//! | [`runtime`] | loads, appends, completes and resigns |
//! | `side` | the slots of a coordinator as its [`runtime::Host`] |
//! | `groups` | the requests of members, and the timers that stand for their heartbeats |
//! | `transactions` | the requests of producers and leaders, and the timers of transactional ids |
//! | `loading` | the load of a new coordinator |
//! | `unloading` | an unload that needs a ZooKeeper session |
//! | `offsets` | offsets in transactions, and their markers |
//! | `coordinator` | passes each input to them |
//! | `leader` | a partition with transactions: the verification of batches, and markers |

mod coordinator;
mod groups;
pub(crate) mod leader;
mod loading;
pub(crate) mod offsets;
pub mod runtime;
mod side;
mod transactions;
pub(crate) mod unloading;

pub(crate) use coordinator::{on_call, on_replica_changed, on_request_failed, on_storage_failed, on_timer, timers};
pub use groups::stored_group;
pub use side::CoordinatorSide;
pub(crate) use side::Cost;
