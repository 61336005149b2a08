//! The start of a broker with [`LogDirectories`]: it opens them, loads each log, and then goes on or halts. Kafka:
//! `LogManager.loadLogs`.
//!
//! Differs from Kafka: a broker whose disk has had a fault checks its files before it registers, so a start that fails does not
//! register. Kafka does both at the same time. The marker is gone in both, so the next registration counts as unclean, but this
//! can hide a run that needs the broker to leave the ELR earlier.

use sim_core::Since;

use super::DiskSide;
use super::directories::must_halt;
use crate::Context;
use crate::broker::LifeSide;
use crate::config::MessageFormat;
use crate::replication::damage::{announce, missing_records};
use crate::rules::RecoveryErrors;
use crate::state::directories::{Condition, LogDirectories};
use crate::state::log::{FailedSnapshot, LoadFailure, Startup, TextFile};
use crate::terms::Timer;
use crate::terms::disks::{DirectoryIndex, DiskEffect};
use crate::terms::ids::BrokerEpoch;

/// Finds out which directories can be used, and whether the last shutdown was clean.
pub(crate) fn on_open(at: LifeSide<'_>, cx: &mut Context<'_>) {
    let config = cx.config();
    let directories = at.life.directories_mut(config.disks.directories);
    for index in 0..directories.all.len() {
        // With ZooKeeper, a broker formats an empty directory itself.
        if directories.all[index].id.is_none() && directories.all[index].is_configured() && config.has_zookeeper() {
            directories.all[index].id = Some(directories.next_id());
        }
        let directory = &mut directories.all[index];
        directory.is_offline = directory.condition == Condition::Failed;
    }
    let is_unformatted = directories.all.iter().any(|own| own.is_online() && own.id.is_none());
    // Such a process ends before it has touched a marker. Kafka: `MetaPropertiesEnsemble.verify`.
    if is_unformatted || must_halt(config, at.me, directories) {
        directories.all.iter_mut().for_each(|own| own.is_offline = true);
    }
    let is_trusted = !directories.has_dropped || !config.rules(at.me).dropped_directory_unclean().is_on();
    let marker = common_marker(directories).filter(|_| is_trusted);
    let only_id = directories.all[0].id.filter(|_| directories.all.len() == 1);
    at.life.clean_marker = marker;
    at.life.directory = only_id.unwrap_or(at.life.directory);
}

/// The broker epoch in the markers, if each configured directory is online and has the same (rule 15). Kafka:
/// `LogManager.readBrokerEpochFromCleanShutdownFiles`.
fn common_marker(directories: &LogDirectories) -> Option<BrokerEpoch> {
    let configured = directories.all.iter().filter(|own| own.is_configured());
    let mut markers = configured.map(|own| own.marker.filter(|_| !own.is_offline));
    let first = markers.next()??;
    markers.all(|marker| marker == Some(first)).then_some(first)
}

/// Loads the log of one replica, if its directory is online.
pub(crate) fn on_load(mut at: DiskSide<'_>, cx: &mut Context<'_>) {
    let (partition, rules) = (at.partition, cx.config().rules(at.me));
    let directories = at.directories();
    let Some(index) = directories
        .place_of(partition)
        .filter(|index| directories.is_online(*index))
    else {
        return;
    };
    let directory = &directories.all[usize::from(index.0)];
    let needs_space = directory.is_full && directory.marker.is_none();
    let on_full_disk = match needs_space.then(|| rules.recovery_errors()) {
        Some(RecoveryErrors::MarkClean) => return,
        Some(RecoveryErrors::EmptySegment) => Some(FailedSnapshot::EmptiesSegment),
        Some(RecoveryErrors::FailDirectory) => Some(FailedSnapshot::FailsDirectory),
        None => None,
    };
    let startup = Startup {
        has_marker: directory.marker.is_some(),
        on_full_disk,
        has_epochs: cx.config().topic_of(partition).format == MessageFormat::WithEpochs,
    };
    let is_stray = matches!(at.log.topic_id_file(), TextFile::Missing | TextFile::Foreign);
    let before = at.log.clone();
    match at.log.load_after_fault(startup) {
        Ok(effect) => {
            let records = missing_records(&before, at.log);
            if let Some(effect) = effect.filter(|_| *at.log != before) {
                announce(cx, partition, effect, records);
            }
            // The freed space would save the next log, and `on_loaded` takes the directory offline anyway.
            if effect == Some(DiskEffect::EmptiedOnFullDisk) {
                at.fail_directory(index);
            }
            // Earlier releases, and those with ZooKeeper, write the file again.
            if is_stray && rules.directories().is_on() {
                at.set_aside(cx, index);
            }
        }
        Err(LoadFailure::Directory) => at.fail_directory(index),
        Err(LoadFailure::Process) => {
            for (index, _) in at.directories().clone().iter() {
                at.fail_directory(index);
            }
        }
    }
}

impl DiskSide<'_> {
    /// Takes a directory offline whose marker the start has already deleted (rule 7).
    fn fail_directory(&mut self, index: DirectoryIndex) {
        if let Some(directory) = self.directories().get_mut(index).filter(|own| own.is_online()) {
            (directory.is_offline, directory.marker) = (true, None);
        }
    }

    /// Renames a folder that belongs to no known topic, so that the replica begins empty (rule 13). Kafka: `LogManager.loadLog`.
    fn set_aside(&mut self, cx: &mut Context<'_>, index: DirectoryIndex) {
        let (partition, stray) = (self.partition, core::mem::take(self.log));
        announce(cx, partition, DiskEffect::SetAside, missing_records(&stray, self.log));
        self.directories().strays.insert(partition, (index, stray));
    }
}

/// Deletes the markers, and takes the directories offline in which the first checkpoint fails. Arms the end of the process if
/// the broker cannot go on.
///
/// Differs from Kafka: a directory that is full at a start goes offline even if the recovery has freed the space of a segment.
/// Kafka uses that space until it is full again, which happens as soon as it has fetched the same records.
pub(crate) fn on_loaded(at: LifeSide<'_>, cx: &mut Context<'_>) {
    let (config, epoch) = (cx.config(), at.life.epoch);
    let directories = at.life.directories_mut(config.disks.directories);
    for directory in directories.all.iter_mut().filter(|own| own.is_online()) {
        // The exception of the recovery leads to an orderly shutdown, which writes the marker (KAFKA-13773).
        let is_marked_clean = directory.is_full
            && directory.marker.is_none()
            && config.rules(at.me).recovery_errors() == RecoveryErrors::MarkClean;
        directory.marker = is_marked_clean.then_some(epoch);
        directory.is_offline = directory.is_full || !directory.malformed.is_empty();
        if !directory.is_offline {
            directory.missing.clear();
        }
    }
    if must_halt(config, at.me, directories) {
        directories.all.iter_mut().for_each(|own| own.is_offline = true);
        directories.would_fail_again = true;
        at.life.clean_marker = None;
        cx.arm(&mut at.life.timers, Timer::Halt, Since::Now);
    } else {
        directories.has_dropped = false;
    }
}
