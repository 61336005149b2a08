//! Limits of the sentences about an import.

/// Number of names that a sentence lists.
pub(super) const NAMES_MAX: usize = 8;
