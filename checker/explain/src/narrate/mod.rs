//! Describes a trace in words: each step, its changes, and where records are committed, acknowledged or lost.
//!
//! | module | job |
//! |---|---|
//! | `replayed` | [`ReplayedTrace`]: the replayed trace with the operations, facts and changed slots of each step |
//! | `sentence` | one sentence per step |
//! | `changes`, `notes`, `disks` | changes of a step; margin notes |
//! | `page` | both in columns: `sim replay --diff` |
//! | `logs` | [`LogsView`]: `sim describe --logs` |

mod changes;
mod coordination;
mod disks;
mod logs;
mod names;
mod notes;
mod page;
mod replayed;
mod sentence;

pub use changes::{Line, Subject, decision, metadata_change, stage};
pub use logs::{LogsView, Mark, PartitionLogs, ReplicaLog};
pub use notes::{Note, notes};
pub use page::{Diff, Entry, Glyphs, Layout, Messages, entry, page};
pub use replayed::{ReplayedTrace, Step, Stuck};
pub use sentence::{sentence, short};

pub(crate) use changes::{in_flight, work};
pub(crate) use names::{Names, is_up, listed, log_of, or_none};
pub(crate) use notes::{holders, promises};
pub(crate) use sentence::partition_state;
