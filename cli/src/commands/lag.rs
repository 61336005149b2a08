//! `sim lag`: decides from tables of a consumer group whether its consumers work.

use std::collections::{BTreeMap, BTreeSet};

use scenarios::diagnosis::answer::Verdict;
use scenarios::diagnosis::answer::text::Line;
use serde::Serialize;
use serde_json::{Value, json};
use sim_cluster::Entry;
use sim_cluster::play::{Options, play};
use sim_text::input::diagnostic::Kind;
use sim_tools::groups::lag::{Commit, Status, evaluate};
use sim_tools::groups::pasted::{Row, Snapshot, read};
use sim_tools::ids::TopicPartition;
use sim_tools::tools::groups::GroupView;

use super::Call;
use crate::args::Lag;
use crate::exit::{CallError, CommandResult, refuse_any};
use crate::file_kind::File;
use crate::input;
use crate::pasted::unread;
use crate::process::output::Output;
use crate::report::Report;

/// Number of commits that count (Burrow: `intervals`).
const WINDOW: usize = 10;
/// Maximum size of a file: a table a minute for a day, with 300 partitions, has 80 MB.
const BYTES_MAX: u64 = 128 << 20;

/// A partition with its tables.
#[derive(Serialize)]
struct PartitionStatus {
    group: String,
    partition: String,
    status: &'static str,
    committed: Option<i64>,
    /// The lag in the first and in the last table.
    lag: (Option<i64>, Option<i64>),
}

pub fn run(call: &mut Call<'_>, args: &Lag) -> CommandResult {
    let tables = tables(call, args)?;
    let keys: BTreeSet<&(String, TopicPartition)> = tables.iter().flat_map(|(_, table)| table.keys()).collect();
    let mut groups: BTreeMap<&str, Status> = BTreeMap::new();
    let mut judged = Vec::new();
    for key in keys {
        let status = status(&tables, key);
        let worst = groups.entry(&key.0).or_insert(Status::Ok);
        *worst = status.max(*worst);
        let mut rows = tables.iter().filter_map(|(_, table)| table.get(key));
        let first = rows.next();
        let last = rows.next_back().or(first);
        judged.push(PartitionStatus {
            group: key.0.clone(),
            partition: key.1.to_string(),
            status: status.name(),
            committed: last.and_then(|row| row.committed),
            lag: (first.and_then(lag), last.and_then(lag)),
        });
    }
    let verdict = if groups.values().all(|status| *status <= Status::Warn) {
        Verdict::Passed
    } else {
        Verdict::Failed
    };
    let lags = LagReport {
        verdict,
        tables: tables.len(),
        groups,
        partitions: judged,
    };
    call.answer(&lags, verdict.exit())
}

/// The status of each group and of each partition.
struct LagReport<'t> {
    verdict: Verdict,
    tables: usize,
    groups: BTreeMap<&'t str, Status>,
    partitions: Vec<PartitionStatus>,
}

impl Report for LagReport<'_> {
    const SCHEMA: &'static str = "sim.lag/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.verdict)
    }

    fn text(&self, out: &mut Output) {
        let subject = if self.verdict == Verdict::Passed { "no" } else { "a" };
        let summary = format!(
            "{}: {subject} consumer has stopped, stalls, or has gone back",
            self.verdict
        );
        out.line(Line::Prose("verdict", summary));
        for (group, status) in &self.groups {
            writeln!(out, "{group}   {}", status.of_group());
            let rows = self.partitions.iter().filter(|row| row.group == *group).map(|row| {
                let lag = format!("{} -> {}", number(row.lag.0), number(row.lag.1));
                vec![
                    format!("  {}", row.partition),
                    row.status.to_owned(),
                    number(row.committed),
                    lag,
                ]
            });
            out.table(&["  partition", "status", "committed", "lag"], rows);
        }
    }

    /// # JSON: sim.lag/1
    ///
    /// The answer of `sim lag`.
    ///
    /// - `tables`: The number of outputs that were read.
    /// - `groups`: The status of each group: `OK`, `WARN` or `ERR`.
    /// - `partitions`: The `status` of a partition can also be `STOP`, `STALL` or `REWIND`. `lag` has the values of the first and the
    ///   last output.
    fn json(&self) -> Value {
        let groups: Value = self
            .groups
            .iter()
            .map(|(name, status)| (*name, status.of_group()))
            .collect();
        json!({ "tables": self.tables, "groups": groups, "partitions": self.partitions })
    }
}

fn number(number: Option<i64>) -> String {
    number.map_or_else(|| "-".to_owned(), |number| number.to_string())
}

fn lag(row: &Row) -> Option<i64> {
    Some(row.end? - row.committed?)
}

