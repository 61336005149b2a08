//! A follower truncates committed records below its high watermark only if its leader's log is shorter.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::{Fact, Stored};
use models::state::ledger::{Commitment, Promises};
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;
use super::shared::{elections_were_clean, ledger};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-cut-below-hw",
    claim: "A follower truncates committed records below its high watermark only if its leader's log is shorter.",
    formula: "unclean = 0 ∧ Truncated(b, to) ⇒ ∀ (o, r) ∈ Committed, lost_by(r) = ∅, o ≥ to: \
              o ≥ min(hw(b), end(leader)), where hw(b) includes the value that b saved, and end(leader) is the one in its response",
    assumptions: "no unclean election; no disk lost the record; also holds if followers truncate to the high \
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
    let promises = ledger(before).promises(*partition);
    let known = |stored: &&Stored| stored.offset < *covered && is_committed(promises, stored);
    match records.iter().find(known) {
        Some(Stored { offset, record, .. }) if elections_were_clean(promises) => {
            let reason = format!(
                "{record} was committed at offset {offset}, below the high watermark {covered} of {node}, which cuts \
                 its log to {to}"
            );
            Err(Failure::new(record.to_string(), reason))
        }
        Some(_) | None => Ok(()),
    }
}

/// Whether this record was committed and no disk has lost it since.
fn is_committed(promises: &Promises, stored: &Stored) -> bool {
    let known = promises.committed.get(&stored.offset);
    let stands = |known: &Commitment| known.stored == *stored && known.copies.lost_by.is_empty();
    stored.offset >= promises.purged && known.is_some_and(stands)
}
