//! The output of `kafka-consumer-groups` when it changes offsets or deletes groups, as recorded in `clients-offsets-tool-*`.

use std::collections::BTreeMap;

use super::groups::{GroupState, cells, hashed, table, timed_out};
use super::java_hash::{InitialTable, hash_map_order, string_hash};
use super::output::{ToolOutput, comma_list};
use super::usage::{CONSUMER_GROUPS, misused};
use super::{KafkaRelease, Release};
use crate::ids::{PartitionIndex, TopicPartition};

/// The offsets of each group.
pub type GroupOffsets = BTreeMap<String, BTreeMap<TopicPartition, i64>>;

const ERRORS: &str = "org.apache.kafka.common.errors";
const EXECUTION: &str = "java.util.concurrent.ExecutionException";
const UNKNOWN_PARTITION: &str = "This server does not host this topic-partition.";

/// Returns partitions in the order in which the tool handles them.
pub fn in_tool_order(edition: KafkaRelease, partitions: Vec<TopicPartition>) -> Vec<TopicPartition> {
    hashed(edition, partitions)
}

/// Returns groups in the order of the admin client's result, a hash map that is sized for them.
pub fn in_admin_order(groups: &[String]) -> Vec<&String> {
    let table = InitialTable::SizedFor(groups.len() * 4 / 3 + 1);
    hash_map_order(groups.iter().collect(), table, |name| string_hash(name))
}

/// Returns group, topic, partition and offset of each new offset.
fn rows(edition: KafkaRelease, new: &GroupOffsets) -> Vec<Vec<String>> {
    let groups = hash_map_order(new.iter().collect(), InitialTable::Default, |(name, _)| {
        string_hash(name)
    });
    let of_group = |(group, offsets): (&String, &BTreeMap<TopicPartition, i64>)| {
        let row = |name: TopicPartition| {
            let offset = offsets[&name].to_string();
            cells([group, &name.topic, &name.partition.to_string(), &offset])
        };
        let partitions = hashed(edition, offsets.keys().cloned().collect());
        partitions.into_iter().map(row).collect::<Vec<_>>()
    };
    groups.into_iter().flat_map(of_group).collect()
}

/// Returns a table behind an empty line. Its last column has at least 15 characters.
fn padded_table(edition: KafkaRelease, widths: &[usize], mut rows: Vec<Vec<String>>) -> Vec<String> {
    for cell in rows.iter_mut().filter_map(|row| row.last_mut()) {
        *cell = format!("{cell:<15}");
    }
    let lines = table(widths, &rows);
    match edition.release() {
        // These releases print no line ends.
        Release::V3_8 | Release::V3_9 => vec![String::new(), lines.concat()],
        _ => [String::new()].into_iter().chain(lines).collect(),
    }
}

/// Returns the table of `--reset-offsets`.
pub fn reset(edition: KafkaRelease, new: &GroupOffsets) -> Vec<String> {
    if new.is_empty() {
        return vec![String::new()];
    }
    let head = cells(["GROUP", "TOPIC", "PARTITION", "NEW-OFFSET"]);
    let rows: Vec<Vec<String>> = [head].into_iter().chain(rows(edition, new)).collect();
    if edition.release() >= Release::V4_2 {
        [String::new()].into_iter().chain(table(&[15, 15, 10], &rows)).collect()
    } else {
        padded_table(edition, &[30, 30, 10], rows)
    }
}

/// Returns the lines of `--export`. They have no group if the command names a single one.
pub fn export(edition: KafkaRelease, new: &GroupOffsets, is_single: bool) -> Vec<String> {
    let line = |row: Vec<String>| row[usize::from(is_single)..].join(",");
    rows(edition, new).into_iter().map(line).collect()
}

/// Returns the lines for a group with members, whose offsets stay.
pub fn not_inactive(group: &str, state: GroupState) -> [String; 2] {
    let sentence = format!(
        "Error: Assignments can only be reset if the group '{group}' is inactive, but the current state is {}.",
        state.name()
    );
    [String::new(), sentence]
}

/// Returns the lines for a group that the file of `--from-file` does not name.
pub fn not_planned(group: &str) -> [String; 2] {
    [String::new(), format!("Error: No reset plan for group {group} found.")]
}

/// Returns the lines for a partition without a record at or after a time.
pub fn falls_back(name: &TopicPartition) -> [String; 2] {
    let TopicPartition { topic, partition } = name;
    let sentence =
        format!("Warn: Partition {partition} from topic {topic} is empty. Falling back to latest known offset.");
    [String::new(), sentence]
}

/// The reason why `--reset-offsets` changes no offset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResetOffsetsError {
    /// No flag names the new offsets.
    NoTarget,
    /// Neither `--topic` nor `--all-topics`.
    NoScope,
    /// `--shift-by` finds no committed offset of this partition.
    NotCommitted(TopicPartition),
    /// The value of `--to-datetime` has no `T`.
    DateWithoutTime,
    /// This value of `--to-datetime` has another form.
    Date(String),
    /// The value of `--by-duration` has another form.
    Duration,
    /// A line of `--from-file` has another form.
    File,
    /// A topic does not exist.
    UnknownTopic,
    /// These partitions do not exist.
    UnknownPartitions(Vec<TopicPartition>),
    /// These partitions have no leader.
    Leaderless(Vec<TopicPartition>),
}

