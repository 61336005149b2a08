//! The raft member of a process: runs the handlers of the [`crate::consensus::raft`] model, and translates their effects.

use alloc::borrow::Cow;
use alloc::boxed::Box;

use sim_core::{Arrival, Effects, Hold, Op, Since, Timers};

use crate::Context;
use crate::config::{Config, TimeModel};
use crate::consensus::net;
use crate::consensus::raft::ledger::Fact;
use crate::consensus::raft::member::Role;
use crate::consensus::raft::{self, Raft, election, process, reconfig, replication, step};
use crate::message::Msg;
use crate::message::raft::{Content, Entry, Msg as RaftMsg, Notice};
use crate::metadata::{Cluster, Record};
use crate::state::raft_host::{Committed, FirstMetadata, MERGED_MIN, PATIENCE, RaftManager, ReadMetadata};
use crate::state::slots::{self, Slot, Value};
use crate::terms::ids::{BrokerId, Node, Offset};
use crate::terms::members::{Epoch, NodeId, NodeSet};
use crate::terms::{Code, End, Lane, Mark, Timer};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The raft member of a controller.
    pub struct VoterSide(me: NodeId) {
        manager: write RaftManager(me),
        committed: write Committed(),
    }

    /// The raft member of a broker that is not a controller.
    pub struct ObserverSide(me: NodeId) {
        manager: write RaftManager(me),
    }
}

/// The raft member of any process.
pub struct Part<'a> {
    /// Id in the quorum.
    pub me: NodeId,
    pub manager: &'a mut RaftManager,
    /// Committed metadata, on controllers only. An entry is always first committed by a controller.
    pub committed: Option<&'a mut Committed>,
}

impl<'a> From<VoterSide<'a>> for Part<'a> {
    fn from(at: VoterSide<'a>) -> Self {
        Self {
            me: at.me,
            manager: at.manager,
            committed: Some(at.committed),
        }
    }
}

impl<'a> From<ObserverSide<'a>> for Part<'a> {
    fn from(at: ObserverSide<'a>) -> Self {
        Self {
            me: at.me,
            manager: at.manager,
            committed: None,
        }
    }
}

/// Starts the process, and looks for the leader.
pub fn on_start(mut at: Part<'_>, cx: &mut Context<'_>) {
    at.manager.lives = at.manager.lives.next();
    at.manager.host.start();
    at.manager.patience = PATIENCE;
    at.run(cx, process::on_start);
    at.run(cx, replication::on_seek);
}

/// Begins the graceful shutdown of a leader, with a clock: it resigns, and grants votes until there is a new leader.
/// Kafka: `KafkaRaftClient.shutdown`, `maybeCompleteShutdown`.
///
/// Differs from Kafka: in a search, or in a process that is also a broker, the leader of the quorum shuts down
/// immediately. Kafka's leader resigns, and votes until another node leads.
pub fn on_stop(mut at: Part<'_>, cx: &mut Context<'_>) {
    cx.arm(&mut at.manager.timers, Timer::Leave, Since::Now);
    at.run(cx, |mut side, inner| side.resign(inner));
}

/// Ends the process. A leader that shuts down cleanly resigns first. Kafka: `KafkaRaftClient.shutdown`.
pub fn on_end(mut at: Part<'_>, cx: &mut Context<'_>, end: End) {
    if !at.manager.member.is_up() {
        return;
    }
    if end == End::Clean && at.manager.member.leads() {
        at.run(cx, |mut side, inner| side.resign(inner));
    }
    let how = match end {
        End::Kill | End::Clean | End::Exit => net::End::Kill,
        End::Power => net::End::Power,
    };
    at.handle(cx, |side, inner| process::on_end(side, inner, how));
    at.manager.first = FirstMetadata::Awaited;
    at.manager.heard = NodeSet::EMPTY;
    at.manager.patience = 0;
    let broker = cx.config().roster().broker(at.me);
    // The next process must not inherit the backoff, whose timer ends with this one.
    if let Some(broker) = broker.filter(|_| at.manager.timers.is_armed(Timer::Channel)) {
        for slot in slots::outbound(cx.config(), broker) {
            cx.order(slot, Op::Release(Hold::Stall));
        }
    }
    at.manager.timers = Timers::default();
}

/// Empties the data folder.
pub fn on_wipe(mut at: Part<'_>, cx: &mut Context<'_>) {
    at.prepare_format(cx.config());
    at.manager.last_read.0 = None;
    at.run(cx, process::on_wipe);
}

