//! Hosts the handlers of `models::coordinator` on the leaders of `__consumer_offsets` and `__transaction_state`.
//!
//! The entries of a coordinator are records of its simulated topic, so a new leader has only the replicated ones. Timeouts that
//! clients set are real at any speed, because the clocks of the clients are.

mod groups;
mod inquiry;
mod markers;
mod shard;
mod transactions;

use std::cell::OnceCell;
use std::rc::Rc;
use std::time::{Duration, Instant};

use models::message::{Acks, Relayed, Sequence};
use models::state::log::{Batch, Log};
use models::terms::ids::{BrokerId, Partition};
use sim_tools::tools::java_hash::string_hash;

use crate::edge::Edge;
use crate::simulation::{Simulation, Ticket};
use crate::store::Stored;

pub(crate) use groups::Coordinators;
pub(crate) use inquiry::Inquiry;
pub(crate) use transactions::Transactions;

/// How long a broker waits for the append of another one.
const APPEND_TIMEOUT: Duration = Duration::from_secs(5);
/// The number of readable batches from which a partition is compacted.
const COMPACT_FROM: usize = 2_000;

/// The place for the response of a coordinator.
pub(crate) type Pending<R> = Rc<OnceCell<R>>;

/// A broker, and a partition that it leads.
pub(crate) type Place = (BrokerId, Partition);

impl Simulation {
    /// Returns the partition of a coordinator's topic that stores a key, according to a broker. Kafka: `partitionFor`.
    pub(crate) fn partition_for(&self, broker: BrokerId, topic: &str, key: &str) -> Option<(i32, Partition)> {
        let partitions = || self.partitions(self.image(broker), topic);
        let hash = string_hash(key).checked_abs().unwrap_or(0).unsigned_abs() as usize;
        partitions().nth(hash % partitions().count().max(1))
    }

    /// Returns the live leader of a partition, according to a broker.
    pub(crate) fn leader(&self, broker: BrokerId, partition: Partition) -> Option<BrokerId> {
        let image = self.image(broker);
        image.partition(partition)?.leader.filter(|id| image.is_live(*id))
    }

    /// Returns the leader of a partition according to a broker, if it gets the requests of that broker.
    fn reachable_leader(&self, broker: BrokerId, partition: Partition) -> Option<BrokerId> {
        self.leader(broker, partition)
            .filter(|leader| self.works(*leader) && !self.is_cut(broker, *leader))
    }

    /// Returns the partitions of a topic that a broker leads.
    fn led(&self, broker: BrokerId, topic: &str) -> Vec<Place> {
        let partitions = self.partitions(self.image(broker), topic);
        let places = partitions.map(|(_, partition)| (broker, partition));
        places.filter(|place| self.leaders_log(*place).is_some()).collect()
    }

    /// Returns the log of a replica that acts as the leader.
    pub(crate) fn leaders_log(&self, (broker, partition): Place) -> Option<&Log> {
        self.log(broker, partition).filter(|_| self.leads(broker, partition))
    }
}

impl Edge {
    /// Follows the changes of the cluster: loads and drops partitions, reports appends, fires timers, and writes markers.
    pub(crate) fn advance_coordinators(&mut self, now: Instant) {
        let checks = self.transactions.take_check(self.simulation.cluster().now());
        for place in self.coordinators.shards.keys().copied().collect::<Vec<_>>() {
            self.advance_shard(place, checks, now);
        }
        let simulation = &self.simulation;
        let brokers: Vec<BrokerId> = simulation
            .config()
            .broker_ids()
            .filter(|id| simulation.works(*id))
            .collect();
        for broker in brokers {
            // A partition that is not committed yet refuses requests itself.
            let _ = self.load_groups(broker, now);
            let _ = self.load_transactions(broker, now);
        }
    }

    /// Writes a batch of a broker to a log. The ticket gets no response if the store is full.
    fn write(&mut self, (broker, partition): Place, stored: Stored, acks: Acks) -> Ticket {
        let count = stored.count();
        let ticket = self.store.add(stored).map(|first| {
            let request = Relayed::Produce {
                first,
                count,
                acks,
                sequence: Sequence::Next,
            };
            self.simulation.ask(broker, partition, request)
        });
        ticket.unwrap_or_default()
    }
}

/// Returns the batches that a new coordinator reads.
fn undeleted(log: &Log) -> &[Batch] {
    let readable = log.journal().readable();
    &readable[readable.partition_point(|batch| batch.end() <= log.start())..]
}
