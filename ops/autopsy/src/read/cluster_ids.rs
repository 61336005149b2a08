//! Checks that all files are from one cluster.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::error::Error;

/// The cluster id in each file that has one.
#[derive(Default)]
pub(super) struct ClusterIds(BTreeMap<PathBuf, String>);

impl ClusterIds {
    pub(crate) fn observe(&mut self, id: &str, path: &Path) {
        // One log can be from a host that was formatted again. Its last id counts.
        self.0.remove(path);
        if id.len() == 22 {
            self.0.insert(path.to_owned(), id.to_owned());
        }
    }

    /// Returns the files that have an id.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.0.keys().map(PathBuf::as_path)
    }

    /// Refuses files with different ids. `is_exempt` is true for those of a node that cannot start, perhaps for this reason.
    pub(crate) fn check(&self, is_exempt: impl Fn(&Path) -> bool) -> Result<(), Error> {
        let mut all = self.0.iter().filter(|(path, _)| !is_exempt(path));
        let Some((one, id)) = all.next() else { return Ok(()) };
        match all.find(|(_, other)| *other != id) {
            Some((other, _)) => Err(Error::TwoClusters(one.clone(), other.clone())),
            None => Ok(()),
        }
    }
}
