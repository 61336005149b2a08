//! The output of `kafka-reassign-partitions`: rollback assignment, started reassignments, progress, and cancellations.

use std::fmt::Write;

use models::terms::ids::BrokerId;
use sim_core::words::{joined, plural};

use crate::ids::TopicPartition;
use crate::tools::output::{ToolOutput, comma_list};
use crate::tools::release::{KafkaRelease, Release};
use crate::tools::view::Reassignment;

/// A partition with its replicas, the preferred leader first.
pub type Row = (TopicPartition, Vec<BrokerId>);

/// The error of a second `--execute` while a reassignment is in progress.
const EXISTING: &str = "Cannot execute because there is an existing partition assignment.  Use --additional to override \
                        this and create a new partition assignment in addition to the existing one. The --additional \
                        flag can also be used to change the throttle by resubmitting the current reassignment.";

/// Whether `--verify` removes the throttles that `--execute` may have set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Throttles {
    /// Removes them when no reassignment is in progress.
    Clear,
    /// `--preserve-throttles`
    Preserve,
}

/// Throttles of a reassignment in bytes per second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// `--throttle`
    pub between_brokers: Option<String>,
    /// `--replica-alter-log-dirs-throttle`
    pub between_folders: Option<String>,
}

/// Returns the log directory of a replica. `None` if its broker does not respond.
pub type FolderOf<'f> = dyn Fn(&TopicPartition, BrokerId) -> Option<String> + 'f;

/// The progress of a partition that an operator has reassigned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub partition: TopicPartition,
    /// The target replicas.
    pub wanted: Vec<BrokerId>,
    /// The current replicas. `None` if the partition does not exist.
    pub found: Option<Vec<BrokerId>>,
    /// Whether its reassignment is in progress.
    pub moves: bool,
}

/// Returns the JSON of an assignment. `folder` returns the log directory of a replica.
fn json(rows: &[Row], folder: &dyn Fn(&TopicPartition, BrokerId) -> String) -> String {
    let entry = |(partition, replicas): &Row| {
        let folders = replicas.iter().map(|id| format!("\"{}\"", folder(partition, *id)));
        format!(
            r#"{{"topic":"{}","partition":{},"replicas":[{}],"log_dirs":[{}]}}"#,
            partition.topic,
            partition.partition,
            comma_list(replicas),
            joined(folders, ",")
        )
    };
    format!(
        r#"{{"version":1,"partitions":[{}]}}"#,
        joined(rows.iter().map(entry), ",")
    )
}

/// Returns the log directory of a replica in the current assignment. From 4.2 on, the tool asks the brokers.
/// The directory is `any` in earlier releases, and for a broker that does not respond.
fn folder_of(edition: KafkaRelease, real: &FolderOf<'_>) -> impl Fn(&TopicPartition, BrokerId) -> String {
    let asks = edition.release() >= Release::V4_2;
    move |partition, id| real(partition, id).filter(|_| asks).unwrap_or_else(|| "any".to_owned())
}

fn sorted(mut rows: Vec<Row>) -> Vec<Row> {
    rows.sort_by(|one, other| one.0.cmp(&other.0));
    rows
}

fn names(partitions: &[TopicPartition]) -> String {
    let mut sorted = partitions.to_vec();
    sorted.sort();
    comma_list(&sorted)
}

/// Returns the output of `--generate`: the current and the proposed assignment.
pub fn generate(edition: KafkaRelease, current: Vec<Row>, proposed: Vec<Row>, folder: &FolderOf<'_>) -> ToolOutput {
    ToolOutput::success(vec![
        "Current partition replica assignment".to_owned(),
        json(&sorted(current), &folder_of(edition, folder)),
        String::new(),
        "Proposed partition reassignment configuration".to_owned(),
        json(&sorted(proposed), &|_, _| "any".to_owned()),
    ])
}

/// Returns the output of `--generate` for a topic that does not exist.
pub fn unknown_topic(topic: &str) -> ToolOutput {
    let message = format!("org.apache.kafka.common.errors.UnknownTopicOrPartitionException: Topic {topic} not found.");
    let lines = vec![
        format!("Error: {message}"),
        format!("java.util.concurrent.ExecutionException: {message}"),
        format!("Caused by: {message}"),
    ];
    ToolOutput::failure(lines, Vec::new())
}

