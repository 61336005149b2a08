//! The symptoms of a producer or consumer of the partition, alone and against the replica of one broker.

use std::cmp::Ordering;

use models::state::client::{Client, Work};
use models::terms::ids::{ClientId, Offset};

use super::state::{Age, Broker, State, Symptoms};

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfClient {
    /// A batch is not acknowledged yet.
    Sending,
    Retrying,
    SeveralInFlight,
    Polling,
    HasRead,
    /// It has been shown an end offset.
    HasEndOffset,
    /// The last record that it has read is from an earlier leader epoch.
    OldLastRecord(Age),
    NoLeader,
    OldLeader(Age),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum AtBroker {
    /// The client takes this broker for the leader.
    IsLeader,
    IsPreferredReplica,
    /// The client waits for its response.
    Awaited,
    /// The log has a record that the producer is still sending.
    HasRecord,
    /// The position of the consumer, or the end offset that it was shown, against the end of the log.
    PositionToEnd(Ordering),
    PositionToHighWatermark(Ordering),
    /// The log has another record at the offset that the consumer has read last.
    HasOtherRecord,
}

/// Returns no symptom for a client of another partition, or for an idle one that has read nothing.
pub fn of_client(state: &State<'_>, id: ClientId) -> Symptoms<OfClient> {
    let (client, mut found) = (state.client(id), Symptoms::new());
    match &client.work {
        Work::Producer { sending, .. } => {
            if let Some(sending) = sending.as_ref().filter(|sending| sending.partition == state.partition) {
                found.add(OfClient::Sending);
                found.add_if(sending.failures > 0 || sending.error.is_some(), OfClient::Retrying);
            }
        }
        Work::Consumer(consuming) if state.world.config().target(id) == state.partition => {
            found.add_if(consuming.busy, OfClient::Polling);
            found.add_if(consuming.position.0 > 0, OfClient::HasRead);
            found.add_if(consuming.end.0 > 0, OfClient::HasEndOffset);
            found.add_some(
                consuming.last.and_then(|(_, epoch)| state.age(epoch)),
                OfClient::OldLastRecord,
            );
        }
        Work::Sender(sender) => {
            let batches = || sender.batches().filter(|batch| batch.partition == state.partition);
            found.add_if(batches().next().is_some(), OfClient::Sending);
            found.add_if(batches().any(|batch| batch.error.is_some()), OfClient::Retrying);
            found.add_if(sender.in_flight().count() > 1, OfClient::SeveralInFlight);
        }
        Work::Consumer(_) | Work::Relay(_) | Work::Application(_) => {}
    }
    if !found.is_empty() {
        match client.leader {
            Some((_, epoch)) => found.add_some(state.age(epoch), OfClient::OldLeader),
            None => found.add(OfClient::NoLeader),
        }
    }
    found
}

pub fn at_broker(state: &State<'_>, client: &Client, broker: &Broker<'_>) -> Symptoms<AtBroker> {
    let Broker {
        id: broker, replica, ..
    } = *broker;
    let mut found = Symptoms::new();
    found.add_if(
        client.leader.is_some_and(|(leader, _)| leader == broker),
        AtBroker::IsLeader,
    );
    found.add_if(client.waits_for == Some(broker), AtBroker::Awaited);
    let Some((_, log)) = replica else {
        return found;
    };
    match &client.work {
        Work::Producer { sending, .. } => {
            let first = sending.as_ref().and_then(|sending| sending.records.first());
            found.add_if(
                first.is_some_and(|first| log.base_of(*first).is_some()),
                AtBroker::HasRecord,
            );
        }
        Work::Consumer(consuming) => {
            found.add_if(consuming.preferred == Some(broker), AtBroker::IsPreferredReplica);
            let last_offset = consuming.position.0.checked_sub(1).map(Offset);
            let (read, stored) = (
                consuming.last.and_then(|(record, _)| record),
                last_offset.and_then(|offset| log.at(offset)),
            );
            found.add_if(
                read.zip(stored).is_some_and(|(read, (stored, _))| read != stored),
                AtBroker::HasOtherRecord,
            );
            let position = consuming.position.max(consuming.end);
            found.add_order(position, log.end(), AtBroker::PositionToEnd);
            found.add_order(position, log.high_watermark(), AtBroker::PositionToHighWatermark);
        }
        Work::Sender(sender) => {
            found.add_if(
                sender.metadata.leaders.get(&state.partition) == Some(&broker),
                AtBroker::IsLeader,
            );
            found.add_if(sender.requests.contains_key(&broker), AtBroker::Awaited);
            found.add_if(
                sender.records().any(|record| log.base_of(record).is_some()),
                AtBroker::HasRecord,
            );
        }
        Work::Relay(_) | Work::Application(_) => {}
    }
    found
}
