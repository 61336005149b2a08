//! The options that all specifications share, and the check of their bounds.

use std::error::Error;
use std::fmt::{self, Display, Formatter};

/// Whether states that differ only in interchangeable names count as one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symmetry {
    /// They count separately.
    Off,
    /// They count as one.
    On,
}

/// Whether a safeguard is active.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    /// As in Kafka today.
    On,
    /// As before the safeguard.
    Off,
}

/// A bound outside its valid range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoundsError {
    /// Name of the command-line option, without the dashes.
    pub bound: &'static str,
    /// Requested value.
    pub value: usize,
    /// Minimum.
    pub min: usize,
    /// Maximum.
    pub max: usize,
}

impl Display for BoundsError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let BoundsError { bound, value, min, max } = self;
        write!(
            f,
            "`--{bound} {value}` is out of range: the model has room for {min} to {max}"
        )
    }
}

impl Error for BoundsError {}

/// Checks that a bound is between `min` and `max`, both included.
pub(crate) fn in_range(bound: &'static str, value: usize, min: usize, max: usize) -> Result<(), BoundsError> {
    if (min..=max).contains(&value) {
        Ok(())
    } else {
        Err(BoundsError { bound, value, min, max })
    }
}
