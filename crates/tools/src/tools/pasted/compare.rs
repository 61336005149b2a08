//! Compares tables cell by cell. Ignores prompts, titles, blank lines, and the space between columns.

use std::collections::BTreeMap;

use sim_text::encoding;

use super::around::STATUS;
use super::line::cells;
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
    fn get(&self, name: &str) -> Option<&str> {
        let cell = self.cells.iter().find(|(known, _)| known == name);
        cell.map(|(_, value)| value.as_str())
    }

    /// Returns what identifies the row in all texts.
    fn key(&self) -> (Table, Kind, &str) {
        (self.table, self.kind, &self.about)
    }
}

/// Returns the cells of `shown` that differ from those of `stored`, such as `t-0 Leader: 1 -> 3`. Compares only the tables
/// in `tables`. If a text repeats a line, the last one counts.
pub fn differences(stored: &str, shown: &str, tables: &[Table]) -> Vec<String> {
    let (before, now) = (rows(stored, tables), rows(shown, tables));
    if before.is_empty() && now.is_empty() {
        let (before, now) = (first_line(stored), first_line(shown));
        return if before == now {
            Vec::new()
        } else {
            vec![format!("{before} -> {now}")]
        };
    }
    let (old, new) = (by_key(&before), by_key(&now));
    let mut found = Vec::new();
    for row in &now {
        match old.get(&row.key()) {
            Some(other) => found.extend(changed(other, row)),
            None if is_cut_off(row, &before) => {}
            None => found.push(format!("{} is new", row.about)),
        }
    }
    let gone = before.iter().filter(|row| !new.contains_key(&row.key()));
    let gone = gone.filter(|row| !is_cut_off(row, &now));
    found.extend(gone.map(|row| format!("{} is gone", row.about)));
    found
}

fn by_key(rows: &[Row]) -> BTreeMap<(Table, Kind, &str), &Row> {
    rows.iter().map(|row| (row.key(), row)).collect()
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

fn changed(before: &Row, now: &Row) -> Vec<String> {
    let gone = before.cells.iter().filter(|(name, _)| now.get(name).is_none());
    let names = now.cells.iter().chain(gone).map(|(name, _)| name.as_str());
    let change = |name: &str| {
        let (was, is) = (before.get(name), now.get(name));
        if OPTIONAL.contains(&name) && (was.is_none() || is.is_none()) {
            return None;
        }
        let shown = |value: Option<&str>| value.filter(|value| !value.is_empty()).unwrap_or(NOTHING).to_owned();
        let (was, is) = (shown(was), shown(is));
        let what = if name.is_empty() {
            String::new()
        } else {
            format!(" {name}")
        };
        (was != is).then(|| format!("{}{what}: {was} -> {is}", now.about))
    };
    names.filter_map(change).collect()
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
        return Some(row(
            Table::Quorum,
            "status",
            name.to_owned(),
            vec![(String::new(), rest.join(" "))],
        ));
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
