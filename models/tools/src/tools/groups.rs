//! The output of `kafka-consumer-groups`, as recorded in `groups-combined-*`.

use std::collections::{BTreeMap, BTreeSet};

use super::java_hash::{InitialTable, hash_map_order, scala_map_order, string_hash, topic_partition_hash};
use super::output::{ToolOutput, comma_list};
use super::{KafkaRelease, Release};
use crate::ids::TopicPartition;

/// A group with everything that the tool prints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupView {
    /// `group.id`
    pub name: String,
    pub state: GroupState,
    /// The address of the coordinator with its id, such as `localhost:9092  (1)`.
    pub coordinator: String,
    /// Its generation.
    pub epoch: u32,
    /// With the consumer protocol: the epoch for which the targets of its members were computed.
    pub target_epoch: u32,
    /// Whether its members use the classic protocol.
    pub is_classic: bool,
    /// The name of the assignor. `None` for a classic group that is not stable.
    pub strategy: Option<&'static str>,
    pub members: Vec<MemberView>,
    /// The partitions with a committed offset or an owner.
    pub partitions: BTreeMap<TopicPartition, Progress>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupState {
    /// No members.
    Empty,
    /// Waits for the members.
    PreparingRebalance,
    /// Waits for the assignment of the leader.
    CompletingRebalance,
    /// The next heartbeat computes new targets.
    Assigning,
    /// Members move to their new partitions.
    Reconciling,
    /// All members have their partitions.
    Stable,
}

/// A member of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberView {
    /// The id that the coordinator gave it.
    pub id: String,
    /// `group.instance.id`
    pub instance: Option<String>,
    /// `client.id`
    pub client: String,
    pub partitions: BTreeSet<TopicPartition>,
    /// With the consumer protocol: its epoch, and the partitions that it should have.
    pub target: Option<(i32, BTreeSet<TopicPartition>)>,
    /// Whether it uses the consumer protocol.
    pub is_upgraded: bool,
}

/// The offsets of a partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The committed offset.
    pub committed: Option<i64>,
    /// The leader epoch of the last record before it.
    pub epoch: Option<i64>,
    /// The high watermark. `None` without a leader.
    pub end: Option<i64>,
}

impl Progress {
    /// Returns the number of records that the group has not committed.
    pub fn lag(self) -> Option<i64> {
        Some(self.end? - self.committed?)
    }
}

/// The tables of `--describe`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupTable {
    /// `--offsets`, the default.
    Offsets,
    /// `--offsets --verbose`
    OffsetsWithEpochs,
    /// `--members`
    Members,
    /// `--members --verbose`
    Assignments,
    /// `--state`
    State,
    /// `--state --verbose`
    Epochs,
}

/// The address that members have in all tables.
const HOST: &str = "/127.0.0.1";

/// Returns true if the tool has the tables of 4.0, which have room for the consumer protocol (KIP-848).
fn is_new(edition: KafkaRelease) -> bool {
    edition.release() >= Release::V4_0
}

/// Returns the partitions in the order of their rows.
fn in_rows(edition: KafkaRelease, partitions: Vec<TopicPartition>) -> Vec<TopicPartition> {
    if edition.release() >= Release::V4_2 {
        partitions
    } else {
        hashed(edition, partitions)
    }
}

/// Returns the partitions in the order of a hash map, of Scala up to 3.7, and of Java from 3.8 on.
pub(super) fn hashed(edition: KafkaRelease, partitions: Vec<TopicPartition>) -> Vec<TopicPartition> {
    let hash = |partition: &TopicPartition| topic_partition_hash(&partition.topic, partition.partition.0);
    if edition.release() < Release::V3_8 {
        scala_map_order(partitions, hash)
    } else {
        hash_map_order(partitions, InitialTable::Default, hash)
    }
}

/// Returns a table whose columns are at least so wide. The last column is as wide as its values.
pub(super) fn table(widths: &[usize], rows: &[Vec<String>]) -> Vec<String> {
    let width = |column: usize| {
        let longest = rows.iter().map(|row| row[column].chars().count()).max();
        longest.unwrap_or(0).max(widths[column])
    };
    let widths: Vec<usize> = (0..widths.len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let mut line = String::new();
        for (at, cell) in row.iter().enumerate() {
            match widths.get(at) {
                Some(width) => line.push_str(&format!("{cell:<width$} ")),
                None => line.push_str(cell),
            }
        }
        line
    };
    rows.iter().map(line).collect()
}

