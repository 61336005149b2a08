//! Parses tables of `kafka-consumer-groups --describe` that users paste.
//! Joins lines that a terminal has broken, and lists each row that it cannot parse.

use std::collections::{BTreeMap, BTreeSet};

use sim_text::encoding;

use crate::ids::{PartitionIndex, TopicPartition};
use crate::tools::pasted::{Fault, UnreadLine, is_prompt};

/// Columns that each table has.
const NEEDED: [&str; 5] = ["TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG"];
/// Other columns, of some releases.
const OTHERS: [&str; 6] = ["GROUP", "LEADER-EPOCH", "CONSUMER-ID", "HOST", "CLIENT-ID", "OWNER"];
/// Maximum number of lines of a broken row.
const LINES_MAX: usize = 8;
/// Number of words that the rest of a row has at most, if the terminal does not break the names of the columns.
const WORDS_MAX: usize = 4;
/// Characters between the columns of tables in Markdown and CSV files.
const SEPARATORS: [char; 5] = ['|', ';', ',', '"', '\t'];

/// A row of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The committed offset.
    pub committed: Option<i64>,
    /// The end of the log.
    pub end: Option<i64>,
    /// Whether the partition has an owner.
    pub is_owned: bool,
}

/// One table: its rows by group and partition.
pub type Snapshot = BTreeMap<(String, TopicPartition), Row>;

/// The content of a paste.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PastedGroups {
    /// The tables in order.
    pub tables: Vec<Snapshot>,
    /// Rows that cannot be parsed.
    pub unread: Vec<UnreadLine>,
}

/// Parses all tables of a text, in order. Each one begins with a line of column names. Other lines are ignored.
pub fn parse(text: &str) -> Vec<Snapshot> {
    read(text).tables
}

/// Parses all tables of a text, in order, and lists the rows that cannot be parsed.
pub fn read(text: &str) -> PastedGroups {
    let text = encoding::plain(text);
    let lines: Vec<&str> = text.lines().map(|line| line.trim_start_matches(['>', ' '])).collect();
    let mut pasted = PastedGroups::default();
    let mut head: Option<Head<'_>> = None;
    // True below the column names, up to the next blank line.
    let mut is_inside = false;
    let mut at = 0;
    while let Some(line) = lines.get(at) {
        if let Some(next) = Head::of(&lines[at..]) {
            at += next.lines;
            head = Some(next);
            pasted.tables.push(Snapshot::new());
            is_inside = true;
            continue;
        }
        let rest = &lines[at..];
        at += 1;
        let Some(head) = head.as_ref().filter(|_| !line.trim().is_empty()) else {
            is_inside = false;
            continue;
        };
        if let Some((count, row)) = head.row(rest) {
            at += count - 1;
            pasted.tables.last_mut().expect("a head begins a table").extend(row);
        } else if is_inside && !is_prompt(line) || head.is_like_a_row(line) {
            pasted.unread.push(UnreadLine {
                fault: Fault::Unreadable,
                line: at,
                column: 1,
                width: line.chars().count().max(1),
                text: (*line).to_owned(),
                message: format!("expected the {} columns of this table", head.columns.len()),
            });
        } else {
            is_inside = false;
        }
    }
    pasted.tables = merge_tables(pasted.tables);
    pasted
}

/// The column names of a table.
struct Head<'t> {
    columns: Vec<std::borrow::Cow<'t, str>>,
    /// Number of lines that they take.
    lines: usize,
    has_separators: bool,
}

