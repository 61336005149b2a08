//! The interface between a `transactional.id` and its host: settings, requests, responses, timers and effects.

use serde::{Deserialize, Serialize};
use sim_core::{Instant, Span};

use super::state::{Metadata, Producer};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{Partitions, RequestId, TopicPartition, TxnResult};

/// The version of the protocol of transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Version {
    /// All transactions of a producer have one epoch.
    One,
    /// The end of each transaction raises the epoch (KIP-890, part 2).
    Two,
}

/// The settings of a transaction coordinator. The default is that of Kafka 4.4.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// `transaction.max.timeout.ms`
    pub timeout_max: Span,
    /// `transactional.id.expiration.ms`
    pub expiration: Span,
    /// The number of epochs by which an abort of the coordinator fences the producer.
    ///
    /// It is 2 in Kafka 4.0, so that a producer cannot continue after a timeout. Before KAFKA-6119 it was 0 for a timeout.
    pub fence_epochs: i16,
    /// Whether `InitProducerId` leaves the start time of the last transaction in place, as it does before 4.0.
    pub keeps_start: bool,
    pub safeguards: Safeguards,
}

/// Rules that a search switches off to show why they exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Safeguards {
    /// A marker is sent again after `KAFKA_STORAGE_ERROR` (KAFKA-9749).
    pub storage_error_retried: bool,
    /// The transition of an expiry ends if its append fails (KAFKA-7519).
    pub failed_expiry_ends: bool,
    /// A failed append of a fence uses up no epoch (KAFKA-9666).
    ///
    /// Differs from Kafka: if the coordinator cannot append the record that fences a producer, the producer epoch stays
    /// as it is. In Kafka from 2.6 on, the first such attempt raises it in memory.
    pub failed_fence_keeps_epoch: bool,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            timeout_max: Span::from_s(900),
            expiration: Span::from_s(7 * 24 * 3_600),
            fence_epochs: 1,
            keeps_start: false,
            safeguards: Safeguards {
                storage_error_retried: true,
                failed_expiry_ends: true,
                failed_fence_keeps_epoch: true,
            },
        }
    }
}

/// The part of its broker that a handler reads.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    pub config: &'a Config,
    /// The timestamp of new entries. It only determines the length of timers, so a search passes a constant.
    pub now: Instant,
    /// The next id in the broker's block of producer ids. See [`Effect::TakeProducerId`].
    pub next_producer_id: i64,
}

/// A request for one `transactional.id`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Request {
    /// `InitProducerId`. A running producer names itself to get its next epoch (KIP-360).
    Init { timeout: Span, current: Option<Producer> },
    /// `AddPartitionsToTxn` and `AddOffsetsToTxn`. With version 2, the leader of the partition sends it.
    Add(Producer, Partitions),
    /// A leader asks whether the open transaction has its partition (KIP-890, part 1).
    Verify(Producer, TopicPartition),
    /// `EndTxn`, in the version of the client.
    End(Producer, TxnResult, Version),
}

/// The producer that the client continues with, or the error.
pub type Response = Result<Producer, CoordinatorError>;

/// An event for a `transactional.id`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// Each request gets exactly one response, now or with a later input.
    Request(RequestId, Request),
    Fired(Timer),
    /// The open [`Effect::Append`] is replicated.
    Appended,
    /// The log has refused the open [`Effect::Append`]. The host responds to its request.
    AppendRefused,
    /// The marker in this partition is replicated, or the partition no longer exists.
    MarkerWritten(TopicPartition),
    /// The broker is no longer the coordinator. The host then drops the state, its timer and its markers.
    Resigned,
}

/// An order to the host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Respond(RequestId, Response),
    /// Replaces the timer, of which there is at most one. Kafka fires it with the next periodic check.
    SetTimer(Option<(Timer, Span)>),
    /// Appends an entry to the log. `None` deletes the `transactional.id`. At most one append is open.
    Append(Option<Metadata>),
    /// Writes a marker with the epoch of the coordinator, and repeats it until it is replicated.
    WriteMarker(TopicPartition, Marker),
    /// The handler has used [`Context::next_producer_id`].
    TakeProducerId,
}

/// The timer of a `transactional.id`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// `transaction.timeout.ms`
    Timeout,
    /// `transactional.id.expiration.ms`
    Expiry,
}

/// The end of a transaction in a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Marker {
    pub producer: Producer,
    pub outcome: TxnResult,
}
