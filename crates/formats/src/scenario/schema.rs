//! The schema of the scenario file: fields, names and defaults. `validate` checks the values.
//!
//! Enums are externally tagged and structs refuse unknown fields, because only then the RON parser reports the misspelt word
//! and its position.

mod clients;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;
use sim_tools::deployment::Instance;

use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::Event;
use crate::scenario::extension::Extension;
use crate::scenario::migration::Migration;
use crate::scenario::start_state::StartState;

/// The newest release preset, which is the default of a scenario.
pub const NEWEST_PRESET: &str = models::rules::NEWEST;

/// The format version of scenario files that this build reads and writes.
pub const FORMAT_VERSION: u32 = 1;

use super::defaults::is_default;
pub use super::faults::Faults;
pub use super::topic::Topic;
pub use clients::{Acks, Client, IN_FLIGHT_MAX, MemberStop, Reset, Source, TransactionEnd, Wants};
pub use models::config::PlacementOrder;
pub use sim_tools::ids::{NodeId, PartitionIndex};

/// One scenario: cluster, topics, clients, script, fault budget, properties and expectation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// Short name, used in file names: small letters, digits, `-`, `_` and `.`.
    pub name: String,
    /// A description in one sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<About>,
    /// Named set of switches: a release such as `kraft-3.9`, or data-plane rules such as `kip-101`.
    #[serde(default = "newest_preset")]
    pub preset: String,
    /// The control plane of the cluster.
    pub control: Control,
    /// Ids of the brokers.
    pub brokers: Vec<NodeId>,
    /// Topics that exist at the start.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<Topic>,
    /// The KRaft quorum that a cluster with ZooKeeper migrates to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub migration: Option<Migration>,
    /// The number of the first partition of a topic, if the scenario has only a part of it. Default: 0.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub first_partition: BTreeMap<String, u32>,
    /// Producers and consumers that run independently of the script.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clients: Vec<Client>,
    /// The events that happen to the cluster, in this order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Event>,
    /// Events that happen at their time `at`, while the script goes on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub meanwhile: Vec<Event>,
    /// Room that the cluster of a session got while it ran, in this order. It is numbered behind everything else.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub grown: Vec<Extension>,
    /// How many faults of each kind `explore` and `check` may add to the script.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Faults,
    /// The limits of a run or a search.
    #[serde(default, skip_serializing_if = "is_default")]
    pub bounds: Bounds,
    /// Kafka settings of all nodes, by property name, where they differ from the preset's defaults.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub settings: BTreeMap<String, ConfigValue>,
    /// Settings and files of the real cluster that this scenario lacks, each with its reason. Answers name them first.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub not_modelled: BTreeMap<String, String>,
    /// State of the cluster at step 1.
    #[serde(default, skip_serializing_if = "is_default")]
    pub start: Start,
    /// Brokers that are down, and partitions in another state than a settled one, at step 1.
    #[serde(default, skip_serializing_if = "StartState::is_settled")]
    pub state: StartState,
    /// Whether virtual time passes. Default: `On` for a play of the script, `Off` for a search.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock: Option<Clock>,
    /// Switches that differ from the preset.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub switches: BTreeMap<String, ConfigValue>,
    /// Brokers with another preset than the rest.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub broker_presets: BTreeMap<NodeId, String>,
    /// Finalized feature levels, such as `"metadata.version": "3.9"`. Default: those of a new cluster of the oldest release.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub features: BTreeMap<String, ConfigValue>,
    /// Settings in which the files of the KRaft controllers differ from `settings`. Only `min.insync.replicas` can.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub controller_settings: BTreeMap<String, ConfigValue>,
    /// The rack or site of each broker and controller (Kafka: `broker.rack`).
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub racks: BTreeMap<NodeId, String>,
    /// The rack of each ZooKeeper server, by its number from 1. These servers speak Zab.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub zookeeper_racks: BTreeMap<u32, String>,
    /// How the cluster places the replicas of topics without an assignment.
    #[serde(default, skip_serializing_if = "is_default")]
    pub placement: RackAwareness,
    /// The order in which brokers get these replicas. Runs that an earlier build has stored have `Fixed`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub placement_order: PlacementOrder,
    /// The initial voters (`kafka-storage format --initial-controllers`). `AddController` adds others.
    /// Default: all controllers vote, and the voters never change (`controller.quorum.voters`).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub initial_controllers: Vec<NodeId>,
    /// The containers, names, ports and files by which commands find the nodes. Default: `kafka1` at port 9092, and so on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deployment: Vec<Instance>,
    /// Properties to check. Default: all that apply.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub properties: Vec<String>,
    /// Properties to omit, each with its reason.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub omit: Vec<Omission>,
    /// Conditions that must occur in some state. Otherwise a result without violations proves little.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub witnesses: Vec<String>,
    /// The verdict that the scenario claims.
    #[serde(default)]
    pub expect: Expectation,
    /// Accepts a topic that a real cluster would refuse, and simulates the refusal.
    #[serde(default, skip_serializing_if = "is_default")]
    pub allow_invalid: bool,
    /// The format version of this file.
    #[serde(default = "format_version", skip_serializing_if = "is_format_version")]
    pub version: u32,
}

impl Scenario {
    /// Returns all events: those of the script, then those that happen meanwhile.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        self.script.iter().chain(&self.meanwhile)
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

/// The control plane of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Control {
    /// KRaft with dedicated controllers.
    Kraft {
        /// Ids of the controllers.
        controllers: Vec<NodeId>,
    },
    /// KRaft with nodes that are both broker and controller.
    KraftCombined {
        /// Ids of the combined nodes.
        nodes: Vec<NodeId>,
    },
    /// ZooKeeper, with the controller on one of the brokers.
    ZooKeeper {
        /// Number of ZooKeeper servers.
        ensemble: u32,
        /// The protocol between the servers. Default: one tree stands for the whole ensemble.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        protocol: Option<Protocol>,
        /// Session timeout of the brokers. Default: that of the preset.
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

/// State of the cluster at step 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Start {
    /// All nodes run, all topics exist, all replicas are in sync.
    #[default]
    Settled,
    /// No node has started yet.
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

/// The limits of a run or a search. Default: no limit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Bounds {
    /// Maximum steps of a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub steps: Option<u64>,
    /// Maximum virtual time of a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time: Option<TimeSpan>,
    /// Maximum leader epoch of a partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader_epochs: Option<u32>,
}

/// A property to omit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Omission {
    /// Name of the property.
    pub property: String,
    /// The reason why the property does not apply.
    pub reason: String,
}

/// The verdict that a scenario claims.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Expectation {
    /// No violation.
    #[default]
    Holds,
    /// A violation of this property.
    Violates(String),
    /// Any verdict.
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
