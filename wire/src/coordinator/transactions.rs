//! Hosts the handlers of `models::coordinator::txn` on the leaders of `__transaction_state`.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::RequestId;
use models::coordinator::txn::{
    Config, Context, Effect, Input, Metadata, Request, Response, Timer, Transaction, TransactionState,
};
use models::message::{Code, Msg};
use models::state::log::Log;
use models::terms::ids::{BrokerId, Offset};
use scenarios::cluster::admin::Admin;
use scenarios::cluster::outside::{TRANSACTIONS_TOPIC, TransactionRules};

use super::markers::MarkerWrite;
use super::{APPEND_TIMEOUT, COMPACT_FROM, Pending, Place, undeleted};
use crate::edge::Edge;
use crate::simulation::{Simulation, Ticket};
use crate::store::Stored;

/// The pause before a coordinator repeats a write that a leader has refused.
pub(super) const BACKOFF: Duration = Duration::from_millis(100);

/// The transactions of all coordinators.
pub(crate) struct Transactions {
    config: Config,
    pub(crate) rules: TransactionRules,
    shards: BTreeMap<Place, Shard>,
    pending: BTreeMap<RequestId, Pending<Response>>,
    next_producer_id: i64,
    /// The virtual time of the next search for timers that are due.
    check: sim_core::Instant,
}

/// The transactions of one partition at one broker. Kafka: `TxnMetadataCacheEntry`.
#[derive(Default)]
struct Shard {
    transactions: BTreeMap<String, Transaction>,
    timers: BTreeMap<String, (Timer, Instant)>,
    appends: Vec<Append>,
    markers: Vec<(String, MarkerWrite)>,
    /// The end of the log after the last append.
    end: Offset,
}

/// A batch that waits for its replication.
struct Append {
    /// The `transactional.id` with its new state. `None` for the result of a compaction.
    entry: Option<(String, Option<Metadata>)>,
    ticket: Ticket,
    sent: Instant,
}

impl Transactions {
    pub(crate) fn new(simulation: &Simulation, first_producer_id: i64) -> Self {
        Self {
            config: simulation.cluster().transaction_config(),
            rules: simulation.cluster().transaction_rules(),
            shards: BTreeMap::new(),
            pending: BTreeMap::new(),
            next_producer_id: first_producer_id,
            check: simulation.cluster().now(),
        }
    }

    /// Returns an id that no producer has had.
    pub(crate) fn take_producer_id(&mut self) -> i64 {
        self.next_producer_id += 1;
        self.next_producer_id - 1
    }

    /// Returns the transactions of a coordinator.
    pub(crate) fn of(&self, broker: BrokerId) -> impl Iterator<Item = (&String, &Metadata)> {
        let own = self.shards.iter().filter(move |((at, _), _)| *at == broker);
        let all = own.flat_map(|(_, shard)| &shard.transactions);
        all.filter_map(|(id, transaction)| Some((id, transaction.metadata.as_ref()?)))
    }

    fn shard(&mut self, place: Place) -> &mut Shard {
        self.shards.get_mut(&place).expect("the partition is loaded")
    }
}

impl Edge {
    /// Loads the partition of a `transactional.id`, if this broker leads it.
    fn coordinate_transaction(&mut self, broker: BrokerId, id: &str, now: Instant) -> Result<Place, ResponseError> {
        if id.is_empty() {
            return Err(ResponseError::InvalidRequest);
        }
        let found = self.simulation.partition_for(broker, TRANSACTIONS_TOPIC, id);
        let place = (broker, found.ok_or(ResponseError::NotCoordinator)?.1);
        self.load_states(place, now).map(|()| place)
    }

    /// Returns the state of a `transactional.id` at its coordinator, if it has one.
    pub(crate) fn transaction(
        &mut self,
        broker: BrokerId,
        id: &str,
        now: Instant,
    ) -> Result<Option<&Metadata>, ResponseError> {
        let place = self.coordinate_transaction(broker, id, now)?;
        let known = self.transactions.shards[&place].transactions.get(id);
        Ok(known.and_then(|transaction| transaction.metadata.as_ref()))
    }

