//! Follows the fetches that the leader of the quorum gets, because `kafka-metadata-quorum` prints their times.

use std::collections::BTreeMap;

use models::Kafka;
use models::consensus::raft::member::Role;
use models::state::slots::{Slot, Value};
use models::terms::Lane;
use models::terms::ids::{Node, Offset};
use sim_core::Action;
use sim_tools::tools::quorum::FetchTimes;

use crate::context::Core;

/// The fetches that the latest leader of the quorum has got. Kafka: `LeaderState.ReplicaState`.
#[derive(Clone, Debug, Default)]
pub(crate) struct QuorumFetches {
    pub(super) epoch: u32,
    pub(super) times: FetchTimes,
    /// The offset of each member's last fetch, and the end of the leader's log at that time.
    pub(super) ends: BTreeMap<i32, (Offset, Offset)>,
}

impl QuorumFetches {
    /// Notes the time of a request that the leader of the quorum has got from one of its followers.
    pub(crate) fn on_step(&mut self, core: &Core<'_>, action: &Action<Kafka>) -> Option<()> {
        let Action::Deliver(Slot::Queue(from, to, Lane::Ask)) = action else {
            return None;
        };
        let world = core.world();
        let now = core.time_of_day();
        let roster = world.config().quorum.as_ref()?;
        let member = roster.member(*from)?;
        let leader = roster.member(*to)?;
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
        let id = id.cast_signed();

        if self.epoch < epoch.0 {
            *self = Self {
                epoch: epoch.0,
                ..Self::default()
            };
        }
        let offset = follower.log.end();
        let end = manager.log.end();
        let before = self.times.get(&id).copied();
        let ends = self.ends.insert(id, (offset, end));
        let caught_up = match ends {
            _ if offset >= end => Some(now),
            Some((_, earlier_end)) if offset >= earlier_end => before.map(|(fetch, _)| fetch),
            Some(_) | None => before.and_then(|(_, caught_up)| caught_up),
        };
        self.times.insert(id, (now, caught_up));
        Some(())
    }
}
