//! The metadata about brokers with several log directories (KIP-858): which are online, and which has each replica.

use alloc::collections::BTreeMap;
use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::SmallVec;

use super::Cluster;
use crate::terms::{BrokerId, Directory, Partition};

/// Directory ids, in the order of `log.dirs`.
pub type DirectoryIds = SmallVec<[Directory; 4]>;

/// The directories of one broker.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct BrokerDirectories {
    /// `BrokerRegistration.directories`
    pub online: DirectoryIds,
    /// `PartitionRegistration.directories`. A replica without an entry is unassigned, and counts as online.
    pub assigned: BTreeMap<Partition, Directory>,
}

/// A change of the directories of a broker that has several.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum DirectoryRecord {
    /// The directories that are online.
    Online(DirectoryIds),
    /// The directory of a replica.
    Assigned(Partition, Directory),
}

impl fmt::Display for DirectoryRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Online(ids) => {
                f.write_str("online")?;
                ids.iter().try_for_each(|id| write!(f, " {id}"))
            }
            Self::Assigned(partition, id) => write!(f, "{partition} in {id}"),
        }
    }
}

impl Cluster {
    /// The directories of a broker, if it has several.
    #[inline]
    pub fn directories(&self, id: BrokerId) -> Option<&BrokerDirectories> {
        self.rare.directories()?.get(&id)
    }

    /// The directory of a replica on a broker that has several.
    pub fn directory_of(&self, partition: Partition, id: BrokerId) -> Option<Directory> {
        self.directories(id)?.assigned.get(&partition).copied()
    }

    /// Whether a replica is in a directory that its broker no longer has online.
    #[inline]
    pub fn is_in_offline_directory(&self, partition: Partition, id: BrokerId) -> bool {
        self.directories(id).is_some_and(|own| {
            let assigned = own.assigned.get(&partition);
            assigned.is_some_and(|directory| !own.online.contains(directory))
        })
    }

    pub(super) fn apply_directory(&mut self, id: BrokerId, record: &DirectoryRecord) {
        let own = self.rare.parts_mut().directories.entry(id).or_default();
        match record {
            DirectoryRecord::Online(ids) => own.online.clone_from(ids),
            DirectoryRecord::Assigned(partition, directory) => drop(own.assigned.insert(*partition, *directory)),
        }
    }

    /// Forgets the directories of the replicas of a partition that are not among these.
    #[inline]
    pub(super) fn keep_directories(&mut self, partition: Partition, replicas: &[BrokerId]) {
        let is_outdated =
            |id: &BrokerId, own: &BrokerDirectories| !replicas.contains(id) && own.assigned.contains_key(&partition);
        let mut known = self.rare.directories().into_iter().flatten();
        if known.any(|(id, own)| is_outdated(id, own)) {
            let all = self.rare.parts_mut().directories.iter_mut();
            for (_, own) in all.filter(|(id, _)| !replicas.contains(id)) {
                own.assigned.remove(&partition);
            }
        }
    }
}
