//! Growth of a running cluster: commands reserve the slots of topics, partitions, replicas and clients when they need them.
//!
//! With seed 0, the first broker leads partition 0 of each new topic, and records without a key start in partition 0.
//! Any other seed chooses at random, as Kafka does. The topics that a scenario starts with are the same for every seed.

use std::ops::Range;

use models::config::{Placement, PlacementOrder};
use models::decisions::placement::{Origin, Placer};
use models::terms::ids::{BrokerId, ClientId, Partition};
use sim_formats::build::internal_topic;
use sim_formats::names;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::Topic;
use sim_formats::scenario::validate::PARTITIONS_MAX;
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::context::Context;
use crate::driver::Driver;
use crate::execution::NotModelled;
use crate::processes;
use crate::state::controlled;

/// The number of brokers up to which a new partition gets room on all of them. The partition then has a lane for each pair of brokers.
const BROKERS_FEW: usize = 8;

/// Adds a broker with an empty disk, and starts it.
pub(crate) fn add_broker(context: &mut dyn Driver<'_>, id: NodeId) -> Result<(), NotModelled> {
    context.grow(Extension::Broker(id))?;
    processes::change_process(context, id, ProcessChange::Start);
    context.disturb();
    Ok(())
}

/// Returns the producer with this name. Adds it if there is none.
pub(crate) fn find_or_add_producer(
    context: &mut dyn Driver<'_>,
    name: &str,
    idempotent: bool,
) -> Result<ClientId, NotModelled> {
    let config = context.world().config();
    let is_it = |id: &ClientId| config.clients[usize::from(id.0)].name == name && !config.senders.contains_key(id);
    if let Some(id) = config.client_ids().find(is_it) {
        return Ok(id);
    }
    let next = ClientId(context.world().config().clients.len() as u16);
    let id = name.to_owned();
    context.grow(Extension::Producer {
        id,
        idempotent,
        timeouts: None,
    })?;
    Ok(next)
}

/// In a large cluster, returns the replicas that the controller chooses now for new partitions, so that only they need room.
/// Returns `None` if it has too few active brokers for them.
///
/// `first` is the first replica of partition 0, if the topic exists.
fn chosen_replicas(
    context: &mut dyn Context<'_>,
    numbers: Range<u64>,
    copies: u64,
    first: Option<BrokerId>,
) -> Option<Vec<Vec<NodeId>>> {
    let (choices, core) = context.choices_and_core();
    let (world, config) = (core.world(), core.world().config());
    let is_valid = !numbers.is_empty() && numbers.end - numbers.start <= PARTITIONS_MAX;
    if config.brokers.len() <= BROKERS_FEW || !is_valid || choices.has_placements() {
        return None;
    }
    let active: Vec<_> = config
        .broker_ids()
        .filter(|id| controlled(world).is_active(*id))
        .collect();
    let (origin, from) =
        match first.filter(|_| config.has_zookeeper() && config.placement_order == PlacementOrder::Kafka) {
            Some(first) => (Origin::Continued(first), numbers.start as usize),
            None => (choices.placement_seed().map_or(Origin::FirstBroker, Origin::Drawn), 0),
        };
    let numbers = from..from + numbers.count();
    let rows = Placer::of(config).place(origin, &active, &[], numbers, usize::try_from(copies).ok()?);
    (!rows.is_empty()).then(|| rows.iter().map(|row| row.to_vec()).collect())
}

/// Returns a new topic with its [replicas](chosen_replicas), if it names none.
fn with_chosen_replicas(context: &mut dyn Context<'_>, mut topic: Topic) -> Topic {
    let plan = context.choices().setup().filter(|_| topic.assignment.is_none());
    if let Some((partitions, copies)) =
        plan.map(|(_, scenario)| (scenario.partitions_of(&topic), scenario.replication_of(&topic)))
        && let Some(rows) = chosen_replicas(context, 0..partitions, copies, None)
    {
        (topic.assignment, topic.partitions, topic.replication) = (Some(rows), None, None);
    }
    topic
}

/// Makes room for a topic that a command creates. A topic that the controller refuses in any case needs none.
///
/// Differs from Kafka: a topic that is created again with other partitions than its deleted namesake shares no log
/// directories with it. In Kafka, partitions of the same name have the same directory name.
pub(crate) fn reserve_topic(context: &mut dyn Driver<'_>, topic: &Topic) -> Result<(), NotModelled> {
    let placed = with_chosen_replicas(context, topic.clone());
    let config = context.world().config();
    let has_too_many_replicas = topic
        .replication
        .is_some_and(|count| count as usize > config.brokers.len());
    let fits = |index| {
        let is_chosen = |partition| config.placed(partition).placement == Placement::Chosen;
        // Room on all brokers fits each placement.
        let wanted = if config.partitions_of(index).all(is_chosen) {
            topic
        } else {
            &placed
        };
        let mut plan = context.choices().setup().into_iter();
        controlled(context.world()).topic(index).is_some()
            || plan.all(|(built, scenario)| built.fits(scenario, index, wanted))
    };
    if has_too_many_replicas || names::topic(config, &topic.name).is_some_and(fits) {
        Ok(())
    } else {
        context.grow(Extension::Topic(placed))
    }
}

/// Makes room for a topic of a coordinator, as its first client creates it.
pub(crate) fn reserve_internal_topic(context: &mut dyn Driver<'_>, name: &str) -> Result<(), NotModelled> {
    let is_missing = names::topic(context.world().config(), name).is_none();
    let plan = context.choices().setup().filter(|_| is_missing);
    let topic = plan.map(|(built, scenario)| internal_topic(scenario, name, built.config.brokers.len()));
    topic.map_or(Ok(()), |topic| {
        let placed = with_chosen_replicas(context, topic);
        context.grow(Extension::Topic(placed))
    })
}

/// Makes room for so many partitions of an existing topic.
///
/// Kafka: new partitions get as many replicas as the first partition has.
pub(crate) fn reserve_partitions(context: &mut dyn Driver<'_>, name: &str, partitions: u32) -> Result<(), NotModelled> {
    let planned: Vec<Partition> = names::partitions(context.world().config(), name).collect();
    let first = planned
        .first()
        .and_then(|first| controlled(context.world()).partition(*first));
    let Some(first) = first.filter(|_| planned.len() < partitions as usize) else {
        return Ok(());
    };
    let (replication, leader) = (first.replicas.len() as u32, first.replicas.first().copied());
    let numbers = planned.len() as u64..partitions.into();
    let assignment = chosen_replicas(context, numbers, replication.into(), leader);
    context.grow(Extension::Partitions {
        topic: name.to_owned(),
        partitions,
        replication,
        assignment,
    })
}

/// Makes room for replicas of a partition on these brokers. The controller refuses unknown brokers, so they need none.
pub(crate) fn reserve_replicas(
    context: &mut dyn Driver<'_>,
    partition: Partition,
    brokers: &[BrokerId],
) -> Result<(), NotModelled> {
    let config = context.world().config();
    let placed = config.placed(partition);
    let new = config.broker_ids();
    let new = new.filter(|id| brokers.contains(id) && !placed.hosts.contains(id));
    let brokers: Vec<NodeId> = new.collect();
    if brokers.is_empty() {
        return Ok(());
    }
    context.grow(Extension::Replicas {
        topic: config.topic_of(partition).name.clone(),
        partition: PartitionIndex(placed.number),
        brokers,
    })
}
