//! Finds the reasons for a wait by comparing a cluster before and after it.

use std::collections::BTreeMap;

use models::metadata::{Cluster as Metadata, PartitionState};
use models::terms::Timer;
use models::terms::ids::Node;
use models::world::migration::MigrationView;
use sim_cluster::state::{controlled, quorum_leader, tree};
use sim_cluster::{Cluster, Entry, MemberTimeout, ProcessState};
use sim_core::words::prose_list;
use sim_core::{Action, Instant};
use sim_tools::ids::NodeId;
use sim_tools::tools::groups::GroupView;

/// Maximum number of partitions that a reason names.
const NAMES_MAX: usize = 2;
/// Maximum number of reasons in a line. The first ones are the causes of the others.
const REASONS_MAX: usize = 3;

/// Returns true if a partition has had a certain change.
type PartitionChange = fn(&PartitionState, &PartitionState) -> bool;

/// The changes of partitions. A partition counts only for the first one that it has had.
const PARTITION_CHANGES: [(&str, PartitionChange); 5] = [
    ("the reassignment of {} had completed", |old, new| {
        !(old.adding.is_empty() && old.removing.is_empty()) && new.adding.is_empty() && new.removing.is_empty()
    }),
    ("{} had no leader", |old, new| {
        old.leader.is_some() && new.leader.is_none()
    }),
    ("{} had a new leader", |old, new| old.leader != new.leader),
    ("the ISR of {} had shrunk", |old, new| new.isr.len() < old.isr.len()),
    ("the ISR of {} had grown", |old, new| new.isr.len() > old.isr.len()),
];

/// The parts of a cluster whose changes can be the reason for a wait.
pub(super) struct Observation {
    time: Instant,
    /// The length of the journal.
    entries: usize,
    processes: BTreeMap<NodeId, ProcessState>,
    controller: Option<NodeId>,
    /// Whether a new controller with ZooKeeper has yet to check the preferred leaders.
    is_balance_due: bool,
    metadata: Metadata,
    groups: Vec<GroupView>,
}

impl Observation {
    pub(super) fn of(cluster: &Cluster<'_>) -> Self {
        let (world, nodes) = (cluster.world(), cluster.scenario().nodes());
        let controller = tree(world).map_or_else(|| quorum_leader(world), |tree| tree.controller);
        let balance = |id| world.find(&Action::Fire(Node::Broker(id), Timer::FirstBalance));
        Self {
            time: cluster.now(),
            entries: cluster.entries().len(),
            processes: nodes.all().iter().map(|id| (*id, cluster.process_state(*id))).collect(),
            controller,
            is_balance_due: tree(world).and(controller).and_then(balance).is_some(),
            metadata: controlled(world).clone(),
            groups: cluster.all_groups(),
        }
    }

    /// Describes the changes since this observation, to follow the word "until".
    pub(super) fn reasons(&self, cluster: &Cluster<'_>) -> String {
        let now = Self::of(cluster);
        let has_migrated = MigrationView::of(cluster.world()).is_some_and(|view| view.has_left_zookeeper());
        let has_zookeeper = cluster.world().config().has_zookeeper() && !has_migrated;
        let mut reasons = self.node_changes(&now, has_zookeeper);
        reasons.extend(self.controller_change(&now, has_zookeeper));
        reasons.extend(self.partition_changes(&now, cluster));
        let (removals, others): (Vec<_>, Vec<_>) = (now.groups.iter())
            .filter_map(|group| self.group_change(group, cluster))
            .partition(|(is_removal, _)| *is_removal);
        // The timeout of a member is longer than those of brokers, so it must not be left out.
        reasons.truncate(REASONS_MAX.saturating_sub(removals.len()));
        reasons.extend(removals.into_iter().chain(others).map(|(_, reason)| reason));
        reasons.truncate(REASONS_MAX);
        match self.new_lines(cluster).last() {
            _ if !reasons.is_empty() => prose_list(&reasons, "and"),
            Some(line) => format!("this event: {line}"),
            None => "the logs and the metadata of all nodes had stopped changing".to_owned(),
        }
    }

    /// Returns the lines that the journal has got since this observation.
    fn new_lines<'c>(&self, cluster: &'c Cluster<'_>) -> impl Iterator<Item = &'c str> {
        cluster.entries()[self.entries..]
            .iter()
            .filter_map(|entry| match entry {
                Entry::Line { text, .. } => Some(text.as_str()),
                Entry::Label { .. } => None,
            })
    }

