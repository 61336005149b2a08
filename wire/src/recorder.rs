//! Writes the file of a session: a header, and then one line for each input.
//!
//! An earlier session is renamed to `run.session.1`, and after `.new` the next cluster writes `run-2.session`.

use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use sim_core::Span;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{BUILD, RULES_REVISION};
use sim_text::whole_file;

use crate::input::Input;

/// The format that this build writes. It also reads format 1, which has no groups, digests or end line.
pub(crate) const FORMAT: u32 = 2;

/// The first bytes of a session.
pub(crate) const START: &str = r#"{"session":"#;

/// The first line of a session.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Header {
    pub(crate) session: u32,
    /// The version of the program that has recorded it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) build: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) rules_revision: Option<u32>,
    /// The number of earlier clusters at the same ports.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) generation: Option<u64>,
    /// Whether a cluster with ELR has begun with the `min.insync.replicas` of its `settings`. In sessions of 0.2.0 it began with 1.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) inherits_min_isr: bool,
    pub(crate) seed: u64,
    /// The text of the scenario file.
    pub(crate) scenario: String,
}

/// Writes a session while it runs.
pub(crate) struct Recorder {
    file: BufWriter<File>,
    failure: Option<std::io::Error>,
    /// The name that an earlier file has got.
    pub(crate) renamed: Option<PathBuf>,
}

impl Recorder {
    /// Creates the file of a session. `run.session` becomes `run-2.session` for the second cluster at the same ports.
    pub(crate) fn create(path: &Path, generation: u64, scenario: &Scenario, seed: u64) -> Result<Self, String> {
        let mut path = path.to_owned();
        if generation > 0 {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let (stem, ending) = name.split_at(name.find('.').unwrap_or(name.len()));
            path = path.with_file_name(format!("{stem}-{}{ending}", generation + 1));
        }
        let (file, renamed) =
            whole_file::start(&path, |earlier| earlier.starts_with(START)).map_err(|why| why.to_string())?;
        let mut recorder = Self {
            file: BufWriter::new(file),
            failure: None,
            renamed,
        };
        recorder.line(&Header {
            session: FORMAT,
            build: Some(BUILD.to_owned()),
            rules_revision: Some(RULES_REVISION),
            generation: Some(generation),
            inherits_min_isr: true,
            seed,
            scenario: to_ron(scenario),
        });
        Ok(recorder)
    }

    fn line(&mut self, value: &impl Serialize) {
        let written = serde_json::to_writer(&mut self.file, value).map_err(Into::into);
        if let Err(why) = written.and_then(|()| self.file.write_all(b"\n")) {
            self.failure.get_or_insert(why);
        }
    }

    pub(crate) fn write(&mut self, time: Span, input: &Input) {
        self.line(&(time.as_us(), input));
    }

    pub(crate) fn flush(&mut self) -> Result<(), String> {
        self.failure
            .take()
            .map_or_else(|| self.file.flush(), Err)
            .map_err(|why| why.to_string())
    }
}
