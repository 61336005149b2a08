//! The processes of a cluster, their disks, and the links between them.
//!
//! | module | job |
//! |---|---|
//! | `events` | translates commands to the events of the model |
//! | `disks` | translates the commands for files and log directories to actions |
//! | `programs`, `entries` | run `rm`, `dd` and their like on the files that a path means |
//! | `faults` | the lasting effects of faults that the model does not store |
//! | `pings` | breaks the connections of ZooKeeper on the cut links of a site |
//! | `power` | lets the connections of clients to a machine without power hang |
//! | `migration` | changes modes and the nodes of ZooKeeper in a migration to KRaft |
//! | `upgrade` | restarts a node with another release or mode |
//! | `commands` | executes the commands that start and stop processes, or cut and slow links |

mod commands;
mod context;
mod disks;
mod entries;
mod events;
mod faults;
mod migration;
pub(crate) mod pings;
mod power;
mod programs;
mod upgrade;

pub(crate) use commands::{change_process, change_processes};
pub(crate) use context::ProcessContext;
pub(crate) use disks::{DEFERRED, directories_of, disk_steps, ending_owner};
pub(crate) use events::{Process, find_process, is_ending, is_running, process_state};
pub(crate) use power::HangingConnections;
pub(crate) use programs::disk_space;

pub use events::{ProcessState, events_of, link_end, slow_link_sentence};
pub use faults::Processes;
pub(crate) use faults::slow_messages;
