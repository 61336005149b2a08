//! The files of a broker, for `ls` and `kafka-dump-log`.

use models::replication::segments::{Segment, StoredBatch};
use models::rules::ControlPlane;
use models::state::log::TextFile;
use models::terms::disks::{CheckpointFile, DirectoryIndex};
use models::terms::ids::{BrokerId, Partition};
use sim_formats::names::{name, partition};
use sim_formats::recording::{Batch, BatchKind, LogRecord, shorten};
use sim_tools::command::files::{Directory, LogFile, Ls, SegmentPath};
use sim_tools::command::inspect::DataFile;
use sim_tools::command::tools::nodes::DumpLog;
use sim_tools::ids::{LeaderEpoch, Offset, TopicId, TopicPartition};
use sim_tools::tools::Release;
use sim_tools::tools::dump_log::{Index, dump_damaged, dump_index, without_horizons};
use sim_tools::tools::files::{File, list};
use sim_tools::tools::output::ToolOutput;

use super::folders::{Folder, FolderKind};
use super::segments::LogManager;
use crate::execution::NotModelled;
use crate::state::{self, life, replica_log};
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

/// The number of a topic id that no topic has.
const FOREIGN_TOPIC: u32 = 1 << 20;

/// The content of a text file.
enum Content {
    Lines(Vec<String>),
    Malformed,
}

