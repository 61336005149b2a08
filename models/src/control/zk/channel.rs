//! Requests from the controller to brokers: roles for replicas, and metadata for clients. Kafka: `ControllerBrokerRequestBatch`.

use alloc::vec::Vec;

use super::KafkaControllerSide;
use crate::Context;
use crate::message::Msg;
use crate::message::zk_control::{LeaderAndIsr, MetadataReason, Sender, StopReplica, UpdateMetadata};
use crate::metadata::{Cluster, PartitionState};
use crate::state::zk::{Planned, Stop};
use crate::terms::TopicSettings;
use crate::terms::ids::{BrokerId, Brokers, Node, Partition, TopicId, TopicIndex};

impl KafkaControllerSide<'_> {
    /// Returns all brokers registered with this controller, in order.
    pub(super) fn known_brokers(&self) -> Brokers {
        let known = self
            .controller
            .active
            .iter()
            .flat_map(|active| active.cluster.brokers());
        known.map(|(id, _)| *id).collect()
    }

    /// Returns true if the broker is registered with this controller. A broker that is shutting down still is.
    fn knows(&self, id: BrokerId) -> bool {
        let active = self.controller.active.as_ref();
        active.is_some_and(|active| active.cluster.broker(id).is_some())
    }

    /// Updates the controller's state with completed writes.
    pub(super) fn learn(&mut self, written: &[&Planned]) {
        if let Some(active) = &mut self.controller.active {
            for planned in written {
                active.cluster.lead(planned.stored.partition, &planned.stored.state);
            }
        }
    }

    /// Updates the controller's state with completed writes, and notifies the brokers.
    pub(super) fn tell(&mut self, cx: &mut Context<'_>, written: &[&Planned]) {
        self.learn(written);
        self.announce(cx, written);
    }

    /// Sends roles as written to the replicas, then metadata from the controller's current state to all brokers.
    pub(super) fn announce(&self, cx: &mut Context<'_>, written: &[&Planned]) {
        let Some(active) = self.controller.active.as_ref().filter(|_| !written.is_empty()) else {
            return;
        };
        for planned in written {
            for id in &planned.to {
                self.leader_and_isr(cx, *id, planned.stored.partition, &planned.stored.state);
            }
        }
        let known = written.iter().filter_map(|planned| {
            let partition = planned.stored.partition;
            Some((partition, active.cluster.partition(partition)?.clone()))
        });
        let states: Vec<_> = known.collect();
        let everybody = self.known_brokers();
        self.update_metadata(cx, &everybody, &states, MetadataReason::Change);
    }

    /// Sends a replica its role.
    pub(super) fn leader_and_isr(
        &self,
        cx: &mut Context<'_>,
        to: BrokerId,
        partition: Partition,
        state: &PartitionState,
    ) {
        if self.knows(to)
            && let Some(sender) = self.sender(cx, to)
        {
            let request = LeaderAndIsr {
                sender,
                partition,
                topic: self.topic_id(cx, partition),
                state: state.clone(),
                settings: self.settings(cx, partition),
            };
            cx.send(Node::Broker(to), Msg::LeaderAndIsr(request.into()));
        }
    }

    /// Sends the live brokers and partition states.
    pub(super) fn update_metadata(
        &self,
        cx: &mut Context<'_>,
        to: &[BrokerId],
        states: &[(Partition, PartitionState)],
        occasion: MetadataReason,
    ) {
        let brokers = self.known_brokers();
        // Kafka: `LeaderAndIsr.LeaderDuringDelete` marks these partitions.
        let mut deleted: Vec<TopicIndex> = states
            .iter()
            .filter(|(partition, _)| self.is_doomed(cx, *partition))
            .map(|(partition, _)| cx.config().placed(*partition).topic)
            .collect();
        deleted.dedup();
        let partitions: Vec<_> = states
            .iter()
            .filter(|(partition, _)| !self.is_doomed(cx, *partition))
            .map(|(partition, state)| {
                let (settings, topic) = (self.settings(cx, *partition), self.topic_id(cx, *partition));
                (*partition, state.clone(), settings, topic)
            })
            .collect();
        for id in to {
            if let Some(sender) = self.sender(cx, *id) {
                let request = UpdateMetadata {
                    sender,
                    brokers: brokers.clone(),
                    partitions: partitions.clone(),
                    deleted: deleted.clone(),
                    occasion,
                };
                cx.send(Node::Broker(*id), Msg::UpdateMetadata(request.into()));
            }
        }
    }

    /// Returns true if the partition's topic is being deleted. Kafka: `TopicDeletionManager.isTopicQueuedUpForDeletion`.
    pub(super) fn is_doomed(&self, cx: &Context<'_>, partition: Partition) -> bool {
        let topic = cx.config().placed(partition).topic;
        let active = self.controller.active.as_ref();
        active.is_some_and(|active| active.doomed.contains(&topic))
    }

    /// Notifies all brokers of a topic deletion.
    pub(super) fn tell_deleted(&self, cx: &mut Context<'_>, topic: TopicIndex) {
        let brokers = self.known_brokers();
        for id in &brokers {
            if let Some(sender) = self.sender(cx, *id) {
                let request = UpdateMetadata {
                    sender,
                    brokers: brokers.clone(),
                    partitions: Vec::new(),
                    deleted: [topic].into(),
                    occasion: MetadataReason::Change,
                };
                cx.send(Node::Broker(*id), Msg::UpdateMetadata(request.into()));
            }
        }
    }

    /// Stops a replica. If its topic is being deleted, the request applies to any leader epoch.
    pub(super) fn stop_replica(&self, cx: &mut Context<'_>, stop: &Stop) {
        let Some(active) = &self.controller.active else { return };
        let Some(sender) = self.sender(cx, stop.at).filter(|_| self.knows(stop.at)) else {
            return;
        };
        let known = active.cluster.partition(stop.partition);
        let epoch = known.map(|state| state.leader_epoch);
        let with_epoch = cx.config().rules(self.me).stop_replica_epoch().is_on() && !self.is_doomed(cx, stop.partition);
        let request = StopReplica {
            sender,
            partition: stop.partition,
            leader_epoch: epoch.filter(|_| with_epoch),
            fate: stop.fate,
        };
        cx.send(Node::Broker(stop.at), Msg::StopReplica(request));
    }

    fn sender(&self, cx: &Context<'_>, to: BrokerId) -> Option<Sender> {
        let active = self.controller.active.as_ref()?;
        let known = active.cluster.broker(to).map(|known| known.epoch);
        let with_epoch = cx.config().rules(self.me).control_broker_epoch().is_on();
        Some(Sender {
            controller: self.me,
            epoch: active.epoch,
            broker_epoch: known.filter(|_| with_epoch),
        })
    }

    fn topic_id(&self, cx: &Context<'_>, partition: Partition) -> TopicId {
        let topic = cx.config().placed(partition).topic;
        let active = self.controller.active.as_ref();
        active.map_or(TopicId(0), |active| active.cluster.topic_id(topic))
    }

    fn settings(&self, cx: &Context<'_>, partition: Partition) -> TopicSettings {
        let topic = cx.config().placed(partition).topic;
        let cluster: Option<&Cluster> = self.controller.active.as_ref().map(|active| &active.cluster);
        let known = cluster.and_then(|cluster| cluster.topic(topic)).copied();
        known.unwrap_or(TopicSettings::STOCK)
    }
}
