//! Follows the faults of files and log directories, and the rolls of segments.

use std::cmp::Ordering;

use models::state::log::Log;
use models::terms::Timer as ModelTimer;
use models::terms::disks::{DirectoryChange, DirectoryIndex, DiskEvent};
use models::terms::ids::{BrokerId, Partition};

use super::mapping::{FLUSH_TASK, Mapping};
use super::model::Model;
use super::{Bridge, Cause};
use crate::action::{Action, Batches, Timer};
use crate::cluster::{Cluster, Stage};

/// The periodic task that writes the recovery points into each log directory.
const RECOVERY_POINT_TASK: &str = "kafka-recovery-point-checkpoint";

impl Mapping<'_, '_> {
    pub(super) fn change_disk(&mut self, id: BrokerId, event: DiskEvent) {
        // Such a step would stop Kafka's broker, and the model's still runs.
        if event.needs_closed_files() && self.after.life(id).is_up() {
            return;
        }
        let located = match event {
            DiskEvent::Replica(partition, fault) => {
                let logs = self.before.log(id, partition).zip(self.after.log(id, partition));
                let changed = logs.filter(|(old, new)| old != new && new.deferred_faults() == old.deferred_faults());
                let located = changed.and_then(|(old, _)| old.locate_fault(fault));
                located.map(|fault| DiskEvent::Replica(partition, fault))
            }
            DiskEvent::Directory(..) => Some(event),
        };
        let Some(event) = located else { return };
        self.kafka.take(&Action::Disk(id, event));
        if self.kafka.cluster().broker(id).stage == Stage::Starting {
            self.memory.suspects.add_for_broker(Cause::EarlyCheck, id);
        }
        // The model's broker notices an outage at once, and Kafka's with its next write.
        if let DiskEvent::Directory(_, DirectoryChange::Fail | DirectoryChange::Fill) = event {
            self.write_recovery_points(id);
        }
    }

    /// Applies the faults that the model has kept for the end of a process, because the broker had the files open.
    pub(super) fn apply_deferred_faults(&mut self, id: BrokerId) {
        for partition in self.after.config().hosted(id).filter(|_| !self.after.life(id).is_up()) {
            for fault in self.before.log(id, partition).map_or(&[][..], Log::deferred_faults) {
                self.kafka
                    .take(&Action::Disk(id, DiskEvent::Replica(partition, *fault)));
            }
        }
    }

    /// Follows an event that halts a broker, and gives this number of its directories an outage.
    pub(super) fn halt_with(&mut self, id: BrokerId, change: DirectoryChange, directories: u8) {
        self.kill(id);
        for index in (0..directories).map(DirectoryIndex) {
            self.kafka.take(&Action::Disk(id, DiskEvent::Directory(index, change)));
        }
    }

    pub(super) fn roll(&mut self, id: BrokerId, partition: Partition) {
        let logs = self.before.log(id, partition).zip(self.after.log(id, partition));
        let Some((_, log)) = logs.filter(|(old, new)| old.active_base() != new.active_base()) else {
            return;
        };
        self.kafka.take(&Action::Roll(id, partition));
        if log.recovery_base() == log.active_base() {
            while self.kafka.take(&Action::Fire(id, Timer::Task(FLUSH_TASK.into()))) {}
            self.write_recovery_points(id);
        }
    }

    /// Lets Kafka check its files in a start that fails, which the model does before it registers.
    pub(super) fn check_files_of_failing_start(&mut self, id: BrokerId) {
        if self.after.life(id).timers.is_armed(ModelTimer::Halt) {
            self.kafka
                .bridge(Bridge::EarlyLoad, &Action::Metadata(id, Batches::All));
        }
    }

    /// Lets Kafka check its files before the end of a process that has no metadata yet, if the model has done so at the start.
    pub(super) fn check_files_before_end(&mut self, id: BrokerId) {
        if self.before.life(id).directories.is_some() && self.kafka.cluster().broker(id).applied == 0 {
            self.kafka
                .bridge(Bridge::EarlyLoad, &Action::Metadata(id, Batches::All));
        }
    }

    fn write_recovery_points(&mut self, id: BrokerId) {
        let task = Action::Fire(id, Timer::Task(RECOVERY_POINT_TASK.into()));
        self.kafka.bridge(Bridge::RecoveryPoints, &task);
    }
}

/// Compares the numbers of a broker's replicas that the two controllers know to be offline. It is greater if the model knows more.
pub(super) fn offline_replicas(model: Model<'_>, kafka: &Cluster, id: BrokerId) -> Ordering {
    let hosted = model.config().hosted(id);
    let of_model = hosted.filter(|partition| model.metadata().is_in_offline_directory(*partition, id));
    let of_kafka = kafka.offline.values().filter(|brokers| brokers.contains(&id));
    of_model.count().cmp(&of_kafka.count())
}
