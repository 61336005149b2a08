//! Growth of a running cluster: commands get room for topics, partitions, replicas and clients when they need it.

use models::config::Placement;
use models::decisions::placement::unfenced_first;
use models::state::slots::Slot;
use models::terms::actions::Event;
use models::terms::ids::{BrokerId, ClientId, Partition};
use sim_formats::build::internal_topic;
use sim_formats::names;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::{NodeId, PartitionIndex, Topic};
use sim_formats::scenario::validate::PARTITIONS_MAX;

use super::driver::Guide;
use super::execute::NotModelled;
use super::view::controlled;
use super::{Cluster, ProcessChange};

/// The number of brokers up to which a new partition gets room on all of them. The partition then has a lane for each pair of brokers.
const BROKERS_FEW: usize = 8;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Appends room to the configuration. No time passes, and the rest of the cluster stays as it is.
    ///
    /// Commands call this when they need room. [`Cluster::scenario`] lists all room so far.
    ///
    /// # Errors
    /// If the room is invalid or more than can be simulated, or if the cluster plays a script. The cluster is unchanged then.
    pub fn grow(&mut self, room: Extension) -> Result<(), NotModelled> {
        let known = self.timed.world.slots().len();
        self.guide.grow(&mut self.timed, room)?;
        if let Some(stillness) = &mut self.stillness {
            stillness.grow(&self.timed);
        }
        if self.guide.has_workload() {
            self.workload
                .grow(self.timed.world.config().clients.len(), self.timed.now());
        }
        for place in known..self.timed.world.slots().len() {
            self.prepare(self.timed.world.slots()[place]);
        }
        Ok(())
    }

    /// Makes a new slot ready for its first use.
    fn prepare(&mut self, slot: Slot) {
        match slot {
            Slot::Queue(from, to, _) => {
                if let Some(by) = self.slow_links.get(&(from.min(to), from.max(to))) {
                    self.timed.slow_down(slot, *by);
                }
            }
            Slot::Replica(id, partition) if self.has_had_faults => drop(self.happen(Event::AddReplica(id, partition))),
            Slot::Client(id) if self.has_had_faults => drop(self.happen(Event::AddClient(id))),
            Slot::Life(id) if self.has_had_faults => drop(self.happen(Event::AddBroker(id))),
            _ => {}
        }
    }

    /// Adds a broker with an empty disk, and starts it.
    ///
    /// # Errors
    /// If its id is not above those of all other brokers, or as [`Cluster::grow`].
    pub fn add_broker(&mut self, id: NodeId) -> Result<(), NotModelled> {
        self.grow(Extension::Broker(id))?;
        self.change(id, ProcessChange::Start);
        self.disturb();
        Ok(())
    }

    /// Returns the producer with this name. Adds it if there is none.
    ///
    /// # Errors
    /// As [`Cluster::grow`].
    pub fn producer(&mut self, name: &str, idempotent: bool) -> Result<ClientId, NotModelled> {
        let config = self.timed.world.config();
        let is_it = |id: &ClientId| config.clients[usize::from(id.0)].name == name && !config.senders.contains_key(id);
        if let Some(id) = config.client_ids().find(is_it) {
            return Ok(id);
        }
        let next = ClientId(self.timed.world.config().clients.len() as u16);
        let id = name.to_owned();
        self.grow(Extension::Producer {
            id,
            idempotent,
            timeouts: None,
        })?;
        Ok(next)
    }

    /// In a large cluster, returns the replicas that the controller chooses now for new partitions, so that only they need room.
    /// Returns `None` if it has too few active brokers for them.
    fn chosen_replicas(&self, partitions: u64, copies: u64) -> Option<Vec<Vec<NodeId>>> {
        let (world, is_valid) = (&self.timed.world, (1..=PARTITIONS_MAX).contains(&partitions));
        if world.config().brokers.len() <= BROKERS_FEW || !is_valid || self.guide.has_placements() {
            return None;
        }
        let active = world
            .config()
            .broker_ids()
            .filter(|id| controlled(world).is_active(*id));
        let (active, copies) = (active.collect::<Vec<_>>(), usize::try_from(copies).ok()?);
        let rows = unfenced_first(&active, &[], partitions as usize, copies, &mut |_, _| 0);
        (!rows.is_empty()).then(|| rows.iter().map(|row| row.to_vec()).collect())
    }

    /// Returns a new topic with its [replicas](Self::chosen_replicas), if it names none.
    fn placed(&self, mut topic: Topic) -> Topic {
        if let Some((_, scenario)) = self.guide.plan().filter(|_| topic.assignment.is_none())
            && let Some(rows) = self.chosen_replicas(scenario.partitions_of(&topic), scenario.replication_of(&topic))
        {
            (topic.assignment, topic.partitions, topic.replication) = (Some(rows), None, None);
        }
        topic
    }

    /// Makes room for a topic that a command creates. A topic that the controller refuses in any case needs none.
    ///
    /// Differs from Kafka: a topic with other partitions than a deleted one of its name shares no directories with it.
    pub(crate) fn room_for_topic(&mut self, topic: &Topic) -> Result<(), NotModelled> {
        let (config, placed) = (self.timed.world.config(), self.placed(topic.clone()));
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
            let mut plan = self.guide.plan().into_iter();
            controlled(&self.timed.world).topic(index).is_some()
                || plan.all(|(built, scenario)| built.fits(scenario, index, wanted))
        };
        match has_too_many_replicas || names::topic(config, &topic.name).is_some_and(fits) {
            true => Ok(()),
            false => self.grow(Extension::Topic(placed)),
        }
    }

    /// Makes room for a topic of a coordinator, as its first client creates it.
    pub(crate) fn room_for_internal_topic(&mut self, name: &str) -> Result<(), NotModelled> {
        let is_missing = names::topic(self.timed.world.config(), name).is_none();
        let plan = self.guide.plan().filter(|_| is_missing);
        let topic = plan.map(|(built, scenario)| internal_topic(scenario, name, built.config.brokers.len()));
        topic.map_or(Ok(()), |topic| self.grow(Extension::Topic(self.placed(topic))))
    }

    /// Makes room for so many partitions of an existing topic.
    ///
    /// Kafka: new partitions get as many replicas as the first partition has.
    pub(crate) fn room_for_partitions(&mut self, name: &str, partitions: u32) -> Result<(), NotModelled> {
        let config = self.timed.world.config();
        let planned = names::topic(config, name).into_iter();
        let planned: Vec<Partition> = planned.flat_map(|topic| config.partitions_of(topic)).collect();
        let first = planned
            .first()
            .and_then(|first| controlled(&self.timed.world).partition(*first));
        match first.filter(|_| planned.len() < partitions as usize) {
            Some(first) => self.grow(Extension::Partitions {
                topic: name.to_owned(),
                partitions,
                replication: first.replicas.len() as u32,
                assignment: self.chosen_replicas(
                    u64::from(partitions) - planned.len() as u64,
                    first.replicas.len() as u64,
                ),
            }),
            None => Ok(()),
        }
    }

    /// Makes room for replicas of a partition on these brokers. The controller refuses unknown brokers, so they need none.
    pub(crate) fn room_for_replicas(&mut self, partition: Partition, brokers: &[BrokerId]) -> Result<(), NotModelled> {
        let config = self.timed.world.config();
        let placed = config.placed(partition);
        let new = config.broker_ids();
        let new = new.filter(|id| brokers.contains(id) && !placed.hosts.contains(id));
        let brokers: Vec<NodeId> = new.collect();
        if brokers.is_empty() {
            return Ok(());
        }
        self.grow(Extension::Replicas {
            topic: config.topic_of(partition).name.clone(),
            partition: PartitionIndex(placed.number),
            brokers,
        })
    }
}
