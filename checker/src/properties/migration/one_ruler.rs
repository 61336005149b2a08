//! After the claim, neither ZooKeeper nor a broker that follows KRaft obeys the previous controller.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::fact::Fact;
use models::state::migration::{ControllerKind, MigratingBroker};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node};
use sim_core::{Failure, Property};

use crate::properties::{About, controller_fenced};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "one-ruler",
    claim: "After the claim, neither ZooKeeper nor a broker that follows KRaft obeys the previous controller.",
    formula: "(epoch e writes ⇒ e = /controller_epoch) ∧ (b obeys KRaft in e, then a broker in e' ⇒ e' > e)",
    assumptions: "no operator lowers /controller_epoch; a controller that is elected in a rollback is a new one",
    source: "KIP-866; KafkaZkClient.tryRegisterKRaftControllerAsActiveController",
    korean: "KRaft 컨트롤러가 넘겨받은 뒤에는 주키퍼도, KRaft를 따르는 브로커도 이전 컨트롤러를 따르지 않는다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// A broker of a migrating cluster.
    pub struct OneBroker(id: BrokerId) {
        broker: MigratingBroker(id),
    }
}

/// See [`ABOUT`].
pub struct OneRuler;

impl Property<Kafka> for OneRuler {
    type View = OneBroker<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId,)> {
        config
            .migration
            .iter()
            .flat_map(|_| config.broker_ids())
            .map(|id| (id,))
            .collect()
    }

    fn check(_config: &Config, at: OneBroker<'_>) -> Result<(), Failure> {
        match (at.broker.controller, at.broker.kraft_epoch) {
            ((ControllerKind::ZooKeeper, epoch), Some(claimed)) if epoch <= claimed => {
                let reason = format!(
                    "broker {} obeys the ZooKeeper controller of epoch {} after the KRaft controller of epoch {}",
                    at.id, epoch.0, claimed.0
                );
                Err(Failure::new(format!("broker {}", at.id), reason))
            }
            _ => Ok(()),
        }
    }
}

/// Checks each write to ZooKeeper.
pub(crate) fn check(config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    match config.migration {
        Some(_) => controller_fenced::check(config, before, node, fact),
        None => Ok(()),
    }
}
