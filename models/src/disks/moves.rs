//! Moves a replica to another directory of its broker (rule 20). Kafka: `ReplicaAlterLogDirsThread`.
//!
//! Differs from Kafka: a power loss takes nothing from the `-future` folder of a move. This can hide a shorter copy, which the
//! loss `moved-directory` does not need.

use alloc::vec::Vec;

use sim_core::Since;

use super::DiskSide;
use super::directories::announce_lost;
use crate::Context;
use crate::config::TimeModel;
use crate::message::Command;
use crate::replication::damage::{announce, missing_records};
use crate::rules::AbandonedCopy;
use crate::state::directories::Move;
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::terms::disks::{DirectoryIndex, DiskEffect, LogCommand};
use crate::terms::{Timer, supplied};

/// Copies the next batches. When the copy has caught up, the broker first reports the target, and replaces the log once the
/// controller has accepted that. Kafka: `ReplicaAlterLogDirsThread.maybePromoteFutureReplica`.
pub(crate) fn on_copy(mut at: DiskSide<'_>, cx: &mut Context<'_>) {
    let partition = at.partition;
    at.replica.timers.cancel(Timer::CopyLog(partition));
    let Some(target) = at.online_target().filter(|_| at.replica.role != Role::Offline) else {
        return;
    };
    let (is_accepted, needs_report) = (at.is_assigned_to(target), cx.config().reports_directories(at.me));
    let most = match cx.config().pace {
        // The model has no bytes, so a timed run supplies the number of batches that fit into one read.
        TimeModel::Clock => cx
            .supplied(supplied::FETCH_BATCHES)
            .map_or(usize::MAX, |fitting| fitting as usize),
        TimeModel::Free => usize::from(cx.config().fetch_batches),
    };
    let directories = at.life.directories.as_deref_mut();
    let own = directories
        .and_then(|all| all.moves.get_mut(&partition))
        .expect("a move has this target");
    // The thread retries a damaged batch for ever, as a follower does.
    if !copy_batches(at.log, &mut own.copy, most) {
        return;
    }
    if own.copy.end() < at.log.end() {
        cx.arm(&mut at.replica.timers, Timer::CopyLog(partition), Since::Now);
    } else if needs_report && !(own.is_reported && is_accepted) {
        own.is_reported = true;
        at.report(cx);
        at.resume_move(cx);
    } else {
        at.directories().moves.remove(&partition);
        at.directories().places.insert(partition, target);
        crate::replication::on_move_log(at.side(), cx);
        announce(cx, partition, DiskEffect::Moved(target), Vec::new());
    }
}

/// Appends the next batches of a log to its copy, in the same segments. Returns false if they are damaged.
fn copy_batches(source: &Log, copy: &mut Log, most: usize) -> bool {
    // The source may have been truncated since the last fetch.
    while let Some(last) = copy
        .batches()
        .last()
        .filter(|last| source.batch_covering(last.base) != Some(last))
    {
        if last.end() <= source.start() {
            copy.begin_at(source.start());
        } else {
            copy.truncate(last.base);
        }
    }
    let first_local = source.start().max(source.local_base());
    if copy.batches().is_empty() {
        copy.begin_at(
            source
                .batch_covering(first_local)
                .map_or(first_local, |batch| batch.base),
        );
    }
    let Ok(slice) = source.read_slice(copy.end(), most) else {
        return false;
    };
    let is_in_order = slice
        .batches
        .iter()
        .all(|batch| source.batch_covering(batch.base) == Some(batch));
    if slice.first_invalid.is_some() || !is_in_order || slice.batches.is_empty() && copy.end() < source.end() {
        return false;
    }
    for batch in slice.batches {
        let begins_segment = source.segment_bases().any(|base| base == batch.base);
        let base = batch.base;
        copy.append(batch);
        if begins_segment {
            copy.roll(base);
        }
    }
    copy.set_high_watermark(source.high_watermark());
    copy.flush();
    copy.write_checkpoint();
    true
}

impl DiskSide<'_> {
    /// The target of the replica's move, if it is online.
    fn online_target(&mut self) -> Option<DirectoryIndex> {
        let directories = self.life.directories.as_deref()?;
        let target = directories.moves.get(&self.partition)?.target;
        directories.is_online(target).then_some(target)
    }

    /// Whether the metadata has the replica in this directory.
    fn is_assigned_to(&mut self, index: DirectoryIndex) -> bool {
        let assigned = self.image.0.directory_of(self.partition, self.me);
        assigned.is_some() && self.directories().get(index).is_some_and(|own| own.id == assigned)
    }

    /// Creates the `-future` folder. Kafka: `ReplicaManager.alterReplicaLogDirs`.
    pub(super) fn start_move(&mut self, cx: &mut Context<'_>, target: DirectoryIndex) {
        let (partition, topic) = (self.partition, self.log.topic());
        let Some(directories) = self.life.directories.as_deref_mut().filter(|all| all.is_online(target)) else {
            return;
        };
        directories
            .moves
            .retain(|of, own| *of != partition || own.target == target);
        if directories.place_of(partition) != Some(target) {
            let mut copy = Log::default();
            copy.belong_to(topic);
            directories.moves.entry(partition).or_insert(Move {
                target,
                copy,
                is_reported: false,
            });
            cx.config()
                .note_result(&Command::Log(partition, LogCommand::Move(target)), Ok(()));
        }
        self.report(cx);
        self.resume_move(cx);
    }

    /// Lets the thread go on, unless it waits for the controller.
    pub(super) fn resume_move(&mut self, cx: &mut Context<'_>) {
        let (partition, timer) = (self.partition, Timer::CopyLog(self.partition));
        let Some(target) = self.online_target().filter(|_| !self.replica.has_failed_log) else {
            return;
        };
        let waits = self.directories().moves[&partition].is_reported && !self.is_assigned_to(target);
        if !waits && !self.replica.timers.is_armed(timer) {
            cx.arm(&mut self.replica.timers, timer, Since::Now);
        }
    }

    /// Ends a move at a start, if the metadata already has the target. Kafka assumes that the old directory has failed, and does not
    /// compare the two logs (the finding `moved-directory`). Kafka: `LogManager.recoverAbandonedFutureLogs`.
    pub(super) fn adopt_abandoned_copy(&mut self, cx: &mut Context<'_>) {
        let partition = self.partition;
        let is_loading = self.replica.role == Role::Offline && !self.replica.has_failed_log;
        let Some(target) = self.online_target().filter(|_| is_loading) else {
            return;
        };
        let directories = self.directories();
        let has_log = directories
            .place_of(partition)
            .is_some_and(|place| directories.is_online(place));
        let adopts = self.is_assigned_to(target)
            && match self.image.0.rules(cx.config(), self.me).abandoned_copy() {
                AbandonedCopy::Ignored => false,
                AbandonedCopy::Adopted => true,
                AbandonedCopy::AdoptedWithoutLog => !has_log,
            };
        if !adopts {
            return;
        }
        let copy = self
            .directories()
            .moves
            .remove(&partition)
            .expect("a move has this target")
            .copy;
        self.directories().places.insert(partition, target);
        let before = core::mem::replace(self.log, copy);
        let records = missing_records(&before, self.log);
        match has_log {
            true => announce(cx, partition, DiskEffect::CopyAdopted, records),
            false if records.is_empty() => {}
            false => announce_lost(cx, self, records),
        }
        announce(cx, partition, DiskEffect::Moved(target), Vec::new());
    }
}
