//! The state of a cluster that decides which brokers an operator may stop.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::BrokerId;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::tools::view::{PartitionView, TopicView};

use crate::audit::Voters;
use crate::import;
use crate::table::rows;

/// A partition with its replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition {
    pub topic: String,
    /// Its name, such as `orders-0`.
    pub name: String,
    /// The brokers with a replica, the preferred leader first.
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// Replicas outside the ISR that may lead.
    pub elr: Vec<u32>,
    /// The leader, if there is one.
    pub leader: Option<u32>,
    /// The `min.insync.replicas` of its topic.
    pub min_isr: usize,
    /// Whether a reassignment moves its replicas. The other fields then have the state after it.
    pub is_moving: bool,
}

impl Partition {
    pub(super) fn out_of_sync(&self) -> impl Iterator<Item = u32> {
        self.replicas.iter().copied().filter(|id| !self.isr.contains(id))
    }
}

/// A cluster as its operator sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// All partitions, in the order of the table.
    pub partitions: Vec<Partition>,
    /// All brokers.
    pub brokers: BTreeSet<u32>,
    /// The brokers that are down.
    pub down: BTreeSet<u32>,
    /// The racks, if they are known.
    pub racks: BTreeMap<u32, String>,
    /// The brokers that are voters of the metadata quorum as well.
    pub voters: BTreeSet<u32>,
    /// The broker with the active controller, if it is known.
    pub controller: Option<u32>,
}

impl Layout {
    /// Returns the layout of a table. `min_isr` replaces the setting of all topics.
    pub fn of(topics: &[TopicView], min_isr: Option<usize>) -> Self {
        let down: BTreeSet<u32> = import::down(topics).into_iter().map(|id| id.0).collect();
        Self {
            brokers: rows(topics).flat_map(|(_, row)| ids(import::replicas(row))).collect(),
            partitions: rows(topics)
                .map(|(topic, row)| partition(topic, row, min_isr, &down))
                .collect(),
            down,
            ..Self::default()
        }
    }

    /// Adds the brokers, racks and voters of a scenario.
    #[must_use]
    pub fn with(mut self, scenario: &Scenario) -> Self {
        self.brokers.extend(scenario.brokers.iter().map(|id| id.0));
        self.racks = scenario.racks.iter().map(|(id, rack)| (id.0, rack.clone())).collect();
        if matches!(scenario.control, Control::KraftCombined { .. }) {
            let voters = Voters::of(scenario, &self.racks);
            self.voters = voters.all.iter().map(|voter| voter.id).collect();
        }
        self
    }
}

fn ids(ids: &[BrokerId]) -> Vec<u32> {
    ids.iter().map(|id| id.0).collect()
}

fn partition(topic: &TopicView, row: &PartitionView, min_isr: Option<usize>, down: &BTreeSet<u32>) -> Partition {
    let is_last_known = row.isr.is_empty() && row.elr.is_empty();
    let mut partition = Partition {
        topic: topic.name.clone(),
        name: format!("{}-{}", topic.name, row.partition),
        replicas: ids(import::replicas(row)),
        isr: ids(&row.isr),
        elr: ids(if is_last_known { &row.last_known_elr } else { &row.elr }),
        leader: ids(row.leader.as_slice()).first().copied(),
        min_isr: min_isr.unwrap_or_else(|| topic.min_insync_replicas()),
        is_moving: row.reassignment.is_some(),
    };
    if let (Some(moved), Some(leader)) = (&row.reassignment, partition.leader) {
        let (adding, removing) = (ids(&moved.adding), ids(&moved.removing));
        partition.replicas.retain(|id| !removing.contains(id));
        let is_in_sync = |id: &u32| partition.isr.contains(id) || adding.contains(id) && !down.contains(id);
        partition.isr = partition.replicas.iter().copied().filter(is_in_sync).collect();
        let stays = partition.isr.contains(&leader).then_some(leader);
        partition.leader = stays.or(partition.isr.first().copied());
    }
    partition
}
