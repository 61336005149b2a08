//! A cluster of any size, and the changes that flags and advice make to it.

use std::collections::{BTreeMap, BTreeSet};

use sim_formats::build::{Refusal, layout};
use sim_formats::scenario::schema::{Acks, Client, Control, Scenario};
use sim_formats::workload::{self, ACKS, REPLICATION};
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;
use sim_tools::tools::view::{ConfigEntry, PartitionView, TopicView};

use crate::audit::condition::{conditions, grouped};
use crate::audit::{Condition, Group, Voters};
use crate::racks::{self, names};
use crate::table::rows;

#[derive(Clone)]
pub struct Cluster {
    /// The release, the control plane, the settings of the brokers, and the producers.
    pub base: Scenario,
    pub topics: Vec<TopicView>,
    /// The racks of brokers and controllers, as far as they are known.
    pub racks: BTreeMap<u32, String>,
    /// `None` if the input does not show them.
    pub voters: Option<Voters>,
    /// Whether `base` describes the topics, so that a search would build the same cluster from it.
    pub is_scenario: bool,
}

impl Cluster {
    pub(super) fn conditions(&self) -> impl Iterator<Item = (String, Condition)> {
        conditions(&self.base, &self.topics, None)
    }

    /// Returns the partitions in groups of the same condition, the weakest first.
    pub fn groups(&self) -> Vec<Group> {
        grouped(self.conditions())
    }

    pub(super) fn brokers(&self) -> BTreeSet<u32> {
        let replicas = rows(&self.topics).flat_map(|(_, row)| &row.replicas);
        let declared = if self.is_scenario { &self.base.brokers[..] } else { &[] };
        replicas.chain(declared).map(|id| id.0).collect()
    }

    pub fn has_combined_nodes(&self) -> bool {
        self.voters
            .iter()
            .flat_map(|voters| &voters.all)
            .any(|voter| voter.is_broker)
    }

    /// Returns the number of racks that have a broker.
    pub(super) fn rack_count(&self) -> usize {
        let racks: BTreeSet<&String> = self.brokers().iter().filter_map(|id| self.racks.get(id)).collect();
        racks.len()
    }

    /// Sets `acks` of all producers, the number of replicas, and settings of all topics, whose values the caller has checked. Also
    /// spreads the nodes over a number of racks.
    ///
    /// # Errors
    /// If the replicas cannot be placed.
    pub fn change(&mut self, settings: &[(&str, &str)], racks: Option<usize>) -> Result<(), Refusal> {
        // New replicas follow the racks, and can add brokers, which are then spread, too.
        racks.iter().try_for_each(|count| self.spread(*count))?;
        settings.iter().try_for_each(|(key, value)| self.set(key, value))?;
        racks.iter().try_for_each(|count| self.spread(*count))
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), Refusal> {
        if key == ACKS {
            self.set_acks(match value {
                "0" => Acks::None,
                "1" => Acks::One,
                _ => Acks::All,
            });
        } else if key != REPLICATION {
            for topic in &mut self.topics {
                topic.configs.retain(|entry| entry.name != key);
                topic.configs.push(ConfigEntry::new(key, value.to_lowercase()));
            }
        } else if self.is_scenario && workload::set(&mut self.base, &[(key, value)]).is_ok() {
            self.place_as_scenario()?;
        } else if let Ok(replicas) = value.parse() {
            self.place_by_racks(replicas);
        }
        Ok(())
    }

    /// A partition keeps its replicas, unless a scenario leaves their placement to Kafka.
    fn spread(&mut self, count: usize) -> Result<(), Refusal> {
        self.racks = self.brokers().into_iter().zip(names(count)).collect();
        let mut spread = self.base.clone();
        spread.brokers = self.racks.keys().copied().map(NodeId).collect();
        racks::spread(&mut spread, count);
        if let Some(voters) = self.voters.as_mut().filter(|voters| voters.all.len() > 1) {
            for (voter, site) in voters
                .all
                .iter_mut()
                .zip(names(if count == 2 { racks::QUORUM } else { count }))
            {
                voter.rack = self
                    .racks
                    .get(&voter.id)
                    .filter(|_| voter.is_broker)
                    .cloned()
                    .or(Some(site));
            }
        } else if self.is_scenario || count >= racks::QUORUM {
            let racks = spread.racks.iter().map(|(id, rack)| (id.0, rack.clone())).collect();
            self.voters = Some(Voters::of(&spread, &racks));
        }
        if self.is_scenario {
            self.base = spread;
            self.place_as_scenario()?;
        }
        Ok(())
    }

