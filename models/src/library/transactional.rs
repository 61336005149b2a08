//! The calls of a transactional producer. Each one waits for its responses. Kafka: `KafkaProducer`, `TransactionManager`.

use sim_core::Span;

use crate::coordinator::group::assignor::Library;
use crate::coordinator::group::{Commit, Committed};
use crate::coordinator::txn::{Producer, Request, Response, Version};
use crate::coordinator::{CoordinatorError, TopicPartition, TxnResult};
use crate::state::application::Numbering;
use crate::terms::Partition;

/// The success or the error that a method of the producer returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallResult {
    /// Its request was successful.
    Done,
    /// Another producer has replaced it, or its transaction has expired.
    Fenced,
    /// There was no response in time.
    TimedOut,
    /// It has not begun a transaction.
    NoTransaction,
    /// It must first repeat the end of its transaction, because the last try got no response.
    Unfinished,
    /// The coordinator has no such `transactional.id`.
    Unknown,
    /// A leader has refused a record, so the transaction can only be aborted.
    MustAbort,
    /// Its `transaction.timeout.ms` is longer than the coordinator allows.
    InvalidTimeout,
    /// It has begun a transaction already.
    InTransaction,
    /// Its transaction has ended with the other result, for example after its timeout.
    OtherResult,
}

impl CallResult {
    /// Returns the name of the error in librdkafka, or `ok`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Done => "ok",
            Self::Fenced => "_FENCED",
            Self::TimedOut => "_TIMED_OUT",
            Self::NoTransaction | Self::Unfinished | Self::InTransaction => "_STATE",
            Self::OtherResult => "INVALID_TXN_STATE",
            Self::Unknown => "INVALID_PRODUCER_ID_MAPPING",
            Self::MustAbort => "INVALID_PRODUCER_EPOCH",
            Self::InvalidTimeout => "INVALID_TRANSACTION_TIMEOUT",
        }
    }

    /// Returns the error code or the exception of the Java client, or `ok`.
    pub fn java_name(self) -> &'static str {
        match self {
            Self::Fenced => "PRODUCER_FENCED",
            Self::TimedOut => "REQUEST_TIMED_OUT",
            Self::NoTransaction | Self::Unfinished | Self::InTransaction => "IllegalStateException",
            Self::InvalidTimeout => "KafkaException",
            Self::Done | Self::Unknown | Self::MustAbort | Self::OtherResult => self.name(),
        }
    }
}

/// The connections of a producer during one call. Each request is repeated after a retriable error, until the call times out.
pub trait Host {
    /// Returns a partition as requests name it.
    fn name(&self, partition: Partition) -> TopicPartition;

    /// Sends a request to the transaction coordinator. Returns `None` after a timeout.
    fn ask(&mut self, request: Request) -> Option<Response>;

    /// Returns whether the leader of a partition accepts a record of this producer, or `None` after a timeout.
    fn admit(&mut self, partition: Partition, producer: Producer, version: Version) -> Option<Response>;

    /// Sends a record with this sequence number.
    fn write(&mut self, partition: Partition, producer: Producer, sequence: i32, value: &str);

    /// Sends `TxnOffsetCommit` to the coordinator of a group. Returns false after a timeout.
    fn commit_offsets(&mut self, group: &str, commit: Commit) -> bool;

    /// Waits until all records have their results. Returns false after a timeout.
    fn flush(&mut self) -> bool;

    /// Drops the records without a result.
    fn drop_records(&mut self);

    /// Returns true if a leader has refused a record since the last call.
    fn take_refusal(&mut self) -> bool;
}

/// A producer with a `transactional.id`.
#[derive(Clone, Debug)]
pub struct Transactional {
    pub library: Library,
    version: Version,
    numbering: Numbering,
    has_begun: bool,
    /// The end of the transaction that got no response. The client can only repeat it.
    unfinished: Option<TxnResult>,
    /// The error of all further calls. An abort clears [`CallResult::MustAbort`].
    error: Option<CallResult>,
}

impl Transactional {
    /// `initTransactions`: gets the next epoch. `newest` is the version of the brokers, and only the Java client has version 2.
    pub fn init(host: &mut impl Host, library: Library, newest: Version, timeout: Span) -> Self {
        let response = host.ask(Request::Init { timeout, current: None });
        Self {
            library,
            version: if library == Library::Java { newest } else { Version::One },
            numbering: Numbering {
                producer: response.and_then(Result::ok),
                ..Numbering::default()
            },
            has_begun: false,
            unfinished: None,
            error: match response {
                Some(Ok(_)) => None,
                Some(Err(_)) => Some(CallResult::InvalidTimeout),
                None => Some(CallResult::TimedOut),
            },
        }
    }

    /// Fails with the error that an earlier call has left.
    pub fn check(&self) -> Result<(), CallResult> {
        self.error.map_or(Ok(()), Err)
    }

    /// `beginTransaction`: sends no request.
    pub fn begin(&mut self) -> Result<(), CallResult> {
        self.check()?;
        match core::mem::replace(&mut self.has_begun, true) {
            true => Err(CallResult::InTransaction),
            false => Ok(()),
        }
    }

