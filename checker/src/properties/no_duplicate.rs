//! The log of the elected leader has each record of a producer without idempotence at most once.
//! Formula, assumptions and source: [`ABOUT`].

use std::collections::BTreeSet;

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::shared::{OneReplica, replicas};

pub(super) const ABOUT: About = About {
    name: "no-duplicate",
    claim: "The log of the elected leader has each record of a producer without idempotence at most once.",
    formula: "∀ o ≠ p: b = C.leader ∧ log(b)[o] = r ∧ r ∉ Idempotent ⇒ log(b)[p] ≠ r",
    assumptions: "Kafka does not guarantee it if the producer retries; checked only if it is named",
    source: "KIP-98; the settings retries and enable.idempotence",
    korean: "멱등성이 없는 프로듀서의 레코드는 선출된 리더의 로그에 많아야 한 번 있다.",
};

pub(super) struct NoDuplicate;

impl Property<Kafka> for NoDuplicate {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        replicas(config)
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        for client in config.client_ids().filter(|id| !config.idempotent.contains(id)) {
            let mut seen = BTreeSet::new();
            let mut records = at.records_in(config.records_of(client));
            if let Some((offset, record)) = records.find(|(_, record)| !seen.insert(*record)) {
                let leader = at.broker;
                let why = format!("{record} is in the log of leader {leader} again, at offset {offset}");
                return Err(Failure::new(record.to_string(), why));
            }
        }
        Ok(())
    }
}
