//! The files of a broker, for `ls` and `kafka-dump-log`.

use models::terms::ids::{BrokerId, Partition};

use crate::cluster::Cluster;
use crate::cluster::driver::Guide;
use crate::cluster::execute::NotModelled;
use crate::cluster::names::{name, partition};
use crate::command::files::{Directory, Ls, SegmentPath};
use crate::command::tools::nodes::DumpLog;
use crate::recording::{Batch, BatchKind, LeaderEpoch, LogRecord, Offset, shorten};
use crate::segments::{Segment, StoredBatch};
use crate::tools::dump_log::{dump, dump_index, without_horizons};
use crate::tools::edition::Release;
use crate::tools::files::{File, Listed, list};
use crate::tools::{ToolOutput, TopicPartition};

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

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `ls`
    pub(in crate::cluster) fn ls(&mut self, ls: &Ls) -> Result<ToolOutput, NotModelled> {
        let Directory { broker, partition } = &ls.directory;
        let listed = self.list_files((*broker, &ls.path), partition.as_ref(), ls.form);
        listed.ok_or_else(|| NotModelled(format!("broker {broker} has no such directory")))
    }

    /// `kafka-dump-log`
    pub(in crate::cluster) fn dump_log(&mut self, flags: &DumpLog) -> Result<ToolOutput, NotModelled> {
        let mut output = ToolOutput::default();
        for segment in &flags.segments {
            let missing = || NotModelled(format!("broker {} has no file {}", segment.broker, segment.path));
            let dumped = self.dump_file(segment, flags.print_data_log).ok_or_else(missing)?;
            output.stdout.extend(dumped.stdout);
        }
        Ok(output)
    }

    /// Returns the names and sizes of the segment files of a replica. `None` if the broker has no such replica.
    pub(crate) fn segment_files(&mut self, id: BrokerId, place: Partition) -> Option<Vec<(String, u64)>> {
        self.segments(id, place)?;
        let settings = self.log_settings_of(place);
        let replica = self.files.replicas.get(&(id, place))?;
        Some(
            replica
                .files
                .files(self.files.milliseconds(self.timed.now()), &settings),
        )
    }

    /// `ls` of the log directory of a broker, or of the directory of a partition in it. Returns `None` if it does not exist.
    fn list_files(
        &mut self,
        (id, path): (BrokerId, &str),
        of: Option<&TopicPartition>,
        form: Listed,
    ) -> Option<ToolOutput> {
        let now = self.files.milliseconds(self.timed.now());
        let places = self.places(id);
        let config = self.timed.world.config();
        // One of several log directories is known by its name.
        let known = self.directories(id);
        let is_below = |at: usize| known.len() == 1 || path.contains(known[at].as_str());
        let Some(of) = of else {
            let hosted = places.iter().filter(|(_, at)| is_below(**at));
            let folders = hosted.map(|(place, _)| File::folder(name(config, *place).to_string()));
            let files = CHECKPOINTS.iter().map(|name| File::new((*name).to_owned(), 0));
            return Some(list(folders.chain(files).collect(), form, now));
        };
        let place = partition(config, of).filter(|place| places.get(place).is_some_and(|at| is_below(*at)))?;
        let epochs = self.log(id, place)?.epochs().len() as u64;
        let mut files = self.segment_files(id, place)?;
        // The version and the number of entries, then an entry for each epoch.
        files.push(("leader-epoch-checkpoint".to_owned(), 4 + 4 * epochs));
        files.push(("partition.metadata".to_owned(), METADATA));
        let files = files.into_iter().map(|(name, size)| File::new(name, size));
        Some(list(files.collect(), form, now))
    }

    /// Returns the dump of a file of a replica, if it exists.
    fn dump_file(&mut self, segment: &SegmentPath, with_data: bool) -> Option<ToolOutput> {
        let (node, of, path, file) = (segment.broker, &segment.partition, segment.path.as_str(), segment.file);
        let place = partition(self.timed.world.config(), of)?;
        let names_file = self.edition.release() >= Release::V4_3;
        let has_horizons = self.version() >= (3, 2);
        let segments = self.segments(node, place)?;
        let at = segments.iter().position(|segment| segment.base() == file.base)?;
        Some(match file.index {
            None if !has_horizons => without_horizons(dump(path, &segments[at], with_data)),
            None => dump(path, &segments[at], with_data),
            Some(index) => dump_index((path, names_file), &segments[at], index, at + 1 == segments.len()),
        })
    }

    /// Returns the segments of a replica in the form of a recording: base offsets with batches.
    pub(crate) fn recorded_segments(&mut self, id: BrokerId, place: Partition) -> Option<Vec<(Offset, Vec<Batch>)>> {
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
