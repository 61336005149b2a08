//! An event that can change the table of a cluster.

use sim_core::words::truncated_list;
use sim_formats::scenario::event::StopKind;
use sim_tools::ids::NodeId;

/// Something that happens between two tables. The cluster settles after it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// Brokers stop at the same time.
    Stop(Vec<NodeId>, StopKind),
    /// Brokers start at the same time.
    Start(Vec<NodeId>),
    /// An operator elects the preferred leaders of these topics.
    ElectPreferred(Vec<String>),
    /// An operator elects leaders of these topics uncleanly.
    ElectUnclean(Vec<String>),
    /// An operator moves the partitions of these topics to the replicas of the second table.
    Reassign(Vec<String>),
}

impl Cause {
    /// Returns the words for the event.
    pub fn words(&self) -> String {
        let brokers = |ids: &[NodeId]| match ids {
            [one] => format!("broker {one}"),
            _ => format!("brokers {} at once", truncated_list(ids, usize::MAX)),
        };
        let topics = |names: &[String]| truncated_list(names, NAMES_MAX);
        match self {
            Cause::Stop(ids, StopKind::Clean) => format!("stop {}", brokers(ids)),
            Cause::Stop(ids, StopKind::Kill) => format!("kill {}", brokers(ids)),
            Cause::Stop(ids, StopKind::PowerLoss) => format!("power loss at {}", brokers(ids)),
            Cause::Start(ids) => format!("start {}", brokers(ids)),
            Cause::ElectPreferred(names) => format!("elect the preferred leaders of {}", topics(names)),
            Cause::ElectUnclean(names) => format!("elect leaders of {} uncleanly", topics(names)),
            Cause::Reassign(names) => format!("move {} to the replicas of the second table", topics(names)),
        }
    }
}

/// Number of names that a sentence lists.
pub(super) const NAMES_MAX: usize = 8;
