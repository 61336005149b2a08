//! Performs the steps of a recording: starts and stops processes, cuts and slows links, formats disks.

use models::terms::Event;
use models::terms::ids::Node;
use sim_cluster::state::tree;
use sim_cluster::{NotModelled, events_of, link_end};
use sim_tools::command::Command;
use sim_tools::command::process::{LinkChange, ProcessChange, ProcessCommand};
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;

use super::{RecordedCluster, RecordingGuide, zookeeper};

impl RecordedCluster<'_, '_> {
    /// Returns the events that change these processes.
    fn events(&self, change: ProcessChange, processes: &[Process]) -> Result<Vec<Event>, NotModelled> {
        let command = ProcessCommand::Change(change, processes.to_vec(), Vec::new());
        let events = events_of(self.world(), &command);
        if events.len() == processes.len() {
            Ok(events)
        } else {
            Err(NotModelled(format!(
                "`{command}` is not modelled for a process that is no broker"
            )))
        }
    }

    /// Changes each of these processes.
    fn each(&mut self, change: ProcessChange, processes: &[Process]) -> Result<(), NotModelled> {
        for process in processes {
            self.events(change, &[*process])?
                .into_iter()
                .try_for_each(|event| self.environment(event))?;
            match process {
                Process::ZooKeeper(number) => *self.guide_mut().servers_ended.entry(*number).or_default() += 1,
                Process::Node(id) if change == ProcessChange::Wipe => self.processes_mut().mark_blank(*id),
                Process::Node(_) => {}
            }
        }
        Ok(())
    }

    /// Returns the processes that belong to the cluster. Counts `ends` ends of each other process.
    fn members(&mut self, processes: &[Process], ends: usize) -> Vec<Process> {
        let mut members = Vec::new();
        for process in processes {
            match process {
                Process::Node(id) if self.guide().foreign_nodes.contains(id) => {
                    *self.guide_mut().observations.ends.entry(*id).or_default() += ends;
                }
                Process::Node(_) | Process::ZooKeeper(_) => members.push(*process),
            }
        }
        members
    }

    fn environment(&mut self, event: Event) -> Result<(), NotModelled> {
        if !self.inject(event) {
            return Err(NotModelled(format!("`{event}` is not possible in the model now")));
        }
        if let Event::KillController(id) | Event::PowerController(id) | Event::StopController(id) = event {
            let ends = &mut self.guide_mut().observations.controller_ends;
            *ends.entry(NodeId(id.0)).or_default() += 1;
        }
        Ok(())
    }

    fn start(&mut self, processes: &[Process]) -> Result<(), NotModelled> {
        let servers = processes
            .iter()
            .filter(|process| matches!(process, Process::ZooKeeper(_)));
        // The ensemble exists from the beginning. A server that starts later was down.
        for _ in servers {
            let down = tree(self.world()).map_or(0, |tree| tree.servers_down);
            if down > 0 {
                self.environment(Event::StartServer(down - 1))?;
            }
        }
        let has_quorum = self.has_controller_processes();
        // The single controller of the model exists from the beginning. It has nothing to do before the brokers start.
        let is_the_controller = |process: &Process| matches!(process, Process::Node(id) if !self.is_broker(*id) && self.is_controller(*id) && !has_quorum);
        let has_begun = |process: &Process| is_the_controller(process) || matches!(process, Process::ZooKeeper(_));
        let mut others = processes.to_vec();
        others.retain(|process| !has_begun(process));
        if processes.iter().any(is_the_controller) {
            self.start_controller_clock();
        }
        let mut together = Vec::new();
        for event in self.events(ProcessChange::Start, &others)? {
            match event {
                Event::Start(id) => together.push(id),
                other => self.environment(other)?,
            }
        }
        for id in self.guide_mut().delays.start_order(together) {
            self.environment(Event::Start(id))?;
        }
        Ok(())
    }

    fn has_controller_processes(&self) -> bool {
        let config = self.guide().blueprint.config();
        config.has_quorum() || config.migration.is_some()
    }

    fn upgrade(&mut self, nodes: &[NodeId], command: &ProcessCommand) -> Result<(), NotModelled> {
        for &id in nodes {
            // Only brokers announce their end.
            if !self.is_broker(id) && (self.runs(id) || !self.has_controller_processes()) {
                *self.guide_mut().observations.controller_ends.entry(id).or_default() += 1;
            }
        }
        self.execute(&Command::Process(command.clone())).map(drop)
    }

    fn change_link(&mut self, change: LinkChange, from: NodeId, to: NodeId) -> Result<(), NotModelled> {
        let is_known =
            |id| self.is_broker(id) || self.is_controller(id) || zookeeper::is_server(&self.guide().blueprint, id);
        if let Some(id) = [from, to].into_iter().find(|id| !is_known(*id)) {
            return Err(NotModelled(format!("links of node {id} are not modelled")));
        }
        for event in events_of(self.world(), &ProcessCommand::Link(change, from, to)) {
            self.environment(event)?;
        }
        match (change, link_end(self.world(), from.0), link_end(self.world(), to.0)) {
            (LinkChange::Slow(by), from, to) => self.slow_link(from, to, by),
            // Kafka: one fetch brings all that was missed, and MetadataLoader applies it at once.
            (LinkChange::Heal, Node::Controller, Node::Broker(id))
            | (LinkChange::Heal, Node::Broker(id), Node::Controller) => {
                self.inject(Event::Merge(id));
            }
            _ => {}
        }
        Ok(())
    }

    /// Does something to processes or links now.
    pub(crate) fn act(&mut self, command: &ProcessCommand) -> Result<(), NotModelled> {
        let is_broker = |process: &Process| matches!(process, Process::Node(id) if self.is_broker(*id));
        match command {
            ProcessCommand::Change(ProcessChange::Start, processes, _) => {
                // With ZooKeeper, a broker that finds another cluster id there ends by itself.
                let members = self.members(processes, usize::from(self.guide().blueprint.config().has_zookeeper()));
                self.start(&members)
            }
            ProcessCommand::Change(change @ (ProcessChange::Stop | ProcessChange::Kill), processes, _) => {
                let members = self.members(processes, 1);
                self.each(*change, &members)
            }
            ProcessCommand::Change(ProcessChange::Wipe, processes, _) if !processes.iter().all(is_broker) => Err(
                NotModelled("a controller with an empty disk is not modelled".to_owned()),
            ),
            ProcessCommand::Change(change, processes, _) => self.each(*change, processes),
            ProcessCommand::Link(change, from, to) => self.change_link(*change, *from, *to),
            ProcessCommand::RestartAs(nodes, _) => self.upgrade(nodes, command),
            ProcessCommand::Store(_) | ProcessCommand::Znode(_) => {
                self.execute(&Command::Process(command.clone())).map(drop)
            }
            other => Err(NotModelled(format!("`{other}` is not modelled in a recording"))),
        }
    }

    /// Changes the cluster id on the disk of a node.
    pub(crate) fn relabel(&mut self, node: NodeId, from: &str, to: &str) {
        self.guide_mut().cluster_id.get_or_insert_with(|| from.to_owned());
        self.guide_mut().label(node, to);
    }
}

impl RecordingGuide {
    /// Notes the cluster id on the disk of a node. The first id is the id of the cluster.
    pub(super) fn label(&mut self, node: NodeId, cluster_id: &str) {
        if self.cluster_id.get_or_insert_with(|| cluster_id.to_owned()) == cluster_id {
            self.foreign_nodes.remove(&node);
        } else {
            self.foreign_nodes.insert(node);
        }
    }
}
