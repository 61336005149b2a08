//! The input of a trial, and the preparation of its cluster.

use std::path::PathBuf;
use std::time::Duration;

use serde::Serialize;
use sim_text::input::quote::quoted;

use crate::judge::evidence::Flow;
use crate::judge::verdict::Kind;
use crate::trial::faults::Fault;
use crate::{Cluster, Error, Listener};

/// The listener of each of the two instances of a program.
pub(super) const INSTANCE_LISTENERS: [&str; 2] = ["PLAINTEXT", "SECOND"];
/// The listener for the command of `--processed`, whose requests are not judged.
pub(super) const HELPER_LISTENER: &str = "HELPER";

/// A program, its promises, and the faults for it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Trial {
    /// `{bootstrap}` in a word stands for the addresses of the brokers, and `{instance}` for 0 or 1.
    pub command: Vec<String>,
    /// If this is empty, each fault is played that applies to the program.
    pub faults: Vec<Fault>,
    /// The length of an outage, if the user has chosen one.
    pub outage: Option<Duration>,
    pub flows: Vec<Flow>,
    pub confirmed: Option<ListSource>,
    pub processed: Option<ListSource>,
    /// Whether `processed` must list each input only once.
    pub is_once: bool,
    /// Whether findings show the beginning of the value of each record.
    pub shows_values: bool,
    pub inputs: Vec<Input>,
    /// The findings that the user accepts.
    pub allowed: Vec<Kind>,
    /// It gets the output of all processes.
    pub folder: PathBuf,
}

/// The place where a program lists values, one in each line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ListSource {
    StandardOutput,
    File(PathBuf),
    /// A command of the system's shell that prints the whole list.
    Command(String),
}

/// The records for a topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Input {
    pub topic: String,
    pub values: Values,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Values {
    /// They repeat, and `{n}` stands for the number of each record.
    Lines(Vec<String>),
    /// A command of the system's shell that writes to the topic with a Kafka client.
    Producer(String),
}

/// Returns the listeners that the cluster of a trial needs.
pub fn listeners() -> Vec<Listener> {
    let names = INSTANCE_LISTENERS.into_iter().chain([HELPER_LISTENER]);
    let listener = |name: &str| Listener {
        name: name.to_owned(),
        ..Listener::at(0)
    };
    names.map(listener).collect()
}

/// Creates an input topic unless it exists. It gets two partitions, one for each instance, unless the brokers have `num.partitions`.
///
/// # Errors
/// If the cluster refuses the topic.
pub fn create_topic(cluster: &Cluster, topic: &str) -> Result<(), Error> {
    let has_default = cluster.call(|server| server.simulation().setting("num.partitions").is_some())?;
    let partitions = if has_default { "" } else { " --partitions 2" };
    let command = format!(
        "kafka-topics --create --if-not-exists --topic {}{partitions}",
        quoted(topic)
    );
    let created = cluster.run(&command).map(drop);
    created.map_err(|why| Error(format!("cannot create the topic {topic}: {why}")))
}

/// Parses the name of a kind of finding, as its title or as in the JSON.
///
/// # Errors
/// If there is no such kind. The error lists the names.
pub fn finding_kind(name: &str) -> Result<Kind, String> {
    let hyphenated = |text: &str| text.to_lowercase().replace(' ', "-");
    let name = hyphenated(name);
    let is_meant = |kind: &Kind| hyphenated(kind.title()) == name || serde_json::json!(kind) == name.as_str();
    let names = Kind::ALL.map(|kind| hyphenated(kind.title()));
    let found = Kind::ALL.into_iter().find(is_meant);
    found.ok_or_else(|| format!("the findings are {}", names.join(", ")))
}
