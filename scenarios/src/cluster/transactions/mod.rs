//! Runs the producers of [`models::library::transactional`] under virtual time. They talk to the coordinators of `super::coordinators`.
//!
//! | module | job |
//! |---|---|
//! | `command` | `.transaction` |
//! | `host` | the calls of a producer, and its connections |
//! | `view` | the transactions for consumers and tools |

mod command;
mod host;
mod view;

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::TxnResult;
use models::library::transactional::Transactional;
use models::terms::ids::{Node, Partition, RecordId};
use sim_core::{Instant, Span};

use super::Cluster;
use super::coordinators::{Call, Place, Reply, Sender, TRANSACTION_STATE, TRANSACTIONS};
use super::driver::Guide;

pub(super) use command::problem;
use host::Process;
pub(crate) use models::coordinator::txn::Producer;

/// How long a producer waits for the coordinator (`max.block.ms`).
pub(crate) const TIMEOUT: Span = Span::from_s(60);

/// The part of a record that belongs to a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A record of a transaction, with its sequence number.
    Written(Producer, u32, Instant),
    /// The end of a transaction, with the epoch of its coordinator.
    Ended(Producer, TxnResult, i32, Instant),
}

/// A record that a client has written in a transaction.
#[derive(Clone, Debug)]
pub(crate) struct Written {
    pub(crate) record: RecordId,
    pub(crate) transaction: u32,
    pub(crate) producer: Producer,
    pub(crate) partition: Partition,
    pub(crate) sequence: u32,
    pub(crate) value: String,
    /// The offset that its leader has acknowledged.
    pub(crate) offset: Option<i64>,
    /// The acknowledged end of the transaction.
    pub(crate) result: Option<TxnResult>,
}

/// All transactions of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transactions {
    clients: BTreeMap<String, (Transactional, Process)>,
    /// The transactional ids that clients have used, each with whether it has had a coordinator.
    ids: BTreeMap<String, bool>,
    /// All records that clients have written.
    pub(super) written: Vec<Written>,
    /// The last number of a transaction or of a client.
    count: u32,
    /// The last response of a coordinator. Only one client waits at a time.
    response: Option<Reply>,
    /// The clients, by number, whose record a leader has refused because of its epoch.
    fenced: BTreeSet<u32>,
}

impl Transactions {
    fn next_number(&mut self) -> u32 {
        self.count += 1;
        self.count
    }

    /// Returns the partitions with records of transactions.
    pub(super) fn partitions(&self) -> BTreeSet<Partition> {
        self.written.iter().map(|record| record.partition).collect()
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Gives a producer the result of a request.
    pub(super) fn producer_gets(&mut self, client: u32, call: &Call, reply: Reply) {
        let own = &mut self.transactions;
        match (call, reply) {
            (Call::Produce(record), Reply::Appended(Ok(offset))) => {
                let written = own.written.iter_mut().rfind(|one| one.record == *record);
                written.into_iter().for_each(|one| one.offset = Some(offset.0.into()));
            }
            (Call::Produce(_), _) => drop(own.fenced.insert(client)),
            (Call::Group(..) | Call::Transaction(..) | Call::Mark(..), reply) => own.response = Some(reply),
        }
    }

    /// Notes that a replica has loaded the transactional ids of its partition.
    pub(super) fn transactions_loaded(&mut self, (broker, home): Place) {
        let mut ids: Vec<String> = self.transactions.ids.keys().cloned().collect();
        ids.retain(|id| self.partition_for(TRANSACTION_STATE, id) == Some(home));
        for id in ids {
            if self.transactions.ids.insert(id.clone(), true) == Some(true) {
                let text = format!("transactional.id={id}: broker {broker} coordinates it now");
                self.guide.noted(self.timed.now(), text);
            }
        }
    }

    /// Returns true if all records of a client have their results.
    pub(super) fn is_flushed(&self, client: u32) -> bool {
        !self.has_request(|sender, call, _| *sender == Sender::Producer(client) && matches!(call, Call::Produce(_)))
    }

    /// Returns true if the current coordinators wait only for markers in partitions without leaders.
    pub(super) fn are_transactions_written(&self) -> bool {
        let mut shards = self.all_current().filter(|(_, shard)| !shard.transactions.is_empty());
        let is_acknowledged = matches!(self.writer(TRANSACTIONS), Some(Node::Client(id)) if self.client(id).is_idle());
        is_acknowledged
            && shards.all(|(_, shard)| {
                let mut markers = shard.transactions.values().flat_map(|own| own.markers.keys());
                shard.writes.is_empty() && markers.all(|partition| self.working_leader(*partition).is_none())
            })
    }
}
