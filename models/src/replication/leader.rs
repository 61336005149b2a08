//! Leader handlers: appends, follower fetches, the high watermark, and responses to producers.

use alloc::boxed::Box;
use alloc::sync::Arc;

use sim_core::{Arrival, Since, SmallVec};

use super::isr::counts_for_high_watermark;
use super::{PartitionSide, append, reader};
use crate::Context;
use crate::config::{Config, Flush, TimeModel};
use crate::fact::{Fact, Stored};
use crate::message::{Altered, Fetch, FetchResult, Fetched, Msg, ProposalId};
use crate::metadata::{PartitionState, Recovery};
use crate::rules::{HwRecheck, IsrAuthority, Rules, TopicIdentity, Truncation};
use crate::state::Slot;
use crate::state::log::Log;
use crate::state::replica::{Leading, Role, Waiting};
use crate::terms::{
    Acks, Batch, BrokerEpoch, BrokerId, Brokers, ClientId, Code, Header, LeaderEpoch, Mark, Moment, Node, Offset,
    Partition, PartitionResult, RecordId, Records, Thread, Timer, TopicId, supplied,
};

/// Appends a producer's batch. Kafka: `Partition.appendRecordsToLeader`, `ReplicaManager.appendRecords`.
pub fn on_produce(mut at: PartitionSide<'_>, cx: &mut Context<'_>, client: ClientId, records: &Records, acks: Acks) {
    let (config, me) = (cx.config(), at.me);
    let stored = |log: &Log| stored_before(log, config, me, (client, records[0]));
    produce(&mut at, cx, client, (records, None, acks), stored);
}

/// Appends a batch, unless `stored` finds it in the log or refuses it.
pub(super) fn produce(
    at: &mut PartitionSide<'_>,
    cx: &mut Context<'_>,
    client: ClientId,
    (records, header, acks): (&Records, Option<Box<Header>>, Acks),
    stored: impl FnOnce(&Log) -> Result<Option<Offset>, Code>,
) {
    let (partition, first) = (at.partition, records[0]);
    let leader = match at.replica.role {
        Role::Leader(_) => None,
        Role::Follower(_) | Role::Offline => at.new_leader(cx, at.cluster().partition(partition)),
    };
    let answer = |cx: &mut Context<'_>, result| {
        if acks != Acks::None && cx.arrival() == Arrival::InOrder {
            respond(cx, client, (partition, first), result, leader);
        }
    };
    let (min_isr, replaced) = (at.min_isr(cx), at.replaced_in(cx));
    let Role::Leader(leading) = &mut at.replica.role else {
        return answer(cx, Err(at.why_not_leader()));
    };
    if acks == Acks::All && leading.isr.len() < min_isr {
        return answer(cx, Err(Code::NotEnoughReplicas));
    }
    let stored = match stored(at.log) {
        Ok(stored) => stored,
        Err(code) => return answer(cx, Err(code)),
    };
    let (epoch, records) = (at.replica.leader_epoch, records.clone());
    let base = stored.unwrap_or(at.log.end());
    let until = base.plus(records.len());
    if stored.is_none() {
        append(at.log, cx, partition, Batch::new(base, epoch, records, header));
    }
    if let Some(newest) = replaced {
        cx.announce(Fact::TookLate {
            partition,
            epoch,
            newest,
        });
    }
    if cx.config().flush == Flush::EveryAppend {
        at.log.flush();
    }
    match (acks, cx.arrival()) {
        (Acks::All, Arrival::InOrder) => {
            leading.waiting.push(Waiting::new(client, first, base..until));
            if cx.config().pace == TimeModel::Clock {
                let timer = Timer::ProduceWait(partition, client);
                cx.arm(&mut at.replica.timers, timer, Since::Now);
            }
        }
        (Acks::All, Arrival::Overdue) | (Acks::None, _) => {}
        (Acks::Leader, _) => answer(cx, Ok(base)),
    }
    at.watch_lag(cx);
    at.advance_high_watermark(cx);
    if stored.is_some() {
        at.complete_waiting(cx, min_isr);
    }
    at.answer_parked(cx);
    at.schedule_remote_tasks(cx);
}

