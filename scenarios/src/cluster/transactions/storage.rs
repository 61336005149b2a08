//! The records of `__transaction_state`, and the order in which coordinators write states, records and markers.

use models::coordinator::txn::{Input, Metadata};
use models::terms::ids::{Partition, RecordId};
use sim_core::Action;

use super::{Mark, TRANSACTIONS};
use crate::cluster::Cluster;
use crate::cluster::build::MIN_ISR;
use crate::cluster::driver::Guide;
use crate::cluster::execute::Reply;
use crate::cluster::groups::requested;
use crate::cluster::names::{name, topic};
use crate::cluster::writers::write;
use crate::command::ProduceResult;

/// The topic with the states of all transactions.
pub(crate) const TRANSACTION_STATE: &str = "__transaction_state";

/// `transaction.state.log.num.partitions`
pub(crate) const STATE_PARTITIONS: u32 = 50;

/// The settings of this topic. Kafka: `TransactionCoordinator.transactionStateTopicConfigs`.
const SETTINGS: [(&str, &str); 4] = [
    ("compression.type", "uncompressed"),
    ("cleanup.policy", "compact"),
    ("segment.bytes", "104857600"),
    ("unclean.leader.election.enable", "false"),
];

/// Something that a coordinator writes.
#[derive(Clone, Debug)]
pub(super) enum Task {
    /// The state of a `transactional.id`. `None` deletes it.
    Store(Option<Metadata>),
    /// A record with its value, or a marker.
    Write(Partition, Option<String>, Mark),
}

/// A write for a `transactional.id`. Those for the same one keep their order.
#[derive(Clone, Debug)]
pub(super) struct Write {
    pub(super) id: String,
    pub(super) task: Task,
}

impl Write {
    /// Returns true for a record of this `transactional.id`, but not for a state or a marker.
    pub(super) fn is_record_of(&self, id: &str) -> bool {
        self.id == id && matches!(self.task, Task::Write(_, Some(_), _))
    }

