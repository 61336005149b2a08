//! Writes the files of all commands: a result replaces only an earlier result of its kind, and a failed write leaves nothing behind.
//!
//! Each function takes a test, `is_earlier`, which gets the text of an existing file and says whether that file may be replaced. An empty
//! file is always replaced. A link stays, and its target changes. A device or a pipe, such as `/dev/stdout`, is written directly.

use std::fmt;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

use crate::input::diagnostic::{Diagnostic, Kind, reason};

/// Maximum number of bytes of an existing file that `is_earlier` gets.
const INSPECTED_BYTES_MAX: u64 = 16 << 20;

/// The test of a result that replaces no other file.
pub fn nothing(_existing: &str) -> bool {
    false
}

/// The reason why a result is not written.
#[derive(Debug)]
pub enum WriteError {
    /// The file exists, and is no earlier result.
    InUse(PathBuf),
    /// The folder of this file does not exist.
    NoFolder(PathBuf),
    /// The system has refused to write this file.
    File(PathBuf, io::Error),
    /// The system has refused to create this folder, or a file in it.
    Folder(PathBuf, io::Error),
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::InUse(path) => write!(f, "{} already exists with different content", path.display()),
            Self::NoFolder(path) => write!(f, "cannot write {}: the folder does not exist", path.display()),
            Self::File(path, why) => write!(f, "cannot write {}: {}", path.display(), reason(why)),
            Self::Folder(path, why) if path.is_dir() => {
                write!(f, "cannot write into the folder {}: {}", path.display(), reason(why))
            }
            Self::Folder(path, why) => write!(f, "cannot make the folder {}: {}", path.display(), reason(why)),
        }
    }
}

impl std::error::Error for WriteError {}

impl From<WriteError> for Diagnostic {
    fn from(error: WriteError) -> Diagnostic {
        let help = match error {
            WriteError::InUse(_) => "choose another name",
            WriteError::NoFolder(_) => "create it, or choose another place",
            WriteError::File(..) | WriteError::Folder(..) => "choose another place",
        };
        Diagnostic::error(Kind::Io, error.to_string()).help(help)
    }
}

/// What a path leads to.
enum Target {
    Missing,
    /// A file that may be replaced, by its path without links.
    Replaceable(PathBuf),
    /// A device or a pipe.
    Stream,
}

fn target(path: &Path, is_earlier: impl Fn(&str) -> bool) -> Result<Target, WriteError> {
    let refused = |why| WriteError::File(path.to_owned(), why);
    let Ok(metadata) = fs::metadata(path) else {
        // A link without a target could lead anywhere.
        if path.is_symlink() {
            return Err(WriteError::InUse(path.to_owned()));
        }
        if !folder_of(path).is_dir() {
            return Err(WriteError::NoFolder(path.to_owned()));
        }
        return Ok(Target::Missing);
    };
    if metadata.is_dir() {
        return Err(refused(io::ErrorKind::IsADirectory.into()));
    }
    if !metadata.is_file() || is_descriptor(path) {
        return Ok(Target::Stream);
    }

    let mut start = Vec::new();
    let read = File::open(path).and_then(|file| file.take(INSPECTED_BYTES_MAX).read_to_end(&mut start));
    if read.map_err(refused)? > 0 && !is_earlier(&String::from_utf8_lossy(&start)) {
        return Err(WriteError::InUse(path.to_owned()));
    }
    // A rename would also replace a file that its owner has made read-only.
    File::options().append(true).open(path).map_err(refused)?;
    fs::canonicalize(path).map(Target::Replaceable).map_err(refused)
}

/// Returns true for the name of an open descriptor. If the shell has redirected it, it leads to a plain file that has other output, too.
fn is_descriptor(path: &Path) -> bool {
    let names = ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc/self/fd"];
    names.iter().any(|name| path.starts_with(name))
}

fn open_stream(path: &Path) -> io::Result<File> {
    // Opened by its name, a redirected output would get a second position, and the two writers would overwrite each other.
    #[cfg(unix)]
    match path.to_str() {
        Some("/dev/stdout") => return Ok(std::os::fd::AsFd::as_fd(&io::stdout()).try_clone_to_owned()?.into()),
        Some("/dev/stderr") => return Ok(std::os::fd::AsFd::as_fd(&io::stderr()).try_clone_to_owned()?.into()),
        Some(_) | None => {}
    }
    File::options().append(true).open(path)
}

fn folder_of(path: &Path) -> &Path {
    let parent = path.parent().filter(|folder| !folder.as_os_str().is_empty());
    parent.unwrap_or(Path::new("."))
}

/// Creates a file that is removed again unless it is persisted.
fn temporary_in(folder: &Path) -> io::Result<NamedTempFile> {
    // The files of `tempfile` itself are private to their owner, and its errors name the temporary path.
    let mut builder = tempfile::Builder::new();
    builder.prefix(".sim-").make_in(folder, |path| File::create_new(path))
}

