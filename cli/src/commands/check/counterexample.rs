//! Shortens and saves the trace of a violation.

use checker::explore::Found;
use checker::reduction;
use models::Kafka;
use models::settle::settled;
use sim_core::trace::Decision;
use sim_diagnosis::case::Case;
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Scenario;

use super::outcome::Counterexample;
use crate::commands::Call;
use crate::exit::CallError;
use crate::traces;

pub fn save(call: &mut Call<'_>, scenario: &Scenario, found: Found, name: &str) -> Result<Counterexample, CallError> {
    let trace = traces::record(scenario, 0, &found)?;
    let folder = call.settings.out().to_owned();
    let path = traces::keep(&trace, &folder, name, call.out);
    let scenario = scenario.clone();
    Ok(Counterexample {
        case: Case { scenario, found },
        path,
    })
}

/// Returns the first violation of a trace without the steps that it does not need.
pub fn shortened(call: &Call<'_>, built: &ClusterSetup, decisions: &[Decision<Kafka>]) -> Found {
    let watch = built.watch(&settled(&built.config));
    let found = reduction::shortened(&built.config, &watch, decisions, call.settings.number("max-tries"));
    found.expect("a search replays its own trace to the violation")
}
