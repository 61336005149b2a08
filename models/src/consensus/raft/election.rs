//! Elections: epochs, votes, and resignations. Kafka: `QuorumState`, `KafkaRaftClient`.

use super::ledger::Fact;
use super::member::{Contact, Fetching, Following, Leading, QuorumState, Role};
use super::rules::{PreVote, VoterIdentity};
use super::{Context, Side};
use crate::consensus::net::{Layer, Mark, Slot};
use crate::message::raft::{Ballot, Content, Entry, Msg, Notice, Vote, VoterKey};
use crate::rules::Switch;
use crate::terms::members::{Epoch, Lane, NodeId, NodeSet, Waiting};

/// Age of a message, by its epoch.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MessageAge {
    /// The message is from an earlier epoch.
    Old,
    /// The message is from the member's epoch, which the message may have raised.
    Current,
}

impl Side<'_> {
    /// Returns the latest voter set in the log, committed or not, or the initial one.
    pub(super) fn voters(&self, cx: &Context<'_>) -> alloc::vec::Vec<VoterKey> {
        match self.log.voters() {
            Some((_, voters)) => voters.to_vec(),
            None => cx.config().first_voters().collect(),
        }
    }

    /// Returns true if `key` identifies a voter.
    pub(super) fn is_voter(&self, cx: &Context<'_>, key: VoterKey) -> bool {
        let rules = &cx.config().rules;
        self.voters(cx).iter().any(|voter| rules.is_same(voter, key))
    }

    /// Returns true if `who` includes a majority of the voters.
    pub(super) fn is_majority(&self, cx: &Context<'_>, who: NodeSet) -> bool {
        let voters = self.voters(cx);
        2 * voters.iter().filter(|voter| who.contains(voter.id)).count() > voters.len()
    }

    /// Writes the quorum-state file. Flushes it if `vote_durable` is on.
    pub(super) fn write(&mut self, cx: &Context<'_>, state: QuorumState) {
        self.member.write(state, cx.config().rules.vote_durable.is_on());
    }

    /// Changes the role to `next`, and announces the end of the previous leadership or following.
    pub(super) fn leave(&mut self, cx: &mut Context<'_>, next: Role) {
        let ends = next == Role::Down;
        match core::mem::replace(&mut self.member.role, next) {
            Role::Leader(_) => {
                cx.announce(Fact::Deposed(self.member.epoch()));
                if cx.config().controllers == Layer::Attached && !ends {
                    cx.send(self.me, Msg::Notice(Notice::Lost));
                }
            }
            Role::Follower(Following { contact, .. }) => {
                if contact != Contact::None && cx.config().leader_must_stay() {
                    cx.announce(Fact::Left);
                }
            }
            Role::Down | Role::Unattached | Role::Prospective { .. } | Role::Candidate { .. } | Role::Resigned => {}
        }
    }

    /// Drops in-flight responses that this member would ignore, so that equivalent states compare equal.
    pub(super) fn forget(&self, cx: &mut Context<'_>) {
        let waiting = match self.member.role {
            Role::Candidate { .. } => Waiting::Votes,
            Role::Prospective { .. } => Waiting::PreVotes,
            Role::Down | Role::Unattached | Role::Leader(_) | Role::Follower(_) | Role::Resigned => Waiting::Nothing,
        };
        for peer in cx.config().nodes().without(self.me).iter() {
            let queue = Slot::Queue(peer, self.me, Lane::Answer);
            cx.mark(queue, Mark::Outdated(self.member.epoch(), waiting));
        }
    }

    /// Moves to `epoch` if it is newer, then follows `leader` if this member has no leader yet.
    pub(super) fn learn(&mut self, cx: &mut Context<'_>, epoch: Epoch, leader: Option<NodeId>) -> MessageAge {
        if epoch < self.member.epoch() {
            return MessageAge::Old;
        }
        if epoch > self.member.epoch() {
            self.leave(cx, Role::Unattached);
            let state = QuorumState {
                epoch,
                ..QuorumState::default()
            };
            self.write(cx, state);
            self.forget(cx);
        }
        if let Some(leader) = leader.filter(|leader| *leader != self.me && self.member.state().leader.is_none()) {
            self.follow(cx, leader);
        }
        MessageAge::Current
    }

    /// Becomes a follower of `leader` in the current epoch.
    pub(super) fn follow(&mut self, cx: &mut Context<'_>, leader: NodeId) {
        let fetch = match self.member.role {
            Role::Prospective { fetch, .. } => fetch,
            _ => Fetching::Idle,
        };
        let following = Following {
            leader,
            contact: Contact::None,
            fetch,
        };
        self.leave(cx, Role::Follower(following));
        let state = QuorumState {
            epoch: self.member.epoch(),
            leader: Some(leader),
            voted: None,
        };
        if *self.member.state() != state {
            self.write(cx, state);
        }
        self.forget(cx);
        self.fetch(cx);
    }

    /// Sends vote requests to all other voters.
    fn ask(&self, cx: &mut Context<'_>, ballot: Ballot) {
        for voter in self.voters(cx).into_iter().filter(|voter| voter.id != self.me) {
            self.ask_one(cx, ballot, voter);
        }
    }

    fn ask_one(&self, cx: &mut Context<'_>, ballot: Ballot, voter: VoterKey) {
        let vote = Vote {
            ballot,
            epoch: self.member.epoch(),
            candidate: self.member.key(self.me),
            voter,
            tip: self.log.tip(),
        };
        cx.send(voter.id, Msg::Vote(vote));
    }

    /// Becomes a candidate in the current epoch, in which it has voted for itself.
    pub(super) fn stand(&mut self, cx: &mut Context<'_>) {
        let granted = NodeSet::EMPTY.with(self.me);
        self.leave(cx, Role::Candidate { granted });
        self.forget(cx);
        if self.is_majority(cx, granted) {
            return self.lead(cx);
        }
        self.ask(cx, Ballot::Binding);
    }

    /// Resends the vote request to a voter that has not responded, after a disconnect or when that voter looks for a leader.
    ///
    /// Differs from Kafka: a candidate repeats a vote request only when the silent voter looks for a leader. Kafka
    /// repeats it every 20 ms as long as the election can be won (`KafkaRaftClient.maybeSendVoteRequests`).
    pub(super) fn ask_again(&self, cx: &mut Context<'_>, peer: NodeId) {
        let ballot = match &self.member.role {
            Role::Candidate { granted } if !granted.contains(peer) => Ballot::Binding,
            Role::Prospective { granted, refused, .. } if !granted.contains(peer) && !refused.contains(peer) => {
                Ballot::Pre
            }
            _ => return,
        };
        let asked = self.voters(cx).into_iter().find(|voter| voter.id == peer);
        if let Some(voter) = asked {
            self.ask_one(cx, ballot, voter);
        }
    }

    /// Sends pre-vote requests before it increments the epoch (KIP-996). Kafka: `transitionToProspective`.
    fn ask_first(&mut self, cx: &mut Context<'_>) {
        let granted = NodeSet::EMPTY.with(self.me);
        let fetch = match &self.member.role {
            Role::Follower(following) => following.fetch,
            _ => Fetching::Idle,
        };
        let prospective = Role::Prospective {
            granted,
            refused: NodeSet::EMPTY,
            fetch,
        };
        self.leave(cx, prospective);
        self.forget(cx);
        if self.is_majority(cx, granted) {
            return self.campaign(cx);
        }
        self.ask(cx, Ballot::Pre);
    }

    /// Increments the epoch, votes for itself, and becomes a candidate.
    pub(super) fn campaign(&mut self, cx: &mut Context<'_>) {
        let state = QuorumState {
            epoch: self.member.epoch().next(),
            leader: None,
            voted: Some(self.member.key(self.me)),
        };
        self.write(cx, state);
        self.stand(cx);
    }

    /// Becomes the leader of its epoch and appends a leader change entry. Kafka: `onBecomeLeader`.
    pub(super) fn lead(&mut self, cx: &mut Context<'_>) {
        let epoch = self.member.epoch();
        let state = QuorumState {
            epoch,
            leader: Some(self.me),
            voted: None,
        };
        self.write(cx, state);
        let leading = Leading {
            start: self.log.end(),
            ..Leading::default()
        };
        self.leave(cx, Role::Leader(leading));
        self.forget(cx);
        self.log.append(Entry {
            epoch,
            content: Content::LeaderChange(self.me),
        });
        cx.announce(Fact::Elected(epoch));
        // Differs from Kafka: a new leader of the quorum also sends `BeginQuorumEpoch` to observers. In Kafka, they
        // find the leader by fetching from voters.
        for id in cx.config().nodes().without(self.me).iter() {
            cx.send(id, Msg::Begin(epoch));
        }
        self.advance(cx);
    }

    /// Resigns, and sends `EndQuorumEpoch` with the most caught-up voter as successor. Kafka: `transitionToResigned`.
    ///
    /// Differs from Kafka: a leader of the quorum that resigns because it has restarted sends no `EndQuorumEpoch`.
    /// Kafka sends one without a successor, so the followers wait for their timeouts in both cases.
    pub(crate) fn resign(&mut self, cx: &mut Context<'_>) {
        let voters = self.voters(cx);
        let votes = |id: &NodeId| voters.iter().any(|voter| voter.id == *id);
        let by_end = |leading: &Leading| {
            let ends = leading.ends.iter().filter(|(id, _)| votes(id));
            let ends = ends.map(|(id, end)| (*end, core::cmp::Reverse(*id)));
            ends.max().map(|(_, core::cmp::Reverse(id))| id)
        };
        let successor = match &self.member.role {
            Role::Leader(leading) => by_end(leading),
            _ => None,
        };
        self.leave(cx, Role::Resigned);
        self.forget(cx);
        let epoch = self.member.epoch();
        for (voter, successor) in voters.into_iter().zip(core::iter::repeat(successor)) {
            if let Some(successor) = successor.filter(|_| voter.id != self.me) {
                cx.send(voter.id, Msg::End(epoch, successor));
            }
        }
    }

    /// Returns to the known leader of the epoch, or becomes unattached.
    fn stand_down(&mut self, cx: &mut Context<'_>) {
        match self.member.state().leader {
            Some(leader) if leader != self.me => self.follow(cx, leader),
            Some(_) | None => self.leave(cx, Role::Unattached),
        }
    }
}

