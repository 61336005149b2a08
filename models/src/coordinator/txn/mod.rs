//! The transaction coordinator: producer ids and epochs, both versions of the protocol (KIP-890), markers, timeouts and expiry.
//!
//! A [`Transaction`] is the state of one `transactional.id`. A [`ProducerEntry`] is the state of its producer in one partition.
//!
//! | module | job |
//! |---|---|
//! | `message` | requests, responses, inputs, effects and settings |
//! | `state` | the state, which is also the entry in the log |
//! | `dispatch` | the handler for each input, and the transition that waits for its replication |
//! | `requests` | `InitProducerId`, `AddPartitionsToTxn` and `EndTxn` |
//! | `partition` | the checks of a leader for records and markers |

mod dispatch;
mod message;
mod partition;
mod requests;
mod state;

pub use dispatch::Transaction;
pub use message::{Config, Context, Effect, Input, Marker, Request, Response, Safeguards, Timer, Version};
pub use partition::ProducerEntry;
pub use state::{Metadata, Producer, TransactionState};
