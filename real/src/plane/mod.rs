//! Compares the decisions of the model with those of Kafka's own classes. They run in a Java process, whose sources are in `real/harness/`.
//!
//! Each question is one line of JSON with all that its response depends on. So responses can be stored, and a shorter run can be tried
//! at any time.
//!
//! | module | job |
//! |---|---|
//! | `process` | the Java process |
//! | [`controller`], `snapshot`, `request` | each step of the controller in a run, against `ReplicationControlManager` |
//! | [`brokers`] | the state of all brokers after each step of a run, against whole brokers in one JVM |
//! | `known` | the causes of known differences |
//! | [`worlds`] | random clusters with faults and commands of operators |
//! | [`groups`], `host`, `members` | random histories of a group, against `GroupMetadataManager` and `OffsetMetadataManager` |
//! | [`graph`], [`small_groups`] | all decisions of a small cluster, and all short histories of a small group |
//! | [`assignors`] | random subscriptions, against the assignors of the Java consumer |

pub mod assignors;
pub mod brokers;
pub mod controller;
pub mod graph;
pub mod groups;
mod host;
mod known;
mod members;
mod process;
mod request;
pub mod small_groups;
mod snapshot;
pub mod worlds;

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::Error;
pub use process::Processes;

/// A part of Kafka that decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Part {
    Controller,
    Groups,
    Assignors,
}

impl Part {
    fn name(self) -> &'static str {
        match self {
            Self::Controller => "controller",
            Self::Groups => "groups",
            Self::Assignors => "assignors",
        }
    }
}

/// Kafka's classes, or a stand-in for them.
pub trait ControlPlane {
    /// Returns the response to a question. Each is one line of JSON.
    ///
    /// # Errors
    /// If there is no response.
    fn ask(&mut self, part: Part, question: &str) -> Result<String, Error>;
}

/// Sends a typed question.
fn ask<R: DeserializeOwned>(plane: &mut dyn ControlPlane, part: Part, question: &impl Serialize) -> Result<R, Error> {
    let response = plane.ask(
        part,
        &serde_json::to_string(question).expect("plain data can be written"),
    )?;
    serde_json::from_str(&response)
        .map_err(|why| Error::new(format!("the control plane responds with `{response}`: {why}")))
}

/// A decision in which the model and Kafka disagree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Difference {
    pub part: Part,
    /// The kind of the request, and the fields that differ. Differences of one kind usually have one cause.
    pub kind: String,
    /// The state or the history before the request, in lines.
    pub before: Vec<String>,
    pub request: String,
    pub fields: Vec<Field>,
}

/// A value in which the model and Kafka disagree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Field {
    pub name: String,
    pub model: String,
    pub kafka: String,
}

/// Returns the values that differ, by their names.
fn differing(model: &BTreeMap<String, String>, kafka: &BTreeMap<String, String>) -> Vec<Field> {
    let names: BTreeSet<&String> = model.keys().chain(kafka.keys()).collect();
    let value = |side: &BTreeMap<String, String>, name: &String| side.get(name).map_or("-", String::as_str).to_owned();
    let fields = names.into_iter().map(|name| Field {
        name: name.clone(),
        model: value(model, name),
        kafka: value(kafka, name),
    });
    fields.filter(|field| field.model != field.kafka).collect()
}

/// The result of one run.
#[derive(Clone, Debug, Default)]
pub struct RunComparison {
    /// The number of compared decisions.
    pub decisions: u64,
    /// The differences, each with the number of steps up to and including its own.
    pub differences: Vec<(usize, Difference)>,
}

/// Removes steps as long as a difference of this kind is left. Returns the remaining steps with their difference.
///
/// `compare` returns the steps that were still possible, and their result.
fn shrink<S: Clone>(
    steps: &[S],
    (end, difference): &(usize, Difference),
    mut compare: impl FnMut(&[S]) -> Result<(Vec<S>, RunComparison), Error>,
) -> Result<(Vec<S>, Difference), Error> {
    remove_steps((steps[..*end].to_vec(), difference.clone()), |shorter| {
        let (mut kept, compared) = compare(shorter)?;
        let mut differences = compared.differences.into_iter();
        let same = differences.find(|(_, found)| found.kind == difference.kind);
        Ok(same.map(|(end, found)| {
            kept.truncate(end);
            (kept, found)
        }))
    })
}

/// Removes ever shorter ranges of steps, but never the last step. `attempt` returns the steps that remain and their result, if that is
/// still the wanted one.
fn remove_steps<S: Clone, R, E>(
    mut best: (Vec<S>, R),
    mut attempt: impl FnMut(&[S]) -> Result<Option<(Vec<S>, R)>, E>,
) -> Result<(Vec<S>, R), E> {
    let mut length = best.0.len().div_ceil(2).max(1);
    loop {
        let (before, mut at) = (best.0.len(), 0);
        while at + length < best.0.len() {
            match attempt(&[&best.0[..at], &best.0[at + length..]].concat())? {
                Some(shorter) => best = shorter,
                None => at += length,
            }
        }
        if length == 1 && best.0.len() == before {
            return Ok(best);
        }
        length = length.div_ceil(2);
    }
}

/// Writes values as Java prints a sorted list.
fn listed(values: impl IntoIterator<Item = impl ToString>) -> String {
    let mut texts: Vec<String> = values.into_iter().map(|value| value.to_string()).collect();
    texts.sort();
    format!("[{}]", texts.join(", "))
}

/// Returns the first of the ids `make(0)`, `make(1)` and so on that a small `HashMap` of Java keeps in this bucket.
///
/// Kafka follows the order of such maps where the model follows that of the ids. With one bucket for each member, both orders are equal.
fn id_in_bucket(bucket: usize, make: impl Fn(u32) -> String) -> String {
    let fits = |id: &String| {
        let hash = sim_tools::tools::java_hash::string_hash(id).cast_unsigned();
        (hash ^ hash >> 16) as usize % 64 == bucket
    };
    (0..).map(make).find(fits).expect("each bucket gets some ids")
}
