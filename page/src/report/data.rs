//! Defines the data of a report: the JSON that its page shows. All texts and states come from the simulator.

use std::collections::BTreeMap;

use checker::properties;
use serde::Serialize;
use serde_json::Value as Json;
use sim_cluster::Timeline;
use sim_formats::trace::Violated;

use crate::viewer::Film;

/// Values of a state by name. A step has only those that changed.
pub type Cells = BTreeMap<String, Json>;

/// All data of a page.
#[derive(Serialize)]
pub(crate) struct Report {
    pub schema: &'static str,
    pub title: String,
    pub traces: Vec<Trace>,
}

/// A text in the languages of the page.
#[derive(Serialize)]
pub struct Text {
    pub en: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ko: Option<String>,
}

/// One trace with everything that the page shows of it.
#[derive(Serialize)]
pub struct Trace {
    pub name: String,
    pub scenario: String,
    pub about: Option<Text>,
    pub preset: String,
    /// The version of Kafka, if its own classes have run in place of the model.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub classes: Option<String>,
    pub seed: u64,
    /// The first lines of `sim replay`, each with its label. They are in English.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub answer: Vec<(&'static str, String)>,
    pub violated: Option<Violation>,
    pub lost: Option<Lost>,
    pub story: Option<Story>,
    pub lanes: Vec<Lane>,
    pub partitions: Vec<String>,
    /// The state before the first step.
    pub start: Cells,
    pub steps: Vec<Step>,
    pub arrows: Vec<Arrow>,
    pub branches: Vec<Branch>,
    /// The pictures. The first two reels are those of the trace, wide and narrow.
    pub film: Film,
    /// The first difference between the trace and this build. Later steps have only their recorded text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub differs: Option<String>,
    /// The run over time, if it had a clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeline: Option<Timeline>,
    /// Data that a limit kept out of the page.
    pub left_out: Vec<LeftOut>,
}

/// Data that a limit kept out of the page.
#[derive(Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeftOut {
    /// The trace is too long for counterfactuals.
    Counterfactuals,
    /// Some counterfactuals have an outcome but no steps.
    BranchSteps,
    /// The trace is so long that only its last steps have pictures.
    EarlyPictures,
    /// The cluster is too large for the metadata of each broker.
    Views,
}

/// The violated property.
#[derive(Serialize)]
pub struct Violation {
    pub property: String,
    pub claim: Option<Text>,
    pub step: usize,
    pub reason: String,
    /// The column where it shows.
    pub lane: Option<usize>,
}

impl Violation {
    pub(super) fn of(violated: &Violated, lane: Option<usize>) -> Self {
        Self {
            property: violated.property.clone(),
            claim: properties::about(&violated.property).map(|about| Text {
                en: about.claim.to_owned(),
                ko: Some(about.korean.to_owned()),
            }),
            step: violated.step,
            reason: violated.reason.clone(),
            lane,
        }
    }
}

/// The record that was lost.
#[derive(Serialize)]
pub struct Lost {
    pub record: String,
    pub partition: String,
    /// The step of its acknowledgement, or of its commit if no client got a response.
    pub promised: usize,
    pub acknowledged: bool,
}

/// Why the property was violated.
#[derive(Serialize)]
pub struct Story {
    pub headline: String,
    pub paragraphs: Vec<Paragraph>,
}

#[derive(Serialize)]
pub struct Paragraph {
    pub label: &'static str,
    pub step: Option<usize>,
    pub words: String,
}

/// A column of the diagram.
#[derive(Clone, Serialize)]
pub struct Lane {
    pub name: String,
    pub kind: &'static str,
    /// The broker's ID, if it is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broker: Option<u32>,
}

/// One step. Its number is its place in the list, from 1.
#[derive(Serialize, Default, PartialEq, Eq)]
pub struct Step {
    pub text: String,
    /// Name and subjects of the action, for other languages.
    pub event: Vec<String>,
    /// The column where it happens.
    #[serde(skip)]
    pub lane: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decision: Option<String>,
    /// Whether it is no fault and has no decision, notes or changes.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub quiet: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub fault: bool,
    /// Whether this build does not repeat it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub recorded: bool,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// Subject, change, consequence.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<[String; 3]>,
    /// Earlier steps, each with its link in words.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub causes: Vec<(usize, String)>,
    /// Brokers and partitions concerned, as `--only` selects them: `broker:1`, `partition:t-0`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
    #[serde(skip_serializing_if = "Cells::is_empty")]
    pub set: Cells,
}

/// A message. `end` is the step in which it arrived or was lost.
#[derive(Serialize, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Arrow {
    pub sent: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub end: Option<usize>,
    pub from: usize,
    pub to: usize,
    pub kind: &'static str,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub lost: bool,
    pub text: String,
}

/// Another course of events.
#[derive(Serialize)]
pub struct Branch {
    /// The step that goes otherwise. `None` if all steps run under other rules.
    pub at: Option<usize>,
    pub text: String,
    /// `holds`, `same`, `other`, `never-promised`, `unsettled`.
    pub outcome: &'static str,
    /// The outcome in words.
    pub says: String,
    /// Whether it is the same steps with the fix of the trace's bug.
    pub is_fix: bool,
    /// The place of its pictures in the film, unless a limit kept them out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reel: Option<usize>,
    /// Its steps, unless a limit kept them out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub course: Option<Course>,
}

/// The steps of a branch. The first `fork` steps are those of the trace.
#[derive(Serialize, PartialEq, Eq)]
pub struct Course {
    pub fork: usize,
    /// State cells that differ from the trace's own at the fork.
    pub start: Cells,
    pub steps: Vec<Step>,
    pub arrows: Vec<Arrow>,
    /// Number of later steps that are not in the page.
    pub more: usize,
}