/// Handles the expiry of the election timeout or the fetch timeout.
pub fn on_election(mut at: Side<'_>, cx: &mut Context<'_>) {
    if !at.is_voter(cx, at.member.key(at.me)) {
        return;
    }
    let asks_first = cx.config().rules.pre_vote != PreVote::Off;
    match &at.member.role {
        Role::Down | Role::Leader(_) => {}
        Role::Unattached | Role::Candidate { .. } | Role::Follower(_) if asks_first => at.ask_first(cx),
        // Without a known leader, it starts a new pre-vote at once, because the timeout has expired. Kafka: `transitionToUnattached`.
        Role::Prospective { .. } => {
            at.stand_down(cx);
            if at.member.role == Role::Unattached {
                at.ask_first(cx);
            }
        }
        // Moves to the next epoch, where it has not voted yet, and starts a pre-vote. Kafka: `pollResigned`.
        Role::Resigned if asks_first => {
            let state = QuorumState {
                epoch: at.member.epoch().next(),
                ..QuorumState::default()
            };
            at.write(cx, state);
            at.leave(cx, Role::Unattached);
            at.ask_first(cx);
        }
        Role::Unattached | Role::Candidate { .. } | Role::Follower(_) | Role::Resigned => at.campaign(cx),
    }
}

/// Resigns, because no majority of voters has fetched in time.
pub fn on_check_quorum(mut at: Side<'_>, cx: &mut Context<'_>) {
    if at.member.leads() && cx.config().rules.check_quorum.is_on() {
        at.resign(cx);
    }
}

