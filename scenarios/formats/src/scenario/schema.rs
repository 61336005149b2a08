//! The schema of the scenario file: fields, names and defaults. `validate` checks the values.
//!
//! Enums are externally tagged and structs refuse unknown fields, because only then the RON parser reports the misspelt word
//! and its position.

mod clients;
mod costs;
mod load;

use std::collections::BTreeMap;
use std::sync::Arc;

use models::state::slots::Value;
use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;
use sim_tools::deployment::Instance;

use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::Event;
use crate::scenario::extension::Extension;
use crate::scenario::migration::Migration;
use crate::scenario::prelude::Prelude;
use crate::scenario::start_state::StartState;

/// The newest release preset, which is the default of a scenario.
pub const NEWEST_PRESET: &str = models::rules::NEWEST;

/// The format version of scenario files that this build reads and writes.
pub const FORMAT_VERSION: u32 = 1;

pub use models::config::PlacementOrder;
use sim_tools::ids::NodeId;

use super::defaults::is_default;
pub use super::faults::Faults;
pub use super::topic::Topic;
pub use clients::{Acks, Client, MemberStop, Reset, Source, TransactionEnd, Wants};
pub use costs::{Cost, CostDefaults, Costs};
pub use load::{Latency, Load};

/// A scenario is a list of these fields in parentheses. Only `name`, `control` and `brokers` are required.
///
/// A `script` lists the events of one timed run. `faults` is a budget from which a search chooses, and a scenario may have both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The names of traces start with it. It has lower-case letters, digits, `-`, `_` and `.`. Example: `name: "failover"`.
    pub name: String,
    /// One sentence that `sim list` prints. Example: `about: (en: "The leader fails", ko: "리더가 죽는다")`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<About>,
    /// The release of Kafka (see `docs/presets.md#releases-and-switches`). Names that begin with `zk-` need `control: ZooKeeper(...)`, and the others KRaft. With
    /// `--release`, a scenario takes the control plane of the release. There, a bare version such as `3.5` keeps the control
    /// plane of your files, or else means KRaft from 3.3 on. Default: the newest release. The field takes the same names. `preset` is its older name.
    /// Example: `release: "kraft-3.9"`.
    #[serde(default = "newest_preset", alias = "release")]
    pub preset: String,
    /// The version that `--release` or a steps file has named, if `sim list releases` has only a later one. The scenario then has the
    /// bugs of that version (see `docs/presets.md#releases-and-switches`). Example: `exact_release: "3.9.0"`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exact_release: Option<String>,
    /// KRaft or ZooKeeper. Example: `control: Kraft(controllers: [101])`.
    pub control: Control,
    /// Up to 100 broker ids, each up to 2147483647. Example: `brokers: [1, 2, 3]`.
    pub brokers: Vec<NodeId>,
    /// Topics that exist at the start. Example: `topics: [(name: "t", partitions: 3, replication: 2)]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<Topic>,
    /// Lets a cluster with ZooKeeper migrate to KRaft (see `docs/migration.md`). Example: `migration: (phase: DualWrite)`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub migration: Option<Migration>,
    /// The number of the first partition of a topic, if the scenario has only a part of it. Default: 0. Example:
    /// `first_partition: {"t": 7}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub first_partition: BTreeMap<String, u32>,
    /// Producers and consumers that run independently of the script. Example:
    /// `clients: [Producer(id: "c1", topic: "t", records: 2)]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clients: Vec<Client>,
    /// The events that happen to the cluster, in this order. Example: `script: [Stop(broker: 1, how: Kill), Settle()]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Event>,
    /// Faults and commands of operators that happen at their time `at`, while the script goes on. Example:
    /// `meanwhile: [Stop(broker: 1, how: Kill, at: "20s")]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub meanwhile: Vec<Event>,
    /// Lets the producers of a scenario with a script write at a steady rate. Example: `load: (rate: 30, lasts: "10min")`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub load: Option<Load>,
    /// The time that a message takes in a timed run. Default: 0.5 ms. Example: `latency: (base: "1ms", jitter: "2ms")`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latency: Option<Latency>,
    /// The time that work takes in a timed run. Default: as measured on real Kafka. Example: `costs: (start: (fixed: "20s"))`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub costs: Costs,
    /// `sim` writes this field when it saves a run. It lists what commands added to the cluster, so that the trace replays. Example:
    /// `grown: [Topic((name: "later")), Broker(2)]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub grown: Vec<Extension>,
    /// The faults that a search may cause, or that `sim explore` adds to a script. Example: `faults: (crash: 1)`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Faults,
    /// The limits of a run or a search. Example: `bounds: (time: "60s")`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub bounds: Bounds,
    /// Kafka settings of all nodes (see `docs/settings.md`). Default: those of the release. Example:
    /// `settings: {"replica.lag.time.max.ms": 10000}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[serde(serialize_with = "crate::scenario::config_value::without_secrets")]
    pub settings: BTreeMap<String, ConfigValue>,
    /// Settings and files of the real cluster that the model lacks, each with its reason. They can withdraw an all-clear (see
    /// `docs/not-modelled.md`). Example: `not_modelled: {"plugin.mode": "unknown to sim"}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub not_modelled: BTreeMap<String, String>,
    /// Whether the nodes are running when the run begins. Example: `start: Cold`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub start: Start,
    /// Lets the run begin in an outage. Default: no outage. Example: `state: (down: [3])`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub state: StartState,
    /// Whether virtual time passes. Default: `On` with a script, otherwise `Off`. Example: `clock: Off`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock: Option<Clock>,
    /// Overrides single switches of the release (see `docs/presets.md#switches`). Default: those of the release. Example:
    /// `switches: {"elr": "off"}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub switches: BTreeMap<String, ConfigValue>,
    /// Gives single brokers another release, for a cluster in the middle of an upgrade. Example: `broker_releases: {1: "kraft-3.8"}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty", alias = "broker_releases")]
    pub broker_presets: BTreeMap<NodeId, String>,
    /// The finalized feature levels at the start (see `docs/scenarios.md#search-an-upgrade`). Default: those of a new cluster of the oldest release.
    /// Example: `features: {"metadata.version": "3.9"}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub features: BTreeMap<String, ConfigValue>,
    /// Settings in which the files of the KRaft controllers differ from `settings`. Only `min.insync.replicas` can. Example:
    /// `controller_settings: {"min.insync.replicas": 1}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[serde(serialize_with = "crate::scenario::config_value::without_secrets")]
    pub controller_settings: BTreeMap<String, ConfigValue>,
    /// The rack or site of each broker (`broker.rack`) and controller. The placement of replicas follows racks, and a command such as
    /// `.power a` can name one. Example: `racks: {1: "a", 2: "b", 101: "c"}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub racks: BTreeMap<NodeId, String>,
    /// The rack of each ZooKeeper server, by its number from 1. It implies `protocol: Zab`. Example:
    /// `zookeeper_racks: {1: "a", 2: "b", 3: "c"}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub zookeeper_racks: BTreeMap<u32, String>,
    /// How the cluster places the replicas of topics without an assignment. Example: `placement: IgnoreRacks`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub placement: RackAwareness,
    /// The order in which brokers get these replicas. Example: `placement_order: Fixed`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub placement_order: PlacementOrder,
    /// The default of `unclean.leader.election.enable`. Example: `unclean_default: Off`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unclean_default: UncleanDefault,
    /// The first voters of the quorum (`kafka-storage format --initial-controllers`). `AddController` admits others. Default: all
    /// controllers vote, and the voters never change. Example: `initial_controllers: [101, 102]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub initial_controllers: Vec<NodeId>,
    /// The containers, names, ports and files by which commands find the nodes (see `docs/shell.md`). Default: `kafka1` at port 9092,
    /// and so on. Example: `deployment: [(process: Node(1), names: ["north"], ports: [(19092, 9092)])]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deployment: Vec<Instance>,
    /// The properties to check (see `docs/properties.md`). Kafka does not promise `no-acked-loss`, `complete-replica-leads`,
    /// `one-view`, `group-owns-once` and `no-sequence-gap`, so they are checked only if you name them. The same goes for
    /// `order-per-key` if a producer without idempotence has several requests in flight. Default: all that Kafka promises. Example:
    /// `properties: ["no-committed-loss"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub properties: Vec<String>,
    /// Properties to leave out, each with its reason. Example: `omit: [(property: "isr-recovers", reason: "stranded-observer")]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub omit: Vec<Omission>,
    /// Situations that some run must reach (see `docs/properties.md#coverage-goals`). Otherwise a result without a violation is
    /// inconclusive. Example: `witnesses: ["leader-changed"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub witnesses: Vec<String>,
    /// The expected result, which decides the exit code. Example: `expect: Violates("isr-complete")`.
    #[serde(default)]
    pub expect: Expectation,
    /// The causes of damage with which a search or a run fails, as with `--fail-on` (see `docs/checking.md#exit-codes`). Default: `Any`.
    /// Example: `fail_on: New`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fail_on: Option<FailOn>,
    /// Lets a search assume that no follower lags, as `timeout: 0` in `faults` does (see `docs/checking.md#lagging-followers`). Example:
    /// `followers_keep_up: true`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub followers_keep_up: bool,
    /// Accepts a topic that a real cluster would refuse, so that the run shows Kafka's error. Example: `allow_invalid: true`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub allow_invalid: bool,
    /// Has no effect, and gives a warning. Older releases used it to select a model with known mistakes. Example:
    /// `earlier_model: false`.
    #[serde(default, skip_serializing)]
    pub earlier_model: bool,
    /// The format version of this file. Default: 1. Example: `version: 1`.
    #[serde(default = "format_version", skip_serializing_if = "is_format_version")]
    pub version: u32,
    /// The run that a search continues. It comes from a steps file.
    #[serde(skip)]
    pub prelude: Option<Box<Prelude>>,
    /// The state in which a trace begins that has only the end of a long run.
    #[serde(skip)]
    pub resumed: Option<Arc<[Value]>>,
}

