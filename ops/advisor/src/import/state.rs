//! The state that a table of `kafka-topics --describe` shows, and the brokers that it proves to be down.
//!
//! The rules follow the controller (`models::decisions`):
//!
//! 1. A broker runs if it leads a partition, or if it is in the ISR of a partition with a leader. The leader or the
//!    controller removes a dead broker from the ISR within seconds.
//! 2. The controller elects a live member of the ISR. If the ISR is empty, it elects a live eligible leader replica, and if
//!    there is none, the last known leader. So all of these are down if a partition has no leader. With
//!    `unclean.leader.election.enable=true`, all of its replicas are down.
//! 3. A live replica outside the ISR copies from the leader, and joins the ISR again. A broker that is in no ISR is down if
//!    one of its partitions has a leader.
//! 4. A replica that a reassignment adds is outside the ISR while it copies. It does not prove anything.
//! 5. Other replicas outside the ISR are on running brokers. Their fetchers have failed: otherwise they would be in the ISR.
//!
//! All other brokers run. Without a leader, for example, no replica can join the ISR, however healthy its broker is.
//!
//! A broker is taken to be down if a partition without a leader would otherwise have elected it. It is also down if all
//! its partitions have leaders and it is in no ISR.

use std::collections::{BTreeMap, BTreeSet};

use models::decisions::reassignment::difference;
use models::terms::ids::BrokerId;
use sim_core::words::truncated_list;
use sim_formats::scenario::schema::{Control, Scenario, Topic};
use sim_formats::scenario::start_state::PartitionStart;
use sim_tools::ids::{NodeId, PartitionIndex};
use sim_tools::tools::view::{ConfigEntry, PartitionView, TopicView};

use super::limits::NAMES_MAX;
use crate::table::{UNCLEAN, allows_unclean, rows};

/// Adds the state of the tables to a scenario that has their topics.
pub(super) fn add(topics: &[TopicView], scenario: &mut Scenario, assumed: &mut Vec<String>) {
    let mut with_defaults = topics.to_vec();
    add_unclean_default(scenario, &mut with_defaults);
    let offline = OfflineBrokers::of(&with_defaults, elects_uncleanly(scenario));
    let mut stuck = Vec::new();
    for view in topics {
        let mut rows = view.partitions.clone();
        rows.sort_by_key(|row| row.partition);
        // The partitions of the scenario are numbered from 0, also if the table leaves some out.
        for (number, row) in rows.iter().enumerate() {
            if is_settled(row) {
                continue;
            }
            let start = start_of(row);
            let behind = |id: &NodeId| !start.isr.contains(id) && !start.adding.contains(id);
            let runs = |id: &NodeId| !offline.all.contains(id);
            if start.leader.is_some() && replicas(row).iter().any(|id| behind(id) && runs(id)) {
                stuck.push(format!("{}-{number}", view.name));
            }
            let partitions = scenario.state.partitions.entry(view.name.clone()).or_default();
            partitions.insert(PartitionIndex(number as u32), start);
        }
    }
    // A reassignment gives the partitions of a topic different numbers of replicas. Only a new topic may not have them.
    scenario.allow_invalid = scenario.topics.iter().any(is_uneven);
    scenario.state.down = offline.all.iter().copied().collect();
    assumed.extend(offline.reasons());
    if !stuck.is_empty() {
        scenario.state.stuck_followers = true;
        let partitions = truncated_list(&stuck, NAMES_MAX);
        assumed.push(format!(
            "in a timed run, a replica outside the ISR on a running broker does not fetch until its broker restarts or the \
             leader changes: {partitions}"
        ));
    }
    if scenario.brokers.iter().all(|id| offline.all.contains(id)) {
        let next = scenario.brokers.iter().max().map_or(0, |id| id.0.saturating_add(1));
        scenario.brokers.push(NodeId(next));
        assumed.push(format!("broker {next} runs, because a broker has answered"));
    }
}

/// Allows unclean elections in the topics that do not mention them, if that is the default of the release. A table shows no defaults.
pub fn add_unclean_default(base: &Scenario, topics: &mut [TopicView]) {
    let is_turned_off = base
        .settings
        .get(UNCLEAN)
        .is_some_and(|value| value.to_string() != "true");
    if !base.is_unclean_by_default() || is_turned_off {
        return;
    }
    for topic in topics {
        if topic.configs.iter().all(|config| config.name != UNCLEAN) {
            topic.configs.push(ConfigEntry::new(UNCLEAN, "true"));
        }
    }
}

/// Returns the brokers that the tables prove to be down.
pub(crate) fn down(topics: &[TopicView]) -> BTreeSet<NodeId> {
    OfflineBrokers::of(topics, true).all
}

