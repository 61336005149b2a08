//! Removes the steps of a run that its effect does not need.

use checker::shrink::{Experiment, LenientReplay, is_fault, shrink_keeping_faults};
use checker::watch::{Violation, Watch};
use models::Kafka;
use models::config::Config;
use models::state::slots::Value;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;

/// The maximum number of replays, including that of the whole run. The first ones remove most steps.
const REPLAYS_MAX: u64 = 600;

/// The effect that a smaller run must keep.
pub(super) enum Effect<'e> {
    /// A property is violated.
    Violation(&'e Violation),
    /// The last state has a problem.
    State(&'e dyn Fn(&[Value]) -> bool),
}

/// A run that has the effect.
#[derive(Clone)]
pub(super) struct Counterexample {
    pub(super) decisions: Vec<Decision<Kafka>>,
    /// The violation by the last step.
    pub(super) violation: Option<Violation>,
}

/// Removes steps, but no faults, because the answer lists them. Returns `None` if the run does not show the effect.
pub(super) fn shrink(
    setup: &ClusterSetup,
    decisions: &[Decision<Kafka>],
    effect: Effect<'_>,
) -> Option<Counterexample> {
    let world = setup.initial();
    let experiment = EffectExperiment {
        config: &setup.config,
        watch: setup.watch(&world),
        initial: world.into_values(),
        effect,
    };
    let whole_run = experiment.replay(decisions)?;
    Some(shrink_keeping_faults(&experiment, whole_run, REPLAYS_MAX - 1))
}

/// Replays parts of a run, and checks whether they still have its effect.
struct EffectExperiment<'e> {
    config: &'e Config,
    watch: Watch,
    initial: Vec<Value>,
    effect: Effect<'e>,
}

impl EffectExperiment<'_> {
    /// Replays these decisions, and skips those that no longer fit. Returns the others if they have the effect.
    fn replay(&self, decisions: &[Decision<Kafka>]) -> Option<Counterexample> {
        let mut replay = LenientReplay::new(self.config, &self.initial, &self.watch);
        for decision in decisions {
            if !replay.apply(decision) {
                // Without this fault, the trace would not show the faults that the answer lists.
                if is_fault(decision) {
                    return None;
                }
                continue;
            }
            if let Effect::Violation(wanted) = self.effect
                && let Some(violation) = replay.violation().filter(|violation| violation.is_like(wanted))
            {
                return Some(Counterexample {
                    decisions: replay.applied,
                    violation: Some(violation),
                });
            }
        }
        match self.effect {
            Effect::Violation(_) => None,
            Effect::State(has_problem) => has_problem(replay.world.values()).then_some(Counterexample {
                decisions: replay.applied,
                violation: None,
            }),
        }
    }
}

impl Experiment for EffectExperiment<'_> {
    type Input = Decision<Kafka>;
    type Failing = Counterexample;

    fn inputs(run: &Counterexample) -> &[Decision<Kafka>] {
        &run.decisions
    }

    fn attempt(&self, decisions: &[Decision<Kafka>], _: &Counterexample) -> Option<Counterexample> {
        self.replay(decisions)
    }

    fn is_fault(decision: &Decision<Kafka>) -> bool {
        is_fault(decision)
    }
}
