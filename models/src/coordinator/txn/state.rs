//! The state of a `transactional.id`, as `__transaction_state` stores it.

use serde::{Deserialize, Serialize};
use sim_core::{Instant, Span};

use crate::coordinator::terms::{Partitions, TxnResult};

/// The id and the epoch of a producer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Producer {
    pub id: i64,
    pub epoch: i16,
}

impl Producer {
    /// Returns true if only the epoch for a last abort is left.
    pub(super) fn is_exhausted(self) -> bool {
        self.epoch >= i16::MAX - 1
    }

    pub(super) fn bumped(self) -> Self {
        let epoch = self.epoch.saturating_add(1);
        Self { epoch, ..self }
    }
}

/// The state of a `transactional.id`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TransactionState {
    /// No transaction yet.
    #[default]
    Empty,
    /// A transaction is open.
    Ongoing,
    /// The result is stored, but not all markers are written.
    Prepared(TxnResult),
    /// The last transaction has ended.
    Complete(TxnResult),
}

impl TransactionState {
    /// Returns the name in tables.
    pub fn name(self) -> &'static str {
        match self {
            Self::Empty => "Empty",
            Self::Ongoing => "Ongoing",
            Self::Prepared(TxnResult::Commit) => "PrepareCommit",
            Self::Prepared(TxnResult::Abort) => "PrepareAbort",
            Self::Complete(TxnResult::Commit) => "CompleteCommit",
            Self::Complete(TxnResult::Abort) => "CompleteAbort",
        }
    }
}

/// An entry of the log. Kafka: `TransactionMetadata`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Metadata {
    pub producer: Producer,
    /// The producer before it asked for a new epoch, or before its id was exhausted. A repeated request still has it.
    pub(super) previous: Option<Producer>,
    /// The id that replaces an exhausted one when the transaction is complete.
    pub(super) next_id: Option<i64>,
    pub state: TransactionState,
    /// `transaction.timeout.ms`
    pub timeout: Span,
    pub partitions: Partitions,
    /// The start of the open or the last transaction.
    pub begun: Option<Instant>,
    pub updated: Instant,
}
