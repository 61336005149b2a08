//! Changes of a whole log directory. Each has one step for the broker, and then one for each of its replicas.

use sim_core::Since;

use super::DiskSide;
use crate::Context;
use crate::broker::{LifeSide, report_directories, report_log_dir_event};
use crate::config::Config;
use crate::fact::{Fact, Stored};
use crate::replication::damage::{announce, missing_records, misstated_records};
use crate::state::broker::Life;
use crate::state::directories::{Backup, Condition, LogDirectories, LogDirectory};
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::terms::disks::{BackupId, CheckpointFile, DirectoryChange, DirectoryIndex, DiskEffect};
use crate::terms::ids::{BrokerId, Offset};
use crate::terms::{Disk, Timer};

/// Whether a change has no effect on a broker in this state.
fn is_ignored(life: &Life, index: DirectoryIndex, change: DirectoryChange) -> bool {
    let Some(directories) = &life.directories else {
        return true;
    };
    let Some(directory) = directories.get(index) else {
        return true;
    };
    match change {
        DirectoryChange::Add => life.is_up(),
        DirectoryChange::Drop => {
            life.is_up() || !directories.iter().any(|(at, own)| at != index && own.is_configured())
        }
        _ if !directory.is_configured() => true,
        DirectoryChange::Restore(backup) => life.is_up() || !directories.backups.contains_key(&backup),
        DirectoryChange::Replace => life.is_up(),
        DirectoryChange::RemoveCheckpoint(_) | DirectoryChange::SpoilCheckpoint(_) => {
            life.is_up() && directory.is_online()
        }
        DirectoryChange::Fail | DirectoryChange::Repair | DirectoryChange::Fill | DirectoryChange::Free => false,
        DirectoryChange::Empty | DirectoryChange::Format | DirectoryChange::Save(_) => false,
        DirectoryChange::RemoveMarker => false,
    }
}

/// Changes a directory. A running broker stops using one that fails, is full or is emptied (rule 16).
///
/// Differs from Kafka: a broker notices a failed or full directory at once. Kafka notices it at its next write, which is a
/// checkpoint within 5 seconds. This can hide a batch that is written in part, and otherwise equals a later fault.
pub(crate) fn on_directory_change(
    at: LifeSide<'_>,
    cx: &mut Context<'_>,
    index: DirectoryIndex,
    change: DirectoryChange,
) {
    at.life.directories_mut(cx.config().disks.directories);
    if is_ignored(at.life, index, change) {
        return;
    }
    if change == DirectoryChange::Repair && at.life.disk == Disk::Failed {
        at.life.disk = Disk::Healthy;
    }
    let is_up = at.life.is_up();
    let directories = at.life.directories_mut(cx.config().disks.directories);
    apply(directories, index, change);
    directories.would_fail_again = false;
    let breaks_writes = matches!(
        change,
        DirectoryChange::Fail | DirectoryChange::Fill | DirectoryChange::Empty
    );
    if !is_up || !breaks_writes || !directories.is_online(index) {
        return;
    }
    directories.all[usize::from(index.0)].is_offline = true;
    directories.are_reported = false;
    if must_halt(cx.config(), at.me, directories) {
        directories.all.iter_mut().for_each(|own| own.is_offline = true);
        cx.arm(&mut at.life.timers, Timer::Halt, Since::Now);
    } else {
        // Kafka sends its next heartbeat at once. Kafka: `BrokerLifecycleManager.propagateDirectoryFailure`.
        report_directories(at.life, cx, at.me);
        report_log_dir_event(at.life, cx, at.me);
    }
}

/// Whether a broker halts with these directories: the last one is offline, or the one with the metadata log.
///
/// Differs from Kafka: a broker halts when any of its log directories fails in 1.0, which has the rules of 0.11, and in all
/// phases of a migration. Kafka goes on with the others from 1.0 on (KIP-112), unless the broker has the migration enabled.
pub(super) fn must_halt(config: &Config, id: BrokerId, directories: &LogDirectories) -> bool {
    let mut configured = directories.all.iter().filter(|own| own.is_configured());
    let holds_metadata = !config.disks.has_metadata_directory && !config.has_zookeeper();
    directories.has_offline()
        && (!config.reports_directories(id) && !config.has_log_dir_events(id)
            || !directories.all.iter().any(LogDirectory::is_online)
            || holds_metadata && configured.next().is_some_and(|first| first.is_offline))
}

