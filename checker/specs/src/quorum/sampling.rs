//! Random runs of a quorum: the number of runs in which a property fails, and after how many steps.

use std::ops::{ControlFlow, Range};

use checker::sample::strategy::{QuorumSwarm, Uniform};
use checker::sample::{WorldRun, sample};
use models::consensus::net::Quorum;
use sim_core::{Instance, Sampler, World};
use sim_search::interned::Shareable;

use super::checks::Judged;

/// Strategy that draws the next action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Draw {
    /// All enabled actions are equally likely.
    Uniform,
    /// Each run prefers some kinds of actions to others.
    Swarm,
}

/// Result of many runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sampled {
    /// Number of runs.
    pub runs: u64,
    /// Number of runs in which the property failed.
    pub found: u64,
    /// Median number of steps to the failure; the lower one of two.
    pub steps_median: Option<usize>,
}

/// Maximum number of steps in a run.
const STEPS_MAX: usize = 400;

/// Runs these seeds. Properties of quiescent states are not checked.
pub(crate) fn sample_quorum<M: Shareable + Quorum>(
    start: &World<'_, M>,
    judged: &Judged<M>,
    draw: Draw,
    seeds: Range<u64>,
) -> Sampled {
    let runs = seeds.end.saturating_sub(seeds.start);
    let steps = seeds.filter_map(|seed| match draw {
        Draw::Uniform => steps_to_failure(start, judged, Uniform, seed),
        Draw::Swarm => steps_to_failure(start, judged, QuorumSwarm::new(seed), seed),
    });
    let mut steps: Vec<usize> = steps.collect();
    steps.sort_unstable();
    Sampled {
        runs,
        found: steps.len() as u64,
        steps_median: steps.get(steps.len().saturating_sub(1) / 2).copied(),
    }
}

/// Runs one seed and returns the number of steps to the first failure, if there is one.
fn steps_to_failure<M: Shareable + Quorum>(
    start: &World<'_, M>,
    judged: &Judged<M>,
    sampler: impl Sampler<M>,
    seed: u64,
) -> Option<usize> {
    let properties = judged.properties.iter();
    let instances: Vec<Instance<M>> = properties
        .flat_map(|property| (property.instances)(start.config()))
        .collect();
    let mut world = start.clone();
    let mut run = WorldRun::new(&mut world, sampler, seed, judged.steps.clone());
    let mut steps = 0;
    sample(&mut run, STEPS_MAX, |run, _| {
        steps += 1;
        let fails = |instance: &Instance<M>| {
            let values: Vec<&M::Value> = instance.slots.iter().map(|slot| run.world.get(*slot)).collect();
            (instance.check)(run.world.config(), &values).is_err()
        };
        if run.scratch.failures.is_empty() && !instances.iter().any(fails) {
            return ControlFlow::Continue(());
        }
        ControlFlow::Break(steps)
    })
}
