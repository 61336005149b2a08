//! A consumer continues only if the record before its position is still the one that it has read.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{Node, Offset};
use sim_core::Failure;

use super::About;
use super::shared::{is_damaged, ledger, was_made_again};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-silent-skip",
    claim: "A consumer continues only if the record before its position is still the one that it has read.",
    formula: "c reads from o at b ∧ c has read r at o - 1 ⇒ log(b)[o - 1] = r",
    assumptions: "also after an unclean election: records may be lost, but the consumer detects it (KIP-320) and may \
                  start again; exempt are topics that were deleted and created again, because a consumer may keep its \
                  position",
    source: "KIP-320; OffsetFetcher.validateOffsetsAsync",
    korean: "컨슈머는 자신의 위치 바로 앞 레코드가 자신이 읽은 그대로일 때만 이어서 읽는다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    match fact {
        Fact::Skipped {
            partition,
            at,
            known,
            found,
        } if !was_made_again(ledger(before).promises(*partition))
            && !is_damaged(ledger(before), *partition, Offset(at.0.saturating_sub(1)), *known) =>
        {
            let reason = format!("{node} read {known} before offset {at}, and continues after {found}");
            Err(Failure::new(partition.to_string(), reason))
        }
        _ => Ok(()),
    }
}
