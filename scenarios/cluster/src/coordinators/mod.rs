//! Runs [`models::hosting::runtime`] under virtual time, on each replica of an internal topic that takes itself for the leader.
//!
//! A broker that has not learned of its successor still coordinates, and clients reach it until it fails them.
//! This part never lets time pass, and has no access to its clients: it returns a [`ClientNotice`] for each result.
//!
//! | module | job |
//! |---|---|
//! | `context` | the access that coordinators get to their cluster |
//! | `shards` | the state: the coordinator on each replica, and the groups and transactional ids that clients have used |
//! | `advance` | follows the replicas, delivers requests, fires timers |
//! | `host`, `producer_ids` | a broker as the host of a runtime |
//! | `groups` | the groups at their current coordinators, and the retention of offsets |
//! | `describe` | groups and transactions as tools show them |
//! | `calls` | the senders, the contents and the results of requests |
//! | `requests` | requests in flight, with lookups, timeouts and retries |
//! | `recording` | records requests and responses for the trace of a play |
//! | `serve`, `produce`, `reads` | the broker's side of each request |
//! | `external`, `snapshots` | the requests and the clock of real clients; bounded logs for their long runs |
//! | `batches` | writes records into the log of a leader |
//!
//! Differs from Kafka: in a timed run, the requests of groups and transactions have a constant latency, and a script
//! cannot cut their connections. A trace shows them between its steps. In Kafka they share the faults of the network.

mod advance;
mod batches;
mod calls;
mod context;
mod describe;
mod external;
mod groups;
mod host;
mod produce;
mod producer_ids;
mod reads;
mod recording;
mod requests;
mod serve;
mod shards;
mod snapshots;

pub(crate) use batches::transactional_record;
pub(crate) use calls::{ClientNotice, Retries};
pub(crate) use context::CoordinatorContext;
pub(crate) use groups::TIMEOUT;
pub(crate) use reads::serve_read;
pub(crate) use requests::ConsumerTimes;
pub(crate) use shards::Coordinators;

pub(crate) use calls::{Call, Produce, Sender};
pub use calls::{Reply, RequestNumber, TransactionalCommit};
pub use external::{BatchTransaction, ExternalRequest};
pub use shards::MemberTimeout;
pub use shards::Shard;
