//! The thread that owns a cluster: it lets the time pass, and serves connections and commands in between.

use std::collections::{BTreeMap, VecDeque};
use std::net::TcpStream;
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant};

use models::terms::ids::{BrokerId, Partition};
use sim_cluster::timeline::Timeline;
use sim_core::Span;
use sim_tools::tools::ToolOutput;

use crate::clock::Clock;
use crate::components::Components;
use crate::connection::{Connection, Link, Links};
use crate::coordinator::Coordinators;
use crate::listeners::{Endpoint, Endpoints, HOST};
use crate::memory::MemoryLimit;
use crate::net::{NetworkEvent, Port, Socket};
use crate::options::Options;
use crate::recorder::Recorder;
use crate::replicas::ReplicaManager;
use crate::simulation::Simulation;
use crate::store::RecordStore;

/// Maximum number of connections (`max.connections`).
const CONNECTIONS_MAX: usize = 1_000;
/// Maximum number of lines that the server keeps for its page.
const RECENT_MAX: usize = 100;
/// Maximum number of events between two steps of the clock.
const EVENTS_MAX: usize = 256;
/// The interval at which the server releases memory, and writes its session.
const MAINTENANCE_INTERVAL: Duration = Duration::from_millis(500);
/// The shortest pause of a server without requests. It performs the steps of that time together.
const IDLE_PAUSE: Duration = Duration::from_millis(50);

/// Work for the server's thread. It is called after each step of the clock, until it returns true.
pub(crate) type Task = Box<dyn FnMut(&mut Server) -> bool + Send>;

/// A message to the server's thread.
pub(crate) enum ServerMessage {
    Network(NetworkEvent),
    Task(Task),
    Stop,
}

impl From<NetworkEvent> for ServerMessage {
    fn from(event: NetworkEvent) -> Self {
        Self::Network(event)
    }
}

/// A cluster with its ports and connections.
pub(crate) struct Server {
    components: Components,
    links: Links,
    clock: Clock,
    /// The latest lines of the log.
    recent: VecDeque<String>,
    /// The first violation of each property.
    violations: Vec<String>,
    /// The leader of each partition before the last command that changed the cluster.
    leaders_before: BTreeMap<Partition, Option<BrokerId>>,
    /// The virtual time that earlier clusters at these ports have run.
    earlier: Span,
    options: Options,
    events: Sender<ServerMessage>,
    /// The port of each endpoint, while its broker listens.
    ports: Vec<Option<Port>>,
    connections: BTreeMap<u64, Connection>,
    accepted: u64,
    tasks: Vec<Task>,
    memory: MemoryLimit,
    next_maintenance: Instant,
}

