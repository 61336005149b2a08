//! What damaged files mean to replication: the responses of a leader, the wait for an offline follower, and the facts for the checker.

use alloc::boxed::Box;
use alloc::vec::Vec;

use sim_core::Since;

use super::PartitionSide;
use crate::Context;
use crate::config::TimeModel;
use crate::fact::{DiskFact, Fact, Stored};
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::terms::disks::{CheckpointFile, Damage, DiskEffect, FileFault, Position};
use crate::terms::ids::{Offset, Partition};
use crate::terms::{Batch, Moment, Timer};

/// Returns the records of a log from its start offset on that fit a condition.
fn records_where(log: &Log, fits: impl Fn(&Stored) -> bool) -> Vec<Stored> {
    let records = log.records(log.start(), log.end());
    let stored = records.map(|(offset, record, epoch)| Stored { offset, record, epoch });
    stored.filter(fits).collect()
}

/// Returns the records that a reader could get from the first log, but not from the second.
pub(crate) fn missing_records(before: &Log, after: &Log) -> Vec<Stored> {
    records_where(before, |stored| {
        let has =
            |log: &Log| stored.offset >= log.start() && log.at(stored.offset) == Some((stored.record, stored.epoch));
        has(before) && !has(after)
    })
}

/// Returns true if a stale index has failed the append of these batches, which are in the file all the same (rule 10).
#[inline]
pub(super) fn fails_to_index(log: &mut Log, cx: &Context<'_>, partition: Partition, batches: &[Batch]) -> bool {
    log.has_irregular_files() && log.fails_to_index(batches, cx.config().topic_of(partition).format)
}

/// Reports to the checker what has happened to the files of a replica, and which records that concerns.
pub(crate) fn announce(cx: &mut Context<'_>, partition: Partition, effect: DiskEffect, records: Vec<Stored>) {
    cx.announce(Fact::Disk(partition, Box::new(DiskFact { effect, records })));
}

/// Returns the records whose entry in a checkpoint file a fault has changed.
pub(crate) fn misstated_records(before: &Log, after: &Log, file: CheckpointFile) -> Vec<Stored> {
    match file {
        // A follower without leader epochs truncates to its high watermark, and any replica serves records up to it.
        CheckpointFile::HighWatermarks => {
            let (old, new) = (before.checkpoint(), after.checkpoint());
            records_where(before, |stored| (old.min(new)..old.max(new)).contains(&stored.offset))
        }
        CheckpointFile::RecoveryPoints | CheckpointFile::LogStartOffsets => missing_records(before, after),
    }
}

/// Applies a fault that has an offset for its position, and announces it unless it has changed nothing.
pub(crate) fn apply_fault(log: &mut Log, cx: &mut Context<'_>, partition: Partition, fault: FileFault) {
    let before = log.clone();
    log.apply_fault(fault);
    let records = match fault {
        FileFault::Damage(Position::At(base), Damage::Epoch) => {
            let end = before.batch_at(base).map_or(base, |batch| batch.end());
            records_where(&before, |stored| (base..end).contains(&stored.offset))
        }
        // Followers truncate by the epochs of all these records.
        FileFault::EpochFile(_) if log.epochs() != before.epochs() => records_where(&before, |_| true),
        FileFault::WrongCheckpoint(file, _) => misstated_records(&before, log, file),
        _ => missing_records(&before, log),
    };
    if *log != before {
        announce(cx, partition, DiskEffect::Fault(fault), records);
    }
}

/// Applies the faults that have hit the files while they were open.
#[inline]
pub(crate) fn apply_deferred_faults(log: &mut Log, cx: &mut Context<'_>, partition: Partition) {
    if !log.deferred_faults().is_empty() {
        for fault in log.take_deferred_faults() {
            apply_fault(log, cx, partition, fault);
        }
    }
}

impl PartitionSide<'_> {
    /// Returns the smallest log end offset among the followers that have left the ISR with their directory, and were caught up
    /// within `replica.lag.time.max.ms`. Their brokers are unfenced, so the high watermark waits for them (rule 18). Starts the
    /// timers that end the wait. Kafka: `shouldWaitForReplicaToJoinIsr` in `Partition.maybeIncrementLeaderHW`.
    #[cold]
    pub(super) fn end_of_offline_followers(&mut self, cx: &mut Context<'_>) -> Option<Offset> {
        let Role::Leader(leading) = &self.replica.role else {
            return None;
        };
        let cluster = &self.image.0;
        let mut smallest_end = None;
        for (id, peer) in leading
            .peers
            .iter()
            .filter(|_| cx.config().pace == TimeModel::Clock)
            .collect::<Vec<_>>()
        {
            let is_offline = cluster.is_active(*id) && cluster.is_in_offline_directory(self.partition, *id);
            let Some(end) = peer.end.filter(|_| is_offline && !peer.lagging) else {
                continue;
            };
            smallest_end = Some(end.min(smallest_end.unwrap_or(end)));
            let lag_timer = Timer::Lag(self.partition, *id);
            if !self.replica.timers.is_armed(lag_timer) {
                let last_caught_up_time = Moment::CaughtUp(self.partition, *id);
                cx.arm(&mut self.replica.timers, lag_timer, Since::Moment(last_caught_up_time));
            }
        }
        smallest_end
    }

    /// Stops serving the replica, because its directory has failed. Kafka: `ReplicaManager.markPartitionOffline`.
    pub(crate) fn take_offline(&mut self, cx: &mut Context<'_>) {
        if self.replica.has_failed_log {
            return;
        }
        self.turn(cx, Role::Offline, None);
        // A paused process stays paused.
        let mut timers = core::mem::take(&mut self.replica.timers);
        timers.cancel_where(|_| true);
        *self.replica = crate::state::replica::Replica {
            timers,
            has_failed_log: true,
            ..Default::default()
        };
        self.log.forget_memory();
        apply_deferred_faults(self.log, cx, self.partition);
        announce(cx, self.partition, DiskEffect::Offline, Vec::new());
    }
}
