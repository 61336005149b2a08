//! Copies, fails, limits and fills whole log directories.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::programs::finish;

/// The extensions of the folders beside a log directory.
const SNAPSHOT: &str = "snapshot";
const FAILED: &str = "failed";
const MOVING: &str = "moving";

/// The log directories that are a tmpfs, each with its size in bytes. Dropping this value unmounts them.
#[derive(Default)]
pub(super) struct Mounts(Vec<(PathBuf, u64)>);

impl Mounts {
    /// Moves a directory to a tmpfs of this size.
    pub(crate) fn limit(&mut self, directory: &Path, size_mib: u32) -> io::Result<()> {
        if self.size(directory).is_some() {
            return Err(io::Error::other("it has a size already"));
        }
        let moving = directory.with_extension(MOVING);
        copy(directory, &moving)?;
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", &format!("size={size_mib}m"), "tmpfs"]);
        mount.arg(directory);
        let mounted = finish(mount).map_err(|why| io::Error::other(format!("a tmpfs cannot be mounted: {why}")));
        let moved = mounted.and_then(|()| {
            // If the files do not fit, the unmount uncovers the originals.
            let mut new = Self(vec![(directory.to_owned(), u64::from(size_mib) << 20)]);
            copy(&moving, directory).map(|()| self.0.append(&mut new.0))
        });
        fs::remove_dir_all(&moving).and(moved)
    }

    /// Takes all free space. Any other file system than a tmpfs of this cluster is shared with the rest of the machine.
    pub(crate) fn fill(&self, directory: &Path) -> io::Result<()> {
        let unlimited =
            || io::Error::other("only a directory with a size can be filled: `size DIR 16 MiB` gives it one");
        let size = self.size(directory).ok_or_else(unlimited)?;
        let mut filler = File::options()
            .create(true)
            .append(true)
            .open(directory.join("filler"))?;
        let block = [0; 4096];
        match (0..=size / block.len() as u64).try_for_each(|_| filler.write_all(&block)) {
            Err(why) if why.kind() == ErrorKind::StorageFull => Ok(()),
            Err(why) => Err(why),
            Ok(()) => Err(io::Error::other("it has more space than its size")),
        }
    }

    /// Removes a file or a folder. A tmpfs only loses its content.
    pub(crate) fn remove(&self, path: &Path) -> io::Result<()> {
        if self.size(path).is_some() {
            fs::read_dir(path)?.try_for_each(|entry| self.remove(&entry?.path()))
        } else if path.is_dir() {
            fs::remove_dir_all(path)
        } else {
            fs::remove_file(path)
        }
    }

    pub(crate) fn snapshot(&self, directory: &Path) -> io::Result<()> {
        let snapshot = directory.with_extension(SNAPSHOT);
        self.remove_if_present(&snapshot)?;
        copy(directory, &snapshot)
    }

    pub(crate) fn restore(&self, directory: &Path) -> io::Result<()> {
        let snapshot = directory.with_extension(SNAPSHOT);
        if !snapshot.is_dir() {
            return Err(io::Error::other("it has no snapshot"));
        }
        self.replace(directory)?;
        copy(&snapshot, directory)
    }

    /// Puts a file in the place of a directory, because permissions do not stop the user root. Open files still work.
    pub(crate) fn fail(&self, directory: &Path) -> io::Result<()> {
        if self.size(directory).is_some() {
            return Err(io::Error::other("a directory with a size cannot fail"));
        }
        if directory.is_file() {
            return Err(io::Error::other("it has failed already"));
        }
        fs::rename(directory, directory.with_extension(FAILED))?;
        fs::write(directory, "")
    }

    pub(crate) fn repair(&self, directory: &Path) -> io::Result<()> {
        let failed = directory.with_extension(FAILED);
        if !failed.is_dir() {
            return Err(io::Error::other("it has not failed"));
        }
        self.remove_if_present(directory)?;
        fs::rename(failed, directory)
    }

    pub(crate) fn replace(&self, directory: &Path) -> io::Result<()> {
        self.remove_if_present(&directory.with_extension(FAILED))?;
        self.remove_if_present(directory)?;
        fs::create_dir_all(directory)
    }

    fn remove_if_present(&self, path: &Path) -> io::Result<()> {
        if path.exists() { self.remove(path) } else { Ok(()) }
    }

    fn size(&self, directory: &Path) -> Option<u64> {
        let found = self.0.iter().find(|(mounted, _)| mounted == directory);
        found.map(|(_, size)| *size)
    }
}

impl Drop for Mounts {
    fn drop(&mut self) {
        for (directory, _) in &self.0 {
            let mut unmount = Command::new("umount");
            // The JVM of whole servers outlives its cluster, and still has files open.
            unmount.arg("-l").arg(directory);
            // After a failure, the removal of the cluster's folder still frees the memory.
            let _ = finish(unmount);
        }
    }
}

fn copy(from: &Path, to: &Path) -> io::Result<()> {
    let entries = fs::read_dir(from)?;
    fs::create_dir_all(to)?;
    for entry in entries {
        let entry = entry?;
        let (source, target) = (entry.path(), to.join(entry.file_name()));
        let copied = if source.is_dir() {
            copy(&source, &target)
        } else {
            fs::copy(&source, &target).map(drop)
        };
        // A running broker renames its temporary files.
        if source.exists() {
            copied?;
        }
    }
    Ok(())
}
