//! Lists the differences between two recordings of one experiment.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex_lite::Regex;
use serde::Serialize;
use sim_formats::recording::Recording;

/// The parts of a line that differ between two runs, each with its replacement.
const FREE: [(&str, &str); 11] = [
    (r"(node-\d+|localhost):\d+", "HOST"),
    (
        r#"(TopicId: |[cC]luster[iI]d: *|directoryId": "| -t )[\w-]{22}"#,
        "${1}ID",
    ),
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "ID"),
    (r"\b1\d{12}\b", "TIME"),
    (r#""brokerEpoch":\d+"#, r#""brokerEpoch":N"#),
    (r"(adminclient|console-consumer|producer)-\d+", "$1"),
    (r"(correlation id |deadlineMs=|\.\.\. )\d+", "${1}N"),
    (r"(\sEpoch|HighWatermark|MaxFollowerLag\w*):\s*-?\d+\s*$", "$1: N"),
    (r"^(\s*\d+\s+[\w-]{22})\s+-?\d+\s+\d+\s", "$1 N N "),
    (r"\['([^']*)'\]$", "$1"),
    (r"[ \t]+", " "),
];
/// Maximum size of the table that aligns two recordings: the product of their numbers of steps.
const CELLS_MAX: usize = 25_000_000;

/// A step with different results.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The command, or the file that was read.
    pub step: String,
    /// The lines that only the first recording has.
    pub old: Vec<String>,
    /// The lines that only the second recording has.
    pub new: Vec<String>,
}

/// The comparison of two recordings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Comparison {
    pub old: String,
    pub new: String,
    /// The number of steps that both have.
    pub compared: usize,
    /// Whether they have the same commands and settings. Otherwise a change may come from the experiment.
    pub is_same_experiment: bool,
    pub changes: Vec<Change>,
}

/// A step of a recording, and the lines of its result.
type Step = (String, Vec<String>);

/// Compares the results of the steps that two recordings share. Each comes with its text.
pub fn compare(old: (&Recording, &str), new: (&Recording, &str)) -> Comparison {
    let (first, second) = (steps(old.1), steps(new.1));
    let commands = |steps: &[Step]| {
        steps
            .iter()
            .map(|(step, _)| step.clone())
            .filter(|step| !step.starts_with('@') && !step.starts_with("$ kafka-storage"))
            .collect::<Vec<_>>()
    };
    let pairs = align(&first, &second);
    let changed = pairs.iter().filter(|(old, new)| old.1 != new.1).map(|(old, new)| {
        let only = |lines: &[String], others: &[String]| {
            lines
                .iter()
                .filter(|line| !others.contains(line))
                .cloned()
                .collect::<Vec<_>>()
        };
        let (gone, added) = (only(&old.1, &new.1), only(&new.1, &old.1));
        let is_reordered = gone.is_empty() && added.is_empty();
        Change {
            step: old.0.clone(),
            old: if is_reordered { old.1.clone() } else { gone },
            new: if is_reordered { new.1.clone() } else { added },
        }
    });
    Comparison {
        old: old.0.head.name.clone(),
        new: new.0.head.name.clone(),
        compared: pairs.len(),
        is_same_experiment: commands(&first) == commands(&second) && old.0.head.settings == new.0.head.settings,
        changes: changed.collect(),
    }
}

fn plain(line: &str) -> String {
    static PATTERNS: LazyLock<Vec<Regex>> = LazyLock::new(|| {
        FREE.iter()
            .map(|(pattern, _)| Regex::new(pattern).expect("it is valid"))
            .collect()
    });
    let replace =
        |text: String, (pattern, (_, by)): (&Regex, (&str, &str))| pattern.replace_all(&text, by).into_owned();
    PATTERNS
        .iter()
        .zip(FREE)
        .fold(line.to_owned(), replace)
        .trim()
        .to_owned()
}

