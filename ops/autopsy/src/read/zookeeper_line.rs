//! Parses the lines in which a controller or a leader with ZooKeeper logs the new state of a partition.

use models::metadata::{PartitionChange, Recovery};
use models::terms::ids::{BrokerId, Brokers};

use super::log_event::{Line, LogEvent, PartitionName};
use super::words::{after, broker, first_word, value, word};
use crate::record::Epochs;

/// Parses `orders-0 from OnlinePartition to OnlinePartition with state LeaderAndIsr(leader=1, leaderEpoch=2, ..)`.
pub(super) fn zookeeper_change(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let subject = PartitionName::Named(first_word(line.rest), None);
    if let Some(replicas) = after(line.rest, "with assigned replicas ") {
        let change = PartitionChange {
            replicas: Some(numbers(replicas)),
            ..PartitionChange::default()
        };
        return Some(vec![
            LogEvent::ZooKeeper,
            LogEvent::State(subject, Epochs::default(), Box::new(change)),
        ]);
    }
    let state = after(line.rest, "LeaderAndIsr(")?;
    let with_epochs = state.split("brokerId=").skip(1).filter_map(|member| broker(member, ""));
    let isr = after(state, " isr=List(").map_or_else(|| with_epochs.collect(), numbers);
    let epochs = Epochs {
        leader: value(state, "leaderEpoch=")?,
        partition: value(state, "partitionEpoch=").or_else(|| value(state, "zkVersion="))?,
    };
    let is_unclean = state.contains("=RECOVERING");
    Some(zookeeper_state(
        subject,
        epochs,
        broker(state, "leader="),
        isr,
        is_unclean,
    ))
}

/// Parses `Partition orders-0 state changed to (Leader:-1,ISR:1,LeaderEpoch:3,ZkVersion:3,..)`.
pub(super) fn zookeeper_removal(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let subject = PartitionName::Named(word(line.before, "] Partition ")?, None);
    let epochs = Epochs {
        leader: value(line.rest, "LeaderEpoch:")?,
        partition: value(line.rest, "ZkVersion:")?,
    };
    let isr = numbers(after(line.rest, "ISR:")?);
    Some(zookeeper_state(subject, epochs, broker(line.rest, ""), isr, false))
}

/// Parses `2,3,1  and version updated to 2`, or `[2,3,1] and zkVersion updated to [2]` of an old release.
pub(super) fn isr_update(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let partition = word(line.before, "[Partition ")?;
    let version = value(after(line.rest, "ersion updated to ")?.trim_start_matches('['), "")?;
    let isr = numbers(line.rest.trim_start_matches('['));
    Some(vec![LogEvent::IsrUpdated(partition, isr, version)])
}

fn zookeeper_state(
    subject: PartitionName<'_>,
    epochs: Epochs,
    leader: Option<BrokerId>,
    isr: Brokers,
    is_unclean: bool,
) -> Vec<LogEvent<'_>> {
    let change = PartitionChange {
        leader: Some(leader),
        isr: Some(isr),
        elr: Some(Brokers::new()),
        recovery: is_unclean.then_some(Recovery::Recovering),
        ..PartitionChange::default()
    };
    vec![LogEvent::ZooKeeper, LogEvent::State(subject, epochs, Box::new(change))]
}

/// Parses the numbers with commas at the start of a text.
fn numbers(text: &str) -> Brokers {
    text.split(',').map_while(|number| broker(number, "")).collect()
}
