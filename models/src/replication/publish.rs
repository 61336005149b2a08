//! Role changes of a replica: to leader, to follower, and to offline when its process ends.

use sim_core::{Since, Tear, Trust};

use super::damage::apply_deferred_faults;
use super::purgatory::{fail_delayed_fetches, fail_delayed_produces};
use super::{PartitionSide, ReplicaSide};
use crate::Context;
use crate::config::{MessageFormat, TimeModel};
use crate::fact::{Fact, Stored};
use crate::message::Msg;
use crate::metadata::PartitionState;
use crate::rules::{FollowerEnds, HwRecheck, Rules, StrayCleanup, TopicIdentity, TruncateOn};
use crate::state::broker::{Image, Life, Stage};
use crate::state::log::Log;
use crate::state::replica::{FetchState, Following, Leading, Peer, Replica, Role};
use crate::state::slots::{Slot, Value};
use crate::terms::choices::{OLD_CHECKPOINT, UNFLUSHED_BATCHES_LOST};
use crate::terms::ids::{BrokerId, Brokers, LeaderEpoch, Node, Partition};
use crate::terms::{End, Moment, Thread, Timer};

/// What new metadata means to a partition.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Delta {
    /// It has no record of the partition.
    Elsewhere,
    /// It has a record of the partition, and the broker is in this stage.
    Change(Stage),
}

/// Lets a partition react to new metadata that has no record of it.
pub fn on_publish(at: PartitionSide<'_>, cx: &mut Context<'_>) {
    publish(at, cx, Delta::Elsewhere);
}

/// Applies metadata that has a record of this partition. Kafka: `ReplicaManager.applyDelta`, `Partition.makeLeader`,
/// `Partition.makeFollower`.
pub(crate) fn on_publish_change(at: StoppingSide<'_>, cx: &mut Context<'_>) {
    if at.is_stopping_follower() && !cx.config().rules(at.me).stopping_steps_down().is_on() {
        return;
    }
    let stage = at.life.stage;
    publish(at.without_life(), cx, Delta::Change(stage));
}

/// Applies a snapshot of a single controller. Only the first one of a process is news: a repeated registration gets another, but
/// its broker has applied all records before it.
pub(crate) fn on_publish_snapshot(at: StoppingSide<'_>, cx: &mut Context<'_>) {
    match at.replica.role {
        Role::Leader(_) => publish(at.without_life(), cx, Delta::Elsewhere),
        Role::Follower(_) | Role::Offline => on_publish_change(at, cx),
    }
}

fn publish(mut at: PartitionSide<'_>, cx: &mut Context<'_>, delta: Delta) {
    let partition = at.partition;
    let image = at.image;
    if at.replica.has_failed_log {
        return;
    }
    let Some(state) = image.0.partition(partition) else {
        if at.cluster().is_gone(cx.config().placed(partition).topic) {
            at.drop_replica(cx);
        }
        return;
    };
    if !state.replicas.contains(&at.me) {
        return at.drop_replica(cx);
    }
    if at.replica.unmade == Some(state.partition_epoch) || !at.settle_identity(cx, state) {
        return;
    }
    let unloaded = at.replica.role == Role::Offline;
    if unloaded {
        let there = state.leader.is_some_and(|id| id == at.me || at.cluster().is_active(id));
        if !there && is_left_out(at.image.0.rules(cx.config(), at.me)) {
            return wait_for_leader(at.replica, cx, partition);
        }
        at.log.load();
    }
    at.report_directory(cx);
    let leads = state.leader == Some(at.me);
    if !unloaded && state.partition_epoch <= at.replica.partition_epoch {
        // The leader has this state from the response to its proposal. `Partition.makeLeader` skips only older epochs.
        let is_repeated = delta != Delta::Elsewhere && leads && state.partition_epoch == at.replica.partition_epoch;
        if is_repeated && at.applies_known_state(cx) {
            return at.become_leader(cx, state);
        }
        return at.retry_expansions(cx);
    }
    let is_in_sync = state.leader.is_some() && state.isr.contains(&at.me);
    match delta {
        // Differs from Kafka: a broker that is not registered yet does not lead the partitions of its previous process. Kafka
        // calls `Partition.makeLeader`, but `BrokerServer.startup` accepts no request before the broker is unfenced. Its
        // transaction coordinator still sends markers, as in Kafka.
        Delta::Change(Stage::Registering(_)) if leads && !cx.config().has_zookeeper() => {
            let nobody = PartitionState {
                leader: None,
                ..state.clone()
            };
            at.become_follower(cx, &nobody);
        }
        Delta::Elsewhere | Delta::Change(_) if leads => at.become_leader(cx, state),
        // Kafka: `ReplicaManager.applyLocalFollowersDelta` stops the fetchers of a broker in controlled shutdown.
        Delta::Change(Stage::Stopping) if !is_in_sync => at.become_stopped_follower(cx, state),
        Delta::Elsewhere | Delta::Change(_) => at.become_follower(cx, state),
    }
}

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A partition on one broker, with its metadata and the lifecycle stage of the broker.
    pub struct StoppingSide(me: BrokerId, partition: Partition) {
        life: read Life(me),
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
    }
}

