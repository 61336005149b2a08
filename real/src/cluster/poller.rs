//! Polls the metadata of all brokers, and adds each change of a partition to the transcript.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use kafka_protocol::messages::MetadataResponse;
use sim_tools::ids::NodeId;

use super::host::{Endpoint, Host};
use super::{Transcript, list, requests};

const POLL: Duration = Duration::from_millis(100);

/// The leader, the epoch and the ISR of a partition.
type State = (i32, i32, String);

#[derive(Default)]
struct PollerState {
    /// The brokers that run and are not paused.
    asked: BTreeMap<NodeId, Endpoint>,
    /// The brokers of a simulated cluster whose response is due.
    awaited: BTreeSet<NodeId>,
    /// The live brokers in the last response of each broker.
    live: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// The last two states that were written for each partition.
    written: BTreeMap<String, Vec<State>>,
    /// The last state of each partition at each broker.
    views: BTreeMap<(NodeId, String), State>,
    changed: Option<Duration>,
}

/// Polls until this value is dropped.
pub(super) struct MetadataPoller(Arc<Mutex<PollerState>>);

impl MetadataPoller {
    pub(crate) fn start(host: &Host, transcript: Transcript) -> Self {
        let seen = Arc::default();
        let weak = Arc::downgrade(&seen);
        if let Some(simulation) = host.simulation() {
            simulation.set_observer(Arc::new(move || {
                weak.upgrade().iter().for_each(|state| send_polls(state, &transcript))
            }));
            return Self(seen);
        }
        std::thread::spawn(move || {
            while poll(&weak, &transcript).is_some() {
                std::thread::park_timeout(POLL);
            }
        });
        Self(seen)
    }

    /// Starts to poll a broker at this address, or stops without an address.
    pub(crate) fn set(&self, broker: NodeId, address: Option<Endpoint>) {
        let mut seen = self.lock();
        seen.live.remove(&broker);
        match address {
            Some(address) => seen.asked.insert(broker, address),
            None => seen.asked.remove(&broker),
        };
    }

    /// Returns the brokers that run and are not paused.
    pub(crate) fn awake(&self) -> Vec<NodeId> {
        self.lock().asked.keys().copied().collect()
    }

    /// Returns true if a broker lists itself as live.
    pub(crate) fn serves(&self, broker: NodeId) -> bool {
        self.lock().live.get(&broker).is_some_and(|live| live.contains(&broker))
    }

    /// Returns true if each broker lists exactly the brokers that are awake.
    pub(crate) fn agrees(&self) -> bool {
        let seen = self.lock();
        let is_right = |broker| {
            seen.live
                .get(broker)
                .is_some_and(|live| live.iter().eq(seen.asked.keys()))
        };
        seen.asked.keys().all(is_right)
    }

    /// Returns the moment of the last change of a partition.
    pub(crate) fn changed(&self) -> Option<Duration> {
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
        if let Ok(response) = requests::metadata(&address) {
            poller.lock().take(broker, &response, transcript);
        }
    }
    Some(())
}

/// Polls without waiting, because a simulated cluster has only the thread of its driver.
fn send_polls(state: &Arc<Mutex<PollerState>>, transcript: &Transcript) {
    let asked = MetadataPoller(state.clone()).lock().asked.clone();
    for (broker, address) in asked {
        let poller = MetadataPoller(state.clone());
        let transcript = transcript.clone();
        if poller.lock().awaited.insert(broker) {
            requests::send_metadata(address, move |response| {
                poller.lock().awaited.remove(&broker);
                response
                    .iter()
                    .for_each(|response| poller.lock().take(broker, response, &transcript));
            });
        }
    }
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
                self.record_state(
                    broker,
                    format!("{name}-{}", partition.partition_index),
                    state,
                    transcript,
                );
            }
        }
    }

    /// Writes a state, unless it may come from a broker that lags.
    fn record_state(&mut self, broker: NodeId, partition: String, new: State, transcript: &Transcript) {
        let written = self.written.entry(partition.clone()).or_default();
        let before = self.views.insert((broker, partition.clone()), new.clone());
        // A broker that had the newest state does not lag, so the partition has returned to the one before it.
        let has_returned = before.as_ref() == written.last() && before.as_ref() != Some(&new);
        if written.contains(&new) && !has_returned || written.last().is_some_and(|old| new.1 < old.1) {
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
        self.changed = Some(transcript.now());
    }
}
