//! Traces of a search that takes steps at once. They contain all these steps, and most violations need only a few of them.

use models::config::Config;
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::Scratch;
use sim_core::trace::{Decision, perform};

use crate::explore::Found;
use crate::shrink::Shrinker;
use crate::watch::Watch;

/// Returns the first violation on this trace with the decisions that it needs. `tries_max` limits the number of replays. `None` if the
/// trace does not replay, or violates nothing.
pub fn shortened(config: &Config, watch: &Watch, trace: &[Decision<Kafka>], tries_max: u64) -> Option<Found> {
    let found = first_violation(settled(config), watch, trace)?;
    let initial = settled(config).into_values();
    Some(Shrinker::new(config, initial, watch, tries_max).shrink(&found).found)
}

fn first_violation(mut world: World<'_>, watch: &Watch, trace: &[Decision<Kafka>]) -> Option<Found> {
    if let Some(violation) = watch.of(&world) {
        let decisions = Vec::new();
        return Some(Found { violation, decisions });
    }
    let mut scratch = Scratch::watching(watch.step_properties.clone());
    for (at, decision) in trace.iter().enumerate() {
        perform(&mut world, decision, &mut scratch).ok()?;
        if let Some(violation) = watch.after(&world, &scratch) {
            let decisions = trace[..=at].to_vec();
            return Some(Found { violation, decisions });
        }
    }
    let violation = watch.in_the_end(&world)?;
    let decisions = trace.to_vec();
    Some(Found { violation, decisions })
}
