//! The lab file as data: story, plays, and steps with questions and tables, in two languages.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use sim_cluster::compare::Plane;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Expectation;

/// A text in both languages. Line breaks within a paragraph are ignored; an empty line separates paragraphs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Words {
    /// English text.
    pub en: String,
    /// Korean text.
    pub ko: String,
}

/// An exercise in which a learner predicts what a cluster does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lab {
    /// Number of the lab.
    pub number: u16,
    /// Number of the lesson of the web UI whose exercise it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson: Option<u16>,
    pub title: Words,
    /// Target audience.
    pub level: Level,
    /// Time that a learner needs.
    pub minutes: u16,
    /// Introduction to the subject.
    pub story: Words,
    /// Scenarios that it runs, once each.
    pub plays: Vec<Playing>,
    /// Steps, in order.
    pub steps: Vec<Step>,
    /// Exercise for the learner.
    pub what_if: Words,
    /// Properties that the lab demonstrates.
    pub property: Claim,
    /// Transcripts of real clusters with the same behaviour.
    #[serde(default)]
    pub recorded: Vec<String>,
    /// Revision of the rules that its tables were written with. Below 5, its own scenarios place replicas in the fixed order.
    /// Below 6, no release has unclean elections by default. Below 11, only a start takes time.
    #[serde(default)]
    pub rules_revision: u32,
}

/// Target audience.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Level {
    /// Beginners.
    FirstSteps,
    /// Operators of clusters.
    Operator,
    /// Readers interested in the protocol.
    Protocol,
}

/// A scenario with the changes that a lab makes to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Playing {
    /// Its name in this lab.
    pub id: String,
    /// Name of an embedded scenario.
    pub scenario: String,
    /// Control plane that replaces the scenario's own.
    #[serde(default)]
    pub control: Option<Plane>,
    /// Preset that replaces the scenario's own.
    #[serde(default)]
    pub preset: Option<String>,
    /// Switches, and topic settings that override those of all its topics.
    #[serde(default)]
    pub config: BTreeMap<String, ConfigValue>,
    /// Expectation that replaces the scenario's own.
    #[serde(default)]
    pub expect: Option<Expectation>,
}

/// One step of a lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// Action of the step.
    #[serde(rename = "do")]
    pub action: Words,
    /// Commands that perform the action. By default, these are the events of the script, if they give the tables in `sim shell`.
    #[serde(default)]
    pub commands: Vec<String>,
    /// Tables to show before the questions.
    #[serde(default)]
    pub given: Vec<See>,
    /// Questions to answer before the other tables are shown.
    #[serde(default)]
    pub predict: Vec<Question>,
    /// Tables with the results, shown after the questions.
    #[serde(default)]
    pub see: Vec<See>,
    /// Explanation of the result.
    pub why: Words,
}

/// A question with its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Question {
    /// Fill in a cell of a table of this step.
    Cell {
        /// The question.
        ask: Words,
        /// The cell with the answer.
        found: Found,
        answer: String,
    },
    /// Choose one option.
    Choice {
        /// The question.
        ask: Words,
        /// Options, one of which is right.
        options: Vec<Choosable>,
    },
    /// Enter a number.
    Number {
        /// The question.
        ask: Words,
        /// The cells to count, if a table has the answer.
        #[serde(default)]
        found: Option<Found>,
        answer: i64,
    },
    /// List all items.
    Set {
        /// The question.
        ask: Words,
        /// The cells whose rows are the answer, if a table has it.
        #[serde(default)]
        found: Option<Found>,
        answer: Vec<String>,
    },
    /// Sort the items.
    Order {
        /// The question.
        ask: Words,
        /// Items in the right order.
        answer: Vec<Words>,
    },
}

/// Location of an answer in a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Found {
    pub table: See,
    /// Row name. By default, all rows match.
    #[serde(default)]
    pub row: Option<String>,
    /// Column name.
    pub column: String,
    /// Cell value. By default, all values match.
    #[serde(default)]
    pub value: Option<String>,
}

/// One option of a question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choosable {
    /// Text of the option.
    pub text: Words,
    /// Reason why it is right, or the misconception behind it.
    pub because: Words,
    /// Whether it is right.
    #[serde(default)]
    pub right: bool,
}

/// A table about a play.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum See {
    /// `kafka-topics --describe`.
    Describe {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
        /// Topic name. By default, all topics are shown.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        topic: Option<String>,
    },
    /// The same, from the metadata of one broker.
    Broker {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
        /// Broker ID.
        broker: u32,
    },
    /// Partitions with their epochs.
    Partitions {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
    },
    /// Every replica's log.
    Logs {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
    },
    /// Events between two moments.
    Events {
        play: String,
        /// The label of the first moment, or `start`.
        from: String,
        /// The label of the last one, or `end`.
        to: String,
    },
    /// `kafka-metadata-quorum describe --status`.
    Quorum {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
    },
    /// `kafka-consumer-groups --describe`.
    Group {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
        /// `group.id`
        group: String,
    },
    /// Records acknowledged with `acks=all`, and those of them that are missing from the leader's log.
    Missing {
        play: String,
        /// The label of the moment, or `end`.
        at: String,
    },
    /// Commits of a consumer, one each minute, and the decision of Burrow's rules. It needs no play.
    Commits {
        /// The heading.
        name: String,
        /// The committed offsets.
        offsets: Vec<i64>,
        /// The lag after each commit.
        lags: Vec<i64>,
        /// Seconds since the last commit.
        silent: i64,
    },
}

impl See {
    /// Returns the name of its play. The name is empty if it needs none.
    pub fn play(&self) -> &str {
        match self {
            Self::Describe { play, .. } | Self::Broker { play, .. } | Self::Partitions { play, .. } => play,
            Self::Logs { play, .. } | Self::Events { play, .. } | Self::Missing { play, .. } => play,
            Self::Quorum { play, .. } | Self::Group { play, .. } => play,
            Self::Commits { .. } => "",
        }
    }
}

/// Prints the heading of the table.
impl fmt::Display for See {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Describe { play, at, topic: None } => write!(f, "describe {play} {at}"),
            Self::Describe {
                play,
                at,
                topic: Some(topic),
            } => write!(f, "describe {play} {at} {topic}"),
            Self::Broker { play, at, broker } => write!(f, "describe {play} {at} by broker {broker}"),
            Self::Partitions { play, at } => write!(f, "partitions {play} {at}"),
            Self::Logs { play, at } => write!(f, "logs {play} {at}"),
            Self::Events { play, from, to } => write!(f, "events {play} {from} to {to}"),
            Self::Quorum { play, at } => write!(f, "quorum {play} {at}"),
            Self::Group { play, at, group } => write!(f, "group {group} {play} {at}"),
            Self::Missing { play, at } => write!(f, "missing {play} {at}"),
            Self::Commits { name, .. } => write!(f, "commits {name}"),
        }
    }
}

/// Properties that a lab demonstrates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// Names of the properties.
    pub names: Vec<String>,
    /// Text about the proof or the violation, with the command that shows it.
    pub text: Words,
    /// Commands of this program that show it.
    #[serde(default)]
    pub commands: Vec<String>,
}
