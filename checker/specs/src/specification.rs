//! The published specifications with their bounds, as one value.

use std::fmt::{self, Display, Formatter};

use super::bounds::Symmetry;
use super::isr_negotiation::{self};
use super::replication::{self, Variant};

/// A specification with its bounds and symmetry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Specification {
    /// One of the five replication specifications.
    Replication(Variant, replication::Bounds, Symmetry),
    /// ISR negotiation between a fixed leader and the controller.
    IsrNegotiation(isr_negotiation::Bounds, Symmetry),
}

impl Specification {
    /// Returns the name used on the command line.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Specification::Replication(variant, ..) => variant.name(),
            Specification::IsrNegotiation(..) => "isr-negotiation",
        }
    }
}

/// Prints the bounds in words.
impl Display for Specification {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let symmetry = match self {
            Specification::Replication(_, bounds, symmetry) => write!(f, "{bounds}").map(|()| symmetry),
            Specification::IsrNegotiation(bounds, symmetry) => write!(f, "{bounds}").map(|()| symmetry),
        }?;
        match symmetry {
            Symmetry::Off => write!(f, ", symmetry off"),
            Symmetry::On => write!(f, ", symmetry on"),
        }
    }
}