    /// Passes a request to the coordinator of a `transactional.id`.
    pub(crate) fn ask_transaction(
        &mut self,
        broker: BrokerId,
        id: &str,
        request: Request,
        now: Instant,
    ) -> Result<Pending<Response>, ResponseError> {
        let place = self.coordinate_transaction(broker, id, now)?;
        let (number, pending) = (RequestId(self.new_id()), Pending::default());
        self.transactions.pending.insert(number, Rc::clone(&pending));
        self.handle(place, id, Input::Request(number, request), now);
        Ok(pending)
    }

    /// Loads all partitions that a broker leads.
    pub(crate) fn load_transactions(&mut self, broker: BrokerId, now: Instant) -> Result<(), ResponseError> {
        let led = self.simulation.led(broker, TRANSACTIONS_TOPIC).into_iter();
        led.map(|place| self.load_states(place, now)).fold(Ok(()), Result::and)
    }

    /// Reads the last state of each `transactional.id` from a log, as soon as all of it is committed.
    fn load_states(&mut self, place: Place, now: Instant) -> Result<(), ResponseError> {
        let log = self
            .simulation
            .leaders_log(place)
            .ok_or(ResponseError::NotCoordinator)?;
        if self.transactions.shards.contains_key(&place) {
            return Ok(());
        }
        if log.high_watermark() < log.end() {
            return Err(ResponseError::CoordinatorLoadInProgress);
        }
        let (states, end) = (self.states(log), log.end());
        self.transactions.shards.insert(
            place,
            Shard {
                end,
                ..Shard::default()
            },
        );
        for (id, state) in states {
            self.with_transaction(place, &id, now, |transaction, context| {
                let (loaded, effects) = Transaction::load(state, context);
                *transaction = loaded;
                effects
            });
        }
        Ok(())
    }

    /// Returns the last state of each `transactional.id` in a log, without the deleted ones.
    fn states(&self, log: &Log) -> Vec<(String, Option<Metadata>)> {
        let mut last = BTreeMap::new();
        for batch in undeleted(log) {
            if let Some(Stored::States(states)) = self.store.get(batch) {
                last.extend(states.iter().map(|state| (&state.0, state)));
            }
        }
        last.into_values()
            .filter(|(_, state)| state.is_some())
            .cloned()
            .collect()
    }

    pub(super) fn advance_transactions(&mut self, now: Instant) {
        let simulated = self.simulation.cluster().now();
        let checks = simulated >= self.transactions.check;
        if checks {
            self.transactions.check = simulated + self.transactions.rules.check_interval;
        }
        let places: Vec<Place> = self.transactions.shards.keys().copied().collect();
        for place in places {
            let end = self.simulation.leaders_log(place).map(Log::end);
            let works = self.simulation.works(place.0);
            if end != Some(self.transactions.shard(place).end) || works && !self.report_appends(place, now) {
                self.resign(place, now);
            } else if works {
                self.advance_markers(place, now);
                if checks {
                    self.fire_timers(place, now);
                }
                self.compact_states(place, now);
            }
        }
    }

    fn resign(&mut self, place: Place, now: Instant) {
        let ids: Vec<String> = self.transactions.shard(place).transactions.keys().cloned().collect();
        ids.iter().for_each(|id| self.handle(place, id, Input::Resigned, now));
        self.transactions.shards.remove(&place);
    }

    /// Returns false if an append has failed. The end of a transaction waits until enough replicas are in sync.
    fn report_appends(&mut self, place: Place, now: Instant) -> bool {
        for append in std::mem::take(&mut self.transactions.shard(place).appends) {
            let result = append.ticket.get().map(|response| match response {
                Msg::Produced { result, .. } => *result,
                other => unreachable!("the response to a batch is {other:?}"),
            });
            let is_end =
                matches!(&append.entry, Some((_, Some(own))) if matches!(own.state, TransactionState::Complete(_)));
            match (result, &append.entry) {
                (Some(Ok(_)), Some((id, _))) => self.handle(place, id, Input::Appended, now),
                (Some(Ok(base)), None) => {
                    let _ = self
                        .simulation
                        .administer(Admin::DeleteRecords(place.0, place.1, Some(base)));
                }
                (Some(Err(Code::NotEnoughReplicas)), _) if is_end => match now < append.sent + BACKOFF {
                    true => self.transactions.shard(place).appends.push(append),
                    false => self.append_states(place, append.entry, now),
                },
                (None, _) if now < append.sent + APPEND_TIMEOUT => self.transactions.shard(place).appends.push(append),
                (None | Some(Err(_)), _) => return false,
            }
        }
        true
    }

