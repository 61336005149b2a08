//! The kinds of harm that a user asks about.

use serde::{Deserialize, Serialize};

/// What happens, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all(serialize = "kebab-case"))]
pub enum Harm {
    Lost,
    Duplicated,
    Reordered,
    ReadThenGone,
    BrokenTransaction,
    SkippedOffset,
    Stuck,
    /// A rule of the protocol is broken, and no search has reached a harm from there.
    BrokenInvariant,
    /// A client or a replica waits, until a timeout, the next write or the return of a broker ends that.
    Delayed,
}

/// The records that a property wants the leader to have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kept {
    Sent,
    Acknowledged,
    Committed,
    Read,
}

impl Harm {
    pub fn word(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::Duplicated => "duplicated",
            Self::Reordered => "reordered",
            Self::ReadThenGone => "read, then gone",
            Self::BrokenTransaction => "broken transaction",
            Self::SkippedOffset => "skipped",
            Self::Stuck => "stuck",
            Self::BrokenInvariant => "violated",
            Self::Delayed => "delayed",
        }
    }
}
