//! The records that consumers can read, and their timestamps. Timestamps are in milliseconds since 1970.

use models::World;
use models::library::consumer::Record;
use models::replication::Reader;
use models::state::log::{Batch, Log};
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use sim_formats::names::{name, topic};
use sim_formats::scenario::event::Isolation;
use sim_tools::command::tools::admin::Position;
use sim_tools::tools::TopicPartition;
use sim_tools::tools::dump_log::TIME;

use super::segments::Files;
use crate::context::Core;
use crate::metadata::{elected_leader, leader_of};
use crate::state::{Place, replica_log};

impl Files {
    /// Returns the committed records of a topic that the leaders still have, partition by partition.
    pub(crate) fn readable_topic(
        &self,
        world: &World<'_>,
        name_of_topic: &str,
    ) -> Vec<(TopicPartition, Offset, RecordId)> {
        let config = world.config();
        let partitions = topic(config, name_of_topic)
            .into_iter()
            .flat_map(|topic| config.partitions_of(topic));
        let records = partitions.flat_map(|place| {
            let leader = elected_leader(world, place);
            let records = leader.map(|leader| self.readable(world, leader, place, Offset::ZERO));
            let records = records.unwrap_or_default().into_iter();
            records.map(move |(offset, record)| (name(config, place), offset, record))
        });
        records.collect()
    }

    /// Returns the committed records of a partition that its leader still has, from an offset on.
    pub(crate) fn readable(
        &self,
        world: &World<'_>,
        leader: BrokerId,
        partition: Partition,
        from: Offset,
    ) -> Vec<(Offset, RecordId)> {
        let Some(reader) = Reader::of(world, leader, partition) else {
            return Vec::new();
        };
        let (log, mut next, mut found) = (reader.log, reader.log.start().max(from), Vec::new());
        while next < log.local_base() {
            let remote = reader
                .fetch(None, next..log.local_base())
                .map(|visible| visible.records)
                .unwrap_or_default();
            // A consumer does not get past a remote segment that it cannot read.
            let Some((last, _)) = remote.last() else { return found };
            next = last.plus(1);
            found.extend(remote);
        }
        let records = log.records(next, log.high_watermark());
        let left = records.filter(|(offset, ..)| !self.is_removed(leader, partition, *offset));
        found.extend(left.map(|(offset, record, _)| (offset, record)));
        found
    }

    /// Ends the records of a fetch where the isolation level ends them, and marks those that no application gets.
    pub(crate) fn visible_records(
        &self,
        core: &Core<'_>,
        place: Place,
        records: &[(Offset, RecordId)],
        isolation: Isolation,
    ) -> Vec<Record> {
        if records.is_empty() {
            return Vec::new();
        }
        let end = core.visible_end(place, isolation);
        let producers = core.producers(place);
        let is_aborted = |offset: Offset, id: RecordId| {
            let header = core.records.producer_header(id);
            let mut aborted = producers.aborted(offset..offset.plus(1));
            isolation == Isolation::ReadCommitted
                && header.is_some_and(|header| aborted.any(|one| one.producer == header.id))
        };
        let record = |&(offset, id): &(Offset, RecordId)| Record {
            offset,
            id,
            epoch: None,
            is_hidden: core.records.is_marker(id)
                || is_aborted(offset, id)
                || self.is_removed(place.0, place.1, offset),
        };
        records
            .iter()
            .take_while(|(offset, _)| *offset < end)
            .map(record)
            .collect()
    }

    pub(super) fn time_of(&self, batch: &Batch) -> i64 {
        let appended = batch.records.first().and_then(|first| self.times.get(first));
        TIME.saturating_add(appended.copied().unwrap_or_default())
    }

    /// Returns the timestamp and the leader epoch of a record.
    pub(crate) fn timestamp_and_epoch(
        &self,
        world: &World<'_>,
        name: &TopicPartition,
        offset: i64,
    ) -> Option<(i64, u16)> {
        let (leader, place) = leader_of(world, name)?;
        let batches = replica_log(world, leader, place)?.batches();
        let batch = batches.get(batches.partition_point(|batch| i64::from(batch.end().0) <= offset))?;
        Some((self.time_of(batch), batch.epoch.0))
    }

    /// Returns an offset among those that consumers can read. Returns `None` without a leader, or without such a record.
    ///
    /// Kafka: `UnifiedLog.fetchOffsetByTimestamp`.
    pub(crate) fn offset_at(&self, world: &World<'_>, name: &TopicPartition, position: Position) -> Option<i64> {
        let (leader, place) = leader_of(world, name)?;
        if position == Position::LatestTiered {
            return Reader::of(world, leader, place)?
                .latest_tiered()
                .map(|offset| offset.0.into());
        }
        let offset = self.offset_in(replica_log(world, leader, place)?, position)?;
        Some(offset.0.into())
    }

    /// Returns such an offset in the log of any replica.
    pub(crate) fn offset_in(&self, log: &Log, position: Position) -> Option<Offset> {
        let is_readable = |batch: &&Batch| batch.end() > log.start() && batch.base < log.high_watermark();
        let readable = || log.batches().iter().filter(is_readable);
        let first_at = |time| readable().find(|batch| self.time_of(batch) >= time);
        let offset = match position {
            Position::Start => log.start(),
            Position::LocalStart => log.local_start(),
            // Only the tasks of a replica have it.
            Position::LatestTiered => return None,
            Position::End => log.high_watermark(),
            Position::Time(time) => first_at(time)?.base,
            Position::Newest => first_at(readable().map(|batch| self.time_of(batch)).max()?)?.base,
        };
        Some(offset.max(log.start()))
    }
}