impl Scenario {
    /// Returns all events: those of the script, then those that happen meanwhile.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        self.script.iter().chain(&self.meanwhile)
    }

    /// Returns true if the scenario has a `load`, and a timed run can do the work of this client in it.
    pub fn loads_with(&self, client: &Client) -> bool {
        self.load.is_some() && !client.needs_search()
    }

    /// Returns true if the scenario has a script, or asks for a clock.
    pub fn has_time(&self) -> bool {
        !self.script.is_empty() || self.clock == Some(Clock::On)
    }
}

/// A description of the scenario in one sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct About {
    /// The description in English.
    pub en: String,
    /// The description in Korean.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ko: Option<String>,
}

/// The nodes that elect leaders and store the metadata.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Control {
    /// KRaft with dedicated controllers. Several of them form a quorum. A single one never fails, unless it has a rack. Example:
    /// `Kraft(controllers: [101, 102, 103])`.
    Kraft {
        /// Ids of the controllers.
        controllers: Vec<NodeId>,
    },
    /// KRaft with nodes that are both broker and controller. Example: `KraftCombined(nodes: [1, 2, 3])`.
    KraftCombined {
        /// Ids of the combined nodes.
        nodes: Vec<NodeId>,
    },
    /// ZooKeeper, with the controller on one of the brokers. Example: `ZooKeeper(ensemble: 3)`.
    ZooKeeper {
        /// Number of ZooKeeper servers.
        ensemble: u32,
        /// The protocol between the servers. Default: one tree stands for the whole ensemble.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        protocol: Option<Protocol>,
        /// Session timeout of the brokers. Default: that of the release.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        session: Option<TimeSpan>,
    },
}

