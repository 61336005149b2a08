//! Checks that all files are from one cluster.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::error::Error;

/// The cluster ids in the files, each with its first file.
#[derive(Default)]
pub(super) struct ClusterIds(BTreeMap<String, PathBuf>);

impl ClusterIds {
    pub fn observe(&mut self, id: &str, path: &Path) {
        // One log can be from a host that was formatted again. Its last id counts.
        self.0.retain(|_, other| other != path);
        if id.len() == 22 {
            self.0.entry(id.to_owned()).or_insert_with(|| path.to_owned());
        }
    }

    pub fn check(self) -> Result<(), Error> {
        let mut paths = self.0.into_values();
        paths
            .next()
            .zip(paths.next())
            .map_or(Ok(()), |(one, other)| Err(Error::TwoClusters(one, other)))
    }
}
