//! The exhaustive search, for worlds of slots and for any [`System`](crate::System).
//!
//! | file | job |
//! |---|---|
//! | `bounds`, `tally`, `report` | bounds, counts and result of a search |
//! | `levels` | the breadth-first loop |
//! | `phases` | the phases of a round on all threads |
//! | `parents` | steps to each state |
//! | `systems` | whole states of a system |
//!
//! In a world of slots, each state carries its moves:
//!
//! | file | job |
//! |---|---|
//! | `source` | interface of the worlds that can be searched |
//! | `moves` | known moves, their outcomes and verdicts |
//! | `learning`, `register` | new ones: each thread asks the world, and then adds them under a lock |
//! | `listing` | the moves of a new state |
//! | `chain`, `chain_buffers` | steps that go first, whose states are not stored |
//! | `memo` | hash table from the values of some slots to a number |
//! | `block`, `level` | states to expand |
//! | `known`, `fingerprints` | set of the known states |
//! | `recent` | cache of fingerprints |
//! | `thread`, `shared` | the work of each phase, and the data of all threads |
//! | `walk` | rounds and memory |
//! | `checkpoint` | a search in a file |
//! | `distributed` | a search of several processes |
//!
//! A *move* is one offer on certain values of all slots that it reads. A successor of a state is the sum of its fingerprint and the
//! gain of a move. Only a new state is created. It inherits the moves of its parent, except those that read a changed slot.
//!
//! The states of a level have an order: that of their parents, then that of the steps. It is the same for any number of threads.

mod block;
mod bounds;
mod chain;
mod chain_buffers;
mod checkpoint;
mod distributed;
mod fingerprints;
mod known;
mod learning;
mod level;
mod levels;
mod listing;
mod memo;
mod moves;
mod parents;
mod phases;
mod recent;
mod register;
mod report;
mod shared;
pub(crate) mod source;
pub mod systems;
pub(crate) mod tally;
mod thread;
pub(crate) mod walk;

pub use bounds::{BfsOptions, Processes, Space};
pub use checkpoint::{Checkpointing, SearchError};
pub use report::{Counted, SearchReport, SearchVerdict};
pub use source::{Change, Marks};
pub use tally::Stopped;

pub use crate::interned::search::search;