/// The protocol between the servers of a ZooKeeper ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Protocol {
    /// Zab. Each server has its own log and tree.
    Zab,
}

/// Whether the placement of replicas follows the racks of the brokers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RackAwareness {
    /// The replicas of a partition are in as many racks as possible, as in Kafka.
    #[default]
    ByRacks,
    /// Replicas are placed as if no broker had a rack.
    IgnoreRacks,
}

/// The default of `unclean.leader.election.enable`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum UncleanDefault {
    /// That of the release: on before 0.11, and off since then (KIP-106).
    #[default]
    OfRelease,
    /// Off in every release.
    Off,
}

/// State of the cluster at step 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Start {
    /// All nodes run, all topics exist, all replicas are in sync.
    #[default]
    Settled,
    /// The nodes start with the run, except those that the script starts.
    Cold,
}

/// Whether virtual time passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Clock {
    /// Timers fire at their time.
    On,
    /// An armed timer may fire at any time.
    Off,
}

/// The limits of a run or a search. A run that reaches one before the end of its script has exit code 3.
///
/// A timed run also stops as INCONCLUSIVE when an offset, an epoch or the number of records reaches 2,000,000,000.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Bounds {
    /// Maximum steps of a run. Example: `steps: 100000`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub steps: Option<u64>,
    /// Maximum virtual time of a run. Example: `time: "60s"`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time: Option<TimeSpan>,
    /// Maximum leader epoch of a partition. Example: `leader_epochs: 5`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader_epochs: Option<u32>,
}

/// A property to omit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Omission {
    /// Name of the property.
    pub property: String,
    /// The reason, with the name of the known bug or accepted risk that violates the property. Without such a name, the verdict of
    /// a search lists the omission as a gap.
    pub reason: String,
}

/// The verdict that a scenario claims.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Expectation {
    /// No damage.
    #[default]
    Holds,
    /// A lost record, which the settings allow or a known bug causes.
    Lost,
    /// A violation of this property, or the known bug with this name. Another bug then fails the scenario.
    Violates(String),
    /// Any verdict.
    Any,
}

/// The causes of outcomes with which a search fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum FailOn {
    /// Only an outcome that the settings do not allow, and that is no known bug.
    New,
    /// A known bug, too.
    Bug,
    /// Also an outcome that the settings allow.
    Any,
}

fn newest_preset() -> String {
    NEWEST_PRESET.to_owned()
}

fn format_version() -> u32 {
    FORMAT_VERSION
}

fn is_format_version(version: &u32) -> bool {
    *version == FORMAT_VERSION
}
