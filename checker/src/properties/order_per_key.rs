//! Records that a producer sends with one key are in the log of the elected leader in the order in which it sent them.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, of_idempotent, replicas};
use super::workloads::Workloads;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "order-per-key",
    claim: "Records that a producer sends with one key are in the log of the elected leader in the order in which it sent them.",
    formula: "∀ r, s ∈ Records(c): b = C.leader ∧ sent(r) < sent(s) ⇒ first(log(b), r) < first(log(b), s)",
    assumptions: "enable.idempotence, or max.in.flight.requests.per.connection=1. The records of a partition count as those of one key",
    source: "KIP-98",
    korean: "프로듀서가 같은 키로 보낸 레코드는 보낸 순서대로 선출된 리더의 로그에 있다.",
};

/// See [`ABOUT`].
pub(crate) struct OrderPerKey;

impl Property<Kafka> for OrderPerKey {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        if config.senders.is_empty() {
            of_idempotent(config)
        } else {
            replicas(config)
        }
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for OrderPerKey {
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
        let keeps_order = |client| config.idempotent.contains(&client) || config.senders.contains_key(&client);
        let first_notes = |client| keeps_order(client).then(Vec::new);
        stored.read(config, &at, first_notes, |seen, offset, record| {
            if seen.last().is_none_or(|last| *last < record) {
                seen.push(record);
                return Ok(());
            }
            seen.binary_search(&record).map(drop).map_err(|place| {
                let why = format!(
                    "{record} is at offset {offset} of leader {}, after {}",
                    at.broker, seen[place]
                );
                Failure::new(record.to_string(), why)
            })
        })
    }
}
