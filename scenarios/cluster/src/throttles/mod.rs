//! The bytes of followers' fetches: the size of a response, replication throttles (KIP-73), and responses that exceed a segment.
//!
//! The world has no bytes. This module delays the fetches that a quota holds back, and supplies the results that depend on sizes
//! to the handlers. A trace records both, so its replay needs no sizes.
//!
//! | module | job |
//! |---|---|
//! | `fetchers` | decides when a fetch is served, and how many batches it gets |
//! | `limits` | reads the settings |
//! | `rate` | measures a rate in Kafka's windows |
//!
//! Differs from Kafka: only timed runs count bytes, and they use the uncompressed size of a batch before compaction.
//! Disks and links have unlimited bandwidth, so only the size limits of a fetch and the replication throttles slow a
//! copy down.

mod fetchers;
mod limits;
mod rate;

pub use fetchers::{Admission, Fetchers};
pub use limits::Sizes;