    /// Returns true for the end of a transaction in a partition.
    pub(super) fn is_marker(&self) -> bool {
        matches!(self.task, Task::Write(_, _, Mark::Ended(..)))
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Creates `__transaction_state` if a client uses it for the first time. Returns false if the cluster cannot have it.
    pub(in crate::cluster) fn create_state_topic(&mut self) -> bool {
        let config = self.timed.world.config();
        let Some(index) = topic(config, TRANSACTION_STATE) else {
            return false;
        };
        let min_isr = config.topics[usize::from(index.0)].settings.min_isr.to_string();
        let settings = SETTINGS.into_iter().chain([(MIN_ISR, min_isr.as_str())]);
        self.create_internal(TRANSACTION_STATE, &settings.collect::<Vec<_>>())
    }

    /// Returns the state of a transaction in the log of its coordinator.
    pub(super) fn stored_transaction(&self, id: &str) -> Option<Metadata> {
        let place = self.partition_for(TRANSACTION_STATE, id)?;
        let log = self.log(self.working_leader(place)?, place)?;
        let records = log.records(log.start(), log.end());
        let stored = records.filter_map(|(_, record, _)| self.transactions.stored.get(&record));
        let own = stored.filter(|(stored, _)| stored == id).last();
        own.and_then(|(_, entry)| entry.clone())
    }

    /// Returns the writes that come next, with their places in the queue. Those of a `transactional.id` keep their order, but a marker
    /// does not wait for the markers of other partitions. Kafka: `TransactionMarkerChannelManager`.
    fn next_writes(&self) -> impl Iterator<Item = (usize, &Write)> {
        let waiting = &self.transactions.waiting;
        let is_first = |(at, write): &(usize, &Write)| {
            let may_pass = |earlier: &Write| earlier.is_marker() && write.is_marker();
            let mut earlier = waiting.iter().take(*at);
            earlier.all(|earlier| earlier.id != write.id || may_pass(earlier))
        };
        waiting.iter().enumerate().filter(is_first)
    }

    fn place_of(&self, write: &Write) -> Option<Partition> {
        match &write.task {
            Task::Store(_) => self.partition_for(TRANSACTION_STATE, &write.id),
            Task::Write(partition, ..) => Some(*partition),
        }
    }

    fn is_possible(&self, write: &Write) -> bool {
        self.place_of(write)
            .and_then(|place| self.working_leader(place))
            .is_some()
    }

    /// Returns true if nothing is left to write but records and markers for partitions without leaders.
    pub(in crate::cluster) fn are_transactions_written(&self) -> bool {
        let is_blocked = |write: &Write| matches!(write.task, Task::Write(..)) && !self.is_possible(write);
        let mut group_markers = self
            .transactions
            .transactions
            .values()
            .flat_map(|known| known.group_markers.keys());
        self.transactions.writing.is_none()
            && self.next_writes().all(|(_, write)| is_blocked(write))
            && group_markers.all(|place| self.working_leader(*place).is_none())
    }

    /// Takes the response to the last write. A write that fails is repeated.
    pub(super) fn finish_transaction_write(&mut self) {
        let reply = self
            .transactions
            .writing
            .as_ref()
            .and_then(|(ticket, _)| self.reply(*ticket));
        let Some(reply) = reply.cloned() else { return };
        let Some((_, write)) = self.transactions.writing.take() else {
            return;
        };
        let Reply::Produced(ProduceResult::At(_, offset)) = reply else {
            return self.transactions.waiting.push_front(write);
        };
        match write.task {
            Task::Store(_) => self.handle_transaction(&write.id, Input::Appended),
            Task::Write(place, _, Mark::Written(producer, sequence, _)) => {
                let mut all = self.transactions.written.iter_mut().rev();
                let own = all.find(|one| (one.partition, one.producer, one.sequence) == (place, producer, sequence));
                own.into_iter().for_each(|own| own.offset = Some(offset.0));
            }
            // The marker of an operator has no coordinator.
            Task::Write(..) if write.id.is_empty() => {}
            Task::Write(place, _, Mark::Ended(..)) => {
                let partition = requested(&name(self.timed.world.config(), place));
                self.handle_transaction(&write.id, Input::MarkerWritten(partition));
            }
        }
    }

    /// Sends the next write whose partition has a leader.
    pub(super) fn send_transaction_write(&mut self) {
        let is_free = self.transactions.writing.is_none();
        let next = self.next_writes().find(|(_, write)| is_free && self.is_possible(write));
        let next = next.and_then(|(at, write)| Some((at, self.place_of(write)?)));
        if let Some((at, place)) = next
            && let Some(next) = self.transactions.waiting.remove(at)
        {
            self.send_write(next, place);
        }
    }

    fn send_write(&mut self, next: Write, place: Partition) {
        let Some(writer) = self.writer(TRANSACTIONS) else {
            return;
        };
        let ticket = self.ticket();
        let number = self.timed.world.config().placed(place).number;
        let (key, value, text) = match &next.task {
            Task::Store(entry) => {
                let state = entry.as_ref().map(|entry| entry.state.name());
                let text = format!("{}: {}", next.id, state.unwrap_or("deleted"));
                (Some(next.id.clone()), state.map(str::to_owned), text)
            }
            Task::Write(_, Some(value), _) => (None, Some(value.clone()), value.clone()),
            Task::Write(_, None, Mark::Ended(_, outcome, ..)) => (None, None, outcome.marker().to_owned()),
            Task::Write(_, None, Mark::Written(..)) => (None, None, String::new()),
        };
        let records: Vec<RecordId> = self.clients.send_together(ticket, number, [(key, value)].into_iter());
        for record in &records {
            if let Task::Store(entry) = &next.task {
                let stored = (next.id.clone(), entry.clone());
                self.transactions.stored.insert(*record, stored);
            }
            self.guide.named(*record, &text);
        }
        if let Task::Write(_, _, mark) = next.task {
            self.clients.mark(&records, mark);
        }
        self.transactions.writing = Some((ticket, next));
        self.perform(&Action::Command(writer, write(place, records, u8::MAX)));
    }
}