fn apply(directories: &mut LogDirectories, index: DirectoryIndex, change: DirectoryChange) {
    let mut directory = directories.all[usize::from(index.0)].clone();
    let is_offline = directory.is_offline;
    match change {
        DirectoryChange::Fail => directory.condition = Condition::Failed,
        DirectoryChange::Repair => directory.condition = Condition::Working,
        DirectoryChange::Fill => directory.is_full = true,
        DirectoryChange::Free => directory.is_full = false,
        DirectoryChange::Empty => directory = LogDirectory::new(None),
        DirectoryChange::Add if directory.is_configured() => {}
        DirectoryChange::Add => directory = LogDirectory::new(None),
        DirectoryChange::Format if directory.id.is_some() => {}
        DirectoryChange::Format => directory.id = Some(directories.next_id()),
        DirectoryChange::Replace => directory = LogDirectory::new(Some(directories.next_id())),
        DirectoryChange::Drop => {
            directory = LogDirectory::new(None);
            directory.condition = Condition::Dropped;
            directories.has_dropped = true;
        }
        DirectoryChange::Save(id) => {
            let backup = Backup {
                source: index,
                directory: directory.clone(),
                logs: Default::default(),
                is_used: false,
            };
            directories.backups.insert(id, backup);
        }
        DirectoryChange::Restore(id) => {
            let backup = directories.backups.get_mut(&id).expect("an unknown copy is ignored");
            backup.is_used = true;
            directory = backup.directory.clone();
            (directory.condition, directory.is_full) = (Condition::Working, false);
        }
        DirectoryChange::RemoveCheckpoint(file) => {
            directory.malformed.remove(&file);
            directory.missing.insert(file);
        }
        DirectoryChange::SpoilCheckpoint(file) => {
            directory.missing.remove(&file);
            directory.malformed.insert(file);
        }
        DirectoryChange::RemoveMarker => directory.marker = None,
    }
    // Only a start brings a directory online.
    directory.is_offline = is_offline;
    directories.all[usize::from(index.0)] = directory;
}

/// Applies the change of a directory to one replica.
pub(crate) fn on_directory_change_at_replica(
    mut at: DiskSide<'_>,
    cx: &mut Context<'_>,
    index: DirectoryIndex,
    change: DirectoryChange,
) {
    let partition = at.partition;
    let place = at.directories().place_of(partition);
    let is_offline = place.is_some_and(|place| !at.directories().is_online(place));
    if is_offline && at.replica.role != Role::Offline {
        at.side().take_offline(cx);
    }
    if is_ignored(at.life, index, change) {
        return;
    }
    match change {
        DirectoryChange::Empty | DirectoryChange::Replace | DirectoryChange::Drop => {
            at.replace_folders(cx, index, None)
        }
        DirectoryChange::Restore(id) => {
            let saved = at.directories().backups[&id].logs.get(&partition).cloned();
            at.replace_folders(cx, index, saved);
        }
        _ if place != Some(index) => {}
        DirectoryChange::Save(id) => at.save(id),
        DirectoryChange::RemoveCheckpoint(file) => at.lose_checkpoint(cx, file),
        DirectoryChange::Fail | DirectoryChange::Repair | DirectoryChange::Fill | DirectoryChange::Free => {}
        DirectoryChange::Format | DirectoryChange::Add | DirectoryChange::SpoilCheckpoint(_) => {}
        DirectoryChange::RemoveMarker => {}
    }
}

impl DiskSide<'_> {
    /// Removes all folders of the partition from a directory, and puts the folder of a copy there.
    fn replace_folders(&mut self, cx: &mut Context<'_>, index: DirectoryIndex, saved: Option<Log>) {
        let partition = self.partition;
        let directories = self.directories();
        directories
            .moves
            .retain(|of, own| (*of, own.target) != (partition, index));
        directories
            .strays
            .retain(|of, (place, _)| (*of, *place) != (partition, index));
        // Differs from Kafka: a restored directory does not bring back a replica that has moved to another one since. Kafka
        // refuses to start with two folders of one partition, so this hides only that refusal.
        let place = directories.place_of(partition);
        if place.map_or(saved.is_none(), |place| place != index) {
            return;
        }
        directories.places.remove(&partition);
        if saved.is_some() && directories.all.len() > 1 {
            directories.places.insert(partition, index);
        }
        let before = core::mem::replace(self.log, saved.unwrap_or_default());
        announce_lost(cx, self, missing_records(&before, self.log));
    }

    fn save(&mut self, id: BackupId) {
        let (partition, mut copy) = (self.partition, self.log.clone());
        if self.replica.role != Role::Offline {
            copy.forget_memory();
        }
        let backup = self.directories().backups.get_mut(&id);
        backup
            .expect("the step before has begun the copy")
            .logs
            .insert(partition, copy.on_disk());
    }

    fn lose_checkpoint(&mut self, cx: &mut Context<'_>, file: CheckpointFile) {
        let before = self.log.clone();
        self.log.overwrite_checkpoint(file, Offset::ZERO);
        if *self.log != before {
            let records = misstated_records(&before, self.log, file);
            announce(cx, self.partition, DiskEffect::CheckpointLost(file), records);
        }
    }
}

/// Reports to the checker that a fault which Kafka is meant to notice has destroyed these records.
pub(super) fn announce_lost(cx: &mut Context<'_>, at: &DiskSide<'_>, records: alloc::vec::Vec<Stored>) {
    cx.announce(Fact::Lost {
        partition: at.partition,
        from: records.first().map_or(at.log.end(), |first| first.offset),
        records: records.into(),
    });
}
