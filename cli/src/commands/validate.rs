//! `sim validate`: detects the kind of each file, and reports all its problems.

use std::borrow::Cow;
use std::path::Path;

use scenarios::bugs::{budget_problems, card_problems};
use serde_json::{Value, json};
use sim_formats::build::{build, names};
use sim_formats::recording::Recording;
use sim_formats::scenario::load::{self, FILE_BYTES_MAX};
use sim_formats::trace::TraceFile;
use sim_text::encoding;
use sim_text::input::diagnostic::{Diagnostic, Kind, Severity};
use sim_text::input::quote::quoted;
use sim_tools::groups;

use super::Call;
use crate::args::Validate;
use crate::exit::{CallError, CommandResult, Exit};
use crate::file_kind::File;
use crate::pasted::unread;
use crate::process::output::Output;
use crate::process::output::counted;
use crate::report::{Report, each};
use crate::{classes, input, pasted, settings, traces};
use crate::{loaded, recordings};

/// The kind and the problems of each file.
struct ValidateReport<'f>(Vec<(&'f str, &'static str, Vec<Diagnostic>)>);

/// Checks each file, and prints its kind and its problems.
pub fn run(call: &mut Call<'_>, args: &Validate) -> CommandResult {
    let judged = args.files.iter().map(|file| {
        let (kind, problems) = validate_file(file);
        (file.as_str(), kind, problems)
    });
    let validated = ValidateReport(judged.collect());
    let all: Vec<&Diagnostic> = validated.0.iter().flat_map(|(.., problems)| errors(problems)).collect();
    // Returns `ReplayMismatch` only if all errors are traces that no longer replay. Those traces are still readable.
    let exit = if all.is_empty() {
        Exit::Expected
    } else if all.iter().all(|problem| problem.kind == Kind::Replay) {
        Exit::ReplayMismatch
    } else {
        Exit::UnusableInput
    };
    call.answer(&validated, exit)
}

impl Report for ValidateReport<'_> {
    const SCHEMA: &'static str = "sim.validate/1";

    fn text(&self, out: &mut Output) {
        for (file, kind, problems) in &self.0 {
            let errors = errors(problems).count();
            let verdict = match (errors, problems.len() - errors) {
                (0, 0) => "valid".to_owned(),
                _ if problems.iter().all(|problem| problem.kind == Kind::Replay) => "no longer replays".to_owned(),
                (0, warnings) => format!("valid, {}", counted(warnings, "warning")),
                (errors, 0) => counted(errors, "error"),
                (errors, warnings) => format!("{}, {}", counted(errors, "error"), counted(warnings, "warning")),
            };
            writeln!(out, "{file}   {kind}   {verdict}");
            out.problems(problems);
        }
    }

    /// # JSON: sim.validate/1
    ///
    /// The answer of `sim validate`.
    ///
    /// - `files`: Each `file` has its `kind`, and whether it is `valid`. Its `problems` have the keys of an error.
    fn json(&self) -> Value {
        let files = each(&self.0, |(file, kind, problems)| {
            let valid = errors(problems).next().is_none();
            let problems = each(problems, |problem| json!(problem.to_json()));
            json!({ "file": file, "kind": kind, "valid": valid, "problems": problems })
        });
        json!({ "files": files })
    }
}

fn errors(problems: &[Diagnostic]) -> impl Iterator<Item = &Diagnostic> {
    problems.iter().filter(|problem| problem.severity == Severity::Error)
}

/// Returns the kind and the problems of a session, a plan or notes. Returns `None` for any other file.
fn stored_run(file: &str, text: &str) -> Option<(&'static str, Vec<Diagnostic>)> {
    if wire::Session::is_one(text) {
        let doubt = |doubt: String| Diagnostic::warning(Kind::Trace, format!("{file}: {doubt}"));
        let problems = match wire::Session::parse(text) {
            Ok(session) => session.doubts().into_iter().map(doubt).collect(),
            Err(why) => traces::of_session(file, &why).0,
        };
        return Some(("session", problems));
    }
    if let Some(session) = serde_json::from_str::<page::Session>(text)
        .ok()
        .filter(|session| !session.scenario.is_empty())
    {
        let refusal = page::Simulator::default().play(&session).err();
        let problems = refusal.map(|why| Diagnostic::error(Kind::Io, format!("{file}: {why}")));
        return Some(("session of the page", problems.into_iter().collect()));
    }
    if text
        .parse::<wire::Plan>()
        .is_ok_and(|plan| plan != wire::Plan::default())
        && !text.trim_start().starts_with(['(', '['])
    {
        return Some(("plan", Vec::new()));
    }
    let is_notes = [".sh", ".md"].iter().any(|ending| file.ends_with(ending)) && File::of(text).is_none()
        || file.ends_with(".txt") && File::of(text).is_none() && crate::shell::is_notes(file);
    let unchecked = || Diagnostic::warning(Kind::Io, format!("{file}: only `sim run` checks the commands of notes"));
    is_notes.then(|| ("notes", vec![unchecked()]))
}

