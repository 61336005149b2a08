//! The first use of a replica, a client or a broker that was added to a running cluster.
//!
//! Faults also reach slots that nothing uses yet: a kill leaves a disconnect on every connection of the broker. A grown world lacks
//! these traces, and a world with all slots from the start has them. This action removes them, so that one trace fits both worlds.

use sim_core::{Input, Offer, Op};

use super::parts::environment;
use crate::Kafka;
use crate::config::Config;
use crate::state::slots::{Part, Slot, lanes_of};
use crate::terms::ids::{BrokerId, ClientId, Node, Partition};
use crate::terms::{Event, Lane, Local, Mark};

/// Resets the log of a new replica, and its connections. Returns `None` if the broker cannot host this partition.
pub(super) fn of_replica(config: &Config, id: BrokerId, partition: Partition) -> Option<Offer<Kafka>> {
    let placed = config.partitions.get(usize::from(partition.0));
    placed.filter(|placed| placed.hosts.contains(&id))?;
    let me = Node::Broker(id);
    let is_own = |(from, to, lane): &(Node, Node, Lane)| match lane {
        Lane::Fetch(_) => [from, to].contains(&&me),
        // A lane between two brokers may be in use by the other one.
        Lane::Alter(_) => *to == me && !matches!(from, Node::Broker(_)),
        _ => false,
    };
    let offer = environment(Event::AddReplica(id, partition)).op(Slot::Log(id, partition), Op::Mark(Mark::Unused));
    let lanes = lanes_of(config, &Part::partition(partition)).into_iter();
    let offer = lanes.filter(is_own).fold(offer, reset);
    Some(match config.ensemble {
        Some(_) => offer.step(me, Input::Local(Local::LossNoticed(Lane::Alter(partition)))),
        None => offer,
    })
}

/// Resets the connections of a new client. Returns `None` if there is no such client.
pub(super) fn of_client(config: &Config, id: ClientId) -> Option<Offer<Kafka>> {
    config.clients.get(usize::from(id.0))?;
    let lanes = config.broker_ids().flat_map(|broker| between(id, broker));
    Some(lanes.fold(environment(Event::AddClient(id)), reset))
}

/// Resets the connections of a new broker, which a power loss of all hosts has broken. Returns `None` if there is no such broker.
pub(super) fn of_broker(config: &Config, id: BrokerId) -> Option<Offer<Kafka>> {
    config.broker_ids().find(|known| *known == id)?;
    let lanes = config.client_ids().flat_map(|client| between(client, id));
    Some(lanes.fold(environment(Event::AddBroker(id)), reset))
}

fn between(client: ClientId, broker: BrokerId) -> [(Node, Node, Lane); 2] {
    let (client, broker) = (Node::Client(client), Node::Broker(broker));
    [(client, broker, Lane::Client), (broker, client, Lane::Client)]
}

fn reset(offer: Offer<Kafka>, (from, to, lane): (Node, Node, Lane)) -> Offer<Kafka> {
    offer.op(Slot::Queue(from, to, lane), Op::Mark(Mark::Unused))
}
