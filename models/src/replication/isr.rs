//! ISR changes by a leader: expansion, shrinking, the `AlterPartition` request, and the order of the list. Kafka:
//! `Partition`, `AlterPartitionManager`; KIP-497.
//!
//! A leader only proposes an ISR. The proposal is pending until a response or new metadata resolves it, and the leader
//! makes no other one meanwhile. The table in `leader.rs` gives Kafka's names for the state.

use alloc::boxed::Box;

use sim_core::Since;

use super::PartitionSide;
use crate::Context;
use crate::config::{Config, TimeModel};
use crate::decisions::isr::{Candidate, Progress};
use crate::fact::Fact;
use crate::message::{AlterPartition, Altered, Msg, ProposalId};
use crate::metadata::Recovery;
use crate::rules::{FollowerState, HwRecheck, IsrAuthority, IsrOrder, Rules};
use crate::state::replica::{Leading, Peer, Proposal, Replica, Role};
use crate::terms::ids::{BrokerEpoch, BrokerId, Brokers, Node};
use crate::terms::{Code, Control, Moment, Timer};

/// Handles a follower that has not been caught up for `replica.lag.time.max.ms`. Kafka: `Partition.isFollowerOutOfSync`.
pub fn on_lag(mut at: PartitionSide<'_>, cx: &mut Context<'_>, follower: BrokerId) {
    at.replica.timers.cancel(Timer::Lag(at.partition, follower));
    // This follower is outside the ISR, but an old leader's high watermark has waited for it until now (KAFKA-15021).
    if at.forget_stopped_follower(cx, follower) {
        return at.maybe_increment_high_watermark(cx);
    }
    // A search has no periodic ISR check. The timer can fire at any moment, so it stands for that check too.
    //
    // Differs from Kafka: in a search, each proposal removes one lagging follower. `Partition.maybeShrinkIsr` removes all at
    // once, so the ELR can get more members. Each has all committed records then, and keeps them under the same condition as
    // the follower that a search removes last. This can hide a run that elects two of them in turn. Timed runs follow Kafka.
    if cx.config().pace == TimeModel::Free {
        return at.maybe_shrink_isr(cx, &[follower]);
    }
    if let Role::Leader(leading) = &mut at.replica.role
        && let Some(peer) = leading.peer_mut(follower)
    {
        peer.lagging = true;
    }
}

/// Proposes to remove all lagging followers from the ISR at once. Kafka: the periodic task `ReplicaManager.maybeShrinkIsr`.
pub fn on_isr_check(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    if let Role::Leader(leading) = &at.replica.role {
        let lagging = leading.peers.iter().filter(|(_, peer)| peer.lagging).map(|(id, _)| *id);
        let candidates: Brokers = lagging.chain(at.unassigned_isr_members()).collect();
        at.maybe_shrink_isr(cx, &candidates);
    }
}

/// Does in a search what the next ISR check and the next fetch do in Kafka: removes members without a replica, and
/// retries refused expansions.
pub fn on_isr_retry(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::LookAgain(at.partition));
    let unassigned = at.unassigned_isr_members();
    at.maybe_shrink_isr(cx, &unassigned);
    at.retry_expansions(cx);
}

/// Sends an ISR proposal a moment after the decision (before KAFKA-15221).
pub fn on_propose(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::Propose(at.partition));
    at.reread_broker_epochs();
    at.submit_alter_partition(cx);
}

