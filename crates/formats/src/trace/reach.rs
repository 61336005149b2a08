//! Replays a trace as far as it fits this build, and reports the first difference.

use models::World;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::{Divergence, Replay, Replayed, TraceFile, Violated};
use crate::build::ClusterSetup;

/// Result of a replay that stops at the first difference.
#[derive(Clone, Debug)]
pub struct Reach {
    /// Number of steps from the start that have the recorded effects.
    pub steps: usize,
    /// The first difference. `None` if the whole trace fits.
    pub parting: Option<Parting>,
}

/// The first difference between a trace and this build.
#[derive(Clone, Debug)]
pub enum Parting {
    /// A step that no longer fits.
    Step(Box<Divergence>),
    /// All steps fit, but the recorded violation does not occur.
    Verdict {
        /// The recorded violation.
        recorded: Violated,
        /// The violation that occurs instead: its step, the property and the object concerned.
        now: Option<(usize, String)>,
    },
}

impl Parting {
    /// Returns the step concerned, the recorded behaviour there, and the current one.
    pub fn difference(&self) -> (usize, String, String) {
        match self {
            Self::Step(divergence) => (divergence.step, divergence.recorded.clone(), divergence.now.to_string()),
            Self::Verdict { recorded, now } => {
                let now = match now {
                    Some((step, violated)) => format!("step {step} violates {violated}"),
                    None => "nothing is violated".to_owned(),
                };
                (
                    recorded.step,
                    format!("{} of {}", recorded.property, recorded.about),
                    now,
                )
            }
        }
    }

    /// Returns the error that commands print, with exit code 5.
    pub fn diagnostic(&self) -> Diagnostic {
        let violated = match self {
            Self::Step(divergence) => return divergence.diagnostic(),
            Self::Verdict { recorded, .. } => recorded,
        };
        let (step, recorded, now) = self.difference();
        let problem = format!("step {step} no longer violates {} on this build", violated.property);
        Diagnostic::error(Kind::Replay, problem)
            .detail(format!("recorded  {recorded}"))
            .detail(format!("now       {now}"))
    }
}

impl TraceFile {
    /// Replays the trace as far as it fits this build.
    pub fn reach(&self, built: &ClusterSetup) -> Reach {
        let replayed = match Replay::new(self, built).finish() {
            Ok(replayed) => replayed,
            Err(divergence) => {
                return Reach {
                    steps: divergence.step - 1,
                    parting: Some(Parting::Step(divergence)),
                };
            }
        };
        let lost = self.header.violated.as_ref();
        let lost =
            lost.filter(|recorded| !replayed.confirms(recorded) && !confirmed_at_end(built, recorded, &replayed));
        let violation = replayed.violation.as_ref();
        let now = violation.map(|(step, now)| (*step, format!("{} of {}", now.property, now.failure.about)));
        Reach {
            steps: self.steps.len(),
            parting: lost.map(|recorded| Parting::Verdict {
                recorded: recorded.clone(),
                now,
            }),
        }
    }

    /// Returns the first violation of a safety property that this build sees in the steps, whatever the header says.
    pub fn violation_on_replay(&self, built: &ClusterSetup) -> Option<Violated> {
        let (step, violation) = Replay::new(self, built).finish().ok()?.violation?;
        Some(Violated {
            property: violation.property.to_owned(),
            about: violation.failure.about,
            step,
            reason: violation.failure.reason,
        })
    }
}

/// Whether the recorded violation of a liveness property occurs at the end.
fn confirmed_at_end(built: &ClusterSetup, recorded: &Violated, replayed: &Replayed) -> bool {
    let mut world = World::new(&built.config);
    world.set_values(replayed.values.clone());
    let again = recorded.in_the_end(built, &world);
    again.is_some_and(|violation| violation.failure.about == recorded.about)
}
