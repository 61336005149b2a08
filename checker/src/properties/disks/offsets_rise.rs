//! A follower appends only batches whose offsets are above those in its log.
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
    name: "offsets-rise",
    claim: "A follower appends only batches whose offsets are above those in its log.",
    formula: "Appended(b, batch) ⇒ base(batch) ≥ leo(b)",
    assumptions: "followers truncate by leader epoch (0.11 and later); checked only if it is named, because log-agreement fails \
                  before it",
    source: "KAFKA-3919, KIP-101",
    korean: "팔로워는 자신의 로그에 있는 오프셋보다 큰 오프셋의 배치만 추가한다.",
};

/// Checks each fact.
pub(in crate::properties) fn check(_config: &Config, _before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Disk(_, fact) = fact else { return Ok(()) };
    match fact.records.last().filter(|_| fact.effect == DiskEffect::Overlapped) {
        Some(Stored { offset, record, .. }) => {
            let reason =
                format!("{node} has {record} at offset {offset}, and appends a batch with that offset behind it");
            Err(Failure::new(record.to_string(), reason))
        }
        None => Ok(()),
    }
}
