//! Timers of a quorum member, for runs with a clock. The [`crate::consensus::raft`] model has none: there the role of a member determines which
//! timers can fire.

use sim_core::{Since, Span};

use super::Part;
use super::manager::{Kind, Standing};
use crate::Context;
use crate::config::{TimeModel, Times};
use crate::consensus::raft::rules::PreVote;
use crate::consensus::raft::{election, replication};
use crate::message::raft::VoterKey;
use crate::terms::Timer;
use crate::terms::ids::Node;
use crate::terms::members::{NodeId, NodeSet};

/// Number of different election timeouts.
const LENGTHS: u32 = 8;

/// Maximum time that a fetch waits at the leader. Kafka: `FETCH_MAX_WAIT_MS`.
const FETCH_WAIT: Span = Span::from_ms(500);

/// `metadata.max.idle.interval.ms`.
const IDLE: Span = Span::from_ms(500);

/// `retry.backoff.ms` of a broker's channel to the controller.
const CHANNEL: Span = Span::from_ms(100);

/// Returns the duration of a quorum timer. Lower ids have slightly shorter election timeouts, so that equal choices do not collide.
///
/// Differs from Kafka: in a timed run, the first election after the loss of the quorum's leader has no split vote. Kafka's voters
/// time out together, and a split vote then makes the failover one or two seconds longer. A search has split votes.
pub(crate) fn span(times: &Times, node: Node, timer: Timer) -> Option<Span> {
    let place = match node {
        Node::Voter(id) => u64::from(id.0),
        Node::Broker(_) | Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Server(_) => 0,
    };
    match timer {
        Timer::Election(0) => Some(Span::from_us(1)),
        // Kafka: uniformly distributed in [T, 2T).
        Timer::Election(length) => {
            let step = times.quorum_election.as_us() / u64::from(LENGTHS);
            Some(Span::from_us(
                times.quorum_election.as_us() + u64::from(length - 1) * step + place % 16 * 7_000,
            ))
        }
        Timer::FetchTimeout => Some(Span::from_us(times.quorum_fetch.as_us() + place % 16 * 7_000)),
        // Kafka: `LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR`.
        Timer::CheckQuorum => Some(Span::from_us(times.quorum_fetch.as_us() / 2 * 3)),
        Timer::QuorumWait => Some(FETCH_WAIT),
        Timer::Channel => Some(CHANNEL),
        Timer::Idle => Some(IDLE),
        _ => None,
    }
}

/// Handles an expired quorum timer. Without a clock, only election and check-quorum timeouts expire.
pub fn on_timer(mut at: Part<'_>, cx: &mut Context<'_>, timer: Timer) {
    at.manager.timers.cancel(timer);
    at.manager.wait_once();
    match timer {
        Timer::Election(_) => at.run(cx, election::on_election),
        Timer::FetchTimeout if at.votes(cx) => at.run(cx, election::on_election),
        Timer::FetchTimeout => {
            cx.arm(&mut at.manager.timers, Timer::FetchTimeout, Since::Now);
            at.run(cx, replication::on_seek);
        }
        Timer::CheckQuorum => at.run(cx, election::on_check_quorum),
        Timer::QuorumWait => {
            cx.arm(&mut at.manager.timers, Timer::QuorumWait, Since::Now);
            at.run(cx, replication::on_fetch_wait);
        }
        timer => panic!("the quorum has no timer `{timer}`"),
    }
}

/// Returns true if a member keeps the rest of its election timeout when it moves to a newer epoch. It starts a new one if it followed,
/// led, or gives its vote. Since 4.0, a resigned leader also keeps the rest. Kafka: `QuorumState.transitionToUnattached`.
fn keeps_rest(pre_vote: PreVote, before: Standing, after: Standing) -> bool {
    let waited = match before.kind {
        Kind::Waiting | Kind::Asking | Kind::Standing => true,
        Kind::Resigned => pre_vote != PreVote::Off,
        Kind::Down | Kind::Leading | Kind::Following | Kind::Successor => false,
    };
    waited && after.kind == Kind::Waiting && after.epoch > before.epoch && !after.voted
}

