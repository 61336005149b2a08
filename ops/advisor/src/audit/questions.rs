//! The questions about a partition, their answers, and the limits of the search for them.

use sim_formats::trace::TraceFile;

use super::faults::{Fault, FaultKind};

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
    /// The questions about unplanned faults and about planned stops, in the order of the output.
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

    /// Returns the run with the fewest faults, if there is one.
    pub fn trace(&self) -> Option<&TraceFile> {
        self.weakness()?.trace.as_ref()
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