/// Returns true if the partitions of a topic have different numbers of replicas.
fn is_uneven(topic: &Topic) -> bool {
    let rows = topic.assignment.as_deref().unwrap_or_default();
    rows.iter().any(|row| row.len() != rows[0].len())
}

/// Returns the replicas of both assignments.
pub(crate) fn replicas(row: &PartitionView) -> &[BrokerId] {
    row.reassignment
        .as_ref()
        .map_or(&row.replicas, |change| &change.replicas)
}

/// Returns true if the controller gives a new partition this state.
fn is_settled(row: &PartitionView) -> bool {
    let first = row.replicas.first().copied();
    row.leader == first && row.isr == row.replicas && row.reassignment.is_none() && row.elr.is_empty()
}

fn start_of(row: &PartitionView) -> PartitionStart {
    let moved = row.reassignment.as_ref();
    PartitionStart {
        leader: row.leader,
        isr: row.isr.clone(),
        elr: row.elr.clone(),
        last_known_elr: row.last_known_elr.clone(),
        adding: moved.map(|change| change.adding.clone()).unwrap_or_default(),
        removing: moved.map(|change| change.removing.clone()).unwrap_or_default(),
    }
}

/// The brokers that a table proves to be down, with the reason.
#[derive(Default)]
struct OfflineBrokers {
    all: BTreeSet<NodeId>,
    /// Brokers that would lead a partition, with the first such partition.
    electable: BTreeMap<NodeId, String>,
    /// Brokers that would be in an ISR.
    absent: Vec<NodeId>,
    /// Partitions whose leader could be elected, although its broker runs.
    refused: Vec<String>,
}

impl OfflineBrokers {
    fn of(topics: &[TopicView], elects_uncleanly: bool) -> OfflineBrokers {
        let with_leader = || rows(topics).filter(|(_, row)| row.leader.is_some());
        let alive: BTreeSet<NodeId> = with_leader()
            .flat_map(|(_, row)| row.isr.iter().chain(&row.leader).copied())
            .collect();
        let mut offline = OfflineBrokers::default();
        for (topic, row) in rows(topics).filter(|(_, row)| row.leader.is_none()) {
            let name = format!("{}-{}", topic.name, row.partition);
            let is_unclean = elects_uncleanly && allows_unclean(topic);
            for id in electable(row, is_unclean) {
                if alive.contains(&id) {
                    offline.refused.push(name.clone());
                } else {
                    offline.electable.entry(id).or_insert_with(|| name.clone());
                }
            }
        }
        offline.refused.dedup();
        let copies = |(_, row): (&TopicView, &PartitionView)| {
            let adding = row.reassignment.as_ref().map(|change| &change.adding[..]);
            difference(replicas(row), adding.unwrap_or_default())
        };
        let expected: BTreeSet<NodeId> = with_leader().flat_map(copies).collect();
        let absent = expected.into_iter().filter(|id| !alive.contains(id));
        offline.absent = absent.filter(|id| !offline.electable.contains_key(id)).collect();
        offline.all = offline.electable.keys().chain(&offline.absent).copied().collect();
        offline
    }

    /// Returns the assumptions, one sentence each.
    fn reasons(&self) -> Vec<String> {
        let mut reasons = Vec::new();
        if !self.electable.is_empty() {
            let reason = |(id, partition): (&NodeId, &String)| format!("{id} (it would lead {partition})");
            let brokers: Vec<String> = self.electable.iter().map(reason).collect();
            reasons.push(format!("down: {}", truncated_list(&brokers, NAMES_MAX)));
        }
        if !self.absent.is_empty() {
            reasons.push(format!(
                "down, because no ISR has them: {}",
                truncated_list(&self.absent, NAMES_MAX)
            ));
        }
        if !self.refused.is_empty() {
            let partitions = truncated_list(&self.refused, NAMES_MAX);
            reasons.push(format!(
                "the next event elects a leader, because a replica that may lead runs: {partitions}"
            ));
        }
        reasons
    }
}

/// Returns true if the controller of this cluster reads `unclean.leader.election.enable`.
fn elects_uncleanly(scenario: &Scenario) -> bool {
    let is_zookeeper = matches!(scenario.control, Control::ZooKeeper { .. });
    is_zookeeper
        || scenario
            .rules_in_force()
            .is_ok_and(|rules| rules.features.unclean_setting.is_on())
}

/// Returns the brokers that the controller would elect for a partition without a leader.
fn electable(row: &PartitionView, is_unclean: bool) -> Vec<NodeId> {
    if is_unclean {
        return row.replicas.clone();
    }
    let lists = [&row.isr, &row.elr, &row.last_known_elr];
    lists
        .into_iter()
        .find(|list| !list.is_empty())
        .cloned()
        .unwrap_or_default()
}
