//! Splits a row into its columns `Name: value`. Accepts unknown columns and the separators of other programs.

use super::unread::Problem;

/// The columns of all dialects. Other columns are skipped.
pub(super) const COLUMNS: [&str; 14] = [
    "Topic",
    "TopicId",
    "PartitionCount",
    "ReplicationFactor",
    "Configs",
    "MarkedForDeletion",
    "Partition",
    "Leader",
    "Replicas",
    "Isr",
    "Adding Replicas",
    "Removing Replicas",
    "Elr",
    "LastKnownElr",
];
/// Columns whose value is one word. A second word belongs to the name of the next column.
const WORDS: [&str; 7] = [
    "Topic",
    "TopicId",
    "PartitionCount",
    "ReplicationFactor",
    "MarkedForDeletion",
    "Partition",
    "Leader",
];

/// A part of the row, without surrounding spaces.
#[derive(Clone, Copy)]
pub(super) struct Cell<'a> {
    pub(super) text: &'a str,
    start: usize,
}

impl<'a> Cell<'a> {
    fn new(line: &'a str, start: usize, end: usize) -> Cell<'a> {
        let whole = Cell {
            text: &line[start..end],
            start,
        };
        whole.without(char::is_whitespace)
    }

    /// Removes characters at both ends.
    fn without(self, is_outside: impl Fn(char) -> bool) -> Cell<'a> {
        let text = self.text.trim_start_matches(&is_outside);
        Cell {
            start: self.start + self.text.len() - text.len(),
            text: text.trim_end_matches(&is_outside),
        }
    }

    pub(super) fn without_brackets(self) -> Cell<'a> {
        if self.text.starts_with('[') && self.text.ends_with(']') {
            self.without(|letter| letter.is_whitespace() || "[]".contains(letter))
        } else {
            self
        }
    }

    fn without_end(self, separator: char) -> Cell<'a> {
        let text = self.text.strip_suffix(separator).unwrap_or(self.text);
        Cell { text, ..self }
    }

    pub(super) fn problem(self, message: impl Into<String>) -> Problem {
        Problem::new(self.start, self.start + self.text.len(), message)
    }

    /// Returns the parts between separators.
    pub(super) fn parts(self, separator: char) -> impl Iterator<Item = Cell<'a>> {
        let mut start = self.start;
        self.text.split(separator).map(move |text| {
            let part = Cell { text, start };
            start += text.len() + separator.len_utf8();
            part.without(char::is_whitespace)
        })
    }
}

/// The name of a column, with its place in the row.
struct Head {
    /// `None` for an unknown column.
    name: Option<&'static str>,
    start: usize,
    /// Start of the value.
    value: usize,
}

/// The known columns of one row.
pub(super) struct Columns<'a> {
    line: &'a str,
    pub(super) cells: Vec<(&'static str, Cell<'a>)>,
}

impl<'a> Columns<'a> {
    /// Splits a row that begins at `start`.
    pub(super) fn split(line: &'a str, start: usize) -> Result<Columns<'a>, Problem> {
        let heads = heads(line, start);
        let ends = heads.iter().skip(1).map(|head| head.start).chain([line.len()]);
        let cells = heads.iter().zip(ends);
        let mut cells: Vec<(&Head, Cell<'a>)> = cells
            .map(|(head, end)| (head, plain(head.name, Cell::new(line, head.value, end))))
            .collect();
        remove_separators(&mut cells);
        let mut columns = Columns {
            line,
            cells: Vec::new(),
        };
        for (head, cell) in cells {
            let Some(name) = head.name else { continue };
            if columns.get(name).is_some() {
                let second = Cell::new(line, head.start, head.value);
                return Err(second.problem(format!("a second `{name}:` in this line")));
            }
            columns.cells.push((name, cell));
        }
        Ok(columns)
    }

    pub(super) fn get(&self, name: &str) -> Option<Cell<'a>> {
        let cell = self.cells.iter().find(|(column, _)| *column == name);
        cell.map(|(_, cell)| *cell)
    }

    pub(super) fn need(&self, name: &str) -> Result<Cell<'a>, Problem> {
        let end = self.line.trim_end().len();
        let missing = || Problem::new(end, end, format!("expected `{name}:`"));
        self.get(name).ok_or_else(missing)
    }
}

