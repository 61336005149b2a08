//! Joins each write with its response, and names records, for all judges.

use std::collections::BTreeMap;

use crate::judge::evidence::FinalRecord;
use crate::judge::history::{Action, Content, Event, Partition, Write, label};
use crate::judge::verdict::Damage;

/// A write with the response that its client has got.
pub(super) struct Attempt<'h> {
    pub(super) event: &'h Event,
    pub(super) write: &'h Write,
    pub(super) response: Option<&'h Action>,
}

impl Attempt<'_> {
    pub(super) fn is_acknowledged(&self) -> bool {
        matches!(self.response, Some(Action::Acknowledged { .. }))
    }

    pub(super) fn subject(&self) -> String {
        format!("client `{}`", self.event.client)
    }

    /// Names one of its records. `place` follows the partition.
    pub(super) fn damage(&self, id: u32, content: &Content, place: &str) -> Damage {
        Damage {
            label: content.label.clone(),
            place: format!("{}{place}", self.write.partition),
            id: Some(id),
            time_ms: self.event.time_ms,
        }
    }
}

/// All attempts by their first records, which is the order of their arrival.
pub(super) fn attempts(history: &[Event]) -> BTreeMap<u32, Attempt<'_>> {
    let mut attempts = BTreeMap::new();
    for event in history {
        match &event.action {
            Action::Write(write) => {
                let response = None;
                attempts.insert(write.first, Attempt { event, write, response });
            }
            Action::Acknowledged { write, .. } | Action::Refused { write, .. } => {
                if let Some(attempt) = attempts.get_mut(write) {
                    attempt.response = Some(&event.action);
                }
            }
            Action::Read(_) | Action::Commit { .. } | Action::Member(_) | Action::Unstable { .. } => {}
        }
    }
    attempts
}

/// Names a record of a final log.
pub(super) fn damage(partition: &Partition, record: &FinalRecord, time_ms: u64) -> Damage {
    Damage {
        label: label(record.value.as_bytes()),
        place: format!("{partition}@{}", record.offset),
        id: Some(record.id),
        time_ms,
    }
}