pub(super) fn cells<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(str::to_owned).to_vec()
}

fn or_dash(number: Option<i64>) -> String {
    number.map_or_else(|| "-".to_owned(), |number| number.to_string())
}

/// Returns the output of `--describe` for several groups. From 4.0 on, an unknown one ends the tool before its first table.
pub fn describe_all(
    edition: KafkaRelease,
    groups: &BTreeMap<&str, Option<GroupView>>,
    wanted: GroupTable,
) -> ToolOutput {
    if let Some((name, _)) = groups.iter().find(|(_, group)| group.is_none() && is_new(edition)) {
        return unknown(edition, name, wanted);
    }
    // 3.8 and 3.9 print no line end after a table of offsets, so the next empty line is missing.
    let lacks_line_end = matches!(edition.release(), Release::V3_8 | Release::V3_9)
        && matches!(wanted, GroupTable::Offsets | GroupTable::OffsetsWithEpochs);
    let (mut output, mut is_line_open) = (ToolOutput::default(), false);
    for (name, group) in groups {
        let next = describe(edition, name, group.as_ref(), wanted);
        let skipped = usize::from(is_line_open);
        if !next.stdout.is_empty() {
            is_line_open = lacks_line_end && group.is_some();
        }
        output.stdout.extend(next.stdout.into_iter().skip(skipped));
        output.stderr.extend(next.stderr);
    }
    output
}

/// Returns the output of `--describe --group`. `None` is a group that does not exist.
pub fn describe(edition: KafkaRelease, name: &str, group: Option<&GroupView>, wanted: GroupTable) -> ToolOutput {
    let Some(group) = group else {
        return unknown(edition, name, wanted);
    };
    let mut output = ToolOutput::default();
    let notice = match group.state {
        GroupState::Empty => Some(format!("Consumer group '{name}' has no active members.")),
        GroupState::PreparingRebalance
        | GroupState::CompletingRebalance
        | GroupState::Assigning
        | GroupState::Reconciling => Some(format!("Warning: Consumer group '{name}' is rebalancing.")),
        GroupState::Stable => None,
    };
    output
        .stderr
        .extend(notice.into_iter().flat_map(|notice| [String::new(), notice]));
    let lines = match wanted {
        GroupTable::Offsets | GroupTable::OffsetsWithEpochs => offsets(edition, group, wanted),
        GroupTable::Members | GroupTable::Assignments => {
            members(edition, (name, group.target_epoch), &group.members, wanted)
        }
        GroupTable::State | GroupTable::Epochs => state(edition, group, wanted),
    };
    if lines.len() > 1 || prints_empty_table(edition, wanted) {
        output.stdout.push(String::new());
        output.stdout.extend(lines);
    }
    output
}

/// From 3.8 on, a table of no members has a head. Kafka: `ConsumerGroupCommand.printMembers`.
fn prints_empty_table(edition: KafkaRelease, wanted: GroupTable) -> bool {
    matches!(wanted, GroupTable::Members | GroupTable::Assignments) && edition.release() >= Release::V3_8
}

fn unknown(edition: KafkaRelease, name: &str, wanted: GroupTable) -> ToolOutput {
    if !is_new(edition) {
        let sentence = format!("Error: Consumer group '{name}' does not exist.");
        let mut lines = vec![String::new(), sentence];
        if prints_empty_table(edition, wanted) {
            lines.push(String::new());
            lines.extend(members(edition, (name, 0), &[], wanted));
        }
        return ToolOutput::success(lines);
    }
    let exception = format!("org.apache.kafka.common.errors.GroupIdNotFoundException: Group {name} not found.");
    failed(&exception)
}

/// Returns the output of a command that ends with an exception.
fn failed(exception: &str) -> ToolOutput {
    let sentence = format!("Error: Executing consumer group command failed due to {exception}");
    ToolOutput::success(vec![String::new(), sentence]).after([
        format!("java.util.concurrent.ExecutionException: {exception}"),
        format!("Caused by: {exception}"),
    ])
}

/// Returns the output of a command whose group has no coordinator, because the partition that stores it has no leader.
/// Recorded for 4.4. Only the form of the numbers matters.
pub fn without_coordinator() -> ToolOutput {
    failed(&timed_out("describeConsumerGroups(api=FIND_COORDINATOR)"))
}

