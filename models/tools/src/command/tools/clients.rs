//! The flags of the tools that produce and consume.

use clap::Args;
use models::terms::Acks;

use super::FILE;
use super::admin::{Position, one_of};
use super::values::Properties;
use super::values::{self, Pattern};

/// Maximum records of a command, and of all clients and events of a scenario together.
pub const RECORDS_MAX: u64 = 100_000;

/// The properties of a client that a file and flags set.
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub(crate) struct ClientProperties {
    /// A property of the client, as name=value.
    #[arg(long, value_parser = values::setting, visible_aliases = ["producer-property", "consumer-property"])]
    command_property: Vec<(String, String)>,
    /// Properties of the client in a file.
    #[arg(long, value_name = FILE, value_parser = values::properties)]
    #[arg(visible_aliases = ["producer.config", "consumer.config"])]
    command_config: Option<Properties>,
}

impl ClientProperties {
    /// Returns the properties of the file, then the single ones, then those of these flags. A later one replaces an earlier one.
    pub(super) fn with(&self, flags: &[(&str, &Option<String>)]) -> Properties {
        let given = self.command_config.iter().flatten().chain(&self.command_property);
        let by_flags = flags
            .iter()
            .filter_map(|(name, value)| Some(((*name).to_owned(), (*value).clone()?)));
        given.cloned().chain(by_flags).collect()
    }
}

/// `kafka-console-producer`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct ConsoleProducer {
    /// The topic. It is created if it does not exist.
    #[arg(long)]
    pub topic: String,
    /// A property of the reader of lines: parse.key, key.separator, null.marker or ignore.error.
    #[arg(long, value_parser = values::setting, visible_alias = "property")]
    reader_property: Vec<(String, String)>,
    /// Properties of the reader in a file.
    #[arg(long, value_name = FILE, value_parser = values::properties)]
    reader_config: Option<Properties>,
    /// Waits for the response to each record.
    #[arg(long)]
    pub sync: bool,
    /// The value of acks.
    #[arg(long)]
    request_required_acks: Option<String>,
    /// The value of batch.size.
    #[arg(long, visible_alias = "max-partition-memory-bytes")]
    batch_size: Option<String>,
    /// The value of retries.
    #[arg(long)]
    message_send_max_retries: Option<String>,
    /// The value of linger.ms.
    #[arg(long)]
    timeout: Option<String>,
    /// The value of retry.backoff.ms.
    #[arg(long)]
    retry_backoff_ms: Option<String>,
    /// The value of request.timeout.ms.
    #[arg(long)]
    request_timeout_ms: Option<String>,
    /// The value of metadata.max.age.ms.
    #[arg(long)]
    metadata_expiry_ms: Option<String>,
    /// The value of max.block.ms.
    #[arg(long)]
    max_block_ms: Option<String>,
    #[command(flatten)]
    client: ClientProperties,
}

impl ConsoleProducer {
    /// Returns the properties of the producer.
    pub fn properties(&self) -> Properties {
        self.client.with(&[
            ("acks", &self.request_required_acks),
            ("batch.size", &self.batch_size),
            ("retries", &self.message_send_max_retries),
            ("linger.ms", &self.timeout),
            ("retry.backoff.ms", &self.retry_backoff_ms),
            ("request.timeout.ms", &self.request_timeout_ms),
            ("metadata.max.age.ms", &self.metadata_expiry_ms),
            ("max.block.ms", &self.max_block_ms),
        ])
    }

    /// Returns the properties of the reader of lines.
    pub fn reader(&self) -> impl Iterator<Item = &(String, String)> {
        self.reader_config.iter().flatten().chain(&self.reader_property)
    }
}

/// `kafka-console-consumer`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = one_of("topics", ["topic", "include"]))]
pub struct ConsoleConsumer {
    /// The topic. It is created if it does not exist.
    #[arg(long)]
    pub topic: Option<String>,
    /// A regular expression for topics.
    #[arg(long, visible_alias = "whitelist", value_parser = Pattern::parse)]
    pub include: Option<Pattern>,
    /// Reads this partition without a group.
    #[arg(long, requires = "topic", conflicts_with = "group")]
    pub partition: Option<u32>,
    /// The first offset in that partition: a number, earliest or latest.
    #[arg(long, requires = "partition", conflicts_with = "from_beginning", value_parser = First::parse)]
    pub offset: Option<First>,
    /// Begins at the first record, unless the group has committed an offset.
    #[arg(long)]
    pub from_beginning: bool,
    /// Ends after this number of records.
    #[arg(long)]
    pub max_messages: Option<i64>,
    /// Ends after so many milliseconds without a record.
    #[arg(long)]
    pub timeout_ms: Option<u64>,
    /// The value of group.id.
    #[arg(long)]
    group: Option<String>,
    /// The value of isolation.level.
    #[arg(long)]
    isolation_level: Option<String>,
    /// Only the default formatter is modelled.
    #[arg(long, value_parser = formatter)]
    formatter: Option<String>,
    /// A property of the formatter, such as print.key=true.
    #[arg(long, value_parser = values::setting, visible_alias = "property")]
    formatter_property: Vec<(String, String)>,
    /// Properties of the formatter in a file.
    #[arg(long, value_name = FILE, value_parser = values::properties)]
    formatter_config: Option<Properties>,
    #[command(flatten)]
    client: ClientProperties,
}

