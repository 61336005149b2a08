//! Relays all connections of a cluster on loopback, and delays the messages between its nodes on command.
//!
//! The relay delays a message or closes a connection, as a network can. It changes only one kind of message: see `shorten`.

mod simulated;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use sim_tools::ids::NodeId;

use super::Listener;
use super::classify::{self, Position, RequestKind};
pub use super::classify::{Admission, Lane};
use super::host::read_frame;
use super::shorten::shortened;

/// The time between two checks whether the sender of a held request is still connected.
const CHECK: Duration = Duration::from_millis(100);
/// The time until a refused request ends its connection. It limits the rate of retries.
const REFUSAL: Duration = Duration::from_millis(250);

/// The fate of the response to a passed request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    Deliver,
    /// It waits in the relay.
    Hold,
    /// The connection breaks.
    Lose,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Idle,
    RequestHeld,
    Passed(Reply),
    ResponseHeld,
}

/// The state of a connection.
pub struct Connection {
    /// The node that opened it. Clients have none.
    from: Option<NodeId>,
    to: NodeId,
    /// The lane of the last request.
    lane: Option<Lane>,
    stage: Stage,
    /// The partitions of the last fetch.
    pub positions: Vec<Position>,
    /// Whether the sender has closed it while its request was held.
    pub is_orphan: bool,
    /// The version of the last request.
    version: i16,
    /// A simulated connection has none.
    sockets: Vec<TcpStream>,
}

#[derive(Default)]
struct State {
    is_over: bool,
    is_holding: bool,
    /// Brokers that fetch metadata freely.
    learning: BTreeSet<NodeId>,
    /// The offset of the last metadata record that a broker may get.
    metadata_limits: BTreeMap<NodeId, i64>,
    admissions: BTreeMap<NodeId, Admission>,
    /// The metadata offset in the last heartbeat of each broker.
    applied: BTreeMap<NodeId, i64>,
    /// The delay of each impaired direction of a link.
    delays: BTreeMap<(NodeId, NodeId), Duration>,
    connections: BTreeMap<u64, Connection>,
    opened: u64,
}

impl State {
    fn holds(&self, connection: &Connection) -> bool {
        let is_beyond_limit = |limit| connection.positions.iter().any(|position| position.offset > limit);
        let is_learning = connection.from.is_some_and(|from| self.learning.contains(&from))
            && !self.metadata_limit(connection).is_some_and(is_beyond_limit);
        self.is_holding
            && connection
                .lane
                .is_some_and(|lane| lane != Lane::Metadata || !is_learning)
    }

    fn holds_request(&self, connection: &Connection) -> bool {
        connection.stage == Stage::RequestHeld && self.holds(connection)
    }

    fn holds_response(&self, connection: &Connection) -> bool {
        connection.stage == Stage::ResponseHeld && self.is_holding
    }

    /// Notes that a request goes on. If an act has passed it, that act has chosen the fate of its response.
    fn note_passed(&mut self, id: u64) {
        if self
            .connections
            .get(&id)
            .is_some_and(|known| known.stage == Stage::RequestHeld)
        {
            self.set(id, Stage::Passed(Reply::Deliver));
        }
    }

    fn metadata_limit(&self, connection: &Connection) -> Option<i64> {
        let from = connection.from.filter(|_| connection.lane == Some(Lane::Metadata))?;
        self.metadata_limits.get(&from).copied()
    }

    fn close(&mut self, is_meant: impl Fn(u64, &Connection) -> bool) {
        self.connections.retain(|id, connection| {
            let is_closed = is_meant(*id, connection);
            for socket in connection.sockets.iter().filter(|_| is_closed) {
                // The peer may have closed it already.
                let _ = socket.shutdown(Shutdown::Both);
            }
            !is_closed
        });
    }

