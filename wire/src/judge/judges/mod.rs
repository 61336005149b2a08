//! Runs all judges.

mod attempts;
mod consumers;
mod flows;
mod producers;
#[cfg(test)]
mod tests;

use sim_core::words::prose_list;

use crate::judge::evidence::{Claims, Evidence};
use crate::judge::history::Action;
use crate::judge::verdict::Verdict;
use attempts::attempts;

/// Returns the findings of all judges.
pub fn judge(evidence: &Evidence<'_>, claims: &Claims) -> Verdict {
    let mut verdict = Verdict::default();
    let attempts = attempts(evidence.history);
    verdict.written = attempts.values().map(|attempt| attempt.write.records.len()).sum();
    for event in evidence.history {
        if let Action::Read(delivery) = &event.action {
            verdict.read += usize::try_from(delivery.until - delivery.from).unwrap_or(0);
        }
    }
    let groups = consumers::progress(evidence.history);
    producers::lost(evidence, &attempts, &mut verdict);
    consumers::read_then_truncated(evidence, &attempts, &mut verdict);
    // The other judges would take each missing event for a mistake.
    if evidence.is_history_cut {
        let doubt = "the history of the clients has reached its limit, so only the losses before that are judged";
        verdict.doubts.push(doubt.to_owned());
        return verdict;
    }
    producers::retries(evidence, claims, &attempts, &mut verdict);
    producers::stalled(evidence, claims, &attempts, &mut verdict);
    consumers::skipped(evidence, &groups, &mut verdict);
    consumers::stalled(evidence, claims, &groups, &mut verdict);
    for flow in &claims.flows {
        flows::processing(evidence, flow, &groups, &mut verdict);
    }
    if let Some(confirmed) = &claims.confirmed {
        flows::confirmed(evidence, confirmed, &mut verdict);
    }
    if !evidence.offline.is_empty() {
        let names = prose_list(&evidence.offline, "and");
        verdict
            .notes
            .push(format!("not judged, for lack of a leader at the end: {names}"));
    }
    verdict
}
