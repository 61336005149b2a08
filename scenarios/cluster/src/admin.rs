//! Requests of Kafka's admin clients. Unlike tools, they take no time to start, and get an error code instead of a text.

use models::World;
use models::config::TRANSACTION_STATE;
use models::message::Command;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use models::terms::{Code, Election};
use serde::{Deserialize, Serialize};
use sim_core::Action;
use sim_formats::build::{MIN_ISR, UNCLEAN};
use sim_formats::internal_topics::GROUP_OFFSETS;
use sim_formats::names;
use sim_formats::scenario::schema::Topic;
use sim_formats::scenario::validate::is_topic_name;
use sim_tools::tools::configs::{ConfigRefusal, Entity, is_topic_setting};
use sim_tools::tools::topics::TopicRefusal;

use crate::context::Core;
use crate::driver::Driver;
use crate::execution::NotModelled;
use crate::metadata::has_topic;
use crate::operator::{AdminFailure, FLUSH, OperatorContext, check_settings};
use crate::settings::ClusterSettings;
use crate::state::{controlled, replica_log};
use crate::{applications, growth, operator};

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

/// Executes a request, and waits for the controller.
pub(crate) fn administer(context: &mut dyn OperatorContext<'_>, request: &Admin) -> Result<(), AdminError> {
    let result = match request {
        Admin::CreateTopic(topic) => {
            check_topic(context.core(), topic)?;
            // All other settings concern files, or change nothing here.
            let mut modelled = topic.clone();
            modelled
                .config
                .retain(|name, _| [MIN_ISR, UNCLEAN, FLUSH].contains(&name.as_str()));
            growth::reserve_topic(context, &modelled)?;
            operator::create_topic(context, &topic.name, &topic_configs(topic))
        }
        Admin::CreateOffsetsTopic => {
            applications::create_offsets_topic(context)?;
            let exists = has_topic(context.world(), GROUP_OFFSETS);
            exists
                .then_some(())
                .ok_or(AdminFailure::Failed(Code::InvalidReplicationFactor))
        }
        Admin::CreateTransactionsTopic => {
            growth::reserve_internal_topic(context, TRANSACTION_STATE)?;
            let exists = applications::create_state_topic(context) && has_topic(context.world(), TRANSACTION_STATE);
            exists
                .then_some(())
                .ok_or(AdminFailure::Failed(Code::InvalidReplicationFactor))
        }
        Admin::AddPartitions(topic, count, rows) => return add_partitions_at(context, topic, *count, rows),
        Admin::DeleteTopic(topic) => operator::delete_topic(context, topic),
        Admin::AlterConfigs {
            topic,
            broker,
            set,
            removed,
        } => {
            let of_brokers = broker.map_or(Entity::BrokerDefault, Entity::Broker);
            let entity = topic.clone().map_or(of_brokers, Entity::Topic);
            let removed = check_change(context.core(), &entity, set, removed)?;
            let printed = operator::alter_configs(context, &entity, set, &removed, "");
            let refused = || AdminError::new(INVALID_CONFIG, printed.stderr.join(" "));
            return (printed.exit_code == 0).then_some(()).ok_or_else(refused);
        }
        Admin::Elect(partition, election) => request_controller(context, Command::Elect(*partition, *election)),
        Admin::Reassign(partition, None) => request_controller(context, Command::CancelReassignment(*partition)),
        Admin::Reassign(partition, Some(target)) => {
            check_replicas(context.world(), std::slice::from_ref(target), target.len())?;
            growth::reserve_replicas(context, *partition, target)?;
            request_controller(context, Command::Reassign(*partition, target.iter().copied().collect()))
        }
        Admin::DeleteRecords(broker, partition, below) => {
            context.operator_mut().set_response(None);
            let command = Command::DeleteRecords(*partition, *below);
            if replica_log(context.world(), *broker, *partition).is_some() {
                context.perform(&Action::Command(Node::Broker(*broker), command));
            }
            let response = context.operator().response().unwrap_or(Err(Code::NotLeaderOrFollower));
            response.map_err(AdminFailure::Failed)
        }
    };
    result.map_err(|failure| admin_error(context.settings(), failure))
}

/// Differs from Kafka: if an admin client adds partitions with explicit replicas, the controller first places them
/// itself, and then moves them. Kafka creates them on the requested brokers.
fn add_partitions_at(
    context: &mut dyn OperatorContext<'_>,
    name: &str,
    count: u32,
    rows: &[Vec<BrokerId>],
) -> Result<(), AdminError> {
    let sizes: Vec<usize> = names::partitions(context.world().config(), name)
        .filter_map(|one| Some(controlled(context.world()).partition(one)?.replicas.len()))
        .collect();
    let has_new_rows = !rows.is_empty() && count as usize > sizes.len();
    if has_new_rows && let Some(size) = sizes.first() {
        if sizes.len() + rows.len() != count as usize {
            let message = "The number of assignments differs from the number of new partitions.";
            return Err(AdminError::new(Code::InvalidReplicaAssignment.name(), message));
        }
        check_replicas(context.world(), rows, *size)?;
    }
    growth::reserve_partitions(context, name, count)?;
    operator::add_partitions(context, name, count).map_err(|failure| admin_error(context.settings(), failure))?;
    let config = context.world().shared_config();
    let mut new = names::partitions(&config, name).skip(sizes.len()).zip(rows);
    new.try_for_each(|(partition, row)| administer(context, &Admin::Reassign(partition, Some(row.clone()))))
}

