//! Reads the files of the simulated brokers as a recording about damaged disks shows them, and reads records as consumers do.

use std::collections::BTreeSet;

use models::coordinator::group::assignor::Library;
use models::replication::Reader;
use models::state::directories::{Condition, LogDirectories, LogDirectory};
use models::state::log::{FileEntry, Log, SegmentFile};
use models::state::replica::Role;
use models::terms::Code;
use models::terms::disks::{Damage, DirectoryIndex};
use models::terms::ids::{Offset, Partition, RecordId};
use sim_cluster::NotModelled;
use sim_cluster::state::{controlled, is_working, life, replica, replica_log};
use sim_formats::recording::{Folder, FolderKind, NumberedRecord, SegmentListing};
use sim_tools::ids::{NodeId, TopicPartition};

use super::RecordedCluster;

/// The records that a consumer has got, and the class of the exception that has stopped it.
pub(crate) type Consumed = (Vec<NumberedRecord>, Option<&'static str>);

impl RecordedCluster<'_, '_> {
    /// Returns the partition with this name.
    pub(crate) fn partition(&self, name: &TopicPartition) -> Result<Partition, NotModelled> {
        let partition = self.guide().blueprint.partition(name);
        partition.ok_or_else(|| NotModelled(format!("there is no partition {name}")))
    }

    /// Returns the entries of `log.dirs` in the head of the recording.
    pub(crate) fn directory_names(&self) -> Vec<String> {
        let names = self.guide().blueprint.head.setting("log.dirs").unwrap_or("data");
        names.split(',').map(str::to_owned).collect()
    }

    /// Returns the log directory of a broker with this name.
    pub(crate) fn directory_index(&self, node: NodeId, name: &str) -> Result<DirectoryIndex, NotModelled> {
        let mut named = (0..=u8::MAX).zip(self.directory_names());
        let found = named.find(|(_, known)| known == name && self.is_broker(node));
        let unknown = || NotModelled(format!("`{name}` is not a log directory of a broker {node}"));
        found.map(|(index, _)| DirectoryIndex(index)).ok_or_else(unknown)
    }

    /// Returns the directories of a broker. `None` stands for one that has had no fault.
    pub(crate) fn directories(&self, node: NodeId) -> Option<&LogDirectories> {
        let life = self.is_broker(node).then(|| life(self.world(), node))?;
        life.directories.as_deref()
    }

    pub(crate) fn directory(&self, node: NodeId, index: DirectoryIndex) -> Option<&LogDirectory> {
        self.directories(node)?.get(index)
    }

    /// Returns the directory with the folder of a replica.
    pub(crate) fn place(&self, node: NodeId, partition: Partition) -> Option<DirectoryIndex> {
        let directories = self.directories(node);
        directories.map_or(Some(DirectoryIndex(0)), |all| all.place_of(partition))
    }

    /// Returns true if a directory has `.kafka_cleanshutdown`.
    pub(crate) fn has_marker(&self, node: NodeId, index: DirectoryIndex) -> bool {
        match self.directory(node, index) {
            Some(directory) => directory.marker.is_some() && directory.condition == Condition::Working,
            None => self.is_broker(node) && life(self.world(), node).clean_marker.is_some(),
        }
    }

    /// Returns the log of a replica, if its folder exists and can be opened.
    pub(crate) fn openable_log(&self, node: NodeId, partition: Partition) -> Option<&Log> {
        let log = replica_log(self.world(), node, partition)?;
        let exists = !log.is_blank() || replica(self.world(), node, partition).role != Role::Offline;
        (exists && self.can_open(node, self.place(node, partition)?)).then_some(log)
    }

    fn can_open(&self, node: NodeId, index: DirectoryIndex) -> bool {
        let directory = self.directory(node, index);
        directory.is_none_or(|own| own.condition == Condition::Working)
    }

    /// Returns the folders of a partition on a broker, each with its directory.
    pub(crate) fn folders(&self, node: NodeId, partition: Partition) -> Vec<Folder> {
        let directories = self.directories(node);
        let stray = directories.and_then(|all| all.strays.get(&partition));
        let moving = directories.and_then(|all| all.moves.get(&partition));
        let current = self.place(node, partition).zip(self.openable_log(node, partition));
        let logs = [
            (FolderKind::Current, current),
            (FolderKind::Stray, stray.map(|(index, log)| (*index, log))),
            (FolderKind::Future, moving.map(|own| (own.target, &own.copy))),
        ];
        let folder = |(kind, found): (FolderKind, Option<(DirectoryIndex, &Log)>)| {
            let (index, log) = found.filter(|(index, _)| self.can_open(node, *index))?;
            let name = self.directory_names().get(usize::from(index.0)).cloned();
            let segments = log.files().iter().map(|file| self.listing(file)).collect();
            Some(Folder::new(name, kind, segments))
        };
        logs.into_iter().filter_map(folder).collect()
    }

    /// Walks a file from batch to batch, as the recorder does.
    fn listing(&self, file: &SegmentFile) -> SegmentListing {
        let mut listing = SegmentListing::empty(file.base.0);
        for (at, entry) in file.entries.iter().enumerate() {
            // Later appends give a torn batch the length that its header names.
            let is_filled = entry.damage == Some(Damage::Torn) && at + 1 < file.entries.len();
            if is_filled || !entry.ends_a_walk() {
                let batch = entry.as_read();
                let records = batch.offsets().map(|record| self.numbered(record, entry.is_invalid()));
                listing.records.extend(records);
            }
            if entry.ends_a_walk() {
                listing.has_unreadable_rest = true;
                break;
            }
        }
        listing
    }

    fn numbered(&self, (offset, record): (Offset, RecordId), is_damaged: bool) -> NumberedRecord {
        let number = self.guide().numbers.get(&record).filter(|_| !is_damaged);
        NumberedRecord::new(offset.0, number.copied())
    }

    /// Returns the numbers of the records whose values are intact anywhere in the segments of a replica.
    pub(crate) fn intact_records(&self, node: NodeId, partition: Partition) -> BTreeSet<u32> {
        let files = self.openable_log(node, partition).map(Log::files).unwrap_or_default();
        let entries = files.iter().flat_map(|file| &file.entries);
        let intact = entries.filter(|entry: &&FileEntry| !entry.is_invalid());
        let records = intact.flat_map(|entry| entry.batch.records.iter());
        records.filter_map(|id| self.guide().numbers.get(id).copied()).collect()
    }

    /// Returns the leader of a partition, if it responds.
    pub(crate) fn working_leader(&self, partition: Partition) -> Option<NodeId> {
        let leader = controlled(self.world()).partition(partition)?.leader;
        leader.filter(|id| is_working(self.world(), *id))
    }

    /// Reads from the leader until the consumer's position reaches the high watermark, or a fetch brings nothing.
    pub(crate) fn read_as(&self, library: Library, partition: Partition, from: Option<u32>) -> Consumed {
        let leader = self.working_leader(partition);
        let Some(reader) = leader.and_then(|id| Reader::of(self.world(), id, partition)) else {
            return (Vec::new(), Some("TimeoutException"));
        };
        let (log, mut records) = (reader.log, Vec::new());
        let (mut position, mut previous) = (from.map_or(log.start(), Offset), None);
        while position < log.high_watermark() {
            let fetched = match library {
                Library::Java => self.fetch_as_java(&reader, position, previous),
                _ => self.fetch_unchecked(log, position),
            };
            match fetched.as_deref() {
                Err(error) => return (records, Some(error)),
                Ok([]) => break,
                Ok(all @ [.., last]) => {
                    records.extend_from_slice(all);
                    (position, previous) = (Offset(last.offset + 1), Some(position));
                }
            }
        }
        (records, None)
    }

    /// Fetches once. `previous` is the offset of the fetch before.
    fn fetch_as_java(
        &self,
        reader: &Reader<'_>,
        position: Offset,
        previous: Option<Offset>,
    ) -> Result<Vec<NumberedRecord>, &'static str> {
        let log = reader.log;
        let last_response = previous.and_then(|offset| log.read_slice(offset, usize::MAX).ok());
        // The consumer meets a zeroed header itself only in the middle of a response. At its beginning, the broker does.
        let meets_header = log.damage_at(position) == Some(Damage::Header)
            && last_response.is_some_and(|slice| slice.first_invalid.is_some());
        match reader.fetch(None, position..Offset(u32::MAX)) {
            Ok(visible) => Ok(visible
                .records
                .iter()
                .map(|record| self.numbered(*record, false))
                .collect()),
            Err(Code::OffsetOutOfRange) => Err("OffsetOutOfRangeException"),
            Err(_) if meets_header => Err("CorruptRecordException"),
            Err(_) => Err("KafkaException"),
        }
    }

    /// Fetches once as librdkafka does by default, which checks no checksum (rule 3).
    fn fetch_unchecked(&self, log: &Log, position: Offset) -> Result<Vec<NumberedRecord>, &'static str> {
        let committed = log
            .read_from(position)
            .partition_point(|batch| batch.base < log.high_watermark());
        let slice = log.read_slice(position, committed).map_err(|_| "CORRUPT_MESSAGE")?;
        let (mut records, mut next) = (Vec::new(), position);
        for (at, batch) in slice.batches.iter().enumerate() {
            let is_damaged = log.damage_at(batch.base) == Some(Damage::Body);
            let is_header = log.damage_at(batch.base) == Some(Damage::Header);
            if is_header || slice.first_invalid == Some(at) && !is_damaged {
                break;
            }
            for record in batch.offsets() {
                if record.0 >= next {
                    records.push(self.numbered(record, is_damaged));
                    next = record.0.plus(1);
                }
            }
        }
        Ok(records)
    }
}
