//! Runs all judges.

mod attempts;
mod causes;
mod confirmations;
mod consumers;
mod context;
mod explained;
mod flows;
mod outputs;
mod processing;
mod producers;
mod progress;
#[cfg(test)]
mod tests;
mod timeline;

use sim_core::words::prose_list;

use crate::judge::evidence::{Claims, Evidence, TrialClaims};
use crate::judge::history::Action;
use crate::judge::verdict::Verdict;
use attempts::attempts;
use explained::Explained;

/// Returns the findings of all judges.
pub fn judge(evidence: &Evidence<'_>, claims: &Claims) -> Verdict {
    judge_trial(evidence, claims, &TrialClaims::default())
}

/// Like [`judge`], with the further claims of `sim test`.
pub(crate) fn judge_trial(evidence: &Evidence<'_>, claims: &Claims, of_trial: &TrialClaims) -> Verdict {
    let (mut verdict, mut explained) = (Verdict::default(), Explained::default());
    verdict.shows_values = claims.shows_values;
    let attempts = attempts(evidence.history);
    verdict.written = attempts.values().map(|attempt| attempt.write.records.len()).sum();
    for event in evidence.history {
        if let Action::Read(delivery) = &event.action {
            verdict.read += usize::try_from(delivery.until - delivery.from).unwrap_or(0);
        }
    }
    let (groups, observed) = (progress::progress(evidence.history), &of_trial.observed);
    producers::lost(evidence, observed, &attempts, &mut explained, &mut verdict);
    consumers::read_then_truncated(evidence, &attempts, &explained, &mut verdict);
    // The other judges would take each missing event for a mistake.
    if evidence.is_history_cut {
        let doubt = "the history of the clients has reached its limit, so only the losses before that are judged";
        verdict.doubts.push(doubt.to_owned());
        return verdict;
    }
    producers::retries(evidence, claims, &attempts, &mut explained, &mut verdict);
    producers::stalled(evidence, claims, &attempts, &mut verdict);
    consumers::skipped(evidence, observed, &groups, &mut explained, &mut verdict);
    consumers::stalled(evidence, claims, &groups, &mut verdict);
    let context = context::Context {
        evidence,
        observed,
        attempts: &attempts,
        groups: &groups,
        explained: &explained,
        ignores_aborted: of_trial.ignores_aborted,
    };
    for flow in &claims.flows {
        flows::flow(&context, flow, &mut verdict);
    }
    if let Some(processed) = &of_trial.processed {
        flows::processed(&context, processed, &mut verdict);
    }
    if let Some(confirmed) = &claims.confirmed {
        confirmations::confirmed(&context, confirmed, &mut verdict);
    }
    if !evidence.offline.is_empty() {
        let names = prose_list(&evidence.offline, "and");
        verdict
            .notes
            .push(format!("not judged, for lack of a leader at the end: {names}"));
    }
    verdict
}
