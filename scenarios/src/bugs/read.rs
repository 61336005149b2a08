//! Parses the files of a catalogue into cards, budgets, scenarios and traces, or reports their problems.

use std::fs;
use std::path::Path;

use ron::error::SpannedError;
use serde::de::DeserializeOwned;
use sim_formats::build::{build, names};
use sim_formats::scenario::explain::{Fault, explain};
use sim_formats::scenario::load::{load, placed};
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::Scenario;
use sim_formats::scenario::syntax::explain_flaw;
use sim_formats::trace::TraceFile;
use sim_text::encoding;
use sim_text::input::diagnostic::{Diagnostic, Kind, reason};
use sim_text::input::outline::{Outline, outer_fields};
use sim_text::input::source::Source;

use super::card::{Budgets, Card};
use super::record::Record;

const GUIDE: &str = "docs/changing-the-protocol.md#add-a-bug shows a whole bug.ron";

/// A file with its text, or with the reason why it cannot be read.
pub struct FileText {
    /// File name for messages.
    pub file: String,
    pub text: Result<String, Box<Diagnostic>>,
}

impl FileText {
    /// Creates a file with the given text.
    pub(crate) fn given(file: String, text: &str) -> FileText {
        FileText {
            file,
            text: Ok(text.to_owned()),
        }
    }

    /// Creates a file with a text that the build script embedded. `None` means that there is no such file.
    pub(crate) fn embedded(file: String, text: Option<&str>) -> FileText {
        let text = text.map(str::to_owned);
        let text = text.ok_or_else(|| unreadable(&file, "there is no such file"));
        FileText { file, text }
    }

    /// Reads a file from disk.
    pub(crate) fn on_disk(path: &Path) -> FileText {
        let file = path.display().to_string().replace(std::path::MAIN_SEPARATOR, "/");
        let bytes = fs::read(path).map_err(|why| unreadable(&file, &reason(&why)));
        let text = bytes.and_then(|bytes| encoding::decode(&file, Kind::Scenario, &bytes));
        // A link in a stranger's folder can lead to any file, which the errors of the parser would quote.
        let text = text.and_then(|text| {
            if path.is_symlink() && !is_ours(&text) {
                Err(unreadable(&file, "it is a link to another kind of file"))
            } else {
                Ok(text)
            }
        });
        FileText { file, text }
    }

    pub fn text(&self) -> Result<&str, Box<Diagnostic>> {
        self.text.as_deref().map_err(Clone::clone)
    }

    /// Adds the file name and the position of the affected value to a problem.
    pub(crate) fn placed(&self, problem: Diagnostic) -> Diagnostic {
        placed(problem, &self.file, self.text.as_deref().unwrap_or_default())
    }
}

/// Returns true if a text has the fields of a scenario, a trace, a card, a lab or a list of budgets.
fn is_ours(text: &str) -> bool {
    let fields = outer_fields(text);
    let kinds = [
        ["control", "brokers"],
        ["format", "steps"],
        ["title", "layer"],
        ["title", "status"],
        ["title", "plays"],
        ["Replication", "Disk"],
    ];
    kinds.iter().any(|kind| kind.iter().all(|field| fields.contains(field)))
}

fn unreadable(file: &str, why: &str) -> Box<Diagnostic> {
    let problem = Diagnostic::error(Kind::Io, format!("cannot read {file}: {why}"));
    Box::new(problem.help("a bug has the files bug.ron, scenario.ron, story.md, regression.trace.ron"))
}

/// Parses a `bug.ron`. Returns `None` for a bug without a regression scenario. Before 0.6, the file had only the fields of a card.
pub fn card(file: &FileText) -> Result<Option<Card>, Box<Diagnostic>> {
    let fields = outer_fields(file.text()?);
    if ["status", "harm", "affects"].iter().any(|field| fields.contains(field)) {
        return Ok(parse::<Record>(file, "bug")?.card());
    }
    parse(file, "card").map(Some)
}

pub fn without_layer(file: &FileText) -> Box<Diagnostic> {
    let problem = Diagnostic::error(Kind::Scenario, "a bug with a scenario.ron needs `layer` and `property`");
    Box::new(problem.in_file(&file.file).help(GUIDE))
}

/// Parses a list of budgets.
pub fn budgets(file: &FileText) -> Result<Budgets, Box<Diagnostic>> {
    parse(file, "list of budgets")
}

/// Parses a scenario, and checks that this build can simulate it.
pub fn scenario(file: &FileText) -> Result<Scenario, Vec<Diagnostic>> {
    let text = file.text().map_err(|problem| vec![*problem])?;
    let loaded = load(&file.file, text.as_bytes(), &names())?;
    match build(&loaded.scenario, None) {
        Ok(_) => Ok(loaded.scenario),
        Err(problem) => Err(vec![file.placed(*problem)]),
    }
}

/// Parses a trace.
pub fn regression(file: &FileText) -> Result<TraceFile, Box<Diagnostic>> {
    TraceFile::parse(&file.file, file.text()?)
}

/// Parses a value. `what` names the expected kind of value in messages.
pub fn parse<T: DeserializeOwned>(file: &FileText, what: &str) -> Result<T, Box<Diagnostic>> {
    let text = &*encoding::ron(&file.file, Kind::Scenario, file.text()?)?;
    let source = Source { file: &file.file, text };
    let outline = Outline::of(text);
    let parsed = ron_options().from_str(text);
    match (outline.flaws.first(), parsed) {
        (None, Ok(value)) => Ok(value),
        (Some(flaw), _) => Err(Box::new(explain_flaw(&source, flaw))),
        (None, Err(why)) => Err(Box::new(parse_error(&source, &outline, &why, what))),
    }
}

/// Describes a parse error.
fn parse_error(source: &Source<'_>, outline: &Outline, why: &SpannedError, what: &str) -> Diagnostic {
    let fault = Fault::of(why, source, source.text, outline);
    match (&fault.code, fault.path.segments().len()) {
        (ron::Error::MissingStructField { field, .. }, 0) => {
            let problem = Diagnostic::error(
                Kind::Scenario,
                format!("the field `{field}` is missing from this {what}"),
            );
            let help = match what {
                "lab" => "`sim lab new` writes a commented example: see docs/page.md#write-a-lab",
                _ => GUIDE,
            };
            problem
                .in_file(source.file)
                .at(source.place(fault.span.start))
                .help(help)
        }
        _ => explain(&fault, source, outline),
    }
}
