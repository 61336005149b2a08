//! Gives the transaction coordinators their inputs under virtual time, and performs their effects.

use models::coordinator::txn::{Config, Context, Effect, Input, Marker, Request, Response, Timer, Transaction};
use models::coordinator::{CoordinatorError, RequestId, TopicPartition};
use models::terms::ids::BrokerId;
use sim_core::{Instant, Span};

use super::storage::{TRANSACTION_STATE, Task, Write};
use super::{Coordinated, Mark, Transactions};
use crate::cluster::Cluster;
use crate::cluster::driver::{Goal, Guide};
use crate::cluster::groups::{requested, responded};
use crate::cluster::names;
use crate::cluster::state::is_working;
use crate::cluster::view::controlled;

/// Number of producer ids that a coordinator reserves at once.
const BLOCK: i64 = 1_000;

/// `retry.backoff.ms`
const BACKOFF: Span = Span::from_ms(100);

impl Transactions {
    /// Returns the next producer id of a broker, from its block or from the next free one.
    fn next_id(&self, broker: BrokerId) -> i64 {
        let known = self.next_ids.get(&broker).copied();
        known.filter(|id| id % BLOCK != 0).unwrap_or(self.blocks * BLOCK)
    }

    /// Returns the next producer id of a broker, and uses it up.
    pub(in crate::cluster) fn take_id(&mut self, broker: BrokerId) -> i64 {
        let id = self.next_id(broker);
        self.blocks += i64::from(id % BLOCK == 0);
        self.next_ids.insert(broker, id + 1);
        id
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the settings of all transaction coordinators.
    pub fn transaction_config(&self) -> Config {
        let today = Config::default();
        Config {
            timeout_max: self.millis("transaction.max.timeout.ms", today.timeout_max),
            expiration: self.millis("transactional.id.expiration.ms", today.expiration),
            fence_epochs: if self.version() == (4, 0) {
                2
            } else {
                today.fence_epochs
            },
        }
    }

    /// Returns the interval at which a coordinator aborts the transactions that have timed out.
    pub(in crate::cluster) fn timeout_check_interval(&self) -> Span {
        let default = Span::from_s(if self.version() >= (2, 5) { 10 } else { 60 });
        self.millis("transaction.abort.timed.out.transaction.cleanup.interval.ms", default)
    }

    /// Returns the time of the periodic check that fires a timer. Kafka: `TransactionStateManager`.
    fn checked_at(&self, timer: Timer, due: Instant) -> Instant {
        let interval = match timer {
            Timer::Timeout => self.timeout_check_interval(),
            Timer::Expiry => self.millis(
                "transaction.remove.expired.transaction.cleanup.interval.ms",
                Span::from_s(3_600),
            ),
        };
        let (first, interval) = (
            self.transactions.first_check.unwrap_or_default(),
            interval.max(Span::from_ms(1)),
        );
        first + interval * due.saturating_since(first).as_us().div_ceil(interval.as_us())
    }

    /// Runs a handler of a `transactional.id`, and performs its effects.
    fn with_transaction(&mut self, id: &str, handler: impl FnOnce(&mut Transaction, &Context<'_>) -> Vec<Effect>) {
        let now = self.timed.now();
        let broker = self
            .transactions
            .transactions
            .get(id)
            .and_then(|known| known.coordinator);
        let context = Context {
            config: &self.transaction_config(),
            now,
            next_producer_id: broker.map_or(-1, |broker| self.transactions.next_id(broker)),
        };
        self.transactions.first_check.get_or_insert(now);
        for effect in handler(&mut self.coordinated(id).transaction, &context) {
            match effect {
                Effect::Respond(request, response) => self.transactions.response = Some((request, response)),
                Effect::SetTimer(timer) => {
                    self.coordinated(id).timer = timer.map(|(timer, span)| (timer, self.checked_at(timer, now + span)));
                }
                Effect::Append(entry) => self.transactions.waiting.push_back(Write {
                    id: id.to_owned(),
                    task: Task::Store(entry),
                }),
                Effect::WriteMarker(partition, marker) => self.write_marker(id, partition, marker),
                Effect::TakeProducerId => drop(broker.map(|broker| self.transactions.take_id(broker))),
            }
        }
    }

    pub(super) fn coordinated(&mut self, id: &str) -> &mut Coordinated {
        self.transactions.transactions.entry(id.to_owned()).or_default()
    }

    pub(super) fn handle_transaction(&mut self, id: &str, input: Input) {
        self.with_transaction(id, |transaction, context| transaction.handle(input, context));
    }

    /// Writes a marker. The coordinator of groups writes those of `__consumer_offsets`.
    fn write_marker(&mut self, id: &str, partition: TopicPartition, Marker { producer, outcome }: Marker) {
        let place = names::partition(self.timed.world.config(), &responded(&partition));
        let Some(place) = place.filter(|_| self.has_topic(&partition.topic)) else {
            return self.handle_transaction(id, Input::MarkerWritten(partition));
        };
        let groups = self.transactions.transactions[id].groups.iter();
        let groups: Vec<String> = groups
            .filter(|group| self.partition_of_group(group) == Some(place))
            .cloned()
            .collect();
        if !groups.is_empty() {
            groups
                .iter()
                .for_each(|group| self.end_pending(group, producer.id, outcome));
            self.coordinated(id).group_markers.insert(place, groups);
            return;
        }
        let own = self.partition_for(TRANSACTION_STATE, id);
        let state = own.and_then(|own| controlled(&self.timed.world).partition(own));
        let epoch = state.map_or(0, |state| i32::from(state.leader_epoch.0));
        let task = Task::Write(place, None, Mark::Ended(producer, outcome, epoch, self.timed.now()));
        self.transactions.waiting.push_back(Write {
            id: id.to_owned(),
            task,
        });
    }

    /// Sends a request to the coordinator, and repeats it after a retriable error. Returns `None` without a response before `end`.
    pub(super) fn ask_coordinator(&mut self, id: &str, request: &Request, end: Instant) -> Option<Response> {
        let place = self.partition_for(TRANSACTION_STATE, id)?;
        while self.run(end, &Goal::Led(place)) {
            if !self.transactions.transactions.contains_key(id) {
                self.coordinated(id).coordinator = self.working_leader(place);
            }
            self.follow_coordinator(id);
            self.transactions.asked += 1;
            let number = RequestId(self.transactions.asked);
            self.handle_transaction(id, Input::Request(number, request.clone()));
            let is_late = !self.run(end, &Goal::TransactionsWritten);
            match self.transactions.response.take().filter(|(own, _)| *own == number) {
                Some((_, Err(CoordinatorError::ConcurrentTransactions | CoordinatorError::NotCoordinator))) | None => {}
                Some((_, response)) => return Some(response),
            }
            self.run(end.min(self.timed.now() + BACKOFF), &Goal::Time);
            if is_late || self.timed.now() >= end {
                break;
            }
        }
        None
    }

    /// Lets a new leader of the partition load a `transactional.id`. A write of the former coordinator that is in flight ends first.
    fn follow_coordinator(&mut self, id: &str) {
        let coordinator = self
            .partition_for(TRANSACTION_STATE, id)
            .and_then(|place| self.working_leader(place));
        let before = self.transactions.transactions[id].coordinator;
        let writes = self
            .transactions
            .writing
            .as_ref()
            .is_some_and(|(_, write)| write.id == id && !write.is_record_of(id));
        if before == coordinator || coordinator.is_some() && writes {
            return;
        }
        self.coordinated(id).coordinator = coordinator;
        // A broker that starts again reserves new producer ids.
        if let Some(before) = before.filter(|before| !is_working(&self.timed.world, *before)) {
            self.transactions.next_ids.remove(&before);
        }
        let Some(coordinator) = coordinator else { return };
        let text = format!("transactional.id={id}: broker {coordinator} coordinates it now");
        self.guide.noted(self.timed.now(), text);
        self.handle_transaction(id, Input::Resigned);
        self.transactions
            .waiting
            .retain(|write| write.id != id || write.is_record_of(id));
        self.coordinated(id).group_markers.clear();
        let entry = self.stored_transaction(id);
        self.with_transaction(id, |transaction, context| {
            let (loaded, effects) = Transaction::load(entry, context);
            *transaction = loaded;
            effects
        });
    }

    /// Follows the leaders, fires the timers that are due, and sends the next write.
    pub(in crate::cluster) fn advance_transactions(&mut self) {
        if self.transactions.transactions.is_empty() && self.transactions.waiting.is_empty() {
            return;
        }
        self.finish_transaction_write();
        let now = self.timed.now();
        for id in self.transactions.transactions.keys().cloned().collect::<Vec<_>>() {
            self.follow_coordinator(&id);
            let known = self.coordinated(&id);
            let works = known.coordinator.is_some();
            if let Some((timer, _)) = known.timer.take_if(|(_, at)| works && *at <= now) {
                let text = match timer {
                    Timer::Timeout => "its transaction has timed out",
                    Timer::Expiry => "expired, because it was not used",
                };
                self.guide.noted(now, format!("transactional.id={id}: {text}"));
                self.handle_transaction(&id, Input::Fired(timer));
            }
            for (place, groups) in self.coordinated(&id).group_markers.clone() {
                if groups.iter().all(|group| self.has_answered(group)) {
                    self.coordinated(&id).group_markers.remove(&place);
                    let partition = requested(&names::name(self.timed.world.config(), place));
                    self.handle_transaction(&id, Input::MarkerWritten(partition));
                }
            }
        }
        self.send_transaction_write();
    }
}
