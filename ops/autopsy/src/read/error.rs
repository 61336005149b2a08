//! The errors of reading.

use std::fmt;
use std::path::PathBuf;

use super::files::shown;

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
            Self::NoKnownFile(_, Some(_)) => "unpack it; only zip, tar and gzip are read as they are",
            Self::Unreadable(_, why) if why.kind() == std::io::ErrorKind::InvalidData => {
                "copy the file again, unchanged"
            }
            Self::TwoClusters(..) => {
                "give the files of one cluster at a time. If a node was formatted with a new cluster id, keep it stopped, check its volume, and ask without its files. Before it starts, move its new directories away, and format it with the id of the others"
            }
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
            Self::Unreadable(path, why) => match why.get_ref() {
                Some(sentence) => write!(f, "cannot read {}: {sentence}", shown(path).display()),
                None => write!(f, "cannot read {}: {}", shown(path).display(), why.kind()),
            },
            Self::NoKnownFile(_, Some(archive)) => write!(f, "{} is an archive", shown(archive).display()),
            Self::NoKnownFile(0, None) => f.write_str("there is no file to read"),
            Self::NoKnownFile(..) => f.write_str("no file is a metadata log, a log, a checkpoint or a table of Kafka"),
            Self::TwoClusters(one, other) => write!(
                f,
                "{} and {} are from different clusters",
                shown(one).display(),
                shown(other).display()
            ),
            Self::NoSegment => f.write_str("no file is a segment of the metadata log"),
            Self::NoPartition => f.write_str("the files show the state of no partition"),
        }
    }
}

impl std::error::Error for Error {}
