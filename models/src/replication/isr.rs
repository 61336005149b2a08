//! ISR changes by a leader: expansion, shrinking, and the order of the list.

use alloc::boxed::Box;

use sim_core::Since;

use super::PartitionSide;
use crate::Context;
use crate::config::TimeModel;
use crate::decisions::isr::{Candidate, Progress};
use crate::fact::Fact;
use crate::message::{AlterPartition, Msg};
use crate::metadata::Recovery;
use crate::rules::{FollowerState, IsrAuthority, IsrOrder, Rules};
use crate::state::replica::{Leading, Proposal, Role};
use crate::terms::{BrokerEpoch, BrokerId, Brokers, Control, Node, Timer};

/// Replicas that the high watermark waits for. With KIP-497 this is the maximal ISR. Without it, only confirmed members
/// count, except those that the leader is removing.
pub(super) fn counts_for_high_watermark(features: Rules<'_>, leading: &Leading) -> Brokers {
    let Some(pending) = &leading.pending else {
        return leading.isr.clone();
    };
    let rule = features.maximal_isr();
    let leaving = |id: &BrokerId| !pending.names(*id);
    let confirmed = leading.isr.iter().filter(|id| !leaving(id) || rule.counts_leaving());
    let joining = pending
        .brokers()
        .filter(|id| !leading.isr.contains(id) && rule.counts_joining());
    confirmed.copied().chain(joining).collect()
}