impl ConsoleConsumer {
    /// Returns the properties of the consumer.
    pub fn properties(&self) -> Properties {
        self.client.with(&[
            ("group.id", &self.group),
            ("isolation.level", &self.isolation_level),
            ("auto.offset.reset", &self.from_beginning.then(|| "earliest".to_owned())),
        ])
    }

    /// Returns the properties of the formatter.
    pub fn form(&self) -> impl Iterator<Item = &(String, String)> {
        self.formatter_config.iter().flatten().chain(&self.formatter_property)
    }
}

fn formatter(class: &str) -> Result<String, String> {
    if class.ends_with(".DefaultMessageFormatter") {
        Ok(class.to_owned())
    } else {
        Err(format!(
            "{class} is not modelled: `kafka-consumer-groups --describe` prints the offsets of groups"
        ))
    }
}

/// The value of `--offset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum First {
    /// An end of the log.
    At(Position),
    /// A certain record.
    Offset(u32),
}

impl First {
    fn parse(text: &str) -> Result<Self, String> {
        match (text.to_lowercase().as_str(), text.parse()) {
            ("earliest", _) => Ok(Self::At(Position::Start)),
            ("latest", _) => Ok(Self::At(Position::End)),
            (_, Ok(offset)) => Ok(Self::Offset(offset)),
            _ => Err(format!("`{text}` is not earliest, latest or an offset")),
        }
    }
}

/// `kafka-verifiable-producer`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct VerifiableProducer {
    /// The topic. It is created if it does not exist.
    #[arg(long)]
    pub topic: String,
    /// The number of records. Without it, the tool would never end.
    #[arg(long, value_parser = records)]
    pub max_messages: u32,
    /// Records per second. A negative number is no limit.
    #[arg(long, default_value_t = -1)]
    pub throughput: i64,
    /// One of -1, 1 and 0.
    #[arg(long, value_parser = values::acks)]
    pub acks: Option<Acks>,
    /// A number before each value.
    #[arg(long)]
    pub value_prefix: Option<u32>,
    /// The number of different keys. Default: records have no key.
    #[arg(long)]
    pub repeating_keys: Option<u32>,
    #[command(flatten)]
    client: ClientProperties,
}

impl VerifiableProducer {
    /// Returns the properties of the producer.
    pub fn properties(&self) -> Properties {
        let acks = self.acks.map(|acks| acks.text().to_owned());
        self.client.with(&[("acks", &acks)])
    }
}

fn records(text: &str) -> Result<u32, String> {
    let count = text.parse().ok().filter(|count| u64::from(*count) <= RECORDS_MAX);
    count.ok_or_else(|| format!("the tool writes at most {RECORDS_MAX} records here"))
}

/// `kafka-verifiable-consumer`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct VerifiableConsumer {
    /// The topic. It is created if it does not exist.
    #[arg(long)]
    pub topic: String,
    /// Ends after this number of records.
    #[arg(long)]
    pub max_messages: Option<i64>,
    /// Prints each record.
    #[arg(long)]
    pub verbose: bool,
    /// Commits periodically, and prints no commits.
    #[arg(long)]
    pub enable_autocommit: bool,
    /// The value of group.id.
    #[arg(long, required = true)]
    group_id: Option<String>,
    /// The value of group.instance.id.
    #[arg(long)]
    group_instance_id: Option<String>,
    /// The value of group.protocol.
    #[arg(long)]
    group_protocol: Option<String>,
    /// The value of group.remote.assignor.
    #[arg(long)]
    group_remote_assignor: Option<String>,
    /// The value of partition.assignment.strategy.
    #[arg(long)]
    assignment_strategy: Option<String>,
    /// The value of session.timeout.ms.
    #[arg(long)]
    session_timeout: Option<String>,
    /// The value of auto.offset.reset.
    #[arg(long, default_value = "earliest")]
    reset_policy: Option<String>,
    #[command(flatten)]
    client: ClientProperties,
}

impl VerifiableConsumer {
    /// Returns the properties of the consumer.
    pub fn properties(&self) -> Properties {
        self.client.with(&[
            ("group.id", &self.group_id),
            ("group.instance.id", &self.group_instance_id),
            ("group.protocol", &self.group_protocol),
            ("group.remote.assignor", &self.group_remote_assignor),
            ("partition.assignment.strategy", &self.assignment_strategy),
            ("session.timeout.ms", &self.session_timeout),
            ("auto.offset.reset", &self.reset_policy),
        ])
    }
}
