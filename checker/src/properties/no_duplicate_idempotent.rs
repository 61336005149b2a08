//! The log of the elected leader has each record of an idempotent producer at most once.
//! Formula, assumptions and source: [`ABOUT`].

use std::collections::BTreeSet;

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::shared::{OneReplica, of_idempotent};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-duplicate-idempotent",
    claim: "The log of the elected leader has each record of an idempotent producer at most once.",
    formula: "∀ o ≠ p: b = C.leader ∧ log(b)[o] = r ∧ r ∈ Idempotent ⇒ log(b)[p] ≠ r",
    assumptions: "enable.idempotence; without it, a retry may store a record twice. A deleted record still counts as stored",
    source: "KIP-98",
    korean: "멱등 프로듀서의 레코드는 선출된 리더의 로그에 많아야 한 번 있다.",
};

/// See [`ABOUT`].
pub(crate) struct NoDuplicateIdempotent;

impl Property<Kafka> for NoDuplicateIdempotent {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        of_idempotent(config)
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        for client in &config.idempotent {
            let deleted = at.promises().committed.range(..at.log.start());
            let mut seen: BTreeSet<_> = deleted.map(|(_, known)| known.stored.record).collect();
            for (offset, record) in at.records_in(config.records_of(*client)) {
                if !seen.insert(record) {
                    let why = format!(
                        "{record} is in the log of leader {} again, at offset {offset}",
                        at.broker
                    );
                    return Err(Failure::new(record.to_string(), why));
                }
            }
        }
        Ok(())
    }
}
