//! The log directories of the nodes of a cluster, and their faults. No fault reaches a path outside of the cluster's folder.

mod directory;
mod fault;
mod segment;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use sim_tools::ids::NodeId;

use self::directory::Mounts;
use self::fault::Change;
pub use self::fault::DiskFault;
pub(super) use self::fault::directory_names;
use crate::Error;

/// The name of a node's first log directory, unless `log.dirs` gives another.
pub(crate) const FIRST_DIRECTORY: &str = "data";

pub(super) struct Disks {
    root: PathBuf,
    /// The names of each broker's log directories.
    names: BTreeMap<NodeId, Vec<String>>,
    mounts: Mounts,
}

impl Disks {
    pub(crate) fn new(root: &Path, brokers: &[NodeId], names: &[String]) -> Self {
        Self {
            root: root.to_owned(),
            names: brokers.iter().map(|id| (*id, names.to_vec())).collect(),
            mounts: Mounts::default(),
        }
    }

    /// Returns the log directories of a node, such as `n1/data` and `n1/data2`. The first has the metadata log.
    pub(crate) fn directories(&self, node: NodeId) -> Vec<PathBuf> {
        match self.names.get(&node) {
            Some(names) => names.iter().map(|name| self.folder(node).join(name)).collect(),
            None => vec![self.folder(node).join(FIRST_DIRECTORY)],
        }
    }

    /// Removes a folder of the cluster.
    pub(crate) fn remove(&self, folder: &Path) -> Result<(), Error> {
        self.mounts.remove(folder).map_err(Error::at(folder))
    }

    /// Applies a fault. `is_running` says whether the process of its broker exists.
    pub(crate) fn apply(&mut self, fault: &DiskFault, is_running: bool) -> Result<(), Error> {
        let refusal = |why: &dyn std::fmt::Display| Error::new(format!("cannot {fault}: {why}"));
        let path = self.resolve(fault).map_err(|why| refusal(&why))?;
        if is_running && fault.needs_stop() {
            return Err(refusal(&"the broker still runs"));
        }
        let applied = match &fault.change {
            Change::Damage(offset, damage) => segment::damage(&path, *offset, *damage),
            Change::ShiftIndex => segment::shift_index(&path),
            Change::Truncate(cut, offset) => segment::truncate(&path, *cut, *offset),
            Change::Zero => segment::zero(&path),
            Change::Remove => self.mounts.remove(&path),
            Change::Snapshot => self.mounts.snapshot(&path),
            Change::Restore => self.mounts.restore(&path),
            Change::Fail => self.mounts.fail(&path),
            Change::Repair => self.mounts.repair(&path),
            Change::Replace => self.mounts.replace(&path),
            Change::Size(size_mib) => self.mounts.limit(&path, *size_mib),
            Change::Fill => self.mounts.fill(&path),
            Change::SetDirectories(names) => {
                self.names.insert(fault.broker, names.clone());
                Ok(())
            }
        };
        applied.map_err(|why| refusal(&why))
    }

    fn folder(&self, node: NodeId) -> PathBuf {
        self.root.join(format!("n{node}"))
    }

    /// Returns the path that a fault names.
    fn resolve(&self, fault: &DiskFault) -> Result<PathBuf, Error> {
        let broker = fault.broker;
        let unknown = || Error::new(format!("the cluster has no broker {broker}"));
        let known = self.names.get(&broker).ok_or_else(unknown)?;
        if fault.path.first().is_some_and(|name| !known.contains(name)) {
            return Err(Error::new(format!("broker {broker} has log.dirs={}", known.join(","))));
        }
        let mut path = self.folder(broker);
        for name in &fault.path {
            path.push(match fault::numbered(name) {
                Some((base, extension)) => format!("{base:020}.{extension}"),
                None => name.clone(),
            });
            // Kafka creates no links, and one could lead out of the cluster's folder.
            if path.is_symlink() {
                return Err(Error::new(format!("{name} is a symbolic link")));
            }
        }
        Ok(path)
    }
}
