//! The groups as tools show them, and as the properties of clients judge them.

use std::collections::{BTreeMap, BTreeSet};

use checker::clients::GroupOffset;
use models::coordinator::Partitions;
use models::coordinator::group::{Membership, Offsets, Phase};
use models::terms::ids::{BrokerId, Partition};
use sim_core::Span;

use super::{Reading, Running, responded};
use crate::cluster::Cluster;
use crate::cluster::driver::{Goal, Guide};
use crate::cluster::names::partition;
use crate::command::tools::admin::Position;
use crate::groups::Assignor;
use crate::tools::TopicPartition;
use crate::tools::groups::{GroupState, GroupView, MemberView, Progress};

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Waits until the coordinators of these groups work and have loaded them. Returns false if that takes too long.
    ///
    /// Kafka: `CoordinatorStrategy` of the admin client.
    pub(in crate::cluster) fn find_group_coordinators(&mut self, groups: &[String], limit: Span) -> bool {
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
            let stored = group.offsets.committed.get(&super::requested(partition));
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
    pub(in crate::cluster) fn is_subscribed(&self, group: &str, topic: &str) -> bool {
        let mut running = self.groups.consumers.values().map(|one| &one.process.settings);
        let members = self.group(group).map(|known| known.members).unwrap_or_default();
        let mut owned = members.iter().flat_map(|member| &member.partitions);
        running.any(|settings| settings.group == group && settings.topics.iter().any(|own| own == topic))
            || owned.any(|partition| partition.topic == topic)
    }

    pub fn all_groups(&self) -> Vec<GroupView> {
        let names = self.group_names().into_iter();
        names.filter_map(|name| self.group(&name)).collect()
    }

    /// Returns the leader of a partition, if it works.
    pub(crate) fn leader_of(&self, name: &TopicPartition) -> Option<(BrokerId, Partition)> {
        let place = partition(self.timed.world.config(), name)?;
        Some((self.working_leader(place)?, place))
    }

    /// Notes where a group begins to read a partition, and a stored offset that is not the last acknowledged one.
    pub(super) fn note_new_owner(&mut self, group: &str, partition: &TopicPartition, stored: Option<i64>, first: i64) {
        let readings = self.groups.readings.entry(group.to_owned()).or_default();
        let begun = || Reading {
            first,
            ..Reading::default()
        };
        readings.entry(partition.clone()).or_insert_with(begun);
        let acked = self.acked_offsets(group).get(partition).copied();
        // A suspended consumer may read a response from before the last commit.
        let is_outdated = || acked == self.committed(group).get(partition).copied();
        if acked.is_some() && acked != stored && !is_outdated() && !self.has_unconfirmed(group) {
            let misplaced = self.groups.misplaced.entry(group.to_owned()).or_default();
            misplaced.push(GroupOffset {
                partition: partition.to_string(),
                acked,
                committed: stored,
                end: stored.unwrap_or_default(),
            });
        }
    }

    /// Returns the leader epoch of the last record before this offset.
    pub(super) fn epoch_before(&self, partition: &TopicPartition, offset: i64) -> Option<i32> {
        let (leader, place) = self.leader_of(partition)?;
        let epochs = self.log(leader, place)?.epochs().iter();
        let known = epochs.rev().find(|(_, start)| i64::from(start.0) < offset);
        known.map(|(epoch, _)| i32::from(epoch.0))
    }

    /// Returns the offsets that a group has committed.
    pub(in crate::cluster) fn committed(&self, group: &str) -> BTreeMap<TopicPartition, i64> {
        self.current_group(group)
            .map(|own| positions(&own.offsets))
            .unwrap_or_default()
    }

    /// Returns the last offsets that a coordinator has acknowledged to a group.
    pub(in crate::cluster) fn acked_offsets(&self, group: &str) -> BTreeMap<TopicPartition, i64> {
        let known = self.groups.groups.get(group);
        known.map(|known| positions(&known.acked)).unwrap_or_default()
    }

    /// Returns the partitions without an owner, of those that the metadata of all members has. A group without members has none.
    pub(in crate::cluster) fn unowned(&self, name: &str) -> Vec<String> {
        let Some(membership) = self.current_group(name).map(|own| &own.membership) else {
            return Vec::new();
        };
        let owned = membership
            .members()
            .into_iter()
            .flat_map(|(_, _, partitions)| partitions);
        let owned: BTreeSet<TopicPartition> = owned.map(responded).collect();
        let consumers = || {
            self.groups
                .consumers
                .values()
                .filter(|one| one.process.settings.group == name)
        };
        let partitions = membership.topics().into_iter().flatten().flat_map(|topic| {
            let known = consumers().filter_map(|one| one.consumer.metadata.get(topic).copied());
            let count = known.fold(self.partition_count(topic), u32::min);
            (0..count).map(move |number| TopicPartition::new(topic, number))
        });
        let unowned = partitions.filter(|partition| !owned.contains(partition));
        unowned.map(|partition| partition.to_string()).collect()
    }

    /// Notes the partitions of a resumed consumer that the coordinator has given to another member. The consumer processes them until
    /// its next request.
    pub(super) fn note_shared(&mut self, Running { consumer, process }: &Running) {
        let group = &process.settings.group;
        let members = self.current_group(group).map(|own| own.membership.members());
        let mut shared = Vec::new();
        for (_, other, partitions) in members
            .into_iter()
            .flatten()
            .filter(|(id, ..)| **id != consumer.member.id)
        {
            let both = partitions
                .iter()
                .filter(|partition| consumer.offsets().any(|(own, _)| own == *partition));
            shared.extend(both.map(|partition| {
                (
                    partition.to_string(),
                    [process.settings.client.clone(), other.id.clone()],
                )
            }));
        }
        self.groups.shared.entry(group.clone()).or_default().extend(shared);
    }

    /// Returns the records that a group has read, by partition.
    pub(in crate::cluster) fn readings(&self, group: &str) -> impl Iterator<Item = (&TopicPartition, &Reading)> {
        self.groups.readings.get(group).into_iter().flatten()
    }

    /// Returns the groups whose coordinators do not work.
    pub(crate) fn without_coordinator(&self) -> Vec<String> {
        let names = self.groups.groups.keys();
        names
            .filter(|name| self.coordinator_of(name).is_none())
            .cloned()
            .collect()
    }

    /// Returns the groups that have read records again, with the number of these reads.
    pub(crate) fn repeated_reads(&self) -> Vec<(String, u64)> {
        let groups = self.groups.readings.iter();
        let repeated = groups.map(|(group, all)| (group.clone(), all.values().map(|reading| reading.repeated).sum()));
        repeated.filter(|(_, count)| *count > 0).collect()
    }

    /// Clears the records that a group has read, because an operator has moved its offsets.
    pub(in crate::cluster) fn forget_readings(&mut self, group: &str) {
        self.groups.readings.remove(group);
    }

    /// Returns the partitions whose new owner has not found the last acknowledged offset.
    pub(in crate::cluster) fn misplaced(&self, group: &str) -> impl Iterator<Item = GroupOffset> {
        self.groups.misplaced.get(group).into_iter().flatten().cloned()
    }

    /// Returns the partitions that two running members have processed at the same time, with both clients.
    pub(in crate::cluster) fn shared(&self, group: &str) -> Vec<(String, [String; 2])> {
        self.groups.shared.get(group).cloned().unwrap_or_default()
    }

    /// Returns the names of all groups that had members or offsets, and whose coordinators work. Some may be deleted.
    pub(in crate::cluster) fn group_names(&self) -> Vec<String> {
        let names = self.groups.groups.keys();
        names
            .filter(|name| {
                self.partition_of_group(name)
                    .and_then(|home| self.current(home))
                    .is_some()
            })
            .cloned()
            .collect()
    }
}

fn positions(offsets: &Offsets) -> BTreeMap<TopicPartition, i64> {
    let committed = offsets.committed.iter();
    committed
        .map(|(partition, own)| (responded(partition), own.offset))
        .collect()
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
