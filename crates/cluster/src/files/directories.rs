//! Brokers with several log directories (`log.dirs`), and `kafka-log-dirs`.
//!
//! Differs from Kafka: a replica moves between log directories instantly, and all directories of a broker fail
//! together. In Kafka, a move takes time and can be throttled, and one directory can fail alone. This hides
//! `moved-directory`, and can hide losses after the failure of one directory.

use std::collections::BTreeMap;

use models::terms::ids::{BrokerId, Partition};
use sim_formats::names::{name, partition};
use sim_formats::recording::NodeId;
use sim_tools::command::tools::values::FolderMove;
use sim_tools::tools;
use sim_tools::tools::log_dirs::{Directory, ReplicaSize};
use sim_tools::tools::{ToolOutput, TopicPartition, log_dirs};

use super::segments::LogManager;
use crate::metadata::replicas_of;
use crate::state::{controlled, live};

impl LogManager<'_, '_> {
    /// Returns the log directories of a broker.
    pub(super) fn directories(&self, id: BrokerId) -> Vec<String> {
        let several = self.core.settings.configs().of_file("log.dirs").map(|all| {
            let paths = all.split(',').map(|path| path.trim().trim_end_matches('/'));
            paths.filter(|path| !path.is_empty()).map(str::to_owned).collect()
        });
        several.unwrap_or_else(|| {
            let further = self.files.further.get(&id).cloned().unwrap_or_default();
            std::iter::once(self.core.settings.log_directory(id))
                .chain(further)
                .collect()
        })
    }

    /// Adds the log directories that the plans of a recording name. Recordings do not list `log.dirs`.
    pub fn add_folders(&mut self, named: &[FolderMove]) {
        for (_, id, folder) in named {
            if !self.directories(*id).contains(folder) {
                self.files.further.entry(*id).or_default().push(folder.clone());
            }
        }
    }

    /// Returns the partitions of a broker with the places of their directories. A new replica gets the directory with the fewest.
    ///
    /// Kafka: `LogManager.nextLogDirs`.
    pub(crate) fn places(&mut self, id: BrokerId) -> BTreeMap<Partition, usize> {
        let count = self.directories(id).len();
        let config = self.core.world().config();
        let hosted = config
            .hosted(id)
            .filter(|place| replicas_of(self.core.world(), *place).contains(&id));
        let hosted: Vec<Partition> = hosted.collect();
        self.files
            .places
            .retain(|(broker, place), _| *broker != id || hosted.contains(place));
        for place in &hosted {
            if self.files.places.contains_key(&(id, *place)) {
                continue;
            }
            let of_broker = self.files.places.iter().filter(|((broker, _), _)| *broker == id);
            let mut used = vec![0; count];
            of_broker.for_each(|(_, at)| used[*at] += 1);
            let least = (0..count).min_by_key(|at| used[*at]).unwrap_or(0);
            self.files.places.insert((id, *place), least);
        }
        let of_broker = self.files.places.iter().filter(|((broker, _), _)| *broker == id);
        of_broker.map(|((_, place), at)| (*place, *at)).collect()
    }

    /// Returns the log directory of each replica, if brokers have several.
    pub(crate) fn folder_names(&mut self) -> BTreeMap<(tools::BrokerId, TopicPartition), String> {
        let mut names = BTreeMap::new();
        let brokers: Vec<BrokerId> = self.core.world().config().broker_ids().collect();
        for id in brokers {
            let folders = self.directories(id);
            if folders.len() < 2 {
                continue;
            }
            for (place, at) in self.places(id) {
                let partition = name(self.core.world().config(), place);
                names.insert((id, partition), folders[at].clone());
            }
        }
        names
    }

    /// Moves replicas to other log directories, as `kafka-reassign-partitions` does with `log_dirs`. Returns those that
    /// were in another one.
    pub(crate) fn move_between_folders(
        &mut self,
        output: &mut ToolOutput,
        moves: &[FolderMove],
    ) -> Vec<(BrokerId, Partition)> {
        let mut moved = Vec::new();
        for (topic_partition, node, folder) in moves {
            let name = topic_partition.clone();
            let (id, Some(place)) = (*node, partition(self.core.world().config(), &name)) else {
                continue;
            };
            self.places(id);
            let folders = self.directories(id);
            let Some(at) = folders.iter().position(|known| known == folder.trim_end_matches('/')) else {
                output
                    .stdout
                    .extend(log_dirs::not_moved(self.core.settings.release(), &name, id));
                output.exit_code = 1;
                return moved;
            };
            if self
                .files
                .places
                .insert((id, place), at)
                .is_some_and(|before| before != at)
            {
                moved.push((id, place));
            }
            output
                .stdout
                .push(log_dirs::moved(self.core.settings.release(), &name, id, &folders[at]));
        }
        moved
    }

    /// `kafka-log-dirs --describe`. Without brokers or topics, it lists all of them.
    pub(crate) fn describe_log_dirs(&mut self, nodes: &[NodeId], topics: &[String]) -> ToolOutput {
        let known: Vec<BrokerId> = live(controlled(self.core.world())).collect();
        let asked: Vec<BrokerId> = nodes.to_vec();
        let unknown: Vec<_> = asked.iter().filter(|id| !known.contains(id)).copied().collect();
        if !unknown.is_empty() {
            return log_dirs::unknown_brokers(&unknown, &known);
        }
        let asked = if asked.is_empty() { known } else { asked };
        let mut brokers = Vec::new();
        for id in asked {
            let mut folders: Vec<Directory> = self.directories(id).into_iter().map(Directory::new).collect();
            for (place, at) in self.places(id) {
                let partition = name(self.core.world().config(), place);
                if !topics.is_empty() && !topics.contains(&partition.topic) {
                    continue;
                }
                let segments = self.segments(id, place).unwrap_or_default();
                let size = segments.iter().map(models::replication::segments::Segment::size).sum();
                folders[at].replicas.push(ReplicaSize { partition, size });
            }
            brokers.push((id, folders));
        }
        log_dirs::describe(&brokers)
    }
}
