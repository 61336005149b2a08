//! An idempotent producer with two requests in flight, and a new topic whose records are deleted.

use models::config::Config;
use models::message::Command;
use models::message::coordination::Call;
use models::rules::coordination::{Rules, UnknownProducer};
use models::terms::ids::{Node, RecordId, TopicIndex};
use models::terms::{Event, Lane};
use models::{Kafka, World};
use sim_search::Findings;

use super::hosted::{self, DATA, ExtraStep, Hosted, LEADER, PRODUCER, ledger};
use crate::Guard;

/// No record is appended twice.
pub const ONCE: &str = "no-duplicate-idempotent";
/// No record is appended before an earlier one of its producer.
pub const IN_ORDER: &str = "producer-order-kept";
const RECOGNISED: &str = "duplicate-recognised";
const DELETED: &str = "record-removed";

/// Maximum number of records without a response (`max.in.flight.requests.per.connection`).
const IN_FLIGHT: u8 = 2;

/// A producer and the rules of its partition.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::mechanisms::idempotence::Idempotence;
/// use checker::{Search, Verdict};
///
/// let today = Idempotence::new(3);
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Holds));
/// let before = Idempotence { producer_state: Guard::Off, ..today };
/// assert!(matches!(Search::breadth_first().run(&before).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Idempotence {
    /// Number of records.
    pub records: u8,
    /// Maximum number of requests that are sent twice.
    pub repeats: u8,
    /// The partition keeps the last sequence of a producer when its records are deleted (KAFKA-7190).
    pub producer_state: Guard,
    /// A partition that never had a record accepts only sequence 0 (KAFKA-15591).
    pub first_sequence: Guard,
}

impl Idempotence {
    /// Returns a producer that sends one request twice, and a partition with all rules.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            repeats: 1,
            producer_state: Guard::On,
            first_sequence: Guard::On,
        }
    }
}

/// Returns all records that the partition has had, in order.
fn appended(world: &World<'_>) -> Vec<RecordId> {
    let committed = ledger(world).promises(DATA).committed.values();
    committed.map(|known| known.stored.record).collect()
}

impl Hosted for Idempotence {
    fn config(&self, _: u8) -> Config {
        let unknown_producer = match (self.producer_state, self.first_sequence) {
            (Guard::Off, _) => UnknownProducer::Refused,
            (Guard::On, Guard::Off) => UnknownProducer::Accepted,
            (Guard::On, Guard::On) => UnknownProducer::UnlessEmpty,
        };
        let rules = Rules {
            unknown_producer,
            ..Rules::NEWEST
        };
        let mut config = hosted::cluster(2, self.records, rules, (IN_FLIGHT, None));
        config.topics[0].exists = false;
        config
    }

    fn budget(&self) -> Vec<u8> {
        vec![self.repeats]
    }

    fn disturbances(&self, world: &World<'_>) -> Vec<ExtraStep> {
        let (leader, promises) = (Node::Broker(LEADER), ledger(world).promises(DATA));
        let late = sim_core::Action::Environment(Event::Late(PRODUCER, leader, Lane::Client));
        let mut all = vec![ExtraStep(
            late,
            "the producer repeats its requests on another connection".into(),
            Some(0),
        )];
        if promises.decided.is_none() {
            let create = sim_core::Action::Command(Node::Controller, Command::CreateTopic(TopicIndex(0)));
            all.push(ExtraStep(create, "the topic is created".into(), None));
        } else if promises.committed.range(promises.purged..).next().is_some() {
            let delete = sim_core::Action::Command(leader, Command::DeleteRecords(DATA, None));
            all.push(ExtraStep(delete, "the partition deletes its records".into(), None));
        }
        all
    }

    fn claims(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        (vec![ONCE, IN_ORDER], vec![RECOGNISED, DELETED])
    }

    fn judge_step(
        &self,
        before: &World<'_>,
        action: &sim_core::Action<Kafka>,
        after: &World<'_>,
        found: &mut Findings,
    ) {
        if ledger(after).promises(DATA).purged > ledger(before).promises(DATA).purged {
            found.reached(DELETED);
        }
        let Some(Call::Produce(_, record, _)) = hosted::message(before, action) else {
            return;
        };
        let earlier = appended(before);
        let is_appended = appended(after).len() > earlier.len();
        match (earlier.contains(record), is_appended) {
            (true, true) => found.violated(ONCE),
            (true, false) => found.reached(RECOGNISED),
            (false, true) if (1..record.0).any(|other| !earlier.contains(&RecordId(other))) => found.violated(IN_ORDER),
            (false, _) => found,
        };
    }
}

hosted::system!(Idempotence as Idempotence);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    /// Returns the violated properties.
    fn violated(idempotence: Idempotence) -> Vec<&'static str> {
        let (violated, reaches_all) = violations(&idempotence);
        assert!(reaches_all);
        violated
    }

    #[test]
    fn each_rule_keeps_one_property() {
        let today = Idempotence {
            repeats: 2,
            ..Idempotence::new(3)
        };
        assert_eq!(violated(today), Vec::<&str>::new());
        let forgets = Idempotence {
            producer_state: Guard::Off,
            ..today
        };
        assert_eq!(violated(forgets), [ONCE]);
        let starts_anywhere = Idempotence {
            first_sequence: Guard::Off,
            ..today
        };
        // The refused batch makes the producer number all batches again, also one that the log has.
        assert_eq!(violated(starts_anywhere), [ONCE, IN_ORDER]);
    }
}
