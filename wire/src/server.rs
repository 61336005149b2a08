//! The thread that owns a cluster: it lets the time pass, and serves connections and commands in between.

use std::collections::{BTreeMap, VecDeque};
use std::net::TcpStream;
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant};

use bytes::Bytes;
use models::terms::ids::BrokerId;
use sim_core::Span;
use sim_tools::tools::ToolOutput;

use crate::clock::Clock;
use crate::connection::{Connection, Links};
use crate::edge::Edge;
use crate::listeners::{Endpoint, HOST};
use crate::memory::Memory;
use crate::net::{Port, Socket};
use crate::options::Options;
use crate::session::Recorder;
use crate::simulation::Simulation;

/// Maximum number of connections (`max.connections`).
const CONNECTIONS_MAX: usize = 1_000;
/// Maximum number of lines that the server keeps for its page.
const RECENT_MAX: usize = 100;
/// Maximum number of events between two steps of the clock.
const EVENTS_MAX: usize = 256;
/// The interval at which the server releases memory, and writes its session.
const UPKEEP: Duration = Duration::from_millis(500);
/// The shortest pause of a server without requests. It performs the steps of that time together.
const IDLE_PAUSE: Duration = Duration::from_millis(50);

/// Work for the server's thread. It is called after each step of the clock, until it returns true.
pub(crate) type Task = Box<dyn FnMut(&mut Server) -> bool + Send>;

/// A message to the server's thread.
pub(crate) enum ServerMessage {
    /// The endpoint with this index has a new connection.
    Accepted(usize, TcpStream),
    Request(u64, Bytes),
    /// A connection has ended, maybe with a line for the log.
    Closed(u64, Option<String>),
    Task(Task),
    Stop,
}

/// A cluster with its ports and connections.
pub(crate) struct Server {
    pub(crate) edge: Edge,
    pub(crate) links: Links,
    pub(crate) clock: Clock,
    /// The latest lines of the log.
    pub(crate) recent: VecDeque<String>,
    /// The first violation of each property.
    pub(crate) violations: Vec<String>,
    /// The leader of each partition before the last command that changed the cluster.
    pub(crate) leaders_before: BTreeMap<models::terms::ids::Partition, Option<BrokerId>>,
    /// The virtual time that earlier clusters at these ports have run.
    earlier: Span,
    options: Options,
    events: Sender<ServerMessage>,
    /// The port of each endpoint, while its broker listens.
    ports: Vec<Option<Port>>,
    connections: BTreeMap<u64, Connection>,
    accepted: u64,
    tasks: Vec<Task>,
    memory: Memory,
    upkeep: Instant,
}

impl Server {
    /// Opens a cluster and its ports.
    pub(crate) fn open(options: Options, events: Sender<ServerMessage>) -> Result<Self, String> {
        let simulation = simulation(&options, 0)?;
        let (mut endpoints, mut ports) = (Vec::new(), Vec::new());
        for listener in &options.listeners {
            for (place, broker) in simulation.config().broker_ids().enumerate() {
                let wanted = u16::try_from(usize::from(listener.port) + place).map_err(|_| "a port is above 65535")?;
                let wanted = if listener.port == 0 { 0 } else { wanted };
                let port = Port::open(wanted, ports.len(), events.clone());
                let port = port.map_err(|why| format!("cannot open port {wanted} for broker {broker}: {why}"))?;
                endpoints.push(Endpoint::new(listener, broker, port.number())?);
                ports.push(Some(port));
            }
        }
        let now = Instant::now();
        Ok(Self {
            clock: Clock::new(now, simulation.cluster().now(), options.speed),
            edge: Edge::new(simulation, endpoints, 0),
            links: Links::new(),
            recent: VecDeque::new(),
            violations: Vec::new(),
            leaders_before: BTreeMap::new(),
            earlier: Span::ZERO,
            memory: Memory::new(options.memory),
            options,
            events,
            ports,
            connections: BTreeMap::new(),
            accepted: 0,
            tasks: Vec::new(),
            upkeep: now,
        })
    }

