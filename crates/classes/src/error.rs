//! The ways in which a run of Kafka's classes can fail, apart from a violation.

use std::fmt;

/// Why there is no result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Error {
    /// The scenario has these things, which this mode lacks.
    Unsupported(Vec<String>),
    /// The JVM has not started or has ended, for this reason.
    Ended(String),
    /// The JVM has sent this event, which is not understood.
    Garbled(String),
    /// The same orders have had other effects than in an earlier run.
    NotDeterministic,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unsupported(parts) => write!(f, "Kafka's classes cannot run with {}", parts.join(", ")),
            Self::Ended(reason) => write!(f, "this Kafka does not run in the simulator: {reason}"),
            Self::Garbled(event) => write!(f, "the JVM has sent an event that is not understood: {event}"),
            Self::NotDeterministic => f.write_str(
                "Kafka's classes have done something else than in an earlier run with the same steps, so they depend on a \
                 clock, a random number or an order that the simulator does not control",
            ),
        }
    }
}

impl std::error::Error for Error {}
