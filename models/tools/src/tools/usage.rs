//! The table of flags that a tool prints after an error of usage. Kafka: `CommandLineUtils.printUsageAndExit`, with JOpt Simple.

use super::output::ToolOutput;
use super::{KafkaRelease, Release};

/// The flags of `kafka-consumer-groups`.
pub const CONSUMER_GROUPS: &str = include_str!("usage/consumer-groups.txt");

/// The maximum width of each of the two columns.
const WIDTH: usize = 39;

/// Returns the output of a tool that refuses its flags. Releases before 3.9 have the descriptions of 3.9.
pub fn misused(edition: KafkaRelease, flags: &str, sentence: String) -> ToolOutput {
    let (major, minor) = edition.release().max(Release::V3_9).version();
    let release = format!("{major}.{minor}");
    let of_release = flags.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let (first, rest) = line.split_once(' ')?;
        let (last, row) = rest.split_once(' ')?;
        row.split_once(" | ")
            .filter(|_| (first..=last).contains(&release.as_str()))
    });
    let head = [("Option", "Description"), ("------", "-----------")];
    let mut rows = Vec::new();
    for (flag, description) in head.into_iter().chain(of_release) {
        let (left, right) = (wrap(flag), wrap(description));
        let cell = |lines: &[String], at: usize| lines.get(at).cloned().unwrap_or_default();
        rows.extend((0..left.len().max(right.len())).map(|at| [cell(&left, at), cell(&right, at)]));
    }
    let [first, second] = [0, 1].map(|column| rows.iter().map(|row| row[column].len()).max().unwrap_or(0));
    let lines = rows
        .iter()
        .map(|[flag, text]| format!("{flag:<first$}  {text:<second$}"));
    ToolOutput::failure(Vec::new(), [sentence].into_iter().chain(lines).collect())
}

/// Breaks a text into the lines of a column. `\n` starts a paragraph, and its further lines are indented.
fn wrap(text: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for paragraph in text.trim().split("\\n") {
        let mut line = String::new();
        for word in words(paragraph) {
            if line.len() + word.len() > WIDTH {
                lines.push(std::mem::replace(&mut line, "  ".to_owned()).trim_end().to_owned());
            }
            line.push_str(word);
        }
        lines.push(line);
    }
    lines
}

/// Splits a text after spaces, dashes and punctuation, but not within a number. Java: `BreakIterator.getLineInstance`.
fn words(text: &str) -> Vec<&str> {
    let bytes = text.as_bytes();
    let ends_word = |at: usize| b" -.,:;)".contains(&bytes[at]);
    let is_in_number = |at: usize| {
        at >= 2 && b".,".contains(&bytes[at - 1]) && bytes[at - 2].is_ascii_digit() && bytes[at].is_ascii_digit()
    };
    let begins_word = |at: &usize| {
        let follows_space = bytes[at - 1] == b' ' && bytes[*at] == b'-';
        follows_space || ends_word(at - 1) && !ends_word(*at) && !is_in_number(*at)
    };
    let starts: Vec<usize> = [0].into_iter().chain((1..bytes.len()).filter(begins_word)).collect();
    let ends = starts.iter().skip(1).copied().chain([bytes.len()]);
    starts.iter().zip(ends).map(|(start, end)| &text[*start..end]).collect()
}
