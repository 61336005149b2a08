//! The outcomes of a run with a clock.

use sim_cluster::losses::State;
use sim_cluster::play::Played;

use super::{Cause, Harm, Outcome};
use crate::catalogue::Catalogue;

/// Returns what has happened to the records in a run of a script.
pub fn outcomes(played: &Played, _catalogue: Catalogue) -> Vec<Outcome> {
    let mut outcomes = Vec::new();
    for loss in played.losses.iter().filter(|loss| loss.state == State::Gone) {
        let cause = match loss.promised {
            true => Cause::New,
            false => Cause::allowed("these settings", &loss.reason),
        };
        outcomes.push(Outcome::new(
            "no-acked-loss",
            &loss.records[0].value,
            &loss.sentences()[0],
            cause,
        ));
    }
    for ((_, violation), reason) in played.violations.iter().zip(&played.reasons) {
        if Harm::of(violation.property) != Harm::Lost || outcomes.is_empty() {
            outcomes.push(Outcome::new(
                violation.property,
                &violation.failure.about,
                reason,
                Cause::New,
            ));
        }
    }
    outcomes
}
