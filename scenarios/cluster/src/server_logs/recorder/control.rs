//! The events of controllers, with KRaft and with ZooKeeper.

use models::World;
use models::metadata::{BrokerState, Cluster, PartitionState, Registration};
use models::state::broker::Stage;
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::ids::{BrokerId, Brokers, Partition, TopicIndex};
use models::terms::members::NodeId as MemberId;
use models::terms::{Event as Happening, TopicSettings};
use models::world::authority;

use super::brokers::is_abrupt;
use super::state::{Member, Recorder};
use crate::server_logs::event::{Event, KraftEvent, ZooKeeperEvent};

/// Returns the partitions that are new or have changed, each with its states before and after.
fn changed<'c>(
    before: &'c Cluster,
    now: &'c Cluster,
) -> impl Iterator<Item = (Partition, Option<PartitionState>, PartitionState)> {
    now.partitions_since(before).filter_map(|partition| {
        let (old, new) = (before.partition(partition), now.partition(partition)?);
        (old != Some(new)).then(|| (partition, old.cloned(), new.clone()))
    })
}

/// Returns the registered brokers that the other metadata lacks, or has with another epoch.
fn missing_in(other: &Cluster, own: &Cluster) -> Brokers {
    let is_missing = |(id, one): &&(BrokerId, Registration)| other.broker(*id).is_none_or(|it| it.epoch != one.epoch);
    own.brokers().iter().filter(is_missing).map(|(id, _)| *id).collect()
}

impl Recorder {
    pub(super) fn on_member(&mut self, world: &World<'_>, member: MemberId, cause: Option<&Happening>) {
        let roster = world.config().roster();
        let id_of = |member| {
            roster
                .controllers()
                .find(|(at, _)| *at == member)
                .map(|(_, id)| BrokerId(id.0))
        };
        let Some(id) = id_of(member) else { return };
        let (Value::RaftManager(manager), Value::QuorumController(controller)) = (
            world.get(Slot::RaftManager(member)),
            world.get(Slot::QuorumController(member)),
        ) else {
            return;
        };
        let now = Member {
            is_up: manager.member.is_up(),
            leader: manager.leader().and_then(id_of),
            epoch: manager.member.epoch().0,
            active: controller.active.map(|epoch| epoch.0),
        };
        let old = self.members.insert(id, now).unwrap_or_default();
        let (epoch, leader) = (now.epoch, now.leader);
        let has_other_leader = old.leader != leader || leader.is_some() && old.epoch != epoch;
        let has_last_lines = now.is_up || !is_abrupt(cause);
        let events = [
            (now.is_up && !old.is_up).then_some(KraftEvent::Started),
            (now.is_up && has_other_leader).then_some(KraftEvent::Quorum { epoch, leader }),
            (old.active.filter(|_| old.active != now.active && has_last_lines)).map(KraftEvent::Renounced),
            (now.active.filter(|_| old.active != now.active)).map(KraftEvent::Activated),
            (old.is_up && !now.is_up && has_last_lines).then_some(KraftEvent::Stopped),
        ];
        for event in events.into_iter().flatten() {
            if matches!(event, KraftEvent::Activated(_)) {
                self.controller = Some(id);
            }
            self.log(id, Event::Kraft(event));
        }
    }

