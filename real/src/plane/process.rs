//! The Java processes with Kafka's classes: one for each part, started at its first question.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::io::{BufRead, BufReader, Read, Seek, Write};
use std::process::{Child, ChildStdout, Command, Stdio};

use super::{ControlPlane, Part};
use crate::{Error, Kafka};

/// The first release whose controller has the classes that the sources need.
const OLDEST: (u32, u32) = (3, 8);
/// Maximum number of stored responses of the controller.
const KNOWN_MAX: usize = 50_000;

macro_rules! sources {
    ($($file:literal),*) => { &[$(($file, include_str!(concat!("../../plane/", $file)))),*] };
}

/// Returns the class that decides for a part, and all its sources.
fn program(part: Part) -> (&'static str, &'static [(&'static str, &'static str)]) {
    match part {
        Part::Controller => (
            "org.apache.kafka.controller.Decisions",
            sources!("Plane.java", "Releases.java", "Managers.java", "Decisions.java"),
        ),
        Part::Groups => (
            "plane.Groups",
            sources!(
                "Plane.java",
                "Releases.java",
                "Json.java",
                "Draws.java",
                "Shard.java",
                "Sorted.java",
                "Groups.java"
            ),
        ),
        Part::Assignors => ("plane.Assignors", sources!("Plane.java", "Json.java", "Assignors.java")),
    }
}

/// The control plane of one release. Its processes end with this value.
pub struct Processes {
    kafka: Kafka,
    running: BTreeMap<Part, Process>,
    /// Runs of a cluster repeat many questions.
    known: BTreeMap<String, String>,
}

impl Processes {
    /// Prepares the control plane of a release.
    ///
    /// # Errors
    /// If the release is too old.
    pub fn of(kafka: Kafka) -> Result<Self, Error> {
        if kafka.release() < OLDEST {
            let (major, minor) = OLDEST;
            let error = Error::new(format!(
                "the control plane needs Kafka {major}.{minor} or later, not {}",
                kafka.version()
            ));
            return Err(error.help("`sim confirm` plays a scenario on a real cluster"));
        }
        Ok(Self {
            kafka,
            running: BTreeMap::new(),
            known: BTreeMap::new(),
        })
    }
}

impl ControlPlane for Processes {
    fn ask(&mut self, part: Part, question: &str) -> Result<String, Error> {
        if let Some(response) = self.known.get(question) {
            return Ok(response.clone());
        }
        let process = match self.running.entry(part) {
            Entry::Occupied(running) => running.into_mut(),
            Entry::Vacant(place) => {
                let (class, sources) = program(part);
                let classes = self.kafka.compile("control plane", sources)?;
                let mut java = self.kafka.java(Some(&classes))?;
                java.args(["-Dorg.apache.logging.log4j.level=OFF", "plane.Plane", class]);
                place.insert(Process::start(java).map_err(|why| Error::new(format!("cannot start `java`: {why}")))?)
            }
        };
        let response = process.ask(question).map_err(|printed| {
            let version = self.kafka.version();
            Error::new(format!(
                "the process with the {} of Kafka {version} has ended: {printed}",
                part.name()
            ))
        })?;
        if self.known.len() == KNOWN_MAX {
            self.known.clear();
        }
        if part == Part::Controller {
            self.known.insert(question.to_owned(), response.clone());
        }
        Ok(response)
    }
}

/// A process that responds to each line with one line.
struct Process {
    child: Child,
    responses: BufReader<ChildStdout>,
    errors: std::fs::File,
}

impl Process {
    fn start(mut command: Command) -> std::io::Result<Self> {
        let errors = tempfile::tempfile()?;
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.stderr(errors.try_clone()?).spawn()?;
        let responses = BufReader::new(child.stdout.take().expect("its output is a pipe"));
        Ok(Self {
            child,
            responses,
            errors,
        })
    }

    /// The error has the first lines that the process has printed before its end.
    fn ask(&mut self, question: &str) -> Result<String, String> {
        let input = self.child.stdin.as_mut().expect("its input is a pipe");
        let mut response = String::new();
        let sent = input.write_all(format!("{question}\n").as_bytes());
        if sent.and_then(|()| self.responses.read_line(&mut response)).is_ok() && response.ends_with('\n') {
            return Ok(response.trim_end().to_owned());
        }
        let mut printed = String::new();
        let _ = self
            .errors
            .rewind()
            .and_then(|()| self.errors.read_to_string(&mut printed));
        let lines = printed
            .lines()
            .filter(|line| !line.starts_with("SLF4J") && !line.starts_with("log4j"));
        Err(lines.take(8).map(str::trim).collect::<Vec<_>>().join(" "))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(unix)]
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_responds_line_by_line_and_its_last_words_explain_its_end() {
        let mut shell = Command::new("sh");
        shell.args([
            "-c",
            "read -r line; echo \"got $line\"; read -r line; echo 'no such method' >&2",
        ]);
        let mut process = Process::start(shell).unwrap();
        assert_eq!(process.ask("{}"), Ok("got {}".to_owned()));
        assert_eq!(process.ask("{}"), Err("no such method".to_owned()));
    }
}