/// Finds the names of columns: a capitalised word before a colon, such as `Isr:`, with the capitalised words before it, such
/// as `Adding Replicas:`.
fn heads(line: &str, start: usize) -> Vec<Head> {
    let mut heads: Vec<Head> = Vec::new();
    for (at, _) in line[start..].match_indices(':') {
        let colon = start + at;
        let own = word_start(line, start, colon);
        let last = heads.last().and_then(|head| head.name);
        let is_separated = line[start..own].chars().next_back().is_none_or(|before| {
            // The settings of a topic have commas between them.
            is_outside(before) || before == ';' || before == ',' && last != Some("Configs")
        });
        if !is_separated || !line[own..colon].starts_with(|c: char| c.is_ascii_uppercase()) {
            continue;
        }
        let first = heads.last().map_or(own, |last| first_word(line, last, own));
        heads.push(Head {
            name: known_column(&line[first..colon]),
            start: first,
            value: colon + 1,
        });
    }
    heads
}

/// Returns the start of the letters that end at `end`.
fn word_start(line: &str, start: usize, end: usize) -> usize {
    let word = |c: char| c.is_ascii_alphabetic();
    start + line[start..end].trim_end_matches(word).len()
}

/// Returns the start of a name that ends with the word at `own`. Earlier words that are no value of the column `before`
/// belong to the name.
fn first_word(line: &str, before: &Head, own: usize) -> usize {
    let value_start = own - line[before.value..own].trim_start().len();
    let mut first = own;
    loop {
        let end = before.value + line[before.value..first].trim_end().len();
        let word = word_start(line, before.value, end);
        let is_capital = line[word..end].starts_with(|c: char| c.is_ascii_uppercase());
        let is_whole = line[before.value..word].ends_with(char::is_whitespace) || word == before.value;
        let is_value = word <= value_start && before.name.is_none_or(|name| WORDS.contains(&name));
        if !is_capital || !is_whole || is_value || before.name == Some("Configs") {
            return first;
        }
        first = word;
    }
}

fn known_column(name: &str) -> Option<&'static str> {
    let is_same = |column: &&'static str| {
        let letters = |text: &'static str| text.bytes().filter(|letter| *letter != b' ');
        let given = name.bytes().filter(|letter| !letter.is_ascii_whitespace());
        letters(column).eq(given)
    };
    COLUMNS.into_iter().find(is_same)
}

/// Finds the names of known columns before a colon, in any case, with their places.
pub(super) fn find(line: &str) -> impl Iterator<Item = (usize, &'static str)> {
    let ends = line.match_indices(':').map(|(at, _)| at);
    ends.filter_map(|end| {
        let before = &line[..end];
        let is_here = |name: &&&'static str| {
            let start = before.len().checked_sub(name.len());
            start
                .filter(|start| before.is_char_boundary(*start))
                .is_some_and(|start| {
                    before[start..].eq_ignore_ascii_case(name) && !before[..start].ends_with(char::is_alphanumeric)
                })
        };
        let name = COLUMNS.iter().find(is_here)?;
        Some((end - name.len(), *name))
    })
}

/// Number of known columns in a line, in any case.
pub(super) fn count(line: &str) -> usize {
    find(line).count()
}

/// Whether a character is around values in tables of Markdown, JIRA, spreadsheets and split terminals.
pub(super) fn is_outside(letter: char) -> bool {
    letter.is_whitespace() || "|│┃║\"'`".contains(letter)
}

fn plain<'a>(column: Option<&str>, cell: Cell<'a>) -> Cell<'a> {
    if column != Some("Configs") {
        return cell.without(is_outside);
    }
    let cell = cell.without(|letter| letter != '"' && letter != '\'' && is_outside(letter));
    match cell.text.matches('"').count() % 2 {
        0 => cell,
        _ => cell.without_end('"'),
    }
}

/// Removes the separators of CSV files. A separator follows each value except the last one, so that a single `1,2,` stays
/// an error.
fn remove_separators(cells: &mut [(&Head, Cell<'_>)]) {
    let Some(((_, last), others)) = cells.split_last_mut() else {
        return;
    };
    let ends_with = |separator: &char| others.iter().all(|(_, cell)| cell.text.ends_with(*separator));
    let Some(separator) = [',', ';'].into_iter().find(ends_with).filter(|_| others.len() > 1) else {
        return;
    };
    for (head, cell) in others {
        *cell = plain(head.name, cell.without_end(separator));
    }
    *last = last.without(|letter| letter == separator || is_outside(letter));
}
