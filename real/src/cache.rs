//! The folder of fetched releases and compiled classes, which several processes share.

use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{env, fs};

use crate::Error;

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
    let made = fs::create_dir_all(parent).and_then(|()| tempfile::tempdir_in(parent));
    made.map_err(Error::at(parent))
}

/// Moves a complete folder into the cache. Another process may have done so first.
pub(crate) fn publish(made: &Path, target: &Path) -> Result<(), Error> {
    match fs::rename(made, target) {
        Err(why) if !target.is_dir() => Err(Error::at(target)(why)),
        _ => Ok(()),
    }
}
