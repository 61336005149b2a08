//! Reads files and folders in any mixture into a history.

mod archive;
mod cluster_ids;
mod detect;
mod dump;
mod error;
mod files;
mod line;
mod logs;
mod metadata;
mod owners;
mod schema;
mod segment;
mod tables;
mod unpack;
mod words;
mod zones;

use std::path::{Path, PathBuf};

use models::rules::Preset;

use crate::file_kind::{FileKind, METADATA};
use crate::history::History;
use cluster_ids::ClusterIds;
pub(crate) use detect::kind;
pub use error::Error;
use files::Input;
pub(crate) use files::list_files;
pub use schema::decode_record;
pub(crate) use segment::{Batches, EndOfBatches};
pub use segment::{DecodedBatch, decode_batches};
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
        let inputs = history.recognise(unpacked)?;
        let of = |kind: FileKind| {
            inputs
                .iter()
                .filter(move |input| input.kind == kind)
                .map(|input| input.path.as_path())
        };
        let (mut owners, mut clusters) = (owners::FileOwners::default(), ClusterIds::default());
        for path in of(FileKind::Identity) {
            history.read_or_note(path, |_| tables::identity(path, &mut owners, &mut clusters));
        }
        metadata::replay(&inputs, &mut history)?;
        let replayed = logs::read(
            &of(FileKind::Log).collect::<Vec<_>>(),
            &mut owners,
            &mut clusters,
            &mut history,
        );
        history.infer(&replayed);
        for path in of(FileKind::Topics) {
            history.read_or_note(path, |history| tables::topics(path, history));
        }
        for path in of(FileKind::Quorum) {
            history.read_or_note(path, |history| tables::quorum(path, &mut clusters, history));
        }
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
                history.read_or_note(&input.path, |history| tables::of_replica(input, &owners, history));
            }
        }
        clusters.check()?;
        Ok(history)
    }

    fn read_or_note(&mut self, path: &Path, read: impl FnOnce(&mut Self) -> std::io::Result<()>) {
        if let Err(why) = read(self) {
            self.note_unread(path, &why);
        }
    }

    fn recognise(&mut self, unpacked: &Unpacked) -> Result<Vec<Input>, Error> {
        let paths = &unpacked.paths;
        let mut all = list_files(paths).map_err(|(path, why)| Error::Unreadable(path, why))?;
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
        match inputs.is_empty() {
            true => Err(Error::NoKnownFile(all.len(), all.iter().find(is_packed).cloned())),
            false => Ok(inputs),
        }
    }
}