/// Applies new metadata, except on a follower whose broker is shutting down: it keeps its former role. Kafka up to
/// 3.3.1: `ReplicaManager.applyLocalFollowersDelta`.
pub fn on_publish_unless_stopping(at: StoppingSide<'_>, cx: &mut Context<'_>) {
    if !at.is_stopping_follower() {
        on_publish(at.without_life(), cx);
    }
}

impl<'a> StoppingSide<'a> {
    /// Whether the broker is in controlled shutdown, and its metadata has it as a follower.
    fn is_stopping_follower(&self) -> bool {
        let state = self.image.0.partition(self.partition);
        let follows = state.is_some_and(|state| state.replicas.contains(&self.me) && state.leader != Some(self.me));
        follows && self.life.stage == Stage::Stopping
    }

    fn without_life(self) -> PartitionSide<'a> {
        PartitionSide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
        }
    }
}

/// Whether a starting broker skips replicas without a live leader, and omits them from its high watermark file. Kafka
/// up to 0.8.1: `ReplicaManager.makeFollowers`.
pub(super) fn is_left_out(rules: Rules<'_>) -> bool {
    !rules.hw_file_complete().is_on()
}

/// Arms the timer of the high watermark file. The file then omits this replica.
pub(super) fn wait_for_leader(replica: &mut Replica, cx: &mut Context<'_>, partition: Partition) {
    cx.arm(&mut replica.timers, Timer::Checkpoint(partition), Since::Now);
}

/// Ends the replica with its process, and decides how much of its log survives.
///
/// Differs from Kafka: a power loss keeps the flushed batches and possibly some later ones, and the first lost batch
/// may be torn. Small files, such as the epoch cache and the clean-shutdown marker, are durable as soon as they are
/// written. On a real disk, any unflushed page can be lost. This can hide records that survive behind a gap, and an
/// epoch cache or a marker that does not match its log. The verdict stands, because recovery ends a segment at its
/// first invalid batch, and cuts the epoch cache there.
pub fn on_end(at: ReplicaSide<'_>, cx: &mut Context<'_>, end: End) {
    // A log in a failed directory is neither flushed nor closed.
    let end = if at.replica.has_failed_log && end == End::Clean {
        End::Kill
    } else {
        end
    };
    let down = at.replica.role == Role::Offline;
    let waits = down && at.replica.timers.is_armed(Timer::Checkpoint(at.partition));
    *at.replica = Replica::default();
    let unseen = down && !waits && !cx.config().has_zookeeper();
    match end {
        // KAFKA-15375: the clean shutdown marker also covers logs that the process never loaded.
        End::Clean if unseen && !cx.config().rules(at.me).marker_after_loading().is_on() => at.log.trust(Trust::Unseen),
        End::Clean => {}
        End::Kill | End::Exit | End::Power => at.log.trust(Trust::None),
    }
    match end {
        End::Clean if waits => at.log.leave_out_of_checkpoint(),
        End::Clean => {
            at.log.flush();
            at.log.write_checkpoint();
        }
        End::Kill | End::Exit => save_or_not(at.log, cx, down),
        End::Power => {
            save_or_not(at.log, cx, down);
            let at_risk = at.log.journal().at_risk() as u32;
            let lost = cx.choose(UNFLUSHED_BATCHES_LOST, at_risk + 1) as usize;
            let torn = lost > 0 && cx.choose("the first of them torn", 2) == 1;
            let before = at.log.clone();
            at.log.lose_power(lost, if torn { Tear::Torn } else { Tear::Clean });
            cx.announce(lost_since(at.partition, &before, at.log));
            if at.log.can_end_with_gap() {
                match cx.choose("the file of the next segment survives", 2) {
                    1 => at.log.end_with_gap(),
                    _ => at.log.truncate_segments(),
                }
            }
        }
    }
    // A log does not remember how its process ended, so this part of the next start happens now.
    let has_epochs = cx.config().topic_of(at.partition).format == MessageFormat::WithEpochs;
    if end != End::Clean && !down && has_epochs {
        at.log.recover_epochs();
    }
    at.log.forget_memory();
    apply_deferred_faults(at.log, cx, at.partition);
}

