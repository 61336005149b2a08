//! Recognises the text around a pasted table, and lines that are damaged rows.

use super::columns::find;
use super::unread::Problem;

/// Words that mark a line of a log.
const LEVELS: [&str; 7] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR", "FATAL"];
/// Programs that filter a table, in commands with `Topic:`.
const FILTERS: [&str; 5] = ["grep", "awk", "sed", "echo", "kafka-"];
/// Maximum number of words of a part of a row without the name of a column, such as `2,3  Adding Repl`.
const WORDS_MAX: usize = 3;

/// Returns true for blank lines and for the marks of pagers, which may be between the parts of a row.
pub(super) fn is_blank(line: &str) -> bool {
    let line = line.trim();
    let is_range = line.strip_prefix("lines ").is_some_and(|rest| rest.starts_with(digit));
    matches!(line, "" | "(END)") || line.starts_with("--More--") || is_range
}

/// Returns true for lines that cannot continue a row: commands, prompts, times, log lines, sentences, and the table of a
/// quorum.
pub(super) fn is_around(line: &str) -> bool {
    let line = line.trim();
    let is_sentence = || line.split_whitespace().count() > WORDS_MAX && find(line).next().is_none();
    let is_quorum = || line.split_once(':').is_some_and(|(name, _)| STATUS.contains(&name));
    is_prompt(line) || is_quorum() || is_sentence()
}

/// Returns true for commands, prompts, times, and log lines.
pub(crate) fn is_prompt(line: &str) -> bool {
    let line = line.trim();
    let has_sign = line.ends_with(['$', '#', '%', '>']) || line.starts_with(['#', '$', '%']);
    let is_command = line.starts_with("--") || line.contains("kafka-");
    has_sign || is_command || is_log(line) || is_time(line)
}

/// Returns true if the text before `Topic:` belongs to a command.
pub(super) fn is_command(before: &str) -> bool {
    let mut words = before.split(|letter: char| !letter.is_ascii_alphabetic() && letter != '-');
    words.any(|word| FILTERS.iter().any(|filter| word.starts_with(filter)))
}

/// Returns the problem of a line that may be a damaged row. Returns `None` for text that surrounds a table.
pub(super) fn damage(line: &str) -> Option<Problem> {
    let text = line.trim();
    if is_log(text) || is_command(text) {
        return None;
    }
    let start = line.len() - line.trim_start().len();
    let whole = |message: &str| Problem::new(start, start + text.len(), message);
    if let Some((at, name)) = find(line).next() {
        let found = &line[at..at + name.len()];
        let message = match (name, found == name) {
            ("Topic", false) => "expected `Topic:` with a capital letter, as kafka-topics prints it",
            _ => "expected `Topic:` before this column: the row is not complete",
        };
        return Some(Problem::new(at, at + name.len(), message));
    }
    if !text.is_empty() && text.chars().all(|letter| ".… []".contains(letter)) {
        return Some(whole("rows are missing here: paste the whole table"));
    }
    is_numbers(text).then(|| whole("expected `Topic:` and the names of the other columns"))
}

fn digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

/// Returns true for lists of numbers, and for rows without the names of the columns, such as `t 0 1 1,2,3 1,2,3`.
fn is_numbers(text: &str) -> bool {
    let is_list =
        |word: &&str| word.chars().all(|letter| letter.is_ascii_digit() || letter == ',') && word.contains(digit);
    let words: Vec<&str> = text
        .split(|letter: char| letter.is_whitespace() || "|;\"".contains(letter))
        .filter(|word| !word.is_empty())
        .collect();
    let lists = words.iter().filter(|word| is_list(word)).count();
    let has_brokers = words.iter().any(|word| is_list(word) && word.contains(','));
    // The name of the topic, and `none` for a partition without a leader.
    !words.is_empty() && lists == words.len() || lists > 2 && has_brokers && words.len() - lists <= 2
}

fn is_log(line: &str) -> bool {
    let mut words = line.split(|letter: char| !letter.is_ascii_alphabetic());
    let is_warning = ["Warning:", "Error:"].iter().any(|start| line.starts_with(start));
    is_warning || words.any(|word| LEVELS.contains(&word))
}

/// Returns true for a line that only has a time, such as `[2024-05-01 12:00:00,123]`.
fn is_time(line: &str) -> bool {
    let is_sign = |letter: char| letter.is_ascii_digit() || letter.is_whitespace() || "[]():.,-+/TZ".contains(letter);
    let has_two = |separator: char| {
        let mut words = line.split([' ', ',', 'T', '[', ']']);
        words.any(|word| word.matches(separator).count() == 2)
    };
    line.chars().all(is_sign) && (has_two(':') || has_two('-') || has_two('/'))
}

/// Lines of `kafka-metadata-quorum describe --status`, without the random cluster id.
pub(super) const STATUS: [&str; 7] = [
    "LeaderId",
    "LeaderEpoch",
    "HighWatermark",
    "MaxFollowerLag",
    "MaxFollowerLagTimeMs",
    "CurrentVoters",
    "CurrentObservers",
];
