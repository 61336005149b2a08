//! Divides the partitions of topics among the members of a group.
//!
//! Differs from Kafka: assignors ignore the racks of members, and break ties by the random parts of the member ids. In
//! Kafka, the order of a hash map of those ids decides.

mod balance;
mod division;
mod sticky;
mod uniform;

use alloc::collections::BTreeMap;
use alloc::string::String;

pub use division::{Assignment, Library, Subscriber};

use serde::{Deserialize, Serialize};

use super::release::Release;
use crate::coordinator::terms::PartitionCounts;
use division::Division;

/// A value of `partition.assignment.strategy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Assignor {
    /// Consecutive partitions of each topic.
    Range,
    /// One partition after the other, over all topics.
    RoundRobin,
    /// Balanced. Members keep their partitions where possible.
    Sticky,
    /// As sticky, but members go on with the partitions that they keep.
    CooperativeSticky,
    /// The default of the consumer protocol: balanced over all topics. A value of `group.remote.assignor`.
    Uniform,
}

impl Assignor {
    /// The assignors of the consumer protocol.
    pub const REMOTE: [Self; 2] = [Self::Uniform, Self::Range];

    /// The assignors of the classic protocol.
    pub const ALL: [Self; 4] = [Self::Range, Self::RoundRobin, Self::Sticky, Self::CooperativeSticky];

    /// Returns the name that tools print.
    pub fn name(self) -> &'static str {
        match self {
            Self::Range => "range",
            Self::RoundRobin => "roundrobin",
            Self::Sticky => "sticky",
            Self::CooperativeSticky => "cooperative-sticky",
            Self::Uniform => "uniform",
        }
    }

    /// Returns the assignor with this name or Java class.
    pub fn named(text: &str) -> Option<Self> {
        let class = text.rsplit('.').next().unwrap_or(text);
        let class = class.strip_suffix("Assignor").unwrap_or(class).to_lowercase();
        let plain = |name: &str| name.replace('-', "");
        let all = Self::ALL.into_iter().chain([Self::Uniform]);
        all.into_iter().find(|assignor| plain(assignor.name()) == plain(&class))
    }

    /// Returns true if members keep their partitions during a rebalance.
    pub(crate) fn is_cooperative(self) -> bool {
        self == Self::CooperativeSticky
    }

    /// Divides all partitions of the subscribed topics. The cooperative assignor leaves out those that a member must revoke first.
    pub fn assign(
        self,
        library: Library,
        members: &BTreeMap<String, Subscriber>,
        counts: &PartitionCounts,
    ) -> Assignment {
        self.divide(library, Release::LATEST, members, counts)
    }

    /// Returns the target that a coordinator of this release computes.
    pub fn target(
        self,
        release: Release,
        members: &BTreeMap<String, Subscriber>,
        counts: &PartitionCounts,
    ) -> Assignment {
        self.divide(Library::Java, release, members, counts)
    }

    fn divide(
        self,
        library: Library,
        release: Release,
        members: &BTreeMap<String, Subscriber>,
        counts: &PartitionCounts,
    ) -> Assignment {
        let mut division = Division::new(members, counts);
        match self {
            Self::Range => division.range(),
            Self::RoundRobin => division.round_robin(),
            Self::Sticky | Self::CooperativeSticky if division.has_equal_topics() => division.sticky(library),
            Self::Sticky | Self::CooperativeSticky => division.sticky_with_different_topics(),
            Self::Uniform if division.has_equal_topics() => division.uniform(release),
            Self::Uniform => division.uniform_with_different_topics(),
        }
        if self.is_cooperative() {
            division.withhold_moving();
        }
        division.finish(members)
    }
}
