//! Dispatches the steps of files and log directories.

use super::unhandled::unexpected;
use crate::Stage;
use crate::broker::LifeSide;
use crate::disks::{self, DiskSide};
use crate::terms::Local;
use crate::terms::ids::{BrokerId, Node};

#[inline(never)]
pub(super) fn local(me: BrokerId, local: Local, stage: &mut Stage<'_>) {
    match local {
        Local::FileFault(partition, fault) => {
            stage.run::<DiskSide>((me, partition), |at, cx| disks::on_file_fault(at, cx, fault));
        }
        Local::Directory(index, change) => {
            stage.run::<LifeSide>((me,), |at, cx| disks::on_directory_change(at, cx, index, change));
        }
        Local::DirectoryAtReplica(partition, index, change) => stage.run::<DiskSide>((me, partition), |at, cx| {
            disks::on_directory_change_at_replica(at, cx, index, change);
        }),
        Local::OpenDirectories => stage.run::<LifeSide>((me,), disks::on_open),
        Local::LoadLog(partition) => stage.run::<DiskSide>((me, partition), disks::on_load),
        Local::LogsLoaded => stage.run::<LifeSide>((me,), disks::on_loaded),
        Local::PlaceLog(partition) => stage.run::<DiskSide>((me, partition), disks::on_place),
        other => unexpected(Node::Broker(me), &other),
    }
}
