//! Passes the calls of a script to a [`Transactional`] producer, and carries its requests under virtual time.

use models::coordinator::group::{self, Commit};
use models::coordinator::txn::{Producer, Request, Response, Version};
use models::coordinator::{CoordinatorError, TopicPartition as Requested, TxnResult};
use models::library::transactional::{Host, Transactional};
use models::terms::ids::Partition;
use sim_core::{Instant, Span};
use sim_formats::build::NEVER;
use sim_formats::internal_topics::{TRANSACTION_STATE, TRANSACTIONS};
use sim_formats::names::{self, requested};
use sim_tools::groups::Library;
use sim_tools::tools::TopicPartition;
use sim_tools::tools::transactions::Answer;

use super::{Hosted, TIMEOUT};
use crate::Cluster;
use crate::coordinators::{Call, Mark, Produce, Reply, Sender, Tries};
use crate::driver::{Goal, Guide};
use crate::execute::NotModelled;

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
    /// The timeout of the call in progress. Without one, each request has its own.
    end: Option<Instant>,
}

impl<'c, G: Guide<'c>> Hosted<'_, 'c, G, Process> {
    fn sender(&self) -> Sender {
        Sender::Client(self.process.number)
    }

    fn end(&self) -> Instant {
        self.process.end.unwrap_or(self.cluster.now() + TIMEOUT)
    }

    fn await_reply(&mut self, home: Partition, call: Call) -> Reply {
        let (sender, end) = (self.sender(), self.end());
        self.cluster.applications.response = None;
        let number = self.cluster.request(sender, home, call, Tries::Until(end));
        self.cluster.run(end, &Goal::Responded(number));
        self.cluster.applications.response.take().unwrap_or(Reply::Missing)
    }
}

impl<'c, G: Guide<'c>> Host for Hosted<'_, 'c, G, Process> {
    fn name(&self, partition: Partition) -> Requested {
        self.cluster.timed.world.config().topic_partition(partition)
    }

    fn ask(&mut self, request: Request) -> Option<Response> {
        let id = self.process.id.clone();
        let home = self.cluster.partition_for(TRANSACTION_STATE, &id)?;
        let is_loaded = self.cluster.current(home).is_some();
        self.cluster.coordinators.ids.entry(id.clone()).or_insert(is_loaded);
        let Reply::Transaction(response) = self.await_reply(home, Call::Transaction(id, request)) else {
            return None;
        };
        let end = self.cluster.now() + MARKER_PATIENCE;
        self.cluster.run(end, &Goal::TransactionsWritten);
        Some(response)
    }

    fn write(&mut self, partition: Partition, producer: Producer, sequence: i32, version: Version, value: &str) {
        let (sender, name, now) = (self.sender(), self.name(partition), self.cluster.now());
        let (cluster, id) = (&mut *self.cluster, self.process.id.clone());
        let record = cluster.transactional_record(Some(value), Mark::Written(producer, sequence.cast_unsigned(), now));
        cluster
            .applications
            .ledger
            .wrote(self.process.transaction, record, name, value);
        let call = Call::Produce(Produce {
            id,
            producer,
            version,
            record,
        });
        let number = cluster.request(sender, partition, call, Tries::Until(now + NEVER));
        cluster.run(now + TIMEOUT, &Goal::Written(number));
        cluster.run(cluster.now() + MARKER_PATIENCE, &Goal::TransactionsWritten);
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

    fn take_refusal(&mut self) -> Option<CoordinatorError> {
        self.cluster.applications.refusals.remove(&self.process.number)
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
            number: self.new_client(client, id),
            id: id.to_owned(),
            transaction: self.applications.next_number(),
            end: None,
        };
        let producer = Transactional::init(&mut self.host(&mut process), library, newest, timeout);
        let answer = producer.check().err().unwrap_or(Answer::Done);
        self.applications
            .producers
            .insert(client.to_owned(), (producer, process));
        Ok(answer)
    }

    /// `beginTransaction`: sends no request.
    pub fn begin_transaction(&mut self, client: &str) -> Answer {
        self.call(client, |producer, _| producer.begin())
            .unwrap_or(Answer::Done)
    }

    /// Returns the name that the library of a client has for a result.
    pub fn answer_name(&self, client: &str, answer: Answer) -> &'static str {
        match self.applications.producers.get(client).map(|(own, _)| own.library) {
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
            host.process.end = Some(host.cluster.now() + limit);
            producer.end(host, outcome)?;
            let all = &mut host.cluster.applications;
            all.ledger.ended(host.process.transaction, outcome);
            host.process.transaction = all.next_number();
            Ok(())
        })
    }

    /// Performs a call of a client.
    fn call(
        &mut self,
        name: &str,
        call: impl FnOnce(&mut Transactional, &mut Hosted<'_, 'c, G, Process>) -> Result<(), Answer>,
    ) -> Result<Answer, NotModelled> {
        let client = self.applications.producers.get(name).cloned();
        let (mut producer, mut process) =
            client.ok_or_else(|| NotModelled(format!("{name} has no transactional.id")))?;
        process.end = None;
        let result = call(&mut producer, &mut self.host(&mut process));
        self.applications.producers.insert(name.to_owned(), (producer, process));
        Ok(result.err().unwrap_or(Answer::Done))
    }
}