    /// Serves until [`ServerMessage::Stop`].
    pub(crate) fn run(mut self, inbox: &Receiver<ServerMessage>) {
        let mut wake = Instant::now();
        loop {
            let first = inbox.recv_timeout(wake.saturating_duration_since(Instant::now()));
            let now = Instant::now();
            let target = self.clock.target(now, self.edge.simulation.cluster().now());
            self.edge.simulation.advance(target);
            self.follow_brokers();
            for event in first.into_iter().chain(inbox.try_iter().take(EVENTS_MAX)) {
                if !self.take(event, now) {
                    return self.save();
                }
            }
            self.edge.clean();
            self.serve(now);
            let mut tasks = std::mem::take(&mut self.tasks);
            tasks.retain_mut(|task| !task(&mut self));
            self.tasks = tasks;
            if now >= self.upkeep {
                self.upkeep = now + UPKEEP;
                self.memory.maintain(&mut self.edge);
                self.save();
            }
            self.write_log();
            wake = self.next_wake(now);
        }
    }

    /// Returns false if the server ends.
    fn take(&mut self, event: ServerMessage, now: Instant) -> bool {
        match event {
            ServerMessage::Accepted(endpoint, stream) => self.accept(endpoint, stream),
            ServerMessage::Request(id, request) => {
                if let Some(connection) = self.connections.get_mut(&id) {
                    let link = self.links.entry(self.edge.endpoints[connection.endpoint].broker);
                    connection.receive(request, link.or_default(), now);
                }
            }
            ServerMessage::Closed(id, problem) => {
                if self.connections.get(&id).is_some_and(Connection::is_open) {
                    self.connections.remove(&id);
                }
                problem.into_iter().for_each(|problem| self.edge.warn(problem));
            }
            ServerMessage::Task(task) => self.tasks.push(task),
            ServerMessage::Stop => return false,
        }
        true
    }

    fn accept(&mut self, endpoint: usize, stream: TcpStream) {
        if self.connections.len() >= CONNECTIONS_MAX {
            return self
                .edge
                .warn(format!("a connection is refused: the limit is {CONNECTIONS_MAX}"));
        }
        if self.ports[endpoint].is_none() {
            return;
        }
        self.accepted += 1;
        match Socket::serve(stream, self.accepted, self.events.clone()) {
            Ok(socket) => drop(
                self.connections
                    .insert(self.accepted, Connection::new(endpoint, socket)),
            ),
            Err(why) => self.edge.warn(format!("a connection is refused: {why}")),
        }
    }

    /// Lets all requests go on as far as they can.
    fn serve(&mut self, now: Instant) {
        let Self {
            edge,
            links,
            connections,
            ..
        } = self;
        let link =
            |edge: &Edge, connection: &Connection| links.get(&edge.endpoints[connection.endpoint].broker).copied();
        edge.advance_coordinators(now);
        connections.retain(|_, connection| {
            let link = link(edge, connection).unwrap_or_default();
            connection.begin(edge, link, now)
        });
        for connection in connections.values_mut().filter(|connection| connection.is_busy()) {
            let link = link(edge, connection).unwrap_or_default();
            connection.finish(edge, link, now);
        }
    }

    /// Closes the ports and connections of brokers that have ended, and opens those of brokers that serve.
    fn follow_brokers(&mut self) {
        for at in 0..self.ports.len() {
            let Endpoint { broker, port, .. } = self.edge.endpoints[at];
            match (self.edge.simulation.listens(broker), &self.ports[at]) {
                (true, None) => match Port::open(port, at, self.events.clone()) {
                    Ok(opened) => self.ports[at] = Some(opened),
                    Err(why) => self
                        .edge
                        .warn(format!("broker {broker} cannot open {HOST}:{port} again: {why}")),
                },
                (false, Some(_)) => {
                    self.ports[at] = None;
                    self.disconnect(broker);
                    self.edge.simulation.disconnect(broker);
                }
                (true, Some(_)) | (false, None) => {}
            }
        }
    }

    /// Closes all connections of clients to a broker.
    pub(crate) fn disconnect(&mut self, broker: BrokerId) {
        let endpoints = &self.edge.endpoints;
        self.connections
            .retain(|_, connection| endpoints[connection.endpoint].broker != broker);
    }

