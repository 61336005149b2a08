//! The members of one group in a small cluster, for the models of both protocols.

use checker::properties::shared::subscriber;
use models::config::coordination::MemberConfig;
use models::config::{ClientConfig, ClientKind, Config, ConsumerConfig, PartitionConfig, Reset, Wants};
use models::coordinator::group::Group;
use models::coordinator::group::member::Strategy;
use models::message::Command;
use models::rules::coordination::Rules;
use models::state::application::Subscriber;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Brokers, ClientId, GroupIndex, Node, Partition, TopicIndex};
use models::terms::{CoordinatorTimer, Timer};
use models::{Kafka, World};
use sim_core::Action;

use super::hosted::{self, DATA, ExtraStep, LEADER};

pub(super) const GROUP: GroupIndex = GroupIndex(0);

/// Returns a cluster with a group, and with a producer of this many records for each partition.
pub(super) fn cluster(
    (members, strategy): (u8, &Strategy),
    (partitions, records): (u8, u8),
    rules: Rules,
    moves: bool,
) -> Config {
    let mut config = hosted::cluster(
        2 + u8::from(moves),
        partitions.saturating_mul(records),
        rules,
        (1, None),
    );
    let partition = |number: u8| PartitionConfig::new(TopicIndex(0), number.into(), [LEADER].into_iter().collect());
    config.partitions = (0..partitions).map(partition).collect();
    let group = hosted::add_home(&mut config, "__consumer_offsets", "g", moves);
    let coordination = config
        .coordination
        .as_mut()
        .expect("the cluster has a numbering producer");
    coordination.groups.push(group);
    for producer in coordination.producers.values_mut() {
        producer.partitions = (0..partitions).map(|at| Partition(at.into())).collect();
    }
    for number in 1..=members {
        coordination
            .members
            .insert(ClientId(number.into()), MemberConfig::new(GROUP, strategy.clone()));
        let kind = ClientKind::Consumer(ConsumerConfig {
            partition: DATA,
            reset: Reset::Earliest,
            wants: Wants::Records,
            nearby: Brokers::new(),
        });
        config.clients.push(ClientConfig {
            name: format!("member {number}"),
            kind,
        });
    }
    config
}

pub(super) fn ids(world: &World<'_>) -> impl Iterator<Item = ClientId> + use<> {
    world.config().client_ids().skip(1)
}

pub(super) fn name<'w>(world: &'w World<'_>, id: ClientId) -> &'w str {
    &world.config().clients[usize::from(id.0)].name
}

pub(super) fn state<'w>(world: &'w World<'_>, id: ClientId) -> &'w Subscriber {
    match world.get(Slot::Client(id)) {
        Value::Client(client) => subscriber(client).expect("the client is a member"),
        other => panic!("the slot of a client holds {other:?}"),
    }
}

/// Returns the group at its coordinator.
pub(super) fn group<'w>(world: &'w World<'_>) -> &'w Group {
    let (broker, home) = hosted::coordinator(world);
    match world.get(Slot::Coordinator(broker, home)) {
        Value::Coordinator(own) => &own.groups[&GROUP].group,
        other => panic!("the slot of a coordinator holds {other:?}"),
    }
}

/// Describes a poll or a heartbeat. The requests that follow from it belong to the same step.
pub(super) fn describe(world: &World<'_>, action: &Action<Kafka>) -> Option<String> {
    let (id, does) = match action {
        Action::Command(Node::Client(id), Command::Poll) if state(world, *id).started => (id, "polls its next records"),
        Action::Command(Node::Client(id), Command::Poll) => (id, "joins"),
        Action::Fire(Node::Client(id), Timer::Heartbeat) => (id, "sends a heartbeat, and follows the response"),
        _ => return None,
    };
    Some(format!("{} {does}", name(world, *id)))
}

/// Returns the end of each member's session. They count as the first kind of faults.
pub(super) fn expiries(world: &World<'_>) -> Vec<ExtraStep> {
    let (broker, home) = hosted::coordinator(world);
    let expiry = |id| {
        let timer = Timer::Coordinator(home, CoordinatorTimer::Session(id, 0));
        let text = format!("the session of {} expires while it is suspended", name(world, id));
        ExtraStep(Action::Fire(Node::Broker(broker), timer), text, Some(0))
    };
    ids(world).map(expiry).collect()
}
