//! The requests of a consumer to leaders: it resets and validates its positions, and reads. Kafka: `OffsetFetcher`, `FetchCollector`.
//!
//! Differs from Kafka: in a timed run, a member of a group polls the leader of each partition separately, at least
//! every 500 ms. A real consumer fetches many partitions in one request, which waits for records and can go to a
//! follower.

use alloc::vec::Vec;
use core::mem;

use super::state::{Consumer, Cursor, Fatal, Found, Host, Notice, Offsets, Query, Question, Record, ResetPolicy};
use crate::coordinator::TopicPartition;
use crate::library::subscription::{FetchErrorAction, Validation, remedy, validate};
use crate::state::application::Position;
use crate::terms::Code;
use crate::terms::ids::{LeaderEpoch, Offset};

impl Consumer {
    /// Returns the partitions for which its application waits, because they have no leader or a request in flight.
    pub fn awaited_partitions(&self) -> impl Iterator<Item = &TopicPartition> {
        let is_asked = |one| {
            self.cursors
                .get(one)
                .is_some_and(|cursor: &Cursor| cursor.asked.is_some())
        };
        let positions = self.positions.keys();
        positions.filter(move |one| self.polls() && (self.leader(one).is_none() || is_asked(*one)))
    }

    /// Handles the responses of leaders. Returns the offsets behind the records that the application has got.
    pub(super) fn collect(&mut self, host: &mut impl Host) -> Offsets {
        let mut processed = Offsets::new();
        for (partition, question, found) in mem::take(&mut self.completed) {
            let cursor = self.cursors.get_mut(&partition);
            let Some(cursor) = cursor.filter(|cursor| cursor.asked == Some(question)) else {
                continue;
            };
            cursor.asked = None;
            if !matches!(found, Found::Error(..)) {
                cursor.validated = question.current;
            }
            match found {
                Found::Offset(to) => match cursor.invalid.take() {
                    None => self.begin(host, partition, None, to),
                    Some(from) => {
                        self.seek(&partition, to, None);
                        host.notice(Notice::Reset { partition, from, to });
                    }
                },
                Found::EpochEnd(end) => {
                    let Some(from) = self.offset(&partition) else { continue };
                    self.take_validation(host, partition, from, validate(from, end));
                }
                Found::Records(records) => {
                    let last = self.take_records(host, &partition, records);
                    processed.extend(last.map(|last| (partition, i64::from(last.0) + 1)));
                }
                // Kafka: `CompletedFetch.maybeEnsureValid`. Each poll throws until the application seeks past the batch.
                Found::Error(Code::CorruptMessage, _) => self.failure = Some(Fatal::Corrupt),
                Found::Error(error, successor) => match remedy(error) {
                    FetchErrorAction::Reset => self.reset(partition, Fatal::OutOfRange),
                    FetchErrorAction::FindLeader => {
                        self.lose_leader(&partition, question.broker, successor, host.now())
                    }
                },
            }
        }
        processed
    }

    /// Sends the next request of each partition, unless its leader has one in flight.
    pub(super) fn fetch(&mut self, host: &mut impl Host) {
        for (partition, position) in &self.positions {
            let Some((broker, epoch)) = self.leader(partition) else {
                continue;
            };
            let current = self.settings.has_epochs.then_some(epoch);
            let cursor = self.cursors.get(partition).copied().unwrap_or_default();
            let query = match (*position, cursor.epoch) {
                (Position::Unknown | Position::Missing, _) => continue,
                _ if cursor.asked.is_some_and(|asked| asked.broker == broker) => continue,
                (Position::Latest, _) => Query::Offset(self.settings.reset),
                (Position::At(_), Some(last)) if cursor.validated != current => Query::EpochEnd(last),
                (Position::At(offset), _) => Query::Records(offset),
            };
            let question = Question { broker, current, query };
            let asked = host.ask_leader(partition, question).then_some(question);
            if asked != cursor.asked {
                self.cursors.insert(partition.clone(), Cursor { asked, ..cursor });
            }
        }
    }

    /// Moves a position. `epoch` is the leader epoch of the record before it.
    pub(super) fn seek(&mut self, partition: &TopicPartition, to: Offset, epoch: Option<LeaderEpoch>) {
        self.positions.insert(partition.clone(), Position::At(to));
        self.cursors.entry(partition.clone()).or_default().epoch = epoch.filter(|_| self.settings.has_epochs);
    }

    pub(super) fn offset(&self, partition: &TopicPartition) -> Option<Offset> {
        self.positions.get(partition)?.offset()
    }

    /// Gives the application as many records as it takes. Returns the offset of the last one.
    fn take_records(
        &mut self,
        host: &mut impl Host,
        partition: &TopicPartition,
        mut records: Vec<Record>,
    ) -> Option<Offset> {
        let mut last = None;
        let left = &mut self.records_left;
        let takes = |record: &&Record| {
            let has_room = *left != Some(0);
            if has_room && !record.is_hidden {
                (*left, last) = (left.map(|left| left - 1), Some(record.offset));
            }
            has_room
        };
        let taken = records.iter().take_while(takes).count();
        records.truncate(taken);
        let passed = *records.last()?;
        self.seek(partition, passed.offset.plus(1), passed.epoch);
        host.notice(Notice::Read(partition.clone(), records));
        last
    }

    fn take_validation(&mut self, host: &mut impl Host, partition: TopicPartition, from: Offset, result: Validation) {
        match result {
            Validation::Valid => {}
            Validation::Truncated(to, epoch) if self.settings.reset != ResetPolicy::Fail => {
                self.seek(&partition, to, epoch);
                host.notice(Notice::Truncated { partition, from, to });
            }
            Validation::Truncated(..) | Validation::Unknown => self.reset(partition, Fatal::Truncated),
        }
    }

    /// Replaces an invalid position as `auto.offset.reset` says. Without a policy the consumer ends with this error.
    fn reset(&mut self, partition: TopicPartition, error: Fatal) {
        if self.settings.reset == ResetPolicy::Fail {
            return self.failure = Some(error);
        }
        let invalid = self.positions.insert(partition.clone(), Position::Latest);
        self.cursors.entry(partition).or_default().invalid = invalid.and_then(Position::offset);
    }
}
