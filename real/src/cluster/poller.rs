//! Polls the metadata of all brokers, and adds each change of a partition to the transcript.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::{Duration, Instant};

use kafka_protocol::messages::MetadataResponse;
use sim_formats::recording::NodeId;

use super::{Transcript, list, requests};

const POLL: Duration = Duration::from_millis(100);

/// The leader, the epoch and the ISR of a partition.
type State = (i32, i32, String);

#[derive(Default)]
struct PollerState {
    /// The brokers that run and are not paused.
    asked: BTreeMap<NodeId, SocketAddr>,
    /// The live brokers in the last response of each broker.
    live: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// The last two states that were written for each partition.
    written: BTreeMap<String, Vec<State>>,
    changed: Option<Instant>,
}

/// A thread that polls until this value is dropped.
pub(super) struct MetadataPoller(Arc<Mutex<PollerState>>);

impl MetadataPoller {
    pub fn start(transcript: Transcript) -> Self {
        let seen = Arc::default();
        let weak = Arc::downgrade(&seen);
        std::thread::spawn(move || {
            while poll(&weak, &transcript).is_some() {
                std::thread::park_timeout(POLL);
            }
        });
        Self(seen)
    }

    /// Starts to poll a broker at this address, or stops without an address.
    pub fn set(&self, broker: NodeId, address: Option<SocketAddr>) {
        let mut seen = self.lock();
        seen.live.remove(&broker);
        match address {
            Some(address) => seen.asked.insert(broker, address),
            None => seen.asked.remove(&broker),
        };
    }

    /// Returns the brokers that run and are not paused.
    pub fn awake(&self) -> Vec<NodeId> {
        self.lock().asked.keys().copied().collect()
    }

    /// Returns true if a broker lists itself as live.
    pub fn serves(&self, broker: NodeId) -> bool {
        self.lock().live.get(&broker).is_some_and(|live| live.contains(&broker))
    }

    /// Returns true if each broker lists exactly the brokers that are awake.
    pub fn agrees(&self) -> bool {
        let seen = self.lock();
        let is_right = |broker| {
            seen.live
                .get(broker)
                .is_some_and(|live| live.iter().eq(seen.asked.keys()))
        };
        seen.asked.keys().all(is_right)
    }

    /// Returns the moment of the last change of a partition.
    pub fn changed(&self) -> Option<Instant> {
        self.lock().changed
    }

    fn lock(&self) -> MutexGuard<'_, PollerState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn poll(weak: &Weak<Mutex<PollerState>>, transcript: &Transcript) -> Option<()> {
    let poller = MetadataPoller(weak.upgrade()?);
    let asked = poller.lock().asked.clone();
    for (broker, address) in asked {
        if let Ok(response) = requests::metadata(address) {
            poller.lock().take(broker, &response, transcript);
        }
    }
    Some(())
}

impl PollerState {
    fn take(&mut self, broker: NodeId, response: &MetadataResponse, transcript: &Transcript) {
        if self.asked.contains_key(&broker) {
            let live = response.brokers.iter().map(|live| NodeId(live.node_id.0 as u32));
            self.live.insert(broker, live.collect());
        }
        let topics = response.topics.iter().filter(|topic| !topic.is_internal);
        let named = topics.filter_map(|topic| Some((topic.name.as_ref()?.0.as_str(), topic)));
        // Kafka does not mark this topic as internal.
        for (name, topic) in named.filter(|(name, _)| *name != "__remote_log_metadata") {
            for partition in &topic.partitions {
                let isr = list(partition.isr_nodes.iter().map(|id| id.0));
                let state = (partition.leader_id.0, partition.leader_epoch, isr);
                self.record_state(format!("{name}-{}", partition.partition_index), state, transcript);
            }
        }
    }

    /// Writes a state, unless it may come from a broker that lags.
    fn record_state(&mut self, partition: String, new: State, transcript: &Transcript) {
        let written = self.written.entry(partition.clone()).or_default();
        if written.contains(&new) || written.last().is_some_and(|old| new.1 < old.1) {
            return;
        }
        if let Some(old) = written.last() {
            transcript.add(format!(
                "~ {partition} leader {}->{} epoch {}->{} isr {}->{}",
                old.0, new.0, old.1, new.1, old.2, new.2
            ));
        }
        written.push(new);
        written.drain(..written.len().saturating_sub(2));
        self.changed = Some(Instant::now());
    }
}