impl Part<'_> {
    /// Updates the timers after a handler has run.
    pub(super) fn keep_time(&mut self, cx: &mut Context<'_>, before: Standing, after: Standing) {
        if self.manager.is_leaving() {
            return self.leave_behind(cx, after);
        }
        let waits = matches!(
            after.kind,
            Kind::Waiting | Kind::Asking | Kind::Standing | Kind::Resigned
        );
        let mut lengths = 0..=LENGTHS as u8;
        let is_timed = waits && lengths.any(|length| self.manager.timers.is_armed(Timer::Election(length)));
        // The timeout has expired, and the member starts another attempt.
        let asks_anew = waits && !is_timed && self.votes(cx);
        if before == after && !asks_anew {
            return;
        }
        let rules = cx.config().roster().rules(self.manager.host.running);
        if is_timed && keeps_rest(rules.pre_vote, before, after) {
            let goes_on = |timer| matches!(timer, Timer::Channel | Timer::Election(_));
            return self.manager.timers.cancel_where(|timer| !goes_on(timer));
        }
        self.manager.timers.cancel_where(|timer| timer != Timer::Channel);
        let votes = self.votes(cx);
        let timers = &mut self.manager.timers;
        match after.kind {
            Kind::Down => {}
            Kind::Successor => cx.arm(timers, Timer::Election(0), Since::Now),
            Kind::Following => cx.arm(timers, Timer::FetchTimeout, Since::Now),
            Kind::Leading => {
                cx.arm(timers, Timer::QuorumWait, Since::Now);
                self.watch_majority(cx);
            }
            Kind::Waiting | Kind::Asking | Kind::Standing | Kind::Resigned if votes => {
                let length = cx.choose("length of the election timeout", LENGTHS) as u8;
                cx.arm(&mut self.manager.timers, Timer::Election(1 + length), Since::Now);
            }
            Kind::Waiting | Kind::Asking | Kind::Standing | Kind::Resigned => {
                cx.arm(timers, Timer::FetchTimeout, Since::Now);
            }
        }
    }

    /// A controller that shuts down does not become a candidate. It exits once another controller is the leader.
    fn leave_behind(&mut self, cx: &mut Context<'_>, after: Standing) {
        let stays = |timer| matches!(timer, Timer::Channel | Timer::Leave | Timer::Halt);
        self.manager.timers.cancel_where(|timer| !stays(timer));
        let is_led = after.leader.is_some_and(|leader| leader != self.me);
        if is_led && !self.manager.timers.is_armed(Timer::Halt) {
            cx.arm(&mut self.manager.timers, Timer::Halt, Since::Now);
        }
    }

    pub(super) fn watch_majority(&mut self, cx: &mut Context<'_>) {
        self.manager.heard = NodeSet::EMPTY.with(self.me);
        let rules = cx.config().roster().rules(self.manager.host.running);
        if rules.check_quorum.is_on() && self.has_peers(cx) {
            cx.arm(&mut self.manager.timers, Timer::CheckQuorum, Since::Now);
        } else {
            self.manager.timers.cancel(Timer::CheckQuorum);
        }
    }

    /// Restarts the fetch timeout after a response from the leader.
    pub(super) fn contacted(&mut self, cx: &mut Context<'_>) {
        if cx.config().pace == TimeModel::Clock {
            cx.arm(&mut self.manager.timers, Timer::FetchTimeout, Since::Now);
        }
    }

    /// Counts a voter that fetched from this leader. Kafka: `LeaderState.updateCheckQuorumForFollowingVoter`.
    pub(super) fn heard_of(&mut self, cx: &mut Context<'_>, from: NodeId) {
        if cx.config().pace != TimeModel::Clock {
            return;
        }
        let voters = cx.config().roster().voters(&self.manager.log);
        if !voters.iter().any(|voter| voter.id == from) {
            return;
        }
        self.manager.heard = self.manager.heard.with(from);
        let heard = |voter: &&VoterKey| self.manager.heard.contains(voter.id);
        if 2 * voters.iter().filter(heard).count() > voters.len() {
            self.watch_majority(cx);
        }
    }
}
