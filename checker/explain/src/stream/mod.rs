//! A run as a stream of steps: what each one has changed, sent and announced, as values with Kafka's names.
//!
//! Clusters under virtual time and replayed traces give the same stream. The viewer draws it, and `sim replay` prints it as JSON.
//! The tests are those of the viewer, in `page`.
//!
//! | module | job |
//! |---|---|
//! | `recorder` | follows the actions of a world |
//! | `observer` | the same values for one state or step at a time, for a search |
//! | `states`, `flights`, `facts` | find the changes, the messages and the facts of an action |
//! | `quorum`, `tiers`, `versions`, `disks` | the states that only a quorum, tiered storage, an upgrade, a migration or a faulty disk has |
//! | `api_names` | the name and the main fields of a message in a release |
//! | `scope` | the recorded partitions, and the names of nodes and records |
//! | `step` | the values of a stream |
//! | [`availability`] | whether a partition takes writes, and whether the control plane has a majority |

mod api_names;
pub mod availability;
mod disks;
mod facts;
mod flights;
mod observer;
mod quorum;
mod recorder;
mod scope;
mod states;
mod step;
mod tiers;
mod versions;

pub use api_names::API_NAMES;
pub use observer::{History, Observed, Packet, View};
pub use quorum::{QuorumReplica, QuorumRole};
pub use recorder::{Clock, Recorder, Selection};
pub use step::{
    Cause, Change, ControlPlane, Decision, Directories, Fact, Field, LocalTier, Log, Member, Message, MessageId, Party,
    Program, Record, RemoteTier, State, Step, Stream, Timer, TimerKind, Versions,
};
