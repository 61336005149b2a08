//! Builds the disks of the brokers from the settings of the scenario.

use models::config::{Config, Disks};
use models::message::Command;
use models::terms::disks::{DirectoryIndex, LogCommand};
use sim_tools::ids::PartitionIndex;

use super::topics;
use crate::scenario::schema::Scenario;

/// Returns the number of log directories, and whether the metadata log is in none of them.
pub(super) fn of(scenario: &Scenario) -> Disks {
    let paths = scenario.log_dirs();
    let metadata_path = scenario.settings.get("metadata.log.dir").map(ToString::to_string);
    Disks {
        directories: u8::try_from(paths.len().max(1)).unwrap_or(u8::MAX),
        has_metadata_directory: metadata_path.is_some_and(|path| !paths.iter().any(|dir| dir == path.trim())),
    }
}

/// Returns the command that moves a replica to the directory with this number, from 1.
pub(super) fn moves(config: &Config, topic: &str, partition: PartitionIndex, directory: u8) -> Vec<Command> {
    let target = LogCommand::Move(DirectoryIndex(directory.saturating_sub(1)));
    let partitions = topics::partitions(config, topic, Some(partition)).into_iter();
    partitions.map(|partition| Command::Log(partition, target)).collect()
}