    /// Describes the nodes that have stopped, lost their sessions, or registered.
    fn node_changes(&self, now: &Self, has_zookeeper: bool) -> Vec<String> {
        let change = |id: NodeId| {
            let epoch = |metadata: &Metadata| metadata.broker(id).filter(|one| !one.is_fenced()).map(|one| one.epoch);
            let (before, after) = (self.processes.get(&id).copied(), now.processes[&id]);
            match (epoch(&self.metadata), epoch(&now.metadata)) {
                _ if before == Some(ProcessState::Ending) && after == ProcessState::Down => Some("{} had shut down"),
                _ if before != Some(ProcessState::Down) && after == ProcessState::Down => Some("{} had exited"),
                (Some(_), None) if has_zookeeper => Some("the ZooKeeper session of {} had expired"),
                (Some(_), None) => Some("the controller had fenced {}"),
                (old, new @ Some(_)) if old != new => Some("{} had joined the cluster"),
                _ => None,
            }
        };
        let changes = now
            .processes
            .keys()
            .filter_map(|id| Some((change(*id)?, id.to_string())));
        let describe = |(sentence, ids): (&str, Vec<String>)| {
            let nodes = if ids.len() == 1 { "node" } else { "nodes" };
            sentence.replace("{}", &format!("{nodes} {}", ids.join(",")))
        };
        grouped(changes).into_iter().map(describe).collect()
    }

    fn controller_change(&self, now: &Self, has_zookeeper: bool) -> Option<String> {
        let is_new = now.controller != self.controller;
        let has_balanced = has_zookeeper && (is_new || self.is_balance_due) && !now.is_balance_due;
        match now.controller {
            Some(id) if has_balanced => Some(format!("the new controller {id} had checked the preferred leaders")),
            Some(id) => is_new.then(|| format!("node {id} was the active controller")),
            None => is_new.then(|| "no controller was active".to_owned()),
        }
    }

    fn partition_changes(&self, now: &Self, cluster: &Cluster<'_>) -> Vec<String> {
        let config = cluster.world().config();
        let changes = now.metadata.partitions().filter_map(|(partition, new)| {
            let old = self.metadata.partition(partition)?;
            let kind = PARTITION_CHANGES.iter().position(|(_, has)| has(old, new))?;
            Some((kind, config.partition_name(partition)))
        });
        // The many partitions of internal topics count only if no other one has changed.
        let (internal, own): (Vec<_>, Vec<_>) = changes.partition(|(_, name)| name.starts_with("__"));
        let changes = if own.is_empty() { internal } else { own }.into_iter();
        let describe = |(kind, names): (usize, Vec<String>)| {
            let names = match names.len() {
                0..=NAMES_MAX => names.join(","),
                count => format!("{count} partitions"),
            };
            PARTITION_CHANGES[kind].0.replace("{}", &names)
        };
        grouped(changes).into_iter().map(describe).collect()
    }

    /// Describes the most important change of a group. Also returns whether a timeout has removed a member.
    fn group_change(&self, now: &GroupView, cluster: &Cluster<'_>) -> Option<(bool, String)> {
        let (name, old) = (&now.name, self.groups.iter().find(|old| old.name == now.name));
        let members = old.iter().flat_map(|old| &old.members);
        let gone: Vec<_> = members
            .filter(|old| now.members.iter().all(|one| one.id != old.id))
            .collect();
        let has_stalled = gone.iter().any(|member| {
            let line = format!("consumer {}: leaves, because it has not polled", member.client);
            self.new_lines(cluster).any(|text| text.starts_with(&line))
        });
        let timeout = cluster.last_group_timeout(name);
        let timeout = timeout.filter(|(at, _)| *at > self.time && !gone.is_empty());
        let removed = match gone.len() {
            1 => "the member".to_owned(),
            count => format!("{count} members"),
        };
        let offsets = |group: &GroupView| -> Vec<_> { group.partitions.values().map(|one| one.committed).collect() };
        let change = match (timeout.map(|(_, timeout)| timeout), old) {
            _ if has_stalled => format!("had lost {removed} that exceeded max.poll.interval.ms"),
            (Some(MemberTimeout::Session), _) => format!("had removed {removed} whose session expired"),
            (Some(MemberTimeout::Rebalance), _) => format!("had removed {removed} that missed the rebalance timeout"),
            (None, None) if now.members.is_empty() => "had a coordinator".to_owned(),
            (None, Some(old)) if old.coordinator != now.coordinator => "had a new coordinator".to_owned(),
            (None, Some(old)) if (old.epoch, old.state, &old.members) == (now.epoch, now.state, &now.members) => {
                (offsets(old) != offsets(now)).then(|| "had committed its offsets".to_owned())?
            }
            (None, _)
                if now.partitions.values().any(|one| one.committed.is_some())
                    && old.is_none_or(|old| offsets(old) != offsets(now)) =>
            {
                "had rebalanced and committed its offsets".to_owned()
            }
            (None, _) => "had rebalanced".to_owned(),
        };
        Some((has_stalled || timeout.is_some(), format!("group {name} {change}")))
    }
}

/// Collects the names that have the same key.
fn grouped<K: Ord>(named: impl Iterator<Item = (K, String)>) -> BTreeMap<K, Vec<String>> {
    let mut groups: BTreeMap<K, Vec<String>> = BTreeMap::new();
    named.for_each(|(key, name)| groups.entry(key).or_default().push(name));
    groups
}
