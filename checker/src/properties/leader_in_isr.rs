//! A cleanly elected leader was in the ISR or the ELR before, and every leader is in one of them afterwards.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::Choice;
use models::terms::ids::{Listed, Node};
use sim_core::Failure;

use super::About;
use super::shared::ledger;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "leader-in-isr",
    claim: "A cleanly elected leader was in the ISR or the ELR before, and every leader is in one of them afterwards.",
    formula: "C.leader' ≠ none ⇒ C.leader' ∈ C.isr' ∪ C.elr' ∧ \
              (C.leader' = C.leader ∨ unclean' ∨ C.leader' ∈ C.isr ∪ C.elr ∪ admitted')",
    assumptions: "the first decision about a partition has no previous ISR; proposals come from leaders that may lead \
                  (KIP-841); a replica may lead at once if the proposal that adds it completes a reassignment",
    source: "KIP-841, KIP-966; PartitionChangeBuilder",
    korean: "언클린 선출이 아니라면 리더는 선출 전에 ISR이나 ELR의 구성원이었고, 모든 리더는 선출 후에 둘 중 하나의 구성원이다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Decided {
        partition,
        leader: Some(leader),
        epoch,
        electable,
        admitted,
        choice,
        ..
    } = fact
    else {
        return Ok(());
    };
    let outside = |when: &str, set: &[_]| {
        let reason = format!(
            "broker {leader} leads in {epoch}, but {when} only {} could be elected",
            Listed(set)
        );
        Err(Failure::new(partition.to_string(), reason))
    };
    if !electable.contains(leader) {
        return outside("then", electable);
    }
    let promises = ledger(before).promises(*partition);
    match (promises.decided, choice) {
        (None, _) | (_, Choice::Unclean | Choice::LastKnown | Choice::BestLog) => Ok(()),
        (Some((_, stays)), Choice::Clean) if stays == Some(*leader) => Ok(()),
        (Some(_), Choice::Clean) if promises.electable.contains(leader) || admitted.contains(leader) => Ok(()),
        (Some(_), Choice::Clean) => outside("before", &promises.electable),
    }
}
