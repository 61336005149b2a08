//! Decides whether a trace reproduces: whether today's model can take its actions, and its claim comes true.

use checker::watch::Violation;
use models::World;
use serde::Serialize;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::{Divergence, Replay, TraceFile, Violated};
use crate::build::ClusterSetup;

/// The three results of a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reproduction {
    /// The steps, the claim and the digests agree.
    Same,
    /// The steps and the claim agree, but a step has other effects.
    StillReproduces,
    /// A step is impossible or has other choices, or the claim fails.
    NoLongerReproduces,
}

/// How far this build agrees with a trace.
#[derive(Clone, Debug, Default)]
pub struct Reach {
    /// Number of steps from the start that today's model can take.
    pub possible: usize,
    /// The first of these steps whose effects differ from the recorded ones.
    pub details: Option<Box<Divergence>>,
    /// Why the trace no longer reproduces. `None` if it does.
    pub parting: Option<Parting>,
    /// The claimed violation, if it occurs. It has today's step, object and reason if the run has changed.
    pub violated: Option<Violated>,
    /// Whether only the clients of a play show that violation, and the steps alone do not.
    pub is_about_clients: bool,
}

/// The reason why a trace no longer reproduces.
#[derive(Clone, Debug)]
pub enum Parting {
    /// A step is impossible or has other choices.
    Step(Box<Divergence>),
    /// All steps are possible, but the recorded violation does not occur.
    Verdict {
        /// The recorded violation.
        recorded: Violated,
        /// The violation that occurs instead.
        now: Option<Violated>,
    },
    /// All steps are possible, and this violation occurs, but the trace claims that nothing is violated.
    Unclaimed(Violated),
}

impl Reach {
    pub fn result(&self) -> Reproduction {
        match (&self.parting, &self.details) {
            (Some(_), _) => Reproduction::NoLongerReproduces,
            (None, Some(_)) => Reproduction::StillReproduces,
            (None, None) => Reproduction::Same,
        }
    }

    /// Returns the number of steps to show as today's run. If the trace no longer reproduces, the steps from the first
    /// difference on are shown as they were recorded.
    pub fn steps(&self) -> usize {
        match (&self.parting, &self.details) {
            (Some(_), Some(details)) => details.step - 1,
            (None, _) | (_, None) => self.possible,
        }
    }

    /// Returns the line for a trace that still reproduces, such as `recorded by sim 0.5.0; details differ from step 8 on`.
    pub fn note(&self) -> Option<String> {
        if self.parting.is_some() {
            return None;
        }
        let Divergence { step, by, .. } = self.details.as_deref()?;
        Some(format!(
            "recorded by sim {}; details differ from step {step} on",
            by.build
        ))
    }

    /// Returns the error for a trace that no longer reproduces, with exit code 5.
    pub fn problem(&self) -> Option<Diagnostic> {
        let mut problem = self.parting.as_ref()?.diagnostic();
        if let Some(details) = &self.details {
            problem = problem.detail(format!("details differ from step {} on", details.step));
        }
        Some(problem)
    }
}

impl Parting {
    /// Returns the step concerned, the recorded behaviour there, and the current one.
    pub fn difference(&self) -> (usize, String, String) {
        let violates = |now: &Violated| format!("step {} violates {} of {}", now.step, now.property, now.about);
        match self {
            Self::Step(divergence) => (divergence.step, divergence.recorded.clone(), divergence.now.to_string()),
            Self::Verdict { recorded, now } => (
                recorded.step,
                format!("{} of {}", recorded.property, recorded.about),
                now.as_ref().map_or("nothing is violated".to_owned(), violates),
            ),
            Self::Unclaimed(now) => (now.step, "no violation".to_owned(), violates(now)),
        }
    }

