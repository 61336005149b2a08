//! The calls of a transactional producer. Each one waits for its responses. Kafka: `KafkaProducer`, `TransactionManager`.

use sim_core::Span;

use crate::coordinator::group::assignor::Library;
use crate::coordinator::group::{Commit, Committed};
use crate::coordinator::txn::{Producer, Request, Response, Version};
use crate::coordinator::{CoordinatorError, TopicPartition, TxnResult};
use crate::state::application::{Numbering, TxnRequest};
use crate::terms::ids::Partition;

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

    /// Sends a record with this sequence number. Its leader asks the coordinator about the first one of a transaction (KIP-890).
    fn write(&mut self, partition: Partition, producer: Producer, sequence: i32, version: Version, value: &str);

    /// Sends `TxnOffsetCommit` to the coordinator of a group. Returns false after a timeout.
    fn commit_offsets(&mut self, group: &str, commit: Commit) -> bool;

    /// Waits until all records have their results. Returns false after a timeout.
    fn flush(&mut self) -> bool;

    /// Drops the records without a result.
    fn drop_records(&mut self);

    /// Returns the error with which a leader has refused a record since the last call.
    fn take_refusal(&mut self) -> Option<CoordinatorError>;
}

/// A producer with a `transactional.id`.
#[derive(Clone, Debug)]
pub struct Transactional {
    pub library: Library,
    version: Version,
    /// `transaction.timeout.ms`
    timeout: Span,
    numbering: Numbering,
    has_begun: bool,
    /// Whether its coordinator may have the open transaction.
    is_started: bool,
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
            timeout,
            has_begun: false,
            is_started: false,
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
        if core::mem::replace(&mut self.has_begun, true) {
            Err(CallResult::InTransaction)
        } else {
            Ok(())
        }
    }

    /// `send`: the first record begins the transaction.
    pub fn send(&mut self, host: &mut impl Host, partition: Partition, value: &str) -> Result<(), CallResult> {
        self.enter()?;
        if let Some(request) = self.numbering.enlist(partition, self.version) {
            let added = self.ask(host, request);
            added.inspect_err(|_| _ = self.numbering.added.remove(&partition))?;
        }
        self.is_started = true;
        let sequence = self.numbering.take_sequence(partition);
        host.write(partition, self.producer(), sequence, self.version, value);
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
        self.enter()?;
        self.is_started |= self.version == Version::Two;
        // Differs from Kafka: in a timed run, a producer adds the offsets partition to its transaction itself, even in
        // version 2 of the protocol. In Kafka, the broker adds it (KIP-890).
        self.ask(host, TxnRequest::Add(home))?;
        self.is_started = true;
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
        let is_cleared = |error: &mut CallResult| (*error, outcome) == (CallResult::MustAbort, TxnResult::Abort);
        let request = match self.error.take_if(is_cleared) {
            Some(_) => TxnRequest::Abandon,
            None => TxnRequest::End(outcome),
        };
        self.check()?;
        if !self.has_begun {
            return Err(CallResult::NoTransaction);
        }
        if self.unfinished.is_some_and(|unfinished| unfinished != outcome) {
            return Err(CallResult::Unfinished);
        }
        let ended = self.send_end(host, request);
        self.unfinished = (ended == Err(CallResult::TimedOut)).then_some(outcome);
        ended?;
        (self.has_begun, self.is_started) = (false, false);
        Ok(())
    }

    /// Flushes or drops the records, and sends `EndTxn`.
    fn send_end(&mut self, host: &mut impl Host, request: TxnRequest) -> Result<(), CallResult> {
        match request == TxnRequest::End(TxnResult::Commit) {
            true if !host.flush() => return Err(CallResult::TimedOut),
            true => self.check_records(host)?,
            false => host.drop_records(),
        }
        if self.is_started {
            self.ask(host, request)
        } else {
            Ok(())
        }
    }

    /// Begins a transaction if there is none.
    fn enter(&mut self) -> Result<(), CallResult> {
        self.has_begun = true;
        self.check()?;
        self.unfinished.map_or(Ok(()), |_| Err(CallResult::Unfinished))
    }

    /// Sends a request to the coordinator, and the one that must follow it.
    fn ask(&mut self, host: &mut impl Host, request: TxnRequest) -> Result<(), CallResult> {
        let sent = self
            .numbering
            .to_coordinator(request, (self.version, self.timeout), |one| host.name(one));
        let response = host.ask(sent).ok_or(CallResult::TimedOut)?;
        let producer = response.map_err(|error| self.fail(error, ErrorSource::Coordinator))?;
        let next = self.numbering.confirm(request, producer, self.version);
        next.map_or(Ok(()), |next| self.ask(host, next))
    }

    fn check_records(&mut self, host: &mut impl Host) -> Result<(), CallResult> {
        match host.take_refusal() {
            Some(error) => Err(self.fail(error, ErrorSource::Leader)),
            None => Ok(()),
        }
    }

    /// Returns the result of a call that failed, and keeps it for later calls.
    fn fail(&mut self, error: CoordinatorError, refuser: ErrorSource) -> CallResult {
        *self.error.insert(match (error, refuser, self.library) {
            (CoordinatorError::InvalidProducerIdMapping, ..) => CallResult::Unknown,
            (CoordinatorError::InvalidTxnState, ErrorSource::Coordinator, _) => CallResult::OtherResult,
            (_, ErrorSource::Leader, Library::Java) => CallResult::MustAbort,
            (_, ErrorSource::Leader | ErrorSource::Coordinator, _) => CallResult::Fenced,
        })
    }

    fn producer(&self) -> Producer {
        let producer = self.numbering.producer;
        producer.expect("a client without a producer id has an error that lasts")
    }
}

#[derive(Clone, Copy)]
enum ErrorSource {
    Leader,
    Coordinator,
}
