//! Gives each replica of a broker with several directories its place, and reports that to the controller. Kafka:
//! `LogManager.getOrCreateLog`, `Partition.createLogInAssignedDirectoryId`, `AssignmentsManager`.

use super::DiskSide;
use crate::Context;
use crate::message::Msg;
use crate::replication::damage::{announce, missing_records};
use crate::rules::OfflineReplicas;
use crate::state::broker::Stage;
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::terms::disks::{DirectoryIndex, DiskEffect};
use crate::terms::ids::Node;

/// Finds the directory of a replica. With KRaft this step precedes the one that applies new metadata to the replica, and with
/// ZooKeeper it follows the controller's request.
pub(crate) fn on_place(mut at: DiskSide<'_>, cx: &mut Context<'_>) {
    if !at.life.is_up() || at.life.directories.is_none() {
        return;
    }
    // With ZooKeeper, such a replica stays offline until the process ends.
    if cx.config().has_zookeeper() && at.replica.has_failed_log {
        return;
    }
    let (partition, cluster) = (at.partition, &at.image.0);
    let topic = cx.config().placed(partition).topic;
    let state = cluster.partition(partition);
    let is_assigned = state.is_some_and(|state| state.replicas.contains(&at.me));
    let is_removed = if cx.config().has_zookeeper() {
        !is_assigned && at.replica.role == Role::Offline && at.log.is_blank()
    } else {
        !is_assigned && (state.is_some() || cluster.is_gone(topic))
    };
    let is_of_earlier_topic = is_assigned && !at.log.is_blank() && at.log.topic() != cluster.topic_id(topic);
    if is_removed || is_of_earlier_topic && !cx.config().has_zookeeper() {
        // Before KAFKA-16157, an offline replica has no topic id, so the broker takes the next topic of that name for it.
        if at.replica.has_failed_log && at.offline_replicas(cx) == OfflineReplicas::BlockNewTopic {
            return;
        }
        at.forget_folder();
    }
    if is_removed || !is_assigned && at.replica.role == Role::Offline {
        return;
    }
    at.adopt_abandoned_copy(cx);
    at.place(cx);
    at.report(cx);
    at.resume_move(cx);
}

impl DiskSide<'_> {
    fn offline_replicas(&self, cx: &Context<'_>) -> OfflineReplicas {
        self.image.0.rules(cx.config(), self.me).offline_replicas()
    }

    /// Forgets the folder of a replica that the metadata no longer has. One in an offline directory is deleted at a later start.
    fn forget_folder(&mut self) {
        let partition = self.partition;
        self.directories().moves.remove(&partition);
        let place = self.directories().places.remove(&partition);
        if self.replica.has_failed_log || place.is_some_and(|place| !self.directories().is_online(place)) {
            (*self.log, self.replica.has_failed_log) = (Log::default(), false);
        }
    }

    /// Chooses a directory for a replica without a folder, or takes the replica offline (rule 19).
    fn place(&mut self, cx: &mut Context<'_>) {
        let partition = self.partition;
        let assigned = self.image.0.directory_of(partition, self.me);
        let place = self.directories().place_of(partition);
        if place.is_some_and(|place| self.directories().is_online(place)) {
            return;
        }
        let directories = self.directories();
        let online = || directories.iter().filter(|(_, own)| own.is_online());
        let named = online().find(|(_, own)| assigned.is_some() && own.id == assigned);
        let logs_in = |index: &DirectoryIndex| directories.places.values().filter(|place| *place == index).count();
        let chosen = named.map(|(index, _)| index);
        let chosen = chosen.or_else(|| online().map(|(index, _)| index).min_by_key(logs_in));
        // The log can be in an offline directory, and an empty one could be elected in its place.
        let may_exist = named.is_none() && assigned.is_some() && directories.has_offline();
        let is_unassigned = place.is_some() && assigned.is_none();
        let waits = (may_exist || is_unassigned) && self.offline_replicas(cx) != OfflineReplicas::Recreate;
        let Some(chosen) = chosen.filter(|_| !waits && (place.is_none() || !self.replica.has_failed_log || may_exist))
        else {
            return self.side().take_offline(cx);
        };
        if place.is_some() {
            let before = core::mem::take(self.log);
            announce(cx, partition, DiskEffect::Recreated, missing_records(&before, self.log));
        }
        self.replica.has_failed_log = false;
        self.directories().places.insert(partition, chosen);
        self.directories()
            .moves
            .retain(|of, own| (*of, own.target) != (partition, chosen));
    }

    /// Reports the directory of the replica, unless the metadata has it. During the end of a move, that is the target.
    pub(super) fn report(&mut self, cx: &mut Context<'_>) {
        let (partition, has_failed_log) = (self.partition, self.replica.has_failed_log);
        if !cx.config().reports_directories(self.me) || matches!(self.life.stage, Stage::Registering(_)) {
            return;
        }
        let directories = self.directories();
        let ending_move = directories
            .moves
            .get(&partition)
            .filter(|own| own.is_reported && !has_failed_log);
        let target = ending_move
            .map(|own| own.target)
            .filter(|target| directories.is_online(*target));
        let index = target.or(directories.place_of(partition));
        let directory = index.and_then(|index| directories.get(index)?.id);
        if let Some(directory) = directory.filter(|id| Some(*id) != self.image.0.directory_of(partition, self.me)) {
            let request = Msg::AssignDirectory {
                epoch: self.life.epoch,
                partition,
                directory,
            };
            cx.send(Node::Controller, request);
        }
    }
}
