//! The leader of a quorum during an upgrade: registrations of controllers, auto-join, and the step to `kraft.version=1`.

use alloc::vec::Vec;

use crate::Context;
use crate::consensus::raft::{self, member::Role};
use crate::control::kraft::ControllerSide;
use crate::control::raft_host::ActiveSide;
use crate::fact::Fact;
use crate::levels::Feature;
use crate::message::raft::{Content, Entry, VoterKey};
use crate::message::upgrade::{UpdateFeatures, UpgradeCommand, UpgradeMsg};
use crate::message::{Command, Msg};
use crate::metadata::UpgradeFact;
use crate::terms::Code;
use crate::terms::ids::{BrokerId, ControllerId, Node};

impl ActiveSide<'_> {
    /// Writes the release of this active controller, unless the metadata has it.
    pub(crate) fn register_itself(&mut self, cx: &mut Context<'_>) {
        let running = self.manager.host.running;
        let may_differ = running.is_some() || self.controller.controller.cluster.versions().is_some();
        if let (Node::Voter(id), true) = (cx.me(), may_differ) {
            let release = running.unwrap_or(cx.config().releases.release);
            self.decide(cx, None, |mut side, inner| side.activate(inner, release));
            self.decide(cx, None, |mut side, inner| side.register_controller(inner, id, release));
        }
    }

    /// Executes a command on the active controller.
    pub(crate) fn on_upgrade_command(&mut self, cx: &mut Context<'_>, command: &UpgradeCommand) {
        if let UpgradeCommand::UpdateFeatures(request) = command
            && let Err(code) = self.log_voters(cx, request)
        {
            return cx.announce(Fact::Ordered(Err(code)));
        }
        self.decide(cx, None, |mut side, inner| {
            let result = side.on_upgrade_command(inner, command);
            inner.config().note_result(&Command::Upgrade(command.clone()), result);
            inner.announce(Fact::Ordered(result));
        });
        // The new level may be the first one with registrations of controllers.
        self.register_itself(cx);
    }

    /// Appends the listed voters with their directory ids, if the request raises `kraft.version`.
    /// Kafka: `LeaderState.maybeAppendUpgradedKRaftVersion`.
    ///
    /// Differs from Kafka: for the step to `kraft.version=1`, the leader takes the voters' directory ids from their fetches, so
    /// all voters have to run. In Kafka they come from `UpdateRaftVoter`.
    fn log_voters(&mut self, cx: &mut Context<'_>, request: &UpdateFeatures) -> Result<(), Code> {
        let side = ControllerSide {
            controller: &mut self.controller.controller,
        };
        if side.check(cx, request)?.get(Feature::Kraft) == 0 || self.manager.has_logged_voters(cx.config()) {
            return Ok(());
        }
        let listed = cx.config().roster().raft.first_voters();
        let voters: Option<Vec<VoterKey>> = listed.map(|voter| self.current_key(voter)).collect();
        let content = Content::Voters(voters.ok_or(Code::InvalidUpdateVersion)?);
        self.part().run(cx, |mut side, inner| side.append(inner, content));
        Ok(())
    }

    /// Returns the key with which the node of a voter fetches from this leader.
    fn current_key(&self, VoterKey { id, .. }: VoterKey) -> Option<VoterKey> {
        let Role::Leader(leading) = &self.manager.member.role else {
            return None;
        };
        let directory = if id == self.me {
            self.manager.member.directory
        } else {
            leading.parked.get(&id)?.directory
        };
        Some(VoterKey { id, directory })
    }

    /// Handles a request of another controller. A refusal needs no response, because the sender repeats its request.
    pub(crate) fn on_member_request(&mut self, cx: &mut Context<'_>, from: ControllerId, request: UpgradeMsg) {
        if !self.manager.member.leads() {
            return;
        }
        match request {
            UpgradeMsg::RegisterController(id, release) if self.is_current() => {
                self.decide(cx, None, |mut side, inner| side.register_controller(inner, id, release));
            }
            UpgradeMsg::RegisterController(..) => {
                let queued = (BrokerId(from.0), Msg::Upgrade(request));
                if !self.controller.early.contains(&queued) {
                    self.controller.early.push(queued);
                }
            }
            UpgradeMsg::RemoveVoter(key) if cx.config().roster().voters(&self.manager.log).contains(&key) => {
                let _ = self.part().change_voters(cx, raft::Command::RemoveVoter(key.id));
            }
            UpgradeMsg::AddVoter(key) if self.current_key(key) == Some(key) => self.join(cx, from, key),
            // The request is about a disk that was replaced since.
            UpgradeMsg::RemoveVoter(_) | UpgradeMsg::AddVoter(_) => {}
            UpgradeMsg::Register(_) | UpgradeMsg::Amend(_) | UpgradeMsg::Unsupported(_) => {
                panic!("no controller sends this to another: {request}")
            }
        }
    }

    /// Kafka: `AddVoterHandler`. It does not ask whether an operator has removed this voter (KAFKA-19850).
    fn join(&mut self, cx: &mut Context<'_>, controller: ControllerId, key: VoterKey) {
        let names_it = |entry: &Entry| entry.voter_sets().iter().any(|voters| voters.contains(&key));
        let was_removed = cx.config().roster().raft.first_voters().any(|voter| voter == key)
            || self.manager.log.entries().iter().any(names_it);
        if self.part().change_voters(cx, raft::Command::AddVoter(key.id)).is_ok() {
            cx.announce(Fact::Upgrade(UpgradeFact::Joined {
                controller,
                was_removed,
            }));
        }
    }
}
