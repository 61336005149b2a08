//! The part of a server that follows its clients: the speed that they allow, the messages that faults hold, and the verdict.
//!
//! `--speed` never shortens an outage that a client could see. It applies only while no client is connected, or while
//! the cluster is healthy and has no `--chaos` or `--plan`. The timers of groups and transactions stay in real time.

use std::time::Instant;

use models::message::Acks;

use super::Server;
use crate::batch::Batch;
use crate::coordinators::Coordinators;
use crate::evidence;
use crate::judge::evidence::Claims;
use crate::judge::verdict::{Finding, Kind, Verdict};
use crate::network::Release;
use crate::observer::{Observer, Traffic};
use crate::replicas::ReplicaManager;
use crate::simulation::PartitionReplica;

impl Server {
    /// Returns true if a client is connected, is a member of a group, or may try to connect again.
    pub(super) fn has_clients(&self) -> bool {
        let mut groups = Coordinators(self.simulation()).groups();
        !self.connections.is_empty()
            || self.has_disconnected_client
            || groups.any(|(.., group)| !group.membership.members().is_empty())
    }

    /// Lets the time run at its speed only while that affects no client. An outage, and the pause before the next fault, would.
    pub(super) fn choose_speed(&mut self, now: Instant) {
        if self.options.speed <= 1 {
            return;
        }
        let is_healthy = self.simulation().is_healthy();
        self.has_disconnected_client &= !is_healthy;
        let is_real = !self.ignores_clients && (!is_healthy || self.schedules > 0) && self.has_clients();
        let speed = if is_real { 1 } else { self.options.speed };
        self.clock
            .set_speed(now, self.components.simulation.cluster().now(), speed);
    }

    /// Drops the connections to silent hosts that their clients have closed, and notes whether the cluster is calm.
    pub(super) fn watch_clients(&mut self) {
        let silent = self
            .connections
            .iter()
            .filter(|(_, one)| self.network.powerless.contains(&one.broker()));
        let abandoned: Vec<u64> = silent
            .filter(|(_, one)| one.is_abandoned())
            .map(|(id, _)| *id)
            .collect();
        self.has_disconnected_client |= !abandoned.is_empty();
        self.connections.retain(|id, _| !abandoned.contains(id));
        let is_healthy = self.simulation().is_healthy() && self.network.faults().is_empty() && self.held().is_none();
        self.has_disconnected_client &= !is_healthy;
        let all = &mut self.components;
        if all.observer.is_on {
            all.observer.watch(&all.simulation, is_healthy);
        }
    }

    pub(super) fn on_closed_by_client(&mut self, id: u64) {
        if let Some(closed) = self.connections.remove(&id)
            && self.connections.values().all(|other| other.client() != closed.client())
        {
            self.components.observer.on_client_gone(closed.client());
        }
    }

    /// Returns the broker of the message that a fault holds.
    pub(crate) fn held(&self) -> Option<u32> {
        let held = self.connections.values().find(|connection| connection.is_held());
        held.map(|connection| connection.broker().0)
    }

    /// Ends the wait for a message, and lets the held one go on.
    pub(crate) fn release(&mut self, release: Release) {
        self.network.aim = None;
        self.connections.retain(|_, connection| connection.release(release));
    }

    pub(crate) fn observer(&mut self) -> &mut Observer {
        &mut self.components.observer
    }

    pub(crate) fn traffic(&self) -> Traffic {
        let observer = &self.components.observer;
        Traffic {
            now_ms: observer.now_ms(),
            ..observer.traffic.clone()
        }
    }

    /// Writes a record with `acks=all` to one of the partitions of a topic. Returns false if that has no leader that serves.
    pub(crate) fn feed(&mut self, topic: &str, choice: usize, key: String, value: String) -> bool {
        let all = &mut self.components;
        let simulation = &all.simulation;
        let metadata = simulation.controller_metadata();
        let count = simulation.partitions(metadata, topic).count().max(1);
        let leader = simulation
            .partitions(metadata, topic)
            .nth(choice % count)
            .and_then(|(_, partition)| {
                let broker = metadata
                    .partition(partition)?
                    .leader
                    .filter(|id| simulation.is_serving(*id))?;
                simulation
                    .is_leader(broker, partition)
                    .then_some(PartitionReplica { broker, partition })
            });
        let batch = Batch::of_records(
            [(Some(key.into()), Some(value.into()))].into_iter(),
            simulation.timestamp(),
        );
        let mut replicas = ReplicaManager::new(&mut all.simulation, &mut all.store);
        let Some((leader, first)) = leader.and_then(|leader| Some((leader, replicas.reserve(1)?))) else {
            return false;
        };
        replicas.append(leader, first, batch, Acks::All, None);
        all.observer.arrivals.insert(first.0, all.observer.now_ms());
        true
    }

    /// Judges the clients and the properties of this cluster, and adds the findings about earlier ones.
    pub(crate) fn verdict(&mut self, claims: &Claims) -> Verdict {
        self.write_log();
        let mut verdict = evidence::judge(&self.components, self.connections.keys().copied().collect(), claims);
        for violation in &self.violations {
            let (property, reason) = violation.split_once(": ").unwrap_or((violation, ""));
            verdict.findings.push(Finding {
                kind: Kind::Violated,
                subject: property.to_owned(),
                cause: reason.to_owned(),
                count: 0,
                records: Vec::new(),
                record_id: None,
                time_ms: self.components.observer.now_ms(),
            });
        }
        let earlier = self.earlier_verdict.clone();
        verdict.findings.splice(0..0, earlier.findings);
        verdict.doubts.splice(0..0, earlier.doubts);
        verdict.written += earlier.written;
        verdict.read += earlier.read;
        verdict
    }
}
