//! Finds the partitions that a reassignment puts at risk: while it runs, if it is cancelled, and afterwards.

use std::collections::{BTreeMap, BTreeSet};

use checker::properties::Harm;
use models::config::TimeModel;
use models::metadata::Assignment;
use models::rules::{ReassignmentCompletion, release_named};
use models::terms::ids::Brokers;
use scenarios::diagnosis::answer::Outcome;
use scenarios::diagnosis::judge::Judge;
use scenarios::diagnosis::survey::{RaceLength, Survey};
use sim_formats::build::{Refusal, build};
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Acks, Client, Control, Faults};
use sim_formats::trace::TraceFile;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_tools::ids::{NodeId, PartitionIndex};
use sim_tools::tools::reassign::Row as Target;

use super::Cluster;
use super::bugs::{self, searchable};
use super::cluster::reassign;
use super::effects::{Effect, Simulator, Writes};
use super::failures::{Domains, Failure};
use crate::audit::Condition;

/// Maximum replicas of a target. The time to try its failures grows faster than their number.
const TARGET_MAX: usize = 12;

type Effects = BTreeMap<Failure, Effect>;

/// Partitions in the same condition that move in the same way.
pub struct Move {
    pub partitions: Vec<String>,
    /// The state and the target of the first one.
    pub condition: Condition,
    pub target: Vec<u32>,
    /// The loss with the fewest faults that a search has found.
    pub loss: Option<Outcome>,
    /// False if the user has interrupted the audit before.
    pub is_searched: bool,
}

/// What a reassignment does.
pub struct Reassignment {
    pub moves: Vec<Move>,
    /// The partitions whose move cannot complete now, and the reasons.
    pub blocked: Vec<String>,
    pub obstacles: BTreeSet<String>,
    /// Those that accept writes with `acks=all` before, but not afterwards.
    pub unwritable: Vec<String>,
    /// The others that refuse them while their new replicas copy the log.
    pub waiting: Vec<String>,
    /// Whether the release can cancel a reassignment (KIP-455).
    pub can_cancel: bool,
    /// The new brokers that the input does not show, and those whose rack it does not show.
    pub unknown_brokers: Vec<u32>,
    pub unplaced_brokers: Vec<u32>,
    /// For each failure, the partitions that it newly puts at risk of a loss, and those whose writes it newly stops.
    pub losing: BTreeMap<Failure, Vec<String>>,
    pub stopping: BTreeMap<Failure, Vec<String>>,
    /// The cluster afterwards.
    pub after: Cluster,
}

impl Reassignment {
    /// Returns the run of the loss with the fewest crashes, and a name for it.
    pub fn trace(&self) -> Option<(String, TraceFile)> {
        let losses = self
            .moves
            .iter()
            .filter_map(|one| Some((&one.partitions[0], one.loss.as_ref()?)));
        let (partition, loss) = losses.min_by_key(|(_, loss)| loss.faults.kill)?;
        Some((format!("{partition}-reassignment"), bugs::trace(loss)?))
    }

    /// Returns the losses while the reassignment runs.
    pub fn losses(&self) -> impl Iterator<Item = &Outcome> {
        self.moves.iter().filter_map(|one| one.loss.as_ref())
    }

    /// Whether its own verdict names a loss during a move, or a new one by a single broker or rack.
    pub fn names_loss(&self) -> bool {
        self.losses().next().is_some() || self.losing.keys().any(|failure| failure.faults() == Some(1))
    }

    /// Whether a move cannot complete, or stops the writes of its partition for good.
    pub fn is_unworkable(&self) -> bool {
        !self.blocked.is_empty() || !self.unwritable.is_empty()
    }

