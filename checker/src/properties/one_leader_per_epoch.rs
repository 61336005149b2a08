//! In each leader epoch, only the broker that the controller elected leads the partition.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;
use super::shared::ledger;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "one-leader-per-epoch",
    claim: "In each leader epoch, only the broker that the controller elected leads the partition.",
    formula: "b begins to lead in e ⇒ (∀ b': b' led in e ⇒ b' = b) ∧ (C.le = e ⇒ C.leader = b)",
    assumptions: "none; brokers that still lead in older epochs are harmless",
    source: "KIP-101 (leader epochs); PartitionChangeBuilder",
    korean: "한 리더 에포크에서 같은 파티션을 이끄는 브로커는 컨트롤러가 정한 하나뿐이다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let (Node::Broker(broker), Fact::Led { partition, epoch, .. }) = (node, fact) else {
        return Ok(());
    };
    if ledger(before).is_outdated(fact) {
        return Ok(());
    }
    let promises = ledger(before).promises(*partition);
    let fails = |but: String| {
        Err(Failure::new(
            partition.to_string(),
            format!("broker {broker} leads in {epoch}, but {but}"),
        ))
    };
    if let Some((led, other)) = promises.led
        && led == *epoch
        && other != broker
    {
        return fails(format!("broker {other} has led in it"));
    }
    match promises.decided {
        Some((current, Some(other))) if current == *epoch && other != broker => {
            fails(format!("the controller elected broker {other}"))
        }
        Some((current, None)) if current == *epoch => fails("the controller elected no leader".into()),
        Some(_) | None => Ok(()),
    }
}
