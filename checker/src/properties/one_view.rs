//! Within one leader epoch, the end that a consumer sees never decreases, whichever replica it reads from.
//! Kafka does not guarantee it. It is checked only if a scenario names it, to show the cost of reading from followers.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "one-view",
    claim: "Within one leader epoch, the end that a consumer sees never decreases, whichever replica it reads from.",
    formula: "c sees the end o in epoch e, and then o' in e ⇒ o' ≥ o",
    assumptions: "Kafka does not guarantee it: a follower receives the high watermark with its next fetch, and serves \
                  reads up to the one that it has (KIP-392); no record is skipped or lost; checked only if it is \
                  named",
    source: "KIP-392; Partition.fetchRecords",
    korean: "한 리더 에포크 안에서 컨슈머에게 보이는 끝은 어느 복제본에서 읽든 뒤로 가지 않는다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, _before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    match fact {
        Fact::Delivered {
            partition,
            from,
            end,
            shown,
            ..
        } if end < shown => {
            let reason = format!("{node} saw the end {shown} before, and now {end} at broker {from}");
            Err(Failure::new(partition.to_string(), reason))
        }
        _ => Ok(()),
    }
}
