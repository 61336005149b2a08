//! The flags of the tools for topics, settings, leaders, replicas and offsets.

use clap::{ArgGroup, Args};

use super::FILE;
use super::values::Properties;
use super::values::{self, List, PartitionPattern, Pattern, Plan};
use crate::ids::{NodeId, TopicPartition};
use crate::tools::describe::Filter;
use crate::tools::election::ElectionType;

/// Returns a group of flags of which a command has exactly one.
pub(super) fn one_of<const N: usize>(name: &'static str, flags: [&'static str; N]) -> ArgGroup {
    ArgGroup::new(name).args(flags).required(true)
}

/// `kafka-topics`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = one_of("verb", ["create", "alter", "delete", "describe", "list"]))]
pub struct Topics {
    /// Creates a topic.
    #[arg(long, requires = "topic")]
    pub create: bool,
    /// Adds partitions.
    #[arg(long, requires_all = ["topic", "partitions"], conflicts_with_all = ["config", "replication_factor"])]
    pub alter: bool,
    /// Deletes topics.
    #[arg(long, requires = "topic")]
    pub delete: bool,
    /// Prints leaders, replicas and the ISR.
    #[arg(long)]
    pub describe: bool,
    /// Prints the names of topics.
    #[arg(long)]
    pub list: bool,
    /// A name. Except with --create, also a regular expression.
    #[arg(long, value_parser = Pattern::parse)]
    pub topic: Option<Pattern>,
    /// The number of partitions.
    #[arg(long, alias = "partition")]
    pub partitions: Option<u32>,
    /// The number of replicas of each partition.
    #[arg(long)]
    pub replication_factor: Option<u32>,
    /// The replicas of each partition, such as 1:2,2:3.
    #[arg(long, value_parser = values::assignment)]
    pub replica_assignment: Option<List<Vec<NodeId>>>,
    /// A setting of the new topic, as name=value.
    #[arg(long, value_parser = values::setting)]
    pub config: Vec<(String, String)>,
    /// Succeeds if the topic exists already.
    #[arg(long)]
    pub if_not_exists: bool,
    /// Succeeds if the topic does not exist.
    #[arg(long)]
    pub if_exists: bool,
    /// Leaves out the topics of coordinators.
    #[arg(long)]
    pub exclude_internal: bool,
    /// Prints only the first line of topics with settings of their own.
    #[arg(long)]
    pub topics_with_overrides: bool,
    /// Prints only partitions with replicas outside the ISR.
    #[arg(long)]
    under_replicated_partitions: bool,
    /// Prints only partitions without a leader.
    #[arg(long)]
    unavailable_partitions: bool,
    /// Prints only partitions whose ISR is below min.insync.replicas.
    #[arg(long)]
    under_min_isr_partitions: bool,
    /// Prints only partitions whose ISR is at min.insync.replicas.
    #[arg(long)]
    at_min_isr_partitions: bool,
}

impl Topics {
    /// Returns the partitions that `--describe` prints.
    pub fn filter(&self) -> Filter {
        let filters = [
            (self.under_replicated_partitions, Filter::UnderReplicated),
            (self.unavailable_partitions, Filter::Unavailable),
            (self.under_min_isr_partitions, Filter::UnderMinIsr),
            (self.at_min_isr_partitions, Filter::AtMinIsr),
        ];
        let given = filters.into_iter().find(|(is_given, _)| *is_given);
        given.map_or(Filter::None, |(_, filter)| filter)
    }

    /// Returns the text of `--topic`.
    pub fn name(&self) -> &str {
        self.topic.as_ref().map_or("", |pattern| &pattern.text)
    }
}

/// `kafka-configs`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = one_of("verb", ["alter", "describe"]))]
#[command(group = one_of("entity", ["entity_type", "topic", "broker", "broker_defaults"]))]
#[command(group = ArgGroup::new("change").args(["add_config", "add_config_file", "delete_config"]).multiple(true))]
pub struct Configs {
    /// Changes settings.
    #[arg(long, requires = "change")]
    pub alter: bool,
    /// Prints the settings that were changed.
    #[arg(long)]
    pub describe: bool,
    /// Prints all settings.
    #[arg(long)]
    pub all: bool,
    /// The kind of entity.
    #[arg(long, value_parser = ["topics", "brokers"])]
    pub entity_type: Option<String>,
    /// The name of a topic, or the id of a broker.
    #[arg(long)]
    pub entity_name: Option<String>,
    /// The defaults of all brokers.
    #[arg(long)]
    pub entity_default: bool,
    /// The name of a topic.
    #[arg(long)]
    pub topic: Option<String>,
    /// The id of a broker.
    #[arg(long)]
    pub broker: Option<String>,
    /// The defaults of all brokers.
    #[arg(long)]
    pub broker_defaults: bool,
    /// New values, such as `a=1,b=[x,y]`.
    #[arg(long, value_parser = values::settings)]
    pub add_config: Option<Properties>,
    /// New values in a properties file.
    #[arg(long, value_name = FILE, value_parser = values::properties)]
    pub add_config_file: Option<Properties>,
    /// The names of settings to remove.
    #[arg(long, value_delimiter = ',')]
    pub delete_config: Vec<String>,
}