    fn set(&mut self, id: u64, stage: Stage) {
        if let Some(connection) = self.connections.get_mut(&id) {
            connection.stage = stage;
        }
    }
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

/// The relay of a cluster. Dropping it closes all connections.
#[derive(Default)]
pub struct Relay {
    shared: Arc<Shared>,
    addresses: Vec<SocketAddr>,
}

impl Relay {
    /// Relays the connections of `socket` to the listener of a node at `target`.
    ///
    /// # Errors
    /// If the socket has no address.
    pub fn serve(&mut self, socket: TcpListener, listener: Listener, target: SocketAddr) -> io::Result<()> {
        let (Listener::Broker(to) | Listener::Controller(to)) = listener else {
            return Ok(());
        };
        self.addresses.push(socket.local_addr()?);
        let shared = self.shared.clone();
        thread::spawn(move || {
            let accepted = socket.incoming().flatten();
            for client in accepted.take_while(|_| !shared.lock().is_over) {
                let shared = shared.clone();
                thread::spawn(move || shared.connect(&client, (listener, to), target));
            }
        });
        Ok(())
    }

    /// Holds the requests of all lanes from now on.
    pub fn hold(&self) {
        self.change(|state| state.is_holding = true);
    }

    /// Delivers all messages from now on, except on impaired links.
    pub(crate) fn release(&self) {
        self.change(|state| {
            state.is_holding = false;
            state.admissions.clear();
        });
    }

    /// Lets exactly these brokers fetch metadata freely.
    pub(crate) fn let_learn(&self, brokers: BTreeSet<NodeId>) {
        self.change(|state| state.learning = brokers);
    }

    /// Keeps the metadata records after an offset from a broker, or ends that limit.
    pub(crate) fn limit_metadata(&self, broker: NodeId, last: Option<i64>) {
        self.change(|state| match last {
            Some(last) => state.metadata_limits.insert(broker, last),
            None => state.metadata_limits.remove(&broker),
        });
    }

    pub fn admit(&self, broker: NodeId, admission: Admission) {
        self.change(|state| state.admissions.insert(broker, admission));
    }

    /// Delays one direction of a link. [`Duration::MAX`] cuts it.
    pub fn delay(&self, from: NodeId, to: NodeId, delay: Duration) {
        self.change(|state| state.delays.insert((from, to), delay));
    }

    /// Restores the cut directions that `is_meant` accepts. Returns their links, each with the lower id first.
    pub fn heal(&self, is_meant: impl Fn(NodeId, NodeId) -> bool) -> BTreeSet<(NodeId, NodeId)> {
        let mut healed = BTreeSet::new();
        self.change(|state| {
            state.delays.retain(|&(from, to), delay| {
                let heals = *delay == Duration::MAX && is_meant(from, to);
                healed.extend(heals.then_some((from.min(to), from.max(to))));
                !heals
            });
        });
        healed
    }

    /// Breaks the connections that `from` has opened to `to`.
    pub(crate) fn reset(&self, from: NodeId, to: NodeId) {
        self.change(|state| state.close(|_, known| (known.from, known.to) == (Some(from), to)));
    }

    /// Lets the idle connections from one node to another outlive their process, with the messages that stall in them.
    pub(super) fn detach(&self, from: NodeId, to: NodeId) {
        for known in self.shared.lock().connections.values_mut() {
            if (known.from, known.to, known.stage) == (Some(from), to, Stage::Idle) {
                known.from = None;
            }
        }
    }

    /// Drops the messages of a process that has ended.
    pub(crate) fn remove(&self, node: NodeId) {
        self.change(|state| {
            state.close(|_, known| known.from == Some(node));
            state.applied.remove(&node);
        });
    }

    /// Returns the offset of the last metadata record that a broker has applied, according to its heartbeats.
    pub(crate) fn applied(&self, broker: NodeId) -> Option<i64> {
        self.shared.lock().applied.get(&broker).copied()
    }

