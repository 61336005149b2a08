//! The folder of fetched releases and compiled classes, which several processes share.

use std::io::{Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{env, fs};

use crate::Error;

/// The file in which a folder of the cache lists its files, each with its size.
const CONTENTS: &str = ".contents";
const UNFINISHED: &str = ".unfinished-";
/// No process still uses an unfinished folder of this age, or the classes for an earlier build.
const OLD: Duration = Duration::from_secs(7 * 24 * 3600);

/// Returns the folder of fetched releases and compiled classes: `REAL_KAFKA_HOME`, or else `~/.cache/real-kafka`.
///
/// # Errors
/// If neither that variable nor a home folder is set.
pub fn cache() -> Result<PathBuf, Error> {
    let named = env::var_os("REAL_KAFKA_HOME").filter(|name| !name.is_empty());
    let at_home = || Some(env::home_dir()?.join(".cache").join("real-kafka"));
    let folder = named.map(PathBuf::from).or_else(at_home);
    let folder = folder.ok_or_else(|| Error::new("there is no home folder").help("set REAL_KAFKA_HOME to a folder"))?;
    std::path::absolute(&folder).map_err(Error::at(&folder))
}

/// Returns the size of a file, and the time of its last change.
pub(crate) fn stamp(file: &Path) -> Option<(u64, SystemTime)> {
    let metadata = fs::metadata(file).ok()?;
    Some((metadata.len(), metadata.modified().ok()?))
}

/// Returns a temporary folder on the file system of `target`.
pub(crate) fn temp_dir_next_to(target: &Path) -> Result<tempfile::TempDir, Error> {
    let parent = target.parent().expect("it is inside the cache");
    remove_old(target, UNFINISHED);
    let made = fs::create_dir_all(parent).and_then(|()| tempfile::TempDir::with_prefix_in(UNFINISHED, parent));
    made.map_err(Error::at(parent))
}

/// Removes the old folders next to `target` whose names begin like this.
pub(crate) fn remove_old(target: &Path, prefix: &str) {
    for folder in target
        .parent()
        .into_iter()
        .flat_map(entries)
        .filter(|folder| name_of(folder).starts_with(prefix))
    {
        if stamp(&folder).and_then(|(_, changed)| changed.elapsed().ok()) > Some(OLD) {
            let _ = fs::remove_dir_all(folder);
        }
    }
}

/// Moves a complete folder into the cache. If one is there, from another process or damaged, that gets only the files which it lacks.
pub(crate) fn publish(made: &Path, target: &Path) -> Result<(), Error> {
    let files = files_in(made, "");
    let contents: String = files.iter().map(|(size, name)| format!("{size} {name}\n")).collect();
    fs::write(made.join(CONTENTS), contents).map_err(Error::at(made))?;
    if fs::rename(made, target).is_ok() {
        return Ok(());
    }
    let lacking = files
        .iter()
        .filter(|(size, name)| !is_intact(&target.join(name), *size));
    for name in lacking.map(|(_, name)| name.as_str()).chain([CONTENTS]) {
        let file = target.join(name);
        let folder = fs::create_dir_all(file.parent().unwrap_or(target));
        folder
            .and_then(|()| fs::rename(made.join(name), &file))
            .map_err(Error::at(&file))?;
    }
    Ok(())
}

/// Returns whether a folder still has all files with which it was published. `None` if it has no list of them.
pub(crate) fn is_whole(folder: &Path) -> Option<bool> {
    let contents = fs::read_to_string(folder.join(CONTENTS)).ok()?;
    let is_there = |line: &str| {
        let (size, name) = line.split_once(' ')?;
        Some(is_intact(&folder.join(name), size.parse().ok()?))
    };
    Some(contents.ends_with('\n') && contents.lines().all(|line| is_there(line) == Some(true)))
}

/// Returns true if a file ends with the directory of a ZIP archive, which a download or a build writes last.
pub(crate) fn is_whole_jar(file: &Path) -> bool {
    const TAIL_BYTES: u64 = 1024;
    let mut tail = Vec::new();
    let read = fs::File::open(file).and_then(|mut file| {
        file.seek(SeekFrom::Start(file.metadata()?.len().saturating_sub(TAIL_BYTES)))?;
        file.read_to_end(&mut tail)
    });
    read.is_ok() && tail.windows(4).any(|bytes| bytes == b"PK\x05\x06")
}

/// Returns the paths in a folder, sorted. A file or a missing folder has none.
pub(crate) fn entries(folder: &Path) -> std::vec::IntoIter<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths.into_iter()
}

pub(crate) fn name_of(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// A user may have put a patched jar into the cache, which must not be overwritten.
fn is_intact(file: &Path, size: u64) -> bool {
    stamp(file).is_some_and(|(actual, _)| actual == size) || is_whole_jar(file)
}

/// Returns the size and the relative path of each file in a folder and below it.
fn files_in(folder: &Path, prefix: &str) -> Vec<(u64, String)> {
    let of_entry = |path: PathBuf| {
        let name = format!("{prefix}{}", name_of(&path));
        if path.is_dir() {
            files_in(&path, &format!("{name}/"))
        } else {
            Vec::from_iter(stamp(&path).map(|(size, _)| (size, name)))
        }
    };
    entries(folder).flat_map(of_entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_folder_is_noticed_and_repaired_and_keeps_a_patched_jar() {
        let cache = tempfile::tempdir().unwrap();
        let target = cache.path().join("target");
        let fill = || {
            let made = temp_dir_next_to(&target).unwrap();
            fs::create_dir(made.path().join("a")).unwrap();
            for file in ["a/B.class", "c.jar"] {
                fs::write(made.path().join(file), "original").unwrap();
            }
            publish(made.path(), &target).unwrap();
        };
        fill();
        fs::write(target.join("c.jar"), "patched PK\x05\x06").unwrap();
        let damages: [fn(&Path) -> std::io::Result<()>; 3] = [
            |target| fs::write(target.join("a/B.class"), ""),
            |target| fs::remove_dir_all(target.join("a")),
            |target| fs::write(target.join(CONTENTS), ""),
        ];
        for damage in damages {
            damage(&target).unwrap();
            assert_eq!(is_whole(&target), Some(false));
            fill();
            assert_eq!(is_whole(&target), Some(true));
        }
        assert!(fs::read(target.join("c.jar")).unwrap().starts_with(b"patched"));
    }
}
