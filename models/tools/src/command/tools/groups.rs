//! The flags of the tools for consumer groups and transactions.

use clap::{Args, Subcommand};

use super::FILE;
use super::values::{Pattern, Scope};
use crate::ids::NodeId;
use crate::tools::Release;
use crate::tools::groups::GroupTable;

/// `kafka-consumer-groups`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct ConsumerGroups {
    /// Prints the names of groups.
    #[arg(long)]
    pub list: bool,
    /// Prints offsets, members or the state.
    #[arg(long)]
    pub describe: bool,
    /// Moves the offsets of groups without members.
    #[arg(long)]
    pub reset_offsets: bool,
    /// Deletes groups without members.
    #[arg(long)]
    pub delete: bool,
    /// Deletes the offsets of a group for some topics.
    #[arg(long)]
    pub delete_offsets: bool,
    /// The id of a group.
    #[arg(long)]
    pub group: Vec<String>,
    /// Selects all groups.
    #[arg(long)]
    pub all_groups: bool,
    /// A topic, or some of its partitions as in `orders:0,1`.
    #[arg(long, value_parser = Scope::parse)]
    pub topic: Vec<Scope>,
    /// Selects all partitions with committed offsets.
    #[arg(long)]
    pub all_topics: bool,
    /// Prints the table of offsets, which is the default.
    #[arg(long)]
    offsets: bool,
    /// Prints the table of members.
    #[arg(long)]
    members: bool,
    /// Prints the state. With --list, names of states select the groups.
    #[arg(long, num_args = 0..=1, value_delimiter = ',')]
    pub state: Option<Vec<String>>,
    /// Prints the protocol. With --list, classic or consumer selects the groups.
    #[arg(long = "type", num_args = 0..=1, value_delimiter = ',')]
    pub kind: Option<Vec<String>>,
    /// Adds epochs and assignments to a table.
    #[arg(long)]
    verbose: bool,
    /// The target of --reset-offsets.
    #[command(flatten)]
    pub target: ResetTarget,
    /// Stores the new offsets.
    #[arg(long)]
    pub execute: bool,
    /// Only prints the new offsets.
    #[arg(long)]
    pub dry_run: bool,
    /// Prints the new offsets as CSV, for --from-file.
    #[arg(long)]
    pub export: bool,
}

