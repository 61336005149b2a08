//! Requests of Kafka's admin clients. Unlike tools, they take no time to start, and get an error code instead of a text.

use models::message::{Code, Command, Election};
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use serde::{Deserialize, Serialize};
use sim_core::Action;
use sim_formats::build::{MIN_ISR, UNCLEAN};
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};
use sim_formats::names;
use sim_formats::scenario::schema::Topic;
use sim_formats::scenario::validate::is_topic_name;
use sim_tools::tools::configs::{ConfigRefusal, Entity, is_topic_setting};
use sim_tools::tools::topics::TopicRefusal;

use super::Cluster;
use super::execute::NotModelled;
use super::operator::{FLUSH, Undone, check_settings};
use super::session::configs;
use super::view::controlled;

/// The error of a request that the simulator does not model. No client retries after it.
pub const NOT_MODELLED: &str = "POLICY_VIOLATION";
const INVALID_CONFIG: &str = "INVALID_CONFIG";

/// A request of an admin client that changes the cluster. Sessions store these values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Admin {
    /// `CreateTopics`
    CreateTopic(Topic),
    /// Creates `__consumer_offsets`, as the first `FindCoordinator` does.
    CreateOffsetsTopic,
    /// The same for `__transaction_state`.
    CreateTransactionsTopic,
    /// `CreatePartitions`, with the new number of partitions, and maybe the replicas of each new one.
    AddPartitions(String, u32, Vec<Vec<BrokerId>>),
    /// `DeleteTopics`
    DeleteTopic(String),
    /// `IncrementalAlterConfigs`
    AlterConfigs {
        topic: Option<String>,
        /// The broker. Without a topic and a broker, the defaults of all brokers.
        broker: Option<BrokerId>,
        /// The new values.
        set: Vec<(String, String)>,
        /// The settings to delete.
        removed: Vec<String>,
    },
    /// `ElectLeaders`
    Elect(Partition, Election),
    /// `AlterPartitionReassignments`. Without replicas, it cancels the reassignment.
    Reassign(Partition, Option<Vec<BrokerId>>),
    /// `DeleteRecords` at this broker. Without an offset, all committed records.
    DeleteRecords(BrokerId, Partition, Option<Offset>),
}

/// The error in the response to an admin client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdminError {
    /// Kafka's name of the error code, such as `TOPIC_ALREADY_EXISTS`.
    pub name: &'static str,
    /// The message, if it differs from the default of the code.
    pub message: Option<String>,
}

impl AdminError {
    /// Returns an error with a message.
    pub fn new(name: &'static str, message: impl Into<String>) -> Self {
        let message = Some(message.into());
        Self { name, message }
    }
}

impl From<Code> for AdminError {
    fn from(code: Code) -> Self {
        let name = code.name();
        Self { name, message: None }
    }
}

impl From<NotModelled> for AdminError {
    fn from(why: NotModelled) -> Self {
        Self::new(NOT_MODELLED, why.0)
    }
}

impl Admin {
    /// Returns the partition that the request names by its index.
    pub fn partition(&self) -> Option<Partition> {
        match self {
            Self::Elect(partition, _) | Self::Reassign(partition, _) | Self::DeleteRecords(_, partition, _) => {
                Some(*partition)
            }
            Self::CreateTopic(_)
            | Self::CreateOffsetsTopic
            | Self::CreateTransactionsTopic
            | Self::AddPartitions(..) => None,
            Self::DeleteTopic(_) | Self::AlterConfigs { .. } => None,
        }
    }
}