/// Refuses a path at which [`write`] would fail, and changes nothing. Commands call this before their work.
///
/// # Errors
/// As for [`write`].
pub fn check(path: &Path, is_earlier: impl Fn(&str) -> bool) -> Result<(), WriteError> {
    let file = match target(path, is_earlier)? {
        // Opening a named pipe would wait for its reader, and closing it would end that reader.
        Target::Stream => return Ok(()),
        Target::Missing => path.to_owned(),
        Target::Replaceable(file) => file,
    };
    // Permissions do not show a read-only disk.
    let tried = temporary_in(folder_of(&file));
    tried.map(drop).map_err(|why| WriteError::File(path.to_owned(), why))
}

/// Refuses a folder that cannot be created or takes no files, and changes nothing.
///
/// # Errors
/// Returns the refusal of the system.
pub fn check_folder(folder: &Path) -> Result<(), WriteError> {
    let nearest = folder.ancestors().find(|path| path.exists());
    let nearest = nearest.unwrap_or(Path::new("."));
    let tried = if nearest.is_dir() {
        temporary_in(nearest).map(drop)
    } else {
        Err(io::ErrorKind::AlreadyExists.into())
    };
    tried.map_err(|why| WriteError::Folder(folder.to_owned(), why))
}

/// Writes a file, unless it already has this content.
///
/// # Errors
/// If another kind of file has the name, or if the system refuses. An existing file is then unchanged.
pub fn write(path: &Path, content: impl AsRef<[u8]>, is_earlier: impl Fn(&str) -> bool) -> Result<(), WriteError> {
    if has_content(path, content.as_ref()) {
        return Ok(());
    }
    write_with(path, is_earlier, |file| file.write_all(content.as_ref()))
}

fn has_content(path: &Path, content: &[u8]) -> bool {
    let has_size = fs::metadata(path).is_ok_and(|there| there.is_file() && there.len() == content.len() as u64);
    has_size && !is_descriptor(path) && fs::read(path).is_ok_and(|there| there == content)
}

/// Lets `fill` write a temporary file beside the target, and then renames that file. The target keeps its permissions.
///
/// # Errors
/// As for [`write`].
pub fn write_with(
    path: &Path,
    is_earlier: impl Fn(&str) -> bool,
    fill: impl FnOnce(&mut File) -> io::Result<()>,
) -> Result<(), WriteError> {
    let written = match target(path, is_earlier)? {
        Target::Stream => open_stream(path).and_then(|mut stream| fill(&mut stream)),
        Target::Missing => temporary_in(folder_of(path)).and_then(|mut new| {
            fill(new.as_file_mut())?;
            new.persist(path).map(drop).map_err(|failure| failure.error)
        }),
        Target::Replaceable(file) => temporary_in(folder_of(&file)).and_then(|mut new| {
            new.as_file().set_permissions(fs::metadata(&file)?.permissions())?;
            fill(new.as_file_mut())?;
            new.persist(file).map(drop).map_err(|failure| failure.error)
        }),
    };
    written.map_err(|why| WriteError::File(path.to_owned(), why))
}

/// Writes files that belong together, and creates their folders.
///
/// # Errors
/// As for [`write`]. No new file or folder remains then.
pub fn write_all<C: AsRef<[u8]>>(files: &[(PathBuf, C)], is_earlier: impl Fn(&str) -> bool) -> Result<(), WriteError> {
    let mut created = Created::default();
    for (path, content) in files {
        created.folder(folder_of(path))?;
        if !has_content(path, content.as_ref()) {
            target(path, &is_earlier)?;
        }
    }

    for (path, content) in files {
        let is_new = !path.exists();
        write(path, content, &is_earlier)?;
        if is_new {
            created.files.push(path.clone());
        }
    }
    created.keep();
    Ok(())
}

/// Creates a file that grows while a command runs. An earlier result cannot be made again, so it is renamed to the first free name of
/// `NAME.1`, `NAME.2` and so on. Returns the open file, and that name.
///
/// # Errors
/// As for [`write`].
pub fn start(path: &Path, is_earlier: impl Fn(&str) -> bool) -> Result<(File, Option<PathBuf>), WriteError> {
    let refused = |why| WriteError::File(path.to_owned(), why);
    let earlier = match target(path, is_earlier)? {
        Target::Stream => return Ok((open_stream(path).map_err(refused)?, None)),
        Target::Missing => false,
        Target::Replaceable(file) => fs::metadata(file).map_err(refused)?.len() > 0,
    };

    let numbered = |number: u32| {
        let mut name = path.as_os_str().to_owned();
        name.push(format!(".{number}"));
        PathBuf::from(name)
    };
    let mut renamed = None;
    if earlier {
        let free = (1..).map(numbered).find(|name| name.symlink_metadata().is_err());
        let free = free.expect("a folder has fewer files than there are numbers");
        fs::rename(path, &free).map_err(refused)?;
        renamed = Some(free);
    }
    Ok((File::create(path).map_err(refused)?, renamed))
}

/// What a command has created so far. Dropping it removes all that, except for a folder that has got other files.
#[derive(Default)]
pub struct Created {
    files: Vec<PathBuf>,
    /// The folders in which everything is this command's.
    numbered: Vec<PathBuf>,
    /// A folder comes after the one that contains it.
    folders: Vec<PathBuf>,
}