impl Content {
    /// Returns a checkpoint file: its version, the number of its rows, and the rows.
    fn checkpoint(rows: Vec<String>) -> Self {
        Self::Lines([vec!["0".to_owned(), rows.len().to_string()], rows].concat())
    }
}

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
        (at, path): (&Directory, &str),
        file: DataFile,
        is_formatted: bool,
    ) -> Result<ToolOutput, NotModelled> {
        let content = match &at.partition {
            Some(name) => self.replica_file(at.broker, name, path, file),
            None => self.directory_file(at.broker, path, file, is_formatted),
        };
        let id = at.broker;
        match content {
            Some(Content::Lines(lines)) => Ok(ToolOutput::success(lines)),
            Some(Content::Malformed) => Err(NotModelled(format!(
                "this file of broker {id} is malformed, and its bytes are not modelled"
            ))),
            None => Err(NotModelled(format!("broker {id} has no such file"))),
        }
    }

    /// Returns a text file in the folder of a partition, if it exists.
    fn replica_file(&mut self, id: BrokerId, of: &TopicPartition, path: &str, file: DataFile) -> Option<Content> {
        let config = self.core.world().config();
        let place = partition(config, of)?;
        let log = self.folder_at(id, place, path)?.log;
        let state = match file {
            DataFile::LeaderEpochs => log.epoch_file(),
            DataFile::PartitionMetadata => log.topic_id_file(),
            _ => return None,
        };
        Some(match state {
            TextFile::Missing => return None,
            TextFile::Malformed => Content::Malformed,
            _ if file == DataFile::LeaderEpochs => {
                let epochs = log.epochs().iter();
                let rows = epochs.map(|(epoch, start)| format!("{} {}", epoch.0, start.0));
                Content::checkpoint(rows.collect())
            }
            _ => {
                let own = u32::from(config.placed(place).topic.0);
                let topic = TopicId::from_index(if state == TextFile::Foreign { FOREIGN_TOPIC } else { own });
                Content::Lines(vec!["version: 0".to_owned(), format!("topic_id: {topic}")])
            }
        })
    }

    /// Returns a text file of a log directory, if it exists. A path that names none of several gets the rows of all.
    fn directory_file(&mut self, id: BrokerId, path: &str, file: DataFile, is_formatted: bool) -> Option<Content> {
        let directory = self.directory_at(id, path);
        let state = state::directory(self.core.world(), id, directory.unwrap_or_default());
        let is_named = |checkpoint: &CheckpointFile| path.ends_with(checkpoint.name());
        if state.is_some_and(|own| own.id.is_none() || own.missing.iter().any(is_named)) {
            return None;
        }
        if state.is_some_and(|own| own.malformed.iter().any(is_named)) {
            return Some(Content::Malformed);
        }
        Some(match file {
            DataFile::LeaderEpochs | DataFile::PartitionMetadata => return None,
            DataFile::CleanShutdown => Content::Lines(vec![self.marker(id, directory.unwrap_or_default())?]),
            DataFile::MetaProperties if !is_formatted => return None,
            DataFile::MetaProperties => {
                let (version, key) = match self.core.settings.release().control_plane() {
                    ControlPlane::Kraft => (1, "node.id"),
                    ControlPlane::ZooKeeper => (0, "broker.id"),
                };
                Content::Lines(vec![
                    format!("{key}={id}"),
                    format!("version={version}"),
                    format!("cluster.id={CLUSTER_ID}"),
                ])
            }
            DataFile::HighWatermarks
            | DataFile::RecoveryPoints
            | DataFile::LogStartOffsets
            | DataFile::CleanerOffsets => {
                let mut folders = self.folders(id);
                folders.retain(|(_, kind, at)| *kind == FolderKind::Current && directory.is_none_or(|own| own == *at));
                let rows = folders
                    .into_iter()
                    .filter_map(|(place, ..)| self.checkpoint_row(id, place, file));
                Content::checkpoint(rows.collect())
            }
        })
    }

    /// Returns the content of `.kafka_cleanshutdown`, if a directory has that file. It has the broker epoch since 3.7 (KIP-966).
    fn marker(&self, id: BrokerId, directory: DirectoryIndex) -> Option<String> {
        let life = life(self.core.world(), id);
        let epoch = match state::directory(self.core.world(), id, directory) {
            Some(own) => own.marker,
            None => life.clean_marker.filter(|_| !life.is_up()),
        }?;
        Some(if self.core.settings.version() >= (3, 7) {
            format!(r#"{{"version":0,"brokerEpoch":{}}}"#, epoch.0)
        } else {
            String::new()
        })
    }

    /// Returns the folder of a partition that a path names, unless the path leads to another log directory.
    fn folder_at(&mut self, id: BrokerId, place: Partition, path: &str) -> Option<Folder> {
        let kind = FolderKind::of(path);
        let found = self.directory_of_folder(id, place, kind)?;
        let is_elsewhere = self.directory_at(id, path).is_some_and(|named| named != found);
        self.folder(id, place, kind).filter(|_| !is_elsewhere)
    }

    /// Returns the row of a replica in a checkpoint file, if it has one.
    ///
    /// Differs from Kafka: `cat` shows current values in all checkpoint files except that of the high watermarks. In
    /// Kafka, each file is as old as its last checkpoint.
    fn checkpoint_row(&mut self, id: BrokerId, place: Partition, file: DataFile) -> Option<String> {
        let first = self.segments(id, place)?.first()?.base();
        let log = replica_log(self.core.world(), id, place)?;
        let offset: i64 = match file {
            DataFile::RecoveryPoints => {
                let first_unflushed = log.batches().get(log.journal().durable());
                first_unflushed.map_or(log.end(), |batch| batch.base).0.into()
            }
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
            if dumped.exit_code != 0 {
                return Ok(ToolOutput::failure(output.stdout, dumped.stderr));
            }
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
        let Some(of) = of else {
            return Some(self.list_directory(id, self.directory_at(id, path)));
        };
        let place = partition(self.core.world().config(), of)?;
        let folder = self.folder_at(id, place, path)?;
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
        let state = state::directory(self.core.world(), id, directory);
        // A directory without `meta.properties` has been emptied.
        if state.is_some_and(|own| own.id.is_none()) {
            return Vec::new();
        }
        let config = self.core.world().config();
        let hosted = self.folders(id).into_iter().filter(|(.., at)| *at == directory);
        let folders = hosted.map(|(place, kind, _)| File::folder(format!("{}{}", name(config, place), kind.suffix())));
        let is_missing = |name: &str| state.is_some_and(|own| own.missing.iter().any(|file| file.name() == name));
        let files = CHECKPOINTS.iter().filter(|name| !is_missing(name));
        let files = files.map(|name| File::new((*name).to_owned(), 0));
        let marker = self.marker(id, directory);
        let marker = marker.map(|text| File::new(".kafka_cleanshutdown".to_owned(), text.len() as u64));
        folders.chain(files).chain(marker).collect()
    }

    /// Returns the dump of a file of a replica, if it exists.
    fn dump_file(&mut self, segment: &SegmentPath, with_data: bool) -> Option<ToolOutput> {
        let path = segment.path.as_str();
        let file = segment.file;
        let place = partition(self.core.world().config(), &segment.partition)?;
        let names_file = self.core.settings.release().release() >= Release::V4_3;
        let has_horizons = self.core.settings.version() >= (3, 2);
        let folder = self.folder_at(segment.broker, place, path)?;
        let segments = folder.files.segments();
        let at = segments.iter().position(|segment| segment.base() == file.base)?;
        let layout = &folder.layouts[at];
        let dumped = || dump_damaged(path, &segments[at], with_data, &|place| layout.batches[place].damage);
        Some(match file.index {
            None if !has_horizons => without_horizons(dumped()),
            None => dumped(),
            Some(Index::Offsets) if !layout.has_index => return None,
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