/// Handles the response to an ISR proposal. Kafka: `Partition.handleAlterPartitionUpdate`, `handleAlterPartitionError`.
pub fn on_alter_partition_response(mut at: PartitionSide<'_>, cx: &mut Context<'_>, altered: &Altered) {
    let rules = at.rules(cx);
    let was_blocking = at.replica.unanswered.take_if(|id| *id == altered.to).is_some();
    let Role::Leader(leading) = &mut at.replica.role else {
        return;
    };
    // The request was for an earlier topic or leader epoch, or it has been sent to another controller since.
    let awaited = ProposalId {
        topic: at.log.topic(),
        leader_epoch: at.replica.leader_epoch,
        turn: leading.turn,
    };
    if altered.to != awaited {
        if was_blocking {
            at.resume_proposals(cx);
        }
        return;
    }
    let retries_zookeeper_write = cx.config().has_zookeeper()
        && cx.config().pace == TimeModel::Clock
        && rules.isr_authority() == IsrAuthority::ZkCas;
    leading.asked = false;
    // New metadata has resolved the proposal first. The request in flight has blocked further proposals until now.
    if leading.pending.is_none() {
        return at.retry_expansions(cx);
    }
    match &altered.result {
        // An equal partition epoch means that the controller already had this ISR.
        Ok((isr, partition_epoch)) if *partition_epoch >= at.replica.partition_epoch => {
            leading.isr.clone_from(isr);
            leading.pending = None;
            leading.recovery = Recovery::Recovered;
            at.replica.partition_epoch = *partition_epoch;
            at.arm_lag_timers(cx);
            // Removed members no longer hold the high watermark back, and no fetch may come to notice it (KAFKA-13091).
            if rules.hw_recheck() != HwRecheck::Off {
                at.maybe_increment_high_watermark(cx);
            }
            at.retry_expansions(cx);
        }
        // Before 2.7, a leader whose conditional write fails keeps its ISR and its cached `zkVersion`, and fails again
        // at each ISR check (KAFKA-2729). Kafka 2.6: `Partition.maybeUpdateIsrAndVersion`.
        //
        // Differs from Kafka: in a search, a leader whose write of the ISR to ZooKeeper is refused makes no further
        // attempt until it gets a new state from the controller. Kafka before 2.7 repeats the write with the same
        // version. Such a write fails each time, because the version of a znode only rises.
        Err(Code::InvalidUpdateVersion) if retries_zookeeper_write => leading.pending = None,
        // This error proves that the partition epoch was current and that nothing was written. That makes it
        // safe to return to the committed ISR.
        Err(Code::IneligibleReplica) => {
            leading.pending = None;
            at.arm_lag_timers(cx);
            // No release checks here, although the refused member may have held the high watermark back.
            if rules.hw_recheck() == HwRecheck::Answered {
                at.maybe_increment_high_watermark(cx);
            }
            at.schedule_expansion_retry(cx);
        }
        // These errors concern the whole request, so Kafka's `AlterPartitionManager` keeps the proposal and sends it
        // again. Here that happens when the broker has a new controller or a new session.
        Err(Code::NotController | Code::StaleBrokerEpoch) => leading.asked = true,
        // The controller has a newer state, which an earlier attempt of this very proposal may have written. The
        // proposal stays pending until metadata arrives, so that the high watermark is safe under both ISRs.
        Ok(_) | Err(_) => {}
    }
}

/// Sends an unanswered proposal and directory report again after a disconnect from the controller.
///
/// Differs from Kafka: after a disconnect, a leader does not repeat a proposal that metadata has dropped.
/// `AlterPartitionManager` repeats it. The controller refuses it, unless it is the one of `forgotten-proposal`, and a slow first
/// request shows that loss, too.
pub fn on_alter_lane_lost(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.report_directory(cx);
    let was_blocking = at.replica.unanswered.take().is_some();
    match &at.replica.role {
        Role::Leader(leading) if was_blocking && !leading.asked => at.resume_proposals(cx),
        Role::Leader(_) | Role::Follower(_) | Role::Offline => at.resubmit_alter_partition(cx),
    }
}

/// Returns the replicas that the high watermark waits for. Kafka: `PartitionState.maximalIsr`.
///
/// While a proposal is pending, the controller may have either ISR and may elect any of its members. The members of both
/// must therefore have each committed record. The other values of the switch leave out one half of that rule, or both.
pub(super) fn maximal_isr(rules: Rules<'_>, leading: &Leading) -> Brokers {
    let Some(proposal) = &leading.pending else {
        return leading.isr.clone();
    };
    let rule = rules.maximal_isr();
    let committed = leading
        .isr
        .iter()
        .filter(|id| proposal.names(**id) || rule.counts_leaving());
    let joining = proposal
        .brokers()
        .filter(|id| !leading.isr.contains(id) && rule.counts_joining());
    committed.copied().chain(joining).collect()
}

