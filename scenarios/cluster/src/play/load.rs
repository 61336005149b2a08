//! Plays the load of a scenario: transactions and retention take turns, while the other clients and the faults go on.

use models::library::transactional::CallResult;
use sim_core::Span;
use sim_formats::scenario::schema::{Client, Scenario, TransactionEnd};
use sim_tools::command::steps::Transacting;

use super::Player;
use crate::applications::transact;
use crate::driver::Goal;

/// The time between two turns. It is no multiple of a usual interval, so the turns see the clients at different points of their work.
const TURN: Span = Span::from_ms(997);

/// A transactional producer that repeats its transactions.
#[derive(Clone, Debug)]
pub(super) struct Transactions {
    client: String,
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
    owed: Span,
}

impl Transactions {
    fn of(scenario: &Scenario, client: &Client) -> Option<Self> {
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
    fn next_call(&mut self, per_record: Span) -> Option<Transacting> {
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
    fn restart(&mut self) {
        (self.is_initialised, self.open, self.owed) = (false, 0, Span::ZERO);
    }
}

/// Returns the time in which each producer of a scenario with a load writes one record.
fn per_record(scenario: &Scenario) -> Option<Span> {
    let producers = scenario.clients.iter().filter_map(Client::writes).count().max(1) as u64;
    Some(Span::from_us(
        producers * 1_000_000 / u64::from(scenario.load.as_ref()?.rate),
    ))
}

impl Player<'_, '_> {
    pub(super) fn begin_load(&mut self) {
        let scenario = &self.scenario;
        if let Some(per_record) = per_record(scenario) {
            self.cluster.begin_load(per_record);
            self.transactions = scenario
                .clients
                .iter()
                .filter_map(|client| Transactions::of(scenario, client))
                .collect();
        }
    }

    /// Takes turns until `has_ended` returns true between two of them.
    pub(super) fn play_load(&mut self, mut has_ended: impl FnMut(&mut Self) -> bool) {
        let retained = self.scenario.load.as_ref().and_then(|load| load.retained);
        let per_record = per_record(&self.scenario).unwrap_or(TURN);
        self.cluster.ignore_quiescence();
        while !self.is_over() && !has_ended(self) {
            let next_turn = self.cluster.now() + TURN;
            self.transact(per_record);
            if let Some(records) = retained.filter(|_| !self.is_over()) {
                self.cluster.retain(records);
            }
            self.cluster.run(next_turn, &Goal::Time);
        }
    }

    /// Lets each transactional producer write the records of one turn. Its calls wait for their responses.
    fn transact(&mut self, per_record: Span) {
        for position in 0..self.transactions.len() {
            self.transactions[position].owed += TURN;
            while let Some(call) = self.transactions[position].next_call(per_record) {
                let producer = &mut self.transactions[position];
                let result = transact(&mut self.cluster, &producer.client, &call, &Vec::new());
                if !matches!(result, Ok(CallResult::Done)) {
                    producer.restart();
                    break;
                }
            }
        }
    }
}