/// Returns the exception of an admin call that was repeated until its timeout.
pub(super) fn timed_out(call: &str) -> String {
    format!(
        "org.apache.kafka.common.errors.TimeoutException: Call(callName={call}, deadlineMs=1600000000000, tries=60000, \
         nextAllowedTryMs=1600000001000) timed out at 1600000000000 after 60000 attempt(s)"
    )
}

fn offsets(edition: KafkaRelease, group: &GroupView, wanted: GroupTable) -> Vec<String> {
    let has_epochs = wanted == GroupTable::OffsetsWithEpochs && is_new(edition);
    let head = [
        "GROUP",
        "TOPIC",
        "PARTITION",
        "CURRENT-OFFSET",
        "LOG-END-OFFSET",
        "LAG",
        "CONSUMER-ID",
        "HOST",
        "CLIENT-ID",
    ];
    let mut rows = vec![cells(head)];
    if has_epochs {
        rows[0].insert(3, "LEADER-EPOCH".to_owned());
    }
    let row = |partition: &TopicPartition, owner: [&str; 3]| {
        let progress = group.partitions.get(partition).copied().unwrap_or_default();
        let mut row = vec![
            group.name.clone(),
            partition.topic.clone(),
            partition.partition.to_string(),
            or_dash(progress.committed),
            or_dash(progress.end),
            or_dash(progress.lag()),
        ];
        if has_epochs {
            row.insert(3, or_dash(progress.epoch));
        }
        row.extend(owner.map(str::to_owned));
        row
    };
    let mut members: Vec<&MemberView> = group.members.iter().collect();
    members.sort_by_key(|member| std::cmp::Reverse(member.partitions.len()));
    for member in members {
        let owner = [member.id.as_str(), HOST, &member.client];
        let partitions = in_rows(edition, member.partitions.iter().cloned().collect());
        rows.extend(partitions.iter().map(|partition| row(partition, owner)));
    }
    let is_free = |partition: &&TopicPartition| group.members.iter().all(|one| !one.partitions.contains(*partition));
    let free = group.partitions.keys().filter(is_free).cloned().collect();
    let free = in_rows(edition, free);
    rows.extend(free.iter().map(|partition| row(partition, ["-"; 3])));
    let mut widths = vec![15, 15, 10, 15, 15, 15, 15, 15];
    widths.extend(has_epochs.then_some(15));
    table(&widths, &rows)
}

fn members(
    edition: KafkaRelease,
    (name, target_epoch): (&str, u32),
    members: &[MemberView],
    wanted: GroupTable,
) -> Vec<String> {
    let has_instance = members.iter().any(|member| member.instance.is_some());
    let is_verbose = wanted == GroupTable::Assignments;
    let row = |first: [&str; 2], instance: &str, rest: [&str; 3], assignment: &str, target: [&str; 3]| {
        let mut row = cells(first);
        row.extend(has_instance.then(|| instance.to_owned()));
        row.extend(cells(rest));
        if is_verbose && is_new(edition) {
            row.extend(cells([target[0], assignment, target[1], target[2]]));
        } else if is_verbose {
            row.push(assignment.to_owned());
        }
        row
    };
    let head = if is_new(edition) {
        "CURRENT-ASSIGNMENT"
    } else {
        "ASSIGNMENT"
    };
    let rest = ["HOST", "CLIENT-ID", "#PARTITIONS"];
    let names = ["CURRENT-EPOCH", "TARGET-EPOCH", "TARGET-ASSIGNMENT"];
    let mut rows = vec![row(["GROUP", "CONSUMER-ID"], "GROUP-INSTANCE-ID", rest, head, names)];
    for member in members {
        let count = member.partitions.len().to_string();
        let instance = member.instance.as_deref().unwrap_or_default();
        let rest = [HOST, &member.client, &count];
        let assignment = assignment(edition, &member.partitions);
        let target = member.target.as_ref().map(|(epoch, target)| {
            let partitions = self::assignment(edition, target);
            [epoch.to_string(), target_epoch.to_string(), partitions]
        });
        let target = target.unwrap_or_else(|| ["-"; 3].map(str::to_owned));
        let target = target.each_ref().map(String::as_str);
        rows.push(row([name, &member.id], instance, rest, &assignment, target));
    }
    let mut widths = vec![15, 15];
    widths.extend(has_instance.then_some(17));
    widths.extend([15, 15, 15]);
    if is_verbose && is_new(edition) {
        widths.extend([15, 20, 15, 19]);
        let upgraded = || members.iter().map(|member| member.is_upgraded);
        if upgraded().any(|is| is) && !upgraded().all(|is| is) {
            let column = ["UPGRADED".to_owned()]
                .into_iter()
                .chain(upgraded().map(|is| is.to_string()));
            rows.iter_mut().zip(column).for_each(|(row, cell)| row.push(cell));
            widths.push(20);
        }
    }
    table(&widths, &rows)
}