    fn diagnostic(&self) -> Diagnostic {
        let (step, recorded, now) = self.difference();
        let problem = match self {
            Self::Step(divergence) => return divergence.diagnostic(),
            Self::Verdict { recorded, .. } => {
                format!("step {step} no longer violates {} on this build", recorded.property)
            }
            Self::Unclaimed(now) => {
                format!(
                    "step {step} violates {}, but the trace claims no violation",
                    now.property
                )
            }
        };
        Diagnostic::error(Kind::Replay, problem)
            .detail(format!("recorded  {recorded}"))
            .detail(format!("now       {now}"))
    }
}

impl TraceFile {
    /// Replays the trace, and compares the run with its claim and its digests.
    ///
    /// `of_play` has the violations of the play that takes the same steps, because the steps alone do not show those of
    /// groups and transactions. `sim_cluster::play::reproduce` provides them.
    pub fn reach(&self, built: &ClusterSetup, of_play: &[(usize, Violation)]) -> Reach {
        let mut replay = Replay::new(self, built);
        let replayed = replay.finish();
        let mut reach = Reach {
            possible: replay.done(),
            details: replay.into_details(),
            ..Reach::default()
        };
        let replayed = match replayed {
            Ok(replayed) => replayed,
            Err(divergence) => {
                reach.parting = Some(Parting::Step(divergence));
                return reach;
            }
        };

        let now = replayed.violation.map(|(step, now)| Violated::of(step, &now));
        let Some(recorded) = &self.header.violated else {
            // The play goes on after the last step, and the trace claims nothing about that time.
            let of_clients = of_play.iter().find(|(step, _)| *step < self.steps.len());
            let of_clients = of_clients.map(|(step, now)| Violated::of(*step, now));
            reach.parting = now.or(of_clients).map(Parting::Unclaimed);
            return reach;
        };

        let mut end = World::new(&built.config);
        end.set_values(replayed.values);
        if let Some((step, violation)) = replayed.claimed {
            let today = Violated::of(step, &violation);
            let has_changed = reach.details.is_some() || (today.step, &today.about) != (recorded.step, &recorded.about);
            reach.violated = Some(if has_changed { today } else { recorded.clone() });
        } else if recorded.is_met_at_end(built, &end) {
            reach.violated = Some(recorded.clone());
        } else if recorded.is_met_in_play(of_play) {
            reach.violated = Some(recorded.clone());
            reach.is_about_clients = true;
        } else {
            let recorded = recorded.clone();
            reach.parting = Some(Parting::Verdict { recorded, now });
        }
        reach
    }

    /// Returns the same actions as this build records them, with today's digests and today's violation. Returns `None`
    /// if a step is impossible or the recorded violation does not occur, because then only a search can find a new trace.
    pub fn renewed(&self, built: &ClusterSetup, reach: &Reach) -> Option<Self> {
        let violated = match &reach.parting {
            None => reach.violated.clone(),
            Some(Parting::Unclaimed(now)) => Some(now.clone()),
            Some(Parting::Step(_) | Parting::Verdict { .. }) => return None,
        };
        Some(self.recorded_again(built, violated))
    }

    /// Returns the first violation that this build sees in the steps, whatever the header says.
    pub fn violation_on_replay(&self, built: &ClusterSetup) -> Option<Violated> {
        let (step, violation) = Replay::new(self, built).finish().ok()?.violation?;
        Some(Violated::of(step, &violation))
    }
}

impl Violated {
    /// Whether the recorded property is a liveness property, and fails for the same object in the last state.
    fn is_met_at_end(&self, built: &ClusterSetup, end: &World<'_>) -> bool {
        let property = built.liveness.iter().find(|property| property.name == self.property);
        let failure = property.and_then(|property| (property.check)(end).err());
        failure.is_some_and(|failure| failure.about == self.about)
    }

    fn is_met_in_play(&self, of_play: &[(usize, Violation)]) -> bool {
        of_play
            .iter()
            .any(|(step, now)| *step == self.step && now.property == self.property && now.failure.about == self.about)
    }
}