/// Empties the data folder.
pub fn on_wipe(at: ReplicaSide<'_>, cx: &mut Context<'_>) {
    let before = core::mem::take(at.log);
    cx.announce(lost_since(at.partition, &before, at.log));
}

/// The fact that lists the records that a disk has lost.
fn lost_since(partition: Partition, before: &Log, log: &Log) -> Fact {
    let from = log.end();
    // An empty disk also costs a replica its remote records, because it finds them only by its epoch cache.
    let records = before.records(from.max(before.local_base().min(before.start())), before.end());
    let records = records.map(|(offset, record, epoch)| Stored { offset, record, epoch });
    Fact::Lost {
        partition,
        from,
        records: records.collect(),
    }
}

/// Chooses, without a clock, whether the high watermark file is up to date when the process ends.
///
/// Differs from Kafka: after a crash in a search, the high watermark on disk is either current or as old as its last
/// write. Kafka writes it every 5 seconds, so it can also be a value in between. This can hide a truncation to such a
/// value, which needs a release before KIP-101 or a log without epochs. The verdict stands, because the oldest value
/// truncates those records, too.
fn save_or_not(log: &mut Log, cx: &mut Context<'_>, down: bool) {
    let due = !down && cx.config().pace == TimeModel::Free && log.checkpoint_is_due();
    if due && cx.choose(OLD_CHECKPOINT, 2) == 0 {
        log.write_checkpoint();
    }
}

