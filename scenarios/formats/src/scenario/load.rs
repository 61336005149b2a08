//! Loads a scenario from the bytes of a file, or returns everything that is wrong with it.

use std::fs::File;
use std::io::Read;
use std::ops::Range;
use std::path::Path as FilePath;

use sim_text::input::diagnostic::{Diagnostic, Kind, MarkStyle, Place, Severity, reason};
use sim_text::input::messages as say;
use sim_text::input::outline::{Outline, outer_fields};
use sim_text::input::path::Path;
use sim_text::input::quote::quoted;
use sim_text::input::source::Source;
use sim_text::{encoding, secrets};

use super::layout::ron_options;
use crate::scenario::control_characters::control_characters;
use crate::scenario::event::Event;
use crate::scenario::gaps::Gaps;
use crate::scenario::layout::{layout, line};
use crate::scenario::names::Names;
use crate::scenario::schema::Scenario;
use crate::scenario::syntax::{PROBLEMS_MAX, parse};
use crate::scenario::validate::{Finding, Point, validate};

/// Maximum size of a scenario file in bytes.
pub const FILE_BYTES_MAX: usize = 1 << 20;

/// Maximum number of findings to locate in the file. Exceeds the number of reported problems, because the findings are not
/// sorted yet.
const FINDINGS_MAX: usize = 4 * PROBLEMS_MAX;

/// A valid scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    pub scenario: Scenario,
    /// The warnings about it.
    pub warnings: Vec<Diagnostic>,
}

/// Reads a scenario file. Returns the errors of [`load`], or an error of kind `Io` if the file cannot be read.
pub fn load_file(path: &FilePath, names: &Names<'_>) -> Result<Loaded, Vec<Diagnostic>> {
    let file = path.display().to_string();
    let mut bytes = Vec::new();
    // Reads one byte more than allowed, to detect files that are too large.
    let limit = FILE_BYTES_MAX as u64 + 1;
    match File::open(path).and_then(|opened| opened.take(limit).read_to_end(&mut bytes)) {
        Ok(_) => load(&file, &bytes, names),
        Err(why) => {
            // Windows reports a folder as a missing permission.
            let why = if path.is_dir() {
                std::io::ErrorKind::IsADirectory.into()
            } else {
                why
            };
            let message = say::FILE_UNREADABLE.with(&[("file", &file), ("why", &reason(&why))]);
            Err(vec![
                Diagnostic::error(Kind::Io, message).help(&say::HELP_WHERE_SCENARIOS),
            ])
        }
    }
}

/// Parses and validates the bytes of a scenario file. On failure, returns all errors and warnings in the order of the file.
///
/// No error quotes a file that is no scenario, because steps or a lab from a stranger can name any file of this machine.
pub fn load(file: &str, bytes: &[u8], names: &Names<'_>) -> Result<Loaded, Vec<Diagnostic>> {
    if bytes.len() > FILE_BYTES_MAX {
        let problem = Diagnostic::error(Kind::Scenario, &say::FILE_TOO_LARGE).in_file(file);
        return Err(vec![problem.note(&say::NOTE_NOTHING_READ)]);
    }
    let decoded = encoding::decode(file, Kind::Scenario, bytes).map_err(|problem| vec![*problem])?;
    load_text(file, &decoded, names).map_err(|problems| {
        // The errors about an empty file and about a trace have nothing of the text.
        if problems.iter().all(|problem| problem.source.is_empty()) && !secrets::is_mentioned(&decoded)
            || is_meant_as_scenario(&decoded)
        {
            return problems;
        }
        let problem = Diagnostic::error(Kind::Scenario, &say::FILE_EMPTY).in_file(file);
        vec![problem.help("a scenario begins with `(`, and has the fields `name`, `control` and `brokers`")]
    })
}

/// Returns true if a text has something that only a scenario has. One sign is enough, because the mistake can be in the others.
///
/// The fields `name`, `brokers` and `topics` are no sign, because the settings of a Kafka client have them, too, beside a password.
fn is_meant_as_scenario(text: &str) -> bool {
    let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    let code: String = code.flat_map(str::split_whitespace).collect();
    if code.contains("control:Kraft") || code.contains("control:ZooKeeper") {
        return true;
    }
    let fields = outer_fields(text);
    let has_cluster = fields.contains(&"control") && fields.contains(&"brokers");
    let has_broker_ids = (0..=9).any(|digit| code.contains(&format!("brokers:[{digit}")));
    let is_only_begun = fields == ["name"] || !code.contains(char::is_alphanumeric);
    code.trim_start_matches("Scenario").starts_with('(') && (has_cluster || has_broker_ids || is_only_begun)
}