impl<'t> Head<'t> {
    /// Parses column names, which a terminal may have broken.
    fn of(lines: &[&'t str]) -> Option<Head<'t>> {
        let begin = lines[0].trim_start_matches(|letter: char| letter == ' ' || SEPARATORS.contains(&letter));
        if !begin.starts_with("GROUP") && !begin.starts_with("TOPIC") {
            return None;
        }
        let has_separators = lines[0].contains(SEPARATORS);
        let words = |line: &'t str| words(line, has_separators).collect::<Vec<_>>();
        let is_known = |word: &str| NEEDED.contains(&word) || OTHERS.contains(&word);
        let first = words(lines[0]);
        if !first.first().is_some_and(|word| ["GROUP", "TOPIC"].contains(word)) {
            return None;
        }
        let mut columns: Vec<std::borrow::Cow<'t, str>> = first.into_iter().map(Into::into).collect();
        let mut count = 1;
        for line in lines[1..].iter().take(LINES_MAX) {
            let next = words(line);
            let (Some(last), Some(first)) = (columns.last(), next.first()) else {
                break;
            };
            let glued = format!("{last}{first}");
            let is_broken = !is_known(last) && is_known(&glued);
            if !is_broken && !is_known(first) || !next[1..].iter().rev().skip(1).all(|word| is_known(word)) {
                break;
            }
            if is_broken {
                columns.pop();
                columns.push(glued.into());
            }
            columns.extend(next[usize::from(is_broken)..].iter().map(|word| (*word).into()));
            count += 1;
        }
        let has_all = NEEDED.iter().all(|name| columns.iter().any(|column| column == name));
        has_all.then_some(Head {
            columns,
            lines: count,
            has_separators,
        })
    }

    /// Parses a row, from as many lines as possible. Returns their number.
    fn row(&self, lines: &[&str]) -> Option<(usize, Option<KeyedRow>)> {
        let count = |line: &str| words(line, self.has_separators).take(LINES_MAX).count();
        let is_whole = lines.get(1).is_none_or(|next| !(1..WORDS_MAX).contains(&count(next)));
        if self.lines == 1 && is_whole {
            let words: Vec<&str> = words(lines[0], self.has_separators).collect();
            return self.parse(&words).map(|row| (1, row));
        }
        let own = lines.iter().take(self.lines + 1);
        let own: Vec<&str> = own
            .take_while(|line| !line.trim().is_empty() && !is_prompt(line))
            .copied()
            .collect();
        (1..=own.len()).rev().find_map(|count| {
            // A bit for each break: a broken word, or the space between two columns.
            (0..1_usize << (count - 1)).find_map(|breaks| {
                let mut text = own[0].trim_end().to_owned();
                for (at, line) in own[1..count].iter().enumerate() {
                    let is_space = line.starts_with(' ') || breaks >> at & 1 == 1;
                    text.push_str(if is_space { " " } else { "" });
                    text.push_str(line.trim());
                }
                let words: Vec<&str> = words(&text, self.has_separators).collect();
                let row = self
                    .parse(&words)
                    .filter(|_| count == 1 || words.len() == self.columns.len())?;
                Some((count, row))
            })
        })
    }

    /// Returns the row of these words, or `Some(None)` for a member without partitions. Returns `None` if the words do not
    /// fit the columns.
    fn parse(&self, words: &[&str]) -> Option<Option<((String, TopicPartition), Row)>> {
        let position = |name: &str| self.columns.iter().position(|column| column == name);
        let value = |name: &str| words.get(position(name)?).copied();
        let number = |name: &str| match value(name)? {
            "-" => Some(None),
            text => text.parse::<i64>().ok().map(Some),
        };
        // The last column may contain spaces.
        if words.len() < self.columns.len() {
            return None;
        }
        let partition = number("PARTITION")?;
        let committed = number("CURRENT-OFFSET")?;
        let end = number("LOG-END-OFFSET")?;
        let lag = number("LAG")?;
        let is_sum = match (committed, end, lag) {
            (Some(committed), Some(end), Some(lag)) => end.checked_sub(committed) == Some(lag),
            _ => true,
        };
        let has_host = value("HOST").is_none_or(|host| host.starts_with(['/', '-']));
        if !is_sum || !has_host {
            return None;
        }
        let Some(partition) = partition else { return Some(None) };
        // Releases before 2.3 print no column for the group.
        let group = value("GROUP").unwrap_or("group").to_owned();
        let row = Row {
            committed,
            end,
            is_owned: value("CONSUMER-ID").is_some_and(|id| id != "-"),
        };
        let partition = PartitionIndex(u32::try_from(partition).ok()?);
        Some(Some(((group, TopicPartition::new(value("TOPIC")?, partition)), row)))
    }

    /// Returns true for a line with most of the numbers of a row.
    fn is_like_a_row(&self, line: &str) -> bool {
        let is_number = |word: &&str| *word == "-" || word.parse::<i64>().is_ok();
        words(line, self.has_separators).filter(is_number).count() > 2
    }
}

fn words(line: &str, has_separators: bool) -> impl Iterator<Item = &str> {
    let is_between = move |letter: char| letter.is_whitespace() || has_separators && SEPARATORS.contains(&letter);
    line.split(is_between).filter(|word| !word.is_empty())
}

/// Joins tables of different groups that follow each other, as `--all-groups` prints them.
fn merge_tables(tables: Vec<Snapshot>) -> Vec<Snapshot> {
    let mut moments: Vec<Snapshot> = Vec::new();
    let mut known: BTreeSet<String> = BTreeSet::new();
    for table in tables.into_iter().filter(|table| !table.is_empty()) {
        let groups: BTreeSet<String> = table.keys().map(|(group, _)| group.clone()).collect();
        match moments.last_mut().filter(|_| known.is_disjoint(&groups)) {
            Some(last) => {
                last.extend(table);
                known.extend(groups);
            }
            None => {
                moments.push(table);
                known = groups;
            }
        }
    }
    moments
}
/// A row, with its group and partition.
type KeyedRow = ((String, TopicPartition), Row);
