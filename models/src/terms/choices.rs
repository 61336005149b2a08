//! Names of the random choices that a driver answers or reads itself.

/// The number of a log's last batches that a power loss destroys.
pub const UNFLUSHED_BATCHES_LOST: &str = "unflushed batches lost";

/// The same for the entries of a metadata log.
pub const ENTRIES_LOST: &str = "entries lost";

/// The same for the transactions of a ZooKeeper server.
pub const TRANSACTIONS_LOST: &str = "transactions lost";

/// Whether a broker ends before it has written its latest high watermark.
pub const OLD_CHECKPOINT: &str = "high watermark on disk is old";

/// The position of the broker to which a client sends its `Metadata` request.
pub const METADATA_BROKER: &str = "broker that is asked for metadata";
