//! The log of the elected leader has each record of an idempotent producer at most once.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::no_duplicate::must_be_new;
use super::shared::{OneReplica, of_idempotent};
use super::workloads::Workloads;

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
        Self::check_all(config, at)
    }
}

impl Incremental for NoDuplicateIdempotent {
    type Memory = Workloads<Vec<RecordId>>;
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Append, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(
        config: &Config,
        at: OneReplica<'_>,
        offsets: Offsets,
        stored: &mut Self::Memory,
    ) -> Result<(), Failure> {
        // A deposed leader can commit a record that this one has deleted.
        if offsets.start < offsets.end.min(at.log.start()) {
            *stored = Workloads::default();
        }
        let deleted = || {
            let committed = at.promises().committed.range(..at.log.start());
            let mut records: Vec<RecordId> = committed.map(|(_, known)| known.stored.record).collect();
            records.sort_unstable();
            records
        };
        let first_notes = |client| config.idempotent.contains(&client).then(deleted);
        stored.read(config, &at, first_notes, |seen, offset, record| {
            must_be_new(&at, seen, offset, record)
        })
    }
}
