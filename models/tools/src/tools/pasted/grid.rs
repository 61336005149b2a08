//! Parses tables whose first line has the names of the columns: Markdown, JIRA, and CSV files.

use super::columns::{COLUMNS, is_outside};
use super::row::{Part, Piece, Row};
use super::unread::Problem;

/// Columns that a table needs to be recognised.
const NEEDED: [&str; 5] = ["Topic", "Partition", "Leader", "Replicas", "Isr"];

/// The first line of such a table.
pub(super) struct Grid {
    separator: char,
    /// `None` for unknown columns.
    columns: Vec<Option<&'static str>>,
}

impl Grid {
    /// Parses the first line.
    pub(super) fn of(line: &str) -> Option<Grid> {
        // A row of `kafka-topics --describe` has a colon after each name.
        if line.contains("eplicas:") || !line.to_ascii_lowercase().contains("replicas") {
            return None;
        }
        // JIRA has two bars between the names, and one between the values.
        let line = line.replace("||", "|");
        ['|', '\t', ';', ','].into_iter().find_map(|separator| {
            let columns: Vec<Option<&'static str>> = cells(&line, separator)
                .iter()
                .map(|(start, end)| known_column(&line[*start..*end]))
                .collect();
            let has_all = NEEDED.iter().all(|name| columns.contains(&Some(name)));
            has_all.then_some(Grid { separator, columns })
        })
    }

    /// Parses the lines below the first one, up to a line with a text and without a separator. Returns their number.
    pub(super) fn read<'t>(
        &self,
        head: usize,
        lines: impl Iterator<Item = (usize, &'t str)>,
        pieces: &mut Vec<Piece<'t>>,
    ) -> usize {
        let own = lines.take_while(|(_, line)| line.contains(self.separator) || line.trim().is_empty());
        let mut count = 0;
        for (number, source) in own {
            count += 1;
            let is_rule = |letter: char| letter.is_whitespace() || "|-:+=".contains(letter);
            if !source.chars().all(is_rule) {
                pieces.push(self.row(head, number, source));
            }
        }
        count
    }

    /// Writes a line as a row of `kafka-topics --describe`.
    fn row<'t>(&self, head: usize, number: usize, source: &'t str) -> Piece<'t> {
        let cells = cells(source, self.separator);
        let mut text = String::new();
        let mut parts = Vec::new();
        let mut named: Vec<_> = self.columns.iter().zip(&cells).collect();
        // A row begins with its topic.
        named.sort_by_key(|(column, _)| **column != Some("Topic"));
        for (column, (start, end)) in named {
            let Some(column) = column else { continue };
            text.push_str(&format!("{column}: "));
            parts.push(Part {
                start: text.len(),
                number,
                source,
                offset: *start,
            });
            // A spreadsheet with commas between its cells may have semicolons between brokers.
            match *column {
                "Configs" => text.push_str(&source[*start..*end]),
                _ => text.push_str(&source[*start..*end].replace(';', ",")),
            }
            text.push('\t');
        }
        let (wanted, found) = (self.columns.len(), cells.len());
        if wanted == found {
            return Piece::Row(Row::new(text, parts));
        }
        let message = format!("expected {wanted} columns, as in line {head}, and found {found}");
        let problem = Problem::new(0, source.len(), message);
        Piece::Unreadable(Row::of_line(number, source), problem)
    }
}

fn known_column(name: &str) -> Option<&'static str> {
    let letters = |name: &str| name.split_whitespace().collect::<String>().to_ascii_lowercase();
    let name = letters(name.trim_matches(['*', '_']));
    COLUMNS.into_iter().find(|column| letters(column) == name)
}

/// Returns the range of each cell, without quotes and spaces. A separator between quotes belongs to the cell.
fn cells(line: &str, separator: char) -> Vec<(usize, usize)> {
    let mut ends = Vec::new();
    let mut is_quoted = false;
    for (at, letter) in line.char_indices() {
        is_quoted ^= letter == '"';
        if letter == separator && !is_quoted {
            ends.push(at);
        }
    }
    ends.push(line.len());
    let starts = [0].into_iter().chain(ends.iter().map(|end| end + 1));
    let mut cells: Vec<(usize, usize)> = starts
        .zip(&ends)
        .map(|(start, end)| trimmed_range(line, start, *end))
        .collect();
    if separator == '|' {
        // Bars begin and end a line.
        let is_empty = |cell: Option<&(usize, usize)>| cell.is_some_and(|(start, end)| start == end);
        if line.trim_start().starts_with('|') {
            cells.remove(0);
        }
        if line.trim_end().ends_with('|') && is_empty(cells.last()) {
            cells.pop();
        }
    }
    cells
}

fn trimmed_range(line: &str, start: usize, end: usize) -> (usize, usize) {
    let text = line[start..end].trim_end_matches(is_outside);
    let inner = text.trim_start_matches(is_outside);
    (start + text.len() - inner.len(), start + text.len())
}
