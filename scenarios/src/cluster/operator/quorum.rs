//! `kafka-metadata-quorum`

use models::message::Command;
use models::terms::ids::ControllerId;

use crate::cluster::Cluster;
use crate::cluster::driver::Guide;
use crate::cluster::execute::{Executed, NoOutput};
use crate::cluster::view::{CLUSTER_ID, Hosts, quorum, quorum_of, unchanged};
use crate::command::tools::nodes::{MetadataQuorum, QuorumVerb};
use crate::tools::quorum::VoterChange;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-metadata-quorum`. The tool gets no response without a leader of the quorum.
    pub(in crate::cluster) fn metadata_quorum(&mut self, flags: &MetadataQuorum, bootstrap: &str) -> Executed {
        let hosts = if bootstrap.starts_with("node-") {
            Hosts::Own
        } else {
            Hosts::Localhost
        };
        let before = quorum_of(&self.timed.world, hosts);
        let (change, id) = match flags.verb {
            QuorumVerb::Describe { status, .. } => {
                let quorum = before.ok_or(NoOutput::Unanswered)?;
                return Ok(if status {
                    quorum.status(self.edition)
                } else {
                    quorum.replication()
                });
            }
            QuorumVerb::AddController { controller } => (VoterChange::Add, ControllerId(controller.0)),
            QuorumVerb::RemoveController { controller_id } => (VoterChange::Remove, ControllerId(controller_id.0)),
        };
        let answer = self.order(match change {
            VoterChange::Add => Command::AddController(id),
            VoterChange::Remove => Command::RemoveController(id),
        });
        let answer = answer.ok_or(NoOutput::Unanswered)?;
        match (before, unchanged(answer).map_err(NoOutput::Failed)?) {
            (Some(before), result) => Ok(before.changed(change, id.0 as i32, result)),
            (None, _) => Err(answer.err().map_or(NoOutput::Unanswered, NoOutput::Failed)),
        }
    }

    /// Returns the end of the metadata log of a quorum. It is 0 without a quorum, which has no such log in the model.
    pub fn metadata_offset(&self) -> i64 {
        let quorum = quorum(&self.timed.world, CLUSTER_ID, |_| String::new());
        quorum.map_or(0, |quorum| quorum.log_end)
    }
}
