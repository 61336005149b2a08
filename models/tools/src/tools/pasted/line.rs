//! Parses one line of a pasted table, and reports errors in its columns.

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;

use super::columns::{Cell, Columns};
use super::unread::Problem;
use crate::ids::{PartitionIndex, TopicId};
use crate::tools::view::{ConfigEntry, PartitionView, Reassignment};

/// A row of the table.
pub(super) enum Line<'a> {
    Topic(TopicLine<'a>),
    Partition(PartitionLine<'a>),
}

/// The first line of a topic.
pub(super) struct TopicLine<'a> {
    pub(super) name: Cell<'a>,
    /// `None` if the id was removed or shortened.
    pub(super) id: Option<TopicId>,
    pub(super) partition_count: (Cell<'a>, usize),
    pub(super) replication_factor: usize,
    pub(super) configs: Vec<ConfigEntry>,
}

/// A line about a partition.
pub(super) struct PartitionLine<'a> {
    pub(super) topic: Cell<'a>,
    pub(super) partition: Cell<'a>,
    pub(super) view: PartitionView,
    pub(super) elr_columns: ElrColumns,
}

/// The columns of a line for eligible leader replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ElrColumns {
    /// The tool does not print them. The cluster may still have eligible leader replicas.
    Absent,
    /// The tool prints `N/A`, because the broker has not sent them.
    NotAvailable,
    Listed,
}

/// Parses a row that contains `Topic:`.
pub(super) fn read_line(line: &str) -> Result<Line<'_>, Problem> {
    let columns = Columns::split(line, find_topic(line).unwrap_or(0))?;
    let of_partitions = ["Partition", "Leader", "Isr"];
    if of_partitions.iter().any(|name| columns.get(name).is_some()) {
        partition_line(&columns).map(Line::Partition)
    } else {
        topic_line(&columns).map(Line::Topic)
    }
}

/// Returns the cells of a line with the names of their columns. Accepts any values. Returns an empty list if the line is
/// not part of a table.
pub fn cells(line: &str) -> Vec<(&'static str, &str)> {
    let columns = find_topic(line).and_then(|start| Columns::split(line, start).ok());
    let cells = columns.map(|columns| columns.cells).unwrap_or_default();
    cells.into_iter().map(|(name, cell)| (name, cell.text)).collect()
}

/// Returns the start of the table in a line. Prompts, times and container names may come before it.
pub(super) fn find_topic(line: &str) -> Option<usize> {
    let begins_a_word = |start: &usize| !line[..*start].ends_with(|c: char| c.is_alphanumeric());
    line.match_indices("Topic:").map(|(start, _)| start).find(begins_a_word)
}

/// Returns true if all brokers of a row are among its replicas, and no setting contains a space. A row that was joined from
/// several lines must be consistent.
pub(super) fn is_consistent(line: &Line<'_>) -> bool {
    match line {
        Line::Topic(topic) => topic
            .configs
            .iter()
            .all(|config| !config.value.contains(char::is_whitespace)),
        Line::Partition(PartitionLine { view, .. }) => {
            let moved = view.reassignment.iter();
            let moved = moved.flat_map(|change| change.adding.iter().chain(&change.removing));
            let replicas: Vec<BrokerId> = view.replicas.iter().chain(moved).copied().collect();
            let mut named = view.leader.iter().chain(&view.isr).chain(&view.elr);
            named.all(|id| replicas.contains(id))
        }
    }
}

fn topic_line<'a>(columns: &Columns<'a>) -> Result<TopicLine<'a>, Problem> {
    let name = topic_name(columns)?;
    let partition_count = columns.need("PartitionCount")?;
    let partition_count = (partition_count, number(partition_count)?);
    let replication_factor = number(columns.need("ReplicationFactor")?)?;
    let configs = configs(columns.need("Configs")?)?;
    let id = columns.get("TopicId").and_then(|cell| cell.text.parse().ok());
    Ok(TopicLine {
        name,
        id,
        partition_count,
        replication_factor,
        configs,
    })
}

fn partition_line<'a>(columns: &Columns<'a>) -> Result<PartitionLine<'a>, Problem> {
    let topic = topic_name(columns)?;
    let partition = columns.need("Partition")?;
    let number = PartitionIndex(number(partition)?);
    let leader = leader(columns.need("Leader")?)?;
    let replicas = brokers(columns.need("Replicas")?)?;
    let isr = brokers(columns.need("Isr")?)?;
    let reassignment = reassignment(columns, &replicas)?;
    let (elr_columns, [elr, last_known_elr]) = elr(columns)?;
    let view = PartitionView {
        partition: number,
        leader,
        replicas,
        isr,
        reassignment,
        elr,
        last_known_elr,
    };
    Ok(PartitionLine {
        topic,
        partition,
        view,
        elr_columns,
    })
}