/// Sends the result of a batch. For a request with several partitions, the connection collects it.
fn respond(
    cx: &mut Context<'_>,
    client: ClientId,
    (partition, first): (Partition, RecordId),
    result: Result<Offset, Code>,
    leader: Option<(BrokerId, LeaderEpoch)>,
) {
    match cx.me() {
        me @ Node::Broker(id) if cx.config().senders.contains_key(&client) => {
            let own = PartitionResult {
                partition,
                first,
                result,
                leader,
            };
            cx.mark(Slot::Connection(id, client), Mark::Produced(own));
            cx.adopt(alloc::vec![(me, Timer::Respond(client), Since::Now)]);
        }
        _ => cx.send(
            Node::Client(client),
            Msg::Produced {
                partition,
                first,
                result,
                leader,
            },
        ),
    }
}

/// Returns the offset of a batch that an idempotent producer sends again (KIP-98). Refuses a batch that the producer has given up, if
/// the log has a later one. Kafka: `ProducerStateManager`.
///
/// Differs from Kafka: a leader recognises the retry of an idempotent plain `Producer` by its first record, anywhere in
/// the log. Kafka compares sequence numbers with the last five batches.
fn stored_before(
    log: &Log,
    config: &Config,
    me: BrokerId,
    (client, first): (ClientId, RecordId),
) -> Result<Option<Offset>, Code> {
    if !config.idempotent.contains(&client) || !config.rules(me).producer_state().is_on() {
        return Ok(None);
    }
    let workload = config.records_of(client);
    let is_later = |record: &RecordId| workload.contains(&record.0) && record.0 > first.0;
    let mut records = log.batches().iter().flat_map(|batch| &batch.records);
    match log.base_of(first) {
        None if workload.contains(&first.0) && records.any(is_later) => Err(Code::OutOfOrderSequence),
        known => Ok(known),
    }
}

/// Handles a follower's fetch. Kafka: `Partition.fetchRecords`, `Partition.updateFollowerFetchState`.
pub fn on_fetch(mut at: PartitionSide<'_>, cx: &mut Context<'_>, follower: BrokerId, fetch: &Fetch) {
    if let Err(result) = at.admit(cx, follower, fetch) {
        let diverges = matches!(result, FetchResult::Diverging { .. });
        if diverges && !at.rules(cx).diverging_fetch().is_on() {
            at.count_fetch(cx, follower, fetch);
        }
        let mut response = fetched(fetch, result);
        if diverges && at.rules(cx).truncation_race().is_open() {
            response.diverging_high_watermark = Some(at.log.high_watermark());
        }
        return cx.reply(Node::Broker(follower), Msg::Fetched(Arc::new(response)));
    }
    let (told, start) = (at.log.high_watermark(), at.log.start());
    let batches = match cx.supplied(supplied::FETCH_BATCHES) {
        // Kafka returns the first batch even if it exceeds the limit (KIP-74).
        Some(count) => at
            .log
            .read_from(fetch.from)
            .iter()
            .take(count.max(1) as usize)
            .cloned()
            .collect(),
        None => at.log.read(fetch.from, cx.config().fetch_batches),
    };
    let is_late = cx.arrival() == Arrival::Overdue;
    let of_another_life = is_late && at.life_of(follower) != fetch.broker_epoch;
    at.count_fetch(cx, follower, fetch);
    if is_late {
        at.await_news(cx);
        if of_another_life {
            at.hear_again(cx, follower);
        }
        return;
    }
    let Role::Leader(leading) = &mut at.replica.role else {
        return;
    };
    let Some(peer) = leading.peer_mut(follower) else { return };
    if batches.is_empty() {
        peer.parked = Some(fetch.from);
        peer.told = fetch.known.or(peer.told);
        at.await_news(cx);
    } else {
        peer.parked = None;
        peer.told = Some(told);
        at.replica.timers.cancel(Timer::FetchWait(at.partition, follower));
        let result = FetchResult::Records {
            batches,
            high_watermark: told,
            start,
        };
        at.send_records(cx, follower, fetched(fetch, result));
    }
}

