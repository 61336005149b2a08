//! The group coordinator: both rebalance protocols, the conversion between them, and committed offsets.
//!
//! A [`Group`] is the state of one `group.id`. Groups are independent, so a host keeps one value and one set of timers for each.
//!
//! | module | job |
//! |---|---|
//! | `message`, `state`, `config`, `release` | requests and responses, the state with its log entries, settings, rules by release |
//! | `effect`, `dispatch` | inputs and effects, and the handler for each input |
//! | `join`, `classic` | the classic protocol |
//! | `consumer`, `reconciliation`, `conversion` | the consumer protocol (KIP-848), and groups with members of both protocols |
//! | `offsets` | commits, fetches, expiry and deletion |
//! | [`assignor`] | divides partitions among members |
//! | [`member`] | the client's side of both protocols |
//!
//! ```
//! use models::coordinator::group::{Commit, Committed, Config, Context, Effect, Group, Input, Request, Response};
//! use models::coordinator::{RequestId, TopicPartition};
//! use sim_core::Instant;
//!
//! let context = Context { config: &Config::default(), now: Instant::ZERO, partition_count: &|_| 1 };
//! let offsets = vec![(TopicPartition::new("orders", 0), Committed::at(7))];
//! let commit = Request::Commit(Commit { offsets, ..Commit::default() });
//! let mut group = Group::default();
//! let [Effect::Append(entries)] = &group.handle(Input::Request(RequestId(1), commit), &context)[..] else { panic!() };
//! // The response waits for the replication of the entries.
//! assert_eq!(group.handle(Input::Appended, &context), [Effect::Respond(RequestId(1), Response::Done)]);
//! assert_eq!(Group::load(entries, &context).0, group);
//! ```

pub mod assignor;
mod classic;
mod config;
mod consumer;
mod conversion;
mod dispatch;
mod effect;
mod join;
pub mod member;
mod message;
mod offsets;
mod reconciliation;
mod release;
mod state;

pub use config::{Config, Expiry, Migration, Safeguards};
pub use effect::{Context, Effect, Input, Timer};
pub use message::{
    Assignment, CONSUMER_TYPE, Client, Commit, Committed, ConsumerHeartbeat, Fetched, Join, Joined, LEAVE_EPOCH,
    Metadata, Protocol, Reconciled, Request, Response, STATIC_LEAVE_EPOCH, Sender, Subscription, SyncGroup,
};
pub use release::Release;
pub use state::{
    ClassicGroup, ClassicMember, ConsumerGroup, ConsumerMember, Entry, Group, Membership, Offsets, Phase, Progress,
};
