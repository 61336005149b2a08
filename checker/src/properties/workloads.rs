//! Reads the records of producers from the log of a leader, each of them once.

use std::ops::Range;

use models::config::Config;
use models::terms::ids::{ClientId, Offset, RecordId};
use sim_core::Failure;

use super::shared::OneReplica;

/// What a property has noted about each producer, from the part of a log that it has read.
#[derive(Clone, Default)]
pub(crate) struct Workloads<T> {
    /// `None` before the first record.
    read_to: Option<Offset>,
    /// The records of each producer so far. A producer that the property does not cover has no notes.
    producers: Vec<(Range<u32>, Option<T>)>,
    /// The lowest record so far that is behind all workloads, as those of coordinators and of transactions are.
    first_foreign: Option<RecordId>,
}

impl<T> Workloads<T> {
    /// Passes each new record to `check`, with the notes about its producer. `first_notes` returns `None` for a producer without any.
    pub(super) fn read(
        &mut self,
        config: &Config,
        at: &OneReplica<'_>,
        first_notes: impl Fn(ClientId) -> Option<T>,
        check: impl Fn(&mut T, Offset, RecordId) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let end = at.log.end();
        let from = self.read_to.replace(end).unwrap_or(at.log.start());
        if from == end {
            return Ok(());
        }

        for batch in at.log.batches_from(from) {
            for (offset, record) in batch.offsets() {
                if offset >= from
                    && let Some(notes) = self.notes_for(config, record, &first_notes)
                {
                    check(notes, offset, record)?;
                }
            }
        }
        Ok(())
    }

    /// Returns the notes about the producer of a record.
    #[inline]
    fn notes_for(
        &mut self,
        config: &Config,
        record: RecordId,
        first_notes: impl Fn(ClientId) -> Option<T>,
    ) -> Option<&mut T> {
        let mut producers = self.producers.iter();
        let known = producers.position(|(records, _)| records.contains(&record.0));
        let position = known.or_else(|| {
            if self.first_foreign.is_some_and(|first| record >= first) {
                return None;
            }
            let Some((client, records)) = config.workload_with(record) else {
                self.first_foreign = Some(record).filter(|record| record.0 > 0);
                return None;
            };
            self.producers.push((records, first_notes(client)));
            Some(self.producers.len() - 1)
        })?;
        self.producers[position].1.as_mut()
    }
}

/// Adds a record to a sorted list, and returns false if it was there before. The records of a producer usually rise.
#[inline]
pub(super) fn insert_sorted(records: &mut Vec<RecordId>, record: RecordId) -> bool {
    if records.last().is_none_or(|last| *last < record) {
        records.push(record);
        return true;
    }
    let missing = records.binary_search(&record).err();
    missing.map(|position| records.insert(position, record)).is_some()
}
