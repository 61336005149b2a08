//! The files of a broker, for `ls` and `kafka-dump-log`.

use models::replication::segments::{Segment, StoredBatch};
use models::state::log::TextFile;
use models::terms::disks::DirectoryIndex;
use models::terms::ids::{BrokerId, Partition};
use sim_formats::names::{name, partition};
use sim_formats::recording::{Batch, BatchKind, LeaderEpoch, LogRecord, Offset, shorten};
use sim_tools::command::files::{Directory, LogFile, Ls, SegmentPath};
use sim_tools::command::inspect::DataFile;
use sim_tools::command::tools::nodes::DumpLog;
use sim_tools::tools::dump_log::{Index, dump, dump_index, without_horizons};
use sim_tools::tools::files::{File, list};
use sim_tools::tools::release::Release;
use sim_tools::tools::{ControlPlane, ToolOutput, TopicId, TopicPartition};

use super::folders::{Folder, FolderKind};
use super::segments::LogManager;
use crate::execution::NotModelled;
use crate::state::replica_log;
use crate::view::CLUSTER_ID;

/// The files of a log directory that belong to no partition.
const CHECKPOINTS: [&str; 5] = [
    "cleaner-offset-checkpoint",
    "log-start-offset-checkpoint",
    "meta.properties",
    "recovery-point-offset-checkpoint",
    "replication-offset-checkpoint",
];

/// The size of `partition.metadata`: a version and a topic id.
const METADATA: u64 = 43;

impl LogManager<'_, '_> {
    /// `ls`
    pub(crate) fn ls(&mut self, ls: &Ls) -> Result<ToolOutput, NotModelled> {
        let Directory { broker, partition } = &ls.directory;
        let files = self.list_files(*broker, &ls.path, partition.as_ref());
        let files = files.ok_or_else(|| NotModelled(format!("broker {broker} has no such directory")))?;
        Ok(list(files, ls.form, self.core.milliseconds(self.core.now())))
    }

    /// `cat` of a text file in a log directory.
    ///
    /// Differs from Kafka: checkpoint files list partitions in the order of their creation, and `meta.properties` lacks
    /// Kafka's comment lines.
    pub(crate) fn data_file(
        &mut self,
        at: &Directory,
        file: DataFile,
        is_formatted: bool,
    ) -> Result<ToolOutput, NotModelled> {
        let (id, config) = (at.broker, self.core.world().config());
        let place = at.partition.as_ref().and_then(|name| partition(config, name));
        let folder = place.and_then(|place| Some((place, self.folder(id, place, FolderKind::Current)?.log)));
        let checkpoint = |rows: Vec<String>| [vec!["0".to_owned(), rows.len().to_string()], rows].concat();
        let lines = match (file, &at.partition, folder) {
            (DataFile::LeaderEpochs, _, Some((_, log))) => checkpoint(
                log.epochs()
                    .iter()
                    .map(|(epoch, start)| format!("{} {}", epoch.0, start.0))
                    .collect(),
            ),
            (DataFile::PartitionMetadata, _, Some((place, _))) => {
                let topic = TopicId::from_index(u32::from(config.placed(place).topic.0));
                vec!["version: 0".to_owned(), format!("topic_id: {topic}")]
            }
            (
                DataFile::HighWatermarks
                | DataFile::RecoveryPoints
                | DataFile::LogStartOffsets
                | DataFile::CleanerOffsets,
                None,
                _,
            ) => checkpoint(
                config
                    .hosted(id)
                    .filter_map(|place| self.checkpoint_row(id, place, file))
                    .collect(),
            ),
            (DataFile::MetaProperties, None, _) if is_formatted => {
                let (version, key) = match self.core.settings.release().control_plane() {
                    ControlPlane::Kraft => (1, "node.id"),
                    ControlPlane::ZooKeeper => (0, "broker.id"),
                };
                vec![
                    format!("{key}={id}"),
                    format!("version={version}"),
                    format!("cluster.id={CLUSTER_ID}"),
                ]
            }
            _ => return Err(NotModelled(format!("broker {id} has no such file"))),
        };
        Ok(ToolOutput::success(lines))
    }

    /// Returns the row of a replica in a checkpoint file, if it has one.
    ///
    /// Differs from Kafka: `cat` shows current values in all checkpoint files except that of the high watermarks. In
    /// Kafka, each file is as old as its last checkpoint.
    fn checkpoint_row(&mut self, id: BrokerId, place: Partition, file: DataFile) -> Option<String> {
        let first = self.segments(id, place)?.first()?.base();
        let log = replica_log(self.core.world(), id, place)?;
        let offset: i64 = match file {
            DataFile::RecoveryPoints => log
                .batches()
                .get(log.journal().durable())
                .map_or(log.end(), |batch| batch.base)
                .0
                .into(),
            DataFile::LogStartOffsets => Some(log.start().0.into()).filter(|start| *start > first)?,
            DataFile::CleanerOffsets => {
                Some(self.files.replicas.get(&(id, place))?.files.cleaned()).filter(|end| *end > 0)?
            }
            _ => log.checkpoint().0.into(),
        };
        let name = name(self.core.world().config(), place);
        Some(format!("{} {} {offset}", name.topic, name.partition))
    }

    /// `kafka-dump-log`
    pub(crate) fn dump_log(&mut self, flags: &DumpLog) -> Result<ToolOutput, NotModelled> {
        let mut output = ToolOutput::default();
        for segment in &flags.segments {
            let missing = || NotModelled(format!("broker {} has no file {}", segment.broker, segment.path));
            let dumped = self.dump_file(segment, flags.print_data_log).ok_or_else(missing)?;
            output.stdout.extend(dumped.stdout);
        }
        Ok(output)
    }

