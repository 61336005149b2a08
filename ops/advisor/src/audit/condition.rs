//! Groups the partitions of a table by the condition that they are in.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Acks, Scenario};
use sim_tools::tools::view::{PartitionView, TopicView};

use crate::rules::setting;
use crate::table::{FLUSH, allows_unclean, rows};

/// The part of a partition's state that decides which faults it survives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// Ids of the replicas: the leader, the other in-sync replicas, those that can be elected, then the rest.
    pub replicas: Vec<u32>,
    /// The number of in-sync replicas. Zero if the partition has no leader.
    pub in_sync: usize,
    /// `min.insync.replicas`.
    pub min_isr: usize,
    /// Whether an unclean election is allowed.
    pub is_unclean: bool,
    /// The replicas that the controller waits for.
    pub awaited: ElectableReplicas,
    /// Whether each append is flushed (`flush.messages=1`).
    pub is_flushed: bool,
    /// The weakest `acks` of its producers.
    pub acks: Acks,
}

/// Replicas that are down, and that the controller may elect after their return.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ElectableReplicas {
    /// The ISR of a partition without a leader.
    pub isr: Vec<u32>,
    /// The eligible leader replicas (KIP-966).
    pub elr: Vec<u32>,
    /// The last leader.
    pub last_known_elr: Vec<u32>,
}

impl ElectableReplicas {
    /// Returns the replicas with all committed records, according to the controller's metadata.
    pub fn complete(&self) -> Vec<u32> {
        let electable = [&self.isr[..], &self.elr].concat();
        if electable.is_empty() {
            self.last_known_elr.clone()
        } else {
            electable
        }
    }
}

/// A condition without the ids of its brokers. The weakest one comes first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Shape {
    has_leader: bool,
    spare: usize,
    replicas: usize,
    min_isr: usize,
    is_unclean: bool,
    is_flushed: bool,
    acks: std::cmp::Reverse<Acks>,
    in_sync: usize,
    /// The places of these replicas.
    awaited: ElectableReplicas,
}

impl Condition {
    /// Returns the condition of a partition. `min_isr` replaces the setting of its topic.
    pub(crate) fn of(topic: &TopicView, partition: &PartitionView, min_isr: Option<usize>) -> Self {
        let id = |id: &BrokerId| id.0;
        let isr: Vec<u32> = partition.isr.iter().map(id).collect();
        let leader = partition.leader.as_ref().map(id);
        let mut replicas: Vec<u32> = partition.replicas.iter().map(id).collect();
        let listed = |ids: &[BrokerId]| -> Vec<u32> {
            let listed = replicas.iter().filter(|one| ids.iter().any(|other| id(other) == **one));
            listed.copied().collect()
        };
        let awaited = ElectableReplicas {
            isr: leader.map_or_else(|| listed(&partition.isr), |_| Vec::new()),
            elr: listed(&partition.elr),
            last_known_elr: listed(&partition.last_known_elr),
        };
        replicas.sort_by_key(|id| {
            let lists = [&awaited.elr, &awaited.last_known_elr];
            (
                !isr.contains(id),
                Some(*id) != leader,
                lists.map(|list| !list.contains(id)),
            )
        });
        Self {
            in_sync: leader.map_or(0, |_| replicas.iter().filter(|id| isr.contains(id)).count()),
            replicas,
            min_isr: min_isr.unwrap_or_else(|| topic.min_insync_replicas()),
            is_unclean: allows_unclean(topic),
            is_flushed: setting(topic, FLUSH) == Some("1"),
            acks: Acks::All,
            awaited,
        }
    }

    /// Returns the same condition with this in-sync replica as its leader.
    pub(crate) fn led_by(&self, leader: u32) -> Self {
        let mut changed = self.clone();
        changed.replicas.sort_by_key(|id| *id != leader);
        changed
    }

    /// Returns the in-sync replicas, the leader first.
    pub(crate) fn live(&self) -> &[u32] {
        &self.replicas[..self.in_sync]
    }

    /// Returns the replicas that faults hit: those in sync, or without a leader those that have all records.
    pub(crate) fn targets(&self) -> Vec<u32> {
        match self.in_sync {
            0 => self.awaited.complete(),
            _ => self.live().to_vec(),
        }
    }

    /// Returns the values that conditions of the same group share.
    pub(crate) fn shape(&self) -> Shape {
        let places = |ids: &[u32]| -> Vec<u32> {
            let listed = (0..).zip(&self.replicas).filter(|(_, id)| ids.contains(id));
            listed.map(|(place, _)| place).collect()
        };
        Shape {
            has_leader: self.in_sync > 0,
            spare: self.in_sync.saturating_sub(self.min_isr),
            replicas: self.replicas.len(),
            min_isr: self.min_isr,
            is_unclean: self.is_unclean,
            is_flushed: self.is_flushed,
            acks: std::cmp::Reverse(self.acks),
            in_sync: self.in_sync,
            awaited: ElectableReplicas {
                isr: places(&self.awaited.isr),
                elr: places(&self.awaited.elr),
                last_known_elr: places(&self.awaited.last_known_elr),
            },
        }
    }
}

/// Partitions in the same condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The condition, with the replicas of the first partition.
    pub condition: Condition,
    /// The names of the partitions, such as `t-0`.
    pub partitions: Vec<String>,
}

/// Returns the partitions in groups of the same condition, the weakest first. `min_isr` replaces the setting of all topics.
#[cfg(test)]
pub fn groups(topics: &[TopicView], min_isr: Option<usize>) -> Vec<Group> {
    grouped(rows(topics).map(|(topic, partition)| (name(topic, partition), Condition::of(topic, partition, min_isr))))
}

fn name(topic: &TopicView, partition: &PartitionView) -> String {
    format!("{}-{}", topic.name, partition.partition)
}

/// Returns the name and the condition of each partition, with the producers of `base` and the defaults of its brokers.
pub(crate) fn conditions<'t>(
    base: &'t Scenario,
    topics: &'t [TopicView],
    min_isr: Option<usize>,
) -> impl Iterator<Item = (String, Condition)> {
    let of_clients = base
        .clients
        .iter()
        .filter_map(|client| Some((client.topic(), base.acks_of(client)?)));
    let of_script = base.script.iter().filter_map(|event| match event {
        Event::Produce {
            client: None,
            topic,
            acks,
            ..
        } => Some((topic.as_str(), *acks)),
        _ => None,
    });
    let mut weakest: BTreeMap<&str, Acks> = BTreeMap::new();
    for (topic, acks) in of_clients.chain(of_script) {
        weakest
            .entry(topic)
            .and_modify(|known| *known = acks.max(*known))
            .or_insert(acks);
    }
    let brokers_flush = base.number::<u64>(FLUSH) == Some(1);
    rows(topics).map(move |(topic, partition)| {
        let mut condition = Condition::of(topic, partition, min_isr);
        condition.acks = weakest.get(topic.name.as_str()).copied().unwrap_or_default();
        condition.is_flushed |= brokers_flush && setting(topic, FLUSH).is_none();
        (name(topic, partition), condition)
    })
}

pub(crate) fn grouped(conditions: impl Iterator<Item = (String, Condition)>) -> Vec<Group> {
    let mut groups: BTreeMap<_, Group> = BTreeMap::new();
    for (name, condition) in conditions {
        let group = groups.entry(condition.shape()).or_insert_with(|| Group {
            condition,
            partitions: Vec::new(),
        });
        group.partitions.push(name);
    }
    groups.into_values().collect()
}
