//! Repeats a trace under another rule, and takes a short detour where one of its steps has become impossible.
//!
//! A rule often only splits a step in two. A search can miss the violation then, because it is rare, although it is one step away.

use checker::shrink::LenientReplay;
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Scratch};
use sim_formats::build::ClusterSetup;

/// Maximum steps of a detour.
const STEPS_MAX: usize = 2;

/// Returns the decisions that are possible in this cluster, with the deliveries and timers that make further ones possible.
pub(super) fn with_detours(built: &ClusterSetup, decisions: &[Decision<Kafka>]) -> Vec<Decision<Kafka>> {
    let world = settled(&built.config);
    let watch = built.watch(&world);
    let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
    for decision in decisions {
        let detour = (0..=STEPS_MAX).find_map(|steps| detour(&replay.world, &decision.action, steps));
        for step in detour.iter().flatten().chain([decision]) {
            replay.apply(step);
        }
    }
    replay.applied
}

/// Returns so many steps without a fault after which an action is possible.
fn detour(world: &World<'_>, goal: &Action<Kafka>, steps: usize) -> Option<Vec<Decision<Kafka>>> {
    if steps == 0 {
        return world.find(goal).map(|_| Vec::new());
    }
    let mut offers = Vec::new();
    world.enabled(&mut offers);
    offers.retain(|offer| offer.spends.is_none() && matches!(offer.action, Action::Deliver(_) | Action::Fire(..)));
    offers.iter().find_map(|offer| {
        let (mut next, mut scratch) = (world.clone(), Scratch::default());
        next.apply_default(offer, &mut scratch);
        let rest = detour(&next, goal, steps - 1)?;
        Some([vec![Decision::performed(&offer.action, &scratch)], rest].concat())
    })
}
