//! Drives real Kafka. Only this crate needs a JDK, and only when it runs.
//!
//! | module | job |
//! |---|---|
//! | [`kafka`] | finds or fetches the jars of a release, and compiles Java sources against them |

mod error;
pub mod kafka;

pub use error::Error;
pub use kafka::Kafka;
