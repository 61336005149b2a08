//! A controller that has been replaced writes nothing into ZooKeeper.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "controller-fenced",
    claim: "A controller that has been replaced writes nothing into ZooKeeper.",
    formula: "a controller of epoch e writes ⇒ e = /controller_epoch",
    assumptions: "ZooKeeper's control plane; an ISR change that a leader writes itself (before 2.7) is not a write of \
                  a controller; writes are conditional on the controller epoch (2.1 and later)",
    source: "KAFKA-6082; KafkaZkClient",
    korean: "교체된 컨트롤러는 주키퍼에 아무것도 쓰지 못한다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, _before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    match fact {
        Fact::WrittenBy { author, current, .. } if author != current => {
            let reason = format!(
                "the controller of epoch {} wrote, though that of epoch {} has replaced it",
                author.0, current.0
            );
            Err(Failure::new("zookeeper".to_owned(), reason))
        }
        _ => Ok(()),
    }
}
