//! The groups as tools show them.

use std::collections::BTreeSet;

use models::coordinator::Partitions;
use models::coordinator::group::{Membership, Phase};
use sim_core::Span;
use sim_formats::names::{requested, responded};
use sim_tools::command::tools::admin::Position;
use sim_tools::groups::Assignor;
use sim_tools::tools::TopicPartition;
use sim_tools::tools::groups::{GroupState, GroupView, MemberView, Progress};

use crate::Cluster;
use crate::driver::{Goal, Guide};

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Waits until the coordinators of these groups work and have loaded them. Returns false if that takes too long.
    ///
    /// Kafka: `CoordinatorStrategy` of the admin client.
    pub(crate) fn find_group_coordinators(&mut self, groups: &[String], limit: Span) -> bool {
        let end = self.timed.now() + limit;
        groups.iter().all(|group| {
            self.partition_of_group(group).is_some_and(|home| {
                self.use_home(home);
                self.run(end, &Goal::Coordinated(home))
            })
        })
    }

    /// Returns a group as the tools show it, if it exists.
    pub fn group(&self, name: &str) -> Option<GroupView> {
        let group = self.current_group(name)?;
        let membership = &group.membership;
        let (phase, members, committed) = (membership.phase()?, members(membership), self.committed(name));
        let owned = members.iter().flat_map(|member| &member.partitions);
        let progress = |partition: &TopicPartition| {
            let stored = group.offsets.committed.get(&requested(partition));
            let progress = Progress {
                committed: stored.map(|own| own.offset),
                epoch: stored.and_then(|own| own.leader_epoch).map(i64::from),
                end: self.offset_at(partition, Position::End),
            };
            (partition.clone(), progress)
        };
        let coordinator = self.coordinator_of(name);
        let address = coordinator.map(|id| format!("{}  ({})", self.guide.address(id), id.0));
        let (strategy, target_epoch) = match membership {
            Membership::Consumer(group) => (Some(group.assignor()), group.target_epoch),
            Membership::Classic(group) if phase == Phase::Stable => {
                (group.protocol.as_deref().and_then(Assignor::named), 0)
            }
            Membership::Classic(_) | Membership::Absent => (None, 0),
        };
        Some(GroupView {
            name: name.to_owned(),
            state: match phase {
                Phase::Empty => GroupState::Empty,
                Phase::PreparingRebalance => GroupState::PreparingRebalance,
                Phase::CompletingRebalance => GroupState::CompletingRebalance,
                Phase::Assigning => GroupState::Assigning,
                Phase::Reconciling => GroupState::Reconciling,
                Phase::Stable => GroupState::Stable,
            },
            coordinator: address.unwrap_or_default(),
            epoch: membership.generation().unsigned_abs(),
            target_epoch: target_epoch.unsigned_abs(),
            is_classic: matches!(membership, Membership::Classic(_)),
            strategy: strategy.map(Assignor::name),
            partitions: owned.chain(committed.keys()).map(progress).collect(),
            members,
        })
    }

    /// Returns true if a member of a group reads a topic.
    pub(crate) fn is_subscribed(&self, group: &str, topic: &str) -> bool {
        let members = self.group(group).map(|known| known.members).unwrap_or_default();
        let mut owned = members.iter().flat_map(|member| &member.partitions);
        self.has_subscriber(group, topic) || owned.any(|partition| partition.topic == topic)
    }

    pub fn all_groups(&self) -> Vec<GroupView> {
        let names = self.coordinators.groups.keys();
        names.filter_map(|name| self.group(name)).collect()
    }
}

/// Returns the members as `DescribeGroups` and `ConsumerGroupDescribe` have them. A classic group has assignments only while it is stable.
fn members(membership: &Membership) -> Vec<MemberView> {
    let shown = |partitions: &Partitions| partitions.iter().map(responded).collect::<BTreeSet<_>>();
    let members = membership.members().into_iter().map(|(id, client, partitions)| {
        let mut view = MemberView {
            id: id.clone(),
            instance: client.instance.clone(),
            client: client.id.clone(),
            partitions: shown(partitions),
            target: None,
            is_upgraded: false,
        };
        match membership {
            Membership::Consumer(group) => {
                let member = &group.members[id];
                view.target = Some((member.epoch, shown(&member.target)));
                view.is_upgraded = member.classic.is_none();
            }
            Membership::Classic(group) if group.phase != Phase::Stable => view.partitions.clear(),
            Membership::Classic(_) | Membership::Absent => {}
        }
        view
    });
    members.collect()
}
