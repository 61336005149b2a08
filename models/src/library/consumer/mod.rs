//! A consumer in a group under a clock. Kafka: `KafkaConsumer`.
//!
//! Its host calls [`Consumer::converse`] and [`Consumer::poll`] after each response, at its [`Consumer::timers`], and at least every [`POLL`].
//!
//! | module | job |
//! |---|---|
//! | `state` | the state, the settings and the [`Host`] |
//! | `membership` | joins, sends heartbeats and leaves |
//! | `metadata` | the leaders and the partitions that it has looked up |
//! | `fetcher` | resets and validates positions, and reads |
//! | `offsets` | finds and commits offsets |

mod fetcher;
mod membership;
mod metadata;
mod offsets;
mod state;

pub use state::{
    Consumer, Delivery, Fatal, Found, Host, Leader, Notice, Offsets, POLL, Purpose, Query, Question, Record,
    ResetPolicy, Settings,
};
