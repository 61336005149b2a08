//! Splits a printed table into cells that are named by row and column, and compares all of them, as the checks of labs do.
//!
//! [`differences`](super::differences) is the comparison for pasted text. It skips everything in which real clusters vary.

use std::fmt;

use super::pairs::{Pair, pair_by_key};

/// Format of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Rows of cells: `Leader: 3` between tabs, or columns two spaces apart.
    Table,
    /// A line with the names of the columns, then rows with values below these names.
    Columns,
    /// Lines with a time and a sentence.
    Events,
}

/// One cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The row: a partition, a topic, a replica, or `line 3`.
    pub row: String,
    pub column: String,
    /// Content of the cell.
    pub value: String,
}

/// A cell that differs from the expected one.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct CellDifference {
    pub table: String,
    pub row: String,
    pub column: String,
    /// Expected content. `None` if the cell should not exist.
    pub expected: Option<String>,
    /// Actual content. `None` if the cell does not exist.
    pub got: Option<String>,
}

impl fmt::Display for CellDifference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shown = |value: &Option<String>| value.clone().unwrap_or_else(|| "(no such cell)".to_owned());
        let Self { table, row, column, .. } = self;
        let [expected, got] = [&self.expected, &self.got].map(shown);
        write!(f, "{table}: {row} {column}: expected {expected}, got {got}")
    }
}

/// Returns the cells of a text, in order. Topic IDs are omitted, because real ones are random.
pub fn cells(text: &str, style: Style) -> Vec<Cell> {
    if style == Style::Columns {
        return headed_cells(text);
    }
    let mut cells = Vec::new();
    let mut above = String::new();
    for (at, line) in text.lines().enumerate() {
        match style {
            Style::Events => event_cells(at + 1, line, &mut cells),
            Style::Columns => {}
            Style::Table if line.contains('\t') => tool_cells(line, &mut cells),
            Style::Table => column_cells(line, &mut above, &mut cells),
        }
    }
    cells
}

fn cell(row: &str, column: &str, value: &str) -> Cell {
    Cell {
        row: row.to_owned(),
        column: column.to_owned(),
        value: value.to_owned(),
    }
}

/// Parses the table of a consumer group. The row is the partition, or else the consumer.
fn headed_cells(text: &str) -> Vec<Cell> {
    let mut lines = text.lines().filter(|line| !line.is_empty());
    let head = lines.next().unwrap_or_default();
    let names = head.split_whitespace();
    let columns: Vec<(usize, &str)> = names.filter_map(|name| Some((head.find(name)?, name))).collect();
    let row = |line: &str| -> Vec<(String, String)> {
        let ends = columns.iter().skip(1).map(|(start, _)| *start).chain([line.len()]);
        let value = |((start, name), end): (&(usize, &str), usize)| {
            let value = line.get(*start..end.max(*start)).unwrap_or_default();
            ((*name).to_owned(), value.trim().to_owned())
        };
        columns.iter().zip(ends).map(value).collect()
    };
    let mut cells = Vec::new();
    for fields in lines.map(row) {
        let value = |wanted: &str| {
            fields
                .iter()
                .find(|(name, _)| name == wanted)
                .map_or("-", |(_, value)| value)
        };
        let name = match value("TOPIC") {
            "-" => value("CLIENT-ID").to_owned(),
            topic => format!("{topic}-{}", value("PARTITION")),
        };
        cells.extend(fields.iter().map(|(column, value)| cell(&name, column, value)));
    }
    cells
}

fn event_cells(number: usize, line: &str, cells: &mut Vec<Cell>) {
    let line = line.trim_start();
    let (time, text) = line.split_once("  ").unwrap_or(("", line));
    for (column, value) in [("time", time), ("event", text)] {
        cells.push(cell(&format!("line {number}"), column, value));
    }
}

/// Parses `Topic: t⇥Partition: 0⇥Leader: 3`. The row is the partition or the topic.
fn tool_cells(line: &str, cells: &mut Vec<Cell>) {
    let fields: Vec<(&str, &str)> = line
        .trim_start()
        .split('\t')
        .map(|field| field.split_once(':').unwrap_or((field, "")))
        .map(|(name, value)| (name.trim(), value.trim()))
        .collect();
    let value = |wanted: &str| fields.iter().find(|(name, _)| *name == wanted).map(|(_, value)| *value);
    let row = match (value("Topic"), value("Partition")) {
        (Some(topic), Some(partition)) => format!("{topic}-{partition}"),
        (Some(topic), None) => topic.to_owned(),
        (None, _) => line.trim().to_owned(),
    };
    let shown = fields.iter().filter(|(name, _)| *name != "TopicId");
    cells.extend(shown.map(|(name, value)| cell(&row, name, value)));
}

