//! `sim conform`: repeats recordings of real clusters on the model, and compares the output cell by cell.

use std::sync::Mutex;

use scenarios::diagnosis::answer::Exit;
use serde_json::Value;
use sim_cluster::NotModelled;
use sim_conform::{Blueprint, FileReport, Kinds, Report, conform, not_modelled};

use super::Call;
use crate::args::Conform;
use crate::exit::{CallError, CommandResult, expected_if};
use crate::process::jobs::in_parallel;
use crate::process::output::Output;
use crate::process::progress::Progress;
use crate::process::{crash, interrupt};
use crate::recordings::{ParsedRecording, read_all};
use crate::report;

/// Number of lines to show before and after the first difference of a recording.
const LINES_AROUND: usize = 6;

/// Repeats each recording on the model.
pub fn run(call: &mut Call<'_>, args: &Conform) -> CommandResult {
    call.settings.flag("jobs", args.jobs);
    if args.explain {
        call.text_flag("--explain");
    }
    let only = match &args.only {
        None => Kinds::all(),
        Some(words) => words
            .parse()
            .map_err(|why: String| CallError::usage(format!("--only: {why}")))?,
    };
    let read = read_all(&args.files)?;
    let reports = reports(call, &read, &only);
    if interrupt::is_requested() {
        return Ok(Exit::Interrupted);
    }
    let report = Report { files: reports };
    let exit = expected_if(report.exit_code() == 0);
    let explained = args.explain.then_some(read.as_slice());
    call.answer(&ConformReport { report, explained }, exit)
}

/// The cells of all recordings.
struct ConformReport<'r> {
    report: Report,
    /// The recordings, if the text shows their lines.
    explained: Option<&'r [ParsedRecording<'r>]>,
}

impl report::Report for ConformReport<'_> {
    const SCHEMA: &'static str = "sim.conform/1";

    fn text(&self, out: &mut Output) {
        match self.explained {
            Some(read) => explain(out, read, &self.report),
            None => out.text(self.report.human()),
        }
    }

    /// # JSON: sim.conform/1
    ///
    /// The answer of `sim conform` has the totals `cells` and `equal`, which count the compared fields. In a difference, `got` is
    /// null if the model has no such field. `not_compared` counts these fields, and the lines that the comparison cannot see.
    ///
    /// Each of `files` has the fields of [`FileReport`].
    fn json(&self) -> Value {
        serde_json::from_str(&self.report.json()).expect("the library writes JSON")
    }
}

/// Returns the reports in the order of the files. Several threads share the work.
fn reports(call: &Call<'_>, read: &[ParsedRecording<'_>], only: &Kinds) -> Vec<FileReport> {
    let progress = Mutex::new((Progress::new(call.settings.verbosity), 0));
    let reports = in_parallel(read, call.settings.jobs(), |one| {
        crash::working_on(one.file.to_owned());
        let report = report(one, only);
        let (progress, done) = &mut *progress.lock().expect("progress does not panic");
        *done += 1;
        progress.tick(|_| format!("{done} of {} recordings", read.len()));
        report
    });
    reports.into_iter().flatten().collect()
}

/// Repeats one recording. Every cell differs if the model cannot represent the cluster.
fn report(read: &ParsedRecording<'_>, only: &Kinds) -> FileReport {
    match Blueprint::of(&read.recording) {
        Ok(blueprint) => {
            let mut cluster = blueprint.cluster();
            conform(read.file, &read.recording, only, &mut cluster)
        }
        Err(NotModelled(why)) => not_modelled(read.file, &read.recording, only, &why),
    }
}

/// Prints the first difference of each file with the surrounding lines of the recording.
fn explain(out: &mut Output, read: &[ParsedRecording<'_>], report: &Report) {
    for (one, file) in read.iter().zip(&report.files) {
        let unseen = match file.not_compared.len() {
            0 => String::new(),
            count => format!("   not compared {count}"),
        };
        let Some(first) = file.first_line() else {
            writeln!(out, "{}   all {} cells are equal{unseen}", file.file, file.cells);
            for field in &file.not_compared {
                writeln!(out, "  line {}  not compared: {}", field.line, field.what);
            }
            out.line("");
            continue;
        };
        writeln!(out, "{}   first difference in line {first}{unseen}", file.file);
        out.line("");
        let from = first.saturating_sub(LINES_AROUND).max(1);
        for (line, number) in one.text.lines().zip(1..).skip(from - 1).take(2 * LINES_AROUND + 1) {
            let mark = if number == first { '>' } else { ' ' };
            writeln!(out, " {mark}{number:>5}  {line}");
            for difference in file.differ.iter().filter(|difference| difference.line == number) {
                let got = difference.got.as_deref().unwrap_or("(not understood)");
                writeln!(
                    out,
                    "        {}: expected {}, got {got}",
                    difference.what, difference.expected
                );
            }
            for unknown in file.not_understood.iter().filter(|unknown| unknown.line == number) {
                writeln!(out, "        not understood: {}", unknown.why);
            }
        }
        out.line("");
    }
}
