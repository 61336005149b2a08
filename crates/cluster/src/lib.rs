//! A simulated cluster under virtual time, with its operators and clients.
//!
//! | module | job |
//! |---|---|
//! | [`play`] | plays the script of a scenario |
//! | [`compare`], [`cause`] | one experiment under several rules; the rules that cause a violation |
//! | `driver` | advances the time, performs actions, waits |
//! | `processes` | starts and stops processes, cuts and slows links |
//! | `execute` | the one match over commands |
//! | `inspect` | shows containers and the nodes of ZooKeeper |
//! | `concurrent` | events that happen while a script goes on |
//! | `operator` | the admin tools |
//! | `producers`, `consumers`, `jobs` | the tools that write and read records |
//! | `sending` | a producer with its properties and its partitioner |
//! | `libraries` | the defaults of the Java client and of librdkafka |
//! | `clients` | the workload of a scenario, and single requests of clients |
//! | `lost_records`, [`losses`] | the acknowledged records that consumers cannot read, and the reason in words |
//! | `files` | the files of the logs, with retention and compaction |
//! | [`timeline`], `offer` | a run as plain data over time, and writes in the background, for a page |
//! | [`applications`] | consumers in groups, and transactional producers |
//! | `coordinators` | the coordinators on the leaders of the internal topics, and the requests to them |
//! | [`outside`], [`admin`] | requests of clients outside the simulation |
//! | `grow` | makes room for the topics, partitions, clients and brokers that commands need |
//! | `idle`, `rest` | skip periodic work that changes nothing |
//! | `session`, `saved` | opens the cluster of a scenario; goes back to an earlier state |
//! | `journal` | makes the random choices of a seed, checks properties, notes what happens |
//! | `state` | reads the slots of the world |
//! | [`view`] | the state as Kafka's tools show it |

pub mod admin;
pub mod applications;
pub mod cause;
mod clients;
pub mod compare;
pub(crate) mod concurrent;
mod consumers;
mod coordinators;
pub mod driver;
pub mod execute;
mod files;
mod grow;
mod idle;
mod inspect;
mod jobs;
pub(crate) mod journal;
mod libraries;
pub mod losses;
mod lost_records;
mod offer;
pub mod operator;
pub mod outside;
pub mod play;
pub(crate) mod processes;
mod producers;
mod rest;
mod saved;
pub mod sending;
pub(crate) mod session;
pub mod state;
pub mod timeline;
pub mod view;

use std::collections::{BTreeMap, BTreeSet};

use models::Kafka;
use models::message::Code;
use models::terms::ids::{Node, RecordId, TopicIndex};
use sim_core::{Action, Instant, Span, Timed};
use sim_formats::scenario::schema::NodeId;
use sim_tools::tools::configs::Given;
use sim_tools::tools::{self, KafkaRelease};

use applications::Applications;
use clients::{Clients, Workload};
use coordinators::Coordinators;
use driver::{Goal, Guide, Timeouts, Work};
pub use execute::Origin;
pub use execute::Reply;
use sim_formats::build::SettleDetector;

use execute::Ticket;
use files::Files;

#[doc(hidden)]
pub use applications as groups;
pub use coordinators::{Exchange, RequestKind, Responded};
pub use driver::Moment;
pub use execute::NotModelled;
pub use journal::{
    About, After, AfterFault, AfterViolation, Effect, Ended, Entry, Journal, Outage, Watched, sentences,
};
pub use operator::timed_out;
pub use saved::Saved;
pub use sim_tools::command::files::LogFile;
pub use sim_tools::command::process::ProcessChange;

// Names of earlier releases.
#[doc(hidden)]
pub use self::timeline as film;