    /// Returns true if no request of a held lane waits for its response.
    pub fn is_still(&self) -> bool {
        let state = self.shared.lock();
        let mut connections = state.connections.values();
        !connections.any(|known| state.holds(known) && matches!(known.stage, Stage::Passed(_)))
    }

    /// Passes the newest held request that `is_wanted` accepts, and returns true if there is one.
    ///
    /// Otherwise it breaks the connections whose requests block their sender, so that the sender builds a new request.
    pub fn pass(
        &self,
        route: (Lane, NodeId, NodeId),
        reply: Reply,
        mut is_wanted: impl FnMut(&Connection) -> bool,
    ) -> bool {
        self.change(|state| {
            let mut held = state.connections.iter().rev();
            let found = held.find(|(_, known)| known.is_at(route, Stage::RequestHeld) && is_wanted(known));
            match found.map(|(id, _)| *id) {
                Some(id) => state.set(id, Stage::Passed(reply)),
                None => {
                    state.close(|_, known| known.is_at(route, Stage::RequestHeld) && !known.is_orphan);
                    return false;
                }
            }
            true
        })
    }

    /// Delivers the oldest held response of a route, and returns true if there is one.
    pub fn deliver(&self, route: (Lane, NodeId, NodeId)) -> bool {
        self.change(|state| {
            let mut connections = state.connections.values_mut();
            let held = connections.find(|known| known.is_at(route, Stage::ResponseHeld));
            held.map(|known| known.stage = Stage::Idle).is_some()
        })
    }

    fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        let result = change(&mut self.shared.lock());
        self.shared.changed.notify_all();
        result
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.change(|state| {
            state.is_over = true;
            state.close(|_, _| true);
        });
        // A connection wakes each thread that accepts them.
        self.addresses
            .iter()
            .for_each(|address| drop(TcpStream::connect(address)));
    }
}

impl Connection {
    fn new(to: NodeId, sockets: Vec<TcpStream>) -> Self {
        Self {
            from: None,
            to,
            lane: None,
            stage: Stage::Idle,
            positions: Vec::new(),
            is_orphan: false,
            version: 0,
            sockets,
        }
    }

