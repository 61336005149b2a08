//! Reads files and folders in any mixture into a history.
//!
//! Files may be rotated, gzipped or in UTF-16. All segments of a partition that lacks a leader or a replica are read whole, to verify
//! their checksums. Of other partitions, only the batch headers of the last segment are read. The output of
//! `kafka-dump-log` can replace segments, and with `--cluster-metadata-decoder` the metadata log. Time zones are inferred
//! from events that appear in several files.
//!
//! One log may mix many processes, as from `docker compose logs` or syslog. A line then counts only if it names its
//! host, container or node id. An unordered log may have 256 MiB of relevant lines.
//!
//! Zip and tar archives may have 32 GiB and 500,000 files, and may be nested three deep. They are unpacked in `TMPDIR`
//! without symbolic links and `..` paths, and removed afterwards unless the process is killed.
//!
//! A damaged file contributes its readable part, with a note. Reading fails if no file is usable, a row of `--describe`
//! output is impossible, or the files come from two clusters.

mod archive;
mod cluster_ids;
mod data_dump;
mod detect;
mod directory;
mod dump;
mod error;
mod failures;
mod files;
mod line;
mod log_event;
mod logs;
mod merged;
mod metadata;
mod owners;
mod process_line;
mod quorum;
mod schema;
mod segment;
mod topics;
mod unpack;
mod words;
mod zones;
mod zookeeper_line;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use models::rules::Preset;
use models::terms::ids::{BrokerId, Brokers};

use crate::file_kind::{FileKind, METADATA};
use crate::history::{History, OlderLog};
use cluster_ids::ClusterIds;
pub(crate) use detect::kind;
pub use error::Error;
pub(crate) use files::list_files;
use files::{Input, of_kind};
use owners::FileOwners;
pub use schema::decode_record;
pub(crate) use segment::{Batches, EndOfBatches};
pub use segment::{DecodedBatch, decode_batches};
pub use topics::contradiction;
use unpack::Unpacked;

/// Extensions of archives and of compression other than gzip. Such a file gets a note if it cannot be unpacked.
const PACKED: [&str; 8] = [".tar", ".tar.gz", ".tgz", ".zip", ".zst", ".xz", ".bz2", ".7z"];

/// Options of reading.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options {
    /// The release whose rules judge. By default the files show it.
    pub preset: Option<&'static Preset>,
    /// Whether answers have numbers instead of the names of topics and files.
    pub is_anonymous: bool,
}

/// Whether a path is a folder, an archive, a part of the metadata log, or a log of a process.
pub fn is_history(path: &Path) -> bool {
    let is_known = |kind: FileKind| METADATA.contains(&kind) || kind == FileKind::Log;
    path.is_dir()
        || unpack::is_archive(path)
        || path.is_file() && kind(path).is_ok_and(|kind| kind.is_some_and(is_known))
}

impl History {
    /// Reads files, all files below folders and in archives, and pipes; `-` is standard input. A damaged file gives its
    /// readable part, and a note in the answer.
    ///
    /// # Errors
    /// If a path does not exist, if no file is of a known kind, or if the files are from several clusters.
    pub fn read(paths: &[PathBuf], options: &Options) -> Result<Self, Error> {
        Self::read_with_texts(paths, &[], options)
    }

