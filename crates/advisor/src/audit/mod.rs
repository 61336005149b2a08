//! Finds the single brokers that may fail, and the fewest faults that stop a partition or lose its records.
//!
//! Partitions in the same condition survive the same faults, so each condition is tried once. Each trial begins in the state
//! of the table. The cluster settles after each fault, and in the end all brokers return.
//!
//! | module | job |
//! |---|---|
//! | `changes` | compares changes of a topic, with the defects of Kafka that they can trigger |
//! | `condition` | groups the partitions of a table |
//! | `faults` | lists the faults to try |
//! | [`fewest`] | the search for the fewest faults, which the page uses too |
//! | `large` | reads the layout of a scenario that exceeds the limits of a simulation |
//! | `release` | the rules of a release that decide what a condition means |
//! | `search` | answers the questions about one partition |
//! | `shrink` | removes the steps of a run that its effect does not need |
//! | `single` | decides which single broker or rack may fail |
//! | `summary` | says so in short sentences |
//! | `trial` | simulates faults |
//! | `warnings` | problems that the table shows by itself |

mod changes;
mod condition;
mod faults;
pub mod fewest;
mod large;
mod release;
mod search;
mod shrink;
mod single;
mod summary;
mod trial;
mod warnings;

#[cfg(test)]
mod tests;

use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use search::Search;
use trial::Trial;

pub use changes::{Change, Effects};
pub use condition::{Awaited, Condition, Group, groups};
pub use faults::{ALL_ORDERS_MAX, Fault, FaultKind};
pub use large::{Large, is_large, large};
pub use release::Release;
pub use single::{Failure, Harm, SingleFailures, Unit, single_failures};
pub use warnings::warnings;

/// A question about a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// The faults after which writes with `acks=all` are refused.
    Writes,
    /// The faults after which there is no leader, so that consumers stop, too.
    Leader,
    /// The faults after which an acknowledged record is lost, even if all brokers return.
    Loss,
    /// The same if each fault is the loss of a disk.
    LossOfDisks,
    /// The fewest unplanned faults that lose an acknowledged record while operators stop brokers.
    LossDuringStops,
}

impl Question {
    /// The questions about unplanned faults, in the order of the output.
    pub const ALL: [Self; 4] = [Self::Writes, Self::Leader, Self::Loss, Self::LossOfDisks];
    /// These and the question about planned stops.
    pub const WITH_STOPS: [Self; 5] = [
        Self::Writes,
        Self::Leader,
        Self::Loss,
        Self::LossOfDisks,
        Self::LossDuringStops,
    ];

    /// Returns the name for JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Writes => "writes",
            Self::Leader => "leader",
            Self::Loss => "loss",
            Self::LossOfDisks => "loss-of-disks",
            Self::LossDuringStops => "loss-during-stops",
        }
    }

    /// Returns the effect of the faults, for the table.
    pub fn effect(self) -> &'static str {
        match self {
            Self::Writes => "writes with acks=all refused",
            Self::Leader => "no leader",
            Self::Loss => "acknowledged record lost",
            Self::LossOfDisks => "... by lost disks alone",
            Self::LossDuringStops => "... during planned stops",
        }
    }
}

/// The fewest faults with an effect.
#[derive(Clone, Debug)]
pub struct Weakness {
    /// The faults in their order. Empty if the problem needs no further fault.
    pub faults: Vec<Fault>,
    /// The order in which the brokers return after a loss.
    pub returning: Vec<u32>,
    /// The run that shows the effect. `None` if the table shows it.
    pub trace: Option<TraceFile>,
}

impl Weakness {
    /// Returns the number of faults after which a machine has forgotten records.
    pub fn hard(&self) -> usize {
        self.faults.iter().filter(|fault| fault.kind.is_hard()).count()
    }

    /// Returns the number of faults that no operator causes on purpose.
    pub fn unplanned(&self) -> usize {
        self.faults.iter().filter(|fault| !fault.kind.is_planned()).count()
    }
}

/// The answer to a question.
#[derive(Clone, Debug)]
pub enum Answer {
    /// The fewest faults with the effect.
    Fewest(Box<Weakness>),
    /// No faults up to this number have the effect.
    Survives(usize),
    /// The effect does not occur, even if all in-sync replicas fail.
    Never,
    /// No fault was tried, for this reason.
    NotTried(&'static str),
}

impl Answer {
    /// Returns the fewest faults, if there are any.
    pub fn weakness(&self) -> Option<&Weakness> {
        match self {
            Self::Fewest(weakness) => Some(weakness),
            Self::Survives(_) | Self::Never | Self::NotTried(_) => None,
        }
    }

    /// Returns the number of faults for a table.
    pub fn figure(&self) -> String {
        match self {
            Self::Fewest(weakness) => weakness.unplanned().to_string(),
            Self::Survives(tried) => format!("> {tried}"),
            Self::Never => "never".to_owned(),
            Self::NotTried(_) => "-".to_owned(),
        }
    }
}

/// Limits of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of faults.
    pub faults_max: usize,
    /// The kinds of faults, the mildest first.
    pub kinds: Vec<FaultKind>,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            faults_max: 3,
            kinds: FaultKind::ALL.to_vec(),
        }
    }
}

/// Returns the answers in the order of [`Question::ALL`].
///
/// `base` has the preset, the control plane and the settings of the cluster.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn audit(base: &Scenario, condition: &Condition, limits: &Limits) -> Result<[Answer; 4], Refusal> {
    let answers = answers(base, ("t-0", condition), limits, &Question::ALL)?;
    Ok(answers.try_into().expect("each question has an answer"))
}

/// Returns the answers to these questions for a partition with this name, such as `orders-0`.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn answers(
    base: &Scenario,
    (partition, condition): (&str, &Condition),
    limits: &Limits,
    questions: &[Question],
) -> Result<Vec<Answer>, Refusal> {
    let trial = Trial {
        base,
        release: Release::of(base)?,
        condition,
        partition,
    };
    Search::new(trial, limits).answers(questions)
}
