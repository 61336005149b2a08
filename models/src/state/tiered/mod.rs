//! The state of tiered storage: the local segments of a log, the remote store, its metadata, and the tasks of a replica.

mod manager;
mod metadata;
mod store;

pub use manager::{FetchPosition, RemoteLogManager};
pub use metadata::{Epochs, MetadataCache, RemoteSegment, SegmentId, SegmentState};
pub use store::{RemoteStore, StoredSegment};
