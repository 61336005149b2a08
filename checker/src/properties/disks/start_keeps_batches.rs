//! A start never removes an intact batch that no bad batch precedes.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::{Fact, Stored};
use models::state::slots::Value;
use models::terms::disks::DiskEffect;
use models::terms::ids::Node;
use sim_core::Failure;

use crate::properties::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "start-keeps-batches",
    claim: "A start never removes an intact batch that no bad batch precedes.",
    formula: "Recovered(b) ⇒ ∀ o: (∀ p ≤ o: log(b)[p] is intact) ⇒ log(b)'[o] = log(b)[o]",
    assumptions: "none; it holds for a full disk, too, which destroys no record",
    source: "rules 8 and 14 of docs/disks.md; LogLoader.recoverLog",
    korean: "브로커는 시작할 때 앞에 손상된 배치가 없는 온전한 배치를 제거하지 않는다.",
};

/// Checks each fact.
pub(in crate::properties) fn check(_config: &Config, _before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Disk(_, fact) = fact else { return Ok(()) };
    match fact
        .records
        .first()
        .filter(|_| fact.effect == DiskEffect::EmptiedOnFullDisk)
    {
        Some(Stored { offset, record, .. }) => {
            let reason = format!(
                "{node} starts on a full disk, and empties the intact segment with {record} at offset {offset}"
            );
            Err(Failure::new(record.to_string(), reason))
        }
        None => Ok(()),
    }
}
