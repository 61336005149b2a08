//! A leader stores a record of an idempotent producer only after all earlier ones for that partition.
//! Formula, assumptions and source: [`ABOUT`].

use std::collections::BTreeMap;

use models::Kafka;
use models::config::Config;
use models::terms::Header;
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::{Failure, Property};

use super::About;
use super::excused_losses::ExcusedLosses;
use super::shared::{OneReplica, replicas, was_made_again};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-sequence-gap",
    claim: "A leader stores a record of an idempotent producer only after all earlier ones for that partition.",
    formula: "∀ r, s ∈ Idempotent(c, p): b = C.leader ∧ sent(r) < sent(s) ∧ s ∈ log(b) ⇒ r ∈ log(b)",
    assumptions: "the earlier record is neither deleted nor lost with an excuse. Kafka up to 4.4 does not guarantee it \
                  with several requests in flight, because a leader accepts any first sequence number; checked only if it is named",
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
        if config.coordination.is_some() || !config.senders.is_empty() {
            replicas(config)
        } else {
            Vec::new()
        }
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        if !at.leads() || was_made_again(at.promises()) {
            return Ok(());
        }
        let losses = ExcusedLosses::of(&at);
        let producers = config.coordination.iter().flat_map(|own| &own.producers);
        for (client, own) in producers.filter(|(_, own)| own.transactions.is_none()) {
            let workload = config.records_of(*client);
            let stored: Vec<RecordId> = at.records_in(workload.clone()).map(|(_, record)| record).collect();
            let is_missing =
                |one: &RecordId| workload.contains(&one.0) && !stored.contains(one) && !losses.include(&at, *one);
            // The partitions get the records in turn.
            let before = |record: RecordId| record.0.checked_sub(own.partitions.len() as u32).map(RecordId);
            for record in &stored {
                if let Some(earlier) = before(*record).filter(is_missing) {
                    let reason = format!("leader {} has {record}, but not {earlier}", at.broker);
                    return Err(Failure::new(earlier.to_string(), reason));
                }
            }
        }
        check_numbers(config, &at, &losses)
    }
}

/// Checks that the sequence numbers of a library's producer begin with 0 in each epoch, and have no gap.
fn check_numbers(config: &Config, at: &OneReplica<'_>, losses: &ExcusedLosses) -> Result<(), Failure> {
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
        let following = (stamp.sequence + batch.records.len() as i32, batch.end());
        let (next, after_previous) = expected.insert(stamp.producer, following).unwrap_or_default();
        if stamp.sequence > next && !losses.is_within(after_previous..batch.base.plus(1)) {
            let (leader, record) = (at.broker, batch.records[0]);
            let reason = format!("leader {leader} has {record} ({stamp}), but not sequence {next}");
            return Err(Failure::new(record.to_string(), reason));
        }
    }
    Ok(())
}
