//! A fact about a cluster with the ground on which it stands.

use serde::Serialize;

/// The ground of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Basis {
    /// A file shows it.
    Seen,
    /// Kafka's rules leave no other possibility, given what the files show.
    Bounded,
    /// The files do not decide it.
    Unknown,
}

/// A value that an answer may state, or its absence. It has no default, so that a missing value cannot pass for an empty one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fact<T> {
    Seen(T),
    Bounded(T),
    Unknown,
}

impl<T> Fact<T> {
    pub(crate) fn basis(&self) -> Basis {
        match self {
            Self::Seen(_) => Basis::Seen,
            Self::Bounded(_) => Basis::Bounded,
            Self::Unknown => Basis::Unknown,
        }
    }

    /// Returns the value, if it may be stated.
    pub(crate) fn known(self) -> Option<T> {
        match self {
            Self::Seen(value) | Self::Bounded(value) => Some(value),
            Self::Unknown => None,
        }
    }
}
