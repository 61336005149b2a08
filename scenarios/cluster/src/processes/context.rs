//! The access to a cluster that the commands for processes, disks and links need.

use models::terms::ids::Node;
use sim_core::Span;

use super::faults::Processes;
use crate::driver::Driver;
use crate::files::LogManager;

/// The access that these commands need.
pub(crate) trait ProcessContext<'c>: Driver<'c> {
    fn processes_mut(&mut self) -> &mut Processes;

    /// Returns the files of the brokers with their sizes.
    fn log_files(&mut self) -> LogManager<'_, 'c>;

    /// Adds latency to the messages between two nodes. Zero makes the link as fast as before.
    fn slow_link(&mut self, one: Node, other: Node, by: Span);

    /// Breaks the connections of ZooKeeper that are cut after this delay.
    fn schedule_ping_check(&mut self, delay: Span);
}