    /// Returns the names and sizes of the segment files of a replica. `None` if the broker has no such replica.
    pub fn segment_files(&mut self, id: BrokerId, place: Partition) -> Option<Vec<(String, u64)>> {
        let folder = self.folder(id, place, FolderKind::Current)?;
        Some(self.files_in(&folder, place))
    }

    /// Returns the names and sizes of the segment files in a folder.
    fn files_in(&mut self, folder: &Folder, place: Partition) -> Vec<(String, u64)> {
        let now = self.core.milliseconds(self.core.now());
        let mut files = folder.files.files(now, &self.settings_of(place));
        files.retain_mut(|(name, size)| {
            let Some(file) = LogFile::named(name) else { return true };
            let at = folder.layouts.partition_point(|one| i64::from(one.base.0) < file.base);
            if file.index.is_none() {
                *size = folder.layouts[at].size;
            }
            folder.layouts[at].has_index || file.index != Some(Index::Offsets)
        });
        files
    }

    /// `ls` of a log directory of a broker, or of the folder of a partition in it. Returns `None` if it does not exist.
    fn list_files(&mut self, id: BrokerId, path: &str, of: Option<&TopicPartition>) -> Option<Vec<File>> {
        let directory = self.directory_at(id, path);
        let Some(of) = of else {
            return Some(self.list_directory(id, directory));
        };
        let (place, kind) = (partition(self.core.world().config(), of)?, FolderKind::of(path));
        let found = self.directory_of_folder(id, place, kind);
        let folder = self
            .folder(id, place, kind)
            .filter(|_| directory.is_none() || directory == found)?;
        let mut files = self.files_in(&folder, place);
        if folder.log.epoch_file() != TextFile::Missing {
            // The version and the number of entries, then an entry for each epoch.
            let size = 4 + 4 * folder.log.epochs().len() as u64;
            files.push(("leader-epoch-checkpoint".to_owned(), size));
        }
        if folder.log.topic_id_file() != TextFile::Missing {
            files.push(("partition.metadata".to_owned(), METADATA));
        }
        Some(files.into_iter().map(|(name, size)| File::new(name, size)).collect())
    }

    /// Returns the content of a log directory. A path that names none of several is taken for their parent.
    fn list_directory(&self, id: BrokerId, directory: Option<DirectoryIndex>) -> Vec<File> {
        let Some(directory) = directory else {
            let last_part = |path: String| path.rsplit('/').next().unwrap_or_default().to_owned();
            let directories = self.directories(id).into_iter();
            return directories.map(|(_, path)| File::folder(last_part(path))).collect();
        };
        let state = self.directory_state(id, directory);
        // A directory without `meta.properties` has been emptied.
        if state.is_some_and(|own| own.id.is_none()) {
            return Vec::new();
        }
        let config = self.core.world().config();
        let hosted = self.folders(id).into_iter().filter(|(.., at)| *at == directory);
        let folders = hosted.map(|(place, kind, _)| File::folder(format!("{}{}", name(config, place), kind.suffix())));
        let is_missing = |name: &str| state.is_some_and(|own| own.missing.iter().any(|file| file.name() == name));
        let files = CHECKPOINTS.iter().filter(|name| !is_missing(name));
        folders
            .chain(files.map(|name| File::new((*name).to_owned(), 0)))
            .collect()
    }

    /// Returns the dump of a file of a replica, if it exists.
    fn dump_file(&mut self, segment: &SegmentPath, with_data: bool) -> Option<ToolOutput> {
        let node = segment.broker;
        let of = &segment.partition;
        let path = segment.path.as_str();
        let file = segment.file;
        let place = partition(self.core.world().config(), of)?;
        let names_file = self.core.settings.release().release() >= Release::V4_3;
        let has_horizons = self.core.settings.version() >= (3, 2);
        let folder = self.folder(node, place, FolderKind::of(path))?;
        let segments = folder.files.segments();
        let at = segments.iter().position(|segment| segment.base() == file.base)?;
        Some(match file.index {
            None if !has_horizons => without_horizons(dump(path, &segments[at], with_data)),
            None => dump(path, &segments[at], with_data),
            Some(index) => dump_index((path, names_file), &segments[at], index, at + 1 == segments.len()),
        })
    }

    /// Returns the segments of a replica in the form of a recording: base offsets with batches.
    pub fn recorded_segments(&mut self, id: BrokerId, place: Partition) -> Option<Vec<(Offset, Vec<Batch>)>> {
        let segments = self.segments(id, place)?.iter();
        let recorded = |segment: &Segment| {
            let batches = segment.batches().iter().map(recorded).collect();
            (Offset(segment.base()), batches)
        };
        Some(segments.map(recorded).collect())
    }
}

/// Converts a batch to the form of a recording.
fn recorded(batch: &StoredBatch) -> Batch {
    let records = batch.records.iter().map(|record| LogRecord::Data {
        offset: Offset(record.offset),
        key: record.key.clone(),
        value: record.value.as_deref().map(shorten),
    });
    Batch {
        base_offset: Offset(batch.base),
        last_offset: Offset(batch.last),
        epoch: LeaderEpoch(batch.epoch),
        kind: match (batch.producer, batch.ends) {
            (_, Some(_)) => BatchKind::Control,
            (Some(_), None) => BatchKind::Transactional,
            (None, None) => BatchKind::Plain,
        },
        records: match batch.ends {
            Some(outcome) => vec![LogRecord::Marker(outcome.marker().to_owned())],
            None => records.collect(),
        },
    }
}
