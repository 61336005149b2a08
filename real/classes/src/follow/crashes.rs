//! Follows a crash, with the model's choices of what the disk keeps.

use models::state::log::Log;
use models::terms::ids::{BrokerId, Partition};

use super::mapping::Mapping;
use super::model::Model;
use super::{Bridge, Cause};
use crate::action::{Action, Timer};

/// The periodic tasks that write the high watermarks and the log start offsets. The model writes both at once.
const CHECKPOINT_TASKS: [&str; 2] = ["highwatermark-checkpoint", "kafka-log-start-offset-checkpoint"];

impl Mapping<'_, '_> {
    pub(super) fn kill(&mut self, id: BrokerId) {
        self.check_files_before_end(id);
        self.write_checkpoints(id);
        self.kafka.take(&Action::Kill(id));
    }

    pub(super) fn lose_power(&mut self, id: BrokerId) {
        self.prepare_power_loss(id);
        let action = match self.common_loss(&[id]) {
            Some(records) => Action::Power(id, records),
            None => self.power_of_each_log(id),
        };
        self.kafka.take(&action);
    }

    pub(super) fn lose_all_power(&mut self) {
        let brokers: Vec<BrokerId> = self.after.config().broker_ids().collect();
        for id in &brokers {
            self.prepare_power_loss(*id);
        }
        let actions = match self.common_loss(&brokers) {
            Some(records) => vec![Action::PowerAll(records)],
            None => brokers.iter().map(|id| self.power_of_each_log(*id)).collect(),
        };
        for action in &actions {
            self.kafka.take(action);
        }
    }

    /// Notes the replicas whose checkpoints only one of the two changes at once. That shows when a later process loads them.
    pub(super) fn note_stale_checkpoints(&mut self, id: BrokerId) {
        if !self.before.life(id).is_up() || !self.after.life(id).is_up() {
            return;
        }
        for partition in self.after.config().hosted(id) {
            let Some((old, new)) = self.before.log(id, partition).zip(self.after.log(id, partition)) else {
                continue;
            };
            let is_loading = !self.before.is_loaded(id, partition) && self.after.is_loaded(id, partition);
            if self.before.is_loaded(id, partition) && !self.after.is_loaded(id, partition) {
                // Kafka: `LogManager.asyncDelete`.
                let with_deletions =
                    |other: &Partition| self.after.log(id, *other).is_some_and(|log| log.start().0 > 0);
                let others = self.after.config().hosted(id).filter(with_deletions);
                self.memory.stale_checkpoints.extend(others.map(|other| (id, other)));
            }
            if new.start() < old.start() || new.checkpoint() < old.checkpoint() {
                self.memory.stale_checkpoints.insert((id, partition));
            } else if is_loading && self.memory.stale_checkpoints.contains(&(id, partition)) {
                self.memory.suspects.add(Cause::StaleCheckpoint, id, partition);
            }
        }
    }

    /// Takes the model's choices other than the number of lost records.
    fn prepare_power_loss(&mut self, id: BrokerId) {
        self.check_files_before_end(id);
        self.write_checkpoints(id);
        let ends_with_gap = |log: &Log| {
            let last_batch = log.journal().readable().last();
            log.readable_end() > last_batch.map_or(log.start(), |batch| batch.end())
        };
        for partition in self.after.config().hosted(id) {
            if self.after.log(id, partition).is_some_and(ends_with_gap) {
                self.kafka.take(&Action::KeepSegments(id, partition));
            }
        }
    }

    /// Writes the checkpoint files if the model has chosen that they are up to date.
    fn write_checkpoints(&mut self, id: BrokerId) {
        let (written, outdated) = checkpoints(self.before, self.after, id);
        if written.is_empty() {
            return;
        }
        self.kafka.note(Bridge::Checkpoint);
        self.memory.stale_checkpoints.retain(|(other, _)| *other != id);
        for task in CHECKPOINT_TASKS {
            self.kafka.take(&Action::Fire(id, Timer::Task(task.into())));
        }
        for partition in outdated {
            self.memory.suspects.add(Cause::SharedCheckpoint, id, partition);
        }
    }

    /// Returns a limit of lost records with which each log of these brokers loses what it does in the model.
    fn common_loss(&self, brokers: &[BrokerId]) -> Option<u32> {
        let config = self.after.config();
        let logs = || {
            brokers
                .iter()
                .flat_map(|id| config.hosted(*id).map(move |partition| (*id, partition)))
        };
        let most = logs().map(|(id, partition)| self.lost(id, partition)).max()?;
        let fits = |(id, partition)| {
            let is_empty = self.kafka.cluster().records(id, partition).is_empty();
            is_empty || self.lost(id, partition) == most
        };
        logs().all(fits).then_some(most)
    }

    fn power_of_each_log(&self, id: BrokerId) -> Action {
        let partitions = self.after.config().all_partitions();
        Action::PowerLogs(id, partitions.map(|partition| self.lost(id, partition)).collect())
    }

    /// Returns the number of records that a log has lost in this step. A torn batch counts, because recovery removes it.
    fn lost(&self, id: BrokerId, partition: Partition) -> u32 {
        let records = |log: &Log| {
            log.journal()
                .readable()
                .iter()
                .map(|batch| batch.records.len())
                .sum::<usize>()
        };
        let logs = self.before.log(id, partition).zip(self.after.log(id, partition));
        logs.map_or(0, |(old, new)| records(old).saturating_sub(records(new)) as u32)
    }
}

/// Returns the partitions whose checkpoints the model has brought up to date at the end of a broker, and those that it has left outdated.
pub(super) fn checkpoints(before: Model<'_>, after: Model<'_>, id: BrokerId) -> (Vec<Partition>, Vec<Partition>) {
    let is_due = |partition: &Partition| {
        before.is_loaded(id, *partition) && before.log(id, *partition).is_some_and(Log::checkpoint_is_due)
    };
    let is_written = |partition: &Partition| {
        let logs = before.log(id, *partition).zip(after.log(id, *partition));
        logs.is_some_and(|(old, new)| new.checkpoint() == old.high_watermark() && new.start() == old.start())
    };
    before.config().hosted(id).filter(is_due).partition(is_written)
}
