//! Shows the containers of a cluster and the nodes of its ZooKeeper.

use models::control::kraft::quorum::Roster;
use models::control::zookeeper::ZooKeeper;
use models::terms::ids::{BrokerId, Partition};
use sim_core::Action;
use sim_formats::names;
use sim_tools::command::inspect::{Containers, Target};
use sim_tools::tools::ToolOutput;
use sim_tools::tools::containers::{self, Container, ContainerState};
use sim_tools::tools::dump_log::TIME;
use sim_tools::tools::output::comma_list;

use super::driver::Guide;
use super::state::tree;
use super::view::live;
use super::{Cluster, NotModelled, ProcessChange};

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Executes a command that only shows something.
    pub(super) fn inspect(&mut self, target: &Target) -> Result<ToolOutput, NotModelled> {
        match target {
            Target::Containers(flags) => self.containers(flags).map_err(NotModelled),
            Target::File(directory, file) => self.data_file(directory, *file),
            Target::Children(path) => self.read_znode(path, |tree, path| self.children(tree, path)),
            Target::Data(path) => self.read_znode(path, |tree, path| self.data(tree, path)),
            Target::Version => Ok(ToolOutput::success(vec![self.release_name()])),
        }
    }

    fn release_name(&self) -> String {
        let (major, minor) = self.version();
        format!("{major}.{minor}.0")
    }

    /// `docker ps`
    fn containers(&self, flags: &Containers) -> Result<ToolOutput, String> {
        let config = self.timed.world.config();
        let controllers = config.quorum.iter().flat_map(Roster::separate);
        let nodes = config.broker_ids().chain(controllers.map(|(_, id)| BrokerId(id.0)));
        let container = |id: BrokerId| {
            let resume = self.process(id.0).map(|process| process.event(ProcessChange::Resume));
            let is_paused = resume.is_some_and(|event| self.timed.world.find(&Action::Environment(event)).is_some());
            Container {
                name: format!("kafka{id}"),
                image: format!("kafka:{}", self.release_name()),
                state: match (self.runs(id), is_paused) {
                    (false, _) => ContainerState::Exited,
                    (true, true) => ContainerState::Paused,
                    (true, false) => ContainerState::Running,
                },
            }
        };
        let named = nodes.filter(|id| flags.nodes.is_empty() || flags.nodes.contains(id));
        let mut listed: Vec<Container> = named.map(container).collect();
        listed
            .retain(|one| one.name.contains(&flags.name) && (flags.has_exited || one.state != ContainerState::Exited));
        containers::list(&listed, &flags.format)
    }

    /// Reads a node of ZooKeeper.
    fn read_znode(
        &self,
        path: &str,
        read: impl Fn(&ZooKeeper, &[&str]) -> Result<Option<String>, NotModelled>,
    ) -> Result<ToolOutput, NotModelled> {
        let world = &self.timed.world;
        let tree = tree(world).ok_or_else(|| NotModelled("the cluster has no ZooKeeper".to_owned()))?;
        let failure = |text: &str| ToolOutput::failure(Vec::new(), vec![format!("{text} {path}")]);
        if !world.config().has_majority(tree.servers_down) {
            return Ok(failure("KeeperErrorCode = ConnectionLoss for"));
        }
        let parts: Vec<&str> = path.split('/').filter(|part| !part.is_empty()).collect();
        Ok(match read(tree, &parts)? {
            Some(line) => ToolOutput::success(vec![line]),
            None => failure("Node does not exist:"),
        })
    }

    /// Returns the partitions of a topic that have a state.
    fn stored_partitions(&self, tree: &ZooKeeper, topic: &str) -> Vec<Partition> {
        let config = self.timed.world.config();
        let all = names::topic(config, topic)
            .into_iter()
            .flat_map(|at| config.partitions_of(at));
        all.filter(|partition| tree.cluster.partition(*partition).is_some())
            .collect()
    }

    /// `ls PATH`. Returns `None` if the node does not exist.
    fn children(&self, tree: &ZooKeeper, path: &[&str]) -> Result<Option<String>, NotModelled> {
        let config = self.timed.world.config();
        let mut names: Vec<String> = match path {
            ["brokers"] => ["ids", "seqid", "topics"].map(str::to_owned).into(),
            ["brokers", "ids"] => live(&tree.cluster).map(|id| id.to_string()).collect(),
            ["brokers", "topics"] => {
                let partitions = tree.cluster.partitions();
                partitions.map(|(at, _)| config.topic_of(at).name.clone()).collect()
            }
            ["brokers", "topics", topic, ..] if self.stored_partitions(tree, topic).is_empty() => return Ok(None),
            ["brokers", "topics", _] => vec!["partitions".to_owned()],
            ["brokers", "topics", topic, "partitions"] => {
                let partitions = self.stored_partitions(tree, topic).into_iter();
                partitions.map(|at| config.placed(at).number.to_string()).collect()
            }
            _ => {
                return Err(NotModelled(
                    "ls is modelled for /brokers/ids and /brokers/topics".to_owned(),
                ));
            }
        };
        names.sort_unstable();
        names.dedup();
        Ok(Some(format!("[{}]", names.join(", "))))
    }

    /// `get PATH`. Returns `None` if the node does not exist. Kafka: `ZkData`.
    fn data(&self, tree: &ZooKeeper, path: &[&str]) -> Result<Option<String>, NotModelled> {
        let state = |partition: Partition| {
            let state = tree.cluster.partition(partition)?;
            let (writer, epoch) = (tree.written_by[usize::from(partition.0)].0, state.leader_epoch.0);
            let leader = state.leader.map_or(-1, |id| i64::from(id.0));
            let isr = comma_list(&state.isr);
            Some(format!(
                r#"{{"controller_epoch":{writer},"leader":{leader},"version":1,"leader_epoch":{epoch},"isr":[{isr}]}}"#
            ))
        };
        // Differs from Kafka: the timestamp is the start of the cluster, and not the time of the election.
        let controller = |id: BrokerId| match self.version() >= (3, 4) {
            true => format!(r#"{{"version":2,"brokerid":{id},"timestamp":"{TIME}","kraftControllerEpoch":-1}}"#),
            false => format!(r#"{{"version":1,"brokerid":{id},"timestamp":"{TIME}"}}"#),
        };
        Ok(match path {
            ["controller"] => tree.controller.map(controller),
            ["controller_epoch"] => Some(tree.controller_epoch.0.to_string()),
            ["brokers", "topics", topic, "partitions", number, "state"] => {
                let config = self.timed.world.config();
                let mut partitions = self.stored_partitions(tree, topic).into_iter();
                let named = partitions.find(|at| config.placed(*at).number.to_string() == *number);
                named.and_then(state)
            }
            _ => {
                let known = "/controller, /controller_epoch and /brokers/topics/TOPIC/partitions/0/state";
                return Err(NotModelled(format!("get is modelled for {known}")));
            }
        })
    }
}
