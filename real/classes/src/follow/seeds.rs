//! Turns the ways to rare states of the model into beginnings for a search of Kafka's classes.

use checker::explore::Plan;

use super::{Purpose, follow};
use crate::Error;
use crate::action::Action;
use crate::harness::Harness;
use crate::setup::Setup;

/// The length of the model's exploration. It takes some tenths of a second.
const EVENTS: u64 = 100_000;

/// Explores the model in the same scenario, and returns the steps with which Kafka's classes follow it to at most `count` rare states.
///
/// # Errors
/// If the JVM fails.
pub fn ways_to_rare_states(
    setup: &Setup,
    harness: &mut Harness,
    seed: u64,
    count: usize,
) -> Result<Vec<Vec<Action>>, Error> {
    if count == 0 || !setup.lacking_in_lock_step().is_empty() {
        return Ok(Vec::new());
    }
    // Without properties, a violation of the model does not end its exploration.
    let plan = Plan {
        properties: &[],
        step_properties: &[],
        liveness: &[],
        ..setup.built().plan()
    };
    let settled = setup.built().initial();
    let ways = sim_explorer::ways_to_rare_states(&plan, seed, EVENTS, count);
    let followed = ways.iter().map(|decisions| {
        let actions = follow((&settled, decisions), (setup, harness), Purpose::Replay)?.actions;
        Ok(actions.into_iter().filter_map(Action::offered_by_search).collect())
    });
    followed.collect()
}
