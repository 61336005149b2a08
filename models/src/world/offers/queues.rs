//! Deliveries from queues, with the steps that follow a message, and the faults of connections.

use sim_core::{Action, Arrival, Broken, Input, Offer, Op, Queue};

use super::broker::end;
use super::parts::{Offers, environment, to_keepers};
use super::{hosting, raft_host, senders, zookeeper};
use crate::Kafka;
use crate::config::{Config, Pace};
use crate::message::{Msg, Standing};
use crate::metadata::{BrokerState, Record};
use crate::state::Slot;
use crate::terms::{BrokerId, End, Event, Fault, Lane, Local, Mark, Node, Partition};

/// Deliveries from a queue, including disconnects and overdue messages, and the faults of its connection.
pub(super) fn of_queue(
    config: &Config,
    (from, to, lane): (Node, Node, Lane),
    queue: &Queue<Msg>,
    out: &mut Offers<'_>,
) {
    let slot = Slot::Queue(from, to, lane);
    if queue.is_bounced() || queue.head().is_some() {
        out.add(Action::Deliver(slot), None, |_| {
            hosting::followed(config, arrival(config, (from, to, lane), queue))
        });
    }
    if let Some(msg) = queue.overdue() {
        let received = Input::Received {
            from,
            msg: msg.clone(),
            arrival: Arrival::Overdue,
        };
        let overdue = Offer::new(Action::DeliverOverdue(slot)).op(slot, Op::PopOverdue);
        let overdue = senders::with_batches(overdue.step(to, received), (from, to), msg, Arrival::Overdue);
        out.push(hosting::followed(config, overdue));
    }
    if queue.is_empty() || lane == Lane::Metadata {
        if let Node::Broker(id) = to
            && queue.len() > 1
            && !queue.is_held()
        {
            out.add(Action::Environment(Event::Merge(id)), None, |offer| {
                merged(config, slot, (from, id), queue.messages(), offer)
            });
        }
        return;
    }
    // Differs from Kafka: a broker's connection to itself never breaks.
    if from != to || !lane.is_of_transactions() {
        of_connection(config, (from, to, lane), queue, out);
    }
}

/// The faults of a connection with a message in flight.
fn of_connection(config: &Config, (from, to, lane): (Node, Node, Lane), queue: &Queue<Msg>, out: &mut Offers<'_>) {
    let slot = Slot::Queue(from, to, lane);
    if config.has_quorum() && (from == to || to == Node::Controller || lane == Lane::Answer) {
        // Messages within a process never get lost. Responses share the faults of their requests' connection.
        return;
    }
    if [from, to].iter().any(|node| matches!(node, Node::Server(_))) {
        return zookeeper::of_connection(config, (from, to, lane), out);
    }
    if config.ensemble.is_some() && [from, to].contains(&Node::ZooKeeper) {
        // This is the connection to the ZooKeeper client in the broker's own process.
        return;
    }
    if lane == Lane::Ask {
        return raft_host::of_connection(config, (from, to, lane), out);
    }
    if lane == Lane::Channel {
        // The sender retries until the receiver accepts the request. A disconnect can only duplicate it.
        let twice = environment(Event::Late(from, to, lane)).spending(Fault::Late);
        return out.push(twice.op(slot, Op::Repeat));
    }
    let back = Slot::Queue(to, from, lane);
    // The final message of a process arrives over its own connection, which is separate from that of the next process.
    let ended = queue.messages().last().is_some_and(Msg::is_farewell);
    let reset = Action::Environment(Event::Reset(from, to, lane));
    out.add(reset, Some(Fault::Reset), |offer| {
        offer
            .op(slot, if ended { Op::Break } else { Op::Reset })
            .op(back, Op::Reset)
    });
    // ZooKeeper handles the requests of a session in order, regardless of the connection. So does its client with the
    // responses.
    if [from, to].contains(&Node::ZooKeeper) {
        return;
    }
    // Only a request can be handled after its connection has closed. Responses from a closed connection are dropped.
    if queue.messages().first().is_some_and(Msg::is_request) && !queue.is_busy() {
        let late = Action::Environment(Event::Late(from, to, lane));
        out.add(late, Some(Fault::Late), |offer| {
            offer.op(slot, Op::Outlive).op(slot, Op::Reset).op(back, Op::Reset)
        });
    }
}

/// The next arrival from a queue: a refused connection at the sender, or a disconnect or the first message at the
/// receiver.
fn arrival(config: &Config, (from, to, lane): (Node, Node, Lane), queue: &Queue<Msg>) -> Offer<Kafka> {
    let slot = Slot::Queue(from, to, lane);
    if queue.is_bounced() {
        let refused = Input::Disconnected(slot);
        let offer = Offer::new(Action::Deliver(slot))
            .op(slot, Op::Learn)
            .step(from, refused);
        return match (from, to) {
            (Node::Broker(id), Node::Voter(_)) => raft_host::refused(config, offer, id),
            _ => hosting::disconnected(config, offer, from, slot),
        };
    }
    match queue.head().expect("the queue has an arrival") {
        Err(Broken) => {
            let back = match lane {
                Lane::Answer => Lane::Ask,
                lane => lane,
            };
            let broken = Offer::new(Action::Deliver(slot))
                .op(slot, Op::Acknowledge)
                .op(Slot::Queue(to, from, back), Op::Open)
                .step(to, Input::Disconnected(slot));
            let broken = match from {
                Node::ZooKeeper if config.ensemble.is_some() => broken.step(to, Input::Local(Local::LossNoticed(lane))),
                _ => hosting::disconnected(config, broken, to, slot),
            };
            match from {
                Node::ZooKeeper if lane == Lane::Session => broken.step(to, Input::Local(Local::Reconnected)),
                Node::ZooKeeper | Node::Controller | Node::Broker(_) => broken,
                Node::Client(_) | Node::Voter(_) | Node::Server(_) => broken,
            }
        }
        Ok(msg) => delivery(config, slot, from, to, msg),
    }
}