/// Returns the steps of a recording. It leaves out polled observations, logs of servers, and checkpoints that timers write.
fn steps(text: &str) -> Vec<Step> {
    let (mut steps, mut metadata): (Vec<Step>, BTreeMap<String, Vec<String>>) = Default::default();
    for line in text.lines() {
        let Some((_, block)) = line.strip_prefix('[').and_then(|rest| rest.split_once("] ")) else {
            let is_output =
                ["  ", "! ", "# exit "].iter().any(|sign| line.starts_with(sign)) && !line.trim().is_empty();
            // The retries of a tool, and so its warnings, depend on the moment.
            if let Some((_, result)) = steps.last_mut().filter(|_| is_output && !line.starts_with("! WARN")) {
                result.extend(parts(&plain(line)));
            }
            continue;
        };
        let split = |sign| {
            block
                .rsplit_once(sign)
                .map(|(step, result)| (plain(step), vec![plain(result)]))
        };
        match block.split_once(' ') {
            Some(("==" | "$", _)) => steps.push((plain(block), Vec::new())),
            Some((">", _)) => steps.push(
                split(" -> ")
                    .or_else(|| split(": answered "))
                    .unwrap_or((plain(block), Vec::new())),
            ),
            Some(("@", rest)) if rest.starts_with("metadata ") => {
                let (subject, record) = subject(rest).unzip();
                subject
                    .into_iter()
                    .for_each(|subject| metadata.entry(subject).or_default().extend(record.clone()));
            }
            Some(("@", rest)) if !rest.contains("-offset-checkpoint") && !rest.contains("quorum-state") => {
                steps.extend(
                    block
                        .split_once(": ")
                        .map(|(file, content)| (plain(file), vec![plain(content)])),
                );
            }
            _ => {}
        }
    }
    steps.into_iter().chain(metadata).collect()
}

/// Splits the list of records that `kafka-storage` prints, so that a difference names one feature.
fn parts(line: &str) -> Vec<String> {
    if line.starts_with("Bootstrap metadata") {
        line.split(['(', ')'])
            .filter(|part| part.starts_with("name="))
            .map(str::to_owned)
            .collect()
    } else {
        vec![line.to_owned()]
    }
}

/// Returns the partition or the feature that a metadata record concerns, and the record without its offset.
fn subject(line: &str) -> Option<(String, String)> {
    let (start, json) = line.split_at(line.find('{')?);
    let data: serde_json::Value = serde_json::from_str(json).ok()?;
    let subject = match start.split_whitespace().last()? {
        "FEATURE_LEVEL_RECORD" => "the features".to_owned(),
        "PARTITION_RECORD" | "PARTITION_CHANGE_RECORD" => {
            format!("{}-{}", data["topicId"].as_str()?, data["partitionId"])
        }
        _ => return None,
    };
    Some((format!("@ metadata of {subject}"), plain(json)))
}

/// Returns the longest sequence of steps that both lists have.
fn align<'s>(first: &'s [Step], second: &'s [Step]) -> Vec<(&'s Step, &'s Step)> {
    if first.len() * second.len() > CELLS_MAX {
        return first
            .iter()
            .zip(second)
            .take_while(|(old, new)| old.0 == new.0)
            .collect();
    }
    let mut lengths = vec![vec![0_u32; second.len() + 1]; first.len() + 1];
    for (row, old) in first.iter().enumerate().rev() {
        for (column, new) in second.iter().enumerate().rev() {
            lengths[row][column] = if old.0 == new.0 {
                lengths[row + 1][column + 1] + 1
            } else {
                lengths[row + 1][column].max(lengths[row][column + 1])
            };
        }
    }
    let (mut pairs, mut row, mut column) = (Vec::new(), 0, 0);
    while let (Some(old), Some(new)) = (first.get(row), second.get(column)) {
        let is_pair = old.0 == new.0;
        pairs.extend(is_pair.then_some((old, new)));
        let skips_old = !is_pair && lengths[row + 1][column] >= lengths[row][column + 1];
        (row, column) = (
            row + usize::from(is_pair || skips_old),
            column + usize::from(!skips_old),
        );
    }
    pairs
}
