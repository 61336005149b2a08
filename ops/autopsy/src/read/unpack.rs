//! Turns archives, pipes and texts in memory into files of a temporary folder, so that all readers see only files.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Component, Path, PathBuf};

use tempfile::TempDir;

use super::archive::{Format, Member};
use super::error::Error;
use super::files::{self, list_files};

/// Maximum bytes and files in the temporary folder.
const LIMITS: Limits = Limits {
    bytes: 32 << 30,
    files: 500_000,
};
/// Maximum depth of an archive below a given folder or archive.
const DEPTH_MAX: usize = 2;
/// Below a folder only files with these endings are unpacked, because a jar is a zip archive, too.
const ENDINGS: [&str; 4] = [".zip", ".tar", ".tar.gz", ".tgz"];
/// Endings of files that no reader opens. Kafka allocates 10 MB for each of them.
const INDEXES: [&str; 2] = [".index", ".timeindex"];

#[derive(Clone, Copy, Default)]
struct Limits {
    bytes: u64,
    files: u64,
}

/// The inputs as files. The temporary folder is removed with this value.
#[derive(Default)]
pub(super) struct Unpacked {
    /// The given files and folders, with a file in place of each pipe and a folder in place of each archive.
    pub(super) paths: Vec<PathBuf>,
    /// The archives below given folders, whose content is among the paths.
    pub(super) archives: Vec<PathBuf>,
    /// Files with the rest of a sentence about their problem.
    pub(super) notes: Vec<(PathBuf, String)>,
    folder: Option<TempDir>,
    /// The number of places in the folder.
    places: usize,
    left: Limits,
}

/// Returns true for a zip or tar archive.
pub(super) fn is_archive(path: &Path) -> bool {
    path.is_file() && Format::of(path).is_some()
}

impl Unpacked {
    pub(super) fn new(paths: &[PathBuf], texts: &[(&str, String)]) -> Result<Self, Error> {
        Self::within(LIMITS, paths, texts)
    }

    fn within(left: Limits, paths: &[PathBuf], texts: &[(&str, String)]) -> Result<Self, Error> {
        let mut unpacked = Self {
            left,
            ..Self::default()
        };
        for (at, path) in paths.iter().enumerate() {
            if !paths[..at].contains(path) {
                unpacked.add(path).map_err(|why| Error::Unreadable(path.clone(), why))?;
            }
        }
        let added = unpacked.add_texts(texts);
        added.map_err(|why| Error::Unreadable("the texts".into(), why))?;
        Ok(unpacked)
    }

    fn add(&mut self, path: &Path) -> io::Result<()> {
        let path = if path == Path::new("-") {
            self.add_pipe(Path::new("standard input"), &mut io::stdin().lock())?
        } else if is_pipe(path) {
            // The number in `/dev/fd/63` would pass for the id of a broker.
            let number = files::name(path).parse::<u32>();
            let name = number.map_or_else(|_| path.to_owned(), |number| format!("pipe {number}").into());
            self.add_pipe(&name, &mut File::open(path)?)?
        } else {
            path.to_owned()
        };
        if is_archive(&path) {
            return self.add_archive(&path, 0);
        }
        self.paths.push(path.clone());
        if path.is_dir() {
            self.add_archives_below(path, 1)
        } else {
            Ok(())
        }
    }

    fn add_pipe(&mut self, name: &Path, pipe: &mut dyn Read) -> io::Result<PathBuf> {
        let path = self.place(name)?;
        self.write(&path, pipe)?.map(|()| path)
    }

    fn add_texts(&mut self, texts: &[(&str, String)]) -> io::Result<()> {
        if texts.is_empty() {
            return Ok(());
        }
        // The folder is the given path, so a text that no reader needs gets no note.
        let folder = self.place(Path::new(""))?;
        for (name, text) in texts {
            let path = below(&folder, Path::new(name)).ok_or(ErrorKind::InvalidFilename)?;
            self.write(&path, &mut text.as_bytes())??;
        }
        self.paths.push(folder);
        Ok(())
    }

    fn add_archives_below(&mut self, folder: PathBuf, depth: usize) -> io::Result<()> {
        for path in list_files(&[folder]).map_err(|(_, why)| why)? {
            let has_ending = ENDINGS.iter().any(|ending| files::name(&path).ends_with(ending));
            if has_ending && depth <= DEPTH_MAX && is_archive(&path) {
                self.add_archive(&path, depth)?;
            }
        }
        Ok(())
    }

    /// Unpacks an archive into a folder of its name. A damaged archive gives its readable part, and a note.
    fn add_archive(&mut self, archive: &Path, depth: usize) -> io::Result<()> {
        let is_given = depth == 0;
        let format = Format::of(archive).filter(|_| !self.archives.iter().any(|known| known == archive));
        let Some(format) = format else { return Ok(()) };
        self.archives.push(archive.to_owned());
        let folder = self.place(&files::shown(archive))?;
        fs::create_dir_all(&folder).map_err(unwritten)?;
        let mut fatal = None;
        let listed = format.list(archive, &mut |name, member| {
            let added = self.add_member(&folder, name, member);
            added.map_err(|why| fatal.insert(why).kind().into())
        });
        match (fatal, listed) {
            (Some(why), _) => return Err(why),
            (None, Err(_)) if is_given && folder.read_dir()?.next().is_none() => {
                return Err(io::Error::other("the archive is damaged or cut"));
            }
            (None, Err(_)) => self.note(archive, "is damaged or cut, and files in it may be missing"),
            (None, Ok(())) => {}
        }
        self.paths.push(folder.clone());
        self.add_archives_below(folder, depth + 1)
    }

