//! A cluster of Kafka's own servers that executes [`Command`]s and writes a transcript.
//!
//! | module | job |
//! |---|---|
//! | `layout`, `jvm` | the ports, files and processes of the nodes |
//! | `host`, `simulation` | the clock and the network: those of this machine, or those of a seeded scheduler |
//! | `processes`, `links` | starts, stops and pauses nodes, and cuts links |
//! | `agent`, `tools`, `clients`, `applications` | Kafka's tools and clients in one resident JVM |
//! | `guard` | refuses settings and arguments that could load code or read a file |
//! | [`relay`], `classify` | carries all connections, and delays messages on command |
//! | `requests` | single requests to one node |
//! | `disk`, `metadata`, `files` | the logs of replicas and the metadata log |
//! | `faults` | the log directories, and the faults of their files |
//! | `upgrade`, `znodes` | other releases and modes of nodes, and the nodes in ZooKeeper |
//! | `store` | the remote store of tiered storage |
//! | `poller`, `transcript`, `text` | observations in the format of recordings |

mod agent;
mod applications;
mod classify;
mod clients;
mod disk;
mod faults;
mod files;
pub(crate) mod guard;
pub(crate) mod host;
mod jvm;
mod layout;
mod links;
mod metadata;
mod poller;
mod processes;
pub mod relay;
pub(crate) mod requests;
mod shorten;
pub(crate) mod simulation;
mod store;
mod text;
mod tools;
mod transcript;
mod upgrade;
mod znodes;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use serde_json::{Value, json};
use sim_formats::recording::{Head, Mode, Version};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::command::Command;
use sim_tools::command::inspect::{Inspect, Target};
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

use self::agent::Agent;
pub use self::applications::Observable;
pub(crate) use self::applications::request as application_request;
pub use self::classify::Position;
pub(crate) use self::clients::unsupported as unsupported_client;
pub use self::faults::DiskFault;
pub(crate) use self::faults::FIRST_DIRECTORY;
pub(crate) use self::host::PowerLossNotice;
use self::host::{Endpoint, Host};
pub use self::jvm::Runtime;
use self::jvm::Server;
pub(crate) use self::jvm::agent_sources;
use self::layout::Layout;
pub use self::layout::Listener;
pub(crate) use self::layout::reserved_setting;
pub use self::links::ConnectionChange;
pub(crate) use self::metadata::{Metadata, Placement};
use self::poller::MetadataPoller;
pub(crate) use self::processes::unsupported as unsupported_change;
use self::relay::Relay;
pub(crate) use self::text::list;
pub(crate) use self::tools::unsupported as unsupported_tool;
use self::transcript::Transcript;
use crate::{Error, Kafka, WaitLimit};

/// The time without a change of a partition after which a cluster counts as settled.
const QUIET: Duration = Duration::from_millis(1_500);

/// A cluster of real servers. Dropping it ends all of them, and deletes their files.
pub struct Cluster {
    // The processes are dropped before their folder.
    servers: BTreeMap<Process, Server>,
    /// A simulated cluster has its tools and clients in the JVM of its servers.
    agent: Option<Agent>,
    /// The delay of each direction of a link that has had one. That of a cut is endless.
    delays: BTreeMap<(Process, Process), Duration>,
    poller: MetadataPoller,
    pub(crate) relay: Relay,
    layout: Layout,
    runtime: Runtime,
    /// The releases of upgraded nodes. The tools keep the first one.
    installed: BTreeMap<Process, Runtime>,
    metadata: Metadata,
    pub(crate) transcript: Transcript,
    pub(crate) patience: WaitLimit,
    pub(crate) host: Host,
    pub(crate) power_loss_notice: PowerLossNotice,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.host.simulation().inspect(|simulation| simulation.forget_run());
    }
}

impl Runtime {
    /// Compiles the agent for a release, and prepares its classes for quick starts. The cache keeps both.
    ///
    /// # Errors
    /// If the JDK is missing, or a broker of this release does not start.
    pub fn prepare(kafka: &Kafka, patience: WaitLimit, progress: &mut dyn FnMut(&str)) -> Result<Self, Error> {
        let mut runtime = Self::compile(kafka)?;
        let archive = runtime.archive();
        if !archive.is_file() && kafka.release() >= (3, 3) {
            progress(&format!(
                "the first use of Kafka {} prepares its classes",
                kafka.version()
            ));
            let made = archive.with_extension(format!("{}.jsa", std::process::id()));
            let mut cluster = Cluster::new(
                &runtime,
                runtime.head("classes", Mode::Combined, &[NodeId(1)]),
                1,
                patience,
            )?;
            cluster.runtime.sharing = Some(format!("-XX:ArchiveClassesAtExit={}", made.display()));
            cluster.boot()?;
            cluster.exercise()?;
            // Without the file, the JVMs only start more slowly. An empty one prevents the next attempt.
            let _ = std::fs::rename(&made, &archive).or_else(|_| std::fs::write(&archive, ""));
        }
        let has_classes = archive.metadata().is_ok_and(|file| file.len() > 0);
        runtime.sharing = has_classes.then(|| format!("-XX:SharedArchiveFile={}", archive.display()));
        Ok(runtime)
    }

