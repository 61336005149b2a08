//! The ways in which a run of Kafka's classes can fail, apart from a violation.

use std::collections::BTreeSet;
use std::fmt;

use sim_formats::scenario::schema::Scenario;

use crate::action::Action;

/// Why there is no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The scenario has these things, which this mode lacks.
    Unsupported(Vec<String>),
    /// The JVM has not started or has ended. The run is given if it has taken a step.
    Jvm(Failure, Option<Box<FailedRun>>),
    /// The JVM has sent this event, which is not understood.
    Garbled(String),
    /// The same orders have had other effects than in an earlier run.
    NotDeterministic,
    /// The user has interrupted the command.
    Stopped,
}

/// The end of a JVM.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub kind: FailureKind,
    pub reason: String,
    /// Where Kafka's code was. For a loop, they differ from run to run.
    pub frames: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// The harness does not fit this Kafka.
    Misfit,
    /// Kafka's code has thrown what nothing handles, such as a `StackOverflowError`.
    Crash,
    /// A step has passed its deadline.
    NoResponse,
    /// It has not started, or something else has ended it.
    Ended,
}

/// A run whose last step has no response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedRun {
    pub scenario: Scenario,
    pub fixes: BTreeSet<String>,
    pub actions: Vec<Action>,
}

impl Failure {
    /// Returns true if the step itself may be the cause.
    pub fn is_of_step(&self) -> bool {
        matches!(self.kind, FailureKind::Crash | FailureKind::NoResponse)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unsupported(parts) => write!(f, "real Kafka classes cannot run with {}", parts.join(", ")),
            Self::Jvm(failure, _) => match failure.kind {
 FailureKind::Misfit => write!(f, "this Kafka does not run in the simulator: {}", failure.reason),
 FailureKind::Crash => write!(f, "Kafka's code has thrown {}", failure.reason),
 FailureKind::NoResponse | FailureKind::Ended => f.write_str(&failure.reason),
},
            Self::Stopped => f.write_str("it was interrupted"),
            Self::Garbled(event) => write!(f, "the JVM has sent an event that is not understood: {event}"),
            Self::NotDeterministic => f.write_str(
                "real Kafka classes have done something else than in an earlier run with the same steps, so they depend on a \
                 clock, a random number or an order that the simulator does not control",
            ),
        }
    }
}

impl std::error::Error for Error {}
