//! Finds and changes the directory of each replica in the metadata (KIP-858).

use super::Cluster;
use super::directories::{BrokerDirectories, DirectoryRecord};
use crate::terms::ids::{BrokerId, Directory, Partition};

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