impl Server {
    /// Opens a cluster and its ports.
    pub(crate) fn open(options: Options, events: Sender<ServerMessage>) -> Result<Self, String> {
        let simulation = open_simulation(&options, 0)?;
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
            components: Components::new(simulation, Endpoints::new(endpoints)),
            links: Links::new(),
            recent: VecDeque::new(),
            violations: Vec::new(),
            leaders_before: BTreeMap::new(),
            earlier: Span::ZERO,
            memory: MemoryLimit::new(options.memory),
            options,
            events,
            ports,
            connections: BTreeMap::new(),
            accepted: 0,
            tasks: Vec::new(),
            next_maintenance: now,
        })
    }

    /// Serves until [`ServerMessage::Stop`].
    pub(crate) fn run(mut self, inbox: &Receiver<ServerMessage>) {
        let mut wake = Instant::now();
        loop {
            let first = inbox.recv_timeout(wake.saturating_duration_since(Instant::now()));
            let now = Instant::now();
            let target = self.clock.target(now, self.components.simulation.cluster().now());
            self.components.simulation.advance(target);
            self.update_ports();
            for event in first.into_iter().chain(inbox.try_iter().take(EVENTS_MAX)) {
                match event {
                    ServerMessage::Network(event) => self.on_network_event(event, now),
                    ServerMessage::Task(task) => self.tasks.push(task),
                    ServerMessage::Stop => return self.save(),
                }
            }
            self.clean_logs();
            self.serve(now);
            let mut tasks = std::mem::take(&mut self.tasks);
            tasks.retain_mut(|task| !task(&mut self));
            self.tasks = tasks;
            if now >= self.next_maintenance {
                self.next_maintenance = now + MAINTENANCE_INTERVAL;
                self.limit_memory();
                self.save();
            }
            self.write_log();
            wake = self.next_wake(now);
        }
    }

    fn on_network_event(&mut self, event: NetworkEvent, now: Instant) {
        match event {
            NetworkEvent::Accepted(endpoint, stream) => self.accept(endpoint, stream),
            NetworkEvent::Request(id, request) => {
                if let Some(connection) = self.connections.get_mut(&id) {
                    let link = self.links.entry(connection.broker()).or_default();
                    connection.receive(request, link, now);
                }
            }
            NetworkEvent::Closed(id, problem) => {
                if self.connections.get(&id).is_some_and(Connection::is_open) {
                    self.connections.remove(&id);
                }
                if let Some(problem) = problem {
                    self.components.log.warn(problem);
                }
            }
        }
    }

    fn accept(&mut self, endpoint: usize, stream: TcpStream) {
        if self.connections.len() >= CONNECTIONS_MAX {
            return self
                .components
                .log
                .warn(format!("a connection is refused: the limit is {CONNECTIONS_MAX}"));
        }
        if self.ports[endpoint].is_none() {
            return;
        }
        self.accepted += 1;
        match Socket::serve(stream, self.accepted, self.events.clone()) {
            Ok(socket) => {
                let endpoint = self.components.endpoints.get(endpoint).clone();
                self.connections
                    .insert(self.accepted, Connection::new(endpoint, socket));
            }
            Err(why) => self.components.log.warn(format!("a connection is refused: {why}")),
        }
    }

    /// Lets all requests go on as far as they can.
    fn serve(&mut self, now: Instant) {
        self.advance_coordinators(now);
        let link = |broker| self.links.get(&broker).copied().unwrap_or_default();
        self.connections
            .retain(|_, connection| connection.begin(&mut self.components, link(connection.broker()), now));
        for connection in self.connections.values_mut().filter(|connection| connection.is_busy()) {
            connection.finish(&mut self.components, link(connection.broker()), now);
        }
    }

    fn advance_coordinators(&mut self, now: Instant) {
        let all = &mut self.components;
        let mut replicas = ReplicaManager::new(&mut all.simulation, &mut all.store, &mut all.producers);
        all.coordinators.advance(&mut replicas, &mut all.log, now);
    }

    fn clean_logs(&mut self) {
        let all = &mut self.components;
        let mut replicas = ReplicaManager::new(&mut all.simulation, &mut all.store, &mut all.producers);
        all.cleaner.run(&mut replicas, &mut all.log);
    }

    fn limit_memory(&mut self) {
        let all = &mut self.components;
        self.memory.maintain(&mut all.simulation, &mut all.store, &mut all.log);
    }

    /// Closes the ports and connections of brokers that have ended, and opens those of brokers that serve.
    fn update_ports(&mut self) {
        for at in 0..self.ports.len() {
            let Endpoint { broker, port, .. } = *self.components.endpoints.get(at);
            match (self.components.simulation.is_listening(broker), &self.ports[at]) {
                (true, None) => match Port::open(port, at, self.events.clone()) {
                    Ok(opened) => self.ports[at] = Some(opened),
                    Err(why) => self
                        .components
                        .log
                        .warn(format!("broker {broker} cannot open {HOST}:{port} again: {why}")),
                },
                (false, Some(_)) => {
                    self.ports[at] = None;
                    self.disconnect(broker);
                    self.components.simulation.disconnect(broker);
                }
                (true, Some(_)) | (false, None) => {}
            }
        }
    }

    /// Closes all connections of clients to a broker.
    pub(crate) fn disconnect(&mut self, broker: BrokerId) {
        self.connections.retain(|_, connection| connection.broker() != broker);
    }

    /// Returns the network between all clients and a broker, for a fault.
    pub(crate) fn link(&mut self, broker: BrokerId) -> &mut Link {
        self.links.entry(broker).or_default()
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
            let partitions = self.components.simulation.controller_metadata().partitions();
            self.leaders_before = partitions.map(|(partition, state)| (partition, state.leader)).collect();
            self.log(format!("$ {}", command.lines().next().unwrap_or_default()));
        }
        let result = self.components.simulation.execute(command);
        self.update_ports();
        self.advance_coordinators(Instant::now());
        result
    }

    /// Replaces the cluster by a new one at the same ports.
    pub(crate) fn renew(&mut self) -> Result<(), String> {
        let generation = self.simulation().generation() + 1;
        let simulation = open_simulation(&self.options, generation)?;
        self.log("$ .new".to_owned());
        self.save();
        self.earlier = self.time();
        self.connections.clear();
        self.links.clear();
        self.violations.clear();
        self.leaders_before.clear();
        self.memory = MemoryLimit::new(self.options.memory);
        self.clock = Clock::new(Instant::now(), simulation.cluster().now(), self.options.speed);
        self.components = Components::new(simulation, self.endpoints().clone());
        self.update_ports();
        Ok(())
    }

    pub(crate) fn simulation(&self) -> &Simulation {
        &self.components.simulation
    }

    pub(crate) fn store(&self) -> &RecordStore {
        &self.components.store
    }

    pub(crate) fn coordinators(&self) -> &Coordinators {
        &self.components.coordinators
    }

    pub(crate) fn endpoints(&self) -> &Endpoints {
        &self.components.endpoints
    }

    pub(crate) fn clock(&self) -> &Clock {
        &self.clock
    }

    pub(crate) fn violations(&self) -> &[String] {
        &self.violations
    }

    pub(crate) fn recent_lines(&self) -> impl Iterator<Item = &String> {
        self.recent.iter()
    }

    pub(crate) fn leaders_before(&self) -> &BTreeMap<Partition, Option<BrokerId>> {
        &self.leaders_before
    }

    /// Returns the recording of the cluster for a page, and keeps it running.
    pub(crate) fn timeline(&mut self) -> &mut Timeline {
        self.components.simulation.timeline()
    }

    /// Returns the last steps of a partition.
    pub(crate) fn stream(&mut self, partition: &str) -> &mut sim_stream::Stream {
        self.components.simulation.stream(partition)
    }

    /// Returns the virtual time since the server has started.
    pub(crate) fn time(&self) -> Span {
        self.earlier + self.components.simulation.time()
    }

    /// Returns the number of connections.
    pub(crate) fn connections(&self) -> usize {
        self.connections.len()
    }

    fn save(&mut self) {
        if let Some(why) = self.components.simulation.save() {
            self.log(format!("the session is no longer stored: {why}"));
        }
    }

    /// Adds a line to the log, behind those of earlier steps.
    pub(crate) fn log(&mut self, line: String) {
        self.components.log.info(line);
        self.write_log();
    }

    /// Passes on the new lines of the simulated cluster and of the other components.
    pub(crate) fn write_log(&mut self) {
        let now = self.components.simulation.time();
        let mut lines = self.components.simulation.take_lines();
        lines.extend(self.components.log.drain().map(|line| (now, line)));
        for (time, line) in lines {
            let line = self.components.store.with_values(&line);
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
        let step = self.clock.when(self.components.simulation.cluster().next_due());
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
            .chain(self.coordinators().next_deadline(now))
            .fold(step.min(self.next_maintenance), Instant::min)
    }
}

/// Opens the cluster with this number, and the file of its session.
fn open_simulation(options: &Options, generation: u64) -> Result<Simulation, String> {
    let mut scenario = options.scenario_with_defaults();
    let recorder = options.session.as_ref();
    let recorder = recorder.map(|path| Recorder::create(path, generation, &scenario, options.seed));
    if !options.check {
        // An empty list means all properties.
        scenario.properties = vec!["one-leader-per-epoch".to_owned()];
    }
    Simulation::open(&scenario, options.seed, generation, recorder.transpose()?)
}
