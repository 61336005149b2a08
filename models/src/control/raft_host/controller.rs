//! The controller of a process in the quorum. It decides with its uncommitted records, responds after the commit, and reverts uncommitted
//! decisions when it loses the leadership. Kafka: `QuorumController`.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use sim_core::{Arrival, Op, Since};

use super::Part;
use crate::config::TimeModel;
use crate::consensus::raft;
use crate::consensus::raft::member::Role;
use crate::control::kraft::{self, ControllerSide};
use crate::fact::Fact;
use crate::message::raft::{Content, Decision, Entry, Notice};
use crate::message::{Command, Msg};
use crate::rules::Switch;
use crate::state::controlled_shutdowns::{ControlledShutdowns, Read};
use crate::state::raft_host::{Committed, Pending, QuorumController, RaftManager};
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, Node, Offset, Partition};
use crate::terms::members::{Epoch, NodeId};
use crate::terms::{Lane, Mark, Moment, Timer, supplied};
use crate::{Context, Kafka};

sim_core::footprint! { Kafka, Slot, Value;
    /// A controller with its raft member, for requests and timers.
    pub struct ActiveSide(me: NodeId) {
        controller: write QuorumController(me),
        manager: write RaftManager(me),
        committed: write Committed(),
    }

    /// A controller, for notifications from its log.
    pub struct QuorumControllerSide(me: NodeId) {
        controller: write QuorumController(me),
    }
}

/// Handles a request by a broker. Kafka: `ControllerApis`.
pub fn on_request(mut at: ActiveSide<'_>, cx: &mut Context<'_>, from: BrokerId, msg: &Msg) {
    let leads = at.manager.member.leads();
    if leads && at.controller.active.is_none() {
        // Differs from Kafka: a controller that is elected but not yet active lets the requests of brokers wait. Kafka
        // rejects them, and the brokers retry.
        if cx.arrival() == Arrival::InOrder {
            at.controller.early.push((from, msg.clone()));
        }
        return;
    }
    if !at.is_current() {
        at.controller.renounce(cx);
        return cx.reply(Node::Broker(from), Msg::NotController(about(msg)));
    }
    if let Msg::Heartbeat(..) = msg {
        at.tell_others(cx, from);
    }
    let read = at.read_by(cx, from);
    at.decide(cx, Some((from, about(msg), answers_itself(msg))), |side, inner| {
        kraft::on_request(side, inner, from, msg, read)
    });
}

/// Returns the partition of a request, if it has one.
fn about(msg: &Msg) -> Option<Partition> {
    match msg {
        Msg::AlterPartition(alter) => Some(alter.partition),
        Msg::AssignDirectory { partition, .. } => Some(*partition),
        _ => None,
    }
}

/// Returns true if the broker finds the result of its request in the metadata log.
fn answers_itself(msg: &Msg) -> bool {
    matches!(
        msg,
        Msg::Register { .. } | Msg::AssignDirectory { .. } | Msg::OnlineDirectories(..)
    ) || matches!(msg, Msg::Upgrade(request) if request.lane() == Lane::Control)
}

/// Handles a session timeout, the periodic leader balance, or the timer for idle records.
pub fn on_timer(mut at: ActiveSide<'_>, cx: &mut Context<'_>, timer: Timer) {
    if !at.is_current() {
        return at.controller.renounce(cx);
    }
    if timer == Timer::Registration {
        let asked = at
            .controller
            .controller
            .registrations
            .first()
            .map(|(from, ..)| (*from, None, true));
        return at.decide(cx, asked, |side, inner| side.on_registration_event(inner));
    }
    if timer == Timer::Idle {
        return at.on_idle(cx);
    }
    at.decide(cx, None, |side, inner| match timer {
        Timer::Session(id) => kraft::on_session_end(side, inner, id),
        Timer::Balance => kraft::on_balance(side, inner),
        Timer::UncleanScan => kraft::on_unclean_scan(side, inner),
        timer => panic!("a controller has no timer `{timer}`"),
    });
}

/// Handles an operator's command. Only the active controller executes it.
pub fn on_command(mut at: ActiveSide<'_>, cx: &mut Context<'_>, command: &Command) {
    // Differs from Kafka: if a controller forms a second quorum on its own, the commands of operators still reach only
    // the first quorum. In Kafka, that depends on their bootstrap server.
    if at.manager.is_standalone() {
        return;
    }
    let change = match command {
        Command::AddController(id) => raft::Command::AddVoter(cx.config().roster().controller(*id)),
        Command::RemoveController(id) => raft::Command::RemoveVoter(cx.config().roster().controller(*id)),
        Command::Upgrade(command) if at.is_current() => return at.on_upgrade_command(cx, command),
        command if at.is_current() => {
            return at.decide(cx, None, |side, inner| kraft::on_command(side, inner, command));
        }
        _ => return,
    };
    if at.manager.member.leads() {
        let answer = at.part().change_voters(cx, change);
        cx.config().note_result(command, answer);
        cx.announce(Fact::Ordered(answer));
    }
}

