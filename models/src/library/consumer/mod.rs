//! A consumer in a group under a clock. Kafka: `KafkaConsumer`.
//!
//! Its host calls [`Consumer::converse`] and [`Consumer::poll`] after each response, and at least every [`POLL`].
//!
//! | module | job |
//! |---|---|
//! | `state` | the state, the settings and the [`Host`] |
//! | `membership` | joins, sends heartbeats, refreshes metadata and leaves |
//! | `offsets` | finds positions, reads and commits |

mod membership;
mod offsets;
mod state;

pub use state::{Consumer, Delivery, Fatal, Host, Notice, Offsets, POLL, Purpose, Read, ResetPolicy, Settings};