/// A header that names no release is only a warning, because the steps still run with `--kafka`.
fn header_warnings(steps: &sim_steps::Steps, file: &str) -> Vec<Diagnostic> {
    let Some(Err(CallError(mut problems))) = steps.classes.is_some().then(|| classes::version_of(steps, file)) else {
        return Vec::new();
    };
    for problem in &mut problems {
        problem.severity = Severity::Warning;
    }
    problems
}

/// Returns the kind of a file and its problems.
fn validate_file(file: &str) -> (&'static str, Vec<Diagnostic>) {
    // Traces have the largest limit. The other kinds check their own limits.
    let bytes = match input::bytes(file, Kind::Io, traces::BYTES_MAX) {
        Ok(bytes) => bytes,
        Err(refusal) => return ("file", refusal.0),
    };
    // Detects the kind even if the text cannot be decoded.
    let decoded = encoding::decode(file, Kind::Io, &bytes).ok();
    let text = decoded.map_or_else(|| String::from_utf8_lossy(&bytes), Cow::Owned);
    let start = text.trim_start();
    let path = Path::new(file);
    if sim_steps::Steps::is_one(file, &text) {
        let parsed = encoding::decode(file, Kind::Trace, &bytes).map_err(CallError::from);
        let parsed = parsed.and_then(|text| crate::steps::parse(file, &text));
        return (
            "steps",
            parsed.map_or_else(|refusal| refusal.0, |steps| header_warnings(&steps, file)),
        );
    }
    if let Some(judged) = stored_run(file, &text) {
        return judged;
    }
    match File::of(&text).or_else(|| File::of_output(&text)) {
        Some(File::Recording) => return ("recording", recording(file, &bytes)),
        Some(File::Card) => return ("card of a bug", card_problems(path)),
        Some(File::Budgets) => return ("budgets", budget_problems(path)),
        Some(File::Settings) => return ("settings", settings::problems(file)),
        Some(File::Table) => return ("table", table(file, &text)),
        Some(File::Quorum) => return ("table of a quorum", Vec::new()),
        Some(File::Group) => return ("table of a group", unread(file, &groups::pasted::read(&text).unread)),
        Some(other) if other.is_of_cluster() || other.is_output() || other == File::Lab => {
            let name = other.name().trim_start_matches("a ").trim_start_matches("an ");
            return (name, other.refusal(file, Kind::Io, "a file of sim").0);
        }
        Some(_) | None => {}
    }
    if start.starts_with(['#', '[']) {
        return ("recording", recording(file, &bytes));
    }
    let names_its_format = |rest: &str| rest.trim_start().starts_with("format:");
    if file.ends_with(".trace.ron") || start.strip_prefix('(').is_some_and(names_its_format) {
        return ("trace", trace(file, &bytes));
    }
    let bytes = &bytes[..bytes.len().min(FILE_BYTES_MAX + 1)];
    match load::load(file, bytes, &names()) {
        Ok(loaded) => match scenarios::expected_bug(&loaded.scenario).and_then(|_| build(&loaded.scenario, None)) {
            Ok(_) => {
                let moved = input::placement_warning(file, &loaded.scenario);
                ("scenario", loaded.warnings.into_iter().chain(moved).collect())
            }
            Err(problem) => (
                "scenario",
                [loaded.warnings, input::with_position(*problem, file).0].concat(),
            ),
        },
        Err(problems) => ("scenario", problems),
    }
}

/// Reports the lines of a pasted table that are neither part of it nor a prompt.
fn table(file: &str, text: &str) -> Vec<Diagnostic> {
    if let Err(refusal) = input::check_size(file, Kind::Layout, text.as_bytes(), input::TABLE_BYTES_MAX) {
        return refusal.0;
    }
    pasted::topics(file, text)
        .err()
        .map_or_else(Vec::new, |refusal| refusal.0)
}

/// Reports a trace that cannot be parsed or does not replay on this build.
fn trace(file: &str, bytes: &[u8]) -> Vec<Diagnostic> {
    let text = encoding::decode(file, Kind::Trace, bytes);
    let opened = text.and_then(|text| TraceFile::parse(file, &text));
    let opened = opened.map_err(|problem| vec![*problem]);
    let opened = opened.and_then(|trace| loaded::repeat(trace, file).map_err(|refusal| refusal.0));
    match opened {
        Err(problems) => problems,
        Ok(opened) => {
            let help = format!("`sim replay {}` shows the trace as it was recorded", quoted(file));
            let problem = opened.problem().map(|problem| problem.in_file(file).help(help));
            problem.into_iter().collect()
        }
    }
}

fn recording(file: &str, bytes: &[u8]) -> Vec<Diagnostic> {
    if let Err(refusal) = input::check_size(file, Kind::Recording, bytes, recordings::BYTES_MAX) {
        return refusal.0;
    }
    let text = encoding::decode(file, Kind::Recording, bytes);
    match text.map(|text| Recording::parse(&text)) {
        Ok(Ok(_)) => Vec::new(),
        Ok(Err(error)) => vec![recordings::diagnostic(file, &error)],
        Err(problem) => vec![*problem],
    }
}
