//! A topic or an in-sync replica with committed records is deleted only on an operator's command.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::fact::Fact;
use models::state::ledger::Ledger;
use models::state::migration::MigrationStatus;
use models::state::slots::{Slot, Value};
use models::terms::ids::Node;
use sim_core::{Failure, Property};

use crate::properties::About;
use crate::properties::shared::ledger;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "topics-kept",
    claim: "A topic or an in-sync replica with committed records is deleted only on an operator's command.",
    formula: "Committed(p) ≠ ∅ ⇒ p ∈ C.partitions ∧ (b drops its log of p ⇒ b ∉ C.isr)",
    assumptions: "C is the controller in charge; a log that is set aside as stray counts as deleted",
    source: "KIP-866; KRaftMigrationZkWriter.handleTopicsSnapshot, LogManager.findStrayReplicas",
    korean: "커밋된 레코드가 있는 토픽이나 동기화된 복제본은 운영자의 명령이 있을 때만 삭제된다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// The ledger, and the metadata of the controller in charge.
    pub struct Topics() {
        ledger: Ledger(),
        status: MigrationStatus(),
    }
}

/// See [`ABOUT`].
pub struct TopicsKept;

impl Property<Kafka> for TopicsKept {
    type View = Topics<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<()> {
        config.migration.iter().map(|_| ()).collect()
    }

    fn check(config: &Config, at: Topics<'_>) -> Result<(), Failure> {
        let cluster = &at.status.cluster;
        for partition in config.all_partitions() {
            // An operator's deletion empties the promises.
            let promises = at.ledger.promises(partition);
            let exists = cluster.partition(partition).is_some()
                && cluster.topic_id(config.placed(partition).topic) == promises.topic;
            if !exists && !promises.committed.is_empty() {
                let reason =
                    format!("{partition} has committed records, but the controller in charge does not have it");
                return Err(Failure::new(partition.to_string(), reason));
            }
        }
        Ok(())
    }
}

/// Checks each fact.
pub(crate) fn check(config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let (Some(_), Node::Broker(id), Fact::Dropped(partition)) = (&config.migration, node, fact) else {
        return Ok(());
    };
    let promises = ledger(before).promises(*partition);
    if promises.committed.is_empty() || !promises.electable.contains(&id) {
        return Ok(());
    }
    let reason = format!("broker {id} has deleted its log of {partition}, though it is in the ISR");
    Err(Failure::new(partition.to_string(), reason))
}
