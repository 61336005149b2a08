//! Transactional producers. The leader of a partition of `__transaction_state` runs the handlers of [`models::coordinator::txn`].
//!
//! | module | job |
//! |---|---|
//! | `producer` | the calls of a transactional producer |
//! | `host` | gives the coordinators their inputs, and performs their effects |
//! | `storage` | writes states, records and markers in order |
//! | `view` | the transactions for consumers and tools |
//!
//! Differs from Kafka: requests to a coordinator take no time. One client writes the records, markers and states of all transactions.

mod command;
mod host;
mod producer;
mod storage;
mod view;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use models::config::ClientConfig;
use models::coordinator::txn::{Metadata, Response, Timer, Transaction};
use models::coordinator::{Outcome, RequestId};
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::{Instant, Span};

use super::execute::Ticket;
use super::writers::writer;

pub(super) use command::problem;
pub(crate) use models::coordinator::txn::Producer;
use producer::Client;
use storage::Write;
pub(crate) use storage::{STATE_PARTITIONS, TRANSACTION_STATE};

/// The name of the client that writes for all transactions.
pub(crate) const TRANSACTIONS: &str = "transactions";

/// How long a producer waits for the coordinator (`max.block.ms`).
pub(crate) const TIMEOUT: Span = Span::from_s(60);

/// Returns the client that writes for all transactions.
pub(crate) fn transactions_client(partition: Partition) -> ClientConfig {
    writer(TRANSACTIONS, partition, u8::MAX)
}

/// The part of a record that belongs to a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A record of a transaction, with its sequence number.
    Written(Producer, u32, Instant),
    /// The end of a transaction, with the epoch of its coordinator.
    Ended(Producer, Outcome, i32, Instant),
}

/// A `transactional.id` with its coordinator.
#[derive(Clone, Debug, Default)]
struct Coordinated {
    transaction: Transaction,
    /// `None` while the coordinator does not work.
    coordinator: Option<BrokerId>,
    timer: Option<(Timer, Instant)>,
    /// The groups that have got offsets in its transactions.
    groups: BTreeSet<String>,
    /// The partitions of `__consumer_offsets` whose markers are in flight, with their groups.
    group_markers: BTreeMap<Partition, Vec<String>>,
}

/// A record that a client has written in a transaction.
#[derive(Clone, Debug)]
pub(crate) struct Written {
    pub(crate) transaction: u32,
    pub(crate) producer: Producer,
    pub(crate) partition: Partition,
    pub(crate) sequence: u32,
    pub(crate) value: String,
    /// The offset that its leader has acknowledged.
    pub(crate) offset: Option<i64>,
    /// The acknowledged end of the transaction.
    pub(crate) result: Option<Outcome>,
}

/// All transactions of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transactions {
    clients: BTreeMap<String, Client>,
    transactions: BTreeMap<String, Coordinated>,
    /// The content of the records in `__transaction_state`.
    stored: BTreeMap<RecordId, (String, Option<Metadata>)>,
    /// All records that clients have written.
    pub(super) written: Vec<Written>,
    /// Numbers of transactions and of requests so far.
    count: u32,
    asked: u64,
    /// The last response of a coordinator. Only one client waits at a time.
    response: Option<(RequestId, Response)>,
    waiting: VecDeque<Write>,
    writing: Option<(Ticket, Write)>,
    /// The next producer id of each coordinator. Each one reserves a block of ids.
    next_ids: BTreeMap<BrokerId, i64>,
    blocks: i64,
    /// The time from which the periodic checks of the coordinators count.
    first_check: Option<Instant>,
}

impl Transactions {
    /// Returns the next time at which a transaction times out, or a `transactional.id` expires.
    pub(super) fn next(&self) -> Option<Instant> {
        let working = self.transactions.values().filter(|known| known.coordinator.is_some());
        working.filter_map(|known| known.timer).map(|(_, at)| at).min()
    }

    fn next_number(&mut self) -> u32 {
        self.count += 1;
        self.count
    }

    /// Returns the partitions with records of transactions.
    pub(super) fn partitions(&self) -> BTreeSet<Partition> {
        self.written.iter().map(|record| record.partition).collect()
    }

    /// Drops the records of an aborted transaction that were not sent yet.
    fn drop_unsent(&mut self, id: &str) {
        self.waiting.retain(|write| !write.is_record_of(id));
    }

    /// Returns true if all records that a client has sent are written.
    pub(super) fn is_flushed(&self, id: &str) -> bool {
        let writing = self.writing.iter().map(|(_, write)| write);
        !writing.chain(&self.waiting).any(|write| write.is_record_of(id))
    }
}
