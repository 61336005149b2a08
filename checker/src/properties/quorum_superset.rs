//! The current leader commits a record only after counting every broker that can be elected cleanly.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{Listed, Node};
use sim_core::Failure;

use super::About;
use super::shared::ledger;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "quorum-superset",
    claim: "The current leader commits a record only after counting every broker that can be elected cleanly.",
    formula: "b commits ∧ Live(b) ∧ |v(b).isr| ≥ minIsr ⇒ C.isr ∪ C.elr ⊆ counted(b)",
    assumptions: "the leader is the one of the current decision (a replaced one is harmless); its ISR has \
                  min.insync.replicas members; the leader counts the maximal ISR (2.7 and later)",
    source: "KIP-497, KIP-966",
    korean: "현재 리더가 커밋할 때 센 복제본에는 언클린 선출 없이 리더가 될 수 있는 브로커(ISR과 ELR)가 모두 들어 있다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let (
        Node::Broker(leader),
        Fact::Committed {
            partition,
            epoch,
            isr,
            min_isr,
            quorum,
            high_watermark,
            ..
        },
    ) = (node, fact)
    else {
        return Ok(());
    };
    let promises = ledger(before).promises(*partition);
    if ledger(before).is_outdated(fact) || promises.decided != Some((*epoch, Some(leader))) || isr < min_isr {
        return Ok(());
    }
    match promises.electable.iter().find(|id| !quorum.contains(id)) {
        None => Ok(()),
        Some(left_out) => {
            let reason = format!(
                "broker {leader} raised the high watermark to {high_watermark} in {epoch} counting {}, though broker \
                 {left_out} may be elected, too",
                Listed(quorum)
            );
            Err(Failure::new(partition.to_string(), reason))
        }
    }
}