/// Handles a notification from the log. Kafka: `QuorumMetaListener`.
pub fn on_notice(at: QuorumControllerSide<'_>, cx: &mut Context<'_>, notice: &Notice) {
    match notice {
        Notice::Committed(from, entries) | Notice::Loaded(from, entries) => at.controller.apply(cx, *from, entries),
        Notice::Leads(epoch) => at.controller.claim(cx, *epoch),
        Notice::Lost => {
            at.controller.renounce(cx);
            for (from, msg) in core::mem::take(&mut at.controller.early) {
                // Another controller repeats its request to the next leader without a response.
                if msg.lane() != Lane::Ask {
                    cx.send(Node::Broker(from), Msg::NotController(about(&msg)));
                }
            }
        }
    }
}

/// Handles the requests that arrived before the controller was active.
pub fn on_queued_requests(mut at: ActiveSide<'_>, cx: &mut Context<'_>) {
    if !at.is_current() {
        return;
    }
    at.register_itself(cx);
    for (from, msg) in core::mem::take(&mut at.controller.early) {
        let read = at.read_by(cx, from);
        at.decide(cx, Some((from, about(&msg), answers_itself(&msg))), |side, inner| {
            kraft::on_request(side, inner, from, &msg, read);
        });
    }
}

/// Returns true if a new controller starts sessions for fenced brokers too, as in 4.0 (KAFKA-19130). Such a broker cannot register
/// again before that session ends.
///
/// Differs from Kafka: in a search, a new controller starts no sessions for fenced brokers. Kafka 4.0 does
/// (KAFKA-19130), but these sessions only delay a registration.
fn starts_fenced_sessions(cx: &mut Context<'_>) -> bool {
    let rules = cx.config().controller_rules();
    cx.config().pace == TimeModel::Clock
        && rules.fenced_sessions().is_on()
        && !rules.activation_skips_fenced().is_on()
        && cx.supplied(supplied::FENCED_SESSIONS).is_some()
}

/// Clears the state in memory when the process ends.
pub fn on_end(at: QuorumControllerSide<'_>, cx: &mut Context<'_>) {
    let silent = core::mem::take(&mut at.controller.controller.silent);
    *at.controller = QuorumController::new(cx.config());
    at.controller.controller.silent = silent;
}

impl QuorumController {
    /// Applies committed entries, and sends the responses that waited for them.
    fn apply(&mut self, cx: &mut Context<'_>, from: Offset, entries: &[Entry]) {
        let known = self.told.0.saturating_sub(from.0) as usize;
        let cluster = match &mut self.stable {
            Some(stable) => &mut **stable,
            None => &mut self.controller.cluster,
        };
        entries.iter().skip(known).for_each(|entry| entry.apply_to(cluster));
        self.told = self.told.max(from.plus(entries.len()));
        self.release(cx);
    }

    fn release(&mut self, cx: &mut Context<'_>) {
        let told = self.told;
        for pending in self.pending.extract_if(.., |pending| pending.end <= told) {
            if let Some(answer) = pending.answer {
                cx.send(Node::Broker(pending.to), answer);
            }
        }
    }

    /// Activates the controller, which has applied all earlier committed entries. Sessions are not part of the log, so those of all
    /// unfenced brokers restart. Kafka: `QuorumController.claim`, `ClusterControlManager.activate`.
    fn claim(&mut self, cx: &mut Context<'_>, epoch: Epoch) {
        self.active = Some(epoch);
        cx.stamp(Moment::Active);
        self.stable = Some(Box::new(self.controller.cluster.clone()));
        let brokers = self.controller.cluster.brokers().iter().copied();
        let includes_fenced = brokers.clone().any(|(_, known)| known.is_fenced()) && starts_fenced_sessions(cx);
        let in_use: Vec<BrokerId> = brokers
            .filter(|(_, known)| includes_fenced || !known.is_fenced())
            .map(|(id, _)| id)
            .collect();
        for id in in_use {
            cx.arm(
                &mut self.controller.timers,
                Timer::Session(id),
                kraft::until_looked_for(cx.config()),
            );
        }
        if cx.config().roster().idle_records.is_on() {
            cx.arm(&mut self.controller.timers, Timer::Idle, Since::Now);
        }
        let mut side = ControllerSide {
            controller: &mut self.controller,
        };
        side.watch_balance(cx);
        cx.stamp(Moment::Leaderless);
        side.schedule_unclean_scan(cx);
    }

    /// Deactivates the controller. Reverts uncommitted decisions, and rejects pending requests. Kafka: `QuorumController.renounce`.
    fn renounce(&mut self, cx: &mut Context<'_>) {
        if self.active.take().is_none() {
            return;
        }
        if let Some(stable) = self.stable.take()
            && cx.config().roster().raft.rules.snapshot_on_promotion == Switch::On
        {
            self.controller.cluster = *stable;
        }
        self.controller.departures = ControlledShutdowns::default();
        self.controller.registrations.clear();
        let silent = &mut self.controller.timers;
        silent.cancel_where(|timer| {
            matches!(
                timer,
                Timer::Session(_) | Timer::Balance | Timer::UncleanScan | Timer::Idle | Timer::Registration
            )
        });
        for pending in core::mem::take(&mut self.pending) {
            cx.send(Node::Broker(pending.to), Msg::NotController(pending.about));
        }
    }
}

