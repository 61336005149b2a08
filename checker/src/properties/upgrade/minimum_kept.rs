//! A change of a feature level does not lower min.insync.replicas of a topic.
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
    name: "minimum-kept",
    claim: "A change of a feature level does not lower min.insync.replicas of a topic.",
    formula: "a level changes ⇒ ∀ t: minIsr'(t) ≥ minIsr(t)",
    assumptions: "the file of the active controller has at least the min.insync.replicas of the brokers, or the \
        cluster has a dynamic default",
    source: "KIP-966; ConfigurationControlManager.maybeGenerateElrSafetyRecords",
    korean: "기능 레벨을 바꿔도 토픽의 min.insync.replicas는 낮아지지 않는다.",
};

/// Checks each fact.
pub(crate) fn check(config: &Config, _before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    match fact {
        Fact::Upgrade(UpgradeFact::MinIsrChanged { topic, from, to }) if to < from => {
            let name = &config.topics[usize::from(topic.0)].name;
            let reason = format!("turning ELR on has lowered min.insync.replicas of {name} from {from} to {to}");
            Err(Failure::new(topic.to_string(), reason))
        }
        _ => Ok(()),
    }
}