fn admin_error(cluster_settings: &ClusterSettings, failure: AdminFailure) -> AdminError {
    match failure {
        AdminFailure::Refused(refusal) => {
            AdminError::new(error_name(&refusal), refusal.message(cluster_settings.release()))
        }
        AdminFailure::Failed(code) => code.into(),
        AdminFailure::Unanswered => Code::RequestTimedOut.into(),
    }
}

fn request_controller(context: &mut dyn Driver<'_>, command: Command) -> Result<(), AdminFailure> {
    context
        .request_controller(command)
        .ok_or(AdminFailure::Unanswered)?
        .map_err(AdminFailure::Failed)
}

/// Checks that each row has so many different registered brokers. Kafka: `validateManualPartitionAssignment`.
fn check_replicas(world: &World<'_>, rows: &[Vec<BrokerId>], size: usize) -> Result<(), AdminError> {
    let refused = |what: String| {
        let message = format!("The manual partition assignment includes {what}.");
        Err(AdminError::new(Code::InvalidReplicaAssignment.name(), message))
    };
    for row in rows {
        if row.is_empty() || row.len() != size {
            return refused(format!("a partition with {} replica(s)", row.len()));
        }
        for (at, id) in row.iter().enumerate() {
            if world.config().broker_ids().all(|known| known != *id) {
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
pub(crate) fn check_topic(core: &Core<'_>, topic: &Topic) -> Result<(), AdminError> {
    let name = &topic.name;
    let config = core.world().config();
    if !is_topic_name(name) {
        return Err(Code::InvalidTopic.into());
    }
    let mut others = config.topics.iter().map(|other| &other.name);
    let same = others.find(|other| other.replace('.', "_") == name.replace('.', "_") && has_topic(core.world(), other));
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
            check_replicas(core.world(), rows, rows.first().map_or(0, Vec::len))?;
            return check_values(&core.settings, &Entity::Topic(name.clone()), &topic_configs(topic), &[]);
        }
    };
    Err(admin_error(&core.settings, AdminFailure::Refused(refusal)))
}

/// Checks a change of settings, and changes nothing. Returns those of the deleted settings that are set.
pub(crate) fn check_change(
    core: &Core<'_>,
    entity: &Entity,
    set: &[(String, String)],
    removed: &[String],
) -> Result<Vec<String>, AdminError> {
    if matches!(entity, Entity::Topic(topic) if !has_topic(core.world(), topic)) {
        return Err(Code::UnknownTopicOrPartition.into());
    }
    let current = core.settings.configs().of(entity);
    let is_set = |name: &&String| current.is_some_and(|values| values.contains_key(*name));
    let removed: Vec<String> = removed.iter().filter(is_set).cloned().collect();
    check_values(&core.settings, entity, set, &removed).map(|()| removed)
}

fn check_values(
    cluster_settings: &ClusterSettings,
    entity: &Entity,
    set: &[(String, String)],
    removed: &[String],
) -> Result<(), AdminError> {
    let mut names = set.iter().map(|(name, _)| name);
    if let (Entity::Topic(_), Some(name)) = (entity, names.find(|name| !is_topic_setting(name))) {
        let message = format!("Unknown topic config name: {name}");
        return Err(AdminError::new(INVALID_CONFIG, message));
    }
    if let Err(ConfigRefusal::Rejected { class, message, .. }) =
        cluster_settings.configs().clone().alter(entity, set, removed, "")
    {
        let name = match class {
            "InvalidRequestException" => Code::InvalidRequest.name(),
            _ => INVALID_CONFIG,
        };
        return Err(AdminError::new(name, message));
    }
    // The server of external clients has the timestamps of their records, and follows this setting.
    let mut for_model = set.to_vec();
    for_model.retain(|(name, _)| name != "message.timestamp.type");
    Ok(check_settings(entity, &for_model)?)
}

/// Returns the error code of a refusal.
fn error_name(refusal: &TopicRefusal) -> &'static str {
    match refusal {
        TopicRefusal::AlreadyExists { .. } => "TOPIC_ALREADY_EXISTS",
        TopicRefusal::Collides { .. } => Code::InvalidTopic.name(),
        TopicRefusal::TooFewBrokers { .. }
        | TopicRefusal::AllBrokersFenced { .. }
        | TopicRefusal::ReplicationFactorOutOfRange => Code::InvalidReplicationFactor.name(),
        TopicRefusal::AllReplicasDown { .. } | TopicRefusal::Unregistered { .. } => {
            Code::InvalidReplicaAssignment.name()
        }
        TopicRefusal::NoPartitions | TopicRefusal::NotAnIncrease { .. } => Code::InvalidPartitions.name(),
        TopicRefusal::WrongSetting { .. } => INVALID_CONFIG,
        TopicRefusal::ReassignmentInProgress { .. } => "REASSIGNMENT_IN_PROGRESS",
        TopicRefusal::DoesNotExist { .. } => Code::UnknownTopicOrPartition.name(),
    }
}

/// Returns the settings that a topic is created with.
pub(crate) fn topic_configs(topic: &Topic) -> Vec<(String, String)> {
    let settings = topic.config.iter();
    settings
        .map(|(name, value)| (name.clone(), value.to_string()))
        .collect()
}
