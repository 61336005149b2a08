//! Writes the file of a session: a header, and then one line for each input.

use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::Path;

use serde::{Deserialize, Serialize};
use sim_core::Span;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::Scenario;

use crate::input::Input;

/// The format that this build reads and writes.
pub(crate) const FORMAT: u32 = 1;

/// The first line of a session.
#[derive(Serialize, Deserialize)]
pub(crate) struct Header {
    pub(crate) session: u32,
    pub(crate) seed: u64,
    /// The text of the scenario file.
    pub(crate) scenario: String,
}

impl Header {
    pub(crate) fn new(scenario: &Scenario, seed: u64) -> Self {
        Self {
            session: FORMAT,
            seed,
            scenario: to_ron(scenario),
        }
    }
}

/// Writes a session while it runs.
pub(crate) struct Recorder {
    file: BufWriter<File>,
    failure: Option<std::io::Error>,
    /// The time of the last line.
    written: Span,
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
        let file = File::create(&path).map_err(|why| format!("cannot write {}: {why}", path.display()))?;
        let mut recorder = Self {
            file: BufWriter::new(file),
            failure: None,
            written: Span::ZERO,
        };
        recorder.line(&Header::new(scenario, seed));
        Ok(recorder)
    }

    fn line(&mut self, value: &impl Serialize) {
        let written = serde_json::to_writer(&mut self.file, value).map_err(Into::into);
        if let Err(why) = written.and_then(|()| self.file.write_all(b"\n")) {
            self.failure.get_or_insert(why);
        }
    }

    pub(crate) fn write(&mut self, time: Span, input: &Input) {
        self.written = time;
        self.line(&(time.as_us(), input));
    }

    /// Completes the file up to this time.
    pub(crate) fn flush(&mut self, time: Span) -> Result<(), String> {
        if time > self.written {
            self.write(time, &Input::Time);
        }
        self.failure
            .take()
            .map_or_else(|| self.file.flush(), Err)
            .map_err(|why| why.to_string())
    }
}