/// Returns the output of `--generate` for more replicas than listed brokers. The message from 4.1 on is from Kafka's source,
/// not recorded.
pub fn too_few_brokers(edition: KafkaRelease, replicas: usize, brokers: usize) -> ToolOutput {
    let message = if edition.release() >= Release::V4_1 {
        format!(
            "The target replication factor of {replicas} cannot be reached because only {brokers} broker(s) are registered."
        )
    } else {
        format!("Replication factor: {replicas} larger than available brokers: {brokers}.")
    };
    let lines = vec![
        format!("Error: {message}"),
        format!("org.apache.kafka.common.errors.InvalidReplicationFactorException: {message}"),
    ];
    ToolOutput::failure(lines, Vec::new())
}

/// Returns the output of `--execute`: the rollback assignment, then the started reassignments. `refused` has the
/// controller's messages for other partitions.
pub fn execute(
    edition: KafkaRelease,
    current: Vec<Row>,
    refused: &[(TopicPartition, String)],
    folder: &FolderOf<'_>,
) -> ToolOutput {
    let current = sorted(current);
    let partitions: Vec<TopicPartition> = current.iter().map(|(partition, _)| partition.clone()).collect();
    let mut lines = vec![
        "Current partition replica assignment".to_owned(),
        String::new(),
        json(&current, &folder_of(edition, folder)),
        String::new(),
        "Save this to use as the --reassignment-json-file option during rollback".to_owned(),
    ];
    if refused.is_empty() {
        lines.push(match edition.release() {
            Release::V2_5 => "Successfully started reassignment of partitions.".to_owned(),
            _ => format!(
                "Successfully started partition reassignment{} for {}",
                plural(partitions.len(), "", "s"),
                names(&partitions)
            ),
        });
        return ToolOutput::success(lines);
    }
    lines.push("Error reassigning partition(s):".to_owned());
    lines.extend(refused.iter().map(|(partition, why)| format!("{partition}: {why}")));
    ToolOutput::failure(lines, Vec::new())
}

/// Returns the output of `--execute` without `--additional` while a reassignment is in progress.
pub fn existing() -> ToolOutput {
    ToolOutput::failure(vec![EXISTING.to_owned()], Vec::new())
}

/// Returns the output of `--execute` for a broker that does not exist or is down. The message of 2.5 is from Kafka's source,
/// not recorded.
pub fn unknown_broker(edition: KafkaRelease, id: BrokerId) -> ToolOutput {
    if edition.release() <= Release::V2_5 {
        let message = format!("The proposed assignment contains non-existent brokerIDs: {id}");
        let lines = vec![
            format!("Partitions reassignment failed due to {message}"),
            format!("kafka.common.AdminCommandFailedException: {message}"),
        ];
        return ToolOutput::failure(lines, Vec::new());
    }
    let package = edition.command_exceptions();
    let lines = vec![
        format!("Error: Unknown broker id {id}"),
        format!("{package}.AdminCommandFailedException: Unknown broker id {id}"),
    ];
    ToolOutput::failure(lines, Vec::new())
}

/// Returns the output of `--verify`. `brokers` are all brokers of the cluster. `anything_moves` is true if any reassignment
/// is in progress.
pub fn verify(
    edition: KafkaRelease,
    progress: &[Progress],
    anything_moves: bool,
    brokers: &[BrokerId],
    throttles: Throttles,
) -> ToolOutput {
    let mut lines = vec!["Status of partition reassignment:".to_owned()];
    let mut rows = progress.to_vec();
    rows.sort_by(|one, other| one.partition.cmp(&other.partition));
    lines.extend(rows.iter().map(|row| status(edition, row)));
    if !anything_moves && throttles == Throttles::Clear {
        lines.push(String::new());
        lines.extend(throttle_removal_lines(
            rows.iter().map(|row| row.partition.topic.as_str()).collect(),
            brokers,
        ));
    }
    ToolOutput::success(lines)
}

/// Returns the lines about removed throttles.
fn throttle_removal_lines(mut topics: Vec<&str>, brokers: &[BrokerId]) -> [String; 2] {
    topics.sort_unstable();
    topics.dedup();
    let mut brokers = brokers.to_vec();
    brokers.sort_unstable();
    [
        format!(
            "Clearing broker-level throttles on broker{} {}",
            plural(brokers.len(), "", "s"),
            comma_list(&brokers)
        ),
        format!(
            "Clearing topic-level throttles on topic{} {}",
            plural(topics.len(), "", "s"),
            topics.join(",")
        ),
    ]
}

