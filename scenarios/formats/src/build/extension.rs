//! Appends room to the configuration of a cluster. Everything in the configuration keeps its number.

use models::config::roster::MEMBERS_MAX;
use models::config::{BrokerConfig, Config, Creation, Flush, PartitionConfig, Placement, ProducerTimes};
use models::terms::ids::{BrokerId, Brokers, ClientId, Partition, TopicIndex};
use sim_text::input::diagnostic::Severity;
use sim_tools::ids::{NodeId, PartitionIndex};

use super::times::span;
use super::topics::{self, Placed};
use super::{ClusterSetup, Refusal, clients, names, refuse};
use crate::internal_topics::plain_producer;
use crate::scenario::event::Event;
use crate::scenario::extension::Extension;
use crate::scenario::load::check;
use crate::scenario::schema::{Control, Scenario, Topic};
use crate::scenario::validate::{BROKERS_MAX, PARTITIONS_MAX};

/// The field of a scenario that lists the room.
const FIELD: &str = "grown";

impl ClusterSetup {
    /// Appends room to the configuration.
    ///
    /// # Errors
    /// If the room is invalid, or more than can be simulated. The configuration is unchanged then.
    pub fn grow(&mut self, scenario: &Scenario, room: &Extension) -> Result<(), Refusal> {
        match room {
            Extension::Topic(topic) => self.add_topic(scenario, topic),
            Extension::Partitions {
                topic,
                partitions,
                replication,
                assignment,
            } => self.add_partitions(topic, (*partitions, *replication), assignment.as_deref()),
            Extension::Replicas {
                topic,
                partition,
                brokers,
            } => self.add_hosts(topic, *partition, brokers),
            Extension::Producer {
                id,
                idempotent,
                timeouts,
            } => {
                let client = self.add_producer(id, *idempotent)?;
                let times = timeouts.map(|(delivery, request)| ProducerTimes {
                    delivery: span(delivery),
                    request: span(request),
                });
                self.config.times.producers.extend(times.map(|times| (client, times)));
                Ok(())
            }
            Extension::KafkaProducer { id, properties } => {
                let sender = clients::sender(scenario, properties, FIELD)?;
                let client = self.add_producer(id, sender.settings.idempotent)?;
                self.config.senders.insert(client, sender);
                Ok(())
            }
            Extension::Broker(id) => self.add_broker(scenario, *id),
        }
    }

    /// Returns true if creating the topic with this index has the same result as creating `topic`, except for settings that can
    /// change. The controller may place the replicas as it did before.
    pub fn fits(&self, scenario: &Scenario, index: TopicIndex, topic: &Topic) -> bool {
        if scenario.partitions_of(topic) > PARTITIONS_MAX {
            return false;
        }
        let Ok(wanted) = topics::alone(&self.only(scenario, topic), topic) else {
            return false;
        };
        let planned = self.config.partitions_of(index).map(|id| self.config.placed(id));
        let planned: Vec<&PartitionConfig> = planned.filter(|placed| placed.birth == Creation::WithTopic).collect();
        let is_same = |(planned, wanted): (&&PartitionConfig, &PartitionConfig)| match wanted.placement {
            Placement::Given => planned.placement == Placement::Given && planned.assignment == wanted.assignment,
            Placement::Chosen => planned.assignment.len() == wanted.assignment.len(),
        };
        planned.len() == wanted.partitions.len()
            && planned.iter().zip(&wanted.partitions).all(is_same)
            && self.config.topics[usize::from(index.0)].format == wanted.topics[0].format
            && self.config.tiers.get(&index) == wanted.tiers.values().next()
    }

    /// Returns a scenario with the same brokers and settings that only creates this topic.
    fn only(&self, scenario: &Scenario, topic: &Topic) -> Scenario {
        let brokers = self.config.broker_ids().map(|id| id.0);
        Scenario {
            preset: scenario.preset.clone(),
            exact_release: scenario.exact_release.clone(),
            settings: scenario.settings.clone(),
            switches: scenario.switches.clone(),
            allow_invalid: scenario.allow_invalid,
            script: vec![Event::CreateTopic {
                topic: topic.clone(),
                at: None,
            }],
            ..Scenario::new(&scenario.name, scenario.control.clone(), brokers)
        }
    }

    fn add_topic(&mut self, scenario: &Scenario, topic: &Topic) -> Result<(), Refusal> {
        let only = self.only(scenario, topic);
        let mut problems = check(&only, &names()).into_iter();
        if let Some(problem) = problems.find(|problem| problem.severity == Severity::Error) {
            return Err(Box::new(problem.about(FIELD.to_owned())));
        }
        let Placed {
            topics,
            partitions,
            flush,
            tiers,
            settings,
        } = topics::alone(&only, topic)?;
        check_size(&self.config, partitions.len() as u64)?;
        self.config.flush = common_flush(&self.config, flush)?;
        let topic = TopicIndex(self.config.topics.len() as u16);
        let numbered = partitions.into_iter().map(|placed| PartitionConfig { topic, ..placed });
        self.config.partitions.extend(numbered);
        self.config.topics.extend(topics);
        self.config
            .tiers
            .extend(tiers.into_values().map(|settings| (topic, settings)));
        self.topic_settings.extend(settings);
        Ok(())
    }