/// Replaces the committed start of the log with a snapshot. Kafka: `SnapshotGenerator`, `SnapshotEmitter`.
///
/// Differs from Kafka: a snapshot immediately replaces the metadata log before it. Kafka deletes that part of the log
/// later, by size or age.
pub fn on_snapshot_due(mut at: Part<'_>, cx: &mut Context<'_>) {
    at.run(cx, process::on_snapshot_due);

    let start = at.manager.log.start();
    if at.manager.log.below(start).len() >= MERGED_MIN {
        let cluster = at.metadata_below(cx.config(), start);
        at.manager.log.merge_snapshot(cluster);
        at.committed.into_iter().for_each(Committed::merge_entries);
    }
}

/// Handles a message from another member.
pub fn on_message(mut at: Part<'_>, cx: &mut Context<'_>, from: NodeId, msg: &RaftMsg) {
    let brings = matches!(msg, RaftMsg::Fetched(..) | RaftMsg::Snapshot(..));
    let asks = matches!(msg, RaftMsg::Fetch(fetch) if fetch.epoch == at.manager.member.epoch());
    at.run(cx, |side, inner| step::on_peer_message(side, inner, from, msg));
    // A removed leader keeps running, so no mark reports its end. Its followers can still start elections without spending budget.
    let resigned = match msg {
        RaftMsg::End(..) => true,
        RaftMsg::Current(epoch, _) => *epoch == at.manager.member.epoch() && at.manager.leader() == Some(from),
        _ => false,
    };
    if resigned && at.manager.has_logged_voters(cx.config()) {
        at.manager.patience = PATIENCE;
    }
    if brings && at.manager.leader() == Some(from) && matches!(at.manager.member.role, Role::Follower(_)) {
        at.manager.patience = 0;
        at.contacted(cx);
        at.request_membership(cx);
    }
    if asks && at.manager.member.leads() && cx.arrival() == Arrival::InOrder {
        at.heard_of(cx, from);
    }
}

/// Handles the loss of a connection that this member had opened to another.
pub fn on_connection_lost(mut at: Part<'_>, cx: &mut Context<'_>, peer: NodeId) {
    at.run(cx, |side, inner| election::on_connection_lost(side, inner, peer));
    at.request_membership(cx);
}

/// State that is compared before and after a handler.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Standing {
    pub(super) epoch: Epoch,
    pub(super) leader: Option<NodeId>,
    pub(super) voted: bool,
    pub(super) kind: Kind,
}

/// Role of a member in short.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Down,
    Waiting,
    Asking,
    Standing,
    Resigned,
    Leading,
    Following,
    /// Follows a leader that resigned and named this member as successor.
    Successor,
}

impl Standing {
    pub(super) fn of(manager: &RaftManager) -> Self {
        use crate::consensus::raft::member::{Contact, Following};
        let kind = match &manager.member.role {
            Role::Down => Kind::Down,
            Role::Unattached => Kind::Waiting,
            Role::Resigned => Kind::Resigned,
            Role::Prospective { .. } => Kind::Asking,
            Role::Candidate { .. } => Kind::Standing,
            Role::Leader(_) => Kind::Leading,
            Role::Follower(Following {
                contact: Contact::Ended,
                ..
            }) => Kind::Successor,
            Role::Follower(_) => Kind::Following,
        };
        Self {
            epoch: manager.member.epoch(),
            leader: manager.leader(),
            voted: manager.member.state().voted.is_some(),
            kind,
        }
    }
}

