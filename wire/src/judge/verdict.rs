//! The findings of the judges, and the doubts that keep a run from passing.
//!
//! # Checks
//!
//! The checks compare the requests of the clients with the final logs. A test is inconclusive if the program has no
//! traffic, or if a check cannot be decided. It is also inconclusive if a fault that applies to the program could not
//! be injected. `--allow` accepts a finding by its name with hyphens, such as `--allow stored-twice`.

use std::fmt;

use models::terms::ids::RecordId;
use serde::{Deserialize, Serialize};
use sim_core::words::{counted, truncated_list};

/// Maximum number of records that a finding names.
const NAMED_MAX: usize = 5;

/// The result of all judges.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    pub findings: Vec<Finding>,
    /// The questions that the evidence cannot answer.
    pub doubts: Vec<String>,
    /// Events that are no mistakes, but that the user may not expect.
    pub notes: Vec<String>,
    /// The numbers of records that clients have written and read.
    pub written: usize,
    pub read: usize,
    /// Whether the findings name records by their values.
    #[serde(skip)]
    pub shows_values: bool,
}

/// A kind of damage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// A record was acknowledged, or sent with `acks=0`, but is not in the log.
    Lost,
    /// One process stored the same key and value again after a failed attempt.
    StoredTwice,
    /// A retry is stored behind a later record with the same key and connection.
    Reordered,
    /// A client dropped a record after a retriable failure. `--confirmed` replaces this check, and so does `--flow` for
    /// its output topic.
    GivenUp,
    /// A group moved past records that none of its members had fetched.
    Skipped,
    /// A consumer received a record that is no longer in the log.
    ReadThenTruncated,
    /// In a healthy cluster, a group left records unread for 15 seconds, or 90 during a rebalance. A producer is
    /// stalled if it sent nothing for 45 seconds after a failure.
    Stalled,
    /// With `--flow` or `--processed`: an input was committed without an output.
    NotProcessed,
    /// With `--flow` or `--processed`: an input has more outputs than redelivery explains.
    ProcessedTwice,
    /// With `--confirmed`: the program has confirmed a value, but no log has it.
    ConfirmedNotStored,
    /// A property of the cluster itself is violated.
    Violated,
    /// With `--flow` or `--processed`: an input of an aborted transaction has an output. That is only a note unless the
    /// program uses transactions, the check demands exactly one output, or `--fault` names `abort-input`.
    ProcessedAborted,
    /// With `--kafka`: the last committed value of a key is not that of a run without faults.
    DifferentResult,
}

impl Kind {
    pub(crate) const ALL: [Self; 13] = [
        Self::Lost,
        Self::StoredTwice,
        Self::Reordered,
        Self::GivenUp,
        Self::Skipped,
        Self::ReadThenTruncated,
        Self::Stalled,
        Self::NotProcessed,
        Self::ProcessedTwice,
        Self::ConfirmedNotStored,
        Self::Violated,
        Self::ProcessedAborted,
        Self::DifferentResult,
    ];

    /// Returns the words that begin its finding.
    pub fn title(self) -> &'static str {
        match self {
            Self::Lost => "LOST",
            Self::StoredTwice => "STORED TWICE",
            Self::Reordered => "REORDERED",
            Self::GivenUp => "GIVEN UP",
            Self::Skipped => "SKIPPED",
            Self::ReadThenTruncated => "READ AND THEN TRUNCATED",
            Self::Stalled => "STALLED",
            Self::NotProcessed => "NOT PROCESSED",
            Self::ProcessedTwice => "PROCESSED TWICE",
            Self::ConfirmedNotStored => "CONFIRMED BUT NOT STORED",
            Self::Violated => "VIOLATED",
            Self::ProcessedAborted => "PROCESSED BUT ABORTED",
            Self::DifferentResult => "DIFFERENT RESULT",
        }
    }
}

/// The records of one client that have the same damage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub kind: Kind,
    /// Such as ``client `take` `` or ``group `shipping` ``.
    pub subject: String,
    /// The setting or the call that has caused it.
    pub cause: String,
    /// The number of damaged records.
    pub count: usize,
    /// The first ones, by their names in the session, or on request by their values.
    pub records: Vec<String>,
    /// The id of the first record in the session, if a broker has got it.
    pub record_id: Option<u32>,
    /// The time of the request at which the first record was hit.
    pub time_ms: u64,
}

/// A damaged record.
pub(crate) struct Damage {
    /// The beginning of its value.
    pub(crate) label: String,
    /// Such as `orders-0@17`.
    pub(crate) place: String,
    pub(crate) id: Option<u32>,
    pub(crate) time_ms: u64,
}

impl Verdict {
    /// Adds a record to the finding with this kind, subject and cause.
    pub(crate) fn add(&mut self, kind: Kind, subject: &str, cause: &str, damage: Damage) {
        let mut known = self.findings.iter();
        let place = known.position(|known| known.kind == kind && known.subject == subject && known.cause == cause);
        let place = place.unwrap_or_else(|| {
            self.findings.push(Finding {
                kind,
                subject: subject.to_owned(),
                cause: cause.to_owned(),
                count: 0,
                records: Vec::new(),
                record_id: damage.id,
                time_ms: damage.time_ms,
            });
            self.findings.len() - 1
        });
        let finding = &mut self.findings[place];
        // The judges go through one partition after the other, so the first damage may come later.
        if damage.time_ms < finding.time_ms {
            (finding.record_id, finding.time_ms) = (damage.id, damage.time_ms);
        }
        finding.count += 1;
        if finding.records.len() < NAMED_MAX {
            finding.records.push(match damage.id {
                _ if self.shows_values => format!("{} ({})", damage.label, damage.place),
                Some(id) => format!("{} ({})", RecordId(id), damage.place),
                None => damage.place,
            });
        }
    }
}

/// One line with the kind and the subject, one with the records, and one with the cause.
impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.records.is_empty() {
            return write!(f, "{} {}: {}", self.kind.title(), self.subject, self.cause);
        }
        let records = counted(self.count, "record");
        writeln!(f, "{} {records} of {}", self.kind.title(), self.subject)?;
        let more = if self.count > self.records.len() { ", ..." } else { "" };
        writeln!(f, "  records  {}{more}", truncated_list(&self.records, NAMED_MAX))?;
        write!(f, "  cause    {}", self.cause)
    }
}

/// Returns a time as `12.3 s`.
pub(crate) fn seconds(time_ms: u64) -> String {
    format!("{}.{} s", time_ms / 1_000, time_ms % 1_000 / 100)
}
