//! Keeps the history of each client id, and the times since which the cluster and its groups have been calm.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Instant;

use kafka_protocol::messages::ApiKey;
use models::coordinator::group::Phase;

use crate::coordinators::Coordinators;
use crate::judge::history::{Action, Event, Partition};
use crate::processes::Processes;
use crate::simulation::Simulation;

/// Maximum number of events and of their records in the history.
const ENTRIES_MAX: usize = 2_000_000;
/// A member without a heartbeat for so long may be dead, and its group then waits for the end of its session.
const SILENCE_MAX_MS: u64 = 7_000;

/// The part of a request that belongs into the history. Its handler and its connection share it.
pub(crate) type Notes = Rc<RefCell<RequestNotes>>;

#[derive(Default)]
pub(crate) struct RequestNotes {
    pub(crate) arrived: Vec<Action>,
    /// These count only if the response reaches the client.
    pub(crate) responded: Vec<Action>,
    /// The group and the member id of a heartbeat.
    pub(crate) heartbeat: Option<(String, String)>,
    /// A name that only one client may have at a time, with its setting.
    pub(crate) unique_name: Option<String>,
    /// The topics that the client has asked for, and that it does not let the broker create.
    pub(crate) missing_topics: Vec<String>,
}

/// The client behind a connection.
#[derive(Clone, Copy)]
pub(crate) struct Peer<'c> {
    pub(crate) client: &'c str,
    pub(crate) connection: u64,
    /// The process, if `sim test` has started it.
    pub(crate) life: Option<u32>,
}

/// The latest traffic of all clients. Times are real milliseconds since the cluster has started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    pub now_ms: u64,
    /// The time of the last write that was acknowledged, or needed no acknowledgement.
    pub last_write_ms: Option<u64>,
    /// The time of the last fetch that has got records.
    pub last_read_ms: Option<u64>,
    /// The time of the last commit of another offset than before.
    pub last_commit_ms: Option<u64>,
    /// The partition of the last write, such as `orders-0`.
    pub written_partition: Option<String>,
    /// The group of the last heartbeat or commit.
    pub group: Option<String>,
    pub written_topics: BTreeSet<String>,
    pub read_topics: BTreeSet<String>,
}

/// The history of the clients of one cluster.
pub(crate) struct Observer {
    /// False if nothing will read the history.
    pub(crate) is_on: bool,
    begin: Instant,
    pub(crate) history: Vec<Event>,
    entries: usize,
    pub(crate) traffic: Traffic,
    pub(crate) last_requests: BTreeMap<String, (String, u64)>,
    /// The time at which each batch has arrived, by its first record.
    pub(crate) arrivals: BTreeMap<u32, u64>,
    pub(crate) healthy_since_ms: Option<u64>,
    pub(crate) calm_since_ms: BTreeMap<String, u64>,
    pub(crate) processes: Processes,
    /// The topics that a client has asked for in vain.
    pub(crate) missing_topics: BTreeSet<String>,
    /// Otherwise the number of times that each client has closed its last connection.
    lives: BTreeMap<String, u32>,
    heartbeats: BTreeMap<(String, String), u64>,
    /// The last empty fetch of each connection, and the last commit of each group. A repetition is no event.
    positions: BTreeMap<(u64, Partition), i64>,
    commits: BTreeMap<(String, Partition), i64>,
}

/// Returns the name that a partition has in the history.
pub(crate) fn partition_name(simulation: &Simulation, topic: &str, number: i32) -> Partition {
    let id = simulation.topic_id(simulation.controller_metadata(), topic);
    Partition {
        topic: topic.to_owned(),
        number,
        topic_id: id.map_or(u64::MAX, |id| id.as_u64_pair().1),
    }
}

impl Observer {
    pub(crate) fn new(is_on: bool) -> Self {
        Self {
            is_on,
            begin: Instant::now(),
            history: Vec::new(),
            entries: 0,
            traffic: Traffic::default(),
            last_requests: BTreeMap::new(),
            arrivals: BTreeMap::new(),
            healthy_since_ms: None,
            calm_since_ms: BTreeMap::new(),
            processes: Processes::default(),
            missing_topics: BTreeSet::new(),
            lives: BTreeMap::new(),
            heartbeats: BTreeMap::new(),
            positions: BTreeMap::new(),
            commits: BTreeMap::new(),
        }
    }

    pub(crate) fn now_ms(&self) -> u64 {
        self.begin.elapsed().as_millis() as u64
    }

    pub(crate) fn is_full(&self) -> bool {
        self.entries >= ENTRIES_MAX
    }