/// Deletes records as an operator requested: raises the log start offset, which followers learn from their next fetch.
/// Kafka: `ReplicaManager.deleteRecords`, `Partition.deleteRecordsOnLeader`.
pub fn on_delete_records(mut at: PartitionSide<'_>, cx: &mut Context<'_>, below: Option<Offset>) {
    let committed = at.log.high_watermark();
    let below = below.unwrap_or(committed);
    let result = match &at.replica.role {
        Role::Leader(_) if below > committed => Err(Code::OffsetOutOfRange),
        Role::Leader(_) => Ok(()),
        Role::Follower(_) | Role::Offline => Err(at.why_not_leader()),
    };
    if result.is_ok() {
        at.log.delete_below(below);
        cx.announce(Fact::Purged {
            partition: at.partition,
            topic: at.log.topic(),
            below,
        });
        at.note_log_change(cx);
        at.await_news(cx);
    }
    cx.announce(Fact::Ordered(result));
}

/// Replaces the log by its copy in another log directory. The copy has only the leader epochs of its records (KAFKA-20961).
/// Kafka: `Partition.maybeReplaceCurrentWithFutureReplica`.
pub fn on_move_log(at: PartitionSide<'_>, cx: &mut Context<'_>) {
    if at.replica.role != Role::Offline && !at.image.0.rules(cx.config(), at.me).moved_epochs().is_on() {
        at.log.drop_empty_epochs();
    }
}

/// Completes a delayed fetch without records. The response may carry a new high watermark.
pub fn on_fetch_wait(mut at: PartitionSide<'_>, cx: &mut Context<'_>, follower: BrokerId) {
    at.replica.timers.cancel(Timer::FetchWait(at.partition, follower));
    at.answer(cx, follower);
}

/// A follower has not been caught up for `replica.lag.time.max.ms`. Without a clock, the leader proposes to remove it
/// at once. With a clock, the next periodic ISR check does.
pub fn on_lag(mut at: PartitionSide<'_>, cx: &mut Context<'_>, follower: BrokerId) {
    at.replica.timers.cancel(Timer::Lag(at.partition, follower));
    if at.forget_stopped_follower(cx, follower) {
        return at.advance_high_watermark(cx);
    }
    if cx.config().pace == TimeModel::Free {
        return at.try_shrink(cx, &[follower]);
    }
    if let Role::Leader(leading) = &mut at.replica.role
        && let Some(peer) = leading.peer_mut(follower)
    {
        peer.lagging = true;
    }
}

/// Sends an ISR proposal a moment after the decision (before KAFKA-15221).
pub fn on_propose(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::Propose(at.partition));
    at.write_proposal(cx);
}

/// Retries refused ISR expansions, and removes members without a replica.
pub fn on_isr_retry(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::LookAgain(at.partition));
    let unassigned = at.unassigned();
    at.try_shrink(cx, &unassigned);
    at.retry_expansions(cx);
}

/// Proposes to remove all lagging followers from the ISR at once. Kafka: `Partition.maybeShrinkIsr`.
pub fn on_isr_check(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    if let Role::Leader(leading) = &at.replica.role {
        let lagging = leading.peers.iter().filter(|(_, peer)| peer.lagging);
        let lagging: Brokers = lagging.map(|(id, _)| *id).chain(at.unassigned()).collect();
        at.try_shrink(cx, &lagging);
    }
}

