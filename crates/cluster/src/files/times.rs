//! The times of records, and the offsets that belong to times. All times are in milliseconds since 1970.

use models::state::log::{Batch, Log};
use models::terms::ids::Offset;
use sim_tools::command::tools::admin::Position;
use sim_tools::tools::TopicPartition;
use sim_tools::tools::dump_log::TIME;

use crate::Cluster;
use crate::driver::Guide;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the time that a clock in the cluster shows.
    pub fn time_of_day(&self) -> i64 {
        TIME.saturating_add(self.files.milliseconds(self.timed.now()))
    }

    fn time_of(&self, batch: &Batch) -> i64 {
        let appended = batch.records.first().and_then(|first| self.files.times.get(first));
        TIME.saturating_add(appended.copied().unwrap_or_default())
    }

    /// Returns the timestamp and the leader epoch of a record.
    pub(crate) fn stamp_of(&self, name: &TopicPartition, offset: i64) -> Option<(i64, u16)> {
        let (leader, place) = self.leader_of(name)?;
        let batches = self.log(leader, place)?.batches();
        let batch = batches.get(batches.partition_point(|batch| i64::from(batch.end().0) <= offset))?;
        Some((self.time_of(batch), batch.epoch.0))
    }

    /// Returns an offset among those that consumers can read. Returns `None` without a leader, or without such a record.
    ///
    /// Kafka: `UnifiedLog.fetchOffsetByTimestamp`.
    pub(crate) fn offset_at(&self, name: &TopicPartition, position: Position) -> Option<i64> {
        let (leader, place) = self.leader_of(name)?;
        let offset = self.offset_in(self.log(leader, place)?, position)?;
        Some(offset.0.into())
    }

    /// Returns such an offset in the log of any replica.
    pub(crate) fn offset_in(&self, log: &Log, position: Position) -> Option<Offset> {
        let is_readable = |batch: &&Batch| batch.end() > log.start() && batch.base < log.high_watermark();
        let readable = || log.batches().iter().filter(is_readable);
        let first_at = |time| readable().find(|batch| self.time_of(batch) >= time);
        let offset = match position {
            Position::Start => log.start(),
            Position::End => log.high_watermark(),
            Position::Time(time) => first_at(time)?.base,
            Position::Newest => first_at(readable().map(|batch| self.time_of(batch)).max()?)?.base,
        };
        Some(offset.max(log.start()))
    }
}
