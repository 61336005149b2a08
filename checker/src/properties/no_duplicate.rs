//! The log of the elected leader has each record of a producer without idempotence at most once.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, replicas};
use super::workloads::{Workloads, insert_sorted};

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
        Self::check_all(config, at)
    }
}

impl Incremental for NoDuplicate {
    type Memory = Workloads<Vec<RecordId>>;
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Append]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(
        config: &Config,
        at: OneReplica<'_>,
        _: Offsets,
        stored: &mut Self::Memory,
    ) -> Result<(), Failure> {
        let first_notes = |client| (!config.idempotent.contains(&client)).then(Vec::new);
        stored.read(config, &at, first_notes, |seen, offset, record| {
            must_be_new(&at, seen, offset, record)
        })
    }
}

/// Adds a record of the leader to the sorted ones before it, and fails if it is among them.
#[inline]
pub(super) fn must_be_new(
    at: &OneReplica<'_>,
    seen: &mut Vec<RecordId>,
    offset: Offset,
    record: RecordId,
) -> Result<(), Failure> {
    if insert_sorted(seen, record) {
        return Ok(());
    }
    let why = format!(
        "{record} is in the log of leader {} again, at offset {offset}",
        at.broker
    );
    Err(Failure::new(record.to_string(), why))
}