/// Handles the response to an `AlterPartition` request (KIP-497). Kafka: `Partition.submitAlterPartition`.
pub fn on_alter_partition_response(mut at: PartitionSide<'_>, cx: &mut Context<'_>, altered: &Altered) {
    let rules = at.rules(cx);
    let Role::Leader(leading) = &mut at.replica.role else {
        return;
    };
    if altered.to != ProposalId::new(at.log.topic(), at.replica.leader_epoch, leading.turn) {
        return;
    }
    let skips = cx.config().has_zookeeper()
        && cx.config().pace == TimeModel::Clock
        && rules.isr_authority() == IsrAuthority::ZkCas;
    leading.asked = false;
    if leading.pending.is_none() {
        return at.retry_expansions(cx);
    }
    match &altered.result {
        Ok((isr, epoch)) if *epoch >= at.replica.partition_epoch => {
            leading.isr.clone_from(isr);
            leading.pending = None;
            leading.recovery = Recovery::Recovered;
            at.replica.partition_epoch = *epoch;
            at.watch_lag(cx);
            if rules.hw_recheck() != HwRecheck::Off {
                at.advance_high_watermark(cx);
            }
            at.retry_expansions(cx);
        }
        // Kafka before 2.7: `cached zkVersion not equal to that in zookeeper, skip updating ISR`. Every ISR check
        // repeats it.
        Err(Code::InvalidUpdateVersion) if skips => leading.pending = None,
        Err(Code::IneligibleReplica) => {
            leading.pending = None;
            at.watch_lag(cx);
            if rules.hw_recheck() == HwRecheck::Answered {
                at.advance_high_watermark(cx);
            }
            at.look_again(cx);
        }
        // The request goes to the next controller. Kafka: `DefaultAlterPartitionManager` keeps the proposal.
        Err(Code::NotController | Code::StaleBrokerEpoch) => leading.asked = true,
        // Only new metadata resolves it.
        Ok(_) | Err(_) => {}
    }
}

/// Sends an unanswered proposal and directory report again after a disconnect.
pub fn on_alter_lane_lost(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.report_directory(cx);
    at.propose_again(cx);
}

/// Drops a follower's delayed fetch, because its connection is closed.
pub fn on_fetch_lane_lost(at: &mut PartitionSide<'_>, _cx: &mut Context<'_>, follower: BrokerId) {
    at.replica.take_next_step(Thread::Network, follower);
    at.replica.timers.cancel(Timer::FetchWait(at.partition, follower));
    if let Role::Leader(leading) = &mut at.replica.role
        && let Some(peer) = leading.peer_mut(follower)
    {
        peer.parked = None;
        peer.told = None;
    }
}

/// Fails a waiting produce request after its request timeout. Kafka: `DelayedProduce`.
pub fn on_produce_wait(at: PartitionSide<'_>, cx: &mut Context<'_>, client: ClientId) {
    let partition = at.partition;
    at.replica.timers.cancel(Timer::ProduceWait(partition, client));
    let Role::Leader(leading) = &mut at.replica.role else {
        return;
    };
    leading.waiting.retain(|waiting| {
        if waiting.client == client {
            let result = Err(Code::RequestTimedOut);
            respond(cx, client, (partition, waiting.first), result, None);
        }
        waiting.client != client
    });
}

/// Writes the high watermark to its file. Kafka: `ReplicaManager.checkpointHighWatermarks`.
pub fn on_checkpoint(at: PartitionSide<'_>, _cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::Checkpoint(at.partition));
    match at.replica.role {
        Role::Offline => at.log.leave_out_of_checkpoint(),
        Role::Leader(_) | Role::Follower(_) => at.log.write_checkpoint(),
    }
}

fn fetched(fetch: &Fetch, result: FetchResult) -> Fetched {
    Fetched {
        partition: fetch.partition,
        topic: fetch.topic,
        from: fetch.from,
        epoch: fetch.epoch,
        result,
        diverging_high_watermark: None,
    }
}

/// Compares the follower's last epoch with the epoch cache. Fails if the epoch ended earlier on the leader.
fn divergence(log: &Log, last: LeaderEpoch, from: Offset) -> Result<(), FetchResult> {
    match log.end_of_epoch(last) {
        None => Err(FetchResult::OutOfRange {
            start: log.start(),
            end: log.end(),
        }),
        Some((epoch, end)) if epoch < last || end < from => Err(FetchResult::Diverging { epoch, end }),
        Some(_) => Ok(()),
    }
}