impl ConsumerGroups {
    /// Returns the first complaint of the tool about the combination of its flags. Kafka: `ConsumerGroupCommandOptions.checkArgs`.
    pub fn misuse(&self, release: Release) -> Option<String> {
        let (has_group, has_topic) = (!self.group.is_empty(), !self.topic.is_empty());
        let lacks_groups = !has_group && !self.all_groups;
        let tables = [self.members, self.offsets, self.state.is_some()];
        let verbs = [
            self.list,
            self.describe,
            self.delete,
            self.reset_offsets,
            self.delete_offsets,
        ];
        let several = |flags: &[bool]| flags.iter().filter(|is_given| **is_given).count() > 1;
        let needs_group = |verb: &str| format!("Option [{verb}] takes one of these options: [all-groups], [group]");
        let clash = |one: &str, other: &str| format!(r#"Option "[{one}]" can't be used with option "[{other}]""#);
        let newest_verb = if release >= Release::V4_0 {
            ", --validate-regex"
        } else {
            ""
        };
        Some(match self.target.given()[..] {
            // Up to 3.9 two sentences list the wrong flags.
            _ if self.describe && lacks_groups && release < Release::V4_0 => {
                "Option [describe] takes one of these options: [list], [describe], [delete], [reset-offsets]".to_owned()
            }
            _ if self.describe && lacks_groups => needs_group("describe"),
            _ if self.describe && several(&tables) => {
                "Option [describe] takes at most one of these options: [members], [offsets], [state]".to_owned()
            }
            _ if self.describe && self.state.as_ref().is_some_and(|states| !states.is_empty()) => {
                "Option [describe] does not take a value for [state]".to_owned()
            }
            _ if self.delete && lacks_groups => needs_group("delete"),
            _ if self.delete && has_topic => {
                "The consumer does not support topic-specific offset deletion from a consumer group.".to_owned()
            }
            _ if self.delete_offsets && !(has_group && has_topic) => {
                let other = if release < Release::V4_0 { "all-groups" } else { "topic" };
                format!("Option [delete-offsets] takes the following options: [group], [{other}]")
            }
            _ if self.reset_offsets && self.execute && self.dry_run => {
                "Option [reset-offsets] only accepts one of [execute] and [dry-run]".to_owned()
            }
            _ if self.reset_offsets && lacks_groups => needs_group("reset-offsets"),
            [one, other, ..] if self.reset_offsets => clash(one, other),
            _ if has_group && self.all_groups => clash("group", "all-groups"),
            _ if has_group && self.list => clash("group", "list"),
            _ if has_topic && self.list => clash("topic", "list"),
            _ if has_topic && self.describe => clash("topic", "describe"),
            _ if several(&verbs) || !verbs.contains(&true) => format!(
                "Command must include exactly one action: --list, --describe, --delete, --reset-offsets, --delete-offsets{newest_verb}"
            ),
            _ => return None,
        })
    }

    /// Returns the table of `--describe`.
    pub fn table(&self) -> GroupTable {
        match (self.state.is_some(), self.members, self.verbose) {
            (true, _, true) => GroupTable::Epochs,
            (true, _, false) => GroupTable::State,
            (false, true, true) => GroupTable::Assignments,
            (false, true, false) => GroupTable::Members,
            (false, false, true) => GroupTable::OffsetsWithEpochs,
            (false, false, false) => GroupTable::Offsets,
        }
    }
}

/// The flags that name new offsets. The tool itself reports wrong combinations and values.
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct ResetTarget {
    /// Resets to this offset.
    #[arg(long)]
    pub to_offset: Option<i64>,
    /// Resets to the first record at or after a time such as 2020-09-13T12:30:00.000.
    #[arg(long)]
    pub to_datetime: Option<String>,
    /// Resets to the first record that is younger than a duration such as PT1H.
    #[arg(long)]
    pub by_duration: Option<String>,
    /// Resets to the log start offset.
    #[arg(long)]
    pub to_earliest: bool,
    /// Resets to the high watermark.
    #[arg(long)]
    pub to_latest: bool,
    /// Keeps the committed offset.
    #[arg(long)]
    pub to_current: bool,
    /// Moves the committed offset by this number.
    #[arg(long)]
    pub shift_by: Option<i64>,
    /// Resets to the offsets in a file of --export.
    #[arg(long, value_name = FILE)]
    pub from_file: Option<String>,
}

impl ResetTarget {
    /// Returns the names of the given flags, in the order in which the tool checks them.
    pub fn given(&self) -> Vec<&'static str> {
        let all = [
            ("to-offset", self.to_offset.is_some()),
            ("to-datetime", self.to_datetime.is_some()),
            ("by-duration", self.by_duration.is_some()),
            ("to-earliest", self.to_earliest),
            ("to-latest", self.to_latest),
            ("to-current", self.to_current),
            ("shift-by", self.shift_by.is_some()),
            ("from-file", self.from_file.is_some()),
        ];
        let given = all.into_iter().filter(|(_, is_given)| *is_given);
        given.map(|(name, _)| name).collect()
    }
}

/// `kafka-transactions`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(arg_required_else_help = false)]
pub struct Transactions {
    /// The first word that is no flag.
    #[command(subcommand)]
    pub verb: TransactionVerb,
}

/// A verb of `kafka-transactions`.
#[derive(Clone, Debug, PartialEq, Eq, Subcommand)]
pub enum TransactionVerb {
    /// Prints all transactions.
    List {
        /// Selects transactions that began at least so many milliseconds ago.
        #[arg(long)]
        duration_filter: Option<u64>,
        /// Selects transactions by a regular expression for their id.
        #[arg(long, value_parser = Pattern::parse)]
        transactional_id_pattern: Option<Pattern>,
    },
    /// Prints the state of a transaction.
    Describe {
        /// The value of transactional.id.
        #[arg(long)]
        transactional_id: String,
    },
    /// Prints the producers that a partition has state of.
    DescribeProducers {
        /// The topic of the partition.
        #[arg(long)]
        topic: String,
        /// The number of the partition.
        #[arg(long)]
        partition: u32,
        /// Asks this replica instead of the leader.
        #[arg(long)]
        broker_id: Option<NodeId>,
    },
    /// Prints open transactions that their coordinator will not end.
    FindHanging {
        /// Searches the replicas of this broker.
        #[arg(long)]
        broker_id: Option<NodeId>,
        /// Searches this topic.
        #[arg(long)]
        topic: Option<String>,
        /// Searches this partition of the topic.
        #[arg(long)]
        partition: Option<u32>,
        /// The age in minutes from which a transaction counts.
        #[arg(long, default_value_t = 15)]
        max_transaction_timeout: u64,
    },
    /// Aborts a transaction in one partition.
    Abort {
        /// The topic of the partition.
        #[arg(long)]
        topic: String,
        /// The number of the partition.
        #[arg(long)]
        partition: u32,
        /// The first offset of the transaction.
        #[arg(long)]
        start_offset: i64,
    },
    /// Fences a producer, and aborts its transaction.
    #[command(name = "forceTerminateTransaction")]
    ForceTerminate {
        /// The value of transactional.id.
        #[arg(long = "transactionalId", alias = "transactional-id")]
        transactional_id: String,
    },
}