fn load_text(file: &str, decoded: &str, names: &Names<'_>) -> Result<Loaded, Vec<Diagnostic>> {
    let text = &*encoding::ron(file, Kind::Scenario, decoded).map_err(|problem| vec![*problem])?;
    let source = Source { file, text };
    let outline = Outline::of(text);
    if outline.has_fields(text, &["format", "scenario", "steps"]) {
        let help = say::HELP_REPLAY.with(&[("file", &quoted(file))]);
        return Err(vec![
            Diagnostic::error(Kind::Scenario, &say::FILE_IS_TRACE)
                .in_file(file)
                .help(help),
        ]);
    }
    let mut parsed = parse(&source, &outline);
    let mut problems = parsed.problems;
    if let Some(scenario) = &mut parsed.scenario {
        let names_release = ["preset", "release"]
            .iter()
            .any(|field| outline.has_fields(text, &[field]));
        if let Some(release) = names.default_release.filter(|_| !names_release) {
            release.clone_into(&mut scenario.preset);
        }
        resolve_release(scenario, names);
        let names_timeouts =
            ["timeout", "expiry"].map(|field| outline.find_key(text, &Path::field("faults").child(field)));
        scenario.followers_keep_up |= scenario.faults.expiry == 0 && names_timeouts.iter().any(Option::is_some);
        let mut findings = validate(scenario, names, &parsed.gaps);
        findings.extend(control_characters(scenario));
        findings.truncate(FINDINGS_MAX);
        problems.extend(findings.into_iter().map(|finding| locate(finding, &source, &outline)));
    }
    problems.sort_by_key(|problem| problem.place);
    match parsed.scenario {
        Some(scenario) if problems.iter().all(|problem| problem.severity == Severity::Warning) => Ok(Loaded {
            scenario,
            warnings: problems,
        }),
        _ => Err(limited(problems)),
    }
}

/// Lets the field `release` take whatever `--release` takes, such as `3.9`, `zk-3.6` or `kraft`.
fn resolve_release(scenario: &mut Scenario, names: &Names<'_>) {
    if names.presets.contains(&scenario.preset.as_str()) {
        return;
    }
    let exact = scenario.exact_release.take();
    scenario.set_release(&scenario.preset.clone());
    scenario.exact_release = exact.or(scenario.exact_release.take());
}

/// Validates a scenario that did not come from a file, or that has changed since. Its problems have paths, but no places.
pub fn check(scenario: &Scenario, names: &Names<'_>) -> Vec<Diagnostic> {
    validate(scenario, names, &Gaps::none())
        .into_iter()
        .map(diagnostic)
        .collect()
}

/// Returns an error if a name of the scenario has a control character. Other programs read the names in exported traces.
pub(crate) fn check_names(scenario: &Scenario) -> Option<Diagnostic> {
    control_characters(scenario).into_iter().next().map(diagnostic)
}

/// Adds the place in the file to a problem, by the path of its value.
pub fn placed(problem: Diagnostic, file: &str, text: &str) -> Diagnostic {
    let source = Source { file, text };
    let outline = Outline::of(text);
    let path = problem.path.as_deref().and_then(Path::parse);
    let span = path.and_then(|path| Some(outline.find(text, &path)?.head()));
    if problem.place.is_some() {
        return problem.in_file(file);
    }
    marked(problem, &source, span)
}

/// Names the file of a problem, and shows these bytes of it.
fn marked(problem: Diagnostic, source: &Source<'_>, span: Option<Range<usize>>) -> Diagnostic {
    let problem = problem.in_file(source.file);
    let Some(span) = span else { return problem };
    let line = source.line(span.start, span.end, MarkStyle::Caret, None);
    problem.at(source.place(span.start)).show(line)
}

/// Writes a scenario as the text of a file: fields in the order of the schema, without defaults.
pub fn to_ron(scenario: &Scenario) -> String {
    let text = ron_options().to_string(scenario);
    layout(&text.expect("a scenario has only texts, numbers, lists and maps with simple keys"))
}

/// Writes an event as in the text of a scenario file.
pub fn event_to_ron(event: &Event) -> String {
    let text = ron_options().to_string(event);
    line(&text.expect("an event has only texts, numbers, lists and maps with simple keys"))
}

fn limited(mut problems: Vec<Diagnostic>) -> Vec<Diagnostic> {
    if problems.len() >= PROBLEMS_MAX {
        problems.truncate(PROBLEMS_MAX);
        if let Some(last) = problems.last_mut() {
            last.notes.push(say::NOTE_MORE.with(&[("count", &PROBLEMS_MAX)]));
        }
    }
    problems
}

/// Converts a finding to a diagnostic with its place in the file.
fn locate(finding: Finding, source: &Source<'_>, outline: &Outline) -> Diagnostic {
    let key = match finding.point {
        Point::Key => outline.find_key(source.text, &finding.path),
        Point::Value => None,
    };
    let span = key.or_else(|| outline.find(source.text, &finding.path).map(|node| node.head()));
    let declared = finding.declared.clone().and_then(|(sentence, path)| {
        let Place { line, column } = source.place(outline.find(source.text, &path)?.span.start);
        Some(sentence.with(&[("place", &format!("{}:{line}:{column}", source.file))]))
    });
    let mut problem = diagnostic(finding);
    problem.notes.extend(declared);
    marked(problem, source, span)
}

/// Converts a finding to a diagnostic without a place.
fn diagnostic(finding: Finding) -> Diagnostic {
    let mut problem =
        Diagnostic::new(Kind::Scenario, finding.severity, finding.message).about(finding.path.to_string());
    problem.help = finding.help;
    problem.notes = finding.notes;
    problem
}