    /// `send`: the first record begins the transaction.
    pub fn send(&mut self, host: &mut impl Host, partition: Partition, value: &str) -> Result<(), CallResult> {
        let refuser = match self.version {
            Version::One => Refuser::Coordinator,
            Version::Two => Refuser::Leader,
        };
        self.add(host, partition, refuser)?;
        let admitted = host.admit(partition, self.producer(), self.version);
        self.take(admitted, Refuser::Leader)?;
        let sequence = self.numbering.take_sequence(partition);
        host.write(partition, self.producer(), sequence, value);
        self.check_records(host)
    }

    /// `sendOffsetsToTransaction`: `home` is the partition of `__consumer_offsets` with the group.
    pub fn send_offset(
        &mut self,
        host: &mut impl Host,
        (group, home): (&str, Partition),
        partition: TopicPartition,
        offset: i64,
    ) -> Result<(), CallResult> {
        // The coordinator of the group checks the producer like the leader of any partition.
        self.numbering.added.remove(&home);
        self.add(host, home, Refuser::Coordinator)?;
        let commit = Commit {
            producer: Some(self.producer().id),
            offsets: [(partition, Committed::at(offset))].into(),
            ..Commit::default()
        };
        let is_answered = host.commit_offsets(group, commit);
        is_answered.then_some(()).ok_or(CallResult::TimedOut)
    }

    /// `commitTransaction` and `abortTransaction`
    pub fn end(&mut self, host: &mut impl Host, outcome: TxnResult) -> Result<(), CallResult> {
        self.error
            .take_if(|error| (*error, outcome) == (CallResult::MustAbort, TxnResult::Abort));
        self.check()?;
        if !self.has_begun {
            return Err(CallResult::NoTransaction);
        }
        if self.unfinished.is_some_and(|unfinished| unfinished != outcome) {
            return Err(CallResult::Unfinished);
        }
        let ended = self.send_end(host, outcome);
        self.unfinished = (ended == Err(CallResult::TimedOut)).then_some(outcome);
        self.numbering.continue_as(ended?);
        self.numbering.added.clear();
        self.has_begun = false;
        Ok(())
    }

    /// Flushes or drops the records, and sends `EndTxn`. Returns the producer of the next transaction.
    fn send_end(&mut self, host: &mut impl Host, outcome: TxnResult) -> Result<Producer, CallResult> {
        match outcome {
            TxnResult::Commit if !host.flush() => return Err(CallResult::TimedOut),
            TxnResult::Commit => self.check_records(host)?,
            TxnResult::Abort => host.drop_records(),
        }
        if self.numbering.added.is_empty() {
            return Ok(self.producer());
        }
        let response = host.ask(Request::End(self.producer(), outcome, self.version));
        self.take(response, Refuser::Coordinator)
    }

    /// Begins a transaction if there is none, and adds a partition to it. With version 2 the leader asks the coordinator.
    fn add(&mut self, host: &mut impl Host, partition: Partition, refuser: Refuser) -> Result<(), CallResult> {
        self.has_begun = true;
        self.check()?;
        if self.unfinished.is_some() {
            return Err(CallResult::Unfinished);
        }
        if !self.numbering.added.contains(&partition) {
            let response = host.ask(Request::Add(self.producer(), [host.name(partition)].into()));
            // With version 2 the client counts the partition before any response, so that an abort reaches the coordinator.
            if self.version == Version::Two {
                self.numbering.added.insert(partition);
            }
            self.take(response, refuser)?;
            self.numbering.added.insert(partition);
        }
        Ok(())
    }

    fn check_records(&mut self, host: &mut impl Host) -> Result<(), CallResult> {
        match host.take_refusal() {
            true => Err(self.fail(CoordinatorError::InvalidProducerEpoch, Refuser::Leader)),
            false => Ok(()),
        }
    }

    fn take(&mut self, response: Option<Response>, refuser: Refuser) -> Result<Producer, CallResult> {
        let response = response.ok_or(CallResult::TimedOut)?;
        response.map_err(|error| self.fail(error, refuser))
    }

    /// Returns the result of a call that failed, and keeps it for later calls.
    fn fail(&mut self, error: CoordinatorError, refuser: Refuser) -> CallResult {
        *self.error.insert(match (error, refuser, self.library) {
            (CoordinatorError::InvalidProducerIdMapping, ..) => CallResult::Unknown,
            (CoordinatorError::InvalidTxnState, Refuser::Coordinator, _) => CallResult::OtherResult,
            (_, Refuser::Leader, Library::Java) => CallResult::MustAbort,
            (_, Refuser::Leader | Refuser::Coordinator, _) => CallResult::Fenced,
        })
    }

    fn producer(&self) -> Producer {
        let producer = self.numbering.producer;
        producer.expect("a client without a producer id has an error that lasts")
    }
}

/// The source of an error.
#[derive(Clone, Copy)]
enum Refuser {
    Leader,
    Coordinator,
}
