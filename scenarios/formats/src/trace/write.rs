//! Writes trace files: one line per header field, then one line per decision.

use std::path::Path;

use serde::Serialize;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::whole_file;

use super::{TraceFile, TraceStep};
use crate::scenario::load::to_ron;
use crate::scenario::ron_options;

impl TraceFile {
    /// Returns the trace as the text of a file.
    pub fn to_text(&self) -> String {
        let header = &self.header;
        let mut out = String::from("(\n");
        let mut field = |name: &str, value: String| out.push_str(&format!("    {name}: {value},\n"));
        field("format", ron(&header.format));
        field("build", ron(&header.build));
        field("rules_revision", ron(&header.rules_revision));
        field("preset", ron(&header.preset));
        field("seed", ron(&header.seed));
        field("clock", ron(&header.clock));
        if let Some(parent) = &header.parent {
            field("parent", ron(parent));
        }
        if let Some(why) = &header.why {
            field("why", ron(why));
        }
        if let Some(violated) = &header.violated {
            field("violated", ron(violated));
        }
        if !header.labels.is_empty() {
            field("labels", ron(&header.labels));
        }
        for (name, value) in &header.unknown {
            field(name, value.get_ron().trim().to_owned());
        }
        field("scenario", indented(&to_ron(&self.scenario)));
        out.push_str("    steps: [\n");
        for (at, step) in self.steps.iter().enumerate() {
            out.push_str(&format!("        {},\n", row(at + 1, step)));
        }
        out.push_str("    ],\n)\n");
        out
    }

    /// Writes a temporary file beside the target and renames it, so that a file with this name is always complete.
    ///
    /// # Errors
    /// Returns the reason if the file cannot be written.
    pub fn save(&self, path: &Path) -> Result<(), Box<Diagnostic>> {
        write_whole(path, &self.to_text())
    }
}

/// Writes a temporary file beside the target and renames it, so that a file with this name is always complete.
///
/// # Errors
/// Returns the reason if the file cannot be written.
pub fn write_whole(path: &Path, text: &str) -> Result<(), Box<Diagnostic>> {
    whole_file::write(path, text).map_err(|why| {
        let sentence = format!("cannot write {}: {}", path.display(), reason(&why));
        Box::new(Diagnostic::error(Kind::Io, sentence).help("create the folder, or choose another place"))
    })
}

/// Returns the reason in words that are the same on every operating system.
fn reason(why: &std::io::Error) -> &'static str {
    match why.kind() {
        std::io::ErrorKind::NotFound => "the folder does not exist",
        std::io::ErrorKind::PermissionDenied => "permission denied",
        std::io::ErrorKind::IsADirectory => "it is a folder",
        std::io::ErrorKind::NotADirectory => "a part of the path is no folder",
        std::io::ErrorKind::StorageFull | std::io::ErrorKind::QuotaExceeded => "the disk is full",
        std::io::ErrorKind::FileTooLarge => "the system allows no file of this size",
        _ => "the system reports an error",
    }
}

#[derive(Serialize)]
struct Row<'s, A>(usize, &'s A, &'s [u32], String, &'s str);

fn row(number: usize, step: &TraceStep) -> String {
    let digest = step.digest.map_or(String::new(), |digest| digest.to_string());
    match &step.decision {
        Ok(known) => ron(&Row(number, &known.action, &known.choices, digest, &step.what)),
        Err(unknown) => ron(&Row(number, &unknown.action, &unknown.choices, digest, &step.what)),
    }
}

fn ron<T: Serialize>(value: &T) -> String {
    ron_options()
        .to_string(value)
        .expect("traces hold texts, numbers, lists and enums only")
}

/// Indents the text of a scenario for use as the value of a field.
fn indented(text: &str) -> String {
    text.trim_end().replace('\n', "\n    ")
}