    /// Returns true if the requests of a client belong into the history.
    pub(crate) fn follows(&self, peer: Peer<'_>) -> bool {
        self.is_on && (peer.life.is_some() || !self.processes.are_known)
    }

    pub(crate) fn on_request(&mut self, peer: Peer<'_>, key: ApiKey) {
        use ApiKey::{ApiVersions, ConsumerGroupHeartbeat, Fetch, FindCoordinator, Heartbeat, Metadata};
        if self.follows(peer)
            && !matches!(
                key,
                ApiVersions | ConsumerGroupHeartbeat | Fetch | FindCoordinator | Heartbeat | Metadata
            )
        {
            self.last_requests
                .insert(peer.client.to_owned(), (format!("{key:?}"), self.now_ms()));
        }
    }

    /// Notes that a client has closed its last connection.
    pub(crate) fn on_client_gone(&mut self, client: &str) {
        if self.is_on {
            *self.lives.entry(client.to_owned()).or_default() += 1;
        }
    }

    /// Takes the notes that count as soon as a request has reached its broker.
    pub(crate) fn on_arrival(&mut self, simulation: &mut Simulation, peer: Peer<'_>, notes: &mut RequestNotes) {
        self.missing_topics.extend(notes.missing_topics.drain(..));
        if let Some((name, life)) = notes.unique_name.take().zip(peer.life) {
            self.processes.on_name(name, life);
        }
        if let Some((group, member)) = notes.heartbeat.take() {
            if let Some(life) = peer.life {
                self.processes.on_member(&group, &member, life);
            }
            self.traffic.group = Some(group.clone());
            let is_first = self.heartbeats.insert((group.clone(), member), self.now_ms()).is_none();
            notes.arrived.extend(is_first.then_some(Action::Member(group)));
        }
        for action in notes.arrived.drain(..) {
            self.record(simulation, peer, action);
        }
    }

    /// Adds an action to the history and to the session.
    pub(crate) fn record(&mut self, simulation: &mut Simulation, peer: Peer<'_>, action: Action) {
        if self.is_full() || !self.follow(peer.connection, &action) {
            return;
        }
        let life = peer.life.or(self.lives.get(peer.client).copied());
        let event = Event {
            time_ms: self.now_ms(),
            client: peer.client.to_owned(),
            life: life.unwrap_or(0),
            connection: peer.connection,
            action,
        };
        simulation.record_event(&event);
        self.entries += 1;
        self.history.push(event);
    }

    /// Updates the traffic. Returns false if the action only repeats the last one of its kind.
    fn follow(&mut self, connection: u64, action: &Action) -> bool {
        let now = self.now_ms();
        let traffic = &mut self.traffic;
        match action {
            Action::Write(write) => {
                self.entries += write.records.len();
                self.arrivals.insert(write.first, now);
                traffic.written_partition = Some(write.partition.to_string());
                traffic.written_topics.insert(write.partition.topic.clone());
                traffic.last_write_ms = (write.acks == 0).then_some(now).or(traffic.last_write_ms);
            }
            Action::Acknowledged { .. } => traffic.last_write_ms = Some(now),
            Action::Read(read) => {
                traffic.read_topics.insert(read.partition.topic.clone());
                let last = self.positions.insert((connection, read.partition.clone()), read.until);
                if read.until == read.from {
                    return last != Some(read.until);
                }
                traffic.last_read_ms = Some(now);
            }
            Action::Commit {
                group,
                partition,
                offset,
                error: None,
            } => {
                traffic.group = Some(group.clone());
                if self.commits.insert((group.clone(), partition.clone()), *offset) != Some(*offset) {
                    traffic.last_commit_ms = Some(now);
                }
            }
            Action::Commit { .. } | Action::Refused { .. } | Action::Member(_) | Action::Unstable { .. } => {}
        }
        true
    }

    /// Follows the health of the cluster and the rebalances of its groups.
    pub(crate) fn watch(&mut self, simulation: &Simulation, is_healthy: bool) {
        let now = self.now_ms();
        self.healthy_since_ms = is_healthy.then(|| self.healthy_since_ms.unwrap_or(now));
        let mut calm = BTreeMap::new();
        for (_, name, group) in Coordinators(simulation).groups() {
            let is_alive = |member: &str| {
                let last = self.heartbeats.get(&(name.clone(), member.to_owned()));
                last.is_some_and(|last| now <= last + SILENCE_MAX_MS)
            };
            if matches!(group.membership.phase(), Some(Phase::Stable | Phase::Empty))
                && group.membership.members().iter().all(|(member, ..)| is_alive(member))
            {
                calm.insert(name.clone(), self.calm_since_ms.get(name).copied().unwrap_or(now));
            }
        }
        self.calm_since_ms = calm;
    }
}