/// Returns `t:0,1,2`, in 3.8 and 3.9 `(0,1,2)`, and before that `t(0,1,2)`.
fn assignment(edition: KafkaRelease, partitions: &BTreeSet<TopicPartition>) -> String {
    let mut topics: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    for partition in partitions {
        let numbers = topics.entry(&partition.topic).or_default();
        numbers.push(partition.partition.0);
    }
    let topics = topics.into_iter().map(|(topic, numbers)| match edition.release() {
        Release::V3_8 | Release::V3_9 => {
            let mut texts: Vec<String> = numbers.iter().map(ToString::to_string).collect();
            texts.sort();
            format!("({})", texts.join(","))
        }
        release if release < Release::V3_8 => format!("{topic}({})", comma_list(&numbers)),
        _ => format!("{topic}:{}", comma_list(&numbers)),
    });
    let mut topics: Vec<String> = topics.collect();
    topics.sort_unstable();
    if topics.is_empty() {
        "-".to_owned()
    } else {
        topics.join(if is_new(edition) { ";" } else { ", " })
    }
}

impl GroupState {
    /// Returns the name in tables.
    pub fn name(self) -> &'static str {
        match self {
            Self::Empty => "Empty",
            Self::PreparingRebalance => "PreparingRebalance",
            Self::CompletingRebalance => "CompletingRebalance",
            Self::Assigning => "Assigning",
            Self::Reconciling => "Reconciling",
            Self::Stable => "Stable",
        }
    }
}

fn state(edition: KafkaRelease, group: &GroupView, wanted: GroupTable) -> Vec<String> {
    let (width, missing) = if is_new(edition) {
        ((15, 20), "-")
    } else {
        ((25, 15), "")
    };
    let mut rows = [
        cells(["GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"]),
        vec![
            group.name.clone(),
            if edition.release() < Release::V3_8 {
                group.coordinator.replace("  (", " (")
            } else {
                group.coordinator.clone()
            },
            group.strategy.unwrap_or(missing).to_owned(),
            group.state.name().to_owned(),
            group.members.len().to_string(),
        ],
    ];
    if wanted == GroupTable::State || !is_new(edition) {
        return table(&[width.0, 25, 20, width.1], &rows);
    }
    let epoch = |epoch: u32| {
        if group.is_classic {
            "-".to_owned()
        } else {
            epoch.to_string()
        }
    };
    rows[0].splice(4..4, cells(["GROUP-EPOCH", "TARGET-ASSIGNMENT-EPOCH"]));
    rows[1].splice(4..4, [epoch(group.epoch), epoch(group.target_epoch)]);
    table(&[width.0, 25, 20, width.1, 15, 25], &rows)
}

/// Returns the output of `--list`, in the order of a hash map. `state` and `kind` are the flags `--state` and `--type`.
pub fn list(groups: &[GroupView], state: bool, kind: bool) -> ToolOutput {
    let groups = hash_map_order(groups.iter().collect(), InitialTable::Default, |group| {
        string_hash(&group.name)
    });
    if !state && !kind {
        return ToolOutput::success(groups.into_iter().map(|group| group.name.clone()).collect());
    }
    let mut rows = vec![("GROUP", "TYPE", "STATE")];
    rows.extend(groups.into_iter().map(|group| {
        let protocol = if group.is_classic { "Classic" } else { "Consumer" };
        (group.name.as_str(), protocol, group.state.name())
    }));
    // Kafka: `ConsumerGroupCommand.printGroupInfo`.
    let width = rows.iter().map(|(name, ..)| name.len()).fold(15, usize::max) + 10;
    let line = |(name, protocol, phase): (&str, &str, &str)| {
        let protocol = if kind {
            format!(" {protocol:<20}")
        } else {
            String::new()
        };
        let phase = if state { format!(" {phase:<20}") } else { String::new() };
        format!("{name:<width$}{protocol}{phase}")
    };
    ToolOutput::success(rows.into_iter().map(line).collect())
}