/// A simulated cluster under virtual time.
///
/// A cluster grows when a command names a new topic, further partitions or other brokers for a replica ([`Cluster::grow`]).
/// The time passes only while a method waits. Each command is one of Kafka's tools, and returns the output of that tool.
///
/// ```
/// use sim_cluster::{Cluster, ProcessChange};
/// use sim_formats::build::{build_session, names};
/// use sim_formats::scenario::load::load;
/// use sim_formats::scenario::schema::NodeId;
///
/// let text = r#"(name: "three", control: Kraft(controllers: [101]), brokers: [1, 2, 3], topics: [(name: "t", assignment: [[1, 2, 3]])])"#;
/// let scenario = load("three.ron", text.as_bytes(), &names()).expect("it is valid").scenario;
/// let built = build_session(&scenario).expect("it is small");
/// let mut cluster = Cluster::open(&built, &scenario, 0);
///
/// let describe = "kafka-topics.sh --describe --topic t";
/// let output = cluster.submit(describe).expect("it is modelled").expect("a broker responds");
/// assert!(output.stdout[1].contains("Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3"));
///
/// cluster.change(NodeId(1), ProcessChange::Kill);
/// cluster.settle();
/// let output = cluster.submit(describe).expect("it is modelled").expect("a broker responds");
/// assert!(output.stdout[1].contains("Leader: 2\tReplicas: 1,2,3\tIsr: 2,3"));
///
/// cluster.produce("t", 0, "hello").expect("the partition exists");
/// assert_eq!(cluster.consume("t").last().expect("the record is committed").2, "hello");
/// ```
#[derive(Clone)]
pub struct Cluster<'c, G = Journal<'c, 'c>> {
    pub timed: Timed<'c, Kafka>,
    /// Makes the random choices, and observes the run.
    pub guide: G,
    /// The settings of topics and brokers.
    pub(crate) given: Given,
    /// The release of the tools.
    pub edition: KafkaRelease,
    /// Returns the log directory of a broker.
    folder: fn(tools::BrokerId) -> String,
    patience: Timeouts,
    /// The time of the next event of a script. An operator does not wait longer.
    pub(crate) next_event: Option<Instant>,
    /// The response of the controller to the last order.
    answered: Option<Result<(), Code>>,
    /// Scheduled work.
    agenda: Vec<(Instant, Work)>,
    workload: Workload,
    /// Topics of the scenario that a cold cluster does not have yet.
    first_topics: Vec<TopicIndex>,
    pub(crate) clients: Clients,
    quorum_fetches: operator::QuorumFetches,
    coordinators: Coordinators,
    pub(crate) applications: Applications,
    files: Files,
    jobs: jobs::Jobs,
    /// The nodes whose disks are not formatted.
    pub blank_disks: BTreeSet<NodeId>,
    outside: outside::Outside,
    /// The response to each request.
    replies: Vec<Option<Reply>>,
    /// Detects a settled cluster. `None` if nothing waits for that.
    stillness: Option<SettleDetector>,
    rest: rest::Rest,
    /// The time of the next check whether the cluster is idle.
    idle_check: Instant,
    /// The extra latency of slow links, by their nodes in ascending order.
    slow_links: BTreeMap<(Node, Node), Span>,
    /// Whether a fault may have reached slots that the cluster does not have yet.
    has_had_faults: bool,
}

/// The parts of a new cluster.
pub struct Parts {
    /// The settings of topics and brokers.
    pub given: Given,
    /// The release of the tools.
    pub edition: KafkaRelease,
    /// Returns the log directory of a broker.
    pub folder: fn(tools::BrokerId) -> String,
    /// How long an operator waits for the controller.
    pub patience: Timeouts,
}

/// A description of a cluster with its own guide, such as the blueprint of a recording.
pub trait ClusterTemplate<'c> {
    /// Makes the random choices of the cluster, and observes it.
    type Guide;

    /// Returns the cluster before its first step.
    fn instantiate(&'c self) -> Cluster<'c, Self::Guide>;
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the cluster of a template. [`Cluster::open`] returns that of a scenario.
    pub fn new(template: &'c impl ClusterTemplate<'c, Guide = G>) -> Self {
        template.instantiate()
    }

    /// Returns a cluster whose clients have no workload.
    pub fn assemble(timed: Timed<'c, Kafka>, guide: G, parts: Parts) -> Self {
        let begin = timed.now();
        Self {
            timed,
            guide,
            given: parts.given,
            edition: parts.edition,
            folder: parts.folder,
            patience: parts.patience,
            next_event: None,
            answered: None,
            agenda: Vec::new(),
            workload: Workload::new(0, begin),
            first_topics: Vec::new(),
            clients: Clients::default(),
            quorum_fetches: operator::QuorumFetches::default(),
            coordinators: Coordinators::default(),
            applications: Applications::default(),
            files: Files::new(begin),
            jobs: jobs::Jobs::default(),
            blank_disks: BTreeSet::new(),
            outside: outside::Outside::default(),
            replies: Vec::new(),
            stillness: None,
            rest: rest::Rest::default(),
            idle_check: begin,
            slow_links: BTreeMap::new(),
            has_had_faults: false,
        }
    }

    /// Returns the response to a request, if it has arrived.
    pub fn reply(&self, ticket: Ticket) -> Option<&Reply> {
        self.replies[ticket.0].as_ref()
    }

    /// Returns the value of a record.
    fn text(&self, record: RecordId) -> String {
        let sent = self.clients.value(record);
        sent.map_or_else(|| self.guide.record(record), str::to_owned)
    }

    /// Lets the time pass.
    pub fn wait(&mut self, span: Span) {
        self.run(self.timed.now() + span, &Goal::Time);
    }

    /// Starts, stops or suspends the process of a node. Returns false if that is not possible now.
    pub fn change(&mut self, node: NodeId, change: ProcessChange) -> bool {
        let process = self.process(node.0);
        process.is_some_and(|process| self.happen(process.event(change)))
    }

    /// Returns true if the process of a node runs. It may be suspended.
    pub fn runs(&self, node: NodeId) -> bool {
        let start = |process: processes::Process| Action::Environment(process.event(ProcessChange::Start));
        let process = self.process(node.0);
        process.is_none_or(|process| self.timed.world.find(&start(process)).is_none())
    }
}
