//! Reads the random choices of a tool from its recorded output.

use sim_formats::recording::{Exit, ToolRun};
use sim_tools::command::tools::values::Plan;
use sim_tools::ids::{NodeId, Offset, TopicPartition};
use sim_tools::tools::reassign::Row as Target;

use crate::cells::Row;
use crate::output_rows::{Output, output_rows};

/// A partition in a table: its leader, replicas and ISR.
pub(super) type PartitionRow = (TopicPartition, [String; 3]);

/// The result of a tool while a broker was suspended. It depends on the brokers that the tool chose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToolOutcome {
    /// All chosen brokers responded.
    Completed,
    /// The request for active reassignments timed out after 60 s.
    ReassignmentsTimedOut,
    /// The tool found no controller within 60 s.
    NoController,
    /// The tool was killed after 90 s, because several brokers were suspended.
    Killed,
}

/// Returns the proposal of `--generate`, which is the last line.
pub(super) fn proposed(command: &ToolRun) -> Option<Vec<Target>> {
    let last = command.stdout.last().filter(|_| command.words.has("--generate"))?;
    Plan::parse(last).ok().map(|plan| plan.targets)
}

/// Returns the result of `kafka-topics`.
pub(super) fn outcome(command: &ToolRun) -> Option<ToolOutcome> {
    if command.words.program != "kafka-topics" {
        return None;
    }
    let prints = |words: &str| {
        command
            .stdout
            .iter()
            .chain(&command.stderr)
            .any(|line| line.contains(words))
    };
    Some(match command.exit {
        Exit::Timeout => ToolOutcome::Killed,
        Exit::Status(_) if prints("Exception: Timed out waiting to send the call") => {
            ToolOutcome::ReassignmentsTimedOut
        }
        Exit::Status(_) if prints("Exception: Timed out waiting for a node assignment") => ToolOutcome::NoController,
        Exit::Status(_) => ToolOutcome::Completed,
    })
}

/// Returns the nodes that refused a connection.
pub(super) fn refused_connections(command: &ToolRun) -> Vec<NodeId> {
    let warned = |line: &String| {
        let (_, rest) = line.split_once("] Connection to node ")?;
        rest.split_once(' ')?.0.parse().ok()
    };
    command.stderr.iter().filter_map(warned).collect()
}

/// Returns the end of each partition from lines of `kafka-get-offsets`, such as `t:0:297`.
pub(super) fn ends(command: &ToolRun) -> Vec<(TopicPartition, Offset)> {
    let one = |line: &String| {
        let (partition, end) = line.rsplit_once(':')?;
        let (topic, number) = partition.rsplit_once(':')?;
        Some((
            TopicPartition::new(topic, number.parse::<u32>().ok()?),
            Offset(end.parse().ok()?),
        ))
    };
    let lines = command
        .stdout
        .iter()
        .filter(|_| command.words.program == "kafka-get-offsets");
    lines.filter_map(one).collect()
}

/// Returns the output of a command as rows.
pub(super) fn printed(command: &ToolRun) -> Vec<Row> {
    let output = Output {
        stdout: command.stdout.clone(),
        stderr: Vec::new(),
        exit: command.exit,
    };
    output_rows(0, command, &output, &[])
}

/// Returns the topics in a table of `kafka-topics --describe`, with their settings.
pub(super) fn listed(command: &ToolRun) -> Vec<(String, String)> {
    let one = |row: &Row| Some((row.value("Topic")?.to_owned(), row.value("Configs")?.to_owned()));
    printed(command).iter().filter_map(one).collect()
}

/// Returns the partitions in a table of `kafka-topics --describe`.
pub(super) fn partition_rows(command: &ToolRun) -> Vec<PartitionRow> {
    let rows = printed(command);
    let one = |row: &Row| {
        let value = |name: &str| row.value(name).map(str::to_owned);
        let partition = TopicPartition::new(row.value("Topic")?, row.value("Partition")?.parse::<u32>().ok()?);
        Some((partition, [value("Leader")?, value("Replicas")?, value("Isr")?]))
    };
    rows.iter().filter_map(one).collect()
}
