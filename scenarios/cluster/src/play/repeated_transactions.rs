//! The calls of a transactional producer under a load.

use sim_core::Span;
use sim_formats::scenario::schema::{Client, Scenario, TransactionEnd};
use sim_tools::command::steps::Transacting;

/// A transactional producer that repeats its transactions.
#[derive(Clone, Debug)]
pub(super) struct Transactions {
    pub(super) client: String,
    init: Transacting,
    topic: String,
    partitions: Vec<u32>,
    records_per_transaction: u32,
    ends: Vec<TransactionEnd>,
    is_initialised: bool,
    /// The records of all transactions, of the open one, and the number of ended ones.
    written: u64,
    open: u32,
    ended: usize,
    /// The time for which it has not written its records yet.
    pub(super) owed: Span,
}

impl Transactions {
    pub(super) fn of(scenario: &Scenario, client: &Client) -> Option<Self> {
        let Client::Transactional {
            id,
            topic,
            partition,
            records,
            ends,
            transactional_id,
            ..
        } = client
        else {
            return None;
        };
        let known = scenario.topics.iter().find(|known| known.name == *topic);
        let count = known.map_or(1, |known| scenario.partitions_of(known).max(1)) as u32;
        Some(Self {
            client: id.clone(),
            init: Transacting::Init {
                id: transactional_id.as_ref().unwrap_or(id).clone(),
                timeout: None,
            },
            topic: topic.clone(),
            partitions: partition.map_or_else(|| (0..count).collect(), |partition| vec![partition.0]),
            records_per_transaction: (*records).max(1),
            ends: ends.clone(),
            is_initialised: false,
            written: 0,
            open: 0,
            ended: 0,
            owed: Span::ZERO,
        })
    }

    /// Returns its next call, if it has one in this turn.
    pub(super) fn next_call(&mut self, per_record: Span) -> Option<Transacting> {
        if !std::mem::replace(&mut self.is_initialised, true) {
            return Some(self.init.clone());
        }
        if self.open >= self.records_per_transaction {
            (self.open, self.ended) = (0, self.ended + 1);
            return Some(match self.ends.get((self.ended - 1) % self.ends.len().max(1)) {
                Some(TransactionEnd::Abort) => Transacting::Abort,
                Some(TransactionEnd::Commit) | None => Transacting::Commit,
            });
        }
        if self.owed < per_record {
            return None;
        }

        self.owed = self.owed.saturating_sub(per_record);
        (self.written, self.open) = (self.written + 1, self.open + 1);
        Some(Transacting::Write {
            topic: self.topic.clone(),
            partition: self.partitions[self.written as usize % self.partitions.len()].into(),
            value: format!("{}-{}", self.client, self.written),
        })
    }

    /// After any error, its application creates a new producer, which aborts the open transaction.
    pub(super) fn restart(&mut self) {
        (self.is_initialised, self.open, self.owed) = (false, 0, Span::ZERO);
    }
}
