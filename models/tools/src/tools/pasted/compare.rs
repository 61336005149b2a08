//! Compares tables cell by cell. Ignores prompts, titles, blank lines, and the space between columns.

use std::collections::BTreeMap;

use sim_text::encoding;

use super::around::STATUS;
use super::line::cells;
use super::pairs::{Pair, pair_by_key};
use super::row::Piece;
use super::rows::pieces;

/// The tables that can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Table {
    /// Output of `kafka-topics --describe`.
    Topics,
    /// Logs of the replicas, as `sim describe --logs` prints them.
    Logs,
    /// Output of `kafka-metadata-quorum describe`.
    Quorum,
}

impl Table {
    /// All tables.
    pub const ALL: [Table; 3] = [Table::Topics, Table::Logs, Table::Quorum];
}

/// Columns that some releases do not print, or that users remove. They are compared only if both tables have them.
const OPTIONAL: [&str; 3] = ["Configs", "Elr", "LastKnownElr"];
/// Columns of `kafka-metadata-quorum describe --replication` that do not depend on the machine.
const REPLICATION: [&str; 2] = ["LogEndOffset", "Lag"];
/// Shown for an empty cell or line.
const NOTHING: &str = "(nothing)";

/// A line of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Row {
    table: Table,
    /// The topic, or the part of the output, that contains the line.
    part: String,
    about: String,
    kind: Kind,
    cells: Vec<(String, String)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Topic,
    Other,
}

impl Row {
    /// Returns what identifies the row in all texts.
    fn key(&self) -> (Table, Kind, &str) {
        (self.table, self.kind, &self.about)
    }
}

/// Returns the cells of `shown` that differ from those of `stored`, such as `t-0 Leader: 1 -> 3`. Compares only the tables
/// in `tables`. If a text repeats a line, the last one counts.
pub fn differences(stored: &str, shown: &str, tables: &[Table]) -> Vec<String> {
    let before = rows(stored, tables);
    let now = rows(shown, tables);
    if before.is_empty() && now.is_empty() {
        let before = first_line(stored);
        let now = first_line(shown);
        return if before == now {
            Vec::new()
        } else {
            vec![format!("{before} -> {now}")]
        };
    }
    let mut found = Vec::new();
    for pair in pair_by_key(&now, &before, Row::key) {
        match pair {
            Pair::Both(row, stored_row) => found.extend(changed_cells(stored_row, row)),
            Pair::OnlyLeft(row) if !is_cut_off(row, &before) => found.push(format!("{} is new", row.about)),
            Pair::OnlyRight(row) if !is_cut_off(row, &now) => found.push(format!("{} is gone", row.about)),
            Pair::OnlyLeft(_) | Pair::OnlyRight(_) => {}
        }
    }
    found
}

/// Returns true if a text has a line of a table.
pub fn has_table(text: &str) -> bool {
    !rows(text, &Table::ALL).is_empty()
}

/// Returns true if the other text has no such row because it contains only a part of the output. Filters print no topic
/// lines, and `--status` prints no replicas of the quorum.
fn is_cut_off(row: &Row, others: &[Row]) -> bool {
    let mut of_table = others.iter().filter(|other| other.table == row.table).peekable();
    match row.table {
        Table::Topics => row.kind == Kind::Topic && of_table.any(|other| other.part == row.part),
        Table::Logs => false,
        Table::Quorum => of_table.peek().is_some() && of_table.all(|other| other.part != row.part),
    }
}

fn changed_cells(before: &Row, now: &Row) -> Vec<String> {
    let mut changes = Vec::new();
    for pair in pair_by_key(&now.cells, &before.cells, |(name, _)| name) {
        let (name, old_value, new_value) = match pair {
            Pair::OnlyLeft((name, _)) | Pair::OnlyRight((name, _)) if OPTIONAL.contains(&name.as_str()) => continue,
            Pair::Both((name, new_value), (_, old_value)) => (name, or_nothing(old_value), or_nothing(new_value)),
            Pair::OnlyLeft((name, new_value)) => (name, NOTHING, or_nothing(new_value)),
            Pair::OnlyRight((name, old_value)) => (name, or_nothing(old_value), NOTHING),
        };
        if old_value != new_value {
            // The rows of logs, and of the status of a quorum, have a single cell without a name.
            let space = if name.is_empty() { "" } else { " " };
            changes.push(format!("{}{space}{name}: {old_value} -> {new_value}", now.about));
        }
    }
    changes
}

fn or_nothing(value: &str) -> &str {
    if value.is_empty() { NOTHING } else { value }
}

