//! The calls of a transactional producer. Each one waits for its responses. Kafka: `TransactionManager`.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::group::{self, Commit, Committed};
use models::coordinator::txn::{Request, Response, Version};
use models::coordinator::{CoordinatorError, Outcome};
use models::terms::ids::Partition;
use sim_core::{Instant, Span};

use super::{Mark, Producer, TIMEOUT, Written};
use crate::cluster::Cluster;
use crate::cluster::build::NEVER;
use crate::cluster::coordinators::{Call, Reply, Sender, TRANSACTION_STATE, TRANSACTIONS, Tries};
use crate::cluster::driver::{Goal, Guide};
use crate::cluster::execute::NotModelled;
use crate::cluster::groups::requested;
use crate::cluster::names;
use crate::groups::Library;
use crate::tools::TopicPartition;
use crate::tools::transactions::Answer;

/// How long a script waits after a call, so that its next event sees the markers.
const MARKER_PATIENCE: Span = Span::from_s(1);

/// A client with a `transactional.id`.
#[derive(Clone, Debug)]
pub(super) struct Client {
    /// Unique among all clients of the run.
    number: u32,
    id: String,
    library: Library,
    version: Version,
    producer: Producer,
    has_begun: bool,
    /// The number of its transaction, counted over all clients.
    transaction: u32,
    /// The partitions that the coordinator has added to its transaction.
    partitions: BTreeSet<Partition>,
    /// The end of the transaction that got no response. The client can only repeat it.
    unfinished: Option<Outcome>,
    /// The error of all further calls. An abort clears [`Answer::MustAbort`].
    error: Option<Answer>,
    /// The next sequence number in each partition.
    sequences: BTreeMap<Partition, u32>,
}

impl Client {
    /// Returns the result of a call that failed, and keeps an error that lasts. `is_produce` is true if a leader has refused.
    fn fail(&mut self, error: CoordinatorError, is_produce: bool) -> Answer {
        let answer = match error {
            CoordinatorError::InvalidProducerIdMapping => Answer::Unknown,
            _ if is_produce && self.library == Library::Java => Answer::MustAbort,
            _ => Answer::Fenced,
        };
        self.error = Some(answer);
        answer
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `initTransactions` of the Java client: gives it the next epoch of its `transactional.id`. Aborts a transaction that an older
    /// client has left open.
    ///
    /// # Errors
    /// If the cluster has no client for transactions, or its release has no transactions.
    pub fn init_transactions(&mut self, client: &str, id: &str, timeout: Span) -> Result<Answer, NotModelled> {
        self.init_transactions_of(Library::Java, client, id, timeout)
    }

    /// Like [`Self::init_transactions`], for a client of this library. Only the Java client has version 2 of the protocol (KIP-890).
    ///
    /// # Errors
    /// If the cluster has no client for transactions, or its release has no transactions.
    pub fn init_transactions_of(
        &mut self,
        library: Library,
        client: &str,
        id: &str,
        timeout: Span,
    ) -> Result<Answer, NotModelled> {
        self.require("a transaction", (0, 11))?;
        self.room_for_internal_topic(TRANSACTION_STATE)?;
        if self.producer(TRANSACTIONS, true).is_err() || !self.create_state_topic() {
            return Err(NotModelled("this cluster has no transactions".to_owned()));
        }
        let (number, request) = (
            self.transactions.next_number(),
            Request::Init { timeout, current: None },
        );
        let (producer, error) = match self.ask_coordinator((number, id), &request, self.timed.now() + TIMEOUT) {
            Some(Ok(producer)) => (producer, None),
            Some(Err(_)) => (Producer::default(), Some(Answer::InvalidTimeout)),
            None => (Producer::default(), Some(Answer::TimedOut)),
        };
        let known = Client {
            number,
            id: id.to_owned(),
            library,
            version: match library == Library::Java && self.version() >= (4, 0) {
                true => Version::Two,
                false => Version::One,
            },
            producer,
            has_begun: false,
            transaction: self.transactions.next_number(),
            partitions: BTreeSet::new(),
            unfinished: None,
            error,
            sequences: BTreeMap::new(),
        };
        self.transactions.clients.insert(client.to_owned(), known);
        Ok(error.unwrap_or(Answer::Done))
    }

    /// `beginTransaction`: sends no request.
    pub fn begin_transaction(&mut self, client: &str) -> Answer {
        let client = self.transactions.clients.get_mut(client);
        let error = client.and_then(|client| {
            client.has_begun = true;
            client.error
        });
        error.unwrap_or(Answer::Done)
    }

    /// Returns the name that the library of a client has for a result.
    pub fn answer_name(&self, client: &str, answer: Answer) -> &'static str {
        match self.transactions.clients.get(client).map(|client| client.library) {
            Some(Library::Java) => answer.java_name(),
            Some(Library::Librdkafka) | None => answer.name(),
        }
    }

