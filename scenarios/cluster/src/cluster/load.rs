//! The steady load of a long run: the pace of its producers, and the retention that keeps its memory bounded.

use std::collections::BTreeMap;

use checker::settling::SettleDetector;
use models::config::ClientKind;
use models::message::Command;
use models::state::raft_host::MERGED_MIN;
use models::state::slots::{Slot, Value};
use models::terms::Event;
use models::terms::disks::LogCommand;
use models::terms::ids::{ClientId, Node, Offset, Partition};
use sim_core::{Action, Span};
use sim_formats::build::ClusterSetup;

use super::Cluster;
use crate::applications::observe_clients;
use crate::context::Context;
use crate::driver::Driver;
use crate::external::is_internal;
use crate::files::log_command;
use crate::journal::Journal;
use crate::metadata::{replicas_of, working_leader};
use crate::quiescence::Quiescence;
use crate::random_faults::FaultDriver;
use crate::state::{Place, log};

/// A replica that is so many times the retained records behind no longer keeps the others from freeing their memory.
const LAG_MAX: u32 = 20;

/// The interval at which the topics of coordinators are shortened.
const COMPACTION_SECONDS: u64 = 60;

impl<'c, 'w> Cluster<'c, Journal<'c, 'w>> {
    /// Lets each of the scenario's producers write one record in this time.
    pub(crate) fn begin_load(&mut self, per_record: Span) {
        let built = self.simulation.guide.built();
        let intervals = built
            .config
            .client_ids()
            .map(|client| per_record * records_per_turn(built, client));
        self.workload.begin_load(intervals.collect());
        self.simulation.files.give_keys();
    }

    pub(crate) fn are_writes_paused(&self) -> bool {
        self.workload.is_paused(self.now())
    }

    pub(crate) fn is_under_load(&self) -> bool {
        self.workload.is_under_load()
    }

    /// Saves the work of finding out whether the cluster has settled, until the load ends.
    pub(crate) fn ignore_quiescence(&mut self) {
        self.simulation.quiescence = Quiescence::new(None, self.now());
    }

    /// Stops the producers and the random faults.
    pub(crate) fn end_load(&mut self) {
        self.workload.end_load();
        self.simulation.guide.note_end_of_load(self.simulation.core.now());
        let timed = &self.simulation.core.timed;
        self.simulation.quiescence = Quiescence::new(Some(SettleDetector::of(timed)), timed.now());
        // A delay that has ended can have left messages in flight for longer than any timer runs.
        let lanes = timed.world.slots().iter();
        for arrival in lanes.filter_map(|lane| timed.last_arrival(*lane)) {
            self.simulation.quiescence.expect_arrival(arrival);
        }
        self.simulation
            .random_faults
            .iter_mut()
            .for_each(|driver| driver.stop());
    }

    pub(crate) fn add_random_faults(&mut self, driver: FaultDriver) {
        self.simulation.random_faults = Some(Box::new(driver));
    }

    pub(crate) fn random_faults(&mut self) -> Option<&mut FaultDriver> {
        self.simulation.random_faults.as_deref_mut()
    }

    /// Returns the properties that would fail if the cluster had settled in this state.
    pub(crate) fn doubts(&self) -> Vec<&'static str> {
        let mut doubts = self.guide().missing(self.world());
        let properties = &self.guide().built().client_properties;
        if !properties.is_empty() {
            let clients = observe_clients(self);
            let failing = properties.iter().filter(|property| (property.check)(&clients).is_err());
            doubts.extend(failing.map(|property| property.name));
        }
        doubts
    }

    /// Lets each leader delete its old records, if it has half as many again as it should keep. Frees what earlier calls have deleted.
    pub(crate) fn retain(&mut self, records: u32) {
        self.applications_mut().forget_received();
        self.snapshot_metadata();
        for partition in self.world().config().all_partitions() {
            let Some(leader) = working_leader(self.world(), partition) else {
                continue;
            };
            let log = log(self.world(), leader, partition);
            let (start, committed) = (log.start(), log.high_watermark());
            if committed.0 - start.0 <= records.saturating_add(records / 2) {
                continue;
            }
            let below = self.deletable_end((leader, partition), Offset(committed.0 - records));
            if below > start {
                self.free_deleted(
                    partition,
                    Offset(start.0.saturating_sub(records.saturating_mul(LAG_MAX))),
                );
                let command = Command::DeleteRecords(partition, Some(below));
                self.perform(&Action::Command(Node::Broker(leader), command));
            }
        }
    }

    /// Lets each member of the quorum take a snapshot, if its log is long and it has all committed entries.
    ///
    /// Differs from Kafka: under a load, a snapshot of the metadata follows every 200 entries. Kafka takes one after 20 MB or an hour.
    fn snapshot_metadata(&mut self) {
        let config = self.world().shared_config();
        let Some(roster) = &config.quorum else { return };
        let logs = |id| match self.world().get(Slot::RaftManager(id)) {
            Value::RaftManager(manager) if manager.member.is_up() => Some((id, &manager.log)),
            _ => None,
        };
        let running: Vec<_> = roster.members().filter_map(logs).collect();
        // Kafka deletes the entries of a snapshot much later, so a member that is only a little behind needs no snapshot.
        let end = running.iter().map(|(_, log)| log.end()).max();
        if running.iter().any(|(_, log)| Some(log.high_watermark()) != end) {
            return;
        }

        let long = running.iter().filter(|(_, log)| log.entries().len() > MERGED_MIN);
        for node in long.map(|(id, _)| roster.node(*id)).collect::<Vec<_>>() {
            self.perform(&Action::Environment(Event::Snapshot(node)));
        }
    }

    /// Returns the offset below which a leader can delete its records, at most `wanted`.
    ///
    /// Differs from Kafka: under a load, the topic of a coordinator deletes the entries before the first one that is the last of its key.
    /// In Kafka, compaction removes them. A coordinator loads the same state from both.
    fn deletable_end(&self, (leader, partition): Place, wanted: Offset) -> Offset {
        let config = self.world().config();
        let topic = &config.topic_of(partition).name;
        if !is_internal(topic) {
            // The keys of a load repeat, so compaction would remove these records, too.
            let is_tiered = config.tier_settings(partition).is_some();
            return if is_tiered { Offset::ZERO } else { wanted };
        }
        // An old key can keep a long log, which is then read again and again.
        if !(self.now().saturating_since(self.guide().begin()).as_us() / 1_000_000).is_multiple_of(COMPACTION_SECONDS) {
            return Offset::ZERO;
        }

        let (log, mut last_offsets) = (log(self.world(), leader, partition), BTreeMap::new());
        for (offset, record, _) in log.records(log.start(), log.high_watermark()) {
            match self.core().records.key(record) {
                Some(key) if offset < wanted => last_offsets.insert(key, offset),
                Some(key) => last_offsets.remove(key),
                None => return Offset::ZERO,
            };
        }
        let first_needed = last_offsets.into_values().min().unwrap_or(wanted);
        log.batch_covering(first_needed)
            .map_or(Offset::ZERO, |batch| batch.base)
    }

    /// Drops the records that all replicas have deleted, and those below `at_least`. A replica that has them can still be elected, and
    /// the properties then need them.
    fn free_deleted(&mut self, partition: Partition, at_least: Offset) {
        let replicas = replicas_of(self.world(), partition);
        let starts = replicas.iter().map(|id| log(self.world(), *id, partition).start());
        let below = starts.min().unwrap_or_default().max(at_least);
        if below == Offset::ZERO {
            return;
        }

        for id in replicas {
            self.perform(&log_command((id, partition), LogCommand::Forget(below)));
        }
        let name = self.world().config().topic_partition(partition);
        self.ledger_mut().forget_below(&name, below);
        self.coordinators.collect_garbage(&mut self.simulation.core);
    }
}

/// Returns the number of records that the scenario's producer writes between two turns of this client of the model. A plain producer
/// is one such client for each partition.
fn records_per_turn(built: &ClusterSetup, client: ClientId) -> u64 {
    let config = &built.config;
    match (&config.clients[usize::from(client.0)].kind, config.senders.get(&client)) {
        (_, Some(sender)) => u64::from(sender.burst),
        (ClientKind::Producer(producer), None) => {
            let source = built.roster.source(client);
            let siblings = config
                .client_ids()
                .filter(|other| built.roster.source(*other) == source);
            u64::from(producer.batch_records) * siblings.count() as u64
        }
        (ClientKind::Consumer(_), None) => 1,
    }
}
