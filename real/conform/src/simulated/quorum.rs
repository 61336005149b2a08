//! The quorum-state file of a controller.

use std::collections::BTreeMap;

use models::World;
use models::config::roster::Voters;
use models::state::slots::{Slot, Value};
use models::terms::ids::{ControllerId, Offset};
use models::terms::members::{Epoch, NodeId as Member};
use serde_json::{Value as Json, json};
use sim_formats::recording::Fields;
use sim_tools::ids::{DirectoryId, NodeId};

use super::build::Blueprint;

/// The vote of each controller in its epoch. Since 4.0 the file keeps it after the election, and the model does not.
#[derive(Debug, Default)]
pub(super) struct Votes {
    given: BTreeMap<Member, (Epoch, Member)>,
    /// The epoch of each file, and whether the controller had read the voters from its log when it wrote the file.
    written: BTreeMap<Member, (Epoch, bool)>,
}

impl Votes {
    /// Notes new votes.
    pub(super) fn note(&mut self, world: &World<'_>) {
        for (id, _) in world.config().roster().controllers() {
            let Value::RaftManager(manager) = world.get(Slot::RaftManager(id)) else {
                continue;
            };
            let epoch = manager.member.epoch();
            if let Some(voted) = manager.member.state().voted {
                self.given.insert(id, (epoch, voted.id));
            }
            if self.written.get(&id).is_none_or(|(known, _)| *known != epoch) {
                self.written.insert(id, (epoch, manager.log.end() > Offset::ZERO));
            }
        }
    }
}

/// Returns the fields of the quorum-state file of a controller.
pub(super) fn state(blueprint: &Blueprint, world: &World<'_>, votes: &Votes, node: NodeId) -> Option<Fields> {
    let roster = blueprint.config().quorum.as_ref()?;
    let id = models::terms::ids::ControllerId(node.0);
    let (me, _) = roster.controllers().find(|(_, other)| *other == id)?;
    let Value::RaftManager(manager) = world.get(Slot::RaftManager(me)) else {
        return None;
    };
    let number = |member: Member| {
        let found = roster.controllers().find(|(id, _)| *id == member);
        found.map_or(-1, |(_, ControllerId(id))| id as i32)
    };
    let state = manager.member.state();
    let kept = votes
        .given
        .get(&me)
        .filter(|(epoch, _)| *epoch == state.epoch)
        .map(|(_, voted)| *voted);
    let keeps = blueprint.head.version.line() >= (4, 0);
    let voted = match (state.leader, state.voted) {
        (Some(leader), _) if leader == me || !keeps => None,
        (Some(_), _) => kept,
        (None, voted) => voted.map(|voted| voted.id),
    };
    let voted = voted.map_or(-1, number);
    let logged = roster.voters == Voters::Logged;
    if logged && votes.written.get(&me).is_some_and(|(_, known)| *known) {
        let directory = match voted {
            -1 => DirectoryId::UNASSIGNED,
            voted => DirectoryId::of_node(voted as u32, 0),
        };
        let fields = json!({
            "leaderId": state.leader.map_or(-1, number),
            "leaderEpoch": state.epoch.0,
            "votedId": voted,
            "votedDirectoryId": directory.to_string(),
            "data_version": 1,
        });
        return fields.as_object().cloned();
    }
    let listed = roster.controllers().filter(|_| !logged);
    let voters: Vec<Json> = listed.map(|(_, id)| json!({"voterId": id.0})).collect();
    let fields = json!({
        "clusterId": "",
        "leaderId": state.leader.map_or(-1, number),
        "leaderEpoch": state.epoch.0,
        "votedId": voted,
        "appliedOffset": 0,
        "currentVoters": voters,
        "data_version": 0,
    });
    fields.as_object().cloned()
}
