//! Role changes of a replica in a migrating cluster. Kafka: `ReplicaManager.becomeLeaderOrFollower`, `LogManager.findStrayReplicas`.

use super::broker::admitted;
use super::sides::ModeSide;
use crate::Context;
use crate::message::zk_control::{Fate, LeaderAndIsr, Sender, StopReplica};
use crate::replication::{self, OrderedSide, StoppingSide};
use crate::state::replica::Role;
use crate::terms::ids::TopicId;
use crate::terms::migration::Mode;

/// Applies the metadata log to a partition, which only a KRaft broker does.
pub(crate) fn on_publish(at: ModeSide<'_>, cx: &mut Context<'_>) {
    if at.broker.mode == Mode::Kraft {
        replication::on_publish(at.ordered().side(), cx);
    }
}

/// Applies a record of the metadata log to its partition, which only a KRaft broker does.
pub(crate) fn on_publish_change(at: ModeSide<'_>, cx: &mut Context<'_>) {
    if at.broker.mode == Mode::Kraft {
        let at = StoppingSide {
            me: at.me,
            partition: at.partition,
            life: at.life,
            image: at.image,
            replica: at.replica,
            log: at.log,
        };
        replication::on_publish_change(at, cx);
    }
}

/// Handles a `LeaderAndIsr` request of either controller.
pub(crate) fn on_leader_and_isr(at: ModeSide<'_>, cx: &mut Context<'_>, request: &LeaderAndIsr) {
    let Some(sender) = admitted(cx.config(), at.broker, request.sender) else {
        return;
    };
    let is_refused = if at.log.topic() == request.topic {
        // Kafka: `Partition.makeLeader` and `makeFollower`. After a rollback, the version of a state node can be below the partition
        // epoch that the broker has from KRaft.
        request.state.partition_epoch < at.replica.partition_epoch
    } else {
        // `INCONSISTENT_TOPIC_ID`. Unlike the ZooKeeper controller, KRaft frees the name of a topic before its replicas are deleted.
        at.has_log() && cx.config().is_migration_controller(sender.controller)
    };
    if !is_refused {
        replication::on_leader_and_isr(
            at.ordered(),
            cx,
            &LeaderAndIsr {
                sender,
                ..request.clone()
            },
        );
    }
}

/// Handles a `StopReplica` request of either controller.
pub(crate) fn on_stop_replica(at: ModeSide<'_>, cx: &mut Context<'_>, request: &StopReplica) {
    if let Some(sender) = admitted(cx.config(), at.broker, request.sender) {
        replication::on_stop_replica(at.ordered(), cx, &StopReplica { sender, ..*request });
    }
}

/// Sets a log aside unless a full request names it with its topic id.
///
/// Differs from Kafka: a hybrid broker deletes a stray log, and an empty one does not block a new topic after a restart. Kafka
/// renames the folder to `-stray`, where an operator can find the records.
pub(crate) fn on_full_request(at: ModeSide<'_>, cx: &mut Context<'_>, sender: Sender, named: Option<TopicId>) {
    if at.has_log() && named != Some(at.log.topic()) && cx.config().rules(at.me).migration_strays().is_on() {
        let request = StopReplica {
            sender,
            partition: at.partition,
            leader_epoch: None,
            fate: Fate::Deleted,
        };
        on_stop_replica(at, cx, &request);
    }
}

impl<'a> ModeSide<'a> {
    fn has_log(&self) -> bool {
        !self.log.is_blank() || self.replica.role != Role::Offline
    }

    fn ordered(self) -> OrderedSide<'a> {
        OrderedSide {
            me: self.me,
            partition: self.partition,
            life: self.life,
            image: self.image,
            allegiance: self.allegiance,
            replica: self.replica,
            log: self.log,
        }
    }
}
