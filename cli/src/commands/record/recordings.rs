//! Repeats recordings on a release, and lists the differences between those of two releases.

use std::collections::BTreeMap;
use std::path::Path;

use real::WaitLimit;
use real::record::changes::{Comparison, compare};
use real::record::repeat::{self, experiment};
use scenarios::builtin;
use scenarios::diagnosis::answer::Exit;
use serde_json::{Value, json};
use sim_formats::recording::Recording;
use sim_text::input::diagnostic::reason;

use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::output::Output;
use crate::real_cluster::{runtime, save_transcript};
use crate::report::{Report, each};

/// A recording with its text.
type ParsedRecording = (Recording, String);

/// Repeats recordings. Without names, it takes the newest built-in recording of each experiment.
pub fn record_again(call: &mut Call<'_>, kafka: &str, given: &[String], patience: WaitLimit) -> CommandResult {
    let chosen = match given {
        [] => {
            let mut all = built_in();
            all.sort_by_key(|(recording, _)| recording.head.version);
            let newest: BTreeMap<String, ParsedRecording> = all
                .into_iter()
                .map(|read| (experiment(&read.0.head).to_owned(), read))
                .collect();
            newest.into_values().collect()
        }
        given => read(given)?,
    };
    let runtime = runtime(call, kafka, patience)?;
    let (mut rows, mut exit) = (Vec::new(), Exit::Expected);
    for (recording, text) in chosen.iter().take_while(|_| !interrupt::is_requested()) {
        let name = &recording.head.name;
        let (outcome, detail, is_missing) = match repeat::obstacle(recording, runtime.kafka().release()) {
            Some(why) => ("skipped", why, !given.is_empty()),
            None => {
                call.out.hint(format_args!("repeating {name}"));
                match repeat::run(&runtime, recording, text, patience) {
                    Ok(cluster) => match save_transcript(call, &cluster) {
                        Some(path) => ("recorded", path, false),
                        None => ("failed", "the recording is not saved".to_owned(), false),
                    },
                    Err(why) => ("failed", why.message, true),
                }
            }
        };
        if is_missing {
            exit = Exit::Inconclusive;
        }
        rows.push(vec![name.clone(), outcome.to_owned(), detail]);
    }
    let kafka = runtime.kafka().version().to_owned();
    call.answer(&RecordReport { kafka, rows }, exit)
}

/// The name, the outcome and the details of each experiment on a release.
struct RecordReport {
    kafka: String,
    rows: Vec<Vec<String>>,
}

impl Report for RecordReport {
    const SCHEMA: &'static str = "sim.record.again/1";

    fn text(&self, out: &mut Output) {
        out.list(&self.rows);
    }

    /// # JSON: sim.record.again/1
    ///
    /// The answer of `sim record --again`.
    ///
    /// - `kafka`: The release of Kafka.
    /// - `recordings`: Each has its `name`, and the `outcome` `recorded`, `skipped` or `failed`. `detail` has the path or the reason.
    fn json(&self) -> Value {
        let rows = each(
            &self.rows,
            |row| json!({ "name": row[0], "outcome": row[1], "detail": row[2] }),
        );
        json!({ "kafka": self.kafka, "recordings": rows })
    }
}

/// Compares the experiments that were recorded on both releases. A given recording replaces a built-in one.
pub fn changes(call: &mut Call<'_>, releases: [(u32, u32); 2], given: &[String]) -> CommandResult {
    let all: Vec<ParsedRecording> = built_in().into_iter().chain(read(given)?).collect();
    let [old, new] = releases.map(|release| {
        let of_release = all
            .iter()
            .filter(|(recording, _)| recording.head.version.line() == release);
        let named = of_release.map(|(recording, text)| (experiment(&recording.head), (recording, text.as_str())));
        named.collect::<BTreeMap<_, _>>()
    });
    let pairs = old
        .iter()
        .filter_map(|(name, old)| Some(compare(*old, *new.get(name)?)));
    let comparisons: Vec<Comparison> = pairs.collect();
    if comparisons.is_empty() {
        let refusal = CallError::io("no experiment was recorded on both releases");
        return Err(refusal.help("`sim record --again --kafka VERSION` makes recordings: name their folder here"));
    }
    call.answer(&Changes(comparisons), Exit::Expected)
}

/// The changes of each experiment between two releases.
struct Changes(Vec<Comparison>);

impl Report for Changes {
    const SCHEMA: &'static str = "sim.record.changes/1";

    fn text(&self, out: &mut Output) {
        let mut listed = Vec::new();
        let (same, other): (Vec<_>, Vec<_>) = self.0.iter().partition(|each| each.is_same_experiment);
        for Comparison {
            old,
            new,
            compared,
            changes,
            ..
        } in same
        {
            let count = changes.len();
            writeln!(out, "{old} and {new}: {count} of {compared} steps differ");
            for change in changes {
                writeln!(out, "  {}", change.step);
                if listed.contains(&change) {
                    out.line("    as above");
                    continue;
                }
                change.old.iter().for_each(|line| writeln!(out, "    - {line}"));
                change.new.iter().for_each(|line| writeln!(out, "    + {line}"));
                listed.push(change);
            }
        }
        for Comparison { old, new, .. } in other {
            writeln!(
                out,
                "{old} and {new}: not compared, because their commands or settings differ"
            );
        }
    }

    /// # JSON: sim.record.changes/1
    ///
    /// The answer of `sim record --changes` lists `comparisons`. Each has the fields of [`Comparison`].
    fn json(&self) -> Value {
        json!({ "comparisons": self.0 })
    }
}

fn built_in() -> Vec<ParsedRecording> {
    let parsed = builtin::recordings()
        .iter()
        .map(|recorded| Some((Recording::parse(recorded.text).ok()?, recorded.text.to_owned())));
    parsed.flatten().collect()
}

/// Reads recordings by name, file or folder.
fn read(given: &[String]) -> Result<Vec<ParsedRecording>, CallError> {
    let mut files = Vec::new();
    for name in given {
        if !Path::new(name).is_dir() {
            files.push(name.clone());
            continue;
        }
        let entries =
            std::fs::read_dir(name).map_err(|why| CallError::io(format!("cannot read {name}: {}", reason(&why))))?;
        let paths = entries.flatten().map(|entry| entry.path().display().to_string());
        let mut inside: Vec<String> = paths.filter(|path| path.ends_with(".txt")).collect();
        inside.retain(|path| crate::confinement::may_read(Path::new(name), Path::new(path)));
        if inside.is_empty() {
            return Err(CallError::io(format!("there is no recording in {name}")));
        }
        inside.sort();
        files.extend(inside);
    }
    let all = crate::recordings::read_all(&files)?.into_iter();
    Ok(all.map(|read| (read.recording, read.text)).collect())
}