impl PartitionSide<'_> {
    /// `min.insync.replicas`, capped at the number of replicas of this partition. Kafka: `Partition.effectiveMinIsr`.
    pub(super) fn min_isr(&self, cx: &Context<'_>) -> usize {
        let copies = match &self.replica.role {
            Role::Leader(leading) => Some(leading.peers.len() + 1),
            Role::Follower(_) | Role::Offline => None,
        };
        let rules = self.rules(cx);
        self.cluster().min_isr(cx.config(), rules, self.partition, copies)
    }

    /// The leader epoch in this broker's metadata, if the replica is still in an older one. `None` with ZooKeeper,
    /// where roles and metadata arrive in separate requests.
    fn replaced_in(&self, cx: &Context<'_>) -> Option<LeaderEpoch> {
        let newest = self.cluster().partition(self.partition)?.leader_epoch;
        (!cx.config().has_zookeeper() && newest > self.replica.leader_epoch).then_some(newest)
    }

    /// The current leader for an error response, so that the client retries there at once (KIP-951). Kafka:
    /// `KafkaApis.getCurrentLeader`.
    ///
    /// Differs from Kafka: in a search, an error does not name the new leader (KIP-951), because a client may ask any
    /// broker at any time.
    pub(super) fn new_leader(
        &self,
        cx: &Context<'_>,
        state: Option<&PartitionState>,
    ) -> Option<(BrokerId, LeaderEpoch)> {
        if !reader::names_leaders(cx.config(), self.cluster(), self.me) {
            return None;
        }
        Some((state?.leader?, state?.leader_epoch))
    }

    pub(super) fn why_not_leader(&self) -> Code {
        reader::why_not_leader(self.cluster(), self.partition)
    }

    /// Validates a fetch: topic id, leader epoch, leadership, broker epoch, divergence and offset range.
    fn admit(&self, cx: &Context<'_>, follower: BrokerId, fetch: &Fetch) -> Result<(), FetchResult> {
        // Kafka: `ReplicaManager.hasConsistentTopicId`.
        if fetch.topic != self.log.topic() && self.rules(cx).topic_identity() == TopicIdentity::Id {
            return Err(FetchResult::Error(Code::InconsistentTopicId));
        }
        match (reader::check_epoch(self.replica, fetch.epoch), fetch.epoch) {
            (Err(Code::FencedLeaderEpoch), Some(epoch)) => return Err(FetchResult::Fenced(epoch)),
            (Err(code), _) => return Err(FetchResult::Error(code)),
            (Ok(()), _) => {}
        }
        let not_leader = FetchResult::Error(Code::NotLeaderOrFollower);
        let Role::Leader(leading) = &self.replica.role else {
            return Err(not_leader);
        };
        if leading.peer(follower).is_none() {
            return Err(FetchResult::Error(Code::UnknownLeaderEpoch));
        }
        let registered = self.cluster().broker(follower).map(|registration| registration.epoch);
        if self.rules(cx).isr_broker_epoch().is_on() && fetch.broker_epoch.is_some_and(|e| Some(e) < registered) {
            return Err(not_leader);
        }
        let out_of_range = FetchResult::OutOfRange {
            start: self.log.start(),
            end: self.log.end(),
        };
        if fetch.from < self.log.start() {
            return Err(self.below_local_log(cx, follower, fetch.from).unwrap_or(out_of_range));
        }
        if let (Truncation::DivergingFetch, Some(last)) = (self.rules(cx).truncation(), fetch.last_epoch) {
            divergence(self.log, last, fetch.from)?;
        }
        if fetch.from > self.log.end() {
            return Err(out_of_range);
        }
        if fetch.from < self.log.local_base() {
            return Err(self.below_local_log(cx, follower, fetch.from).unwrap_or(out_of_range));
        }
        Ok(())
    }

    /// Updates the follower's state. Advances the high watermark only if the follower's log end offset has changed.
    /// Kafka: `Partition.updateFollowerFetchState` (2.4).
    fn count_fetch(&mut self, cx: &mut Context<'_>, follower: BrokerId, fetch: &Fetch) {
        let before = self.end_of(follower);
        self.note_fetch(cx, follower, fetch);
        self.try_expand(cx, follower);
        if self.end_of(follower) != before {
            self.advance_high_watermark(cx);
        }
    }

    /// A follower's log end offset, from its last fetch.
    fn end_of(&self, follower: BrokerId) -> Option<Offset> {
        match &self.replica.role {
            Role::Leader(leading) => leading.peer(follower)?.end,
            Role::Follower(_) | Role::Offline => None,
        }
    }

    /// Updates the leader's view of a follower. Kafka: `Replica.updateFetchStateOrThrow`.
    fn note_fetch(&mut self, cx: &mut Context<'_>, follower: BrokerId, fetch: &Fetch) {
        let (end, partition) = (self.log.end(), self.partition);
        let Role::Leader(leading) = &mut self.replica.role else {
            return;
        };
        let in_isr = leading.isr.contains(&follower);
        let Some(peer) = leading.peer_mut(follower) else { return };
        peer.end = Some(fetch.from);
        // Of a migrating cluster, only the KRaft brokers have the epochs of others. Kafka: `Partition.addBrokerEpochToIsr`.
        let has_epochs =
            cx.config().migration.is_none() || self.image.0.broker(follower).is_some_and(|known| known.epoch.0 > 0);
        peer.epoch = fetch.broker_epoch.filter(|_| has_epochs);
        peer.start = fetch.start;
        let moment = Moment::CaughtUp(partition, follower);
        if cx.config().pace == TimeModel::Clock {
            if fetch.from >= end {
                cx.stamp(moment);
            } else if fetch.from >= peer.leader_end {
                cx.stamp_as(moment, Moment::LastFetch(partition, follower));
            }
            cx.stamp(Moment::LastFetch(partition, follower));
            peer.leader_end = peer.leader_end.max(end);
            peer.lagging = false;
        }
        let lag = Timer::Lag(partition, follower);
        if fetch.from >= end || !in_isr {
            self.replica.timers.cancel(lag);
        } else {
            cx.arm(&mut self.replica.timers, lag, Since::Moment(moment));
        }
    }

    /// Arms the lag timers of ISR members that are behind, from the moment when they were last caught up.
    pub(super) fn watch_lag(&mut self, cx: &mut Context<'_>) {
        let (end, partition) = (self.log.end(), self.partition);
        let Role::Leader(leading) = &mut self.replica.role else {
            return;
        };
        for (id, peer) in &leading.peers {
            let lag = Timer::Lag(partition, *id);
            let behind = peer.end != Some(end) && leading.isr.contains(id);
            if behind && !self.replica.timers.is_armed(lag) {
                cx.arm(
                    &mut self.replica.timers,
                    lag,
                    Since::Moment(Moment::CaughtUp(partition, *id)),
                );
            }
        }
        if cx.config().pace == TimeModel::Free && !self.unassigned().is_empty() {
            let later = Timer::LookAgain(partition);
            cx.arm(&mut self.replica.timers, later, Since::Now);
        }
    }

    /// Advances the high watermark as far as all counted replicas have fetched. Kafka:
    /// `Partition.maybeIncrementLeaderHW`.
    ///
    /// Differs from Kafka: only members of the ISR, including proposed ones, hold the high watermark back. In Kafka, so
    /// does a replica that has recently caught up.
    pub(super) fn advance_high_watermark(&mut self, cx: &mut Context<'_>) {
        if self.awaits_stopped_follower(cx) {
            return;
        }
        let features = self.rules(cx);
        let min_isr = self.min_isr(cx);
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        if features.hw_min_isr().is_on() && leading.isr.len() < min_isr {
            return;
        }
        let counted = counts_for_high_watermark(features, leading);
        let mut to = self.log.end();
        for (id, peer) in leading.peers.iter().filter(|(id, _)| counted.contains(id)) {
            let _ = id;
            match peer.end {
                Some(end) => to = to.min(end),
                None => return,
            }
        }
        let from = self.log.high_watermark();
        if to <= from {
            return;
        }
        self.log.set_high_watermark(to);
        self.announce_committed(cx, from, to, counted);
        self.note_log_change(cx);
        self.complete_waiting(cx, min_isr);
        self.await_news(cx);
    }

    fn announce_committed(&self, cx: &mut Context<'_>, from: Offset, to: Offset, mut quorum: Brokers) {
        if !quorum.contains(&self.me) {
            quorum.push(self.me);
        }
        let unassigned = self.unassigned();
        quorum.retain(|id| !unassigned.contains(id));
        let records = self
            .log
            .records(from, to)
            .map(|(offset, record, epoch)| Stored { offset, record, epoch });
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        let replicas = leading.peers.len() + 1;
        cx.announce(Fact::Committed {
            partition: self.partition,
            topic: self.log.topic(),
            epoch: self.replica.leader_epoch,
            isr: leading.isr.len() as u8,
            min_isr: self.min_isr(cx).min(replicas) as u8,
            quorum,
            high_watermark: to,
            records: records.collect(),
        });
    }

    /// Schedules the work that follows a change of the log's offsets.
    pub(super) fn note_log_change(&mut self, cx: &mut Context<'_>) {
        self.arm_checkpoint(cx);
        self.schedule_remote_tasks(cx);
    }

    /// Arms the timer that writes the high watermark file. Without a clock, the write is decided when the process ends.
    pub(super) fn arm_checkpoint(&mut self, cx: &mut Context<'_>) {
        let timer = Timer::Checkpoint(self.partition);
        if cx.config().pace == TimeModel::Clock && self.log.checkpoint_is_due() && !self.replica.timers.is_armed(timer)
        {
            cx.arm(&mut self.replica.timers, timer, Since::Now);
        }
    }

    /// Responds to producers whose batch is below the high watermark. Kafka: `DelayedProduce`.
    fn complete_waiting(&mut self, cx: &mut Context<'_>, min_isr: usize) {
        let (to, partition) = (self.log.high_watermark(), self.partition);
        let Role::Leader(leading) = &mut self.replica.role else {
            return;
        };
        let isr = leading.maximal_isr();
        let mut done: SmallVec<[Waiting; 1]> = SmallVec::new();
        leading.waiting.retain(|waiting| {
            let ready = waiting.until <= to;
            if ready {
                done.push(waiting.clone());
            }
            !ready
        });
        for waiting in done {
            self.replica
                .timers
                .cancel(Timer::ProduceWait(partition, waiting.client));
            let result = if isr.len() >= min_isr {
                Ok(waiting.base)
            } else {
                Err(Code::NotEnoughReplicasAfterAppend)
            };
            if result.is_ok() {
                cx.announce(Fact::Promised {
                    partition,
                    isr: isr.clone(),
                    min_isr: min_isr as u8,
                });
            }
            respond(cx, waiting.client, (partition, waiting.first), result, None);
        }
    }

    /// Arms the timeouts of delayed fetches. Without a clock, only of those whose response would carry something new.
    pub(super) fn await_news(&mut self, cx: &mut Context<'_>) {
        let (partition, high_watermark) = (self.partition, self.log.high_watermark());
        let start = self.log.start();
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        for (id, peer) in leading.peers.iter().filter(|(_, peer)| peer.parked.is_some()) {
            let timer = Timer::FetchWait(partition, *id);
            let due = match cx.config().pace {
                TimeModel::Clock => !self.replica.timers.is_armed(timer),
                // An overdue fetch may have changed the leader's view of the follower. The next fetch corrects it.
                TimeModel::Free => {
                    let knows = peer.told.is_some_and(|told| told >= high_watermark) && peer.start >= start;
                    peer.parked != peer.end || !knows
                }
            };
            if due {
                cx.arm(&mut self.replica.timers, timer, Since::Now);
            }
        }
    }

    /// The broker epoch of a follower's last fetch.
    fn life_of(&self, follower: BrokerId) -> Option<BrokerEpoch> {
        match &self.replica.role {
            Role::Leader(leading) => leading.peer(follower)?.epoch,
            Role::Follower(_) | Role::Offline => None,
        }
    }

    /// Completes the follower's delayed fetch after an overdue fetch from an earlier broker epoch. The next fetch then
    /// corrects the leader's view of the follower.
    fn hear_again(&mut self, cx: &mut Context<'_>, follower: BrokerId) {
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        let waits = leading.peer(follower).is_some_and(|peer| peer.parked.is_some());
        if waits && cx.config().pace == TimeModel::Free {
            let timer = Timer::FetchWait(self.partition, follower);
            cx.arm(&mut self.replica.timers, timer, Since::Now);
        }
    }

    /// Completes delayed fetches that new records satisfy.
    pub(super) fn answer_parked(&mut self, cx: &mut Context<'_>) {
        let Role::Leader(leading) = &self.replica.role else {
            return;
        };
        let end = self.log.end();
        let parked = leading
            .peers
            .iter()
            .filter(|(_, peer)| peer.parked.is_some_and(|from| from < end));
        let parked: Brokers = parked.map(|(id, _)| *id).collect();
        for id in parked {
            self.replica.timers.cancel(Timer::FetchWait(self.partition, id));
            self.answer(cx, id);
        }
    }

    fn answer(&mut self, cx: &mut Context<'_>, follower: BrokerId) {
        let high_watermark = self.log.high_watermark();
        // Delayed fetches of older epochs are dropped when the epoch changes, so this one is of the current epoch.
        let epoch = self.rules(cx).fetch_epoch().is_on();
        let epoch = epoch.then_some(self.replica.leader_epoch);
        let Role::Leader(leading) = &mut self.replica.role else {
            return;
        };
        let Some(peer) = leading.peer_mut(follower) else { return };
        let Some(from) = peer.parked.take() else { return };
        peer.told = Some(high_watermark);
        let batches = self.log.read(from, cx.config().fetch_batches);
        let result = FetchResult::Records {
            batches,
            high_watermark,
            start: self.log.start(),
        };
        let fetched = Fetched {
            partition: self.partition,
            topic: self.log.topic(),
            from,
            epoch,
            result,
            diverging_high_watermark: None,
        };
        self.send_records(cx, follower, fetched);
    }
}

