//! The log directories of a broker, with the place of each replica.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::log::Log;
use crate::metadata::DirectoryIds;
use crate::terms::disks::{BackupId, CheckpointFile, DirectoryIndex};
use crate::terms::ids::{BrokerEpoch, Directory, Partition};

/// The directories of `log.dirs`. A broker has this state only if it has several, or since a fault has hit its only one.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LogDirectories {
    /// The directories by their index, including dropped ones.
    pub all: Vec<LogDirectory>,
    /// The directory with the folder of each replica. It is empty if there is only one directory.
    pub places: BTreeMap<Partition, DirectoryIndex>,
    /// The replicas that move to another directory.
    pub moves: BTreeMap<Partition, Move>,
    /// The last folder of each partition that a start has renamed to `-stray`.
    pub strays: BTreeMap<Partition, (DirectoryIndex, Log)>,
    /// The copies that an operator has taken.
    pub backups: BTreeMap<BackupId, Backup>,
    /// The largest directory id so far.
    last_id: Directory,
    /// Whether the broker's metadata has the directories that are online.
    pub(crate) are_reported: bool,
    /// Whether a directory has left `log.dirs` since the last start.
    pub(crate) has_dropped: bool,
    /// Whether the last start has failed, and nothing has changed the disks since.
    pub(crate) would_fail_again: bool,
}

/// One directory.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LogDirectory {
    /// `directory.id` in `meta.properties`. `None` if it is not formatted.
    pub id: Option<Directory>,
    pub condition: Condition,
    /// Whether another program has taken all free space.
    pub is_full: bool,
    /// Whether the current or last process has stopped using it.
    pub is_offline: bool,
    /// `.kafka_cleanshutdown`, with its broker epoch.
    pub marker: Option<BrokerEpoch>,
    /// The checkpoint files that are removed.
    pub missing: BTreeSet<CheckpointFile>,
    /// The checkpoint files that cannot be parsed.
    pub malformed: BTreeSet<CheckpointFile>,
    /// Whether the folder of an open log is removed, so that the process cannot close all logs and writes no marker.
    pub(crate) fails_to_close: bool,
}

/// Whether a directory can be used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Condition {
    Working,
    /// No file of it can be opened.
    Failed,
    /// It has left `log.dirs`.
    Dropped,
}

/// The move of a replica to another directory. Kafka: `Partition.futureLog`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Move {
    pub target: DirectoryIndex,
    /// The log in the `-future` folder.
    pub copy: Log,
    /// Whether the copy has caught up in this process, so that the broker reports the target as the replica's directory.
    pub is_reported: bool,
}

/// A copy of a directory.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Backup {
    /// The directory of which it is a copy.
    pub source: DirectoryIndex,
    pub(crate) directory: LogDirectory,
    pub(crate) logs: BTreeMap<Partition, Log>,
    /// Whether it has been restored. A search does that only once.
    pub(crate) is_used: bool,
}

impl LogDirectory {
    /// Returns a working directory without replicas.
    pub(crate) fn new(id: Option<Directory>) -> Self {
        Self {
            id,
            condition: Condition::Working,
            is_full: false,
            is_offline: false,
            marker: None,
            missing: BTreeSet::new(),
            malformed: BTreeSet::new(),
            fails_to_close: false,
        }
    }

    /// Whether it is in `log.dirs`.
    pub fn is_configured(&self) -> bool {
        self.condition != Condition::Dropped
    }

    /// Whether the process uses it.
    pub fn is_online(&self) -> bool {
        self.is_configured() && !self.is_offline
    }
}

impl LogDirectories {
    /// Returns so many working directories with this marker. The first has the id `first`.
    pub(crate) fn new(count: u8, first: Directory, marker: Option<BrokerEpoch>) -> Self {
        let directory = |index: u8| LogDirectory {
            marker,
            ..LogDirectory::new(Some(Directory(first.0 + u32::from(index))))
        };
        Self {
            all: (0..count).map(directory).collect(),
            places: BTreeMap::new(),
            moves: BTreeMap::new(),
            strays: BTreeMap::new(),
            backups: BTreeMap::new(),
            last_id: Directory(first.0 + u32::from(count - 1)),
            are_reported: false,
            has_dropped: false,
            would_fail_again: false,
        }
    }

    /// The directory with this index.
    pub fn get(&self, index: DirectoryIndex) -> Option<&LogDirectory> {
        self.all.get(usize::from(index.0))
    }

    pub(crate) fn get_mut(&mut self, index: DirectoryIndex) -> Option<&mut LogDirectory> {
        self.all.get_mut(usize::from(index.0))
    }

    /// All directories with their indexes.
    pub fn iter(&self) -> impl Iterator<Item = (DirectoryIndex, &LogDirectory)> {
        (0..=u8::MAX).map(DirectoryIndex).zip(&self.all)
    }

    /// The directory with the folder of a replica. `None` if there are several, and none has such a folder.
    pub fn place_of(&self, partition: Partition) -> Option<DirectoryIndex> {
        match self.all.len() {
            1 => Some(DirectoryIndex(0)),
            _ => self.places.get(&partition).copied(),
        }
    }

    /// Whether the process uses the directory with this index.
    pub fn is_online(&self, index: DirectoryIndex) -> bool {
        self.get(index).is_some_and(LogDirectory::is_online)
    }

    /// Whether a directory of `log.dirs` is offline.
    pub fn has_offline(&self) -> bool {
        self.all.iter().any(|own| own.is_configured() && own.is_offline)
    }

    /// The ids of the directories that the process uses.
    pub(crate) fn online_ids(&self) -> DirectoryIds {
        let online = self.all.iter().filter(|own| own.is_online());
        online.filter_map(|own| own.id).collect()
    }

    /// Returns an id that no directory of this broker has had.
    pub(crate) fn next_id(&mut self) -> Directory {
        self.last_id = self.last_id.next();
        self.last_id
    }

    /// Empties and formats all directories. Copies stay, because they are kept elsewhere.
    pub(crate) fn wipe(&mut self) {
        for index in 0..self.all.len() {
            if self.all[index].is_configured() {
                self.all[index] = LogDirectory::new(Some(self.next_id()));
            }
        }
        self.places.clear();
        self.moves.clear();
        self.strays.clear();
        self.would_fail_again = false;
    }

    /// Writes or omits the marker in each directory that the ending process uses. Kafka: `LogManager.shutdown`.
    pub(crate) fn close(&mut self, marker: Option<BrokerEpoch>) {
        for directory in self.all.iter_mut().filter(|own| own.is_online()) {
            directory.marker = marker.filter(|_| !directory.fails_to_close);
            directory.fails_to_close = false;
        }
        self.moves.values_mut().for_each(|own| own.is_reported = false);
        self.are_reported = false;
    }
}