/// Whether the leader may propose an ISR. A second proposal would carry the same partition epoch as the first, so at most
/// one of them could succeed. Kafka: `PartitionState.isInflight`.
///
/// The request of an earlier leader epoch blocks, too: `AlterPartitionManager.submit` has room for one per partition, and fails
/// the next with `OPERATION_NOT_ATTEMPTED`, after which the leader returns to its committed ISR.
fn may_propose(replica: &Replica) -> bool {
    let is_free = |leading: &Leading| leading.pending.is_none() && !leading.asked;
    replica.unanswered.is_none() && matches!(&replica.role, Role::Leader(leading) if is_free(leading))
}

/// Whether a follower must fetch with a broker epoch before it is proposed. No release demands that: the epoch -1 passes
/// `Partition.isBrokerEpochIsrEligible` and the controller's check (the finding `unregistered-follower`).
pub(super) fn awaits_broker_epoch(config: &Config, rules: Rules<'_>, peer: &Peer) -> bool {
    peer.epoch.is_none()
        && !config.has_zookeeper()
        && (rules.registration_race().is_open() || config.homes_with_early_load().next().is_some())
        && rules.isr_broker_epoch().is_on()
        && rules.isr_registered().is_on()
}

/// Whether the last fetch of a running follower carries an earlier broker epoch than its registration. Its next fetch has the new one.
fn has_fetched_with_earlier_epoch(rules: Rules<'_>, candidate: &Candidate<'_>) -> bool {
    let (Some(registration), Some(fetched_with)) = (candidate.registration, candidate.broker_epoch) else {
        return false;
    };
    rules.registration_race().is_open() && fetched_with < registration.epoch && !registration.is_fenced()
}