/// `kafka-leader-election`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = one_of("partitions", ["topic", "path_to_json_file", "all_topic_partitions"]))]
pub struct LeaderElection {
    /// Either preferred or unclean.
    #[arg(long, value_parser = election_type)]
    pub election_type: ElectionType,
    /// The topic of a single partition.
    #[arg(long, requires = "partition")]
    topic: Option<String>,
    /// The number of that partition.
    #[arg(long)]
    partition: Option<u32>,
    /// A list of partitions.
    #[arg(long, value_name = FILE, value_parser = values::partitions)]
    path_to_json_file: Option<List<TopicPartition>>,
    /// Elects a leader for each partition.
    #[arg(long)]
    all_topic_partitions: bool,
}

impl LeaderElection {
    /// Returns the named partitions. `None` is all partitions.
    pub fn partitions(&self) -> Option<Vec<TopicPartition>> {
        let single = self.topic.as_ref().zip(self.partition);
        let single = single.map(|(topic, number)| vec![TopicPartition::new(topic, number)]);
        single.or_else(|| self.path_to_json_file.clone())
    }
}

fn election_type(text: &str) -> Result<ElectionType, String> {
    match text.to_lowercase().as_str() {
        "preferred" => Ok(ElectionType::Preferred),
        "unclean" => Ok(ElectionType::Unclean),
        _ => Err(format!("`{text}` is neither preferred nor unclean")),
    }
}

/// `kafka-reassign-partitions`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = one_of("verb", ["generate", "execute", "verify", "cancel", "list"]))]
pub struct ReassignPartitions {
    /// Proposes a plan.
    #[arg(long, requires_all = ["topics_to_move_json_file", "broker_list"])]
    pub generate: bool,
    /// Starts a plan.
    #[arg(long, requires = "reassignment_json_file")]
    pub execute: bool,
    /// Prints the progress of a plan.
    #[arg(long, requires = "reassignment_json_file")]
    pub verify: bool,
    /// Cancels a plan.
    #[arg(long, requires = "reassignment_json_file")]
    pub cancel: bool,
    /// Prints the reassignments in progress.
    #[arg(long)]
    pub list: bool,
    /// The plan.
    #[arg(long, value_name = FILE, value_parser = Plan::parse)]
    pub reassignment_json_file: Option<Plan>,
    /// The topics of a proposal.
    #[arg(long, value_name = FILE, value_parser = values::topics)]
    pub topics_to_move_json_file: Option<List<String>>,
    /// The brokers of a proposal.
    #[arg(long, value_delimiter = ',')]
    pub broker_list: Vec<NodeId>,
    /// The proposal ignores the racks of the brokers.
    #[arg(long)]
    pub disable_rack_aware: bool,
    /// Starts while another reassignment is in progress.
    #[arg(long)]
    pub additional: bool,
    /// Keeps the throttles after --verify and --cancel.
    #[arg(long)]
    pub preserve_throttles: bool,
    /// Bytes per second that each broker sends to the new replicas, and that each receives for them.
    #[arg(long)]
    pub throttle: Option<String>,
    /// Bytes per second between log directories. The limit is shown, but not applied.
    #[arg(long)]
    pub replica_alter_log_dirs_throttle: Option<String>,
}

/// `kafka-delete-records`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct DeleteRecords {
    /// Each partition with the first offset to keep. The offset -1 deletes all committed records.
    #[arg(long, value_name = FILE, value_parser = values::offsets)]
    pub offset_json_file: List<(TopicPartition, Option<u32>)>,
}

/// `kafka-get-offsets`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct GetOffsets {
    /// A name or a regular expression.
    #[arg(long, value_parser = Pattern::parse)]
    pub topic: Option<Pattern>,
    /// The numbers of partitions.
    #[arg(long, value_delimiter = ',')]
    pub partitions: Vec<u32>,
    /// Patterns such as `orders:0,events.*:2-5`.
    #[arg(long, value_delimiter = ',', value_parser = PartitionPattern::parse, conflicts_with_all = ["topic", "partitions"])]
    pub topic_partitions: Vec<PartitionPattern>,
    /// One of latest (-1), earliest (-2), max-timestamp (-3), or milliseconds since 1970.
    #[arg(long, default_value = "latest", value_parser = Position::parse)]
    pub time: Position,
    /// Leaves out the topics of coordinators.
    #[arg(long)]
    pub exclude_internal_topics: bool,
}

/// A place in a log. Kafka: `OffsetSpec`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Position {
    /// The log start offset.
    Start,
    /// The high watermark.
    End,
    /// The first record with the highest timestamp.
    Newest,
    /// The first record at or after this time, in milliseconds since 1970.
    Time(i64),
    /// The first offset that the leader does not read from the remote store.
    LocalStart,
    /// The last offset that is copied to the remote store.
    LatestTiered,
}

impl Position {
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        match (text, text.parse()) {
            ("latest" | "-1", _) => Ok(Self::End),
            ("earliest" | "-2", _) => Ok(Self::Start),
            ("earliest-local" | "-4", _) => Ok(Self::LocalStart),
            ("latest-tiered" | "-5", _) => Ok(Self::LatestTiered),
            ("max-timestamp" | "-3", _) => Ok(Self::Newest),
            (_, Ok(time @ 0..)) => Ok(Self::Time(time)),
            _ => Err(format!(
                "`{text}` is not latest, earliest, earliest-local, latest-tiered, max-timestamp or a time in milliseconds"
            )),
        }
    }
}