    /// Like [`Self::read`], with further texts that are no files. Each has the name under which an answer shows it.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_with_texts(paths: &[PathBuf], texts: &[(&str, String)], options: &Options) -> Result<Self, Error> {
        let unpacked = Unpacked::new(paths, texts)?;
        let mut history = Self::read_files(&unpacked, options)?;
        history
            .file_notes
            .iter_mut()
            .for_each(|(path, _)| *path = files::shown(path));
        Ok(history)
    }

    fn read_files(unpacked: &Unpacked, options: &Options) -> Result<Self, Error> {
        let mut history = Self::default();
        (history.release.given, history.is_anonymous) = (options.preset, options.is_anonymous);
        let all = list_files(&unpacked.paths).map_err(|(path, why)| Error::Unreadable(path, why))?;
        let given: BTreeSet<PathBuf> = all.iter().cloned().collect();
        let inputs = history.recognise(all, unpacked)?;
        let (mut owners, mut clusters) = (FileOwners::default(), ClusterIds::default());
        for path in of_kind(&inputs, FileKind::Identity) {
            history.read_or_note(path, |history| {
                directory::identity(path, &mut owners, &mut clusters, history)
            });
        }
        let (newest, older_folders) = metadata::older_folders(&inputs).unzip();
        let is_older = |input: &Input| {
            let mut folders = older_folders.iter().flatten();
            folders.any(|folder| input.path.parent() == Some(folder)) && METADATA.contains(&input.kind)
        };
        let (older, current): (Vec<Input>, Vec<Input>) = inputs.iter().cloned().partition(is_older);
        let ends = metadata::replay(&current, &mut history)?;
        let logs: Vec<&Path> = of_kind(&inputs, FileKind::Log).collect();
        let replayed = logs::read(&logs, &mut owners, &mut clusters, &mut history);
        // A cluster that was migrated keeps the old lines and files.
        history.control.has_zookeeper &= history.log.start.is_none() && history.control.voters().is_none();
        history.infer(&replayed);
        history.read_outputs(&inputs, &mut clusters)?;
        history.configured.unclean = history.unclean_of_controllers();
        let mut inputs = inputs.clone();
        directory::drop_deleted(&mut inputs, &owners, &mut history);
        directory::drop_duplicates(&mut inputs, &owners, &mut history);
        history.read_replicas(&inputs, &owners);
        history.note_outdated_copies(&ends.keys().map(|path| owners.of(path)).collect::<Vec<_>>());
        for (path, end) in ends {
            if let Some(process) = owners.of(&path).map(|id| history.processes.entry(id).or_default()) {
                process.metadata_end = process.metadata_end.max(Some(end));
            }
        }
        history.compare_directories();
        // A renamed folder is a reason to verify the others, so it comes first.
        let mut segments: Vec<&Path> = of_kind(&inputs, FileKind::Data).collect();
        segments.sort_by_key(|path| files::split_suffix(path.parent().map_or("", files::name)).1.is_empty());
        for path in segments {
            history.read_or_note(path, |history| {
                directory::verify_segment(path, &given, &owners, history)
            });
        }
        history.apply_deletions_in_zookeeper();
        clusters.check(|path| owners.of(path).is_some_and(|id| history.has_failed(id)))?;
        if let Some(newest) = newest {
            history.add_older_log(newest, &older, &owners, &clusters)?;
        }
        Ok(history)
    }

    /// Takes the metadata log as outdated if no holder of a copy is known to follow the quorum.
    fn note_outdated_copies(&mut self, holders: &[Option<BrokerId>]) {
        let control = &self.control;
        let has_answer = control.has_table || control.status.is_some();
        let is_observer = |id: BrokerId| control.voters().is_some_and(|voters| !voters.contains(&id));
        let may_be_behind = |id: BrokerId| control.is_lagging(id) || is_observer(id) && !has_answer;
        let is_outdated = !holders.is_empty() && holders.iter().all(|id| id.is_some_and(may_be_behind));
        if is_outdated && self.log.start.is_some() && !self.log.is_overtaken {
            self.log.is_overtaken = true;
            self.notes.push(
                "The copy of the metadata log is from a node that may have stopped fetching. Copy it from the active controller."
                    .to_owned(),
            );
        }
    }

    /// Reads the text of a table of topics alone.
    ///
    /// # Errors
    /// If a row has a [`contradiction`].
    pub fn of_table(name: &str, text: &str, options: &Options) -> Result<Self, Error> {
        let mut history = Self::default();
        (history.release.given, history.is_anonymous) = (options.preset, options.is_anonymous);
        history.files.insert(FileKind::Topics, 1);
        history.read_table(Path::new(name), text)?;
        Ok(history)
    }

    fn read_table(&mut self, path: &Path, text: &str) -> Result<(), Error> {
        let invalid = |words| std::io::Error::new(std::io::ErrorKind::InvalidData, words);
        topics::read(path, text, self).map_err(|words| Error::Unreadable(path.to_owned(), invalid(words)))
    }

    /// Reads the outputs of Kafka's tools, and the files `quorum-state`.
    fn read_outputs(&mut self, inputs: &[Input], clusters: &mut ClusterIds) -> Result<(), Error> {
        for kind in [
            FileKind::Endpoints,
            FileKind::Topics,
            FileKind::Quorum,
            FileKind::QuorumState,
            FileKind::Timeout,
        ] {
            for path in of_kind(inputs, kind) {
                let Ok(text) = files::text(path).inspect_err(|why| self.note_unread(path, why)) else {
                    continue;
                };
                match kind {
                    FileKind::Endpoints => topics::read_endpoints(&text, self),
                    FileKind::Topics => self.read_table(path, &text)?,
                    FileKind::Quorum => quorum::describe(path, &text, clusters, self),
                    FileKind::QuorumState => self.control.stored_voters = quorum::stored_voters(&text),
                    _ => self.control.silence = self.control.silence.max(quorum::silence(&text)),
                }
            }
        }
        Ok(())
    }

    /// Adds the copies of a metadata log from before its new beginning. Without the same cluster id they are of another cluster.
    fn add_older_log(
        &mut self,
        newest: &Path,
        older: &[Input],
        owners: &FileOwners,
        clusters: &ClusterIds,
    ) -> Result<(), Error> {
        let with_id = |path: &Path| {
            owners
                .of(path)
                .filter(|id| clusters.paths().any(|other| owners.of(other) == Some(*id)))
        };
        let mut holders = Brokers::new();
        for input in older {
            match with_id(&input.path).filter(|_| with_id(newest).is_some()) {
                Some(id) if holders.contains(&id) => {}
                Some(id) => holders.push(id),
                None => return Err(Error::TwoClusters(input.path.clone(), newest.to_owned())),
            }
        }
        let mut earlier = Self {
            is_anonymous: self.is_anonymous,
            ..Self::default()
        };
        metadata::replay(older, &mut earlier)?;
        self.control.older_log = Some(OlderLog {
            holders,
            end: (earlier.log.next, earlier.log.last),
            topics: earlier.topics.keys().map(|name| earlier.label(name)).collect(),
        });
        Ok(())
    }

    fn read_replicas(&mut self, inputs: &[Input], owners: &FileOwners) {
        for (at, input) in inputs.iter().enumerate() {
            // Only the last segment of a partition has its end.
            let is_followed = inputs
                .get(at + 1)
                .is_some_and(|next| next.kind == FileKind::Data && next.path.parent() == input.path.parent());
            let is_of_replica = matches!(
                input.kind,
                FileKind::HighWatermarks | FileKind::LeaderEpochs | FileKind::DataDump
            );
            if is_of_replica || input.kind == FileKind::Data && !is_followed {
                self.read_or_note(&input.path, |history| directory::of_replica(input, owners, history));
            }
        }
    }

    fn read_or_note(&mut self, path: &Path, read: impl FnOnce(&mut Self) -> std::io::Result<()>) {
        if let Err(why) = read(self) {
            self.note_unread(path, &why);
        }
    }

    fn recognise(&mut self, mut all: Vec<PathBuf>, unpacked: &Unpacked) -> Result<Vec<Input>, Error> {
        let paths = &unpacked.paths;
        all.retain(|path| !unpacked.archives.contains(path));
        self.file_notes.extend_from_slice(&unpacked.notes);
        let is_packed = |path: &&PathBuf| PACKED.iter().any(|end| files::name(path).ends_with(end));
        let mut inputs = Vec::new();
        for path in &all {
            let is_of_metadata = path
                .parent()
                .is_some_and(|folder| files::name(folder).starts_with("__cluster_metadata"));
            let is_segment = is_of_metadata
                && files::name(path).ends_with(".log")
                && path.metadata().is_ok_and(|file| file.len() > 0);
            match kind(path) {
                _ if is_packed(&path) => self.note_file(path, "is an archive, and is left out: unpack it"),
                Ok(Some(kind)) => {
                    *self.files.entry(kind).or_default() += 1;
                    inputs.push(Input {
                        path: path.clone(),
                        kind,
                    });
                }
                Ok(None) if is_segment => self.note_file(path, "is damaged, and is left out"),
                Ok(None) if paths.contains(path) => self.note_file(path, "is of no known kind, and is left out"),
                Ok(None) => {}
                Err(why) if all.len() == 1 => return Err(Error::Unreadable(path.clone(), why)),
                Err(why) => self.note_unread(path, &why),
            }
        }
        if inputs.is_empty() {
            Err(Error::NoKnownFile(all.len(), all.iter().find(is_packed).cloned()))
        } else {
            Ok(inputs)
        }
    }
}
