//! The harms at the end of a run without a clock that the settings allow, so that no checked property reports them.

use checker::explore::Found;
use checker::quiescence::is_at_rest;
use checker::watch::{Violation, Watch};
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::answer::{Cause, Outcome};
use crate::diagnosis::case::Case;

/// A search checks these properties only if they are named. The loss of an acknowledged record is found in the ledger instead.
const PROPERTIES: [&str; 4] = ["no-sent-loss", "no-duplicate", "order-per-key", "no-read-loss"];

/// Returns those of the world that these steps have reached.
pub(super) fn harms(scenario: &Scenario, decisions: &[Decision<Kafka>], world: &World<'_>) -> Vec<Outcome> {
    let outcome = |name: &str| {
        let entry = checker::properties::find(name)?;
        let violation = match entry.end {
            // Until the cluster is quiescent, a record that no leader has can still be in flight.
            Some(end) if is_at_rest(world) => Violation {
                property: end.name,
                failure: (end.check)(world).err()?,
            },
            _ => Watch::new(world, entry.states.as_slice(), &[]).of(world)?,
        };
        let failure = violation.failure.clone();
        let cause = Cause::of_settings(&Case {
            scenario: scenario.clone(),
            found: Found {
                decisions: decisions.to_vec(),
                violation,
            },
        })?;
        Some(Outcome::new(name, &failure.about, &failure.reason, cause))
    };
    PROPERTIES.into_iter().filter_map(outcome).collect()
}
