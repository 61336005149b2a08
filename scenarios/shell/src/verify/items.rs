//! Parses an output into items: rows with named cells, sentences, records and exceptions.

use serde_json::Value;

use crate::notes::{NoteLine, is_elision, is_log, is_tool_output};

/// The section of a plan that shows the replicas before a reassignment.
pub(crate) const CURRENT: &str = "current";
/// The beginning of the last line of a console consumer.
pub(crate) const TOTAL: &str = "Processed a total of";
/// Maximum lines of a JSON object.
const JSON_LINES_MAX: usize = 2_000;
/// The beginnings of lines that are no result: those of ZooKeeper's client, of kcat, and paths of files.
const NOISE: [&str; 11] = [
    "Connecting to ",
    "Welcome to ZooKeeper",
    "JLine support",
    "WATCHER::",
    "WatchedEvent ",
    "Metadata for ",
    "Dumping ",
    "What's next",
    "Try Docker Debug",
    "Learn more at ",
    "% ",
];
/// Exceptions that only wrap another one.
const WRAPPERS: [&str; 3] = ["ExecutionException", "CompletionException", "Exception"];
/// The signs before a remark that an author has written behind a line.
const REMARKS: [&str; 7] = [" <-", " <=", " ←", " # ", "\t# ", " // ", " ⬅"];

/// The signs with which an author points at the line above.
const POINTERS: [char; 4] = ['^', '↑', '⬆', '▲'];

/// The kind of lines that a command prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// Tables, JSON and sentences.
    Tool,
    /// Any text.
    Records,
}

/// A unit of an output that is compared with another one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Item {
    /// The number of its first line.
    pub(crate) line: usize,
    /// Its text with single spaces.
    pub(crate) text: String,
    pub(crate) words: Vec<String>,
    /// The names and values of a row. Other items have none.
    pub(crate) cells: Vec<(String, String)>,
    /// Whether notes may leave it out, such as a header or a warning.
    pub(crate) is_optional: bool,
    /// Whether it has the form of an author's caption, so that the simulator need not print it.
    pub(crate) may_be_caption: bool,
}

/// The items of an output.
#[derive(Clone, Debug, Default)]
pub(crate) struct Parsed {
    pub(crate) items: Vec<Item>,
    /// Whether the author has left out lines.
    pub(crate) is_elided: bool,
    /// The number of lines of logs and stack traces.
    pub(crate) logs: usize,
}

impl Item {
    fn new(line: usize, text: &str) -> Self {
        let words = text.split(|letter: char| letter.is_whitespace() || letter == ',');
        let words = words.map(|word| word.trim_matches('`')).filter(|word| !word.is_empty());
        Self {
            line,
            text: text.split_whitespace().collect::<Vec<_>>().join(" "),
            words: words.map(str::to_owned).collect(),
            ..Self::default()
        }
    }

    /// Returns the sentence that was broken into these lines.
    pub(crate) fn joined(parts: &[Self]) -> Self {
        let texts: Vec<&str> = parts.iter().map(|part| part.text.as_str()).collect();
        let mut item = Self::new(parts[0].line, &texts.join(" "));
        Parser::default().sentence(&mut item);
        item
    }

    pub(crate) fn cell(&self, name: &str) -> Option<&str> {
        let found = self.cells.iter().find(|(own, _)| own == name);
        found.map(|(_, value)| value.as_str())
    }
}

pub(crate) fn parse(lines: &[NoteLine], syntax: Syntax) -> Parsed {
    let mut parser = Parser::default();
    let (mut rest, mut is_log_open) = (lines, false);
    while let Some(line) = rest.first() {
        let text = line.text.trim().trim_start_matches("^C").trim_end_matches("^C");
        let mut count = 1;
        let continues_log = std::mem::take(&mut is_log_open) && syntax == Syntax::Tool && is_plain_sentence(text);
        if is_log(text) || continues_log {
            parser.log(line.number, text);
            // A line of a log ends with the name of its logger, or with the end of a sentence.
            is_log_open = text.contains("Exception: ") && !text.ends_with(['.', ')']) || text.ends_with("Exception:");
        } else if is_elision(text) {
            parser.parsed.is_elided = true;
        } else if text.is_empty() || NOISE.iter().any(|start| text.starts_with(start)) {
            parser.parsed.logs += usize::from(!text.is_empty());
        } else if syntax == Syntax::Records {
            parser.record(line.number, text);
        } else if text.starts_with(POINTERS) {
            // The author points at a cell of the line above.
        } else if let Some((object, lines)) = json(rest) {
            parser.object(line.number, &object);
            count = lines;
        } else {
            parser.line(line.number, without_remark(text));
        }
        rest = &rest[count..];
    }
    parser.parsed
}

