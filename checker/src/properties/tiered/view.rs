//! The replicas of tiered partitions, as their properties see them.

use std::ops::Range;

use models::config::Config;
use models::replication::{Reader, remote_store};
use models::state::ledger::Ledger;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::state::tiered::RemoteStore;
use models::terms::ids::{BrokerId, Offset, Partition};
use models::terms::tiered::RemoteStorage;
use models::{Kafka, World};
use sim_core::Failure;

use crate::properties::shared::{OneReplica, Quiet, ledger, replicas};

sim_core::view! { Kafka, Slot, Value;
    /// The log of a replica, the remote store, and the ledger.
    pub struct TieredReplica(broker: BrokerId, partition: Partition) {
        ledger: Ledger(),
        log: Log(broker, partition),
        store: RemoteStore(partition),
    }
}

impl TieredReplica<'_> {
    pub(super) fn replica(&self) -> OneReplica<'_> {
        OneReplica {
            broker: self.broker,
            partition: self.partition,
            ledger: self.ledger,
            log: self.log,
        }
    }

    /// Returns the offsets that the replica has only in the store, and that neither retention nor an operator has released.
    pub(super) fn promised_remote(&self) -> Range<Offset> {
        let replica = self.replica();
        // Turning tiered storage off gives the remote records up, also for a broker that has not learned of it yet.
        let is_given_up = self.store.settings.storage == RemoteStorage::Disabled;
        if self.log.topic() == replica.promises().topic && !is_given_up {
            self.log.start().max(replica.promises().purged)..self.log.local_base()
        } else {
            Offset::ZERO..Offset::ZERO
        }
    }
}

pub(super) fn tiered_replicas(config: &Config) -> Vec<(BrokerId, Partition)> {
    let mut all = replicas(config);
    all.retain(|(_, partition)| config.tier_settings(*partition).is_some());
    all
}

/// Returns the leaders of the tiered partitions in a quiescent world without lasting faults.
pub(super) fn serving_leaders<'w>(world: &'w World<'_>) -> Vec<TieredReplica<'w>> {
    let Some(quiet) = Quiet::new(world) else {
        return Vec::new();
    };
    let leaders = quiet.partitions().filter_map(|(partition, state)| {
        let store = remote_store(world, partition)?;
        let broker = quiet.serving_leader(partition, state)?;
        Some(TieredReplica {
            broker,
            partition,
            ledger: ledger(world.get(Slot::Ledger)),
            log: Reader::of(world, broker, partition)?.log,
            store,
        })
    });
    leaders.collect()
}

/// Returns a failure about the record that was committed at an offset.
pub(super) fn failure_at(at: &OneReplica<'_>, offset: Offset, reason: String) -> Failure {
    let record = at
        .promises()
        .committed_at(offset)
        .map(|stored| stored.record.to_string());
    Failure::new(record.unwrap_or_else(|| at.partition.to_string()), reason)
}

/// Fails if the log start offset of the leader has passed the record at `kept`, which neither retention nor an operator has released.
pub(super) fn check_log_start(at: &OneReplica<'_>, kept: Offset) -> Result<(), Failure> {
    let start = at.log.start();
    if !at.leads() || at.log.topic() != at.promises().topic || start <= kept {
        return Ok(());
    }
    let leader = at.broker;
    let reason = format!(
        "the record at offset {kept} is within its retention, but the log of leader {leader} starts at {start}"
    );
    Err(failure_at(at, kept, reason))
}
