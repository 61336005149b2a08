//! Deliveries from queues, with the steps that follow a message, and the faults of connections.

use sim_core::{Action, Arrival, Input, Offer, Op, Queue, SmallVec};

use super::broker::end;
use super::parts::{Offers, to_keepers};
use super::{disks, hosting, raft_host, senders, zookeeper};
use crate::Kafka;
use crate::config::{Config, TimeModel};
use crate::message::{Msg, Standing};
use crate::metadata::{BrokerState, DirectoryRecord, Record};
use crate::state::slots::Slot;
use crate::terms::faults::Fault;
use crate::terms::ids::{BrokerId, Node, Partition};
use crate::terms::{End, Event, Lane, Local, Mark};

/// Deliveries from a queue, including disconnects and overdue messages, and the faults of its connection.
#[inline]
pub(super) fn of_queue(config: &Config, lane: (Node, Node, Lane), queue: &Queue<Msg>, out: &mut Offers<'_>) {
    if !queue.is_idle() {
        of_busy_queue(config, lane, queue, out);
    }
}

#[inline(never)]
fn of_busy_queue(config: &Config, (from, to, lane): (Node, Node, Lane), queue: &Queue<Msg>, out: &mut Offers<'_>) {
    let slot = Slot::Queue(from, to, lane);
    if queue.is_bounced() || queue.head().is_some() {
        out.add_in_place(Action::Deliver(slot), None, |offer| {
            match queue.head() {
                Some(Ok(msg)) if !queue.is_bounced() => deliver(config, (from, to, lane), msg, offer),
                Some(_) | None => *offer = failure(config, (from, to, lane), queue),
            }
            // A broker repeats the report of a directory whose connection has failed.
            if let Lane::Alter(partition) = lane
                && let Some(&(Node::Broker(id), Input::Disconnected(_))) = offer.steps.first()
            {
                disks::place(config, offer, id, partition);
            }
            hosting::follow(config, offer);
        });
    }
    if let Some(msg) = queue.overdue() {
        out.add(Action::DeliverOverdue(slot), None, |offer| {
            let received = Input::Received {
                from,
                msg: msg.clone(),
                arrival: Arrival::Overdue,
            };
            let overdue = offer.op(slot, Op::PopOverdue).step(to, received);
            hosting::followed(
                config,
                senders::with_batches(overdue, (from, to), msg, Arrival::Overdue),
            )
        });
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
    // Differs from Kafka: in a search, a broker's connection to itself for transactions never breaks. In Kafka it can
    // break like any other.
    let can_break = out.takes(Fault::Reset) || out.takes(Fault::Late);
    if can_break && (from != to || !lane.is_of_transactions()) {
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
        let twice = Action::Environment(Event::Late(from, to, lane));
        return out.add(twice, Some(Fault::Late), |offer| offer.op(slot, Op::Repeat));
    }
    let back = Slot::Queue(to, from, lane);
    let reset = Action::Environment(Event::Reset(from, to, lane));
    out.add(reset, Some(Fault::Reset), |offer| {
        // The final message of a process arrives over its own connection, which is separate from that of the next process.
        let ended = queue.messages().last().is_some_and(Msg::is_farewell);
        offer
            .op(slot, if ended { Op::Break } else { Op::Reset })
            .op(back, Op::Reset)
    });
    // ZooKeeper handles the requests of a session in order, regardless of the connection. So does its client with the
    // responses.
    if from == Node::ZooKeeper || to == Node::ZooKeeper {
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

/// The arrival of a refused connection at the sender, or else of a disconnect at the receiver.
fn failure(config: &Config, (from, to, lane): (Node, Node, Lane), queue: &Queue<Msg>) -> Offer<Kafka> {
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

/// Adds the effects of the arrival of a message to an offer.
fn deliver(config: &Config, (from, to, lane): (Node, Node, Lane), msg: &Msg, offer: &mut Offer<Kafka>) {
    let received = Input::Received {
        from,
        msg: msg.clone(),
        arrival: Arrival::InOrder,
    };
    offer.ops.push((Slot::Queue(from, to, lane), Op::Pop));
    if let (Node::Broker(_), Node::Controller, true) = (from, to, config.has_quorum()) {
        // The broker's own process routes the request to the active controller.
        let roster = config.roster();
        let process = roster
            .member(from)
            .map_or_else(|| roster.process(from)[1], |member| roster.node(member));
        return offer.steps.push((process, received));
    }
    offer.steps.push((to, received));
    if let (Node::Broker(id), Msg::Snapshot(_)) = (to, msg) {
        publish(config, offer, id, config.hosted(id), core::slice::from_ref(msg));
    } else if let (Node::Broker(id), Msg::Metadata(records)) = (to, msg) {
        note_departures(config, offer, id, records);
        let affected = affected_partitions(config, id, records);
        publish(config, offer, id, affected.into_iter(), core::slice::from_ref(msg));
    } else if let (Node::Broker(id), Msg::HeartbeatAnswer(_, Standing::ShutDownNow)) = (to, msg) {
        offer.change(|offer| end(config, offer, id, End::Clean));
    } else if let (Node::Broker(id), Msg::ZkAnswer(answer)) = (to, msg) {
        offer.change(|offer| zookeeper::answered(config, offer, id, answer));
    } else if let (Node::Broker(id), Msg::UpdateMetadata(request)) = (to, msg) {
        offer.change(|offer| zookeeper::told(config, offer, id, request));
    } else if let (Node::Broker(id), Msg::LeaderAndIsr(request)) = (to, msg) {
        disks::place(config, offer, id, request.partition);
    } else if let (Node::Broker(id), Msg::StopReplica(request)) = (to, msg) {
        disks::place(config, offer, id, request.partition);
    } else if let (Node::Broker(id), Msg::NotController(Some(partition)), true) =
        (to, msg, config.disks.directories > 1)
    {
        raft_host::besides(config, offer, to, msg);
        disks::place(config, offer, id, *partition);
    } else if let Msg::Request(_) = msg {
        offer.change(|offer| senders::with_batches(offer, (from, to), msg, Arrival::InOrder));
    } else if config.has_quorum() {
        raft_host::besides(config, offer, to, msg);
    }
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
            note_departures(config, &mut offer, id, records);
        }
    }
    publish(config, &mut offer, id, config.hosted(id), messages);
    hosting::followed(config, offer)
}

/// With a clock: records which shutdowns of other brokers this broker has applied. Its next heartbeat reports it to the
/// controller.
fn note_departures(config: &Config, offer: &mut Offer<Kafka>, id: BrokerId, records: &[Record]) {
    if config.pace == TimeModel::Free {
        return;
    }
    let leaving = records.iter().filter_map(|record| match record {
        Record::Broker(other, known) if known.state == BrokerState::ShuttingDown && *other != id => Some(*other),
        Record::Broker(..) | Record::Topic(..) | Record::Partition(..) | Record::Placed(..) => None,
        Record::NoTopic(_) | Record::NoPartition(_) | Record::Upgrade(_) | Record::Directory(..) => None,
    });
    for leaving in leaving {
        offer.change(|offer| to_keepers(config, offer, Mark::Applied(id, leaving)));
    }
}

/// Returns the partitions of a broker that these records may affect, in order. A change of a broker's state affects all of them.
fn affected_partitions(config: &Config, id: BrokerId, records: &[Record]) -> SmallVec<Partition, 8> {
    let mut changed = SmallVec::<Partition, 8>::new();
    for record in records {
        match record {
            // Kafka: `ReplicaManager.applyDelta` gets only the topics that have changed.
            Record::Topic(topic, ..) if config.pace == TimeModel::Clock => changed.extend(config.partitions_of(*topic)),
            Record::Broker(..) | Record::Topic(..) | Record::NoTopic(_) | Record::Upgrade(_) => {
                return config.hosted(id).collect();
            }
            Record::Directory(_, DirectoryRecord::Online(_)) => return config.hosted(id).collect(),
            Record::Directory(_, DirectoryRecord::Assigned(partition, _)) => changed.push(*partition),
            Record::Partition(partition, _) | Record::Placed(partition, _) | Record::NoPartition(partition) => {
                changed.push(*partition);
            }
        }
    }
    changed.retain(|partition| config.placed(*partition).hosts.contains(&id));
    changed.sort_unstable();
    changed.dedup();
    changed
}

/// Adds the steps in which a broker applies the metadata of these messages: first to the partitions, and then the settings of
/// topics. Kafka: `BrokerMetadataPublisher.onMetadataUpdate`.
fn publish(
    config: &Config,
    offer: &mut Offer<Kafka>,
    id: BrokerId,
    partitions: impl Iterator<Item = Partition>,
    messages: &[Msg],
) {
    let mut has_snapshot = false;
    let mut changed = SmallVec::<Partition, 8>::new();
    let mut settings = SmallVec::<Local, 1>::new();
    for msg in messages {
        let Msg::Metadata(records) = msg else {
            has_snapshot |= matches!(msg, Msg::Snapshot(_));
            continue;
        };
        for record in records.iter() {
            match record {
                Record::Partition(partition, _) => changed.push(*partition),
                Record::Topic(topic, new) if !config.has_zookeeper() => {
                    settings.push(Local::PublishSettings(*topic, *new));
                }
                Record::Topic(..) | Record::Broker(..) | Record::Placed(..) => {}
                Record::NoTopic(_) | Record::NoPartition(_) | Record::Upgrade(_) | Record::Directory(..) => {}
            }
        }
    }
    changed.sort_unstable();
    for partition in partitions {
        let local = match changed.binary_search(&partition).is_ok() {
            false if has_snapshot && config.has_single_controller() => Local::PublishSnapshot(partition),
            false if !has_snapshot => Local::Publish(partition),
            true | false => Local::PublishChange(partition),
        };
        disks::place(config, offer, id, partition);
        offer.steps.push((Node::Broker(id), Input::Local(local)));
    }
    for local in settings {
        offer.steps.push((Node::Broker(id), Input::Local(local)));
    }
}