fn first_line(text: &str) -> String {
    let text = encoding::plain(text);
    let line = text.lines().find(|line| !line.trim().is_empty());
    line.map_or_else(|| NOTHING.to_owned(), |line| line.trim().to_owned())
}

fn rows(text: &str, tables: &[Table]) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    let mut places: BTreeMap<(Table, Kind, String), usize> = BTreeMap::new();
    let mut logs_of = String::new();
    let mut columns = Vec::new();
    let text = encoding::plain(text);
    for piece in pieces(&text) {
        let row = match piece {
            Piece::Row(row) => topic_row(&row.text),
            Piece::Other(row) | Piece::Unreadable(row, _) => {
                let words: Vec<&str> = row.text.split_whitespace().collect();
                log_row(&words, &mut logs_of).or_else(|| quorum_row(&words, &mut columns))
            }
        };
        let Some(row) = row.filter(|row| tables.contains(&row.table)) else {
            continue;
        };
        let place = *places
            .entry((row.table, row.kind, row.about.clone()))
            .or_insert(rows.len());
        match rows.get_mut(place) {
            Some(other) => *other = row,
            None => rows.push(row),
        }
    }
    rows
}

/// Parses a line of `kafka-topics --describe`, without the random topic id.
fn topic_row(line: &str) -> Option<Row> {
    let cells = cells(line);
    let cell = |wanted: &str| cells.iter().find(|(name, _)| *name == wanted).map(|(_, value)| *value);
    let topic = cell("Topic")?;
    let (about, kind) = match cell("Partition") {
        Some(partition) => (format!("{topic}-{partition}"), Kind::Other),
        None => (topic.to_owned(), Kind::Topic),
    };
    let others = cells
        .iter()
        .filter(|(name, _)| !["Topic", "TopicId", "Partition"].contains(name));
    Some(Row {
        table: Table::Topics,
        part: topic.to_owned(),
        about,
        kind,
        cells: others
            .map(|(name, value)| ((*name).to_owned(), plain_value(name, value)))
            .collect(),
    })
}

/// Returns a value without spaces between its parts. Sorts settings by name.
fn plain_value(name: &str, value: &str) -> String {
    let mut parts: Vec<&str> = value.split(',').map(str::trim).collect();
    match name {
        // Kafka: old tools print -1 for a partition without a leader.
        "Leader" if value == "-1" => return "none".to_owned(),
        "Configs" => parts.sort_unstable(),
        _ => {}
    }
    parts.join(",")
}

/// Parses `t-0  epoch 0  leader 1  ...`, or a line below it: `broker 1 L  |m1 e0|  LEO 1  HW 1`.
fn log_row(words: &[&str], logs_of: &mut String) -> Option<Row> {
    let (about, rest) = match words {
        [partition, "epoch", _, "leader", ..] => {
            (*partition).clone_into(logs_of);
            (format!("{partition} log"), &words[1..])
        }
        ["broker", broker, "L" | "F" | "-", ..] if !logs_of.is_empty() => {
            (format!("{logs_of} log of broker {broker}"), &words[2..])
        }
        _ => return None,
    };
    Some(row(Table::Logs, "", about, vec![(String::new(), rest.join(" "))]))
}

/// Parses `LeaderId: 3`, or a line below `NodeId  LogEndOffset  Lag ...`.
fn quorum_row(words: &[&str], columns: &mut Vec<String>) -> Option<Row> {
    let (first, rest) = words.split_first()?;
    if *first == "NodeId" {
        *columns = words.iter().map(|word| (*word).to_owned()).collect();
        return None;
    }
    if let Some(name) = first.strip_suffix(':').filter(|name| STATUS.contains(name)) {
        let cells = vec![(String::new(), rest.join(" "))];
        return Some(row(Table::Quorum, "status", name.to_owned(), cells));
    }
    let node: u32 = first
        .parse()
        .ok()
        .filter(|_| words.len() >= columns.len() && !columns.is_empty())?;
    let named = columns.iter().zip(words);
    let named = named.filter(|(name, _)| REPLICATION.contains(&name.as_str()));
    let mut cells: Vec<(String, String)> = named.map(|(name, value)| (name.clone(), (*value).to_owned())).collect();
    // Times may contain spaces, so the last column is found from the end.
    cells.push(("Status".to_owned(), (*rest.last()?).to_owned()));
    Some(row(Table::Quorum, "replication", format!("node {node}"), cells))
}

fn row(table: Table, part: &str, about: String, cells: Vec<(String, String)>) -> Row {
    Row {
        table,
        part: part.to_owned(),
        about,
        kind: Kind::Other,
        cells,
    }
}
