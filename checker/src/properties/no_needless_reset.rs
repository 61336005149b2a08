//! A broker reports a consumer's position as out of range only if a record that it has read is gone.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{Node, Offset};
use sim_core::Failure;

use super::About;
use super::shared::{ledger, was_made_again};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-needless-reset",
    claim: "A broker reports a consumer's position as out of range only if a record that it has read is gone.",
    formula: "c resets its position o ⇒ ∃ o' < o: o' ∉ dom Committed ∨ o' ∈ Declared",
    assumptions: "no declared loss below the position; after a reset, a consumer reads all \
                  records again or skips some, depending on `auto.offset.reset`",
    source: "KIP-392, KAFKA-14255; FetchCollector.handleInitializeErrors",
    korean: "브로커는 컨슈머가 읽은 레코드가 사라졌을 때만 그 위치가 범위를 벗어났다고 응답한다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::StartedOver {
        partition,
        from,
        position,
    } = fact
    else {
        return Ok(());
    };
    let promises = ledger(before).promises(*partition);
    let stands = |offset| {
        let declared = ledger(before).loss_is_declared(*partition, offset);
        promises.committed_at(offset).is_some() && !declared
    };
    if was_made_again(promises) || !(0..position.0).map(Offset).all(stands) {
        return Ok(());
    }
    let reason = format!(
        "broker {from} reported offset {position} of {node} as out of range, though all records before it are committed"
    );
    Err(Failure::new(partition.to_string(), reason))
}