/// Returns the output of a `--cancel` that also removes throttles. The tool omits a line feed between the two parts.
pub fn cancel_and_clear(cancelled: &[TopicPartition], topics: Vec<&str>, brokers: &[BrokerId]) -> ToolOutput {
    let mut output = cancel(cancelled);
    let [of_brokers, of_topics] = throttle_removal_lines(topics, brokers);
    if let Some(last) = output.stdout.last_mut() {
        last.push_str(&of_brokers);
    }
    output.stdout.push(of_topics);
    output
}

/// Adds the lines for `--throttle` and `--replica-alter-log-dirs-throttle` to the output of `--execute`. They follow the
/// line about the rollback file.
pub fn limited(mut output: ToolOutput, limits: &Limits) -> ToolOutput {
    let mut lines = Vec::new();
    if limits.between_brokers.is_some() || limits.between_folders.is_some() {
        let warning = "Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle \
                       is removed.";
        lines.push(warning.to_owned());
    }
    let of_brokers = limits.between_brokers.iter();
    lines.extend(of_brokers.map(|limit| format!("The inter-broker throttle limit was set to {limit} B/s")));
    let of_folders = limits.between_folders.iter();
    lines.extend(of_folders.map(|limit| format!("The replica-alter-dir throttle limit was set to {limit} B/s")));
    let saved = output.stdout.iter().position(|line| line.starts_with("Save this"));
    if let Some(at) = saved {
        output.stdout.splice(at + 1..at + 1, lines);
    }
    output
}

fn status(edition: KafkaRelease, row: &Progress) -> String {
    let partition = &row.partition;
    match (edition.release(), row.moves, &row.found) {
        (_, true, _) => format!("Reassignment of partition {partition} is still in progress."),
        (Release::V2_5, false, Some(found)) if *found == row.wanted => {
            format!("Reassignment of partition {partition} completed successfully")
        }
        (Release::V2_5, false, _) => format!("Reassignment of partition {partition} failed"),
        (Release::V2_8, false, Some(found)) if *found == row.wanted => {
            format!("Reassignment of partition {partition} is complete.")
        }
        (_, false, Some(found)) if *found == row.wanted => {
            format!("Reassignment of partition {partition} is completed.")
        }
        (_, false, found) => format!(
            "There is no active reassignment of partition {partition}, but replica set is {} rather than {}.",
            comma_list(found.as_deref().unwrap_or_default()),
            comma_list(&row.wanted)
        ),
    }
}

/// Returns the output of `--cancel` for these cancelled partitions.
pub fn cancel(cancelled: &[TopicPartition]) -> ToolOutput {
    let first = if cancelled.is_empty() {
        "None of the specified partition reassignments are active.".to_owned()
    } else {
        format!(
            "Successfully cancelled partition reassignment{} for: {}",
            plural(cancelled.len(), "", "s"),
            names(cancelled)
        )
    };
    ToolOutput::success(vec![
        first,
        "None of the specified partition moves are active.".to_owned(),
    ])
}

/// Returns the output of `--cancel` if the controller refuses some partitions. The tool does not mention the partitions that
/// were cancelled.
pub fn not_cancelled(refused: &[(TopicPartition, String)]) -> ToolOutput {
    let mut rows = refused.to_vec();
    rows.sort();
    let mut lines = vec![format!(
        "Error cancelling partition reassignment{} for:",
        plural(rows.len(), "", "s")
    )];
    lines.extend(rows.iter().map(|(partition, why)| format!("{partition}: {why}")));
    ToolOutput::failure(lines, Vec::new())
}