impl Created {
    /// Creates a folder and those above it, if they are missing.
    ///
    /// # Errors
    /// Returns the refusal of the system.
    pub fn folder(&mut self, folder: &Path) -> Result<(), WriteError> {
        let is_missing = |path: &&Path| !path.as_os_str().is_empty() && !path.exists();
        let missing = Vec::from_iter(folder.ancestors().take_while(is_missing));
        self.folders.extend(missing.into_iter().rev().map(Path::to_owned));
        fs::create_dir_all(folder).map_err(|why| WriteError::Folder(folder.to_owned(), why))
    }

    /// Creates the first free folder of `NAME-1`, `NAME-2` and so on, and returns its path. No other process gets the same one.
    ///
    /// # Errors
    /// Returns the refusal of the system.
    pub fn numbered_folder(&mut self, parent: &Path, name: &str) -> Result<PathBuf, WriteError> {
        self.folder(parent)?;
        let mut number = 1_u64;
        loop {
            let folder = parent.join(format!("{name}-{number}"));
            match fs::create_dir(&folder) {
                Ok(()) => {
                    self.numbered.push(folder.clone());
                    return Ok(folder);
                }
                Err(why) if why.kind() == io::ErrorKind::AlreadyExists => number += 1,
                Err(why) => return Err(WriteError::Folder(parent.to_owned(), why)),
            }
        }
    }

    /// Adds a file that this command has created, or is about to create.
    pub fn file(&mut self, path: PathBuf) {
        self.files.push(path);
    }

    /// Keeps everything, because the command has a result.
    pub fn keep(mut self) {
        self.files.clear();
        self.numbered.clear();
        self.folders.clear();
    }
}

impl Drop for Created {
    fn drop(&mut self) {
        // Whatever cannot be removed only takes space.
        self.files.iter().for_each(|path| drop(fs::remove_file(path)));
        self.numbered.iter().for_each(|path| drop(fs::remove_dir_all(path)));
        self.folders.iter().rev().for_each(|path| drop(fs::remove_dir(path)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_result(text: &str) -> bool {
        text.starts_with("result")
    }

    fn count_entries(folder: &Path) -> usize {
        fs::read_dir(folder).unwrap().count()
    }

    #[test]
    fn only_an_earlier_result_is_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.txt");
        for text in ["", "result 1", "result 2, longer", "notes"] {
            check(&path, is_result).unwrap();
            write(&path, text, is_result).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), text);
        }

        assert!(matches!(check(&path, is_result), Err(WriteError::InUse(_))));
        assert!(matches!(write(&path, "result", is_result), Err(WriteError::InUse(_))));
        assert!(matches!(start(&path, is_result), Err(WriteError::InUse(_))));
        assert!(write(&folder.path().join("no/a.txt"), "", is_result).is_err());
        assert!(write(folder.path(), "", is_result).is_err());
        assert_eq!(fs::read_to_string(&path).unwrap(), "notes");
        assert_eq!(count_entries(folder.path()), 1);
    }

    #[test]
    fn a_failed_write_leaves_nothing_behind() {
        let folder = tempfile::tempdir().unwrap();
        let failure = write_with(&folder.path().join("a"), nothing, |file| {
            file.write_all(b"half")?;
            Err(io::ErrorKind::ReadOnlyFilesystem.into())
        });
        assert!(failure.unwrap_err().to_string().ends_with("a: the disk is read-only"));

        let too_long = "x".repeat(1_000);
        let files = ["new/inner/a", &format!("new/{too_long}")].map(|name| (folder.path().join(name), "text"));
        assert!(write_all(&files, nothing).is_err());
        assert_eq!(count_entries(folder.path()), 0);
    }

    #[test]
    fn a_growing_file_sets_its_predecessor_aside() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("run");
        fs::write(&path, "result 1").unwrap();
        let (_, renamed) = start(&path, is_result).unwrap();
        assert_eq!(fs::read_to_string(renamed.unwrap()).unwrap(), "result 1");
        assert_eq!(fs::read_to_string(&path).unwrap(), "");
    }

    #[cfg(not(unix))]
    #[test]
    fn links_devices_and_permissions_stay() {
        let _ = crate::needs::has("the links and devices of Unix", false);
    }

    #[cfg(unix)]
    #[test]
    fn links_devices_and_permissions_stay() {
        use std::os::unix::fs::{PermissionsExt, symlink};
        let folder = tempfile::tempdir().unwrap();
        let (path, link) = (folder.path().join("a.txt"), folder.path().join("link"));
        symlink("a.txt", &link).unwrap();
        assert!(matches!(write(&link, "result", is_result), Err(WriteError::InUse(_))));

        write(&path, "result 1", is_result).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
        write(&link, "result 2", is_result).unwrap();
        assert!(link.is_symlink());
        assert_eq!(fs::read_to_string(&path).unwrap(), "result 2");
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o640);

        write(Path::new("/dev/null"), "c", nothing).unwrap();
        assert!(!fs::metadata("/dev/null").unwrap().is_file());
    }
}
