//! `.upgrade`: restarts a node with the jars of another release, or with the settings of another mode.

use models::levels::{Program, Release};
use models::terms::migration::Mode;
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

use super::{Cluster, Runtime};
use crate::{Error, Kafka};

impl Cluster {
    /// Restarts nodes one after the other. Stops at a node that does not come up.
    pub(super) fn restart_as(&mut self, nodes: &[NodeId], program: Program) -> Result<ToolOutput, Error> {
        nodes.iter().try_for_each(|node| self.check_program(*node, program))?;
        let runtime = program.release.map(|release| self.runtime_of(release)).transpose()?;
        for &node in nodes {
            let process = Process::Node(node);
            self.transcript.add(format!("== upgrade {node} {program}"));
            if let Some(jvm) = self.servers.get_mut(&process) {
                jvm.signal("TERM")?;
            }
            self.await_end(&[process])?;
            self.kill(&[process]);
            self.installed.extend(runtime.clone().map(|runtime| (process, runtime)));
            self.layout.modes.extend(program.mode.map(|mode| (node, mode)));
            let file = self.format(node)?;
            self.spawn(process, &file)?;
            if self.await_start(&[process], self.patience.limit)?.is_some() {
                let why = format!("node {node} does not start: {}", self.last_error(process));
                self.transcript.add(format!("# {why}"));
                return Ok(ToolOutput::failure(Vec::new(), vec![why]));
            }
        }
        Ok(ToolOutput::default())
    }

    fn check_program(&self, node: NodeId, program: Program) -> Result<(), Error> {
        if !self.nodes().contains(&node) {
            return Err(Error::new(format!("the cluster has no node {node}")));
        }
        match (program.mode, self.head().migration_controller()) {
            (Some(_), None) => Err(Error::new(
                "a node can change its mode only in a cluster with ZooKeeper",
            )),
            (Some(Mode::ZooKeeper), Some(controller)) if controller == node => {
                Err(Error::new("the mode of the controller is `hybrid` or `kraft`"))
            }
            _ => Ok(()),
        }
    }

    /// Returns the jars that the cluster began with if they are of this release, or else those of its first version.
    fn runtime_of(&self, release: Release) -> Result<Runtime, Error> {
        if Release::parse(self.runtime.kafka().version()) == Some(release) {
            return Ok(self.runtime.clone());
        }
        if self.host.simulation().is_some() {
            return Err(Error::new("real Kafka servers run only one release at a time")
                .help("`sim confirm` and `sim record` can mix releases"));
        }
        Runtime::compile(&Kafka::find(&release.to_string(), &mut |_| {})?)
    }
}