/// Parses `broker 1 L  |m1 e0|  LEO 1`. The first word of a column is its name. An indented row belongs to the row
/// above it.
fn column_cells(line: &str, above: &mut String, cells: &mut Vec<Cell>) {
    let columns: Vec<&str> = line
        .split("  ")
        .map(str::trim)
        .filter(|column| !column.is_empty())
        .collect();
    let Some(first) = columns.first() else { return };
    let row = if line.starts_with(' ') {
        format!("{above} {first}")
    } else {
        (*first).clone_into(above);
        (*first).to_owned()
    };
    for (at, column) in columns.iter().enumerate() {
        let (name, value) = match column.split_once(' ') {
            _ if at == 0 => ("row", *column),
            _ if column.starts_with('|') => ("records", *column),
            _ if column.starts_with("<-") => ("note", *column),
            Some((name, value)) => (name, value),
            None => ("value", *column),
        };
        cells.push(cell(&row, name, value));
    }
}

/// Returns the differences between two tables, in the order of the expected one. Additional cells come last.
pub fn differences(table: &str, expected: &[Cell], got: &[Cell]) -> Vec<CellDifference> {
    let mut found = Vec::new();
    for pair in pair_by_key(expected, got, |cell| (&cell.row, &cell.column)) {
        let (cell, expected, got) = match pair {
            Pair::Both(expected, got) if expected.value == got.value => continue,
            Pair::Both(expected, got) => (expected, Some(&expected.value), Some(&got.value)),
            Pair::OnlyLeft(expected) => (expected, Some(&expected.value), None),
            Pair::OnlyRight(got) => (got, None, Some(&got.value)),
        };
        found.push(CellDifference {
            table: table.to_owned(),
            row: cell.row.clone(),
            column: cell.column.clone(),
            expected: expected.cloned(),
            got: got.cloned(),
        });
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(style: Style, expected: &str, got: &str, said: &[&str]) {
        let found = differences("t", &cells(expected, style), &cells(got, style));
        let found: Vec<String> = found.iter().map(ToString::to_string).collect();
        assert_eq!(found, said);
    }

    #[test]
    fn a_cell_that_differs_is_named_by_its_row_and_column() {
        let table = "Topic: t\tTopicId: A\tPartitionCount: 1\n\tTopic: t\tPartition: 0\tLeader: 3\tIsr: 3,1\n";
        check(Style::Table, table, &table.replace("TopicId: A", "TopicId: B"), &[]);
        let other = table.replace("Isr: 3,1", "Isr: 1,3");
        check(Style::Table, table, &other, &["t: t-0 Isr: expected 3,1, got 1,3"]);
    }

    #[test]
    fn rows_that_are_missing_or_too_much_are_differences() {
        let one = "t-0  leader 1\n";
        let two = "t-0  leader 1\nt-1  leader 2\n";
        check(
            Style::Table,
            one,
            two,
            &[
                "t: t-1 row: expected (no such cell), got t-1",
                "t: t-1 leader: expected (no such cell), got 2",
            ],
        );
        check(
            Style::Table,
            two,
            one,
            &[
                "t: t-1 row: expected t-1, got (no such cell)",
                "t: t-1 leader: expected 2, got (no such cell)",
            ],
        );
    }

    #[test]
    fn the_row_of_a_group_is_its_partition() {
        let table = "\nGROUP  TOPIC  PARTITION  LAG  CLIENT-ID\ng      t      0          3    c1\ng      -      -          -    c2\n";
        check(Style::Columns, table, table, &[]);
        let said = ["t: t-0 LAG: expected 3, got 4", "t: c2 GROUP: expected g, got h"];
        let other = table.replace("3    c1", "4    c1").replace("g      -", "h      -");
        check(Style::Columns, table, &other, &said);
    }

    #[test]
    fn logs_and_events_have_cells_too() {
        let logs = "t-0  epoch 0\n  broker 1 L  |m1 e0|  LEO 1  HW 0\n";
        let said = ["t: t-0 broker 1 L HW: expected 0, got 1"];
        check(Style::Table, logs, &logs.replace("HW 0", "HW 1"), &said);
        let said = ["t: line 1 time: expected 0.1s, got 0.2s"];
        check(Style::Events, "  0.1s  broker 1 dies", "  0.2s  broker 1 dies", &said);
    }
}
