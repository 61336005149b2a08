//! Changes of the voter set, one record each. Kafka: `AddVoterHandler`, `RemoveVoterHandler` (KIP-853).

use super::ledger::Fact;
use super::member::Role;
use super::rules::{PendingReconfig, ReconfigGate};
use super::{Command, Context, Side};
use crate::message::raft::{Content, VoterKey};
use crate::terms::Code;
use crate::terms::members::NodeId;

/// Handles a request to add or remove a voter. Returns `Ok` if the record was appended.
///
/// Differs from Kafka: the leader responds to a change of the voters as soon as it has written the record. Kafka
/// responds when the record is committed.
pub fn on_change(mut at: Side<'_>, cx: &mut Context<'_>, command: Command) -> Result<(), Code> {
    let Role::Leader(leading) = &at.member.role else {
        return Err(Code::NotLeaderOrFollower);
    };
    let rules = &cx.config().rules;
    let committed = at.log.high_watermark();
    let gate = rules.reconfig_gate == ReconfigGate::None || committed > leading.start;
    let pending = at.log.voters().is_some_and(|(at_offset, _)| at_offset >= committed);
    if !gate || (pending && rules.max_pending_reconfig == PendingReconfig::One) {
        return Err(Code::RequestTimedOut);
    }
    let mut voters = at.voters(cx);
    let known = voters.iter().position(|voter| command.is_about(voter.id));
    match (command, known) {
        (Command::AddVoter(_), Some(_)) => return Err(Code::DuplicateVoter),
        (Command::AddVoter(id), None) => voters.push(caught_up(&at, id).ok_or(Code::RequestTimedOut)?),
        (Command::RemoveVoter(_), Some(place)) if voters.len() > 1 => drop(voters.remove(place)),
        (Command::RemoveVoter(_), _) => return Err(Code::VoterNotFound),
        (Command::Write(_), _) => return Err(Code::InvalidRequest),
    }
    cx.announce(Fact::Reconfigured);
    at.append(cx, Content::Voters(voters));
    Ok(())
}

impl Command {
    fn is_about(self, voter: NodeId) -> bool {
        match self {
            Self::AddVoter(id) | Self::RemoveVoter(id) => id == voter,
            Self::Write(_) => false,
        }
    }
}

/// Returns the key of an observer if its fetch waits at the end of the leader's log.
///
/// Differs from Kafka: a new voter must have reached the end of the leader's log. In Kafka, it may lag for a moment if
/// it has caught up before (`LeaderState.isReplicaCaughtUp`).
fn caught_up(at: &Side<'_>, id: NodeId) -> Option<VoterKey> {
    let Role::Leader(leading) = &at.member.role else {
        return None;
    };
    let parked = leading.parked.get(&id).filter(|parked| parked.offset == at.log.end())?;
    Some(VoterKey {
        id,
        directory: parked.directory,
    })
}
