//! Handlers of a broker's disks: faults of files and directories, the start after them, and the places of replicas. Kafka:
//! `LogManager`, `LogDirFailureChannel`, `AssignmentsManager`, `ReplicaAlterLogDirsThread`.
//!
//! The numbers of rules refer to `docs/disks.md`. A broker with one directory that never had a fault runs none of these handlers.

mod directories;
mod files;
mod moves;
mod placement;
mod start;

use crate::replication::PartitionSide;
use crate::state::broker::{Image, Life};
use crate::state::directories::LogDirectories;
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, Partition};
pub(crate) use directories::{on_directory_change, on_directory_change_at_replica};
pub(crate) use files::{on_file_fault, on_log_command};
pub(crate) use moves::on_copy;
pub(crate) use placement::on_place;
pub(crate) use start::{on_load, on_loaded, on_open};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A partition on one broker, with the log directories of that broker.
    pub struct DiskSide(me: BrokerId, partition: Partition) {
        life: write Life(me),
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
    }
}

impl DiskSide<'_> {
    fn side(&mut self) -> PartitionSide<'_> {
        PartitionSide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
        }
    }

    /// The directories, for a step that follows another one which has created them.
    fn directories(&mut self) -> &mut LogDirectories {
        let directories = self.life.directories.as_deref_mut();
        directories.expect("an earlier step has created the directories")
    }
}