    /// Returns the head of a recording with the nodes and the settings of a scenario.
    pub(crate) fn head_of(&self, scenario: &Scenario) -> Head {
        let head = |mode| self.head(&scenario.name, mode, &scenario.brokers);
        let mut head = match &scenario.control {
            Control::Kraft { controllers } => Head {
                controllers: controllers.clone(),
                ..head(Mode::Kraft)
            },
            Control::KraftCombined { nodes } => Head {
                controllers: nodes.clone(),
                ..head(Mode::Combined)
            },
            Control::ZooKeeper { ensemble, .. } => Head {
                zookeepers: *ensemble,
                controllers: scenario
                    .migration
                    .iter()
                    .map(|migration| migration.controller)
                    .collect(),
                ..head(Mode::Zk)
            },
        };
        head.settings = scenario
            .settings
            .iter()
            .map(|(key, value)| (key.clone(), value.to_string()))
            .collect();
        head
    }

    /// Returns the head of a recording on this release, with one controller or one ZooKeeper server.
    pub(crate) fn head(&self, name: &str, mode: Mode, brokers: &[NodeId]) -> Head {
        let mut numbers = self.kafka.version().split(['.', '-']);
        let [major, minor, patch] = [(); 3].map(|()| numbers.next().and_then(|text| text.parse().ok()).unwrap_or(0));
        let unused = (10..).map(NodeId).find(|id| !brokers.contains(id));
        Head {
            name: format!("{}-{mode}-{major}.{minor}", name.replace(char::is_whitespace, "-")),
            version: Version { major, minor, patch },
            mode,
            brokers: brokers.to_vec(),
            controllers: match mode {
                Mode::Kraft => unused.into_iter().collect(),
                Mode::Combined => brokers.to_vec(),
                Mode::Zk => Vec::new(),
            },
            zookeepers: u32::from(mode == Mode::Zk),
            settings: Vec::new(),
            sentence: String::new(),
        }
    }
}

impl Cluster {
    /// Prepares a cluster whose brokers have so many log directories. No server runs yet.
    ///
    /// # Errors
    /// If the release lacks the mode, or this machine has no ports or no temporary folder for it.
    pub(crate) fn new(runtime: &Runtime, head: Head, directories: u8, patience: WaitLimit) -> Result<Self, Error> {
        check_mode(head.mode, head.version.line())?;
        let host = runtime.host.clone().unwrap_or_else(Host::real);
        let layout = Layout::new(head, directories, &host)?;
        let mut relay = Relay::default();
        for (listener, (_, socket)) in &layout.ports {
            let Some(socket) = socket else { continue };
            let served = socket
                .try_clone()
                .and_then(|socket| relay.serve(socket, *listener, layout.direct(*listener)));
            served.map_err(|why| Error::new(format!("cannot listen on 127.0.0.1: {why}")))?;
        }
        let transcript = Transcript::new(host.clone());
        let controller = layout.head.controllers.first();
        Ok(Self {
            servers: BTreeMap::new(),
            agent: runtime
                .host
                .is_none()
                .then(|| Agent::start(runtime, layout.root()))
                .transpose()?,
            delays: BTreeMap::new(),
            poller: MetadataPoller::start(&host, transcript.clone()),
            metadata: controller
                .map(|id| Metadata::of(&layout.data(*id)[0]))
                .unwrap_or_default(),
            runtime: runtime.clone(),
            installed: BTreeMap::new(),
            relay,
            layout,
            transcript,
            patience,
            host,
            power_loss_notice: PowerLossNotice::Reset,
        })
    }

    pub fn head(&self) -> &Head {
        &self.layout.head
    }

    /// Adds settings that only the relay needs. The transcript has them as a remark, because the model has none of them.
    pub(crate) fn add_relay_settings(&mut self, settings: impl Iterator<Item = (&'static str, &'static str)>) {
        self.layout.tuning.extend(settings);
        let texts = self.layout.tuning.iter().map(|(key, value)| format!(" {key}={value}"));
        self.transcript
            .add(format!("# for the relay:{}", texts.collect::<String>()));
    }

