//! A transactional producer, its coordinator and one partition. Requests and markers may arrive late.

use checker::properties::{exactly_once, transaction_ends};
use models::config::Config;
use models::config::coordination::Workload;
use models::coordinator::{TxnResult, txn};
use models::decisions::producers::decided;
use models::message::coordination::Call;
use models::rules::coordination::{MarkerEpoch, Rules};
use models::state::slots::{Slot, Value};
use models::terms::ids::{Node, TransactionIndex};
use models::terms::{CoordinatorTimer, Event, Lane, Timer};
use models::{Kafka, World};
use sim_search::Findings;

use super::hosted::{self, DATA, ExtraStep, Hosted, LEADER, PRODUCER, ledger, switch};
use crate::Guard;

/// Readers of committed records see all records of a committed transaction, and no other ones.
pub const ATOMIC: &str = "transaction-is-atomic";
/// No transaction stays open after its producer and its coordinator have finished.
pub const ENDS: &str = "transaction-ends";
const COMMITTED: &str = "transaction-committed";
const ABORTED: &str = "transaction-aborted";
const REFUSED_LATE: &str = "late-request-refused";

/// A producer with its transactions, and the rules of its brokers.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::mechanisms::transactions::{Faults, Transactions};
/// use checker::{Search, Verdict};
///
/// let late = Faults { repeat: 1, ..Faults::default() };
/// let today = Transactions { faults: late, ..Transactions::new(1) };
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Holds));
/// let before = Transactions { epoch_per_transaction: Guard::Off, ..today };
/// assert!(matches!(Search::breadth_first().run(&before).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transactions {
    /// Number of records in each of the two transactions.
    pub records: u8,
    /// Maximum number of faults.
    pub faults: Faults,
    /// The leader of a partition asks the coordinator whether a transaction is open (KIP-890, part 1).
    pub verification: Guard,
    /// Each transaction has its own producer epoch (KIP-890, part 2).
    pub epoch_per_transaction: Guard,
    /// A transaction that is aborted after its timeout gets a new producer epoch (KAFKA-6119).
    pub fence_on_timeout: Guard,
    /// A partition refuses markers of former coordinators (KAFKA-9144).
    pub coordinator_epoch: Guard,
}

/// The number of faults of each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Faults {
    /// The producer does not wait for the response to a write.
    pub late: u8,
    /// The producer sends the end of a transaction again.
    pub repeat: u8,
    /// A transaction reaches its timeout.
    pub expiry: u8,
    /// Another broker becomes the coordinator.
    pub change: u8,
}

const ID: TransactionIndex = TransactionIndex(0);

impl Transactions {
    /// Returns a producer without faults, on brokers with all rules.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            faults: Faults::default(),
            verification: Guard::On,
            epoch_per_transaction: Guard::On,
            fence_on_timeout: Guard::On,
            coordinator_epoch: Guard::On,
        }
    }

    fn has_late_requests(&self) -> bool {
        self.faults.late > 0 || self.faults.repeat > 0 || self.faults.change > 0
    }

    /// Leaders check markers as 4.0 does. The check of 4.2 would make up for `coordinator_epoch`.
    fn rules(&self) -> Rules {
        Rules {
            txn_verification: switch(self.verification),
            txn_epoch_bump: switch(self.epoch_per_transaction),
            timeout_fences: switch(self.fence_on_timeout),
            coordinator_epoch: switch(self.coordinator_epoch),
            marker_epoch: MarkerEpoch::AtLeast,
            ..Rules::NEWEST
        }
    }
}

impl Hosted for Transactions {
    /// The first transaction ends in one way, and the second one in the other.
    const PLANS: u8 = 2;

