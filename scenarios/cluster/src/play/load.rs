//! Plays the load of a scenario: transactions and retention take turns, while the other clients and the faults go on.

use models::library::transactional::CallResult;
use sim_core::Span;
use sim_formats::scenario::schema::Scenario;

use super::Player;
use super::repeated_transactions::Transactions;
use crate::applications::transact;
use crate::driver::Goal;

/// The time between two turns. It is no multiple of a usual interval, so the turns see the clients at different points of their work.
const TURN: Span = Span::from_ms(997);

/// Returns the time in which each producer of a scenario with a load writes one record.
pub(super) fn per_record(scenario: &Scenario) -> Option<Span> {
    let producers = scenario.writes().count().max(1) as u64;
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
            if !self.cluster.are_writes_paused() {
                self.transact(per_record);
            }
            if let Some(records) = retained
                && !self.is_over()
            {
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
