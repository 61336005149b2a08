//! Dispatches the inputs of coordinators, of leaders with numbered batches, and of applications.

use sim_core::Input;

use super::unhandled::{Nothing, unexpected};
use crate::broker::ImageSide;
use crate::client::ClientSide;
use crate::config::Config;
use crate::hosting::leader::{self, PurgatorySide};
use crate::hosting::unloading::{self, UnloadSide};
use crate::hosting::{self, CoordinatorSide, offsets};
use crate::message::Msg;
use crate::message::coordination::{Call, Marking, Verification};
use crate::replication::{self, PartitionSide};
use crate::state::client::Work;
use crate::state::slots::Slot;
use crate::terms::ids::{BrokerId, Node};
use crate::terms::{Lane, Local, Timer};
use crate::{Kafka, Stage, application};

/// Dispatches an input that only worlds with coordination have. Returns false for all others.
pub(super) fn step(config: &Config, node: Node, input: &Input<Kafka>, stage: &mut Stage<'_>) -> bool {
    let coordination = config.coordination();
    match (node, input) {
        (Node::Client(me), _) if coordination.members.contains_key(&me) || coordination.producers.contains_key(&me) => {
            stage.run::<ClientSide>((me,), |at, cx| match &mut at.client.work {
                Work::Application(own) => application::on_input(own, cx, me, input),
                other => panic!("client {me} is an application, but has {other:?}"),
            });
        }
        (
            Node::Broker(me),
            Input::Received {
                from,
                msg: Msg::Call(call),
                ..
            },
        ) => called(config, me, *from, call, stage),
        (Node::Broker(me), Input::Fired(Timer::Coordinator(partition, timer))) => {
            stage.run::<CoordinatorSide>((me, *partition), |at, cx| hosting::on_timer(at, cx, *timer));
        }
        // The later steps of the action handle it.
        (Node::Broker(_), Input::Disconnected(Slot::Queue(_, _, Lane::Markers | Lane::Verification))) => {
            stage.run::<Nothing>((), |_, _| {});
        }
        (Node::Broker(me), Input::Local(what)) => return local(config, me, *what, stage),
        _ => return false,
    }
    true
}

fn called(config: &Config, me: BrokerId, from: Node, call: &Call, stage: &mut Stage<'_>) {
    let coordination = config.coordination();
    let home = match (from, call) {
        (_, Call::Group(group, ..) | Call::CommitInTransaction(group, ..)) => coordination.group(*group).home,
        (_, Call::Verified(question, _)) if coordination.is_home(question.partition) => question.partition,
        (Node::Broker(peer), Call::Mark(marking)) if coordination.is_home(marking.partition) => {
            let key = (me, marking.partition);
            return stage.run::<CoordinatorSide>(key, |at, cx| offsets::on_marker(at, cx, peer, *marking));
        }
        (
            _,
            Call::Transaction(id, ..) | Call::Verify(Verification { id, .. }) | Call::Marked(Marking { id, .. }, _),
        ) => coordination.transaction(*id).home,
        (Node::Client(client), Call::Produce(partition, record, stamp)) if stamp.transactional => {
            return stage.run::<PurgatorySide>((me, *partition), |at, cx| {
                leader::on_batch(at, cx, client, *record, *stamp);
            });
        }
        (Node::Client(client), Call::Produce(partition, record, stamp)) => {
            return stage.run::<PartitionSide>((me, *partition), |mut at, cx| {
                replication::on_idempotent_produce(&mut at, cx, client, *record, *stamp);
            });
        }
        (Node::Broker(peer), Call::Verified(batch, result)) => {
            return stage.run::<PurgatorySide>((me, batch.partition), |at, cx| {
                leader::on_verified(at, cx, peer, *batch, *result);
            });
        }
        (Node::Broker(peer), Call::Mark(marking)) => {
            let key = (me, marking.partition);
            return stage.run::<PurgatorySide>(key, |at, cx| leader::on_marker(at, cx, peer, *marking));
        }
        (_, Call::Produce(..) | Call::Verified(..) | Call::Mark(_)) => return unexpected(from, call),
        (_, Call::GroupResponse(..) | Call::TransactionResponse(..)) => return unexpected(from, call),
    };
    stage.run::<CoordinatorSide>((me, home), |at, cx| hosting::on_call(at, cx, from, call));
}

fn local(config: &Config, me: BrokerId, what: Local, stage: &mut Stage<'_>) -> bool {
    let is_home = |partition| config.coordination().is_home(partition);
    let has_offsets = |partition| is_home(partition) && config.coordination().has_transactions(partition);
    match what {
        Local::Unanswered(partition, peer) if has_offsets(partition) => {
            stage.run::<CoordinatorSide>((me, partition), |at, cx| offsets::on_request_failed(at, cx, peer));
        }
        Local::Abandoned(partition, peer) if has_offsets(partition) => {
            stage.run::<CoordinatorSide>((me, partition), |at, _| offsets::on_abandoned(at, peer));
        }
        Local::StorageFailed(partition, peer) => {
            stage.run::<CoordinatorSide>((me, partition), |at, cx| hosting::on_storage_failed(at, cx, peer));
        }
        Local::Lookup(client, partition) => {
            stage.run::<ImageSide>((me,), |at, cx| application::on_leader_lookup(at, cx, client, partition));
        }
        Local::Follow(partition) if unloading::reads_zookeeper(config, partition) => {
            stage.run::<UnloadSide>((me, partition), unloading::on_replica_changed);
        }
        Local::Follow(partition) if is_home(partition) => {
            stage.run::<CoordinatorSide>((me, partition), hosting::on_replica_changed);
        }
        Local::Follow(partition) => stage.run::<PurgatorySide>((me, partition), leader::on_replica_changed),
        Local::Unanswered(partition, peer) if is_home(partition) => {
            stage.run::<CoordinatorSide>((me, partition), |at, _| hosting::on_request_failed(at, peer));
        }
        Local::Unanswered(partition, peer) => {
            stage.run::<PurgatorySide>((me, partition), |at, cx| leader::on_request_failed(at, cx, peer));
        }
        Local::Abandoned(partition, peer) => {
            stage.run::<PurgatorySide>((me, partition), |at, _| leader::on_abandoned(at, peer));
        }
        _ => return false,
    }
    true
}
