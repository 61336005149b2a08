//! Reads the files of a real Kafka cluster, and judges its history by the rules of the model.
//!
//! [`History::read`] takes files and folders in any mixture. [`Answer::of`] says which partitions are in trouble, what to
//! do, and which records are lost.
//!
//! ```no_run
//! use autopsy::{Answer, History, Options};
//!
//! let history = History::read(&["incident".into()], &Options::default())?;
//! print!("{}", Answer::of(&history).text(20));
//! # Ok::<(), autopsy::Error>(())
//! ```
//!
//! Each layer imports only layers above it in this table.
//!
//! | layer | content |
//! |---|---|
//! | `time`, [`record`], `bounded`, `release` | clock times, metadata records, bounded lists, the rules of a release |
//! | `file_kind`, `fact` | the kinds of files; a value with its ground: seen, bounded or unknown |
//! | `stored_log` | the intact batches in the segments of a replica |
//! | `evidence` | observations of replicas and processes in logs and checkpoints |
//! | `judge` | compares one change of a partition with the decisions of the model's controller |
//! | `history` | brokers and partitions over time, from the metadata log or else from the other files |
//! | `read` | one reader for each kind of file |
//! | `offsets` | the ends of logs, their comparison, and the records that are gone |
//! | `answer` | the answer as data and as text, with the steps that were played on the model's controller |
//! | [`watch`], [`metrics`], [`world`] | a growing log, Prometheus metrics, the incident as a scenario |

mod answer;
mod bounded;
mod evidence;
mod fact;
mod file_kind;
mod history;
mod judge;
pub mod metrics;
mod offsets;
mod read;
pub mod record;
mod release;
mod stored_log;
mod time;
pub mod watch;
pub mod world;

pub use answer::{
    Answer, Decision, Election, LostRecords, Node, NodeState, Quorum, QuorumState, Restart, StoryLine, Trouble, Verdict,
};
pub use fact::Basis;
pub use history::History;
pub use offsets::{Cause, Certainty};
pub use read::{DecodedBatch, Error, Options, contradiction, decode_batches, decode_record, is_history};
pub use time::Time;
