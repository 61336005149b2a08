//! Consumers receive only records below the end that they see, and that end is never beyond the committed records.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{Node, Offset};
use sim_core::Failure;

use super::About;
use super::shared::ledger;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "reads-below-hw",
    claim: "Consumers receive only records below the end that they see, and that end is never beyond the committed \
            records.",
    formula: "Delivered(records, end) ⇒ (∀ (o, r) ∈ records: o < end) ∧ end ≤ trueHW",
    assumptions: "none; also holds after losses and unclean elections",
    source: "Kafka documentation, section Replication; Partition.fetchRecords",
    korean: "컨슈머는 하이워터마크보다 낮은 오프셋의 레코드만 받으며, 보이는 끝은 커밋된 범위를 넘지 않는다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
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
    if let Some((offset, record)) = records.iter().find(|(offset, _)| offset >= end) {
        let reason = format!("broker {from} sent {record} at offset {offset} to a consumer, but the end {end}");
        return Err(Failure::new(record.to_string(), reason));
    }
    let committed = &ledger(before).promises(*partition).committed;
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
