//! Names of the values that a driver with a clock supplies to handlers, because the world has no bytes, directories or seed.

/// The number of batches that fit into the response to a follower's fetch.
pub const FETCH_BATCHES: &str = "batches that fit into the fetch";

/// Supplied if the records of a fetch response have more bytes than the follower's `segment.bytes`.
pub const LARGER_THAN_SEGMENT: &str = "the response is larger than a segment";

/// Supplied if the first batch of a fetch response has more bytes than `replica.fetch.max.bytes`.
pub const LARGER_THAN_FETCH: &str = "the first batch is larger than the fetch";

/// Supplied if the leader's replica has moved to another log directory.
pub const LEADER_MOVED: &str = "the leader has moved to another directory";

/// The seed of the random choices with which a controller places new partitions.
pub const PLACEMENT: &str = "the seed of a placement";

/// Supplied if the driver times the sessions that a new controller starts for fenced brokers.
pub const FENCED_SESSIONS: &str = "fenced brokers get sessions";