/// Returns the status of a partition. A table counts as a commit if the partition has an owner, or if its offset has changed.
/// A consumer that assigns partitions itself is no member of the group.
fn status(tables: &[(i64, Snapshot)], key: &(String, TopicPartition)) -> Status {
    let rows: Vec<(i64, &Row)> = tables
        .iter()
        .filter_map(|(at, table)| Some((*at, table.get(key)?)))
        .collect();
    let commit = |(place, (at, row)): (usize, &(i64, &Row))| {
        let other = rows.get(place.checked_sub(1).unwrap_or(1));
        let has_moved = other.is_some_and(|(_, other)| other.committed != row.committed);
        let offset = row.committed.filter(|_| row.is_owned || has_moved)?;
        let (at, lag) = (*at, lag(row));
        Some(Commit { offset, at, lag })
    };
    let commits: Vec<Commit> = rows.iter().enumerate().filter_map(commit).collect();
    let commits = &commits[commits.len().saturating_sub(WINDOW)..];
    let Some((now, last)) = rows.last() else {
        return Status::Ok;
    };
    match (lag(last), commits.is_empty()) {
        // The group has offsets and has had no member since the first table.
        (Some(1..), true) => Status::Stop,
        (lag, _) => evaluate(commits, lag.unwrap_or(0), *now),
    }
}

/// Returns the tables with their times in seconds.
fn tables(call: &mut Call<'_>, args: &Lag) -> Result<Vec<(i64, Snapshot)>, CallError> {
    let mut tables = Vec::new();
    for given in &args.tables {
        let Some(text) = text(given)? else {
            return match args.tables.as_slice() {
                [only] => of_scenario(call, only),
                _ => Err(CallError::usage(format!(
                    "{given} is a scenario: it cannot follow other tables"
                ))),
            };
        };
        let read = read(&text);
        refuse_any(unread(given, &read.unread))?;
        if read.tables.is_empty() {
            return Err(no_table(given, &text));
        }
        tables.extend(read.tables);
    }
    for word in call.settings.overrides.clone() {
        let message = format!("--set {word} has no effect here: the tables are judged as they are");
        call.ignores(message, "`sim lag SCENARIO` plays a scenario with it");
    }
    let every = (args.every.micros() / 1_000_000) as i64;
    if let [only] = tables.as_slice()
        && let Some(((group, partition), _)) = only.iter().find(|(_, row)| lag(row) > Some(0))
    {
        let message = format!("one table does not show whether the consumer of {partition} in {group} moves");
        let help = "add a second table, a minute later: `sim lag FIRST SECOND`, or both in one file";
        return Err(CallError::in_file(&args.tables[0], Kind::Layout, message).help(help));
    }
    Ok((0..).map(|at: i64| at * every).zip(tables).collect())
}

/// Reads a file with tables. Returns `None` for a scenario.
fn text(given: &str) -> Result<Option<String>, CallError> {
    if input::built_in(given).is_some() {
        return Ok(None);
    }
    let text = input::text(given, Kind::Layout, BYTES_MAX)?;
    Ok(Some(text).filter(|text| File::of(text) != Some(File::Scenario)))
}

/// Says what a text without a table of offsets is.
fn no_table(given: &str, text: &str) -> CallError {
    let other = File::of(text).or_else(|| File::of_output(text));
    if let Some(other) = other.filter(|other| *other != File::Group) {
        return other.refusal(given, Kind::Layout, "a table of `kafka-consumer-groups --describe`");
    }
    let name = if given == "-" { "standard input" } else { given };
    let refusal = CallError::io(format!(
        "{name} has no table of `kafka-consumer-groups --describe`: its first line has `TOPIC`, `PARTITION` and `CURRENT-OFFSET`"
    ));
    refusal.help("paste several of them, one after the other")
}

/// Plays a scenario, and returns the groups at each label and at the end.
fn of_scenario(call: &mut Call<'_>, name: &str) -> Result<Vec<(i64, Snapshot)>, CallError> {
    let scenario = input::scenario(name, &call.settings, |_| Ok(()), call.out)?;
    let played = play(&scenario, &Options::default(), None)?;
    let seconds = |time: sim_core::Span| (time.as_us() / 1_000_000) as i64;
    let labelled = played.entries.iter().filter_map(|entry| match entry {
        Entry::Label { time, groups, .. } => Some((seconds(*time), snapshot(groups))),
        Entry::Line { .. } => None,
    });
    let mut tables: Vec<(i64, Snapshot)> = labelled.collect();
    tables.push((seconds(played.time), snapshot(&played.groups)));
    tables.retain(|(_, table)| !table.is_empty());
    if tables.is_empty() {
        Err(CallError::io(format!("{name} has no consumer groups")))
    } else {
        Ok(tables)
    }
}

fn snapshot(groups: &[GroupView]) -> Snapshot {
    let mut table = Snapshot::new();
    for group in groups {
        for (partition, progress) in &group.partitions {
            let row = Row {
                committed: progress.committed,
                end: progress.end,
                is_owned: group.members.iter().any(|one| one.partitions.contains(partition)),
            };
            table.insert((group.name.clone(), partition.clone()), row);
        }
    }
    table
}
