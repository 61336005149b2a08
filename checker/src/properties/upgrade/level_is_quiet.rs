//! A change of a feature level fences no running broker, and gives none a new broker epoch.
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
    name: "level-is-quiet",
    claim: "A change of a feature level fences no running broker, and gives none a new broker epoch.",
    formula: "b registers again for a level ⇒ fenced'(b) = fenced(b) ∧ epoch'(b) = epoch(b)",
    assumptions: "a level changes registrations only through the second registration at metadata.version 3.7-IV2, \
        and changes no partition",
    source: "KIP-858, KAFKA-16757, KAFKA-16952; BrokerRegistrationTracker",
    korean: "기능 레벨을 바꿔도 실행 중인 브로커는 펜싱되지 않고 브로커 에포크도 바뀌지 않는다.",
};

/// Checks each fact.
pub(crate) fn check(_config: &Config, _before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Upgrade(UpgradeFact::Amended {
        broker,
        is_newly_fenced,
        has_new_epoch,
    }) = fact
    else {
        return Ok(());
    };
    let effect = match (is_newly_fenced, has_new_epoch) {
        (true, _) => "is fenced",
        (false, true) => "has a new broker epoch",
        (false, false) => return Ok(()),
    };
    let reason = format!("broker {broker} has only registered its directories for a new level, but {effect}");
    Err(Failure::new(format!("broker {broker}"), reason))
}
