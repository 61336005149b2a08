//! The Java processes with Kafka's classes: one for each part, started at its first question.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use super::{ControlPlane, Part};
use crate::harness::Program;
use crate::supervisor::Supervisor;
use crate::{Error, Kafka};

/// The first release whose controller has the classes that the sources need.
const OLDEST: (u32, u32) = (3, 8);
/// Maximum number of stored responses of the controller.
const KNOWN_MAX: usize = 50_000;

/// Returns the program of a part, and the class that decides in it.
fn program(part: Part) -> (Program, &'static str) {
    let (decider, sources): (_, &[_]) = match part {
        Part::Controller => (
            "org.apache.kafka.controller.Decisions",
            &["plane/Plane", "plane/Releases", "org/apache/"],
        ),
        Part::Groups => ("plane.Groups", &["plane/"]),
        Part::Assignors => ("plane.Assignors", &["plane/Plane", "plane/Json", "plane/Assignors"]),
    };
    let program = Program {
        name: "control plane",
        class: "plane.Plane",
        sources,
        deadline: std::time::Duration::from_secs(120),
    };
    (program, decider)
}

/// The control plane of one release. Its processes end with this value.
pub struct Processes {
    kafka: Kafka,
    running: BTreeMap<Part, Supervisor>,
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
                let (program, decider) = program(part);
                let mut java = self.kafka.java(Some(&program.compile(&self.kafka, &[])?))?;
                java.arg("-Dorg.apache.logging.log4j.level=OFF");
                place.insert(program.start(java, &[], decider.as_ref())?)
            }
        };
        let mut response = String::new();
        process.send(&format!("{question}\n"));
        process.receive(&mut response).map_err(|failure| {
            let version = self.kafka.version();
            Error::new(format!(
                "the process with the {} of Kafka {version} has ended: {}",
                part.name(),
                failure.reason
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
