//! A leader stores a record of an idempotent producer only after all earlier ones for that partition.
//! Formula, assumptions and source: [`ABOUT`].

use std::collections::BTreeMap;

use models::Kafka;
use models::config::Config;
use models::terms::Header;
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::{Failure, Property};

use super::About;
use super::shared::{OneReplica, is_intact, replicas};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-sequence-gap",
    claim: "A leader stores a record of an idempotent producer only after all earlier ones for that partition.",
    formula: "∀ r, s ∈ Idempotent(c, p): b = C.leader ∧ sent(r) < sent(s) ∧ s ∈ log(b) ⇒ r ∈ log(b)",
    assumptions: "no committed record is lost or deleted. Kafka up to 4.4 does not guarantee it with several requests in flight, \
                  because a leader accepts any first sequence number; checked only if it is named",
    source: "KIP-98, KIP-360, KAFKA-15591",
    korean: "리더는 멱등 프로듀서가 그 파티션에 앞서 보낸 레코드를 모두 저장한 뒤에만 다음 레코드를 저장한다.",
};

/// See [`ABOUT`].
pub struct NoSequenceGap;

impl Property<Kafka> for NoSequenceGap {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        match config.coordination.is_some() || !config.senders.is_empty() {
            true => replicas(config),
            false => Vec::new(),
        }
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        let producers = config.coordination.iter().flat_map(|own| &own.producers);
        for (client, own) in producers.filter(|(_, own)| own.transactions.is_none() && is_intact(at.promises())) {
            let workload = config.records_of(*client);
            let stored: Vec<RecordId> = at.records_in(workload.clone()).map(|(_, record)| record).collect();
            // The partitions get the records in turn.
            let before = |record: RecordId| record.0.checked_sub(own.partitions.len() as u32).map(RecordId);
            for record in &stored {
                if let Some(earlier) = before(*record).filter(|one| workload.contains(&one.0) && !stored.contains(one))
                {
                    let reason = format!("leader {} has {record}, but not {earlier}", at.broker);
                    return Err(Failure::new(earlier.to_string(), reason));
                }
            }
        }
        match at.leads() && is_intact(at.promises()) {
            true => check_numbers(config, &at),
            false => Ok(()),
        }
    }
}

/// Checks that the sequence numbers of a library's producer begin with 0 in each epoch, and have no gap.
fn check_numbers(config: &Config, at: &OneReplica<'_>) -> Result<(), Failure> {
    let is_own = |record: RecordId| {
        config
            .senders
            .keys()
            .any(|id| config.records_of(*id).contains(&record.0))
    };
    let mut expected = BTreeMap::new();
    for batch in at.log.batches().iter().filter(|batch| is_own(batch.records[0])) {
        let Some(Header::Data(stamp)) = batch.header.as_deref() else {
            continue;
        };
        let next = expected
            .insert(stamp.producer, stamp.sequence + batch.records.len() as i32)
            .unwrap_or(0);
        if stamp.sequence > next {
            let (leader, record) = (at.broker, batch.records[0]);
            let reason = format!("leader {leader} has {record} ({stamp}), but not sequence {next}");
            return Err(Failure::new(record.to_string(), reason));
        }
    }
    Ok(())
}
