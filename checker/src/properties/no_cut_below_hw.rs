//! A follower truncates committed records below its high watermark only if its leader's log is shorter.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::{Fact, Stored};
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;
use super::shared::ledger;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-cut-below-hw",
    claim: "A follower truncates committed records below its high watermark only if its leader's log is shorter.",
    formula: "Truncated(b, to) ⇒ ∀ (o, r) ∈ Committed \\ Declared, o ≥ to: \
              o ≥ min(hw(b), end(leader)), where hw(b) includes the value that b saved, and end(leader) is the one in its response",
    assumptions: "the record has no excuse (docs/excuses.md); also holds if followers truncate to the high \
                  watermark, which removes committed records above it (KIP-101)",
    source: "KAFKA-1647, KAFKA-7897; ReplicaFetcherThread.truncate warns of it",
    korean: "팔로워는 리더의 로그가 더 짧을 때만 자신의 하이워터마크보다 낮은 커밋된 레코드를 잘라 낸다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Truncated {
        partition,
        to,
        covered,
        records,
    } = fact
    else {
        return Ok(());
    };
    let is_promised = |stored: &&Stored| {
        let is_committed = ledger(before).promises(*partition).committed_at(stored.offset) == Some(stored);
        stored.offset < *covered && is_committed && !ledger(before).loss_is_declared(*partition, stored.offset)
    };
    match records.iter().find(is_promised) {
        Some(Stored { offset, record, .. }) => {
            let reason = format!(
                "{record} was committed at offset {offset}, below the high watermark {covered} of {node}, which cuts \
                 its log to {to}"
            );
            Err(Failure::new(record.to_string(), reason))
        }
        None => Ok(()),
    }
}