    fn config(&self, plan: u8) -> Config {
        let mut ends = vec![TxnResult::Commit, TxnResult::Abort];
        ends.rotate_left(plan.into());
        let workload = Workload {
            id: ID,
            records: self.records.into(),
            ends,
        };
        let moves = self.faults.change > 0;
        let mut config = hosted::cluster(2 + u8::from(moves), 2 * self.records, self.rules(), (1, Some(workload)));
        let id = hosted::add_home(&mut config, "__transaction_state", "p", moves);
        config
            .coordination
            .iter_mut()
            .for_each(|own| own.transactions.push(id.clone()));
        config
    }

    fn budget(&self) -> Vec<u8> {
        vec![
            self.faults.late,
            self.faults.repeat,
            self.faults.expiry,
            self.faults.change,
        ]
    }

    fn disturbances(&self, world: &World<'_>) -> Vec<ExtraStep> {
        use sim_core::Action::{Deliver, Environment, Fire};
        let (id, home) = hosted::coordinator(world);
        let (coordinator, timeout) = (
            Node::Broker(id),
            Timer::Coordinator(home, CoordinatorTimer::Timeout(ID)),
        );
        let mut all = vec![
            ExtraStep(
                Fire(PRODUCER, Timer::Delivery),
                "the producer gives up a write, and aborts".into(),
                Some(0),
            ),
            ExtraStep(
                Fire(coordinator, timeout),
                "the transaction reaches its timeout".into(),
                Some(2),
            ),
            hosted::change(world, 3),
        ];
        let next = hosted::message(world, &Deliver(Slot::Queue(PRODUCER, coordinator, Lane::Client)));
        if matches!(next, Some(Call::Transaction(_, _, txn::Request::End(..)))) {
            let late = Environment(Event::Late(PRODUCER, coordinator, Lane::Client));
            all.push(ExtraStep(
                late,
                "the producer repeats EndTxn on another connection".into(),
                Some(1),
            ));
        }
        all
    }

    fn claims(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        let late = self.has_late_requests().then_some(REFUSED_LATE);
        (
            vec![ATOMIC, ENDS],
            [COMMITTED, ABORTED].into_iter().chain(late).collect(),
        )
    }

    fn judge_step(
        &self,
        before: &World<'_>,
        action: &sim_core::Action<Kafka>,
        after: &World<'_>,
        found: &mut Findings,
    ) {
        if hosted::violates::<exactly_once::ExactlyOnce>(after) {
            found.violated(ATOMIC);
        }
        if checker::quiescence::is_at_rest(after) && transaction_ends::check_world(after).is_err() {
            found.violated(ENDS);
        }
        if let Value::Log(log) = after.get(Slot::Log(LEADER, DATA)) {
            for (_, outcome) in decided(log.batches(), log.end()) {
                found.reached(if outcome == TxnResult::Commit {
                    COMMITTED
                } else {
                    ABORTED
                });
            }
        }
        let count = |world: &World<'_>, partition| ledger(world).promises(partition).committed.len();
        let appends = after
            .config()
            .all_partitions()
            .any(|partition| count(after, partition) > count(before, partition));
        let is_refused = hosted::message(before, action).is_some() && !appends;
        let is_late = matches!(action, sim_core::Action::DeliverOverdue(_))
            || !matches!(hosted::message(before, action), Some(Call::Transaction(..)));
        if is_refused && is_late && self.has_late_requests() {
            found.reached(REFUSED_LATE);
        }
    }
}

hosted::system!(Transactions as Transactions);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    #[test]
    fn with_all_rules_late_requests_break_no_transaction() {
        let faults = Faults {
            late: 1,
            repeat: 1,
            ..Faults::default()
        };
        assert_eq!(
            violations(&Transactions {
                faults,
                ..Transactions::new(1)
            }),
            (vec![], true)
        );
    }

    #[test]
    fn without_verification_a_late_write_stays_open_or_joins_the_next_transaction() {
        let unverified = Transactions {
            faults: Faults {
                late: 1,
                ..Faults::default()
            },
            epoch_per_transaction: Guard::Off,
            verification: Guard::Off,
            ..Transactions::new(1)
        };
        assert_eq!(violations(&unverified).0, [ATOMIC, ENDS]);
    }
}