    fn is_at(&self, (lane, from, to): (Lane, NodeId, NodeId), stage: Stage) -> bool {
        (self.lane, self.from, self.to, self.stage) == (Some(lane), Some(from), to, stage)
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Relays one connection until it ends.
    fn connect(&self, client: &TcpStream, (listener, to): (Listener, NodeId), target: SocketAddr) -> io::Result<()> {
        let server = TcpStream::connect(target)?;
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let connection = Connection::new(to, vec![client.try_clone()?, server.try_clone()?]);
        let id = {
            let mut state = self.lock();
            state.opened += 1;
            let id = state.opened;
            state.connections.insert(id, connection);
            id
        };
        thread::scope(|scope| {
            scope.spawn(|| {
                while self.relay_response(id, &server, client).is_some() {}
                self.wait_for_link_delay(id, |from, to| (to, from));
                self.lock().close(|known, _| known == id);
                self.changed.notify_all();
            });
            while self.relay_request(id, listener, client, &server).is_some() {}
            // The server still responds to a request that it has received.
            self.wait_for_link_delay(id, |from, to| (from, to));
            self.wait(id, |_, known| {
                known.lane.is_some() && matches!(known.stage, Stage::Passed(_))
            });
            self.lock().close(|known, _| known == id);
            self.changed.notify_all();
        });
        Ok(())
    }

    fn relay_request(&self, id: u64, listener: Listener, client: &TcpStream, mut server: &TcpStream) -> Option<()> {
        let frame = read_frame(client).ok()?;
        let is_refused = self.record_request(id, listener, &frame)?;
        if is_refused {
            thread::park_timeout(REFUSAL);
            return None;
        }
        self.wait_for_link_delay(id, |from, to| (from, to))?;
        while self.wait_once(id, State::holds_request)? {
            let is_orphan = is_closed(client);
            self.lock().connections.get_mut(&id)?.is_orphan = is_orphan;
        }
        self.lock().note_passed(id);
        server.write_all(&frame).ok()
    }

    /// Stores the sender and the kind of a request. Returns whether the request is refused.
    fn record_request(&self, id: u64, listener: Listener, frame: &[u8]) -> Option<bool> {
        let (from, kind) = classify::request(&frame[4..], listener);
        let mut state = self.lock();
        let (lane, positions, needs) = match kind {
            RequestKind::Held(lane, positions) => (Some(lane), positions, Admission::Nothing),
            RequestKind::Registration => (None, Vec::new(), Admission::Registration),
            RequestKind::Heartbeat(offset, needs) => {
                state.applied.extend(from.zip(offset));
                (None, Vec::new(), needs)
            }
            RequestKind::Other => (None, Vec::new(), Admission::Nothing),
        };
        let known = state.connections.get_mut(&id)?;
        (known.from, known.lane, known.positions) = (from, lane, positions);
        known.stage = Stage::RequestHeld;
        known.version = classify::version(&frame[4..]).unwrap_or(0);
        let admission = from.and_then(|from| state.admissions.get(&from));
        Some(admission.is_some_and(|admission| *admission < needs))
    }

    fn relay_response(&self, id: u64, server: &TcpStream, mut client: &TcpStream) -> Option<()> {
        let frame = self.record_response(id, read_frame(server).ok()?)?;
        self.wait(id, State::holds_response)?;
        self.wait_for_link_delay(id, |from, to| (to, from))?;
        client.write_all(&frame).ok()
    }

    /// Returns a response as its receiver is going to get it, or `None` if it is lost.
    fn record_response(&self, id: u64, frame: Vec<u8>) -> Option<Vec<u8>> {
        let mut state = self.lock();
        let known = state.connections.get(&id)?;
        let limit = state.metadata_limit(known);
        let frame = limit
            .and_then(|last| shortened(&frame, known.version, last))
            .unwrap_or(frame);
        match known.stage {
            Stage::Passed(Reply::Lose) => return None,
            Stage::Passed(Reply::Hold) => state.set(id, Stage::ResponseHeld),
            Stage::Passed(Reply::Deliver) => state.set(id, Stage::Idle),
            Stage::Idle | Stage::RequestHeld | Stage::ResponseHeld => {}
        }
        Some(frame)
    }

    /// Waits for the delay of one direction of a connection.
    fn wait_for_link_delay(&self, id: u64, direction: fn(NodeId, NodeId) -> (NodeId, NodeId)) -> Option<()> {
        let began = Instant::now();
        self.wait(id, |state, known| {
            let delay = known.from.and_then(|from| state.delays.get(&direction(from, known.to)));
            delay.is_some_and(|delay| began.elapsed() < *delay)
        })
    }

    /// Waits while a condition holds. Returns `None` if the connection is closed.
    fn wait(&self, id: u64, is_blocked: impl Fn(&State, &Connection) -> bool) -> Option<()> {
        while self.wait_once(id, &is_blocked)? {}
        Some(())
    }

    /// Returns whether a condition holds, and if so waits for a change or a short time.
    fn wait_once(&self, id: u64, is_blocked: impl Fn(&State, &Connection) -> bool) -> Option<bool> {
        let state = self.lock();
        let blocks = is_blocked(&state, state.connections.get(&id)?);
        if blocks {
            drop(self.changed.wait_timeout(state, CHECK));
        }
        Some(blocks)
    }
}

fn is_closed(socket: &TcpStream) -> bool {
    let _ = socket.set_read_timeout(Some(Duration::from_millis(1)));
    let peeked = socket.peek(&mut [0]);
    let _ = socket.set_read_timeout(None);
    match peeked {
        Ok(bytes) => bytes == 0,
        Err(why) => why.kind() == io::ErrorKind::ConnectionReset,
    }
}
