//! A leader acknowledges acks=all only while its ISR has min.insync.replicas members, including itself.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{Listed, Node};
use sim_core::Failure;

use super::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "acks-respect-min-isr",
    claim: "A leader acknowledges acks=all only while its ISR has min.insync.replicas members, including itself.",
    formula: "b answers acks=-1 with success ⇒ |counted(b)| ≥ minIsr ∧ b ∈ counted(b)",
    assumptions: "min.insync.replicas and the ISR are those that the leader has at that moment; members that it has \
                  proposed count, because the high watermark waited for them (KIP-497)",
    source: "KIP-497; Partition.appendRecordsToLeader, DelayedProduce",
    korean: "리더는 자신을 포함한 ISR 구성원이 min.insync.replicas 이상일 때만 acks=all 쓰기에 성공으로 응답한다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, _before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let (
        Node::Broker(leader),
        Fact::Promised {
            partition,
            isr,
            min_isr,
        },
    ) = (node, fact)
    else {
        return Ok(());
    };
    if isr.len() >= usize::from(*min_isr) && isr.contains(&leader) {
        return Ok(());
    }
    let reason = format!(
        "broker {leader} acknowledged under acks=all with the ISR {}, but min.insync.replicas is {min_isr}",
        Listed(isr)
    );
    Err(Failure::new(partition.to_string(), reason))
}
