//! A simulated Kafka cluster that real clients connect to, and that loses power on command.
//!
//! ```
//! let cluster = wire::Cluster::start_with(wire::Options { speed: 50, ..Default::default() })?;
//! assert!(cluster.bootstrap().starts_with("127.0.0.1:")); // `bootstrap.servers` of any client
//!
//! cluster.run("kafka-topics --create --topic orders --replica-assignment 1:2:3")?;
//! cluster.run("docker kill kafka1")?;
//! cluster.wait_until("orders-0 has another leader")?;
//! assert_eq!(cluster.status()?.partitions[0].leader, Some(2));
//! assert!(cluster.lost()?.is_empty());
//! # Ok::<(), wire::Error>(())
//! ```
//!
//! One thread owns the simulation. The handlers in `models` decide each response; this crate converts messages, keeps the bytes of
//! records, and ties virtual time to the wall clock. The cluster's side of a [`Session`] can be repeated. The side of its clients
//! cannot, because they have their own clocks.
//!
//! | module | job |
//! |---|---|
//! | `trial` | runs a user's program under aimed faults, for `sim test` |
//! | [`judge`] | judges the clients by their history and the final logs |
//! | `cluster`, `options` | starts a server, and ends it with a test |
//! | `control`, `plan`, `arguments` | commands, conditions, plans and random faults |
//! | `status`, `timeline` | the state in plain data |
//! | `server`, `clock`, `memory`, `log_queue` | the thread that owns the simulation |
//! | `net`, `network`, `listeners`, `connection` | ports, faults of links, advertised addresses, and the progress of a request |
//! | `api`, `decode`, `fetch_sessions` | one file for each family of requests, and a table with the components that each request uses |
//! | `components` | lists the state of one cluster, which the modules below own |
//! | `coordinators`, `subscriptions` | finds the coordinators, which the simulated cluster runs |
//! | `observer`, `processes`, `evidence` | the history of the clients, their processes, and the final logs for the judges |
//! | `replicas`, `admin` | reads and appends batches; changes topics and settings |
//! | `store`, `batch`, `compression`, `validation`, `offsets_topic` | the state beside the model, such as the bytes of records |
//! | `simulation`, `pending` | the simulated cluster, and the requests in flight to it |
//! | `input`, `recorder`, `session` | the inputs of the simulated cluster, their file, and their replay |

mod admin;
mod api;
mod arguments;
mod batch;
mod clock;
mod cluster;
mod components;
mod compression;
mod connection;
mod control;
mod coordinators;
mod decode;
mod evidence;
mod fetch_sessions;
mod input;
pub mod judge;
mod listeners;
mod log_queue;
mod memory;
mod net;
mod network;
mod observer;
mod offsets_topic;
mod options;
mod pending;
mod plan;
mod processes;
mod recorder;
mod replicas;
mod server;
mod session;
mod simulation;
mod status;
mod store;
mod subscriptions;
mod timeline;
// Only `sim test` runs trials, so this module is no part of the API.
#[doc(hidden)]
pub mod trial;
mod validation;

use std::fmt;

pub use cluster::Cluster;
#[doc(hidden)]
pub use decode::decode;
pub use listeners::Listener;
pub use network::{Aim, Release};
use observer::Traffic;
pub use options::Options;
pub use plan::Plan;
pub use session::{Excerpt, Extent, Purpose, Session, SessionResult, Window};
pub use sim_cluster::losses::{Loss, LostRecord};
pub use status::{BrokerStatus, GroupStatus, PartitionStatus, Status};

/// The reason why a cluster does not start, or a command fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error(pub String);

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

#[cfg(test)]
#[path = "../../scenarios/tests/needs.rs"]
mod needs;