    fn advance_markers(&mut self, place: Place, now: Instant) {
        for (id, mut write) in std::mem::take(&mut self.transactions.shard(place).markers) {
            match write.poll(self, place, now) {
                None => self.transactions.shard(place).markers.push((id, write)),
                Some(Ok(())) => self.handle(place, &id, Input::MarkerWritten(write.partition), now),
                Some(Err(error)) => self.warn(format!(
                    "transactional.id={id}: {} refuses its marker with {error}, so the transaction does not end",
                    write.partition
                )),
            }
        }
    }

    fn fire_timers(&mut self, place: Place, now: Instant) {
        let timers = &mut self.transactions.shard(place).timers;
        let (due, later) = std::mem::take(timers).into_iter().partition(|(_, (_, at))| *at <= now);
        *timers = later;
        for (id, (timer, _)) in due {
            if timer == Timer::Timeout {
                self.notes
                    .push(format!("transactional.id={id}: its transaction has timed out"));
            }
            self.handle(place, &id, Input::Fired(timer), now);
        }
    }

    /// Appends the last state of each `transactional.id` to a long log, as the coordinator of groups does.
    fn compact_states(&mut self, place: Place, now: Instant) {
        let log = self.simulation.leaders_log(place);
        let is_long = log.is_some_and(|log| undeleted(log).len() >= COMPACT_FROM);
        let appends = &self.transactions.shard(place).appends;
        if is_long && appends.iter().all(|append| append.entry.is_some()) {
            self.append_states(place, None, now);
        }
    }

    /// Writes a new state to the log. Without one, writes the last state of each `transactional.id` again.
    fn append_states(&mut self, place: Place, entry: Option<(String, Option<Metadata>)>, now: Instant) {
        let all = || self.simulation.leaders_log(place).map(|log| self.states(log));
        let states = entry.clone().map(|entry| vec![entry]).or_else(all).unwrap_or_default();
        let ticket = self.write(place, Stored::States(states));
        let end = self.simulation.leaders_log(place).map(Log::end);
        let shard = self.transactions.shard(place);
        shard.end = end.unwrap_or(shard.end);
        shard.appends.push(Append {
            entry,
            ticket,
            sent: now,
        });
    }

    fn handle(&mut self, place: Place, id: &str, input: Input, now: Instant) {
        self.with_transaction(place, id, now, |transaction, context| {
            transaction.handle(input, context)
        });
    }

    /// Runs a handler of a `transactional.id`, and performs its effects.
    fn with_transaction(
        &mut self,
        place: Place,
        id: &str,
        now: Instant,
        handler: impl FnOnce(&mut Transaction, &Context<'_>) -> Vec<Effect>,
    ) {
        let mut transaction = self
            .transactions
            .shard(place)
            .transactions
            .remove(id)
            .unwrap_or_default();
        let context = Context {
            config: &self.transactions.config,
            now: self.calendar.at(now),
            next_producer_id: self.transactions.next_producer_id,
        };
        let effects = handler(&mut transaction, &context);
        if transaction != Transaction::default() {
            self.transactions
                .shard(place)
                .transactions
                .insert(id.to_owned(), transaction);
        }
        for effect in effects {
            let shard = self.transactions.shard(place);
            match effect {
                Effect::Respond(number, response) => {
                    if let Some(pending) = self.transactions.pending.remove(&number) {
                        pending.get_or_init(|| response);
                    }
                }
                Effect::SetTimer(Some((timer, span))) => {
                    let at = now + Duration::from_micros(span.as_us());
                    shard.timers.insert(id.to_owned(), (timer, at));
                }
                Effect::SetTimer(None) => drop(shard.timers.remove(id)),
                Effect::Append(state) => self.append_states(place, Some((id.to_owned(), state)), now),
                Effect::WriteMarker(partition, marker) => {
                    shard
                        .markers
                        .push((id.to_owned(), MarkerWrite::new(partition, marker, now)));
                }
                Effect::TakeProducerId => drop(self.transactions.take_producer_id()),
            }
        }
    }
}
