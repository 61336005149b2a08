//! Compiles and starts the Java programs of `real/harness/`. Each responds to a line with a line.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::Command;

use crate::line_process::LineProcess;
use crate::{Error, Kafka};

/// The sources in `real/harness/src/`, each with its path.
pub(crate) const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/harness.rs"));
/// The entry point, and the interface that it calls.
const COMMON: [&str; 2] = ["harness/Main.java", "harness/Program.java"];

/// A class that implements `harness.Program`. Each is compiled alone, because no release has the classes that all of them need.
pub(crate) struct Program {
    /// Its name in messages and in the cache.
    pub(crate) name: &'static str,
    pub(crate) class: &'static str,
    /// The beginnings of the paths of its sources.
    pub(crate) sources: &'static [&'static str],
}

impl Program {
    /// Returns the folder of its classes for a release, from the cache if that has them.
    pub(crate) fn compile(&self, kafka: &Kafka, libraries: &[PathBuf]) -> Result<PathBuf, Error> {
        let is_needed = |path: &str| COMMON.iter().chain(self.sources).any(|start| path.starts_with(start));
        let sources: Vec<_> = SOURCES.iter().copied().filter(|(path, _)| is_needed(path)).collect();
        kafka.compile_with(self.name, &sources, libraries)
    }

    /// Starts it. `java` is a command that takes a main class next, and `argument` goes to the constructor.
    pub(crate) fn start(&self, mut java: Command, argument: &OsStr) -> Result<LineProcess, Error> {
        java.args(["harness.Main", self.class]).arg(argument);
        LineProcess::start(java)
    }
}