fn topic_name<'a>(columns: &Columns<'a>) -> Result<Cell<'a>, Problem> {
    let name = columns.need("Topic")?;
    let legal = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    if name.text.is_empty() || !name.text.chars().all(legal) {
        return Err(name.problem("expected a topic's name"));
    }
    Ok(name)
}

/// Parses decimal digits. Rust's own parser would also accept a plus sign.
fn number<T: std::str::FromStr>(cell: Cell<'_>) -> Result<T, Problem> {
    let digits = cell.text.bytes().all(|byte| byte.is_ascii_digit());
    let value = if digits { cell.text.parse().ok() } else { None };
    value.ok_or_else(|| cell.problem("expected a number"))
}

/// Parses a leader. Old tools print -1 for a partition without a leader.
fn leader(cell: Cell<'_>) -> Result<Option<BrokerId>, Problem> {
    match cell.text {
        "none" | "-1" => Ok(None),
        _ => number(cell)
            .map(|id| Some(BrokerId(id)))
            .map_err(|_| cell.problem("expected a number or `none`")),
    }
}

/// Parses a list of brokers. Other tools may put brackets around them.
fn brokers(cell: Cell<'_>) -> Result<Vec<BrokerId>, Problem> {
    let cell = cell.without_brackets();
    if cell.text.is_empty() {
        return Ok(Vec::new());
    }
    if cell.text.contains(';') {
        return Err(cell.problem("expected commas between the brokers, as kafka-topics prints them"));
    }
    let mut seen = BTreeSet::new();
    let mut ids = Vec::new();
    for part in cell.parts(',') {
        let id = BrokerId(number(part)?);
        if !seen.insert(id) {
            return Err(part.problem("this broker is listed twice"));
        }
        ids.push(id);
    }
    Ok(ids)
}

/// Parses the columns of a reassignment. The table does not show the controller's list of replicas.
/// The list equals the shown replicas, unless a lagging broker shows the old assignment. In this case, the added replicas
/// come first.
fn reassignment(columns: &Columns<'_>, replicas: &[BrokerId]) -> Result<Option<Reassignment>, Problem> {
    let (adding, removing) = match (columns.get("Adding Replicas"), columns.get("Removing Replicas")) {
        (None, None) => return Ok(None),
        (Some(adding), Some(removing)) => (brokers(adding)?, brokers(removing)?),
        (Some(_), None) => return columns.need("Removing Replicas").map(|_| None),
        (None, Some(_)) => return columns.need("Adding Replicas").map(|_| None),
    };
    let unseen = adding.iter().filter(|id| !replicas.contains(id));
    let replicas = unseen.chain(replicas).copied().collect();
    Ok(Some(Reassignment {
        replicas,
        adding,
        removing,
    }))
}

fn elr(columns: &Columns<'_>) -> Result<(ElrColumns, [Vec<BrokerId>; 2]), Problem> {
    match (columns.get("Elr"), columns.get("LastKnownElr")) {
        (None, None) => Ok((ElrColumns::Absent, [Vec::new(), Vec::new()])),
        (Some(elr), Some(last)) if elr.text == "N/A" && last.text == "N/A" => {
            Ok((ElrColumns::NotAvailable, [Vec::new(), Vec::new()]))
        }
        _ => {
            let (elr, last) = (columns.need("Elr")?, columns.need("LastKnownElr")?);
            Ok((ElrColumns::Listed, [brokers(elr)?, brokers(last)?]))
        }
    }
}

/// Parses `name=value,name=value`. A part without `=` continues the previous value (`cleanup.policy=compact,delete`).
fn configs(cell: Cell<'_>) -> Result<Vec<ConfigEntry>, Problem> {
    let mut configs: Vec<ConfigEntry> = Vec::new();
    if cell.text.is_empty() {
        return Ok(configs);
    }
    for part in cell.parts(',') {
        match (part.text.split_once('='), configs.last_mut()) {
            (Some((name, value)), _) if !name.is_empty() && !name.contains(char::is_whitespace) => {
                configs.push(ConfigEntry::new(name, value));
            }
            (None, Some(last)) => {
                last.value.push(',');
                last.value.push_str(part.text);
            }
            (Some(_), _) | (None, None) => return Err(part.problem("expected `name=value`")),
        }
    }
    Ok(configs)
}