/// Handles a vote or pre-vote request. Kafka: `handleVoteRequest`.
pub fn on_vote(mut at: Side<'_>, cx: &mut Context<'_>, from: NodeId, vote: &Vote) {
    // Rejects a request for another directory ID of this voter, but adopts its epoch. Kafka: INVALID_VOTER_KEY.
    let is_current = at.learn(cx, vote.epoch, None) == MessageAge::Current;
    let is_meant = match cx.config().rules.voter_identity {
        VoterIdentity::Id => true,
        VoterIdentity::IdAndDir => vote.voter == at.member.key(at.me),
    };
    let granted = is_current && is_meant && grants(&at, cx, vote);
    if granted && vote.ballot == Ballot::Binding && at.member.state().voted.is_none() {
        let state = QuorumState {
            voted: Some(vote.candidate),
            ..at.member.state().clone()
        };
        at.write(cx, state);
        at.leave(cx, Role::Unattached);
    }
    let state = at.member.state();
    let answer = Msg::Voted {
        ballot: vote.ballot,
        epoch: state.epoch,
        leader: state.leader,
        granted,
    };
    cx.reply(from, answer);
}

/// Returns true if this member grants its vote. Candidates and resigned leaders grant pre-votes, too.
/// Kafka: `EpochState.canGrantVote`.
fn grants(at: &Side<'_>, cx: &Context<'_>, vote: &Vote) -> bool {
    let rules = &cx.config().rules;
    // Differs from Kafka: during an upgrade, a voter before 4.0 grants each pre-vote. In Kafka the request fails with
    // `UNSUPPORTED_VERSION`, and its sender becomes a candidate at once. With three voters, the result is the same.
    if vote.ballot == Ballot::Pre && rules.pre_vote == PreVote::Off {
        return true;
    }
    let up_to_date = vote.tip >= at.log.tip() || rules.vote_up_to_date == Switch::Off;
    let state = at.member.state();
    let free = match (vote.ballot, &at.member.role) {
        (Ballot::Binding, Role::Unattached | Role::Prospective { .. }) => {
            state.leader.is_none() && state.voted.is_none_or(|voted| voted == vote.candidate)
        }
        (Ballot::Pre, Role::Unattached | Role::Prospective { .. } | Role::Candidate { .. } | Role::Resigned) => true,
        (Ballot::Pre, Role::Follower(following)) => {
            following.contact == Contact::None && rules.pre_vote == PreVote::Kip996
        }
        (Ballot::Binding, Role::Follower(_) | Role::Candidate { .. } | Role::Resigned) => false,
        (_, Role::Leader(_) | Role::Down) => false,
    };
    free && up_to_date
}