    /// Compares the cluster before and after. [`Move::search`] then finds the losses on the way.
    ///
    /// # Errors
    /// If Kafka would refuse a target, or if the cluster cannot be simulated.
    pub fn of(cluster: &Cluster, given: &[Target]) -> Result<Self, Refusal> {
        let (after, targets) = applied(cluster, given)?;

        let down = brokers_down(cluster);
        let rule = match cluster.base.control {
            Control::ZooKeeper { .. } => ReassignmentCompletion::AllTargets,
            _ => cluster.base.rules_in_force()?.features.reassignment_completion,
        };
        let mut simulator = Simulator::new(&cluster.base)?;
        let (old_domains, new_domains) = (Domains::of(cluster), Domains::of(&after));
        let mut moves: BTreeMap<_, Move> = BTreeMap::new();
        let mut blocked = Vec::new();
        let mut obstacles = BTreeSet::new();
        let (mut unwritable, mut waiting) = (Vec::new(), Vec::new());
        let mut losing: BTreeMap<Failure, Vec<String>> = BTreeMap::new();
        let mut stopping = losing.clone();
        for ((name, old), (_, new)) in cluster.conditions().zip(after.conditions()) {
            let Some(target) = targets.get(&name) else { continue };
            if let Some(obstacle) = obstacle(&old, &new, &down, rule) {
                obstacles.insert(obstacle);
                blocked.push(name);
                continue;
            }
            let is_writable =
                |condition: &Condition| simulator.trial(&name, condition).accepts_writes(condition.in_sync);
            if is_writable(&old) && !is_writable(&new) {
                unwritable.push(name.clone());
            } else if !is_writable(&during(&old, target)) {
                waiting.push(name.clone());
            }
            let before = effects(&mut simulator, &old_domains, &name, &old)?;
            let now = effects(&mut simulator, &new_domains, &name, &new)?;
            if let Some(failure) = first_worse(&before, &now, |effect| effect.records.are_only_there) {
                losing.entry(failure).or_default().push(name.clone());
            }
            if let Some(failure) = first_worse(&before, &now, |effect| effect.writes == Writes::Stop)
                && unwritable.last() != Some(&name)
            {
                stopping.entry(failure).or_default().push(name.clone());
            }
            let place_of = |id| old.replicas.iter().position(|other| other == id);
            let places = Vec::from_iter(target.iter().map(place_of));
            let alike = moves.entry((old.shape(), places)).or_insert_with(|| Move {
                partitions: Vec::new(),
                condition: old,
                target: target.clone(),
                loss: None,
                is_searched: false,
            });
            alike.partitions.push(name);
        }
        // A blocked move leaves its partition as it is.
        let mut completing = given.to_vec();
        completing.retain(|(name, _)| !blocked.contains(&name.to_string()));
        let (after, _) = applied(cluster, &completing)?;
        let lacks_rack = |id: &u32| !cluster.racks.is_empty() && !cluster.racks.contains_key(id);
        Ok(Self {
            moves: moves.into_values().collect(),
            unknown_brokers: after.brokers().difference(&cluster.brokers()).copied().collect(),
            unplaced_brokers: after.brokers().into_iter().filter(lacks_rack).collect(),
            can_cancel: release_named(&cluster.base.preset).is_none_or(|(_, version)| version >= (2, 4)),
            blocked,
            obstacles,
            unwritable,
            waiting,
            losing,
            stopping,
            after,
        })
    }
}

/// Returns the condition while the new replicas copy the log. They count as replicas, so they can raise the effective minimum.
fn during(old: &Condition, target: &[u32]) -> Condition {
    let mut moving = old.clone();
    moving
        .replicas
        .extend(target.iter().filter(|id| !old.replicas.contains(id)));
    moving
}

/// Says why a move cannot complete.
fn obstacle(old: &Condition, new: &Condition, down: &BTreeSet<u32>, rule: ReassignmentCompletion) -> Option<String> {
    if old.in_sync == 0 {
        return Some("it has no leader".to_owned());
    }
    if let Some(id) = new
        .replicas
        .iter()
        .find(|id| down.contains(id) && !old.replicas.contains(id))
    {
        return Some(format!(
            "it adds broker {id}, which is in no ISR and so seems to be down"
        ));
    }
    let nodes = |ids: &[u32]| -> Brokers { ids.iter().copied().map(NodeId).collect() };
    let settled = Assignment::settled(nodes(&old.replicas));
    let moving = settled.towards(&nodes(&new.replicas));
    let awaited = new.replicas.get(new.in_sync)?;
    let waits = moving.is_moving() && moving.completed(rule, &nodes(new.live())).is_none();
    waits.then(|| format!("this release waits until broker {awaited} is in sync again"))
}

/// Returns the brokers that have replicas, and none in sync.
fn brokers_down(cluster: &Cluster) -> BTreeSet<u32> {
    let in_sync: BTreeSet<u32> = cluster
        .conditions()
        .flat_map(|(_, condition)| condition.live().to_vec())
        .collect();
    cluster
        .conditions()
        .flat_map(|(_, condition)| condition.replicas)
        .filter(|id| !in_sync.contains(id))
        .collect()
}

