//! Conditional writes: multi requests of a controller, and ISR updates by partition leaders.

use alloc::boxed::Box;
use alloc::vec::Vec;

use sim_core::Since;

use super::ZooKeeperSide;
use crate::Context;
use crate::config::TimeModel;
use crate::decisions::zk_election;
use crate::fact::Fact;
use crate::message::zookeeper::{Changed, Stored, Write, ZkResponse};
use crate::message::{AlterPartition, Altered, Msg};
use crate::metadata::{PartitionState, Record};
use crate::rules::IsrCasFailure;
use crate::terms::ids::{BrokerId, Brokers, ControllerEpoch, Node, Partition, PartitionEpoch, TopicIndex};
use crate::terms::{Choice, Code, Timer};

/// Applies the writes of a controller. Kafka: `KafkaZkClient.retryRequestsUntilConnected` with `checkOp` of `/controller_epoch`.
pub(super) fn multi(
    at: &mut ZooKeeperSide<'_>,
    cx: &mut Context<'_>,
    author: ControllerEpoch,
    check: Option<ControllerEpoch>,
    writes: &[Write],
) -> ZkResponse {
    if check.is_some_and(|expected| expected != at.tree.controller_epoch) {
        return ZkResponse::ControllerMoved;
    }
    cx.announce(Fact::WrittenBy {
        author,
        current: at.tree.controller_epoch,
    });
    let mut failed: Vec<Partition> = Vec::new();
    let changed = writes.iter().map(|write| match write {
        Write::Topic(topic, settings) => {
            at.tree.cluster.apply(&Record::Topic(*topic, *settings));
            Ok(PartitionEpoch::default())
        }
        Write::Assignment(partition, assignment) => {
            at.assigned(cx, *partition, assignment);
            Ok(PartitionEpoch::default())
        }
        Write::Delete(topic) => {
            if !at.tree.doomed.contains(topic) {
                // From here on replicas can be deleted, so the topic's records are no longer guaranteed.
                for partition in cx.config().partitions_of(*topic) {
                    if at.tree.cluster.partition(partition).is_some() {
                        cx.announce(Fact::Deleted(partition));
                    }
                }
                at.tree.doomed.push(*topic);
                at.tree.doomed.sort_unstable();
            }
            Ok(PartitionEpoch::default())
        }
        Write::NoTopic(topic) => {
            remove(at, cx, *topic);
            Ok(PartitionEpoch::default())
        }
        Write::Config(topic, settings) => {
            at.tree.cluster.apply(&Record::Topic(*topic, *settings));
            at.announce_config(cx, *topic, *settings);
            Ok(PartitionEpoch::default())
        }
        Write::State(stored) if failed.contains(&stored.partition) => Err(None),
        Write::State(stored) => {
            let result = store(at, cx, author, stored);
            if result.is_err() {
                failed.push(stored.partition);
            }
            result
        }
    });
    ZkResponse::Done(changed.collect())
}

/// Deletes all nodes of a topic.
fn remove(at: &mut ZooKeeperSide<'_>, cx: &mut Context<'_>, topic: TopicIndex) {
    at.tree.doomed.retain(|other| *other != topic);
    for partition in cx.config().partitions_of(topic) {
        at.tree.isr_changes.retain(|other| *other != partition);
    }
    at.tree.cluster.delete(cx.config(), topic);
}

/// Creates the state node of a partition, or updates it if the version matches.
fn store(at: &mut ZooKeeperSide<'_>, cx: &mut Context<'_>, author: ControllerEpoch, stored: &Stored) -> Changed {
    let index = usize::from(stored.partition.0);
    let version = stored.state.partition_epoch;
    let fits = match at.tree.cluster.partition(stored.partition) {
        Some(known) if !zk_election::is_new(known) => known.partition_epoch.next() == version,
        Some(_) | None => version == PartitionEpoch::default(),
    };
    // A controller neither elects a leader nor removes a replica if the state has a larger controller epoch than its own. Only a
    // rollback leaves such a state behind. Kafka: `ZkPartitionStateMachine.doElectLeaderForPartitions`, which checks before it writes.
    let is_foreign = cx.config().migration.is_some()
        && at.tree.written_by[index] > author
        && at
            .tree
            .cluster
            .partition(stored.partition)
            .is_some_and(|known| known.leader_epoch < stored.state.leader_epoch);
    if !fits || is_foreign {
        let known = at.tree.cluster.partition(stored.partition).cloned();
        let writer = at.tree.written_by[index];
        return Err(known.map(|known| Box::new((known, writer))));
    }
    at.tree.written_by[index] = author;
    at.decided(cx, stored.partition, &stored.state, stored.choice);
    Ok(version)
}

/// Handles an ISR update by a partition leader (before 2.7). Kafka: `ReplicationUtils.updateLeaderAndIsr`.
pub fn on_isr_write(mut at: ZooKeeperSide<'_>, cx: &mut Context<'_>, from: BrokerId, alter: &AlterPartition) {
    let result = write_isr(&mut at, cx, from, alter);
    let altered = Altered {
        partition: alter.partition,
        to: alter.id(),
        result,
    };
    cx.reply(Node::Broker(from), Msg::Altered(Box::new(altered)));
}

fn write_isr(
    at: &mut ZooKeeperSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    alter: &AlterPartition,
) -> Result<(Brokers, PartitionEpoch), Code> {
    let partition = alter.partition;
    if !at.tree.is_session(from, alter.broker_epoch) {
        return Err(Code::StaleBrokerEpoch);
    }
    let known = at.tree.cluster.partition(partition).cloned();
    let known = known.ok_or(Code::UnknownTopicOrPartition)?;
    if known.partition_epoch != alter.partition_epoch {
        // The response already includes the read that follows a failed write in Kafka.
        let still_leads = known.leader == Some(from) && known.leader_epoch == alter.leader_epoch;
        let is_written = still_leads && known.isr.iter().eq(alter.isr.iter().map(|(id, _)| id));
        return match cx.config().rules(from).isr_cas_failure() {
            // Kafka: `ReplicationUtils.checkLeaderAndIsrZkData`.
            IsrCasFailure::CheckData if is_written => Ok((known.isr, known.partition_epoch)),
            IsrCasFailure::Refresh if still_leads => Ok((known.isr, known.partition_epoch)),
            IsrCasFailure::Refresh | IsrCasFailure::CheckData | IsrCasFailure::RetrySame => {
                Err(Code::InvalidUpdateVersion)
            }
        };
    }
    let isr: Brokers = alter.isr.iter().map(|(id, _)| *id).collect();
    let state = PartitionState {
        isr: isr.clone(),
        partition_epoch: known.partition_epoch.next(),
        ..known
    };
    let version = state.partition_epoch;
    at.decided(cx, partition, &state, Choice::Clean);
    notify(at, cx, partition);
    Ok((isr, version))
}

/// Queues a change for the next ISR change notification. Kafka: `ReplicaManager.maybePropagateIsrChanges`.
///
/// Differs from Kafka: all leaders share one queue for their notifications of ISR changes. In Kafka, each leader has
/// its own queue and timer.
fn notify(at: &mut ZooKeeperSide<'_>, cx: &mut Context<'_>, partition: Partition) {
    if let Err(place) = at.tree.isr_changes.binary_search(&partition) {
        at.tree.isr_changes.insert(place, partition);
    }
    let armed = at.tree.timers.is_armed(Timer::IsrNotice);
    if !armed || cx.config().pace == TimeModel::Clock {
        cx.arm(&mut at.tree.timers, Timer::IsrNotice, Since::Now);
    }
}