/// Handles the response to a vote or pre-vote request.
pub fn on_vote_response(
    mut at: Side<'_>,
    cx: &mut Context<'_>,
    from: NodeId,
    (ballot, epoch, leader): (Ballot, Epoch, Option<NodeId>),
    is_granted: bool,
) {
    if at.learn(cx, epoch, leader) == MessageAge::Old {
        return;
    }
    match (&mut at.member.role, ballot) {
        (Role::Candidate { granted }, Ballot::Binding) if is_granted => {
            *granted = granted.with(from);
            let granted = *granted;
            if at.is_majority(cx, granted) {
                at.lead(cx);
            }
        }
        (Role::Prospective { granted, refused, .. }, Ballot::Pre) => {
            if is_granted {
                *granted = granted.with(from);
            } else {
                *refused = refused.with(from);
            }
            let (granted, refused) = (*granted, *refused);
            if at.is_majority(cx, granted) {
                at.campaign(cx);
            } else if !at.is_majority(cx, possible(cx, refused)) {
                at.stand_down(cx);
            }
        }
        _ => {}
    }
}

/// Returns all nodes that have not rejected the pre-vote.
fn possible(cx: &Context<'_>, refused: NodeSet) -> NodeSet {
    refused.iter().fold(cx.config().nodes(), NodeSet::without)
}

/// Handles `BeginQuorumEpoch` from the leader of an epoch. Kafka: `handleBeginQuorumEpochRequest`.
///
/// Differs from Kafka: `BeginQuorumEpoch` gets a response only if its epoch is outdated, and a search repeats it only
/// after a broken connection. Kafka always responds, and repeats the request.
pub fn on_begin(mut at: Side<'_>, cx: &mut Context<'_>, from: NodeId, epoch: Epoch) {
    if at.learn(cx, epoch, Some(from)) == MessageAge::Old {
        let state = at.member.state();
        return cx.reply(from, Msg::Current(state.epoch, state.leader));
    }
    at.fetch(cx);
}

/// Handles `EndQuorumEpoch` from a leader that resigns. Kafka: `handleEndQuorumEpochRequest`.
///
/// Differs from Kafka: after `EndQuorumEpoch`, only the first successor starts an election immediately, and the others
/// wait for their timeouts. In Kafka, each successor waits a little longer than the one before it.
pub fn on_end_epoch(at: Side<'_>, from: NodeId, epoch: Epoch, successor: NodeId) {
    let current = at.member.epoch() == epoch && at.me == successor;
    if let Role::Follower(following) = &mut at.member.role
        && current
        && following.leader == from
    {
        following.contact = Contact::Ended;
    }
}

/// Handles a response with the current epoch and leader.
pub fn on_epoch_response(mut at: Side<'_>, cx: &mut Context<'_>, epoch: Epoch, leader: Option<NodeId>) {
    at.learn(cx, epoch, leader);
}

/// Resends the requests that were in flight on a broken connection to `peer`.
pub fn on_connection_lost(mut at: Side<'_>, cx: &mut Context<'_>, peer: NodeId) {
    let (epoch, leader) = (at.member.epoch(), at.member.state().leader);
    // After a return to this leader, it must send a new fetch.
    if let Role::Prospective { fetch, .. } = &mut at.member.role
        && leader == Some(peer)
    {
        *fetch = Fetching::Idle;
    }
    match &mut at.member.role {
        Role::Follower(following) if following.leader == peer => {
            following.fetch = Fetching::Idle;
            at.fetch(cx);
        }
        Role::Candidate { .. } | Role::Prospective { .. } => at.ask_again(cx, peer),
        Role::Leader(leading) if !leading.ends.contains_key(&peer) => cx.send(peer, Msg::Begin(epoch)),
        _ => {}
    }
}