    /// Kafka's own topics always have `acks=all`.
    fn set_acks(&mut self, wanted: Acks) {
        self.base.script.clear();
        self.base.clients.clear();
        for topic in self.topics.iter().filter(|topic| !topic.name.starts_with("__")) {
            let mut producer = Client::producer(&topic.name, &topic.name, 1);
            if let Client::Producer { acks, .. } = &mut producer {
                *acks = wanted;
            }
            self.base.clients.push(producer);
        }
    }

    fn place_as_scenario(&mut self) -> Result<(), Refusal> {
        for (id, rack) in &self.base.racks {
            self.racks.entry(id.0).or_insert_with(|| rack.clone());
        }
        for placed in layout(&self.base)? {
            let rows = self
                .topics
                .iter_mut()
                .filter(|topic| topic.name == placed.name)
                .flat_map(|topic| &mut topic.partitions);
            for (row, new) in rows.zip(&placed.partitions) {
                reassign(row, new.replicas.clone());
            }
        }
        Ok(())
    }

    /// Gives each partition so many replicas in as many racks as possible, and keeps those that fit. Adds brokers if there are too few.
    fn place_by_racks(&mut self, count: usize) {
        let mut brokers = Vec::from_iter(self.brokers());
        while brokers.len() < count {
            let id = brokers.last().map_or(1, |last| last.saturating_add(1));
            let racks = || brokers.iter().filter_map(|id| self.racks.get(id));
            let smallest = racks()
                .min_by_key(|rack| racks().filter(|other| other == rack).count())
                .cloned();
            self.racks.extend(smallest.map(|rack| (id, rack)));
            brokers.push(id);
        }
        for row in self.topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
            let mut replicas: Vec<NodeId> = Vec::new();
            for _ in 0..count {
                let candidates = row.replicas.iter().copied().chain(brokers.iter().copied().map(NodeId));
                let neighbours = |id: &NodeId| {
                    replicas
                        .iter()
                        .filter(|other| self.racks.get(&other.0) == self.racks.get(&id.0))
                        .count()
                };
                replicas.extend(candidates.filter(|id| !replicas.contains(id)).min_by_key(neighbours));
            }
            reassign(row, replicas);
        }
    }
}

/// If only some voters of an imported scenario are brokers, removes the others from it, and returns all. A scenario cannot
/// have both kinds.
pub fn take_mixed_voters(scenario: &mut Scenario) -> Option<Voters> {
    let racks = scenario.racks.iter().map(|(id, rack)| (id.0, rack.clone())).collect();
    let voters = Voters::of(scenario, &racks);
    let Control::KraftCombined { nodes } = &mut scenario.control else {
        return None;
    };
    let separate: Vec<NodeId> = nodes.extract_if(.., |id| !scenario.brokers.contains(id)).collect();
    scenario.racks.retain(|id, _| !separate.contains(id));
    let is_separate = |process| separate.iter().any(|id| process == Process::Node(*id));
    scenario.deployment.retain(|row| !row.process.is_some_and(is_separate));
    (!separate.is_empty()).then_some(voters)
}

/// Gives a partition the state after a reassignment. A replica that was out of sync stays so, and a new one needs a leader.
pub(super) fn reassign(row: &mut PartitionView, replicas: Vec<NodeId>) {
    let is_in_sync = |id: &NodeId| row.isr.contains(id) || row.leader.is_some() && !row.replicas.contains(id);
    row.isr = replicas.iter().copied().filter(is_in_sync).collect();
    if row.leader.is_some_and(|leader| !replicas.contains(&leader)) {
        row.leader = row.isr.first().copied();
    }
    row.replicas = replicas;
}