    /// Writes a record in the transaction of a client. The first record begins the transaction.
    ///
    /// # Errors
    /// If the client has no `transactional.id`, or the partition does not exist.
    pub fn produce_in_transaction(
        &mut self,
        client: &str,
        partition: &TopicPartition,
        value: &str,
    ) -> Result<Answer, NotModelled> {
        let place = names::partition(self.timed.world.config(), partition);
        let place = place.ok_or_else(|| NotModelled(format!("there is no partition {partition}")))?;
        self.call(client, |cluster, client| {
            cluster.add_partition(client, place)?;
            let leader = cluster.working_leader(place);
            let entry = leader
                .map(|id| cluster.producer_entry((id, place), client.producer.id))
                .unwrap_or_default();
            entry
                .check_record(client.producer.epoch)
                .map_err(|error| client.fail(error, true))?;
            if entry.begins.is_none() && cluster.version() >= (3, 6) {
                let request = match client.version {
                    Version::One => Request::Verify(client.producer, requested(partition)),
                    Version::Two => Request::Add(client.producer, [requested(partition)].into()),
                };
                cluster.ask_for(client, &request, TIMEOUT, true)?;
            }
            cluster.send_record(client, place, value);
            cluster.check_records(client)
        })
    }

    fn send_record(&mut self, client: &mut Client, place: Partition, value: &str) {
        let next = client.sequences.entry(place).or_default();
        let sequence = std::mem::replace(next, *next + 1);
        let now = self.timed.now();
        let record = self.transactional_record(Some(value), Mark::Written(client.producer, sequence, now));
        self.transactions.written.push(Written {
            record,
            transaction: client.transaction,
            producer: client.producer,
            partition: place,
            sequence,
            value: value.to_owned(),
            offset: None,
            result: None,
        });
        let tries = Tries::Until(now + NEVER);
        let number = self.request(Sender::Producer(client.number), place, Call::Produce(record), tries);
        self.run(now + TIMEOUT, &Goal::Written(number));
    }

    /// Fails if a leader has refused a record of the client.
    fn check_records(&mut self, client: &mut Client) -> Result<(), Answer> {
        match self.transactions.fenced.remove(&client.number) {
            true => Err(client.fail(CoordinatorError::InvalidProducerEpoch, true)),
            false => Ok(()),
        }
    }

    /// `sendOffsetsToTransaction`: a group gets this offset if the transaction is committed.
    ///
    /// # Errors
    /// If the client has no `transactional.id`.
    pub fn add_offset(
        &mut self,
        client: &str,
        group: &str,
        partition: TopicPartition,
        offset: i64,
    ) -> Result<Answer, NotModelled> {
        self.create_offsets_topic()?;
        let place = self.partition_of_group(group);
        self.call(client, |cluster, client| {
            let place = place.ok_or(Answer::TimedOut)?;
            // The coordinator of the group checks the producer like the leader of any partition.
            client.partitions.remove(&place);
            cluster.add_partition(client, place)?;
            cluster.use_group(group);
            let commit = Commit {
                producer: Some(client.producer.id),
                offsets: vec![(requested(&partition), Committed::at(offset))],
                ..Commit::default()
            };
            let call = Call::Group(group.to_owned(), group::Request::Commit(commit));
            let reply = cluster.await_reply(client.number, place, call, cluster.now() + TIMEOUT);
            (reply != Reply::Missing).then_some(()).ok_or(Answer::TimedOut)
        })
    }

