//! The options of an exploration.

use std::ops::ControlFlow;

use models::Kafka;
use models::config::Config;
use sim_core::{Registered, StepProperty};

use crate::properties::{Liveness, REGISTERED, STEP};
use crate::sample::strategy::kind::SamplerKind;

/// Plan of an exploration. [`Plan::new`] fills all fields; change the ones that you need.
#[derive(Clone)]
pub struct Plan<'p> {
    /// The cluster, with its fault budget.
    pub config: &'p Config,
    /// Properties of states.
    pub properties: &'p [Registered<Kafka>],
    pub step_properties: &'p [StepProperty<Kafka>],
    /// Liveness properties. If there are any, each run ends with a phase without new faults.
    pub liveness: &'p [Liveness],
    /// Sampling strategy.
    pub sampler: SamplerKind,
    pub first_seed: u64,
    /// Number of seeds.
    pub runs: u64,
    /// Maximum number of steps in a run.
    pub steps_max: usize,
    /// Number of threads. It affects only the speed.
    pub jobs: usize,
    /// Whether to stop at the first violation.
    pub on_violation: OnViolation,
    /// Shard of the seeds: its index and the number of shards.
    pub shard: (u64, u64),
}

impl<'p> Plan<'p> {
    /// Plans 1,000 runs of up to 1,000 steps on one thread, with the default sampler and the general safety properties. Stops at
    /// the first violation.
    pub fn new(config: &'p Config) -> Self {
        Self {
            config,
            properties: REGISTERED,
            step_properties: STEP,
            liveness: &[],
            sampler: SamplerKind::Swarm,
            first_seed: 0,
            runs: 1_000,
            steps_max: 1_000,
            jobs: 1,
            on_violation: OnViolation::Stop,
            shard: (0, 1),
        }
    }
}

/// Effect of a violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OnViolation {
    /// Higher seeds are skipped.
    Stop,
    /// All seeds are tried.
    KeepGoing,
}

/// Progress callback. It gets the number of tried seeds and of events, and can interrupt the runs.
pub type Watching<'w> = dyn FnMut(u64, u64) -> ControlFlow<()> + Send + 'w;
