//! A replica's part in an unclean recovery: it reports the end of its log (KIP-966).

use super::PartitionSide;
use crate::Context;
use crate::message::Msg;
use crate::message::log_info::LogInfo;
use crate::state::replica::Role;
use crate::terms::ids::{LeaderEpoch, Node, Offset};

/// Handles `GetReplicaLogInfo`.
///
/// Differs from Kafka: the requests of an unclean recovery share the connection of a partition's ISR changes. In the
/// proposal they have their own. This can hide a run in which one overtakes the other.
pub(crate) fn on_log_info_request(at: PartitionSide<'_>, cx: &mut Context<'_>, asked_in: LeaderEpoch) {
    // Such a broker cannot be elected before its next registration, after which the controller asks again.
    let Some(registration) = at.cluster().broker(at.me).filter(|_| !at.replica.has_failed_log) else {
        return;
    };
    // Guess: a broker that has not created its replica yet reports an empty log.
    let has_replica = !matches!(at.replica.role, Role::Offline);
    let response = LogInfo {
        partition: at.partition,
        asked_in,
        broker_epoch: registration.epoch,
        last_epoch: at.log.batches().last().filter(|_| has_replica).map(|batch| batch.epoch),
        end: if has_replica { at.log.end() } else { Offset::ZERO },
    };
    cx.reply(Node::Controller, Msg::LogInfo(response));
}
