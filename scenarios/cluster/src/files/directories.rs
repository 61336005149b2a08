//! The log directories of brokers (`log.dirs`) with their paths, and `kafka-log-dirs`. The model knows the place of each replica.

use std::collections::BTreeMap;

use models::terms::disks::DirectoryIndex;
use models::terms::ids::{BrokerId, Partition};
use sim_formats::names::name;
use sim_tools::ids::{NodeId, TopicPartition};
use sim_tools::tools::log_dirs;
use sim_tools::tools::log_dirs::{Directory, ReplicaSize};
use sim_tools::tools::output::ToolOutput;

use super::folders::FolderKind;
use super::segments::LogManager;
use crate::metadata::replicas_of;
use crate::state::{controlled, directory, life, live, log, replica_log};

impl LogManager<'_, '_> {
    /// Returns the log directories of a broker with their paths, including those that have left `log.dirs`.
    pub(crate) fn directories(&self, id: BrokerId) -> Vec<(DirectoryIndex, String)> {
        let paths = self.core.settings.directory_paths(id);
        let indexes = (0..self.core.world().config().disks.directories).map(DirectoryIndex);
        indexes.zip(paths).collect()
    }

    /// Returns the log directory that a path is in. Its last part suffices, as in `kafka-1/d2/t-0`.
    pub(crate) fn directory_at(&self, id: BrokerId, path: &str) -> Option<DirectoryIndex> {
        let directories = self.directories(id);
        let typed = format!("/{}/", path.replace(['\\', ':'], "/"));
        let common_end = |own: &str| {
            let own = format!("/{}/", own.trim_matches('/'));
            let mut ends = own.match_indices('/').map(|(at, _)| &own[at..]);
            ends.find(|end| end.len() > 1 && typed.contains(end)).map(str::len)
        };
        let lengths = directories.iter().map(|(index, own)| (common_end(own), *index));
        let (length, index) = lengths.max()?;
        let equal_count = directories.iter().filter(|(_, own)| common_end(own) == length).count();
        (equal_count == 1 && (length.is_some() || directories.len() == 1)).then_some(index)
    }

    /// Returns the directory of a replica. `None` if the broker has none.
    pub(crate) fn directory_of(&self, id: BrokerId, partition: Partition) -> Option<DirectoryIndex> {
        let world = self.core.world();
        let log = replica_log(world, id, partition)?;
        match life(world, id).directories.as_deref().filter(|own| own.all.len() > 1) {
            Some(directories) => directories.place_of(partition),
            None => (!log.is_blank() || replicas_of(world, partition).contains(&id)).then_some(DirectoryIndex(0)),
        }
    }

    /// Returns the folders of partitions on a broker, with their directories.
    pub(crate) fn folders(&self, id: BrokerId) -> Vec<(Partition, FolderKind, DirectoryIndex)> {
        let hosted = self.core.world().config().hosted(id);
        let all = hosted.flat_map(|partition| FolderKind::ALL.map(|kind| (partition, kind)));
        all.filter_map(|(partition, kind)| Some((partition, kind, self.directory_of_folder(id, partition, kind)?)))
            .collect()
    }

    /// Returns the log directory of each replica, if brokers have several.
    pub(crate) fn folder_names(&self) -> BTreeMap<(BrokerId, TopicPartition), String> {
        let (config, mut names) = (self.core.world().config(), BTreeMap::new());
        for id in config.broker_ids().filter(|_| config.disks.directories > 1) {
            for (index, path) in self.directories(id) {
                let hosted = config
                    .hosted(id)
                    .filter(|one| self.directory_of(id, *one) == Some(index));
                names.extend(hosted.map(|partition| ((id, name(config, partition)), path.clone())));
            }
        }
        names
    }

    /// `kafka-log-dirs --describe`. Without brokers or topics, it lists all of them.
    pub(crate) fn describe_log_dirs(&mut self, nodes: &[NodeId], topics: &[String]) -> ToolOutput {
        let known: Vec<BrokerId> = live(controlled(self.core.world())).collect();
        let unknown: Vec<_> = nodes.iter().filter(|id| !known.contains(id)).copied().collect();
        if !unknown.is_empty() {
            return log_dirs::unknown_brokers(&unknown, &known);
        }
        let asked = if nodes.is_empty() { known } else { nodes.to_vec() };
        let brokers = asked.into_iter().map(|id| (id, self.describe_directories(id, topics)));
        log_dirs::describe(&brokers.collect::<Vec<_>>())
    }

    /// Kafka: `ReplicaManager.describeLogDirs`.
    fn describe_directories(&mut self, id: BrokerId, topics: &[String]) -> Vec<Directory> {
        let (world, mut described) = (self.core.world(), Vec::new());
        for (index, path) in self.directories(id) {
            let state = directory(world, id, index);
            if state.is_some_and(|own| !own.is_configured()) {
                continue;
            }
            let mut directory = Directory::new(path);
            directory.is_offline = state.is_some_and(|own| own.is_offline);
            for (place, kind, at) in self.folders(id) {
                let partition = name(world.config(), place);
                let is_asked = topics.is_empty() || topics.contains(&partition.topic);
                if at != index || !is_asked || directory.is_offline || kind == FolderKind::Stray {
                    continue;
                }
                let Some(folder) = self.folder(id, place, kind) else {
                    continue;
                };
                let lag = log(world, id, place).end().0.saturating_sub(folder.log.end().0);
                directory.replicas.push(ReplicaSize {
                    partition,
                    size: folder.size(),
                    future_lag: (kind == FolderKind::Future).then_some(lag.into()),
                });
            }
            described.push(directory);
        }
        described
    }
}
