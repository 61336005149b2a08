//! Checks client histories: what producers sent and received, and what consumers read. The check sees only what clients
//! see. It is a second oracle beside the state properties, after the Kafka workload of Jepsen (entry 70 of the
//! catalogue).
//!
//! | module | job |
//! |---|---|
//! | `gather` | extracts the history from a replayed trace |
//! | `judge` | finds the anomalies in a history |

mod events;
mod gather;
mod judge;

pub use events::{Anomaly, ClientEvent, Kind, What};
pub use gather::history_of;
pub use judge::judge;