impl PartitionSide<'_> {
    /// Proposes to add a follower that has caught up. Kafka: `Partition.maybeExpandIsr`, `Partition.needsExpandIsr`;
    /// KAFKA-7128.
    pub(super) fn try_expand(&mut self, cx: &mut Context<'_>, follower: BrokerId) {
        let rules = self.rules(cx);
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        if leading.pending.is_some() || leading.asked || leading.isr.contains(&follower) {
            return;
        }
        let Some((peer, end)) = leading.peer(follower).and_then(|peer| Some((peer, peer.end?))) else {
            return;
        };
        let candidate = Candidate {
            registration: self.cluster().broker(follower),
            broker_epoch: peer.epoch,
            progress: Some(Progress {
                end,
                epoch_start: leading.epoch_start,
                high_watermark: self.log.high_watermark(),
            }),
        };
        if candidate.may_enter(rules) {
            let isr = expanded(rules.isr_order(), &leading.isr, follower);
            self.propose(cx, isr);
        }
    }

    /// Members of the ISR that are not assigned replicas. A ZooKeeper-mode controller writes the ISR and the assignment
    /// separately.
    pub(super) fn unassigned(&self) -> Brokers {
        let Role::Leader(leading) = &self.replica.role else {
            return Brokers::new();
        };
        let unknown = |id: &BrokerId| *id != self.me && leading.peer(*id).is_none();
        leading.isr.iter().copied().filter(unknown).collect()
    }

    /// Proposes to remove those of `followers` that are still behind. Kafka: `Partition.maybeShrinkIsr`.
    pub(super) fn try_shrink(&mut self, cx: &mut Context<'_>, followers: &[BrokerId]) {
        // Kafka before KAFKA-9672: an ISR member without a replica makes every run of this task fail with an exception.
        if !self.unassigned().is_empty() && !self.rules(cx).isr_unassigned().is_on() {
            return;
        }
        let order = self.rules(cx).isr_order();
        let end = self.log.end();
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        let behind = |id: &BrokerId| leading.peer(*id).is_none_or(|peer| peer.end != Some(end));
        let leaving = followers
            .iter()
            .copied()
            .filter(|id| leading.isr.contains(id) && behind(id));
        let leaving: Brokers = leaving.collect();
        if leading.pending.is_none() && !leading.asked && !leaving.is_empty() {
            let isr = shrunk(order, &leading.isr, &leaving);
            self.propose(cx, isr);
        }
    }

    /// Retries the ISR expansion for followers whose fetch is delayed here.
    ///
    /// Differs from Kafka: in a search, a leader checks whether waiting followers can join the ISR whenever its own
    /// state changes. In Kafka, the next fetch triggers that check, within 500 ms.
    pub(super) fn retry_expansions(&mut self, cx: &mut Context<'_>) {
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        if cx.config().pace == TimeModel::Clock {
            return;
        }
        let parked: Brokers = leading
            .peers
            .iter()
            .filter(|(_, peer)| peer.parked.is_some())
            .map(|(id, _)| *id)
            .collect();
        for id in parked {
            self.try_expand(cx, id);
        }
    }

    /// Retries a refused expansion. With ZooKeeper and without a clock, a timer triggers the retry, as the next fetch
    /// does in Kafka. Otherwise new metadata triggers it.
    pub(super) fn look_again(&mut self, cx: &mut Context<'_>) {
        if cx.config().has_zookeeper() && cx.config().pace == TimeModel::Free {
            let later = Timer::LookAgain(self.partition);
            cx.arm(&mut self.replica.timers, later, Since::Now);
        } else {
            self.retry_expansions(cx);
        }
    }

    fn propose(&mut self, cx: &mut Context<'_>, isr: Brokers) {
        let with_epochs = self.rules(cx).isr_broker_epoch().is_on();
        let own = self.own_epoch();
        let me = self.me;
        if let Role::Leader(leading) = &mut self.replica.role {
            let seen = |id: BrokerId| match id == me {
                true => Some(own),
                false => leading.peer(id).and_then(|peer| peer.epoch),
            };
            let members = isr.iter().map(|id| (*id, if with_epochs { seen(*id) } else { None }));
            leading.pending = Some(Proposal(members.collect()));
        }
        cx.announce(Fact::IsrProposed {
            partition: self.partition,
            isr,
        });
        match self.rules(cx).follower_state() {
            FollowerState::Atomic => self.send_proposal(cx),
            FollowerState::Split => {
                let written = Timer::Propose(self.partition);
                cx.arm(&mut self.replica.timers, written, Since::Now);
            }
        }
    }

    /// Sends the proposal with the broker epochs that are current by now (before KAFKA-15221).
    pub(super) fn write_proposal(&mut self, cx: &mut Context<'_>) {
        let me = self.me;
        if let Role::Leader(leading) = &mut self.replica.role
            && let Some(Proposal(mut members)) = leading.pending.take()
        {
            for (id, epoch) in members.iter_mut().filter(|(id, epoch)| *id != me && epoch.is_some()) {
                *epoch = leading.peer(*id).and_then(|peer| peer.epoch);
            }
            leading.pending = Some(Proposal(members));
        }
        self.send_proposal(cx);
    }

    /// The epoch of this broker's own registration.
    fn own_epoch(&self) -> BrokerEpoch {
        let own = self.cluster().broker(self.me);
        own.map(|registration| registration.epoch).unwrap_or_default()
    }

    /// Sends the pending proposal again after a disconnect.
    pub(super) fn propose_again(&mut self, cx: &mut Context<'_>) {
        if let Role::Leader(leading) = &mut self.replica.role
            && core::mem::replace(&mut leading.asked, false)
        {
            if cx.config().control != Control::Kraft {
                leading.turn = leading.turn.wrapping_add(1);
            }
            match leading.pending {
                Some(_) => self.send_proposal(cx),
                None => self.retry_expansions(cx),
            }
        }
    }

    fn send_proposal(&mut self, cx: &mut Context<'_>) {
        let own = self.own_epoch();
        let authority = self.isr_authority(cx);
        let partition = self.partition;
        let (leader_epoch, partition_epoch) = (self.replica.leader_epoch, self.replica.partition_epoch);
        let Role::Leader(leading) = &mut self.replica.role else {
            return;
        };
        let Some(Proposal(members)) = &leading.pending else {
            return;
        };
        let isr = members.clone();
        let recovery = Recovery::Recovered;
        let alter = AlterPartition {
            partition,
            topic: self.log.topic(),
            broker_epoch: own,
            leader_epoch,
            partition_epoch,
            isr,
            recovery,
            turn: leading.turn,
        };
        // Without a known controller, the proposal stays pending until one is known.
        leading.asked = true;
        if let Some(authority) = authority {
            cx.send(authority, Msg::AlterPartition(Box::new(alter)));
        }
    }

    /// The node that decides about the ISR: the controller, or ZooKeeper before KIP-497.
    fn isr_authority(&self, cx: &Context<'_>) -> Option<Node> {
        let authority = match cx.config().control {
            Control::Kraft | Control::Quorum => return Some(Node::Controller),
            Control::ZooKeeper { .. } => self.rules(cx).isr_authority(),
        };
        match authority {
            IsrAuthority::ZkCas => Some(Node::ZooKeeper),
            IsrAuthority::AlterPartition => {
                // During a migration, metadata without a controller among the brokers has come from KRaft.
                let kraft = cx.config().migration.as_ref().map(|_| Node::Controller);
                self.cluster().controller().map(Node::Broker).or(kraft)
            }
        }
    }
}

