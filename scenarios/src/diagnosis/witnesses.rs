//! The witnesses that a search must reach. Without them its verdict is vacuous.

use checker::properties::{self, applies::Need};
use checker::witness::Reached;
use models::config::TimeModel;
use sim_formats::build::{ClusterSetup, meets_need};
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::case::property_names;
use crate::diagnosis::gaps::reached_by_prelude;

/// The witness of an acknowledgement under `acks=all`.
pub(crate) const RECORD_ACKED: &str = "record-acked";

/// Returns the witnesses that the scenario names, and the one that its properties need. Steps before the search may have reached that.
pub fn required_witnesses(scenario: &Scenario, built: &ClusterSetup) -> Vec<String> {
    let mut required = built.witnesses.clone();
    if needs_an_acknowledgement(scenario, built) && !required.iter().any(|name| name == RECORD_ACKED) {
        required.push(RECORD_ACKED.to_owned());
    }
    let earlier = Reached(reached_by_prelude(scenario).unwrap_or(0));
    required.retain(|name| !earlier.has(name));
    required
}

/// Whether a producer waits for `acks=all`, and a checked property is about records.
fn needs_an_acknowledgement(scenario: &Scenario, built: &ClusterSetup) -> bool {
    let entries = property_names(built).into_iter().filter_map(properties::find);
    let mut needs = entries.flat_map(|entry| entry.needs);
    let is_about_records = |need: &Need| {
        matches!(
            need,
            Need::Writes | Need::Answers | Need::AcksAll | Need::Idempotent | Need::Order | Need::Numbering
        )
    };
    meets_need(scenario, TimeModel::Free, Need::AcksAll) && needs.any(is_about_records)
}