impl Cluster<'_> {
    /// Executes a request, and waits for the controller.
    ///
    /// # Errors
    /// If the cluster refuses it, or the simulator does not model it ([`NOT_MODELLED`]).
    ///
    /// # Panics
    /// If the configuration does not have the [`partition`](Admin::partition) of the request.
    pub fn administer(&mut self, request: &Admin) -> Result<(), AdminError> {
        let result = match request {
            Admin::CreateTopic(topic) => {
                self.check_topic(topic)?;
                // All other settings concern files, or change nothing here.
                let mut modelled = topic.clone();
                modelled
                    .config
                    .retain(|name, _| [MIN_ISR, UNCLEAN, FLUSH].contains(&name.as_str()));
                self.room_for_topic(&modelled)?;
                self.create_topic(&topic.name, &configs(topic))
            }
            Admin::CreateOffsetsTopic => {
                self.create_offsets_topic()?;
                let exists = self.has_topic(GROUP_OFFSETS);
                exists
                    .then_some(())
                    .ok_or(Undone::Failed(Code::InvalidReplicationFactor))
            }
            Admin::CreateTransactionsTopic => {
                self.room_for_internal_topic(TRANSACTION_STATE)?;
                let exists = self.create_state_topic() && self.has_topic(TRANSACTION_STATE);
                exists
                    .then_some(())
                    .ok_or(Undone::Failed(Code::InvalidReplicationFactor))
            }
            Admin::AddPartitions(topic, count, rows) => return self.add_partitions_at(topic, *count, rows),
            Admin::DeleteTopic(topic) => self.delete_topic(topic),
            Admin::AlterConfigs {
                topic,
                broker,
                set,
                removed,
            } => {
                let of_brokers = broker.map_or(Entity::BrokerDefault, Entity::Broker);
                let entity = topic.clone().map_or(of_brokers, Entity::Topic);
                let removed = self.check_change(&entity, set, removed)?;
                let printed = self.alter_configs(&entity, (set, &removed), "");
                let refused = || AdminError::new(INVALID_CONFIG, printed.stderr.join(" "));
                return (printed.exit_code == 0).then_some(()).ok_or_else(refused);
            }
            Admin::Elect(partition, election) => self.ordered(Command::Elect(*partition, *election)),
            Admin::Reassign(partition, None) => self.ordered(Command::CancelReassignment(*partition)),
            Admin::Reassign(partition, Some(target)) => {
                self.check_replicas(std::slice::from_ref(target), target.len())?;
                self.room_for_replicas(*partition, target)?;
                self.ordered(Command::Reassign(*partition, target.iter().copied().collect()))
            }
            Admin::DeleteRecords(broker, partition, below) => {
                self.answered = None;
                let command = Command::DeleteRecords(*partition, *below);
                if self.log(*broker, *partition).is_some() {
                    self.perform(&Action::Command(Node::Broker(*broker), command));
                }
                let answered = self.answered.unwrap_or(Err(Code::NotLeaderOrFollower));
                answered.map_err(Undone::Failed)
            }
        };
        result.map_err(|undone| self.error(undone))
    }

    fn error(&self, undone: Undone) -> AdminError {
        match undone {
            Undone::Refused(refusal) => AdminError::new(error_name(&refusal), refusal.message(self.edition)),
            Undone::Failed(code) => code.into(),
            Undone::Unanswered => Code::RequestTimedOut.into(),
        }
    }

    fn ordered(&mut self, command: Command) -> Result<(), Undone> {
        self.order(command).ok_or(Undone::Unanswered)?.map_err(Undone::Failed)
    }

    /// Differs from Kafka: the controller places the new partitions, and they move to the given replicas afterwards.
    fn add_partitions_at(&mut self, name: &str, count: u32, rows: &[Vec<BrokerId>]) -> Result<(), AdminError> {
        let config = self.timed.world.config();
        let partitions = names::topic(config, name)
            .into_iter()
            .flat_map(|topic| config.partitions_of(topic));
        let sizes: Vec<usize> = partitions
            .filter_map(|one| Some(controlled(&self.timed.world).partition(one)?.replicas.len()))
            .collect();
        if let Some(size) = sizes
            .first()
            .filter(|_| !rows.is_empty() && count as usize > sizes.len())
        {
            if sizes.len() + rows.len() != count as usize {
                let message = "The number of assignments differs from the number of new partitions.";
                return Err(AdminError::new(Code::InvalidReplicaAssignment.name(), message));
            }
            self.check_replicas(rows, *size)?;
        }
        self.room_for_partitions(name, count)?;
        self.add_partitions(name, count).map_err(|undone| self.error(undone))?;
        let config = self.timed.world.shared_config();
        let partitions = names::topic(&config, name)
            .into_iter()
            .flat_map(|topic| config.partitions_of(topic));
        let mut new = partitions.skip(sizes.len()).zip(rows);
        new.try_for_each(|(partition, row)| self.administer(&Admin::Reassign(partition, Some(row.clone()))))
    }

    /// Checks that each row has so many different registered brokers. Kafka: `validateManualPartitionAssignment`.
    fn check_replicas(&self, rows: &[Vec<BrokerId>], size: usize) -> Result<(), AdminError> {
        let refused = |what: String| {
            Err(AdminError::new(
                Code::InvalidReplicaAssignment.name(),
                format!("The manual partition assignment includes {what}."),
            ))
        };
        for row in rows {
            if row.is_empty() || row.len() != size {
                return refused(format!("a partition with {} replica(s)", row.len()));
            }
            for (at, id) in row.iter().enumerate() {
                if self.timed.world.config().broker_ids().all(|known| known != *id) {
                    return refused(format!("broker {id}, but no such broker is registered"));
                }
                if row[..at].contains(id) {
                    return refused(format!("the broker {id} more than once"));
                }
            }
        }
        Ok(())
    }

    /// Checks a new topic, and changes nothing.
    ///
    /// # Errors
    /// If the controller would refuse it, or the simulator does not model one of its settings.
    pub fn check_topic(&self, topic: &Topic) -> Result<(), AdminError> {
        let (name, config) = (&topic.name, self.timed.world.config());
        if !is_topic_name(name) {
            return Err(Code::InvalidTopic.into());
        }
        let mut others = config.topics.iter().map(|other| &other.name);
        let same = others.find(|other| other.replace('.', "_") == name.replace('.', "_") && self.has_topic(other));
        let brokers = config.brokers.len() as u32;
        let refusal = match (same, topic.replication) {
            (Some(existing), _) if existing == name => TopicRefusal::AlreadyExists { topic: name.clone() },
            (Some(existing), _) => TopicRefusal::Collides {
                topic: name.clone(),
                existing: existing.clone(),
            },
            (None, Some(replication_factor)) if replication_factor > brokers => TopicRefusal::TooFewBrokers {
                replication_factor,
                brokers,
            },
            (None, _) => {
                let rows = topic.assignment.as_deref().unwrap_or_default();
                self.check_replicas(rows, rows.first().map_or(0, Vec::len))?;
                return self.check_values(&Entity::Topic(name.clone()), &configs(topic), &[]);
            }
        };
        Err(self.error(Undone::Refused(refusal)))
    }

    /// Checks a change of settings, and changes nothing. Returns those of the deleted settings that are set.
    ///
    /// # Errors
    /// If the controller would refuse it, or the simulator does not model one of the settings.
    pub fn check_change(
        &self,
        entity: &Entity,
        set: &[(String, String)],
        removed: &[String],
    ) -> Result<Vec<String>, AdminError> {
        if matches!(entity, Entity::Topic(topic) if !self.has_topic(topic)) {
            return Err(Code::UnknownTopicOrPartition.into());
        }
        let is_set = |name: &&String| self.given.of(entity).is_some_and(|own| own.contains_key(*name));
        let removed: Vec<String> = removed.iter().filter(is_set).cloned().collect();
        self.check_values(entity, set, &removed).map(|()| removed)
    }

    fn check_values(&self, entity: &Entity, set: &[(String, String)], removed: &[String]) -> Result<(), AdminError> {
        let mut names = set.iter().map(|(name, _)| name);
        if let (Entity::Topic(_), Some(name)) = (entity, names.find(|name| !is_topic_setting(name))) {
            return Err(AdminError::new(
                INVALID_CONFIG,
                format!("Unknown topic config name: {name}"),
            ));
        }
        if let Err(ConfigRefusal::Rejected { class, message, .. }) = self.given.clone().alter(entity, set, removed, "")
        {
            let is_request = class == "InvalidRequestException";
            let name = if is_request {
                Code::InvalidRequest.name()
            } else {
                INVALID_CONFIG
            };
            return Err(AdminError::new(name, message));
        }
        Ok(check_settings(entity, set)?)
    }
}

/// Returns the error code of a refusal.
fn error_name(refusal: &TopicRefusal) -> &'static str {
    match refusal {
        TopicRefusal::AlreadyExists { .. } => "TOPIC_ALREADY_EXISTS",
        TopicRefusal::Collides { .. } => Code::InvalidTopic.name(),
        TopicRefusal::TooFewBrokers { .. }
        | TopicRefusal::AllBrokersFenced { .. }
        | TopicRefusal::ReplicationFactorOutOfRange => Code::InvalidReplicationFactor.name(),
        TopicRefusal::AllReplicasDown { .. } => Code::InvalidReplicaAssignment.name(),
        TopicRefusal::NoPartitions | TopicRefusal::NotAnIncrease { .. } => Code::InvalidPartitions.name(),
        TopicRefusal::WrongSetting { .. } => INVALID_CONFIG,
        TopicRefusal::ReassignmentInProgress { .. } => "REASSIGNMENT_IN_PROGRESS",
        TopicRefusal::DoesNotExist { .. } => Code::UnknownTopicOrPartition.name(),
    }
}