impl PartitionSide<'_> {
    /// Drops a log that belongs to a deleted topic of the same name. Returns whether the broker hosts a replica now.
    /// Kafka: `LogManager.isStrayReplica`, `LogManager.getOrCreateLog`.
    fn settle_identity(&mut self, cx: &mut Context<'_>, state: &PartitionState) -> bool {
        let topic = self.cluster().topic_id(cx.config().placed(self.partition).topic);
        if self.log.topic() == topic {
            self.replica.unmade = None;
            return true;
        }
        let rules = self.rules(cx);
        let starts = self.replica.role == Role::Offline && self.replica.unmade.is_none();
        let found = starts && !self.log.is_blank();
        // A running broker learns of the deletion from metadata, even if the next topic comes with it.
        if !found || rules.topic_identity() != TopicIdentity::Name {
            self.drop_replica(cx);
        }
        self.log.belong_to(topic);
        let made = !found
            || rules.topic_identity() == TopicIdentity::Name
            || rules.stray_cleanup() == StrayCleanup::BeforeReplicas;
        self.replica.unmade = (!made).then_some(state.partition_epoch);
        made
    }

    /// Reports the new directory of a replica to the controller after a disk was wiped. Kafka: `AssignmentsManager`.
    pub(super) fn report_directory(&self, cx: &mut Context<'_>) {
        let partition = self.partition;
        let Some(own) = self.cluster().broker(self.me) else {
            return;
        };
        // With several directories, a step of its own does this.
        let has_one = cx.config().disks.directories == 1;
        if has_one && !self.cluster().is_placed(partition, self.me) && self.rules(cx).directories().is_on() {
            let (epoch, directory) = (own.epoch, own.directory);
            cx.send(
                Node::Controller,
                Msg::AssignDirectory {
                    epoch,
                    partition,
                    directory,
                },
            );
        }
    }

    /// Whether a leader applies a state that it already has. It then checks its high watermark, and drops a proposal that the
    /// controller can still accept (the finding `forgotten-proposal`).
    fn applies_known_state(&self, cx: &Context<'_>) -> bool {
        let Role::Leader(leading) = &self.replica.role else {
            return false;
        };
        let rules = self.rules(cx);
        // The releases with KAFKA-13091 got no such metadata, so it must not check the high watermark for them.
        let has_effect = leading.pending.is_some() || rules.hw_recheck() != HwRecheck::Off;
        has_effect && !rules.proposal_kept().is_on()
    }

    pub(super) fn become_leader(&mut self, cx: &mut Context<'_>, state: &PartitionState) {
        if !self.waits_for_rebuild(state) {
            self.make_leader(cx, state);
            self.schedule_remote_tasks(cx);
        }
    }

    fn make_leader(&mut self, cx: &mut Context<'_>, state: &PartitionState) {
        self.finish_reads(cx);
        let (me, end) = (self.me, self.log.end());
        let newer = state.leader_epoch > self.replica.leader_epoch;
        let missed = state.leader_epoch.0 > self.replica.leader_epoch.0 + 1;
        self.replica.leader_epoch = state.leader_epoch;
        self.replica.partition_epoch = state.partition_epoch;
        let mut others: Brokers = state.replicas.iter().copied().filter(|id| *id != me).collect();
        others.sort_unstable();
        let gone = |timer: &Timer| match timer {
            Timer::Lag(_, id) | Timer::FetchWait(_, id) => !others.contains(id),
            _ => false,
        };
        self.replica.timers.cancel_where(|timer| gone(&timer));
        match &mut self.replica.role {
            Role::Leader(leading) if !newer => {
                leading.isr.clone_from(&state.isr);
                leading.pending = None;
                leading.know(&others);
            }
            Role::Leader(leading) => {
                leading.know(&others);
                leading.isr.clone_from(&state.isr);
                leading.pending = None;
                leading.asked = false;
                leading.turn = 0;
                leading.epoch_start = end;
                leading.recovery = state.recovery;
                // Kafka: `DelayedFetch`. A delayed fetch of an older epoch gets an error and no longer counts.
                let outdated = cx.config().rules(me).fetch_epoch().is_on();
                let forgets = missed && cx.config().rules(me).follower_ends() == FollowerEnds::ForgottenAfterGap;
                for (_, peer) in &mut leading.peers {
                    // Kafka keeps it: `Replica.resetReplicaState` with `isNewLeader` false.
                    if forgets {
                        (peer.end, peer.epoch) = (None, None);
                    }
                    if cx.config().pace == TimeModel::Clock {
                        (peer.leader_end, peer.lagging) = (end, false);
                    }
                    if outdated {
                        (peer.parked, peer.told) = (None, None);
                    }
                }
                if outdated {
                    let timers = &mut self.replica.timers;
                    timers.cancel_where(|timer| matches!(timer, Timer::FetchWait(..)));
                }
                self.begin_epoch(cx);
            }
            Role::Offline | Role::Follower(_) => {
                let leading = Leading {
                    isr: state.isr.clone(),
                    pending: None,
                    asked: false,
                    turn: 0,
                    epoch_start: end,
                    recovery: state.recovery,
                    peers: others.into_iter().map(|id| (id, Peer::default())).collect(),
                    waiting: sim_core::SmallVec::new(),
                };
                self.turn(cx, Role::Leader(leading), None);
                self.begin_epoch(cx);
            }
        }
        self.arm_lag_timers(cx);
        self.maybe_increment_high_watermark(cx);
        self.retry_expansions(cx);
    }

    fn begin_epoch(&mut self, cx: &mut Context<'_>) {
        let epoch = self.replica.leader_epoch;
        let (rules, format) = (self.rules(cx), cx.config().topic_of(self.partition).format);
        if rules.epoch_on_election().is_on()
            && (format == MessageFormat::WithEpochs || !rules.epoch_by_format().is_on())
        {
            self.log.assign_epoch(epoch, self.log.end());
        }
        cx.announce(Fact::Led {
            partition: self.partition,
            topic: self.log.topic(),
            epoch,
        });
        if let Role::Leader(leading) = &self.replica.role {
            for id in leading.isr.iter().filter(|id| **id != self.me) {
                cx.stamp(Moment::CaughtUp(self.partition, *id));
                cx.stamp(Moment::LastFetch(self.partition, *id));
                let lag = Timer::Lag(self.partition, *id);
                if self.replica.timers.is_armed(lag) {
                    cx.arm(&mut self.replica.timers, lag, Since::Now);
                }
            }
        }
    }

    pub(super) fn become_follower(&mut self, cx: &mut Context<'_>, state: &PartitionState) {
        if !self.waits_for_rebuild(state) && self.make_follower(cx, state) {
            self.start_fetching(cx);
        }
    }

    /// Follows without a fetcher, because a broker in controlled shutdown cannot return to the ISR. Kafka:
    /// `ReplicaManager.applyLocalFollowersDelta`.
    fn become_stopped_follower(&mut self, cx: &mut Context<'_>, state: &PartitionState) {
        if self.waits_for_rebuild(state) {
            return;
        }
        self.make_follower(cx, state);
        self.replica.timers.cancel(Timer::FetchBackoff(self.partition));
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::Idle;
        }
    }

    /// Takes the role of a follower. Returns whether it needs a new fetcher.
    fn make_follower(&mut self, cx: &mut Context<'_>, state: &PartitionState) -> bool {
        self.finish_reads(cx);
        let newer = state.leader_epoch > self.replica.leader_epoch;
        let session = self.session_in_epoch_of(cx, state);
        self.replica.leader_epoch = state.leader_epoch;
        self.replica.partition_epoch = state.partition_epoch;
        let notices = self.rules(cx).truncate_on() == TruncateOn::EveryEpoch;
        let leftover = self.leftover(cx, state);
        let successor = self.current_leader(cx, Some(state));
        match &mut self.replica.role {
            Role::Follower(_) if !newer => return false,
            // Kafka before KAFKA-7164: `Partition.makeFollower` returned false here. The leader may have restarted.
            // With KRaft the model does not report its disconnects, so the follower repeats the fetch.
            Role::Follower(following) if !notices && following.leader == state.leader => {
                if !cx.config().has_zookeeper() {
                    self.retry_request_in_flight(cx);
                }
                return false;
            }
            Role::Leader(_) | Role::Follower(_) | Role::Offline => {}
        }
        let following = Following {
            leader: state.leader,
            leftover,
            session,
            ..Following::default()
        };
        self.turn(cx, Role::Follower(following), successor);
        state.leader.is_some()
    }

    /// Deletes the replica, because the metadata does not assign it to this broker. Kafka:
    /// `ReplicaManager.stopPartitions` with deletion. A broker that was down meanwhile deletes the stray log when it
    /// starts.
    pub(super) fn drop_replica(&mut self, cx: &mut Context<'_>) {
        let successor = self.current_leader(cx, self.cluster().partition(self.partition));
        self.turn(cx, Role::Offline, successor);
        *self.replica = Replica::default();
        let had = !self.log.is_blank();
        *self.log = Log::default();
        if had {
            cx.announce(Fact::Dropped(self.partition));
        }
    }

    /// Changes the role. Responds to all requests that wait here, with the next leader if errors name it, and cancels the
    /// timers of the former role. Only the end of the process resets a replica without these steps.
    pub(super) fn turn(&mut self, cx: &mut Context<'_>, next: Role, successor: Option<(BrokerId, LeaderEpoch)>) {
        if let Role::Leader(leading) = &self.replica.role {
            let (rules, partition) = (self.rules(cx), self.partition);
            fail_delayed_produces(cx, partition, successor, leading);
            fail_delayed_fetches(cx, rules, (partition, self.log.topic()), leading);
        }
        self.finish_reads(cx);
        if let Role::Leader(_) = self.replica.role {
            // The high watermark file is still due, and so are the end of the process and a move.
            let stays = |timer| matches!(timer, Timer::Checkpoint(_) | Timer::Exit(_) | Timer::CopyLog(_));
            self.replica.timers.cancel_where(|timer| !stays(timer));
        }
        self.replica.timers.cancel(Timer::FetchBackoff(self.partition));
        self.replica.role = next;
        // A fetcher in a rebuild cannot be interrupted.
        self.replica
            .continuations
            .retain(|continuation| match continuation.thread {
                Thread::Network => true,
                Thread::Fetcher => continuation.next.is_store_request(),
                Thread::Copy | Thread::Expiration => false,
            });
        self.start_remote_tasks(cx);
    }
}