/// Returns true for a line that is no row, and no sentence with which a tool begins.
fn is_plain_sentence(text: &str) -> bool {
    !text.is_empty() && !is_tool_output(text) && named_cells(text).is_none() && !text.starts_with(['{', '>'])
}

#[derive(Default)]
struct Parser {
    parsed: Parsed,
    /// The names of the columns of the last table.
    header: Vec<String>,
    /// The meaning of the next plan of `kafka-reassign-partitions`.
    section: &'static str,
}

impl Parser {
    /// Keeps only the exception of an error. The other text of logs has times, threads and retries.
    fn log(&mut self, number: usize, text: &str) {
        let words = text.split(|letter: char| !letter.is_alphanumeric());
        let mut names = words.filter(|word| word.ends_with("Exception") && !WRAPPERS.contains(word));
        let is_error = !text.starts_with("at ") && !["WARN", "INFO"].iter().any(|level| text.contains(level));
        match names.next_back().filter(|_| is_error) {
            Some(name) if self.parsed.items.iter().rev().take(100).any(|item| item.text == name) => {}
            Some(name) => self.parsed.items.push(Item {
                is_optional: true,
                ..Item::new(number, name)
            }),
            None => self.parsed.logs += 1,
        }
    }

    fn record(&mut self, number: usize, text: &str) {
        self.parsed.items.push(Item {
            words: text.split_whitespace().map(str::to_owned).collect(),
            is_optional: text.starts_with(TOTAL),
            ..Item::new(number, text)
        });
    }

    fn line(&mut self, number: usize, text: &str) {
        // Zsh marks a last line without a line feed.
        let mut item = Item::new(number, text.trim_end_matches('%'));
        let words: Vec<&str> = item.text.split(' ').collect();
        let is_name = |word: &&str| {
            word.chars()
                .all(|sign| sign.is_ascii_uppercase() || "#()-".contains(sign))
        };
        if words.len() > 2 && words.iter().all(is_name) {
            self.header = words.iter().map(|word| (*word).to_owned()).collect();
            item.cells = self.header.iter().map(|name| (name.clone(), String::new())).collect();
            item.is_optional = true;
        } else if let Some(cells) = named_cells(&item.text)
            .or_else(|| offset(&item.text))
            .or_else(|| setting(&item.text))
        {
            item.cells = cells;
            item.is_optional = item.cell("PartitionCount").is_some();
        } else if words.len() == self.header.len() && !text.ends_with('.') {
            let values = words.iter().map(|word| (*word).to_owned());
            item.cells = self.header.iter().cloned().zip(values).collect();
        } else {
            self.sentence(&mut item);
        }
        // A terminal or the author has broken a long row of a topic.
        let is_rest = item
            .cells
            .first()
            .is_some_and(|(name, _)| ["Configs", "Isr", "Elr", "LastKnownElr"].contains(&name.as_str()));
        let last = self.parsed.items.last_mut();
        match last.filter(|last| is_rest && last.cell("Topic").is_some()) {
            Some(last) => last.cells.extend(item.cells),
            None => self.parsed.items.push(item),
        }
    }

    fn sentence(&mut self, item: &mut Item) {
        let text = item.text.as_str();
        self.section = match text {
            _ if text.starts_with("Current partition replica") => CURRENT,
            _ if text.starts_with("Proposed partition") => "proposed",
            _ if text.starts_with("Successfully started") => "started",
            _ => self.section,
        };
        item.may_be_caption =
            !is_tool_output(text) && (text.ends_with(':') || text.starts_with('(') && text.ends_with(')'));
        item.is_optional = text.to_lowercase().starts_with("warning");
        if let Some(last) = item.words.last_mut().filter(|last| !last.ends_with("..")) {
            last.truncate(last.trim_end_matches('.').len());
        }
        item.words.retain(|word| word != "(controller)");
        if text.contains(" records sent, ") {
            // Only the number of records in the last line of the performance test is no measurement.
            item.words.truncate(3);
            if !text.contains("99.9th") {
                item.is_optional = true;
                item.words = vec!["progress".to_owned()];
            }
        }
        // Kafka lists partitions, brokers and in-sync replicas in the order of a hash table.
        let is_list = |word: &String| ["partitions", "reassignments", "brokers", "isrs:"].contains(&word.as_str());
        if let Some(at) = item.words.iter().position(is_list).filter(|_| !text.contains("..")) {
            item.words[at + 1..].sort();
        }
    }