/// Returns the output of `--list`.
pub fn list(moving: &[(TopicPartition, Reassignment)]) -> ToolOutput {
    if moving.is_empty() {
        return ToolOutput::success(vec!["No partition reassignments found.".to_owned()]);
    }
    let mut rows = moving.to_vec();
    rows.sort_by(|one, other| one.0.cmp(&other.0));
    let mut lines = vec!["Current partition reassignments:".to_owned()];
    for (partition, change) in &rows {
        let mut line = format!("{partition}: replicas: {}.", comma_list(&change.replicas));
        for (what, ids) in [("adding", &change.adding), ("removing", &change.removing)] {
            if !ids.is_empty() {
                let _ = write!(line, " {what}: {}.", comma_list(ids));
            }
        }
        lines.push(line);
    }
    ToolOutput::success(lines)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(number: u32) -> TopicPartition {
        TopicPartition::new("move", number)
    }

    fn ids(list: &[u32]) -> Vec<BrokerId> {
        list.iter().copied().map(BrokerId).collect()
    }

    #[test]
    fn the_way_back_is_printed_first_and_names_folders_from_4_2_on() {
        let current = || vec![(name(1), ids(&[2, 3])), (name(0), ids(&[1, 2]))];
        let folder = |_: &TopicPartition, id: BrokerId| Some(format!("n{id}/data"));
        let old = execute(KafkaRelease::Kraft3_9, current(), &[], &folder);
        assert_eq!(
            old.stdout[2],
            "{\"version\":1,\"partitions\":[{\"topic\":\"move\",\"partition\":0,\"replicas\":[1,2],\"log_dirs\":[\"any\",\"any\"]},\
             {\"topic\":\"move\",\"partition\":1,\"replicas\":[2,3],\"log_dirs\":[\"any\",\"any\"]}]}"
        );
        assert_eq!(
            old.stdout[5],
            "Successfully started partition reassignments for move-0,move-1"
        );
        let new = execute(KafkaRelease::Kraft4_3, vec![(name(0), ids(&[1, 2]))], &[], &folder);
        assert!(new.stdout[2].contains("\"log_dirs\":[\"n1/data\",\"n2/data\"]"));
        assert_eq!(new.stdout[5], "Successfully started partition reassignment for move-0");
        let one_is_down = |of: &TopicPartition, id: BrokerId| folder(of, id).filter(|_| id != BrokerId(2));
        let partly = execute(KafkaRelease::Kraft4_3, vec![(name(0), ids(&[1, 2]))], &[], &one_is_down);
        assert!(partly.stdout[2].contains("\"log_dirs\":[\"n1/data\",\"any\"]"));
    }

    #[test]
    fn generate_prints_where_the_partitions_are_and_where_they_would_go() {
        let rows = |list: &[u32]| vec![(name(0), ids(list))];
        let printed = generate(KafkaRelease::Kraft3_8, rows(&[2, 3, 1]), rows(&[3, 1, 2]), &|_, _| {
            Some("x".to_owned())
        });
        let of = |list: &str| {
            format!(
                "{{\"version\":1,\"partitions\":[{{\"topic\":\"move\",\"partition\":0,\"replicas\":[{list}],\
                 \"log_dirs\":[\"any\",\"any\",\"any\"]}}]}}"
            )
        };
        let expected = [
            "Current partition replica assignment".to_owned(),
            of("2,3,1"),
            String::new(),
            "Proposed partition reassignment configuration".to_owned(),
            of("3,1,2"),
        ];
        assert_eq!(printed.stdout, expected);
    }

    #[test]
    fn verify_tells_done_from_running_from_other_and_clears_limits_only_when_nothing_moves() {
        let row = |number, found: &[u32], moves| Progress {
            partition: name(number),
            wanted: ids(&[4, 3]),
            found: Some(ids(found)),
            moves,
        };
        let rows = [
            row(1, &[4, 3], false),
            row(0, &[4, 3, 1, 2], true),
            row(2, &[1, 2], false),
        ];
        let midway = verify(KafkaRelease::Kraft3_9, &rows, true, &ids(&[2, 1]), Throttles::Clear);
        assert_eq!(
            midway.stdout,
            [
                "Status of partition reassignment:",
                "Reassignment of partition move-0 is still in progress.",
                "Reassignment of partition move-1 is completed.",
                "There is no active reassignment of partition move-2, but replica set is 1,2 rather than 4,3.",
            ]
        );
        let done = verify(
            KafkaRelease::Kraft3_9,
            &rows[..1],
            false,
            &ids(&[2, 1]),
            Throttles::Clear,
        );
        assert_eq!(
            done.stdout[2..],
            [
                "",
                "Clearing broker-level throttles on brokers 1,2",
                "Clearing topic-level throttles on topic move"
            ]
        );
    }

    #[test]
    fn what_runs_is_listed_with_who_comes_and_who_goes() {
        let change = Reassignment {
            replicas: ids(&[4, 3, 1, 2]),
            adding: ids(&[3, 4]),
            removing: ids(&[1, 2]),
        };
        assert_eq!(
            list(&[(name(0), change)]).stdout[1],
            "move-0: replicas: 4,3,1,2. adding: 3,4. removing: 1,2."
        );
        assert_eq!(list(&[]).stdout, ["No partition reassignments found."]);
        assert_eq!(
            cancel(&[]).stdout[0],
            "None of the specified partition reassignments are active."
        );
    }
}