impl Part<'_> {
    /// Runs a handler of the `raft` model on this member, after flushing the entries that a leader appended earlier. Kafka flushes them
    /// right after it has completed waiting fetches, so only a power loss can happen in between.
    pub(crate) fn run(&mut self, cx: &mut Context<'_>, handler: impl FnOnce(raft::Side<'_>, &mut raft::Context<'_>)) {
        if cx.config().roster().raft.rules.flush_before_ack.is_on() {
            self.manager.log.flush();
        }
        self.handle(cx, handler);
    }

    fn handle(&mut self, cx: &mut Context<'_>, handler: impl FnOnce(raft::Side<'_>, &mut raft::Context<'_>)) {
        let before = Standing::of(self.manager);
        self.embedded(cx, handler);
        let raft = &cx.config().roster().raft;
        let waits_for_others = self.manager.member.leads() && self.has_peers(cx);
        let flushes = raft.rules.flush_before_ack.is_on() && !waits_for_others;
        if flushes && self.manager.member.is_up() && self.manager.log.at_risk() > 0 {
            self.embedded(cx, replication::on_flush);
        }
        if self.manager.member.leads() {
            self.manager.patience = 0;
        }
        let after = Standing::of(self.manager);
        if let Some(broker) = cx.config().roster().broker(self.me) {
            self.turn_channel(cx, broker, (before, after));
        }
        if cx.config().pace == TimeModel::Clock {
            self.keep_time(cx, before, after);
        }
    }

    /// Writes a new voter set. Kafka: `KafkaRaftClient.handleAddVoterRequest`, `handleRemoveVoterRequest`.
    pub(crate) fn change_voters(&mut self, cx: &mut Context<'_>, change: raft::Command) -> Result<(), Code> {
        if !self.manager.has_logged_voters(cx.config()) {
            return Err(Code::UnsupportedVersion);
        }
        let mut answer = Ok(());
        self.run(cx, |side, inner| answer = reconfig::on_change(side, inner, change));
        if cx.config().pace == TimeModel::Clock && self.manager.member.leads() {
            self.watch_majority(cx);
        }
        answer
    }

    /// Returns true if this member is a voter, according to its own log.
    pub(super) fn votes(&self, cx: &Context<'_>) -> bool {
        let key = self.manager.member.key(self.me);
        cx.config().roster().is_voter(&self.manager.log, key)
    }

    /// Returns true if there are other voters, according to its own log.
    pub(super) fn has_peers(&self, cx: &Context<'_>) -> bool {
        let voters = cx.config().roster().voters(&self.manager.log);
        voters.iter().any(|voter| voter.id != self.me)
    }

    fn embedded(&mut self, cx: &mut Context<'_>, handler: impl FnOnce(raft::Side<'_>, &mut raft::Context<'_>)) {
        let config = self.manager.raft_config(cx.config());
        let side = raft::Side {
            me: self.me,
            member: &mut self.manager.member,
            log: &mut self.manager.log,
        };
        let effects = cx.within::<Raft>(self.me, &config, |inner| handler(side, inner));
        self.translate(cx, effects);
    }

    fn translate(&mut self, cx: &mut Context<'_>, effects: Effects<Raft>) {
        let roster = cx.config().roster();
        for (slot, op) in effects.ops {
            match (slot, op) {
                (_, Op::Push(RaftMsg::Notice(notice))) => self.notice(cx, notice),
                // A second quorum has no other nodes, and its log is not the metadata of the cluster.
                (_, Op::Push(RaftMsg::Begin(_)) | Op::Record(_, Fact::Committed { .. }))
                    if self.manager.is_standalone() => {}
                (net::Slot::Queue(_, to, _), Op::Push(msg)) => cx.send(roster.node(to), Msg::Raft(Box::new(msg))),
                // Needed only by searches, where equivalent states must compare equal. With a clock, ignored responses have no effect.
                (net::Slot::Queue(from, to, _), Op::Mark(net::Mark::Outdated(epoch, waiting))) => {
                    if cx.config().pace == TimeModel::Free && (roster.is_controller(from) || roster.is_controller(to)) {
                        let answers = Slot::Queue(roster.node(from), roster.node(to), Lane::Answer);
                        cx.mark(answers, Mark::Outdated(epoch, waiting));
                    }
                }
                (net::Slot::Ledger, Op::Record(member, fact)) => {
                    if let Some(committed) = self.committed.as_deref_mut() {
                        committed.record(cx, member, &fact);
                    }
                }
                (slot, op) => panic!("the quorum orders nothing else: {op} on {slot}"),
            }
        }
    }

    /// Passes a notification from the log on to the controller and the broker of this process.
    fn notice(&mut self, cx: &mut Context<'_>, notice: Notice) {
        let roster = cx.config().roster();
        if roster.is_controller(self.me) && !self.supports(cx, &notice) {
            return;
        }
        if let Some(broker) = roster.broker(self.me) {
            match &notice {
                Notice::Committed(from, entries) => {
                    self.tell_broker(
                        cx,
                        broker,
                        from.plus(entries.len()),
                        entries.iter().map(|entry| Cow::from(entry.records())),
                    );
                }
                // Sends all missed metadata as one batch, so that the broker sees no intermediate states. Kafka:
                // `MetadataLoader.handleLoadSnapshot`.
                Notice::Loaded(from, entries) => {
                    // The broker lacks records that no entry has any more, so it gets their result.
                    if entries
                        .first()
                        .is_some_and(|first| matches!(first.content, Content::Merged(_)))
                    {
                        self.manager.first = FirstMetadata::Awaited;
                    }
                    let all = entries.iter().flat_map(Entry::records).cloned().collect();
                    self.tell_broker(cx, broker, from.plus(entries.len()), core::iter::once(all));
                }
                Notice::Leads(_) | Notice::Lost => {}
            }
        }
        if roster.is_controller(self.me) {
            cx.send(roster.node(self.me), Msg::Raft(Box::new(RaftMsg::Notice(notice))));
        }
    }

    /// Sends committed metadata to the broker of this process. It first receives a snapshot up to `end`, once that includes its
    /// registration, and then each new batch. It also receives the earlier snapshots that it would apply. Kafka:
    /// `MetadataLoader`.
    fn tell_broker<'r>(
        &mut self,
        cx: &mut Context<'_>,
        broker: BrokerId,
        end: Offset,
        news: impl Iterator<Item = Cow<'r, [Record]>>,
    ) {
        match self.manager.first {
            FirstMetadata::Published => {
                let news = news.filter(|records| !records.is_empty());
                news.for_each(|records| cx.send(Node::Broker(broker), Msg::Metadata(records.into_owned().into())));
            }
            FirstMetadata::Awaited => {
                let cluster = self.metadata_below(cx.config(), end);
                let own = cluster.broker(broker).map(|known| known.epoch);
                let is_registered = own == Some(self.manager.lives);
                if is_registered {
                    self.manager.first = FirstMetadata::Published;
                }
                // The local snapshot can be far older than the broker's logs, which would then look like strays. Kafka publishes nothing
                // before it has reached the leader's high watermark: `MetadataLoader.stillNeedToCatchUp`.
                let log = &self.manager.log;
                let is_catching_up = log.start() > Offset::ZERO && end < log.end();
                let is_early = own.is_some() && !is_catching_up && cx.config().publishes_early(broker, &cluster);
                if is_registered || is_early {
                    cx.send(Node::Broker(broker), Msg::Snapshot(Box::new(cluster)));
                }
            }
        }
    }

    /// Returns the metadata that the entries below `end` describe. With a clock, it continues from its last result, because a start would
    /// otherwise take longer with each hour of a run.
    fn metadata_below(&mut self, config: &Config, end: Offset) -> Cluster {
        let (log, last) = (&self.manager.log, &mut self.manager.last_read.0);
        let is_prefix = |last: &ReadMetadata| last.rewrites == log.rewrites() && last.end <= end;
        let (from, mut cluster) = match last.as_deref() {
            Some(last) if is_prefix(last) => (last.end, last.cluster.clone()),
            Some(_) | None => (log.base(), Cluster::empty(config)),
        };
        let entries = log.read(from, end.0.saturating_sub(from.0) as usize);
        entries.iter().for_each(|entry| entry.apply_to(&mut cluster));
        if config.pace == TimeModel::Clock {
            *last = Some(Box::new(ReadMetadata {
                rewrites: log.rewrites(),
                end: from.plus(entries.len()),
                cluster: cluster.clone(),
            }));
        }
        cluster
    }

    /// Directs the broker's requests to the current leader. Holds them while its process has not learned of one.
    fn turn_channel(&mut self, cx: &mut Context<'_>, broker: BrokerId, (before, after): (Standing, Standing)) {
        let outbound = slots::outbound(cx.config(), broker);
        let mut all = |op: Op<crate::Kafka>| outbound.iter().for_each(|slot| cx.order(*slot, op.clone()));
        match (before.leader, after.leader) {
            (None, Some(_)) => all(Op::Release(Hold::Down)),
            (Some(_), None) => all(Op::Hold(Hold::Down)),
            (Some(_), Some(_)) | (None, None) => {}
        }
        let waits = self.manager.refused > Epoch(0);
        if waits && (after.kind == Kind::Down || (after.leader.is_some() && after.epoch > self.manager.refused)) {
            self.manager.refused = Epoch(0);
            all(Op::Release(Hold::Stall));
        }
        if after.kind == Kind::Down {
            self.manager.told = Epoch(0);
        } else if after.leader.is_some() && after.epoch > self.manager.told {
            // Kafka repeats a pending request only after its timeout or a disconnect. A search can delay the new one for any time,
            // and a timed run delays it as Kafka would.
            if self.manager.told > Epoch(0) {
                cx.send(Node::Broker(broker), Msg::NewController);
            }
            self.manager.told = after.epoch;
        }
    }
}
