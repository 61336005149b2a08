//! Describes a trace in words: each step, its changes, and where records are committed, acknowledged or lost.
//!
//! | module | job |
//! |---|---|
//! | `tale` | [`Tale`]: the replayed trace with the operations, facts and changed slots of each step |
//! | `sentence` | one sentence per step |
//! | `changes`, `notes` | changes of a step; margin notes |
//! | `page` | both in columns: `sim replay --diff` |
//! | `logs` | [`LogsView`]: `sim describe --logs` |

mod changes;
pub(crate) mod coordination;
mod logs;
mod names;
mod notes;
mod page;
mod sentence;
mod tale;

pub use changes::{Line, Subject, changes, decision, decisions, messages, metadata_change, stage};
pub use logs::{LogsView, Mark, PartitionLogs, ReplicaLog};
pub use notes::{Note, notes};
pub use page::{Diff, Entry, Glyphs, Layout, Messages, entry, page, violated};
pub use sentence::{sentence, short};
#[allow(deprecated)]
#[doc(hidden)]
pub use tale::Change;
pub use tale::{SlotChange, Step, Stuck, Tale};

pub(crate) use changes::in_flight;
pub(crate) use names::{Names, is_up, joined, listed, log_of, or_none};
pub(crate) use notes::{holders, promises};
pub(crate) use sentence::partition_state;