    fn add_partitions(
        &mut self,
        name: &str,
        (count, replication): (u32, u32),
        rows: Option<&[Vec<NodeId>]>,
    ) -> Result<(), Refusal> {
        let topic = self.topic(name);
        let topic = topic.ok_or_else(|| refuse(FIELD, format!("there is no topic `{name}`")))?;
        let have = self.config.partitions_of(topic).count() as u32;
        check_size(&self.config, u64::from(count.saturating_sub(have)))?;
        let brokers: Brokers = self.config.broker_ids().collect();
        let Some(row) = brokers.get(..replication as usize).filter(|row| !row.is_empty()) else {
            let sentence = format!("topic `{name}` asks for replication {replication}");
            return Err(refuse(FIELD, format!("{sentence} with {} brokers", brokers.len())));
        };
        let is_valid = |given: &Vec<NodeId>| {
            let is_new = |at: usize| brokers.contains(&given[at]) && !given[..at].contains(&given[at]);
            given.len() == row.len() && (0..given.len()).all(is_new)
        };
        if rows.is_some_and(|rows| rows.len() != (have..count).len() || !rows.iter().all(is_valid)) {
            let sentence =
                format!("each new partition of `{name}` needs {replication} different brokers of the cluster");
            return Err(refuse(FIELD, sentence));
        }
        let placed = |number: u32| match rows {
            Some(rows) => PartitionConfig::new(topic, number, topics::ids(&rows[(number - have) as usize])),
            None => PartitionConfig::new(topic, number, row.into()).placed_later(&brokers),
        };
        self.config
            .partitions
            .extend((have..count).map(|number| PartitionConfig {
                birth: Creation::Added,
                ..placed(number)
            }));
        Ok(())
    }

    fn add_hosts(&mut self, topic: &str, number: PartitionIndex, brokers: &[NodeId]) -> Result<(), Refusal> {
        if let Some(unknown) = brokers.iter().find(|id| self.broker(**id).is_none()) {
            return Err(refuse(FIELD, format!("there is no broker {unknown}")));
        }
        let partition = topics::partitions(&self.config, topic, Some(number)).pop();
        let partition = partition.ok_or_else(|| refuse(FIELD, format!("there is no partition {topic}-{number}")))?;
        self.config.partitions[usize::from(partition.0)].may_move_to(&topics::ids(brokers));
        Ok(())
    }

    fn add_producer(&mut self, name: &str, is_idempotent: bool) -> Result<ClientId, Refusal> {
        if self.config.partitions.is_empty() {
            return Err(refuse(FIELD, format!("the producer `{name}` needs a topic")));
        }
        let id = u16::try_from(self.config.clients.len()).map(ClientId);
        let id = id.map_err(|_| refuse(FIELD, "at most 65,536 clients can be simulated"))?;
        let client = plain_producer(name, Partition(0), 0, u8::MAX);
        self.roster.add(client.clone());
        self.config.clients.push(client);
        self.config.idempotent.extend(is_idempotent.then_some(id));
        Ok(id)
    }

    fn add_broker(&mut self, scenario: &Scenario, id: BrokerId) -> Result<(), Refusal> {
        let config = &mut self.config;
        if let Some(last) = config.broker_ids().last().filter(|last| *last >= id) {
            return Err(refuse(FIELD, format!("a new broker needs an id above {last}")));
        }
        if matches!(&scenario.control, Control::Kraft { controllers } if controllers.contains(&id)) {
            return Err(refuse(FIELD, format!("node {id} is a controller")));
        }
        if config.brokers.len() as u64 >= BROKERS_MAX {
            return Err(refuse(FIELD, format!("at most {BROKERS_MAX} brokers can be simulated")));
        }
        if config.quorum.as_mut().is_some_and(|roster| !roster.add_observer(id)) {
            let sentence = format!("at most {MEMBERS_MAX} processes can be simulated with a quorum");
            return Err(refuse(FIELD, sentence));
        }
        let features = config.controller;
        config.brokers.push(BrokerConfig { id, features });
        let chosen = config.partitions.iter_mut();
        let chosen = chosen.filter(|placed| placed.placement == Placement::Chosen);
        chosen.for_each(|placed| placed.may_move_to(&[id]));
        Ok(())
    }
}

/// Refuses further partitions above the limit. Partitions of deleted topics count.
fn check_size(config: &Config, further: u64) -> Result<(), Refusal> {
    let count = config.partitions.len() as u64 + further;
    if count > PARTITIONS_MAX {
        let sentence = format!("{count} partitions, including deleted ones: at most {PARTITIONS_MAX} can be simulated");
        return Err(refuse(FIELD, sentence));
    }
    Ok(())
}

/// Returns `flush.messages` of all topics. The first topic determines it.
fn common_flush(config: &Config, of_new: Flush) -> Result<Flush, Refusal> {
    if config.topics.is_empty() || config.flush == of_new {
        Ok(of_new)
    } else {
        Err(refuse(FIELD, topics::MIXED_FLUSHES))
    }
}