/// Fails the produce requests that wait at a former leader. Kafka: `ReplicaManager.completeDelayedOperations`.
pub(super) fn dismiss_waiting(
    cx: &mut Context<'_>,
    partition: Partition,
    leader: Option<(BrokerId, LeaderEpoch)>,
    leading: &Leading,
) {
    for waiting in &leading.waiting {
        let result = Err(Code::NotLeaderOrFollower);
        respond(cx, waiting.client, (partition, waiting.first), result, leader);
    }
}

/// Fails the delayed fetches at a former leader. Kafka: `DelayedFetch`.
///
/// Differs from Kafka: a leader that steps down responds to a follower's waiting fetch only if that fetch has no leader
/// epoch. Kafka responds to all, but the follower fetches again in the next epoch anyway.
pub(super) fn dismiss_parked(
    cx: &mut Context<'_>,
    features: Rules<'_>,
    (partition, topic): (Partition, TopicId),
    leading: &Leading,
) {
    if features.fetch_epoch().is_on() {
        return;
    }
    for (id, peer) in &leading.peers {
        if let Some(from) = peer.parked {
            let result = FetchResult::Error(Code::NotLeaderOrFollower);
            let fetched = Fetched {
                partition,
                topic,
                from,
                epoch: None,
                result,
                diverging_high_watermark: None,
            };
            cx.send(Node::Broker(*id), Msg::Fetched(Arc::new(fetched)));
        }
    }
}
