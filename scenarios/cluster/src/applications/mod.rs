//! Hosts the clients of [`models::library`] under virtual time. Their requests travel through `crate::coordinators`.
//!
//! | module | job |
//! |---|---|
//! | `registry` | the state: the processes of all consumers and transactional producers |
//! | `context` | the access that these clients get to their cluster |
//! | `advance` | the work of consumers that is due; no time passes |
//! | `consumer` | the connections and the application of a consumer |
//! | `consumers` | starts consumers and lets them commit; these calls wait |
//! | `producer` | the calls and the connections of a transactional producer |
//! | `internal_topics` | creates the topic of a coordinator for its first client |
//! | `settings`, `properties` | the settings of consumers |
//! | `command` | `.transaction` |
//! | `observed` | the cluster as the properties of clients see it |

mod advance;
mod command;
mod consumer;
mod consumers;
mod context;
mod internal_topics;
mod observed;
mod producer;
mod properties;
mod registry;
mod settings;

pub(crate) use command::{transact, transaction_output};
pub(crate) use consumer::received_record;
pub(crate) use consumers::{commit_all, commit_offsets, start_consumer, wait_for_writes};
pub(crate) use context::{ApplicationContext, ClientRuntime};
pub(crate) use internal_topics::{create_offsets_topic, create_state_topic};
pub(crate) use observed::observe_clients;
pub(crate) use producer::{begin_transaction, init_transactions};
pub(crate) use registry::Applications;
pub use registry::Received;
pub use settings::ConsumerSettings;
