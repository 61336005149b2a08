//! The card of a catalogued bug as data: its fields, their names, their defaults. `validate` checks it.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Faults;

/// What a trial needs to know about a bug. It is derived from its `bug.ron`, which had just these fields before 0.6.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// Number in the catalogue of bugs. A fix with several conditions has several folders with the same number.
    /// Bugs that this project has found have numbers from 100 on.
    pub entry: u32,
    /// Short description of the bug.
    pub title: String,
    /// Tickets and KIPs about it: `KAFKA-7128`, `KIP-101`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tickets: Vec<String>,
    /// Layer whose fault budget applies.
    pub layer: Layer,
    /// Priority.
    pub tier: Tier,
    /// Kind of entry: a historic bug, a weakened fix, or a risk that Kafka accepts.
    pub kind: Kind,
    /// The property that must be violated.
    pub property: String,
    /// Changes for the control run: switches and topic settings with values that make the scenario safe.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub safeguard: BTreeMap<String, ConfigValue>,
    /// Affected releases and fixed releases, in words.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub affected: String,
    /// The releases with the fix, the first one first: `2.0.1 and 2.1.0`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub fixed_in: String,
    /// Whether no release has had the bug.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unreleased: bool,
    /// Affected releases, as far as they have presets.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub releases: Vec<Releases>,
    /// Additional faults beyond the budget of the layer, by kind.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub beyond: BTreeMap<String, u8>,
    /// Fault kinds that the scenario leaves out, because Kafka guarantees nothing after them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub without: Vec<String>,
    /// Sampling settings that override those of the caller.
    #[serde(default, skip_serializing_if = "is_default")]
    pub explore: Sampling,
    /// Fault budget of the exhaustive search. By default, the search gets the faults that the regression trace spends,
    /// or the whole budget if there is no trace.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub check: BTreeMap<String, u8>,
}

/// A range of affected releases. A preset stands for the last release of its line: 2.5 is 2.5.1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Releases {
    /// Preset of the first release.
    pub from: String,
    /// Preset of the last release. By default, all later releases with the same control plane are affected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Settings that an operator must change there first: switches and topic settings.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub with: BTreeMap<String, ConfigValue>,
}

impl fmt::Display for Releases {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.to {
            None => write!(f, "{} and later", self.from)?,
            Some(to) if *to == self.from => f.write_str(to)?,
            Some(to) => write!(f, "{} to {to}", self.from)?,
        }
        self.with
            .iter()
            .zip([" with "].into_iter().chain(std::iter::repeat(", ")))
            .try_for_each(|((key, value), before)| write!(f, "{before}{key}={value}"))
    }
}

/// A part of Kafka with its own fault budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Layer {
    /// Leaders, followers, the ISR, the high watermark.
    Replication,
    /// Durability of logs.
    Disk,
    /// Elections, registrations, fencing.
    Controller,
    Consumer,
    /// Client histories.
    History,
    /// The quorum of controllers.
    Quorum,
    /// Controller and brokers with ZooKeeper.
    ZooKeeper,
    /// Partition reassignment.
    Reassign,

    /// Groups, transactions, and producers that number their batches.
    Coordinator,
    /// Tiered storage.
    Tiered,
    /// Releases, feature levels, and the members of a KRaft cluster.
    Upgrade,
    /// The migration from ZooKeeper to KRaft.
    Migration,
}

impl Layer {
    pub const ALL: [Layer; 12] = [
        Layer::Replication,
        Layer::Disk,
        Layer::Controller,
        Layer::Consumer,
        Layer::History,
        Layer::Quorum,
        Layer::ZooKeeper,
        Layer::Reassign,
        Layer::Coordinator,
        Layer::Tiered,
        Layer::Upgrade,
        Layer::Migration,
    ];

    /// Returns the name used on cards.
    pub fn name(self) -> &'static str {
        match self {
            Layer::Replication => "Replication",
            Layer::Disk => "Disk",
            Layer::Controller => "Controller",
            Layer::Consumer => "Consumer",
            Layer::History => "History",
            Layer::Quorum => "Quorum",
            Layer::ZooKeeper => "ZooKeeper",
            Layer::Reassign => "Reassign",
            Layer::Tiered => "Tiered",
            Layer::Upgrade => "Upgrade",
            Layer::Migration => "Migration",
            Layer::Coordinator => "Coordinator",
        }
    }
}

impl fmt::Display for Layer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// Priority of a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Tier {
    /// Highest priority.
    A,
    /// Second priority: replication and control plane.
    B,
    /// Lowest priority: producers, transactions, groups, compaction, tiering.
    C,
}

/// Kind of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// A historic bug: the rules before its fix.
    Entry,
    /// A fix without one of its conditions.
    Mutation,
    /// A risk that Kafka accepts, with the reason. Finding it is expected.
    Accepted(String),
}

impl Kind {
    /// Returns the kind as one word.
    pub fn name(&self) -> &'static str {
        match self {
            Kind::Entry => "entry",
            Kind::Mutation => "mutation",
            Kind::Accepted(_) => "accepted",
        }
    }
}

/// Sampling settings of an entry. Missing fields use the caller's values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Sampling {
    /// Sampling strategy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sampler: Option<String>,
    /// Maximum number of steps in a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub steps: Option<u32>,
    /// Maximum number of events in a series.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<u64>,
}

/// Fault budgets of all layers, as in `budgets.ron`.
pub type Budgets = BTreeMap<Layer, Faults>;

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

#[cfg(test)]
mod tests {
    use sim_formats::scenario::ron_options;

    use super::*;

    #[test]
    fn a_layer_is_written_as_it_is_named() {
        for layer in Layer::ALL {
            assert_eq!(ron_options().from_str(layer.name()), Ok(layer));
        }
    }
}
