//! Consumers receive only records below the end that they see, and that end is never beyond the committed records.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{Node, Offset, RecordId};
use sim_core::Failure;

use super::About;
use super::shared::{is_damaged, ledger};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "reads-below-hw",
    claim: "Consumers receive only records below the end that they see, and that end is never beyond the committed \
            records.",
    formula: "Delivered(records, end) ⇒ (∀ (o, r) ∈ records: o < end) ∧ end ≤ trueHW",
    assumptions: "a read from the remote store is bounded only by bytes, so a tiered topic may return committed records \
                  beyond that end; also holds after losses and unclean elections",
    source: "Kafka documentation, section Replication; Partition.fetchRecords, RemoteLogManager.read",
    korean: "컨슈머는 하이워터마크보다 낮은 오프셋의 레코드만 받으며, 보이는 끝은 커밋된 범위를 넘지 않는다.",
};

/// Checks each fact.
pub(super) fn check(config: &Config, before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Delivered {
        partition,
        from,
        records,
        end,
        ..
    } = fact
    else {
        return Ok(());
    };
    if ledger(before).is_outdated(fact) {
        return Ok(());
    }
    let promises = ledger(before).promises(*partition);
    let may_be_remote = |(offset, record): &(Offset, RecordId)| {
        let is_committed = promises
            .committed_at(*offset)
            .is_some_and(|stored| stored.record == *record);
        config.tier_settings(*partition).is_some() && is_committed
    };
    // A leader sends a batch with a damaged offset as it is (rule 5 of docs/disks.md).
    let is_misplaced = |(offset, record): &(Offset, RecordId)| is_damaged(ledger(before), *partition, *offset, *record);
    let mut above = records.iter().filter(|read| read.0 >= *end);
    if let Some((offset, record)) = above.find(|read| !may_be_remote(read) && !is_misplaced(read)) {
        let reason = format!("broker {from} sent {record} at offset {offset} to a consumer, but the end {end}");
        return Err(Failure::new(record.to_string(), reason));
    }
    let committed = &promises.committed;
    let high_watermark = committed
        .last_key_value()
        .map_or(Offset::ZERO, |(last, _)| last.plus(1));
    if *end > high_watermark {
        let reason = format!(
            "broker {from} sent the end {end} to a consumer, but the high watermark never exceeded {high_watermark}"
        );
        return Err(Failure::new(partition.to_string(), reason));
    }
    Ok(())
}
