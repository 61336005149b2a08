//! The first word of an answer. Scripts search for these words, so they stay.

use std::fmt;

use super::{Answer, Extent, Harm, Origin, Outcome};

/// The first word of an answer, in its text and in the key `answer` of its JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The faults can do this harm, such as `LOST`.
    Harm(Harm),
    /// A checked property is violated.
    Violated,
    /// A search of all states has found no violation.
    Holds,
    /// Some runs have shown no harm.
    NoneFound,
    Inconclusive,
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Harm(harm) => f.pad(&harm.word().to_uppercase()),
            Self::Violated => f.pad("VIOLATED"),
            Self::Holds => f.pad("HOLDS"),
            Self::NoneFound => f.pad("none found"),
            Self::Inconclusive => f.pad("INCONCLUSIVE"),
        }
    }
}

impl Outcome {
    /// Returns the verdict of an answer that begins with it.
    pub fn verdict(&self) -> Verdict {
        if self.further_crashes > 0 || self.harm == Harm::BrokenInvariant {
            return Verdict::Violated;
        }
        Verdict::Harm(self.harm)
    }
}

impl Answer {
    /// Returns the outcome of the first line. A limit comes before it, unless random runs have a loss, and a proof before a minor one.
    pub fn head(&self) -> Option<&Outcome> {
        let first = self.counted().next();
        match (&self.extent, self.origin) {
            _ if self.violated.is_some() => first,
            (Extent::Inconclusive(..), Origin::Check) => None,
            (Extent::Inconclusive(..), _) => first.filter(|outcome| outcome.is_loss()),
            (_, Origin::Check) => first.filter(|outcome| !outcome.is_minor()),
            _ => first,
        }
    }

    pub fn verdict(&self) -> Verdict {
        match (self.head(), &self.extent, self.origin) {
            (_, _, Origin::Check) if self.violated.is_some() => Verdict::Violated,
            (Some(head), ..) => head.verdict(),
            (None, Extent::Inconclusive(..), _) => Verdict::Inconclusive,
            (None, _, Origin::Check) => Verdict::Holds,
            (None, ..) => Verdict::NoneFound,
        }
    }
}