/// Returns the failure with the fewest faults whose effect has become bad.
fn first_worse(before: &Effects, now: &Effects, is_bad: fn(&Effect) -> bool) -> Option<Failure> {
    let worse = now
        .iter()
        .filter(|(failure, effect)| is_bad(effect) && before.get(failure).is_some_and(|old| !is_bad(old)));
    worse
        .map(|(failure, _)| *failure)
        .min_by_key(|failure| failure.faults())
}

/// Returns the cluster after the reassignment, and the targets that change something.
fn applied(cluster: &Cluster, targets: &[Target]) -> Result<(Cluster, BTreeMap<String, Vec<u32>>), Refusal> {
    let mut after = cluster.clone();
    let mut rows = BTreeMap::new();
    for topic in &mut after.topics {
        rows.extend(
            topic
                .partitions
                .iter_mut()
                .map(|row| (format!("{}-{}", topic.name, row.partition), Some(row))),
        );
    }
    let mut changed = BTreeMap::new();
    for (name, replicas) in targets {
        let refusal = |problem: &str| Box::new(Diagnostic::error(Kind::Layout, format!("{name} {problem}")));
        let row = rows
            .get_mut(&name.to_string())
            .ok_or_else(|| refusal("is in the reassignment, but not in the cluster"))?;
        let row = row.take().ok_or_else(|| refusal("is in the reassignment twice"))?;
        if replicas.is_empty() || BTreeSet::from_iter(replicas).len() < replicas.len() {
            return Err(refusal(
                "has the same broker twice in the reassignment, or none, which Kafka refuses",
            ));
        }
        if row.replicas != *replicas {
            if replicas.len() > TARGET_MAX {
                let count = replicas.len();
                return Err(refusal(&format!(
                    "would have {count} replicas, and the audit tries at most {TARGET_MAX}"
                )));
            }
            changed.insert(name.to_string(), replicas.iter().map(|id| id.0).collect());
            reassign(row, replicas.clone());
        }
    }
    after.is_scenario = false;
    Ok((after, changed))
}

fn effects(
    simulator: &mut Simulator<'_>,
    domains: &Domains<'_>,
    name: &str,
    condition: &Condition,
) -> Result<Effects, Refusal> {
    let mut effects = Effects::new();
    for hit in domains
        .hits(condition)
        .iter()
        .filter(|hit| hit.failure.faults().is_some())
    {
        effects
            .entry(hit.failure)
            .or_default()
            .add(&simulator.effect(name, condition, hit)?);
    }
    Ok(effects)
}

impl Move {
    /// Searches the move and its cancellation, first without a fault and then with one crash, for the loss of a write.
    ///
    /// # Errors
    /// If the cluster cannot be simulated.
    pub fn search(&self, cluster: &Cluster) -> Result<Option<Outcome>, Refusal> {
        let trial = Simulator::new(&cluster.base)?.trial(&self.partitions[0], &self.condition);
        let (topic, number) = trial.name();
        let target: Vec<NodeId> = self.target.iter().copied().map(NodeId).collect();
        let admin = vec![
            AdminCommand::Reassign {
                topic: topic.to_owned(),
                to: BTreeMap::from([(PartitionIndex(number), target.clone())]),
            },
            AdminCommand::CancelReassignment {
                topic: topic.to_owned(),
                partition: None,
            },
        ];
        let mut scenario = searchable(
            &trial,
            Faults {
                admin,
                ..Faults::default()
            },
        );
        // With acks=0, each write is lost that acks=1 would lose.
        if let [Client::Producer { acks, .. }] = &mut scenario.clients[..]
            && self.condition.acks != Acks::All
        {
            *acks = Acks::One;
        }
        scenario.brokers = Vec::from_iter(BTreeSet::from_iter([scenario.brokers, target].concat()));
        if let Control::Kraft { controllers } = &mut scenario.control {
            *controllers = (101..)
                .map(NodeId)
                .filter(|id| !scenario.brokers.contains(id))
                .take(1)
                .collect();
        }
        build(&scenario, Some(TimeModel::Free))?;
        Ok((0..=1).find_map(|crashes| {
            scenario.faults.kill = crashes;
            let mut survey = Survey::new(Judge::of(&scenario), 0).counting_delays(true);
            survey.search_with_few_delays(|harm| harm == Harm::Lost);
            survey.search_for_narrow_loss(RaceLength::THOROUGH);
            survey.loss().cloned()
        }))
    }
}
