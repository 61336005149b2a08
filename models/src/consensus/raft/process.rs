//! Lifecycle of a member's process: start from disk, end, disk replacement, snapshots.

use sim_core::Fate;

use super::ledger::Fact;
use super::member::{QuorumState, Role};
use super::{Context, Log, Side};
use crate::consensus::net::{End, Layer};
use crate::message::raft::{Msg, Notice};
use crate::rules::Switch;
use crate::terms::choices::ENTRIES_LOST;
use crate::terms::members::NodeSet;

/// Starts the process from its quorum-state file and its log. Kafka: `QuorumState.initialize`.
pub fn on_start(mut at: Side<'_>, cx: &mut Context<'_>) {
    assert!(!at.member.is_up(), "only a process that does not run can start");
    at.tell_snapshot(cx);
    let last = at.log.tip().epoch;
    if last > at.member.epoch() {
        let state = QuorumState {
            epoch: last,
            ..QuorumState::default()
        };
        at.write(cx, state);
    }
    let state = at.member.state().clone();
    at.member.role = Role::Unattached;
    match (state.leader, state.voted) {
        (Some(leader), _) if leader != at.me => at.follow(cx, leader),
        (Some(_), _) if cx.config().rules.resign_on_restart == Switch::On => at.resign(cx),
        (Some(_), _) => at.lead(cx),
        (None, Some(voted)) if voted == at.member.key(at.me) => at.stand(cx),
        (None, _) => {}
    }
    // A single voter starts its election at once, because no other votes are needed. Kafka: `KafkaRaftClient.initialize`.
    let own = at.member.key(at.me);
    let is_alone = at.is_voter(cx, own) && at.is_majority(cx, NodeSet::EMPTY.with(at.me));
    if is_alone && !at.member.leads() {
        at.campaign(cx);
    }
}

impl Side<'_> {
    /// Sends the local snapshot, if there is one, to the controller. Kafka: `KafkaRaftClient.updateListenersProgress`.
    fn tell_snapshot(&self, cx: &mut Context<'_>) {
        let snapshot = self.log.below(self.log.start());
        if !snapshot.is_empty() && cx.config().controllers == Layer::Attached {
            cx.send(self.me, Msg::Notice(Notice::Loaded(self.log.base(), snapshot.to_vec())));
        }
    }
}

/// Ends the process. A power loss keeps all flushed data, and possibly some unflushed data.
pub fn on_end(mut at: Side<'_>, cx: &mut Context<'_>, end: End) {
    at.leave(cx, Role::Down);
    if end == End::Power {
        let lost = cx.choose(ENTRIES_LOST, at.log.at_risk() as u32 + 1);
        at.log.lose(lost as usize);
        if lost > 0 {
            cx.announce(Fact::LostTail);
        }
        if at.member.is_at_risk() {
            let fate = match cx.choose("quorum-state file lost", 2) {
                0 => Fate::Kept,
                _ => Fate::Lost,
            };
            at.member.lose_power(fate);
        }
    }
    at.log.close();
}

/// Replaces the disk with an empty one.
pub fn on_wipe(at: Side<'_>, cx: &mut Context<'_>) {
    assert!(!at.member.is_up(), "the disk of a process that runs is not replaced");
    at.member.wipe();
    *at.log = Log::default();
    cx.announce(Fact::LostTail);
}

/// Takes a snapshot that replaces the start of the log. No-op if the process is stopped.
pub fn on_snapshot_due(at: Side<'_>, cx: &mut Context<'_>) {
    if at.member.is_up() {
        let end = at.log.snapshot_end(&cx.config().rules);
        at.log.snapshot(end);
    }
}
