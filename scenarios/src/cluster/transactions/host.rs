//! Passes the calls of a script to a [`Transactional`] producer, and carries its requests under virtual time.

use models::coordinator::group::{self, Commit};
use models::coordinator::txn::{Request, Response, Version};
use models::coordinator::{TopicPartition as Requested, TxnResult};
use models::library::transactional::{Host, Transactional};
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

/// The process of a transactional producer.
#[derive(Clone, Debug)]
pub(super) struct Process {
    /// Unique among all clients of the run.
    number: u32,
    /// `transactional.id`
    id: String,
    /// The number of its transaction, counted over all clients.
    transaction: u32,
}

/// A process in its cluster, during one call of its producer.
struct ProducerHost<'a, 'c, G> {
    cluster: &'a mut Cluster<'c, G>,
    process: &'a mut Process,
    /// The timeout of the whole call. Without one, each request has its own.
    end: Option<Instant>,
}

impl<'c, G: Guide<'c>> ProducerHost<'_, 'c, G> {
    fn sender(&self) -> Sender {
        Sender::Producer(self.process.number)
    }

    fn end(&self) -> Instant {
        self.end.unwrap_or(self.cluster.now() + TIMEOUT)
    }

    fn await_reply(&mut self, home: Partition, call: Call) -> Reply {
        let (sender, end) = (self.sender(), self.end());
        self.cluster.transactions.response = None;
        let number = self.cluster.request(sender, home, call, Tries::Until(end));
        self.cluster.run(end, &Goal::Responded(number));
        self.cluster.transactions.response.take().unwrap_or(Reply::Missing)
    }
}

impl<'c, G: Guide<'c>> Host for ProducerHost<'_, 'c, G> {
    fn name(&self, partition: Partition) -> Requested {
        requested(&names::name(self.cluster.timed.world.config(), partition))
    }

    fn ask(&mut self, request: Request) -> Option<Response> {
        let id = self.process.id.clone();
        let home = self.cluster.partition_for(TRANSACTION_STATE, &id)?;
        let is_loaded = self.cluster.current(home).is_some();
        self.cluster.transactions.ids.entry(id.clone()).or_insert(is_loaded);
        let Reply::Transaction(response) = self.await_reply(home, Call::Transaction(id, request)) else {
            return None;
        };
        let end = self.cluster.now() + MARKER_PATIENCE;
        self.cluster.run(end, &Goal::TransactionsWritten);
        Some(response)
    }

    /// From 3.6 on, the coordinator confirms the first record of a transaction in a partition (KIP-890).
    fn admit(&mut self, partition: Partition, producer: Producer, version: Version) -> Option<Response> {
        let leader = self.cluster.working_leader(partition);
        let entry = leader.map(|id| self.cluster.producer_entry((id, partition), producer.id));
        let entry = entry.unwrap_or_default();
        if let Err(error) = entry.check_record(producer.epoch) {
            return Some(Err(error));
        }
        match version {
            _ if entry.begins.is_some() || self.cluster.version() < (3, 6) => Some(Ok(producer)),
            Version::One => self.ask(Request::Verify(producer, self.name(partition))),
            Version::Two => self.ask(Request::Add(producer, [self.name(partition)].into())),
        }
    }

    fn write(&mut self, partition: Partition, producer: Producer, sequence: i32, value: &str) {
        let (sender, now, sequence) = (self.sender(), self.cluster.now(), sequence.cast_unsigned());
        let cluster = &mut *self.cluster;
        let record = cluster.transactional_record(Some(value), Mark::Written(producer, sequence, now));
        cluster.transactions.written.push(Written {
            record,
            transaction: self.process.transaction,
            producer,
            partition,
            sequence,
            value: value.to_owned(),
            offset: None,
            result: None,
        });
        let number = cluster.request(sender, partition, Call::Produce(record), Tries::Until(now + NEVER));
        cluster.run(now + TIMEOUT, &Goal::Written(number));
    }

    fn commit_offsets(&mut self, group: &str, commit: Commit) -> bool {
        self.cluster.use_group(group);
        let call = Call::Group(group.to_owned(), group::Request::Commit(commit));
        let home = self.cluster.partition_of_group(group);
        home.is_some_and(|home| self.await_reply(home, call) != Reply::Missing)
    }

    fn flush(&mut self) -> bool {
        let end = self.end();
        self.cluster.run(end, &Goal::Flushed(self.process.number))
    }

    fn drop_records(&mut self) {
        let sender = self.sender();
        self.cluster
            .cancel_requests(&sender, |call| matches!(call, Call::Produce(_)));
        self.take_refusal();
    }

    fn take_refusal(&mut self) -> bool {
        self.cluster.transactions.fenced.remove(&self.process.number)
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

    /// Like [`Self::init_transactions`], for a client of this library.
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
        let newest = if self.version() >= (4, 0) {
            Version::Two
        } else {
            Version::One
        };
        let mut process = Process {
            number: self.transactions.next_number(),
            id: id.to_owned(),
            transaction: self.transactions.next_number(),
        };
        self.name_sender(Sender::Producer(process.number), client, id);
        let mut host = ProducerHost {
            cluster: self,
            process: &mut process,
            end: None,
        };
        let producer = Transactional::init(&mut host, library, newest, timeout);
        let answer = producer.check().err().unwrap_or(Answer::Done);
        self.transactions.clients.insert(client.to_owned(), (producer, process));
        Ok(answer)
    }

    /// `beginTransaction`: sends no request.
    pub fn begin_transaction(&mut self, client: &str) -> Answer {
        self.call(client, |producer, _| producer.begin())
            .unwrap_or(Answer::Done)
    }

    /// Returns the name that the library of a client has for a result.
    pub fn answer_name(&self, client: &str, answer: Answer) -> &'static str {
        match self.transactions.clients.get(client).map(|(own, _)| own.library) {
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
        self.call(client, |producer, host| producer.send(host, place, value))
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
        let home = self.partition_of_group(group).ok_or(Answer::TimedOut);
        self.call(client, |producer, host| {
            producer.send_offset(host, (group, home?), requested(&partition), offset)
        })
    }

    /// Commits or aborts the transaction of a client, which waits this long for the coordinator.
    ///
    /// # Errors
    /// If the client has no `transactional.id`.
    pub fn end_transaction(&mut self, client: &str, outcome: TxnResult, limit: Span) -> Result<Answer, NotModelled> {
        self.call(client, |producer, host| {
            host.end = Some(host.cluster.now() + limit);
            producer.end(host, outcome)?;
            let all = &mut host.cluster.transactions;
            let ended = std::mem::replace(&mut host.process.transaction, all.next_number());
            let own = all.written.iter_mut().filter(|record| record.transaction == ended);
            own.for_each(|record| record.result = Some(outcome));
            Ok(())
        })
    }

    /// Performs a call of a client.
    fn call(
        &mut self,
        name: &str,
        call: impl FnOnce(&mut Transactional, &mut ProducerHost<'_, 'c, G>) -> Result<(), Answer>,
    ) -> Result<Answer, NotModelled> {
        let client = self.transactions.clients.get(name).cloned();
        let (mut producer, mut process) =
            client.ok_or_else(|| NotModelled(format!("{name} has no transactional.id")))?;
        let mut host = ProducerHost {
            cluster: self,
            process: &mut process,
            end: None,
        };
        let result = call(&mut producer, &mut host);
        self.transactions.clients.insert(name.to_owned(), (producer, process));
        Ok(result.err().unwrap_or(Answer::Done))
    }
}
