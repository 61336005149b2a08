//! Reads a running Kafka cluster with requests that change nothing.
//!
//! A [`Snapshot`] has the texts that Kafka's own tools would print, so that a live cluster and pasted output go through the
//! same readers. Each part that the cluster refuses, or does not send in time, is a [`Gap`].
//!
//! ```no_run
//! let snapshot = sim_live::read("localhost:9092", &sim_live::ClientConfig::default())?;
//! snapshot.texts().iter().for_each(|(name, text)| println!("# {name}\n{text}"));
//! snapshot.gaps.iter().for_each(|gap| println!("{gap}"));
//! # Ok::<(), sim_live::Error>(())
//! ```
//!
//! | module | job |
//! |---|---|
//! | `config`, `jaas`, `stores`, `tls` | the properties file of a client, and the keys and certificates that it names |
//! | `connection`, `sasl`, `client` | requests with a deadline, the list of allowed requests, and the login |
//! | `brokers`, `quorum`, `settings`, `topics` | one file for the output of each tool |
//! | `visibility` | the proof that no topic is hidden from the user |
//! | `survey`, `snapshot` | the order of the requests, and their result |

mod brokers;
mod client;
mod config;
mod connection;
mod error;
mod jaas;
mod quorum;
mod sasl;
mod settings;
mod snapshot;
mod stores;
mod survey;
mod tls;
mod topics;
mod visibility;

pub use config::ClientConfig;
pub use connection::{ALLOWED_CHECKS, ALLOWED_REQUESTS};
pub use error::Error;
pub use snapshot::{Gap, Part, Snapshot};
pub use survey::read;
