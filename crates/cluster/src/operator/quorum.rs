//! `kafka-metadata-quorum`

use std::collections::BTreeMap;

use models::Kafka;
use models::consensus::raft::member::Role;
use models::message::{Command, Lane};
use models::state::slots::{Slot, Value};
use models::terms::ids::{ControllerId, Node, Offset};
use sim_core::Action;
use sim_tools::command::tools::nodes::{MetadataQuorum, QuorumVerb};
use sim_tools::ids::DirectoryId;
use sim_tools::tools::quorum::{FetchTimes, VoterChange};

use crate::Cluster;
use crate::driver::Guide;
use crate::execute::{Executed, NoOutput};
use crate::view::{CLUSTER_ID, Hosts, quorum, quorum_of, unchanged};

/// The fetches that the latest leader of the quorum has got. Kafka: `LeaderState.ReplicaState`.
#[derive(Clone, Debug, Default)]
pub(crate) struct QuorumFetches {
    epoch: u32,
    times: FetchTimes,
    /// The offset of each member's last fetch, and the end of the leader's log at that time.
    ends: BTreeMap<i32, (Offset, Offset)>,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-metadata-quorum`. The tool gets no response without a leader of the quorum.
    pub(crate) fn metadata_quorum(&mut self, flags: &MetadataQuorum, bootstrap: &str) -> Executed {
        let hosts = if bootstrap.starts_with("node-") {
            Hosts::Own
        } else {
            Hosts::Localhost
        };
        let before = quorum_of(&self.timed.world, hosts);
        let (change, id) = match flags.verb {
            QuorumVerb::Describe { status, .. } => {
                let mut quorum = before.ok_or(NoOutput::Unanswered)?;
                let (now, known) = (self.time_of_day(), &self.quorum_fetches);
                // The model's leader has the offset of an observer only while its fetch waits.
                for observer in quorum.observers.iter_mut().filter(|_| known.epoch == quorum.leader.1) {
                    let fetched = known.ends.get(&observer.id).map(|(offset, _)| offset.0.into());
                    observer.log_end = observer.log_end.or(fetched);
                }
                // Each fetch names the directory of its sender, also if the configuration lists the voters.
                for observer in &mut quorum.observers {
                    observer
                        .directory
                        .get_or_insert(DirectoryId::of_node(observer.id.cast_unsigned(), 0));
                }
                let own = known.times.iter().filter(|_| known.epoch == quorum.leader.1);
                let times = own
                    .map(|(id, times)| (*id, *times))
                    .chain([(quorum.leader.0, (now, Some(now)))])
                    .collect();
                return Ok(if status {
                    quorum.status_at(self.edition, &times)
                } else {
                    quorum.replication_at(&times)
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

    /// Notes the time of a request that the leader of the quorum has got from one of its followers.
    pub(crate) fn note_quorum_fetch(&mut self, action: &Action<Kafka>) -> Option<()> {
        let Action::Deliver(Slot::Queue(from, to, Lane::Ask)) = action else {
            return None;
        };
        let (world, now) = (&self.timed.world, self.time_of_day());
        let roster = world.config().quorum.as_ref()?;
        let (member, leader) = (roster.member(*from)?, roster.member(*to)?);
        let [Value::RaftManager(follower), Value::RaftManager(manager)] =
            [member, leader].map(|id| world.get(Slot::RaftManager(id)))
        else {
            return None;
        };
        let (Role::Leader(_), epoch) = (&manager.member.role, manager.member.epoch()) else {
            return None;
        };
        follower
            .member
            .state()
            .leader_in(epoch)
            .filter(|known| *known == leader)?;
        let id = match from {
            Node::Voter(id) => id.0,
            Node::Broker(id) => id.0,
            _ => return None,
        };
        let (id, known) = (id.cast_signed(), &mut self.quorum_fetches);
        if known.epoch < u32::from(epoch.0) {
            *known = QuorumFetches {
                epoch: epoch.0.into(),
                ..QuorumFetches::default()
            };
        }
        let (offset, end) = (follower.log.end(), manager.log.end());
        let (before, ends) = (known.times.get(&id).copied(), known.ends.insert(id, (offset, end)));
        let caught_up = match ends {
            _ if offset >= end => Some(now),
            Some((_, earlier_end)) if offset >= earlier_end => before.map(|(fetch, _)| fetch),
            Some(_) | None => before.and_then(|(_, caught_up)| caught_up),
        };
        known.times.insert(id, (now, caught_up));
        Some(())
    }

    /// Returns the end of the metadata log of a quorum. It is 0 without a quorum, which has no such log in the model.
    pub fn metadata_offset(&self) -> i64 {
        let quorum = quorum(&self.timed.world, CLUSTER_ID, |_| String::new());
        quorum.map_or(0, |quorum| quorum.log_end)
    }
}