    /// Executes a command. A start or a clean stop continues in the background.
    ///
    /// # Errors
    /// If the command cannot be forced on a real cluster, or the user interrupts.
    pub(crate) fn execute(&mut self, command: &Command) -> Result<ToolOutput, Error> {
        Error::refuse_if(guard::of_command(command))?;
        match command {
            Command::Tool(call) => self.tool(&self.addressed(call)?),
            Command::Process(change) => self.change(change),
            Command::Client(action) => self.client(action),
            Command::Inspect(Inspect {
                target: Target::Data(path),
                ..
            }) => self.show_znode(path),
            Command::Wait(span) => {
                let waited = self.holds_within(Duration::from_micros(span.as_us()), &mut |_| false);
                waited.map(|_| ToolOutput::default())
            }
            other => Err(Error::new(format!("`{other}` is not run on a real cluster"))),
        }
    }

    /// Changes the files of a broker, and adds that to the transcript.
    ///
    /// # Errors
    /// If the fault finds nothing to act on, or needs a stopped broker.
    pub(crate) fn inject(&mut self, fault: &DiskFault) -> Result<(), Error> {
        let is_running = self.runs(Process::Node(fault.broker()));
        let began = self.transcript.now();
        self.layout.disks.apply(fault, is_running)?;
        self.transcript.add_at(began, format!("== {fault}"));
        Ok(())
    }

    /// Waits until the partitions have not changed for a while.
    ///
    /// # Errors
    /// If the user interrupts.
    pub(crate) fn settle(&mut self) -> Result<(), Error> {
        self.await_quiet(QUIET)
    }

    pub(crate) fn await_quiet(&mut self, quiet: Duration) -> Result<(), Error> {
        let began = self.host.now();
        let mut is_quiet =
            |cluster: &mut Self| cluster.poller.changed().unwrap_or_default().max(began) + quiet <= cluster.host.now();
        self.holds_within(self.patience.limit, &mut is_quiet).map(drop)
    }

    /// Returns whether a condition holds within a time of the cluster's clock.
    pub(crate) fn holds_within(
        &mut self,
        limit: Duration,
        condition: &mut dyn FnMut(&mut Self) -> bool,
    ) -> Result<bool, Error> {
        self.host
            .clone()
            .holds(self.patience.of(limit), &mut || condition(self))
    }

    /// Lets the relay see the requests between the nodes of a simulated cluster. In a real one, it always does.
    pub(crate) fn use_relay(&self) {
        if let Some(simulation) = self.host.simulation() {
            let of_kafka = self
                .layout
                .ports
                .keys()
                .filter(|listener| !matches!(listener, Listener::ZooKeeper(..)));
            let ports = of_kafka.map(|listener| (self.address(*listener).port(), *listener));
            self.relay.serve_simulated(simulation, ports.collect());
        }
    }

    /// Sets the racks of the nodes, and the arguments with which `kafka-storage format` chooses feature levels.
    pub(crate) fn configure(&mut self, racks: BTreeMap<NodeId, String>, features: Vec<String>) {
        self.layout.racks = racks;
        self.layout.features = features;
    }

    pub(crate) fn endpoint(&self, listener: Listener) -> Endpoint {
        Endpoint {
            host: self.host.clone(),
            address: self.address(listener),
        }
    }

    /// Returns the metadata of the first controller.
    pub(crate) fn metadata(&mut self) -> &Metadata {
        self.metadata.refresh();
        &self.metadata
    }

    /// Returns the address of a server, without the relay.
    fn address(&self, listener: Listener) -> SocketAddr {
        self.layout.direct(listener)
    }

    /// Returns the recording so far, with its end.
    pub fn recording(&self) -> String {
        self.transcript.text(self.head())
    }

    /// Returns the response of the agent. After the limit, it replaces the agent and returns `None`.
    fn call_agent(&mut self, request: &Value, limit: Duration) -> Result<Option<Value>, Error> {
        if let Some(simulation) = self.host.simulation() {
            let response =
                simulation.call(json!({"op": "client", "request": request, "ns": simulation::nanos(limit)}))?;
            Error::refuse_if(response["error"].as_str())?;
            return Ok(Some(response).filter(|response| !response.is_null()));
        }
        let agent = self.agent.as_mut().expect("a real cluster has one");
        let response = agent.call(request, self.patience.of(limit))?;
        if response.is_none() {
            *agent = Agent::start(&self.runtime, self.layout.root())?;
        }
        Ok(response)
    }
}

pub(crate) fn check_mode(mode: Mode, release: (u32, u32)) -> Result<(), Error> {
    unsupported_mode(mode, release).map_or(Ok(()), |why| {
        Err(Error::new(why).help("--kafka 3.9.1 has both ZooKeeper and KRaft"))
    })
}

/// Returns why a release has no cluster of this mode.
pub(crate) fn unsupported_mode(mode: Mode, release: (u32, u32)) -> Option<&'static str> {
    match mode {
        Mode::Zk if release >= (4, 0) => Some("Kafka has no ZooKeeper mode since 4.0"),
        Mode::Kraft | Mode::Combined if release < (3, 0) => Some("KRaft needs Kafka 3.0 or newer"),
        Mode::Zk | Mode::Kraft | Mode::Combined => None,
    }
}