/// The ISR with one more member, in the order that a leader writes (KAFKA-19301).
fn expanded(order: IsrOrder, isr: &[BrokerId], member: BrokerId) -> Brokers {
    let mut list: Brokers = isr.iter().copied().chain([member]).collect();
    match order {
        IsrOrder::Appended if list.len() <= 4 => {}
        IsrOrder::Appended => list.sort_by_key(|id| trie_slot(*id)),
        IsrOrder::Hashed => {
            let table = if list.len() <= 5 {
                8
            } else {
                (list.len() * 4 / 3 + 1).next_power_of_two().max(16)
            };
            list.sort_by_key(|id| (bucket(*id, table), *id));
        }
    }
    list
}

/// The ISR without these members, in the order that a leader writes.
fn shrunk(order: IsrOrder, isr: &[BrokerId], members: &[BrokerId]) -> Brokers {
    let mut list: Brokers = isr.iter().copied().filter(|id| !members.contains(id)).collect();
    match order {
        IsrOrder::Appended => {}
        IsrOrder::Hashed => list.sort_by_key(|id| (bucket(*id, 16), *id)),
    }
    list
}

/// Position of an id in Scala's immutable `HashSet` with five or more elements: five bits of the mixed hash per level,
/// lowest first.
fn trie_slot(id: BrokerId) -> [u32; 7] {
    let mut hash = id.0.wrapping_add(!(id.0 << 9));
    hash ^= hash >> 14;
    hash = hash.wrapping_add(hash << 4);
    hash ^= hash >> 10;
    core::array::from_fn(|level| hash >> (5 * level) & 31)
}

/// Position of an id in a Java `HashSet` with this many buckets.
fn bucket(id: BrokerId, buckets: usize) -> usize {
    (id.0 ^ id.0 >> 16) as usize % buckets
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(list: &[u32]) -> Brokers {
        list.iter().map(|id| BrokerId(*id)).collect()
    }

    #[test]
    fn order_of_the_isr_is_as_recorded() {
        assert_eq!(
            expanded(IsrOrder::Appended, &ids(&[1, 3]), BrokerId(2)),
            ids(&[1, 3, 2])
        );
        assert_eq!(
            expanded(IsrOrder::Appended, &ids(&[1, 2, 3, 4]), BrokerId(5)),
            ids(&[5, 1, 2, 3, 4])
        );
        assert_eq!(expanded(IsrOrder::Hashed, &ids(&[3, 2]), BrokerId(1)), ids(&[1, 2, 3]));
        assert_eq!(expanded(IsrOrder::Hashed, &ids(&[7, 8]), BrokerId(9)), ids(&[8, 9, 7]));
        assert_eq!(expanded(IsrOrder::Hashed, &ids(&[1, 2]), BrokerId(9)), ids(&[1, 9, 2]));
        assert_eq!(shrunk(IsrOrder::Appended, &ids(&[3, 1, 2]), &ids(&[2])), ids(&[3, 1]));
        assert_eq!(shrunk(IsrOrder::Hashed, &ids(&[3, 1, 2]), &ids(&[2])), ids(&[1, 3]));
    }
}