    /// Adds a row for an object, or one for each partition of a plan.
    fn object(&mut self, number: usize, object: &Value) {
        let plan = object["partitions"]
            .as_array()
            .filter(|_| object.get("version").is_some());
        for row in plan.map_or(std::slice::from_ref(object), Vec::as_slice) {
            let keys = row.as_object().into_iter().flatten();
            let mut cells: Vec<(String, String)> = keys.map(|(name, value)| (name.clone(), plain(value))).collect();
            if plan.is_some() && !self.section.is_empty() {
                cells.push(("section".to_owned(), self.section.to_owned()));
            }
            self.parsed.items.push(Item {
                cells,
                ..Item::new(number, &row.to_string())
            });
        }
    }
}

fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(values) => values.iter().map(plain).collect::<Vec<_>>().join(","),
        other => other.to_string(),
    }
}

/// Returns the JSON object that begins in the first line, and the number of its lines.
fn json(lines: &[NoteLine]) -> Option<(Value, usize)> {
    lines
        .first()
        .filter(|line| line.text.starts_with('{') || line.text.trim_start().starts_with("{\""))?;
    let (mut text, mut depth) = (String::new(), 0_usize);
    for (line, count) in lines.iter().zip(1..=JSON_LINES_MAX) {
        text.push_str(&line.text);
        depth = (depth + line.text.matches('{').count()).saturating_sub(line.text.matches('}').count());
        if depth == 0 {
            return Some((serde_json::from_str(&text).ok()?, count));
        }
    }
    None
}

fn without_remark(text: &str) -> &str {
    let first = REMARKS.iter().filter_map(|sign| text.find(sign)).min();
    text[..first.unwrap_or(text.len())].trim_end()
}

/// Parses a line such as `Topic: t Partition: 0`. Old releases print no space behind the colon.
fn named_cells(text: &str) -> Option<Vec<(String, String)>> {
    let text = text
        .replace("Adding Replicas:", "AddingReplicas:")
        .replace("Removing Replicas:", "RemovingReplicas:");
    let text = text.replace("Replication Factor:", "ReplicationFactor:");
    let mut cells: Vec<(String, String)> = Vec::new();
    for word in text.trim_start_matches("| ").split(' ') {
        let is_name = |(name, _): &(&str, &str)| name.len() > 2 && name.chars().all(|sign| sign.is_ascii_alphabetic());
        match (word.split_once(':').filter(is_name), cells.last_mut()) {
            (Some((name, value)), _) => cells.push((name.to_owned(), value.to_owned())),
            (None, Some((_, value))) if value.is_empty() || value.ends_with(',') => value.push_str(word),
            (None, Some(_)) if ["...", "…"].contains(&word) => {}
            // A sentence, such as `Error: no such group`.
            (None, _) => return None,
        }
    }
    Some(cells).filter(|cells| !cells.is_empty())
}

/// Parses a line of `kafka-get-offsets`, such as `orders:0:12`.
fn offset(text: &str) -> Option<Vec<(String, String)>> {
    let [topic, partition, offset] = text.split(':').collect::<Vec<_>>()[..] else {
        return None;
    };
    let is_row = !topic.contains(' ') && partition.parse::<u32>().is_ok() && offset.parse::<i64>().is_ok();
    let cells = [("TOPIC", topic), ("PARTITION", partition), ("OFFSET", offset)];
    is_row.then(|| cells.map(|(name, value)| (name.to_owned(), value.to_owned())).into())
}

/// Parses a line of `kafka-configs --describe`, such as `retention.ms=1 sensitive=false synonyms={}`.
fn setting(text: &str) -> Option<Vec<(String, String)>> {
    let (setting, rest) = text.split_once(" sensitive=")?;
    let (name, value) = setting.split_once('=')?;
    let (sensitive, synonyms) = rest
        .split_once(" synonyms=")
        .map_or((rest, None), |(first, last)| (first, Some(last)));
    let cells = [("name", name), ("value", value), ("sensitive", sensitive)].into_iter();
    let cells = cells.chain(synonyms.map(|list| ("synonyms", list.trim_matches(['{', '}']))));
    Some(cells.map(|(name, value)| (name.to_owned(), value.to_owned())).collect())
}