fn delivery(config: &Config, slot: Slot, from: Node, to: Node, msg: &Msg) -> Offer<Kafka> {
    let received = Input::Received {
        from,
        msg: msg.clone(),
        arrival: Arrival::InOrder,
    };
    if let (Node::Broker(_), Node::Controller, true) = (from, to, config.has_quorum()) {
        // The broker's own process routes the request to the active controller.
        let roster = config.roster();
        let process = roster
            .member(from)
            .map_or_else(|| roster.process(from)[1], |member| roster.node(member));
        return Offer::new(Action::Deliver(slot))
            .op(slot, Op::Pop)
            .step(process, received);
    }
    let mut offer = Offer::new(Action::Deliver(slot)).op(slot, Op::Pop).step(to, received);
    if let (Node::Broker(id), Msg::Snapshot(_)) = (to, msg) {
        publish(&mut offer, id, config.hosted(id));
    } else if let (Node::Broker(id), Msg::Metadata(records)) = (to, msg) {
        offer = note_departures(config, offer, id, records);
        publish(&mut offer, id, concerned(config, id, records));
    } else if let (Node::Broker(id), Msg::HeartbeatAnswer(_, Standing::ShutDownNow)) = (to, msg) {
        offer = end(config, offer, id, End::Clean);
    } else if let (Node::Broker(id), Msg::ZkAnswer(answer)) = (to, msg) {
        offer = zookeeper::answered(config, offer, id, answer);
    } else if let (Node::Broker(id), Msg::UpdateMetadata(request)) = (to, msg) {
        offer = zookeeper::told(config, offer, id, request);
    } else if let Msg::Request(_) = msg {
        offer = senders::with_batches(offer, (from, to), msg, Arrival::InOrder);
    } else if config.has_quorum() {
        offer = raft_host::besides(config, offer, to, msg);
    }
    offer
}

/// Delivers all metadata batches in flight at once, without the intermediate states. Kafka: `MetadataLoader`.
fn merged(
    config: &Config,
    slot: Slot,
    (from, id): (Node, BrokerId),
    messages: &[Msg],
    mut offer: Offer<Kafka>,
) -> Offer<Kafka> {
    for msg in messages {
        let received = Input::Received {
            from,
            msg: msg.clone(),
            arrival: Arrival::InOrder,
        };
        offer = offer.op(slot, Op::Pop).step(Node::Broker(id), received);
        if let Msg::Metadata(records) = msg {
            offer = note_departures(config, offer, id, records);
        }
    }
    publish(&mut offer, id, config.hosted(id));
    hosting::followed(config, offer)
}

/// With a clock: records which shutdowns of other brokers this broker has applied. Its next heartbeat reports it to the
/// controller.
fn note_departures(config: &Config, offer: Offer<Kafka>, id: BrokerId, records: &[Record]) -> Offer<Kafka> {
    if config.pace == Pace::Free {
        return offer;
    }
    let leaving = records.iter().filter_map(|record| match record {
        Record::Broker(other, known) if known.state == BrokerState::ShuttingDown && *other != id => Some(*other),
        Record::Broker(..) | Record::Topic(..) | Record::Partition(..) | Record::Placed(..) => None,
        Record::NoTopic(_) | Record::NoPartition(_) => None,
    });
    leaving.fold(offer, |offer, leaving| {
        to_keepers(config, offer, Mark::Applied(id, leaving))
    })
}

/// Partitions of a broker that these records may affect. A change of a broker's state affects all of them.
fn concerned<'c>(config: &'c Config, id: BrokerId, records: &'c [Record]) -> impl Iterator<Item = Partition> + 'c {
    config.hosted(id).filter(move |partition| {
        records.iter().any(|record| match record {
            // Kafka: `ReplicaManager.applyDelta` gets only the topics that have changed.
            Record::Topic(topic, ..) if config.pace == Pace::Clock => config.placed(*partition).topic == *topic,
            Record::Broker(..) | Record::Topic(..) | Record::NoTopic(_) => true,
            Record::Partition(other, _) | Record::Placed(other, _) | Record::NoPartition(other) => other == partition,
        })
    })
}

fn publish(offer: &mut Offer<Kafka>, id: BrokerId, partitions: impl Iterator<Item = Partition>) {
    for partition in partitions {
        offer
            .steps
            .push((Node::Broker(id), Input::Local(Local::Publish(partition))));
    }
}
