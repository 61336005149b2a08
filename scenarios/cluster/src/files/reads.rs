//! The records that consumers can read, and their timestamps. Timestamps are in milliseconds since 1970.

use models::World;
use models::coordinator::group::assignor::Library;
use models::library::consumer::Record;
use models::message::Visible;
use models::replication::Reader;
use models::state::log::Log;
use models::terms::disks::Damage;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition, RecordId};
use models::terms::{Batch, Code};
use sim_formats::names::{name, partitions};
use sim_tools::command::steps::Isolation;
use sim_tools::command::tools::admin::Position;
use sim_tools::ids::TopicPartition;
use sim_tools::tools::dump_log::TIME;

use super::segments::Files;
use crate::context::Core;
use crate::metadata::{elected_leader, leader_of};
use crate::state::{Place, log, replica_log};

impl Files {
    /// Returns the committed records of a topic that the leaders still have, partition by partition.
    pub(crate) fn readable_topic(
        &self,
        world: &World<'_>,
        name_of_topic: &str,
    ) -> Vec<(TopicPartition, Offset, RecordId)> {
        let config = world.config();
        let records = partitions(config, name_of_topic).flat_map(|place| {
            let leader = elected_leader(world, place);
            let records = leader.map(|leader| self.readable(world, leader, place));
            let records = records.unwrap_or_default().into_iter();
            records.map(move |(offset, record)| (name(config, place), offset, record))
        });
        records.collect()
    }

    /// Returns the committed records of a partition that its leader still has, as far as a Java consumer gets.
    pub(crate) fn readable(
        &self,
        world: &World<'_>,
        leader: BrokerId,
        partition: Partition,
    ) -> Vec<(Offset, RecordId)> {
        self.consume(world, (leader, partition), Offset::ZERO, Library::Java).0
    }

    /// Returns the committed records that a consumer of this library gets from an offset on, and the error that stops it.
    pub(crate) fn consume(
        &self,
        world: &World<'_>,
        place: Place,
        from: Offset,
        library: Library,
    ) -> (Vec<(Offset, RecordId)>, Option<String>) {
        let Some(reader) = Reader::of(world, place.0, place.1) else {
            return (Vec::new(), None);
        };
        let (log, mut next, mut found) = (reader.log, reader.log.start().max(from), Vec::new());
        while next < log.local_base() {
            let remote = reader
                .fetch(None, next..log.local_base())
                .map(|visible| visible.records)
                .unwrap_or_default();
            // A consumer does not get past a remote segment that it cannot read.
            let Some((last, _)) = remote.last() else {
                return (found, None);
            };
            next = last.plus(1);
            found.extend(remote);
        }
        let mut error = None;
        while log.has_irregular_files() && next < log.high_watermark() {
            let records = match fetch_as(&reader, None, next, library) {
                Ok(visible) => visible.records,
                Err(Code::CorruptMessage) => {
                    error = Some(corruption_error(world, place, next, library));
                    Default::default()
                }
                // The replica serves no consumer now, so its files are judged as they are.
                Err(_) => break,
            };
            next = records.last().map_or(log.high_watermark(), |(last, _)| last.plus(1));
            found.extend(records);
        }
        let rest = log.records(next, log.high_watermark());
        let intact = rest.filter(|(offset, ..)| !log.has_irregular_files() || log.at(*offset).is_some());
        found.extend(intact.map(|(offset, record, _)| (offset, record)));
        found.retain(|(offset, _)| !self.is_removed(place.0, place.1, *offset));
        (found, error)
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
        // A broker ends a read by the position in its file, so a batch with a damaged offset gets through (rule 5).
        let log = log(core.world(), place.0, place.1);
        let is_misnumbered = |offset: Offset| log.has_irregular_files() && offset >= log.end();
        records
            .iter()
            .take_while(|(offset, _)| *offset < end || is_misnumbered(*offset))
            .map(record)
            .collect()
    }

    pub(super) fn time_of(&self, batch: &Batch) -> i64 {
        TIME.saturating_add(self.append_time(batch))
    }

    /// Returns the timestamp and the leader epoch of a record.
    pub(crate) fn timestamp_and_epoch(
        &self,
        world: &World<'_>,
        name: &TopicPartition,
        offset: i64,
    ) -> Option<(i64, u32)> {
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

/// Returns the records that a consumer of this library takes from one fetch. By default, librdkafka checks no checksum, so it
/// delivers a batch with a damaged body (rule 3).
///
/// Differs from Kafka: `check.crcs` is always the default of the library.
pub(crate) fn fetch_as(
    reader: &Reader<'_>,
    current: Option<LeaderEpoch>,
    from: Offset,
    library: Library,
) -> Result<Visible, Code> {
    let fetched = reader.fetch(current, from..Offset(u32::MAX));
    let is_unchecked =
        |batch: &&Batch| library != Library::Java && reader.log.damage_at(batch.base) == Some(Damage::Body);
    match (fetched, reader.log.read_from(from).first().filter(is_unchecked)) {
        (Err(Code::CorruptMessage), Some(batch)) => {
            // A read at the end of the log has the offsets of the response, and no records.
            let mut visible = reader.fetch(current, reader.log.end()..reader.log.end())?;
            visible
                .records
                .extend(batch.offsets().filter(|(offset, _)| *offset >= from));
            Ok(visible)
        }
        (fetched, _) => fetched,
    }
}

/// Returns the error of a consumer whose next batch from this offset is damaged.
pub(crate) fn corruption_error(world: &World<'_>, (id, partition): Place, from: Offset, library: Library) -> String {
    let (log, name) = (log(world, id, partition), name(world.config(), partition));
    let base = log.read_from(from).first().map_or(from, |batch| batch.base);
    match (library == Library::Java, log.damage_at(base)) {
        (false, _) => format!(
            "Topic {} [{}] error: Broker: Invalid message",
            name.topic, name.partition
        ),
        (true, Some(Damage::Body)) => format!(
            "org.apache.kafka.common.KafkaException: Record batch for partition {name} at offset {base} is invalid, cause: \
             Record is corrupt"
        ),
        (true, _) => {
            "org.apache.kafka.common.errors.CorruptRecordException: Record size 0 is less than the minimum record \
                      overhead (14)"
                .to_owned()
        }
    }
}

/// Returns true if a record is the first one of a batch whose body is damaged on its leader.
pub(crate) fn is_damaged(world: &World<'_>, name: &TopicPartition, offset: Offset) -> bool {
    leader_of(world, name)
        .is_some_and(|(id, partition)| log(world, id, partition).damage_at(offset) == Some(Damage::Body))
}
