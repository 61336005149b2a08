//! Extracts the client history from a replayed trace: what clients sent and received.

use models::fact::Fact;
use models::message::{Command, Msg};
use models::state::slots::Slot;
use models::terms::ids::{ClientId, Node, Offset, Partition, RecordId};
use models::terms::{Acks, Code};
use sim_core::Action;

use super::{ClientEvent, What};
use crate::narrate::{Names, ReplayedTrace, Step};

/// Returns the client history of a replayed trace, ordered by step.
pub fn history_of(replayed: &ReplayedTrace<'_>) -> Vec<ClientEvent> {
    let mut history: Vec<ClientEvent> = Vec::new();
    for step in replayed.steps() {
        history.extend(deleted(replayed, step));
        history.extend(purged(replayed, step));
        let told = told(replayed, step, &history);
        history.extend(told);
        let sent = step.sent().flat_map(|(queue, msg)| sent(queue, msg));
        history.extend(sent.map(|(client, partition, what)| event(replayed, step, client, partition, what)));
    }
    history
}

fn event(replayed: &ReplayedTrace<'_>, step: &Step, client: ClientId, partition: Partition, what: What) -> ClientEvent {
    ClientEvent {
        step: step.number,
        client: Names::new(replayed.config()).client(client).to_owned(),
        partition: replayed.config().partition_name(partition),
        what,
    }
}

/// Returns an event for each partition of a topic that an operator deletes in this step.
fn deleted<'t>(replayed: &'t ReplayedTrace<'_>, step: &'t Step) -> impl Iterator<Item = ClientEvent> + 't {
    let topic = match step.action {
        Action::Command(Node::Controller, Command::DeleteTopic(topic)) => Some(topic),
        Action::Command(..) | Action::Deliver(_) | Action::DeliverOverdue(_) => None,
        Action::Fire(..) | Action::Environment(_) => None,
    };
    let partitions = replayed.config().partitions.iter().zip(0..);
    let own = partitions.filter(move |(placed, _)| topic == Some(placed.topic));
    own.map(|(_, partition)| ClientEvent {
        step: step.number,
        client: "the operator".to_owned(),
        partition: replayed.config().partition_name(Partition(partition)),
        what: What::Deleted,
    })
}

/// Returns the record deletions of an operator in this step.
fn purged<'t>(replayed: &'t ReplayedTrace<'_>, step: &'t Step) -> impl Iterator<Item = ClientEvent> + 't {
    step.facts().filter_map(|(_, fact)| {
        let Fact::Purged { partition, below, .. } = fact else {
            return None;
        };
        Some(ClientEvent {
            step: step.number,
            client: "the operator".to_owned(),
            partition: replayed.config().partition_name(*partition),
            what: What::Purged { below: *below },
        })
    })
}

/// Returns the batches that a client sends with a message.
fn sent(queue: Slot, msg: &Msg) -> Vec<(ClientId, Partition, What)> {
    let Slot::Queue(Node::Client(client), ..) = queue else {
        return Vec::new();
    };
    let batches = msg.batches().into_iter();
    batches
        .map(|(partition, records, acks)| {
            (
                client,
                partition,
                What::Sent {
                    records: records.to_vec(),
                    acks,
                },
            )
        })
        .collect()
}

/// Returns the results that clients receive in this step.
fn told(replayed: &ReplayedTrace<'_>, step: &Step, history: &[ClientEvent]) -> Vec<ClientEvent> {
    let mut events = Vec::new();
    let read = match step.received() {
        Some((Node::Client(_), _, Msg::ReadAnswer { from, .. })) => Some(*from),
        Some(_) | None => None,
    };
    for (node, fact) in step.facts() {
        let Node::Client(client) = node else { continue };
        if let Some((partition, what)) = of_fact(fact, read) {
            events.push(event(replayed, step, client, partition, what));
        } else if let Fact::GaveUp { first, code, .. } = fact {
            let what = given_up(history, *first, *code);
            let is_it = |sent: &&ClientEvent| matches!(&sent.what, What::Sent { records, .. } if records[0] == *first);
            let own = event(replayed, step, client, replayed.config().target(client), what);
            let partition = history
                .iter()
                .rfind(is_it)
                .map_or(&own.partition, |sent| &sent.partition)
                .clone();
            events.push(ClientEvent { partition, ..own });
        }
    }
    events
}

/// Converts a client's fact to a partition and an event. Other facts are ignored.
fn of_fact(fact: &Fact, read: Option<Offset>) -> Option<(Partition, What)> {
    if let Fact::Acked {
        partition,
        base,
        records,
        ..
    } = fact
    {
        let (records, base) = (records.to_vec(), *base);
        return Some((*partition, What::Ok { records, base }));
    }
    if let Fact::StartedOver { partition, .. } = fact {
        return Some((*partition, What::Reset));
    }
    if let Fact::Delivered { partition, records, .. } = fact {
        let (from, records) = (read?, records.to_vec());
        return Some((*partition, What::Polled { from, records }));
    }
    None
}

/// Classifies a batch that the producer gave up. It is certainly not stored only if its single attempt was rejected
/// before any write.
fn given_up(history: &[ClientEvent], first: RecordId, code: Option<Code>) -> What {
    let attempts = history.iter().filter(|event| match &event.what {
        What::Sent { records, acks } => records.first() == Some(&first) && *acks != Acks::None,
        What::Ok { .. }
        | What::Failed { .. }
        | What::Unknown { .. }
        | What::Polled { .. }
        | What::Reset
        | What::Purged { .. }
        | What::Deleted => false,
    });
    let refused = code.filter(|code| {
        matches!(
            code,
            Code::NotLeaderOrFollower
                | Code::LeaderNotAvailable
                | Code::UnknownTopicOrPartition
                | Code::NotEnoughReplicas
        )
    });
    match (refused, attempts.count()) {
        (Some(code), 0 | 1) => What::Failed { first, code },
        (Some(_) | None, _) => What::Unknown { first },
    }
}