    /// Logs the newly committed metadata of a KRaft cluster.
    ///
    /// Differs from Kafka: only the active controller logs the metadata records that it replays. In Kafka, the standby
    /// controllers log them too.
    pub(super) fn on_metadata(&mut self, world: &World<'_>) {
        let now = authority(world);
        let Some(controller) = self.controller.filter(|_| *now != self.metadata) else {
            return;
        };
        let before = std::mem::replace(&mut self.metadata, now.clone());
        let mut events = Vec::new();
        for (id, registration) in now.brokers() {
            self.add_broker_changes(&mut events, *id, before.broker(*id), registration);
        }
        for topic in (0..world.config().topics.len()).map(|at| TopicIndex(at as u16)) {
            match (before.topic(topic), now.topic(topic)) {
                (None, Some(_)) => events.push(KraftEvent::TopicCreated(topic)),
                (Some(_), None) => events.push(KraftEvent::TopicRemoved(topic)),
                (None, None) | (Some(_), Some(_)) => {}
            }
            // Differs from Kafka: the controller's log shows a changed default of the brokers as a changed setting of
            // each topic. Kafka logs one change.
            let old = before.topic(topic).copied().unwrap_or(TopicSettings::STOCK);
            let new = now.topic(topic).filter(|new| **new != old);
            events.extend(new.map(|new| KraftEvent::Configured(topic, old, *new)));
        }
        events.extend(changed(&before, now).map(|(partition, old, new)| match old {
            Some(old) => KraftEvent::PartitionChanged(partition, Box::new([old, new])),
            None => KraftEvent::PartitionCreated(partition, Box::new(new)),
        }));
        for event in events {
            self.log(controller, Event::Kraft(event));
        }
    }

    fn add_broker_changes(
        &mut self,
        events: &mut Vec<KraftEvent>,
        broker: BrokerId,
        old: Option<&Registration>,
        new: &Registration,
    ) {
        let epoch = new.epoch;
        let same_life = old.filter(|old| old.epoch == epoch);
        if same_life.is_none() {
            let is_first = old.is_none();
            events.push(KraftEvent::Registered {
                broker,
                epoch,
                is_first,
            });
        }
        let state = same_life.map_or(BrokerState::Fenced, |old| old.state);
        if state == new.state {
            return;
        }
        let process = self.broker(broker);
        let has_asked = process.stage == Stage::Stopping || process.stage == Stage::Down && process.was_clean;
        match (state, new.state) {
            (_, BrokerState::Fenced) if !has_asked => events.push(KraftEvent::SessionExpired(broker, epoch)),
            (BrokerState::Unfenced, BrokerState::Fenced) => events.push(KraftEvent::Released(broker)),
            _ => {}
        }
        events.push(KraftEvent::BrokerChanged(broker, epoch, new.state));
    }

    /// Logs the changes in ZooKeeper that the controller makes or watches.
    pub(super) fn on_tree(&mut self, tree: &ZooKeeper) {
        let epoch = tree.controller_epoch.0;
        if tree.controller != self.controller {
            let old = std::mem::replace(&mut self.controller, tree.controller);
            if let Some(old) = old.filter(|old| self.broker(*old).stage != Stage::Down) {
                self.log(old, Event::ZooKeeper(epoch, ZooKeeperEvent::Resigned));
            }
            if let Some(new) = tree.controller {
                self.log(new, Event::ZooKeeper(epoch, ZooKeeperEvent::Elected));
            }
        }
        let now = &tree.cluster;
        if *now == self.metadata {
            return;
        }
        let before = std::mem::replace(&mut self.metadata, now.clone());
        let Some(controller) = tree.controller.filter(|id| self.broker(*id).stage != Stage::Down) else {
            return;
        };
        let (added, deleted) = (missing_in(&before, now), missing_in(now, &before));
        if !added.is_empty() || !deleted.is_empty() {
            let live = now.brokers().iter().map(|(id, _)| *id).collect();
            let event = ZooKeeperEvent::BrokersChanged { added, deleted, live };
            self.log(controller, Event::ZooKeeper(epoch, event));
        }
        for (partition, old, new) in changed(&before, now) {
            let event = match old {
                // The leader has changed the ISR.
                Some(old) if old.leader_epoch == new.leader_epoch => continue,
                Some(old) => ZooKeeperEvent::PartitionChanged(partition, Box::new([old, new])),
                None => ZooKeeperEvent::PartitionCreated(partition, Box::new(new)),
            };
            self.log(controller, Event::ZooKeeper(epoch, event));
        }
    }
}