/// Returns the output of a reset that fails.
pub fn not_reset(edition: KafkaRelease, why: &ResetOffsetsError) -> ToolOutput {
    let usage = |sentence: String| misused(edition, CONSUMER_GROUPS, sentence);
    let unknown = format!("{ERRORS}.UnknownTopicOrPartitionException");
    let is_unwrapped = edition.release() >= Release::V4_2;
    match why {
        ResetOffsetsError::NoTarget => usage(
            "Option '[reset-offsets]' requires one of the following scenarios: [[to-offset], [to-current], [to-datetime], \
             [from-file], [by-duration], [to-earliest], [to-latest], [shift-by]]"
                .to_owned(),
        ),
        ResetOffsetsError::NoScope => usage("One of the reset scopes should be defined: --all-topics, --topic.".to_owned()),
        ResetOffsetsError::NotCommitted(name) => usage(format!(
            "Cannot shift offset for partition {name} since there is no current committed offset"
        )),
        ResetOffsetsError::DateWithoutTime => runtime_exception(&[
            "java.text.ParseException: Error parsing timestamp. It does not contain a 'T' according to ISO8601 format",
        ]),
        ResetOffsetsError::Date(text) => runtime_exception(&[&format!(r#"java.text.ParseException: Unparseable date: "{text}""#)]),
        ResetOffsetsError::Duration => exception_output("java.time.format.DateTimeParseException", "Text cannot be parsed to a Duration"),
        ResetOffsetsError::File => exception_output("java.lang.RuntimeException", "a line of the file is not topic,partition,offset"),
        ResetOffsetsError::UnknownTopic if is_unwrapped => exception_output(&unknown, UNKNOWN_PARTITION),
        ResetOffsetsError::UnknownTopic => {
            let cause = format!("{unknown}: {UNKNOWN_PARTITION}");
            runtime_exception(&[&format!("{EXECUTION}: {cause}"), &cause])
        }
        // Differs from Kafka: `kafka-consumer-groups --reset-offsets` fails immediately for a partition that does not
        // exist. Before 4.2, the real tool first asks for the leader until its timeout.
        ResetOffsetsError::UnknownPartitions(_) if !is_unwrapped => {
            let cause = timed_out("listOffsets(api=METADATA)");
            runtime_exception(&[&format!("{EXECUTION}: {cause}"), &cause])
        }
        ResetOffsetsError::UnknownPartitions(names) => {
            exception_output(&unknown, &format!(r#"The partitions "{}" do not exist"#, comma_list(names)))
        }
        ResetOffsetsError::Leaderless(names) => exception_output(
            &format!("{ERRORS}.LeaderNotAvailableException"),
            &format!(r#"The partitions "{}" have no leader"#, comma_list(names)),
        ),
    }
}

/// Returns the output of a command that ends with an exception.
fn exception_output(class: &str, message: &str) -> ToolOutput {
    let sentence = format!("Error: Executing consumer group command failed due to {message}");
    ToolOutput::success(vec![String::new(), sentence]).after([format!("{class}: {message}")])
}

/// Returns the output for a `RuntimeException` with these causes, the outer one first.
fn runtime_exception(causes: &[&str]) -> ToolOutput {
    let mut output = exception_output("java.lang.RuntimeException", causes[0]);
    output
        .stderr
        .extend(causes.iter().map(|cause| format!("Caused by: {cause}")));
    output
}

/// The reason why the offset of a partition cannot be deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeleteOffsetError {
    /// The group does not exist.
    UnknownGroup,
    /// The topic or the partition does not exist.
    UnknownPartition,
    /// A member reads the topic.
    Subscribed,
}

/// A topic, the number of a partition unless the topic is unknown, and the error of its deletion.
pub type DeletedOffset = (String, Option<PartitionIndex>, Option<DeleteOffsetError>);

/// Returns the output of `--delete-offsets`.
pub fn offsets_deleted(
    edition: KafkaRelease,
    group: &str,
    topics: &[&str],
    mut results: Vec<DeletedOffset>,
) -> ToolOutput {
    let is_new = edition.release() >= Release::V4_1;
    let either = |old: &str, new: &str| if is_new { new.to_owned() } else { old.to_owned() };
    let error = results.iter().find_map(|(_, number, error)| number.and(*error));
    let sentence = match error {
        None => either(
            &format!(
                "Request succeed for deleting offsets with topic {} group {group}",
                topics.join(", ")
            ),
            &format!("Request succeeded for deleting offsets from group {group}."),
        ),
        Some(DeleteOffsetError::UnknownGroup) => either(
            &format!("Error: '{group}' does not exist."),
            "Error: The group id does not exist.",
        ),
        Some(DeleteOffsetError::UnknownPartition | DeleteOffsetError::Subscribed) => either(
            "Error: Encounter some partition level error, see the follow-up details:",
            "Error: Encountered some partition-level error, see the follow-up details.",
        ),
    };
    results.sort_by_key(|(topic, number, _)| format!("{topic}{}", number.unwrap_or_default()));
    let row = |(topic, number, error): DeletedOffset| {
        let status = error.map_or_else(
            || "Successful".to_owned(),
            |error| format!("Error: {}{ERRORS}.{}", either(":", ""), error.exception()),
        );
        let number = number.map_or_else(|| either("Not Provided", "-"), |number| number.to_string());
        vec![topic, number, status]
    };
    let head = cells(["TOPIC", "PARTITION", "STATUS"]);
    let rows = [head].into_iter().chain(results.into_iter().map(row)).collect();
    let table = padded_table(edition, if is_new { &[15, 10] } else { &[30, 15] }, rows);
    let lines = error.map(|_| String::new()).into_iter().chain([sentence]).chain(table);
    ToolOutput::success(lines.collect())
}

impl DeleteOffsetError {
    fn exception(self) -> String {
        match self {
            Self::UnknownGroup => DeleteGroupError::NotFound.exception().to_owned(),
            Self::UnknownPartition => format!("UnknownTopicOrPartitionException: {UNKNOWN_PARTITION}"),
            Self::Subscribed => {
                "GroupSubscribedToTopicException: Deleting offsets of a topic is forbidden while the consumer \
                                 group is actively subscribed to it."
                    .to_owned()
            }
        }
    }
}

/// The reason why a group cannot be deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeleteGroupError {
    /// It has members.
    NotEmpty,
    /// It does not exist.
    NotFound,
}

impl DeleteGroupError {
    fn exception(self) -> &'static str {
        match self {
            Self::NotEmpty => "GroupNotEmptyException: The group is not empty.",
            Self::NotFound => "GroupIdNotFoundException: The group id does not exist.",
        }
    }
}

/// Returns the output of `--delete`: the failures come first.
pub fn groups_deleted(edition: KafkaRelease, results: Vec<(String, Option<DeleteGroupError>)>) -> ToolOutput {
    let results = hash_map_order(results, InitialTable::Default, |(name, _)| string_hash(name));
    let (deleted, failed): (Vec<_>, Vec<_>) = results.iter().partition(|(_, error)| error.is_none());
    let names: Vec<&str> = deleted.iter().map(|(name, _)| name.as_str()).collect();
    // The first releases of the tool in Java have misplaced quotes, and print the wrapping exception.
    let is_first_port = matches!(edition.release(), Release::V3_8 | Release::V3_9);
    if failed.is_empty() {
        let names = names.join(if is_first_port { ", " } else { "', '" });
        return ToolOutput::success(vec![format!(
            "Deletion of requested consumer groups ('{names}') was successful."
        )]);
    }
    let is_wrapped = edition.release() < Release::V4_0;
    let wrapper = if is_wrapped {
        format!("{EXECUTION}: ")
    } else {
        String::new()
    };
    let mut lines = vec![
        String::new(),
        "Error: Deletion of some consumer groups failed:".to_owned(),
    ];
    lines.extend(failed.iter().filter_map(|(name, error)| {
        let exception = error.map(DeleteGroupError::exception)?;
        Some(format!(
            "* Group '{name}' could not be deleted due to: {wrapper}{ERRORS}.{exception}"
        ))
    }));
    if !names.is_empty() {
        let (between, end) = if is_first_port { ("'", "', '") } else { ("', '", "'") };
        let sentence = format!(
            "These consumer groups were deleted successfully: '{}{end}",
            names.join(between)
        );
        lines.extend([String::new(), sentence]);
    }
    ToolOutput::success(lines)
}

/// Returns the warning for an offset outside the log, which the tool replaces.
pub fn adjusted(edition: KafkaRelease, partition: &TopicPartition, asked: i64, set: i64) -> String {
    let (relation, end) = if asked > set {
        ("higher", "latest")
    } else {
        ("lower", "earliest")
    };
    let stop = if edition.release() >= Release::V4_4 { "." } else { "" };
    let class = match edition.release() {
        release if release >= Release::V4_4 => "org.apache.kafka.tools.GroupOffsetsResetter",
        Release::V4_2 | Release::V4_3 => "org.apache.kafka.tools.OffsetsUtils",
        release if release >= Release::V3_8 => "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
        _ => "kafka.admin.ConsumerGroupCommand$",
    };
    format!(
        "WARN New offset ({asked}) is {relation} than {end} offset for topic partition {partition}. Value will be set to \
         {set}{stop} ({class})"
    )
}

/// Returns the warning for `--reset-offsets` without `--execute` and `--dry-run`.
pub fn reset_unsaid(edition: KafkaRelease) -> String {
    let future = if edition.release() >= Release::V4_0 {
        " In version 5.0, this command will require either --dry-run or --execute to be specified."
    } else {
        "In a future major release, the default behavior of this command will be to prompt the user before executing \
                  the reset rather than doing a dry run."
    };
    format!(
        "WARN: No action will be performed as the --execute option is missing.{future} You should add the --dry-run option \
         explicitly if you are scripting this command and want to keep the current default behavior without prompting."
    )
}
