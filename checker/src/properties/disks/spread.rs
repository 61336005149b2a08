//! Damage stays local: a replica whose own disk has not damaged a committed record keeps it.
//! There is one property for each way in which it can lose the record, so that a search reports each of them.

use models::fact::Stored;
use models::terms::ids::Listed;
use sim_core::Failure;

use crate::properties::shared::OneReplica;

pub(super) const ASSUMPTIONS: &str = "Kafka does not guarantee it, because it never compares the contents of replicas; it applies to a \
                           record that a disk has damaged or lost without an error, and that has no other excuse";

/// The way in which a replica lacks a record.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lack {
    Truncated,
    BelowStart,
    Gap,
}

impl Lack {
    fn of(at: &OneReplica<'_>, stored: &Stored) -> Option<Self> {
        match at.record_at(stored.offset) {
            _ if stored.offset < at.log.start() => Some(Self::BelowStart),
            Some((record, _)) if record == stored.record => None,
            None if stored.offset < at.log.end() => Some(Self::Gap),
            Some(_) | None => Some(Self::Truncated),
        }
    }
}

pub(super) fn check(at: &OneReplica<'_>, lack: Lack) -> Result<(), Failure> {
    let broker = at.broker;
    if !at.promises().electable.contains(&broker) || at.ledger.is_lossy(broker) {
        return Ok(());
    }
    for (stored, damaged_by) in at.ledger.damaged_records(at.partition) {
        if damaged_by.contains(&broker) || Lack::of(at, &stored) != Some(lack) {
            continue;
        }
        let how = match lack {
            Lack::Truncated => "has truncated its log to that of its leader".to_owned(),
            Lack::BelowStart => format!("has adopted the log start offset {} of its leader", at.log.start()),
            Lack::Gap => "counts as in sync with a gap there".to_owned(),
        };
        let Stored { record, offset, .. } = stored;
        let reason = format!(
            "{record} was committed at offset {offset}, and only the disk of broker {} has damaged it, but broker {broker} {how}",
            Listed(&damaged_by)
        );
        return Err(Failure::new(record.to_string(), reason));
    }
    Ok(())
}
