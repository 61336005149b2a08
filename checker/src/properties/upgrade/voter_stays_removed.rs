//! A voter that an operator has removed does not add itself again.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::metadata::UpgradeFact;
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use crate::properties::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "voter-stays-removed",
    claim: "A voter that an operator has removed does not add itself again.",
    formula: "v was removed ⇒ □(v ∈ voters ⇒ an operator has added v ∨ v has a new disk)",
    assumptions: "with controller.quorum.auto.join.enable, the controller is stopped before its removal, and never \
        starts again",
    source: "KIP-853, KAFKA-19850; KafkaRaftClient.pollFollowerAsObserver",
    korean: "운영자가 제거한 투표자는 스스로 다시 투표자가 되지 않는다.",
};

/// Checks each fact.
pub(crate) fn check(_config: &Config, _before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    match fact {
        Fact::Upgrade(UpgradeFact::Joined {
            controller,
            was_removed: true,
        }) => {
            let reason = format!("controller {controller} was removed from the voters, and has added itself again");
            Err(Failure::new(format!("controller {controller}"), reason))
        }
        _ => Ok(()),
    }
}
