//! Reads files and folders in any mixture into a history.

mod dump;
mod files;
mod line;
mod logs;
mod metadata;
mod owners;
mod schema;
mod segment;
mod tables;
mod words;
mod zones;

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use models::rules::Preset;

use crate::history::History;
use files::Input;
pub(crate) use files::{Kind, below, kind};
pub use schema::decode_record;
pub(crate) use segment::{Batches, Stop};

/// The kinds of files of the metadata log.
pub(crate) const METADATA: [Kind; 4] = [Kind::Segment, Kind::Snapshot, Kind::SegmentDump, Kind::SnapshotDump];
/// Extensions of archives, and of compression other than gzip.
const PACKED: [&str; 8] = [".tar", ".tar.gz", ".tgz", ".zip", ".zst", ".xz", ".bz2", ".7z"];

/// Options of reading.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options {
    /// The release whose rules judge. By default the files show it.
    pub preset: Option<&'static Preset>,
    /// Whether answers have numbers instead of the names of topics and files.
    pub is_anonymous: bool,
}

/// The reason why files give no answer.
#[derive(Debug)]
pub enum Error {
    /// A path that was given cannot be opened.
    Unreadable(PathBuf, std::io::Error),
    /// No file is of a known kind. Has the number of files, and an archive among them.
    NoKnownFile(usize, Option<PathBuf>),
    /// These two files are from different clusters.
    TwoClusters(PathBuf, PathBuf),
    /// No file is a binary segment of the metadata log, which a watch needs.
    NoSegment,
    /// The files show the state of no partition.
    NoPartition,
}

impl Error {
    /// Returns a sentence about the way out.
    pub fn help(&self) -> &'static str {
        match self {
            Self::NoKnownFile(_, Some(_)) => "unpack it; only gzip of single files is read as it is",
            Self::TwoClusters(..) => "give the files of one cluster at a time",
            Self::NoSegment => "give the folder __cluster_metadata-0 of a running controller or broker",
            Self::Unreadable(..) | Self::NoKnownFile(..) | Self::NoPartition => {
                "copy the folder __cluster_metadata-0 of a controller, and server.log and state-change.log of the brokers"
            }
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unreadable(path, why) => write!(f, "cannot read {}: {}", path.display(), why.kind()),
            Self::NoKnownFile(_, Some(archive)) => write!(f, "{} is an archive", archive.display()),
            Self::NoKnownFile(0, None) => f.write_str("there is no file to read"),
            Self::NoKnownFile(..) => f.write_str("no file is a metadata log, a log, a checkpoint or a table of Kafka"),
            Self::TwoClusters(one, other) => write!(
                f,
                "{} and {} are from different clusters",
                one.display(),
                other.display()
            ),
            Self::NoSegment => f.write_str("no file is a segment of the metadata log"),
            Self::NoPartition => f.write_str("the files show the state of no partition"),
        }
    }
}

impl std::error::Error for Error {}

/// The cluster ids in the files, each with its first file.
#[derive(Default)]
struct Clusters(BTreeMap<String, PathBuf>);

impl Clusters {
    fn see(&mut self, id: &str, path: &Path) {
        // One log can be from a host that was formatted again. Its last id counts.
        self.0.retain(|_, other| other != path);
        if id.len() == 22 {
            self.0.entry(id.to_owned()).or_insert_with(|| path.to_owned());
        }
    }

    fn check(self) -> Result<(), Error> {
        let mut paths = self.0.into_values();
        paths
            .next()
            .zip(paths.next())
            .map_or(Ok(()), |(one, other)| Err(Error::TwoClusters(one, other)))
    }
}

/// Whether a path is a folder, a part of the metadata log, or a log of a process.
pub fn is_history(path: &Path) -> bool {
    let is_known = |kind: Kind| METADATA.contains(&kind) || kind == Kind::Log;
    path.is_dir() || path.is_file() && kind(path).is_ok_and(|kind| kind.is_some_and(is_known))
}

impl History {
    /// Reads files, and all files below folders. A damaged file gives its readable part, and a note in the answer.
    ///
    /// # Errors
    /// If a path does not exist, if no file is of a known kind, or if the files are from several clusters.
    pub fn read(paths: &[PathBuf], options: &Options) -> Result<Self, Error> {
        let mut history = Self::default();
        (history.release.given, history.is_anonymous) = (options.preset, options.is_anonymous);
        let inputs = history.recognise(paths)?;
        let of = |kind: Kind| {
            inputs
                .iter()
                .filter(move |input| input.kind == kind)
                .map(|input| input.path.as_path())
        };
        let (mut owners, mut clusters) = (owners::Owners::default(), Clusters::default());
        for path in of(Kind::Identity) {
            history.noting(path, |_| tables::identity(path, &mut owners, &mut clusters));
        }
        metadata::replay(&inputs, &mut history)?;
        let replayed = logs::read(
            &of(Kind::Log).collect::<Vec<_>>(),
            &mut owners,
            &mut clusters,
            &mut history,
        );
        history.infer(&replayed);
        for path in of(Kind::Topics) {
            history.noting(path, |history| tables::topics(path, history));
        }
        for path in of(Kind::Quorum) {
            history.noting(path, |history| tables::quorum(path, &mut clusters, history));
        }
        for (at, input) in inputs.iter().enumerate() {
            // Only the last segment of a partition has its end.
            let is_followed = inputs
                .get(at + 1)
                .is_some_and(|next| next.kind == Kind::Data && next.path.parent() == input.path.parent());
            let is_of_replica = matches!(input.kind, Kind::HighWatermarks | Kind::LeaderEpochs | Kind::DataDump);
            if is_of_replica || input.kind == Kind::Data && !is_followed {
                history.noting(&input.path, |history| tables::of_replica(input, &owners, history));
            }
        }
        clusters.check()?;
        Ok(history)
    }

    fn noting(&mut self, path: &Path, read: impl FnOnce(&mut Self) -> std::io::Result<()>) {
        if let Err(why) = read(self) {
            self.note_unread(path, &why);
        }
    }

    fn recognise(&mut self, paths: &[PathBuf]) -> Result<Vec<Input>, Error> {
        let all = below(paths).map_err(|(path, why)| Error::Unreadable(path, why))?;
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
        match inputs.is_empty() {
            true => Err(Error::NoKnownFile(all.len(), all.iter().find(is_packed).cloned())),
            false => Ok(inputs),
        }
    }
}
