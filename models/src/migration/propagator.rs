//! The requests of a KRaft controller to hybrid brokers. Kafka: `MigrationPropagator`.

use alloc::boxed::Box;
use alloc::vec::Vec;

use super::zk_writer::topics;
use crate::Context;
use crate::message::Msg;
use crate::message::migration::MigrationMsg;
use crate::message::zk_control::{Fate, LeaderAndIsr, MetadataReason, Sender, StopReplica, UpdateMetadata};
use crate::metadata::{Cluster, PartitionState};
use crate::state::migration::MetadataImage;
use crate::terms::TopicSettings;
use crate::terms::ids::{BrokerId, ControllerEpoch, Node, Partition, TopicId, TopicIndex};

/// Sends the whole image to all hybrid brokers. Kafka: `sendRPCsToBrokersFromMetadataImage`.
pub(super) fn send_image(cx: &mut Context<'_>, epoch: ControllerEpoch, image: &MetadataImage) {
    let cluster = &image.cluster;
    let all: Vec<_> = cluster.partitions().collect();
    let absent: Vec<_> = topics(cx.config())
        .filter(|topic| cluster.topic(*topic).is_none())
        .collect();
    for to in receivers(image) {
        let channel = Channel::new(cx, epoch, cluster, to);
        channel.update_metadata(cx, &all, &absent, MetadataReason::Beginning);
        // A broker without any replica gets no `LeaderAndIsr` request, and so keeps its stray logs.
        if all.iter().any(|(_, state)| state.replicas.contains(&to)) {
            channel.name_replicas(cx);
            channel.leader_and_isr(cx, &all);
        }
    }
}

/// Sends the changes of one batch. Kafka: `sendRPCsToBrokersFromMetadataDelta`.
pub(super) fn send_delta(cx: &mut Context<'_>, epoch: ControllerEpoch, before: &MetadataImage, after: &MetadataImage) {
    for id in receivers(before).filter(|id| receivers(after).all(|other| other != *id)) {
        cx.send(Node::Broker(id), Msg::CloseChannel);
    }
    let old = &before.cluster;
    let new = &after.cluster;
    let all: Vec<_> = new.partitions().collect();
    let changed: Vec<_> = new
        .partitions()
        .filter(|(partition, state)| old.partition(*partition) != Some(state))
        .collect();
    let is_deleted = |topic: &TopicIndex| old.topic(*topic).is_some() && new.topic(*topic).is_none();
    let deleted: Vec<_> = topics(cx.config()).filter(is_deleted).collect();
    for to in receivers(after) {
        let channel = Channel::new(cx, epoch, new, to);
        if old.broker(to) != new.broker(to) {
            // The broker gets all its partitions, but not in a request of type `FULL`.
            channel.update_metadata(cx, &all, &[], MetadataReason::Beginning);
            channel.leader_and_isr(cx, &all);
        } else if !changed.is_empty() || !deleted.is_empty() || old.brokers() != new.brokers() {
            channel.leader_and_isr(cx, &changed);
            channel.update_metadata(cx, &changed, &deleted, MetadataReason::Change);
        }
        channel.stop_removed_replicas(cx, old);
    }
}

/// Returns the brokers to which the controller has a channel. Requests to fenced brokers are dropped. Kafka: `calculateBrokerChanges`.
fn receivers(image: &MetadataImage) -> impl Iterator<Item = BrokerId> + '_ {
    image.hybrid.iter().copied().filter(|id| image.cluster.is_live(*id))
}

/// Builds the requests to one broker.
struct Channel<'a> {
    to: BrokerId,
    sender: Sender,
    cluster: &'a Cluster,
}

impl<'a> Channel<'a> {
    fn new(cx: &Context<'_>, epoch: ControllerEpoch, cluster: &'a Cluster, to: BrokerId) -> Self {
        let sender = Sender {
            controller: cx.config().migration().controller,
            epoch,
            broker_epoch: cluster.broker(to).map(|known| known.epoch),
        };
        Self { to, sender, cluster }
    }

    fn topic_of(&self, cx: &Context<'_>, partition: Partition) -> (TopicSettings, TopicId) {
        let topic = cx.config().placed(partition).topic;
        let settings = self.cluster.topic(topic).expect("the topic of a partition exists");
        (*settings, self.cluster.topic_id(topic))
    }

    fn update_metadata(
        &self,
        cx: &mut Context<'_>,
        states: &[(Partition, &PartitionState)],
        deleted: &[TopicIndex],
        occasion: MetadataReason,
    ) {
        let partitions = states.iter().map(|&(partition, state)| {
            let (settings, topic) = self.topic_of(cx, partition);
            (partition, state.clone(), settings, topic)
        });
        let request = UpdateMetadata {
            sender: self.sender,
            // Kafka: `MigrationControllerChannelContext.liveOrShuttingDownBrokers` includes fenced brokers.
            brokers: self.cluster.brokers().iter().map(|(id, _)| *id).collect(),
            partitions: partitions.collect(),
            deleted: deleted.to_vec(),
            occasion,
        };
        cx.send(Node::Broker(self.to), Msg::UpdateMetadata(request.into()));
    }

    fn leader_and_isr(&self, cx: &mut Context<'_>, states: &[(Partition, &PartitionState)]) {
        for &(partition, state) in states.iter().filter(|(_, state)| state.replicas.contains(&self.to)) {
            let (settings, topic) = self.topic_of(cx, partition);
            let request = LeaderAndIsr {
                sender: self.sender,
                partition,
                topic,
                state: state.clone(),
                settings,
            };
            cx.send(Node::Broker(self.to), Msg::LeaderAndIsr(request.into()));
        }
    }

    /// Sends what a full request says about each log that the broker may have.
    fn name_replicas(&self, cx: &mut Context<'_>) {
        for partition in cx.config().hosted(self.to) {
            let assigned = self
                .cluster
                .partition(partition)
                .filter(|state| state.replicas.contains(&self.to));
            let named = assigned.map(|_| self.topic_of(cx, partition).1);
            // An assigned replica of the first topic of its name cannot be stray.
            if named != Some(TopicId(0)) {
                let request = MigrationMsg::Full(self.sender, partition, named);
                cx.send(Node::Broker(self.to), Msg::Migration(Box::new(request)));
            }
        }
    }

    fn stop_removed_replicas(&self, cx: &mut Context<'_>, before: &Cluster) {
        for (partition, _) in before
            .partitions()
            .filter(|(_, state)| state.replicas.contains(&self.to))
        {
            let now = self.cluster.partition(partition);
            let fate = match now {
                Some(state) if state.replicas.contains(&self.to) => continue,
                Some(_) if !cx.config().controller_rules().migration_deletes_replica().is_on() => Fate::Kept,
                Some(_) | None => Fate::Deleted,
            };
            let request = StopReplica {
                sender: self.sender,
                partition,
                leader_epoch: now.map(|state| state.leader_epoch),
                fate,
            };
            cx.send(Node::Broker(self.to), Msg::StopReplica(request));
        }
    }
}