impl PartitionSide<'_> {
    /// Makes up for the checks that found no room while the request of an earlier leader epoch was in flight.
    fn resume_proposals(&mut self, cx: &mut Context<'_>) {
        self.arm_lag_timers(cx);
        self.retry_expansions(cx);
    }

    /// Proposes to add a follower that has caught up. Kafka: `Partition.maybeExpandIsr`.
    pub(super) fn maybe_expand_isr(&mut self, cx: &mut Context<'_>, follower: BrokerId) {
        let rules = self.rules(cx);
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        if !may_propose(self.replica) || leading.isr.contains(&follower) {
            return;
        }
        let Some(peer) = leading.peer(follower) else { return };
        let Some(follower_end_offset) = peer.end else { return };
        // The high watermark is not enough: that of a new leader can be below records that its predecessor has
        // committed. They all precede the start of the epoch, so the follower must reach that too (KAFKA-7128).
        let candidate = Candidate {
            registration: self.cluster().broker(follower),
            broker_epoch: peer.epoch,
            progress: Some(Progress {
                end: follower_end_offset,
                epoch_start: leading.epoch_start,
                high_watermark: self.log.high_watermark(),
            }),
        };
        // Kafka: `Partition.isFollowerInSync`, `Partition.isReplicaIsrEligible`.
        if !candidate.may_enter(rules) {
            if has_fetched_with_earlier_epoch(rules, &candidate) {
                self.force_delayed_fetch_timeout(cx, follower);
            }
            return;
        }
        if awaits_broker_epoch(cx.config(), rules, peer) {
            return self.force_delayed_fetch_timeout(cx, follower);
        }
        let isr = expanded(rules.isr_order(), &leading.isr, follower);
        self.propose_isr(cx, isr);
    }

    /// Members of the ISR that are not assigned replicas. A ZooKeeper-mode controller writes the ISR and the assignment
    /// separately.
    pub(super) fn unassigned_isr_members(&self) -> Brokers {
        let Role::Leader(leading) = &self.replica.role else {
            return Brokers::new();
        };
        let is_unassigned = |id: &BrokerId| *id != self.me && leading.peer(*id).is_none();
        leading.isr.iter().copied().filter(is_unassigned).collect()
    }

    /// Proposes to remove those candidates that are still behind. Kafka: `Partition.maybeShrinkIsr`, `getOutOfSyncReplicas`.
    fn maybe_shrink_isr(&mut self, cx: &mut Context<'_>, candidates: &[BrokerId]) {
        // Before KAFKA-9672, a member without a replica makes every run of this task fail with an exception.
        if !self.unassigned_isr_members().is_empty() && !self.rules(cx).isr_unassigned().is_on() {
            return;
        }
        let order = self.rules(cx).isr_order();
        let leader_end_offset = self.log.end();
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        // A follower at the log end is in sync however long ago it fetched, so the leader of an idle partition never
        // removes a dead one. Kafka: `ReplicaState.isCaughtUp`.
        let is_behind = |id: &BrokerId| leading.peer(*id).is_none_or(|peer| peer.end != Some(leader_end_offset));
        let out_of_sync: Brokers = candidates
            .iter()
            .copied()
            .filter(|id| leading.isr.contains(id) && is_behind(id))
            .collect();
        assert!(!out_of_sync.contains(&self.me), "a leader never removes itself");
        // `min.insync.replicas` does not limit this. An ISR below it refuses writes with `acks=all` instead.
        if may_propose(self.replica) && !out_of_sync.is_empty() {
            let isr = shrunk(order, &leading.isr, &out_of_sync);
            self.propose_isr(cx, isr);
        }
    }

    /// Arms the lag timers of ISR members that are behind, from the moment when they were last caught up.
    pub(super) fn arm_lag_timers(&mut self, cx: &mut Context<'_>) {
        let leader_end_offset = self.log.end();
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        for (id, peer) in &leading.peers {
            let lag_timer = Timer::Lag(self.partition, *id);
            let is_behind = peer.end != Some(leader_end_offset) && leading.isr.contains(id);
            if is_behind && !self.replica.timers.is_armed(lag_timer) {
                let last_caught_up_time = Moment::CaughtUp(self.partition, *id);
                cx.arm(&mut self.replica.timers, lag_timer, Since::Moment(last_caught_up_time));
            }
        }
        // A member without a replica has no lag timer, and a search has no periodic check that would find it.
        if cx.config().pace == TimeModel::Free && !self.unassigned_isr_members().is_empty() {
            self.arm_isr_retry(cx);
        }
    }

    /// Retries the ISR expansion for followers whose fetch is delayed here.
    ///
    /// Differs from Kafka: in a search, a leader checks whether waiting followers can join the ISR whenever its own
    /// state changes. In Kafka, `Partition.maybeExpandIsr` runs only for a fetch, up to 500 ms later. This can hide
    /// runs in which something else happens in between. We know no violation that needs one, because a search can
    /// delay the fetch or the change instead.
    pub(super) fn retry_expansions(&mut self, cx: &mut Context<'_>) {
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        // With a clock, the delayed fetch times out, and the next one triggers the check.
        if cx.config().pace == TimeModel::Clock {
            return;
        }
        // No fetch follows the delayed one of a replica whose directory has failed.
        let is_offline = |id| self.cluster().is_in_offline_directory(self.partition, id);
        let followers: Brokers = leading
            .peers
            .iter()
            .filter(|(id, peer)| peer.parked.is_some() && !is_offline(*id))
            .map(|(id, _)| *id)
            .collect();
        for follower in followers {
            self.maybe_expand_isr(cx, follower);
        }
    }

    /// Makes sure that an expansion is tried again after `INELIGIBLE_REPLICA`, as the next fetch does in Kafka.
    fn schedule_expansion_retry(&mut self, cx: &mut Context<'_>) {
        // With ZooKeeper, a search retries in a step of its own, so that other events can come first. With KRaft it
        // retries now, and again with each new metadata.
        if cx.config().has_zookeeper() && cx.config().pace == TimeModel::Free {
            self.arm_isr_retry(cx);
        } else {
            self.retry_expansions(cx);
        }
    }

    /// Arms the timer of [`on_isr_retry`].
    fn arm_isr_retry(&mut self, cx: &mut Context<'_>) {
        cx.arm(&mut self.replica.timers, Timer::LookAgain(self.partition), Since::Now);
    }

    /// Makes an ISR the pending one, and sends it. Kafka: `Partition.prepareIsrExpand`, `prepareIsrShrink`.
    fn propose_isr(&mut self, cx: &mut Context<'_>, isr: Brokers) {
        let has_broker_epochs = self.rules(cx).isr_broker_epoch().is_on();
        let local_broker_epoch = self.local_broker_epoch();
        assert!(may_propose(self.replica), "a leader has one proposal at a time");
        if let Role::Leader(leading) = &mut self.replica.role {
            // By these epochs, the controller refuses a member that has restarted since its fetch and may have lost its
            // log (KIP-903). Kafka: `Partition.addBrokerEpochToIsr`.
            let broker_epoch = |id: BrokerId| {
                if id == self.me {
                    Some(local_broker_epoch)
                } else {
                    leading.peer(id).and_then(|peer| peer.epoch)
                }
            };
            let members = isr
                .iter()
                .map(|id| (*id, broker_epoch(*id).filter(|_| has_broker_epochs)));
            // This precedes the request, because the controller may elect a new member before its response arrives.
            leading.pending = Some(Proposal(members.collect()));
        }
        cx.announce(Fact::IsrProposed {
            partition: self.partition,
            isr,
        });
        match self.rules(cx).follower_state() {
            FollowerState::Atomic => self.submit_alter_partition(cx),
            // Before KAFKA-15221, a fetch can update the follower's state between the decision and the request.
            FollowerState::Split => cx.arm(&mut self.replica.timers, Timer::Propose(self.partition), Since::Now),
        }
    }

    /// Replaces the followers' broker epochs in the proposal by the current ones. A follower that has restarted since the
    /// decision then passes the controller's check on the strength of its old log (KAFKA-15221).
    fn reread_broker_epochs(&mut self) {
        if let Role::Leader(leading) = &mut self.replica.role
            && let Some(Proposal(mut members)) = leading.pending.take()
        {
            for (id, epoch) in members
                .iter_mut()
                .filter(|(id, epoch)| *id != self.me && epoch.is_some())
            {
                *epoch = leading.peer(*id).and_then(|peer| peer.epoch);
            }
            leading.pending = Some(Proposal(members));
        }
    }

    /// The epoch of this broker's registration, from its metadata. Kafka: `Partition.localBrokerEpochSupplier`.
    fn local_broker_epoch(&self) -> BrokerEpoch {
        let registration = self.cluster().broker(self.me);
        registration.map(|registration| registration.epoch).unwrap_or_default()
    }

    /// Sends the proposal again if its request is unanswered. The controller may have applied the first attempt.
    pub(super) fn resubmit_alter_partition(&mut self, cx: &mut Context<'_>) {
        if let Role::Leader(leading) = &mut self.replica.role
            && core::mem::replace(&mut leading.asked, false)
        {
            // A former controller may still respond to the first attempt, so the second one gets a new id. A single
            // KRaft controller has no predecessor.
            if cx.config().control != Control::Kraft {
                leading.turn += 1;
            }
            match leading.pending {
                Some(_) => self.submit_alter_partition(cx),
                // New metadata has resolved the proposal, and the request has only blocked the next one.
                None => self.retry_expansions(cx),
            }
        }
    }

    /// Sends the pending proposal, if metadata has not resolved it meanwhile. Kafka: `Partition.submitAlterPartition`.
    fn submit_alter_partition(&mut self, cx: &mut Context<'_>) {
        let local_broker_epoch = self.local_broker_epoch();
        let authority = self.isr_authority(cx);
        let Role::Leader(leading) = &mut self.replica.role else {
            return;
        };
        let Some(Proposal(members)) = &leading.pending else {
            return;
        };
        let request = AlterPartition {
            partition: self.partition,
            topic: self.log.topic(),
            broker_epoch: local_broker_epoch,
            // These two make the write conditional: a deposed leader, or one with an old ISR, is refused.
            leader_epoch: self.replica.leader_epoch,
            partition_epoch: self.replica.partition_epoch,
            isr: members.clone(),
            // A leader has no recovery to do after an unclean election. Kafka: `Partition.makeLeader`, KIP-704.
            recovery: Recovery::Recovered,
            turn: leading.turn,
        };
        // Without a known controller the request counts as unanswered, so it is sent when there is one.
        leading.asked = true;
        if !cx.config().has_zookeeper() {
            self.replica.unanswered = Some(request.id());
        }
        if let Some(authority) = authority {
            cx.send(authority, Msg::AlterPartition(Box::new(request)));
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
