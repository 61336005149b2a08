//! Two replicas have the same record, with the same leader epoch, at each offset below both high watermarks.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::log::Log;
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{TwoReplicas, found, pairs};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "log-agreement",
    claim: "Two replicas have the same record, with the same leader epoch, at each offset below both high watermarks.",
    formula: "a, b ∉ lossy ⇒ ∀ o < min(hw(a), hw(b)), o ∉ Declared: log(a)[o] = log(b)[o]",
    assumptions: "both logs belong to the same topic; lossy replicas and offsets with a declared \
                  loss are exempt; followers truncate by leader epoch (2.0 and later)",
    source: "KIP-101, KIP-279, KIP-320",
    korean: "두 복제본은 양쪽 하이워터마크보다 낮은 모든 오프셋에서 같은 리더 에포크의 같은 레코드를 가진다.",
};

/// See [`ABOUT`].
pub struct LogAgreement;

impl Property<Kafka> for LogAgreement {
    type View = TwoReplicas<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, BrokerId, Partition)> {
        pairs(config)
    }

    fn check(config: &Config, at: TwoReplicas<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for LogAgreement {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::HighWatermark, Growth::Commit]);

    fn check_changes(_: &Config, at: TwoReplicas<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let lossy = at.ledger.is_lossy(at.one) || at.ledger.is_lossy(at.other);
        // One of the brokers may not have applied the deletion and re-creation of the topic yet.
        let other_topic = at.log.topic() != at.other_log.topic();
        if lossy || other_topic {
            return Ok(());
        }
        let below = at
            .log
            .high_watermark()
            .min(at.other_log.high_watermark())
            .min(offsets.end);
        let above = first_local(at.log).max(first_local(at.other_log)).max(offsets.start);
        if above >= below {
            return Ok(());
        }
        if let (Some(one), Some(other)) = (at.log.sum(above, below), at.other_log.sum(above, below))
            && one == other
        {
            return Ok(());
        }
        for (offset, record, epoch) in at.log.records(above, below) {
            if at.other_log.at(offset) != Some((record, epoch)) && !at.ledger.loss_is_declared(at.partition, offset) {
                let reason = format!(
                    "at offset {offset}, below both high watermarks, broker {} has {record} of {epoch}, \
                     but broker {} {}",
                    at.one,
                    at.other,
                    found(at.other_log, offset)
                );
                return Err(Failure::new(at.partition.to_string(), reason));
            }
        }
        Ok(())
    }
}

fn first_local(log: &Log) -> Offset {
    log.start().max(log.local_base())
}