    fn add_member(&mut self, folder: &Path, name: &Path, member: Member<'_>) -> io::Result<()> {
        self.left.files = self.left.files.checked_sub(1).ok_or_else(too_large)?;
        let Some(path) = below(folder, name) else {
            self.note(folder, "has a file whose path leads out of it, which is left out");
            return Ok(());
        };
        // macOS adds a file of attributes for each file.
        let file = files::name(&path);
        if file.starts_with("._") || INDEXES.iter().any(|ending| file.ends_with(ending)) {
            return Ok(());
        }
        let copied = match member {
            Member::File(content) => self.write(&path, content)?,
            Member::HardLink(earlier) => match below(folder, &earlier).filter(|other| *other != path).map(File::open) {
                Some(Ok(mut content)) => self.write(&path, &mut content)?,
                Some(Err(_)) | None => Err(ErrorKind::NotFound.into()),
            },
            Member::LeftOut(problem) => {
                self.note(&path, problem);
                Ok(())
            }
        };
        if let Err(why) = copied {
            self.note(&path, &format!("cannot be unpacked to its end ({})", why.kind()));
        }
        Ok(())
    }

    /// Writes a file. The outer error is a limit or a full disk, and the inner one concerns only this file.
    fn write(&mut self, path: &Path, content: &mut dyn Read) -> io::Result<io::Result<()>> {
        let created = fs::create_dir_all(path.parent().unwrap_or(path)).and_then(|()| File::create(path));
        let mut file = match created {
            Ok(file) => file,
            Err(why) if why.kind() == ErrorKind::StorageFull => return Err(unwritten(why)),
            Err(why) => return Ok(Err(why)),
        };
        let mut buffer = vec![0; 64 << 10];
        loop {
            let count = match content.read(&mut buffer) {
                Ok(0) => return Ok(Ok(())),
                Ok(count) => count,
                Err(why) if why.kind() == ErrorKind::Interrupted => continue,
                Err(why) => return Ok(Err(why)),
            };
            self.left.bytes = self.left.bytes.checked_sub(count as u64).ok_or_else(too_large)?;
            file.write_all(&buffer[..count]).map_err(unwritten)?;
        }
    }

    /// Returns a new path in the temporary folder, which answers show as `shown`.
    fn place(&mut self, shown: &Path) -> io::Result<PathBuf> {
        let folder = match &self.folder {
            Some(folder) => folder,
            None => self.folder.insert(private_folder().map_err(unwritten)?),
        };
        self.places += 1;
        Ok(files::stand_in(folder.path(), self.places, shown))
    }

    fn note(&mut self, path: &Path, problem: &str) {
        let note = (path.to_owned(), problem.to_owned());
        if self.notes.last() != Some(&note) {
            self.notes.push(note);
        }
    }
}

fn private_folder() -> io::Result<TempDir> {
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix("sim-").tempdir()
}

/// Returns the path of a member, unless its name leads out of the folder. No link is ever created, so the name decides.
fn below(folder: &Path, name: &Path) -> Option<PathBuf> {
    let mut path = folder.to_owned();
    for part in name.components() {
        match part {
            Component::Normal(part) => path.push(part),
            Component::RootDir | Component::CurDir => {}
            Component::ParentDir | Component::Prefix(_) => return None,
        }
    }
    (path != folder).then_some(path)
}

#[cfg(unix)]
fn is_pipe(path: &Path) -> bool {
    use std::os::unix::fs::FileTypeExt;
    path.metadata().is_ok_and(|file| file.file_type().is_fifo())
}

#[cfg(not(unix))]
fn is_pipe(_: &Path) -> bool {
    false
}

fn too_large() -> io::Error {
    let (gibibytes, files) = (LIMITS.bytes >> 30, LIMITS.files);
    io::Error::other(format!(
        "it unpacks to more than {gibibytes} GiB or {files} files; unpack it, and give the folder"
    ))
}

fn unwritten(why: io::Error) -> io::Error {
    io::Error::other(format!(
        "the temporary folder cannot be written ({}); TMPDIR names another one",
        why.kind()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn archive_of_three_files(folder: &Path) -> PathBuf {
        let mut builder = tar::Builder::new(Vec::new());
        for name in ["a.log", "b.log", "c.log"] {
            let mut header = tar::Header::new_gnu();
            header.set_size(100);
            builder.append_data(&mut header, name, &[b'x'; 100][..]).unwrap();
        }
        fs::write(folder.join("three.tar"), builder.into_inner().unwrap()).unwrap();
        folder.join("three.tar")
    }

    #[test]
    fn an_archive_beyond_a_limit_is_refused() {
        let folder = TempDir::new().unwrap();
        let paths = [archive_of_three_files(folder.path())];
        for (bytes, files, fits) in [(300, 3, true), (299, 3, false), (300, 2, false)] {
            let unpacked = Unpacked::within(Limits { bytes, files }, &paths, &[]);
            let refusal = unpacked.err().map(|why| why.to_string());
            assert_eq!(refusal.is_some_and(|why| why.contains("unpacks to more than")), !fits);
        }
    }
}