    /// Commits or aborts the transaction of a client, which waits this long for the coordinator.
    ///
    /// # Errors
    /// If the client has no `transactional.id`.
    pub fn end_transaction(&mut self, client: &str, outcome: Outcome, limit: Span) -> Result<Answer, NotModelled> {
        self.call(client, |cluster, client| {
            client
                .error
                .take_if(|error| (*error, outcome) == (Answer::MustAbort, Outcome::Abort));
            client.error.map_or(Ok(()), Err)?;
            if !client.has_begun {
                return Err(Answer::NoTransaction);
            }
            if client.unfinished.is_some_and(|unfinished| unfinished != outcome) {
                return Err(Answer::Unfinished);
            }
            let ended = cluster.send_end(client, outcome, limit);
            client.unfinished = (ended == Err(Answer::TimedOut)).then_some(outcome);
            let producer = ended?;
            if std::mem::replace(&mut client.producer, producer) != producer {
                client.sequences.clear();
            }
            client.has_begun = false;
            client.partitions.clear();
            let ended = std::mem::replace(&mut client.transaction, cluster.transactions.next_number());
            let own = cluster
                .transactions
                .written
                .iter_mut()
                .filter(|record| record.transaction == ended);
            own.for_each(|record| record.result = Some(outcome));
            Ok(())
        })
    }

    /// Flushes or drops the records of a client, and sends `EndTxn`. Returns the producer of the next transaction.
    fn send_end(&mut self, client: &mut Client, outcome: Outcome, limit: Span) -> Result<Producer, Answer> {
        let end = self.timed.now() + limit;
        match outcome {
            Outcome::Commit if !self.run(end, &Goal::Flushed(client.number)) => return Err(Answer::TimedOut),
            Outcome::Commit => self.check_records(client)?,
            Outcome::Abort => {
                self.cancel_requests(&Sender::Producer(client.number), |call| {
                    matches!(call, Call::Produce(_))
                });
                self.transactions.fenced.remove(&client.number);
            }
        }
        if client.partitions.is_empty() && (client.version, outcome) != (Version::Two, Outcome::Abort) {
            return Ok(client.producer);
        }
        let request = Request::End(client.producer, outcome, client.version);
        self.ask_for(client, &request, end.saturating_since(self.timed.now()), false)
    }

    /// Begins a transaction if there is none, and adds a partition to it. With version 2 the leader asks the coordinator.
    fn add_partition(&mut self, client: &mut Client, place: Partition) -> Result<(), Answer> {
        client.has_begun = true;
        client
            .error
            .or(client.unfinished.map(|_| Answer::Unfinished))
            .map_or(Ok(()), Err)?;
        if !client.partitions.contains(&place) {
            let partition = requested(&names::name(self.timed.world.config(), place));
            let request = Request::Add(client.producer, [partition].into());
            self.ask_for(client, &request, TIMEOUT, client.version == Version::Two)?;
            client.partitions.insert(place);
        }
        Ok(())
    }

    fn ask_for(
        &mut self,
        client: &mut Client,
        request: &Request,
        limit: Span,
        is_produce: bool,
    ) -> Result<Producer, Answer> {
        let response = self.ask_coordinator((client.number, &client.id), request, self.timed.now() + limit);
        response
            .ok_or(Answer::TimedOut)?
            .map_err(|error| client.fail(error, is_produce))
    }

    /// Sends a request to the coordinator, and repeats it after a retriable error. Returns `None` without a response before `end`.
    fn ask_coordinator(&mut self, (client, id): (u32, &str), request: &Request, end: Instant) -> Option<Response> {
        let home = self.partition_for(TRANSACTION_STATE, id)?;
        let is_loaded = self.current(home).is_some();
        self.transactions.ids.entry(id.to_owned()).or_insert(is_loaded);
        let Reply::Transaction(response) =
            self.await_reply(client, home, Call::Transaction(id.to_owned(), request.clone()), end)
        else {
            return None;
        };
        self.run(self.timed.now() + MARKER_PATIENCE, &Goal::TransactionsWritten);
        Some(response)
    }

    fn await_reply(&mut self, client: u32, home: Partition, call: Call, end: Instant) -> Reply {
        self.transactions.response = None;
        let number = self.request(Sender::Producer(client), home, call, Tries::Until(end));
        self.run(end, &Goal::Responded(number));
        self.transactions.response.take().unwrap_or(Reply::Missing)
    }

    /// Performs a call of a client.
    fn call(
        &mut self,
        name: &str,
        call: impl FnOnce(&mut Self, &mut Client) -> Result<(), Answer>,
    ) -> Result<Answer, NotModelled> {
        let client = self.transactions.clients.get(name).cloned();
        let mut client = client.ok_or_else(|| NotModelled(format!("{name} has no transactional.id")))?;
        let result = call(self, &mut client);
        self.transactions.clients.insert(name.to_owned(), client);
        Ok(result.err().unwrap_or(Answer::Done))
    }
}
