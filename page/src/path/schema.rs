//! The file of a lesson: scenarios, and steps that each name the fact at which they stop.

use std::collections::BTreeMap;

use scenarios::lab::{Playing, Words};
use serde::{Deserialize, Serialize};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::Acks;

use super::badge::Badge;
use super::goal::{Claim, Goal};
use crate::viewer::draw::Layer;

pub const LESSON_COUNT: usize = 11;
/// Links name a lesson and a step by their numbers, so a new lesson or step goes behind the existing ones.
const FILES: [&str; LESSON_COUNT] = [
    include_str!("../../lessons/1-one-write.ron"),
    include_str!("../../lessons/2-the-isr.ron"),
    include_str!("../../lessons/3-a-leader-dies.ron"),
    include_str!("../../lessons/4-kip-101.ron"),
    include_str!("../../lessons/5-two-histories.ron"),
    include_str!("../../lessons/6-the-zombie.ron"),
    include_str!("../../lessons/7-the-last-replica.ron"),
    include_str!("../../lessons/8-the-only-copy.ron"),
    include_str!("../../lessons/9-no-way-back.ron"),
    include_str!("../../lessons/10-leaving-zookeeper.ron"),
    include_str!("../../lessons/11-the-controller-dies.ron"),
];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Script {
    /// The concept, a colon, and the story, such as "Leader epochs: two histories".
    pub title: Words,
    pub question: Words,
    /// The sections of the manual on the same concept, such as `docs/replication.md#one-write`.
    pub manual: Vec<String>,
    pub acts: Vec<Act>,
}

/// Steps that show the same one or two runs.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Act {
    pub runs: Vec<Run>,
    /// Events that follow the script of each run.
    #[serde(default)]
    pub then: Vec<Event>,
    /// Whether the pictures leave out the brokers and their sessions, so that a quorum fits on a phone.
    #[serde(default)]
    pub hides_brokers: bool,
    /// The label at which the pictures begin.
    pub begin: String,
    /// The milliseconds from there to the time that the strip calls 0.
    pub zero_after_ms: u64,
    /// The layers of the first picture.
    pub layers: Vec<Layer>,
    /// Times for the texts, by name: a run, and the facts at which the time begins and ends.
    #[serde(default)]
    pub durations: BTreeMap<String, (usize, Goal, Goal)>,
    pub steps: Vec<ScriptStep>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    pub play: Playing,
    /// Replaces the `acks` of the scenario's producers.
    #[serde(default)]
    pub acks: Option<Acks>,
    pub title: Words,
    pub subtitle: Words,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScriptStep {
    pub headline: Words,
    /// At most two sentences. `*term*` defines a term, `{m3}` is a record, and `{name}` one of the durations.
    pub text: Words,
    /// The fact at which each run stops. One goal stands for all runs.
    pub until: Vec<Goal>,
    /// The subject of each run's badge. One stands for all runs, and none for the usual verdict.
    #[serde(default)]
    pub badges: Vec<Badge>,
    /// The lines that lead to its picture in a terminal, where the first line of a lesson starts `sim shell`. A test types them.
    /// Most lessons have none, because they need exact times or several producers at once.
    #[serde(default)]
    pub commands: Vec<String>,
    /// The layers that appear with this step.
    #[serde(default)]
    pub adds: Vec<Layer>,
    /// The record that the verdicts are about, from this step on.
    #[serde(default)]
    pub follow: Option<String>,
    /// Whether the last picture has the causes of that record's fate.
    #[serde(default)]
    pub causes: bool,
    /// Whether the last picture has the messages in flight, which the learner can hold or drop.
    #[serde(default)]
    pub flying: bool,
    /// The run that a phone shows.
    #[serde(default)]
    pub side: usize,
    /// The prediction before the next step.
    #[serde(default)]
    pub ask: Option<Prediction>,
    /// Rows of the manual's table "What does Kafka survive?", which take the place of the picture. A test compares them with it.
    #[serde(default)]
    pub survives: Vec<SurvivalRow>,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct SurvivalRow {
    acks: String,
    min_isr: u8,
    /// The fewest crashes, power losses and lost disks that lose a record.
    losses: Vec<Option<u8>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prediction {
    pub question: Words,
    /// The run that decides it.
    #[serde(default)]
    pub run: usize,
    pub options: Vec<Answer>,
}

/// An option. No file says which one is right: it is the one whose claim the run bears out.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    pub text: Words,
    pub because: Words,
    pub claims: Claim,
}

/// Returns the lesson with this number, from 1.
pub fn script(number: usize) -> Option<Script> {
    let text = FILES.get(number.checked_sub(1)?)?;
    Some(
        ron_options()
            .from_str(text)
            .unwrap_or_else(|why| panic!("lesson {number} is not valid: {why}")),
    )
}
