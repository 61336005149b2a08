//! The processes of a cluster, their disks, and the links between them.
//!
//! | module | job |
//! |---|---|
//! | `events` | translates commands to the events of the model |
//! | `disks` | translates the commands for files and log directories to actions |
//! | `faults` | the lasting effects of faults that the model does not store |
//! | `pings` | breaks the connections of ZooKeeper on the cut links of a site |
//! | `migration` | changes modes and the nodes of ZooKeeper in a migration to KRaft |
//! | `upgrade` | restarts a node with another release or mode |
//! | `commands` | executes the commands that start and stop processes, or cut and slow links |

mod commands;
mod disks;
mod events;
mod faults;
mod migration;
pub(crate) mod pings;
mod upgrade;

pub(crate) use commands::{ProcessContext, change_process, change_processes};
pub(crate) use disks::{DEFERRED, disk_steps, ending_owner};
pub(crate) use events::{Process, find_process, is_ending, is_running, process_state};

pub use events::{ProcessState, events_of, link_end};
pub use faults::Processes;