    /// Executes a single command of the shell.
    pub(crate) fn execute(&mut self, command: &str) -> Result<ToolOutput, String> {
        let words = [
            "--describe",
            "--list",
            "--verify",
            "kafka-get-offsets",
            "kafka-console-",
        ];
        if !words.iter().any(|word| command.contains(word)) {
            let partitions = self.edge.simulation.controlled().partitions();
            self.leaders_before = partitions.map(|(partition, state)| (partition, state.leader)).collect();
            self.log(format!("$ {}", command.lines().next().unwrap_or_default()));
        }
        let result = self.edge.simulation.execute(command);
        self.follow_brokers();
        self.edge.advance_coordinators(Instant::now());
        result
    }

    /// Replaces the cluster by a new one at the same ports.
    pub(crate) fn renew(&mut self) -> Result<(), String> {
        let generation = self.edge.generation + 1;
        let simulation = simulation(&self.options, generation)?;
        self.log("$ .new".to_owned());
        self.save();
        self.earlier = self.time();
        self.connections.clear();
        self.links.clear();
        self.violations.clear();
        self.leaders_before.clear();
        self.memory = Memory::new(self.options.memory);
        self.clock = Clock::new(Instant::now(), simulation.cluster().now(), self.options.speed);
        self.edge = Edge::new(simulation, std::mem::take(&mut self.edge.endpoints), generation);
        self.follow_brokers();
        Ok(())
    }

    /// Returns the virtual time since the server has started.
    pub(crate) fn time(&self) -> Span {
        self.earlier + self.edge.simulation.time()
    }

    /// Returns the number of connections.
    pub(crate) fn connections(&self) -> usize {
        self.connections.len()
    }

    fn save(&mut self) {
        if let Some(why) = self.edge.simulation.save() {
            self.log(format!("the session is no longer stored: {why}"));
        }
    }

    /// Adds a line to the log, behind those of earlier steps.
    pub(crate) fn log(&mut self, line: String) {
        self.edge.notes.push(line);
        self.write_log();
    }

    /// Passes on the new lines of the cluster and of its edge.
    pub(crate) fn write_log(&mut self) {
        let now = self.edge.simulation.time();
        let mut lines = self.edge.simulation.take_lines();
        lines.extend(self.edge.notes.drain(..).map(|line| (now, line)));
        for (time, line) in lines {
            let line = self.edge.store.with_values(&line);
            if let Some(violation) = line.strip_prefix("VIOLATED ") {
                if !self.options.check {
                    continue;
                }
                self.violations.push(violation.to_owned());
            }
            let milliseconds = time.as_us() / 1_000;
            let line = format!("{:>4}.{:03}s  {line}", milliseconds / 1_000, milliseconds % 1_000);
            (self.options.log)(&line);
            if self.recent.len() == RECENT_MAX {
                self.recent.pop_front();
            }
            self.recent.push_back(line);
        }
    }

    /// Returns the time at which something is due, unless an event comes first.
    fn next_wake(&self, now: Instant) -> Instant {
        let step = self.clock.when(self.edge.simulation.cluster().next_due());
        let is_busy = !self.tasks.is_empty() || self.connections.values().any(Connection::is_busy);
        let step = if is_busy { step } else { step.max(now + IDLE_PAUSE) };
        let deadlines = self
            .connections
            .values()
            .filter_map(Connection::deadline)
            .filter(|at| *at > now);
        let tasks = (!self.tasks.is_empty()).then(|| now + IDLE_PAUSE / 10);
        deadlines
            .chain(tasks)
            .chain(self.edge.next_of_coordinators(now))
            .fold(step.min(self.upkeep), Instant::min)
    }
}

/// Opens the cluster with this number, and the file of its session.
fn simulation(options: &Options, generation: u64) -> Result<Simulation, String> {
    let mut scenario = options.prepared();
    let recorder = options.session.as_ref();
    let recorder = recorder.map(|path| Recorder::create(path, generation, &scenario, options.seed));
    if !options.check {
        // An empty list means all properties.
        scenario.properties = vec!["one-leader-per-epoch".to_owned()];
    }
    Simulation::open(&scenario, options.seed, recorder.transpose()?)
}
