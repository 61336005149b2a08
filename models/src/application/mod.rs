//! Clients that work with coordinators or number their batches: members of groups, idempotent and transactional producers.
//!
//! They retry without a limit, as Kafka's clients do by default. A retry counts nothing, so a search sees it as a cycle.
//!
//! | module | job |
//! |---|---|
//! | `network` | known leaders, and the request in flight |
//! | `member` | joins, reads and commits |
//! | `producer` | sequence numbers, retries and transactions |
//! | `processor` | a member that commits its offsets in transactions |
//! | `dispatch` | the handler for each input, and the actions of a client |
//!
//! Differs from Kafka: a search accepts every kind of client under every release, even transactions before 0.11, and
//! only warns. The shell refuses a client that the release lacks.

mod dispatch;
mod member;
mod network;
mod processor;
mod producer;

pub use dispatch::{next_command, on_input, timers};
pub use network::on_leader_lookup;
