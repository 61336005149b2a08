//! The leader's side of a consumer's requests. [`Reader`] responds, as it does to the consumers of the world.

use std::collections::BTreeSet;

use models::coordinator::TxnResult;
use models::decisions::producers::{decided, last_stable_offset};
use models::library::consumer::{Found, Query, Question, Record, ResetPolicy};
use models::message::Code;
use models::replication::Reader;
use models::terms::ids::{Offset, Partition, RecordId};
use sim_formats::scenario::event::Isolation;
use sim_tools::command::tools::admin::Position;

use super::Place;
use crate::Cluster;
use crate::driver::Guide;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the response of a replica.
    pub(crate) fn serve_read(&self, place: Place, question: Question, isolation: Isolation) -> Found {
        let Some(reader) = Reader::of(&self.timed.world, place.0, place.1) else {
            return Found::Error(Code::NotLeaderOrFollower, None);
        };
        let current = question.current;
        let end = || reader.end_offset(current).map(|_| self.visible_end(place, isolation));
        let found = match question.query {
            Query::Offset(ResetPolicy::Earliest) => reader.start_offset(current).map(Found::Offset),
            Query::Offset(ResetPolicy::Latest | ResetPolicy::Fail) => end().map(Found::Offset),
            Query::Offset(ResetPolicy::Age(age)) => {
                let since = self.time_of_day() - (age.as_us() / 1_000).cast_signed();
                let recent = self.offset_in(reader.log, Position::Time(since));
                end().map(|end| Found::Offset(recent.map_or(end, |recent| recent.min(end))))
            }
            Query::EpochEnd(asked) => reader.epoch_end(current, asked).map(Found::EpochEnd),
            Query::Records(from) => match reader.fetch(current, from..Offset(u32::MAX)) {
                Ok(visible) => {
                    let epoch = |offset| visible.last_epoch.and(reader.log.at(offset)).map(|(_, epoch)| epoch);
                    let shown = self.shown(place, &visible.records, isolation).into_iter();
                    let records = shown.map(|one| Record {
                        epoch: epoch(one.offset),
                        ..one
                    });
                    Ok(Found::Records(records.collect()))
                }
                Err(error) => return Found::Error(error, reader.successor(error)),
            },
        };
        found.unwrap_or_else(|error| Found::Error(error, None))
    }

    /// Ends the records of a fetch where the isolation level ends them, and marks those that no application gets.
    pub(crate) fn shown(&self, place: Place, records: &[(Offset, RecordId)], isolation: Isolation) -> Vec<Record> {
        if records.is_empty() {
            return Vec::new();
        }
        let (end, mut aborted) = (self.visible_end(place, isolation), BTreeSet::new());
        if isolation == Isolation::ReadCommitted && records[0].0 < end {
            let ended = decided(&self.transactional_batches(place), Offset(u32::MAX)).into_iter();
            aborted.extend(ended.filter_map(|(record, outcome)| (outcome == TxnResult::Abort).then_some(record)));
        }
        let record = |&(offset, id): &(Offset, RecordId)| Record {
            offset,
            id,
            epoch: None,
            is_hidden: self.clients.is_marker(id)
                || aborted.contains(&id)
                || self.files.is_removed(place.0, place.1, offset),
        };
        records
            .iter()
            .take_while(|(offset, _)| *offset < end)
            .map(record)
            .collect()
    }

    /// Returns the high watermark of a replica, or its last stable offset.
    pub(crate) fn visible_end(&self, place: Place, isolation: Isolation) -> Offset {
        let high_watermark = self
            .log(place.0, place.1)
            .map_or(Offset::ZERO, |log| log.high_watermark());
        match isolation {
            Isolation::ReadUncommitted => high_watermark,
            Isolation::ReadCommitted => last_stable_offset(&self.transactional_batches(place), high_watermark),
        }
    }

    /// Returns true if consumers can read the whole log of a partition.
    pub(crate) fn is_all_readable(&self, partition: Partition) -> bool {
        let leader = self.working_leader(partition);
        let log = leader.and_then(|leader| self.log(leader, partition));
        log.is_some_and(|log| log.high_watermark() == log.end())
    }
}