impl ActiveSide<'_> {
    /// Returns the raft member of this process.
    pub(crate) fn part(&mut self) -> Part<'_> {
        Part {
            me: self.me,
            manager: self.manager,
            committed: Some(self.committed),
        }
    }

    /// Returns true if the controller is active, and its process is still the raft leader of that epoch.
    pub(crate) fn is_current(&self) -> bool {
        self.controller.active == Some(self.manager.member.epoch()) && self.manager.member.leads()
    }

    /// Returns how far a broker has read the committed metadata, according to its waiting fetch.
    fn read_by(&self, cx: &Context<'_>, broker: BrokerId) -> Read {
        let roster = cx.config().roster();
        let (host, end) = (roster.host(broker), self.manager.log.high_watermark());
        let up_to = match &self.manager.member.role {
            Role::Leader(_) if host == self.me => end,
            Role::Leader(leading) => leading
                .parked
                .get(&host)
                .map_or(Offset::ZERO, |fetch| fetch.high_watermark),
            _ => Offset::ZERO,
        };
        if roster.idle_records.is_on() {
            Read { up_to, end }
        } else {
            Read::default()
        }
    }

    /// Without a clock: marks a broker as reachable on all other controllers. Its registration is committed, since brokers send no
    /// heartbeats before.
    fn tell_others(&self, cx: &mut Context<'_>, broker: BrokerId) {
        if cx.config().pace == TimeModel::Free && cx.arrival() == Arrival::InOrder {
            for (other, _) in cx.config().roster().controllers().filter(|(id, _)| *id != self.me) {
                cx.mark(Slot::QuorumController(other), Mark::Heard(broker));
            }
        }
    }

    /// Runs a handler of the single controller on the latest state, and appends its records to the log. Responses wait until these
    /// records, or all earlier ones, are committed. Kafka: `ControllerWriteEvent`, `DeferredEventQueue`.
    pub(crate) fn decide(
        &mut self,
        cx: &mut Context<'_>,
        asked: Option<(BrokerId, Option<Partition>, bool)>,
        handler: impl FnOnce(ControllerSide<'_>, &mut Context<'_>),
    ) {
        let side = ControllerSide {
            controller: &mut self.controller.controller,
        };
        let effects = cx.within::<Kafka>(cx.me(), cx.config(), |inner| handler(side, inner));
        cx.adopt(effects.armed);
        effects.stamped.iter().for_each(|(_, moment, _)| cx.stamp(*moment));
        let mut decision = Decision::default();
        let mut answers = Vec::new();
        for (slot, op) in effects.ops {
            match (slot, op) {
                (_, Op::Push(Msg::Metadata(records))) => decision.records = records.to_vec(),
                (Slot::Queue(_, Node::Broker(to), _), Op::Push(msg)) => answers.push((to, msg)),
                (_, Op::Record(_, fact)) => decision.facts.push(fact),
                (slot, op) => panic!("a controller orders nothing else: {op} on {slot}"),
            }
        }
        let writes = !decision.records.is_empty() || decision.facts.iter().any(|fact| matches!(fact, Fact::Wrote(_)));
        let end = if writes {
            self.append(cx, decision)
        } else {
            decision.facts.into_iter().for_each(|fact| cx.announce(fact));
            self.manager.log.decided()
        };
        self.await_commit(cx, end, asked, answers);
    }

    /// Writes an idle record. It completes all waiting fetches, so that they never reach their maximum wait.
    fn on_idle(&mut self, cx: &mut Context<'_>) {
        cx.arm(&mut self.controller.controller.timers, Timer::Idle, Since::Now);
        cx.arm(&mut self.manager.timers, Timer::QuorumWait, Since::Now);
        self.append(cx, Decision::default());
    }

    fn append(&mut self, cx: &mut Context<'_>, decision: Decision) -> Offset {
        let mut part = self.part();
        let end = part.manager.log.end().plus(1);
        let content = Content::Decision(Arc::new(decision));
        part.run(cx, |mut side, inner| side.append(inner, content));
        end
    }

    fn await_commit(
        &mut self,
        cx: &mut Context<'_>,
        end: Offset,
        asked: Option<(BrokerId, Option<Partition>, bool)>,
        answers: Vec<(BrokerId, Msg)>,
    ) {
        let Some((from, about, answers_itself)) = asked else {
            return;
        };
        if answers.is_empty() && answers_itself && end > self.controller.told {
            self.controller.pending.push(Pending {
                end,
                to: from,
                answer: None,
                about,
            });
        }
        for (to, answer) in answers {
            self.controller.pending.push(Pending {
                end,
                to,
                answer: Some(answer),
                about,
            });
        }
        self.controller.release(cx);
    }
}
