//! Collects the worst effect of each failure, for each group of partitions in the same condition.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use sim_formats::build::Refusal;

use super::Cluster;
use super::effects::{Effect, Loss, Simulator, Writes};
use super::failures::{Domains, Failure};
use crate::audit::{Condition, FailureDomain, Limits, Question, answers};

/// The effects of all failures on partitions in the same condition.
pub struct Table {
    /// It has the replicas of the first partition.
    pub condition: Condition,
    pub partitions: Vec<String>,
    pub rows: Vec<Row>,
}

pub struct Row {
    pub failure: Failure,
    /// The worst answers of all its partitions.
    pub effect: Effect,
    /// The partitions with that effect, unless all have it.
    pub partitions: Vec<String>,
    /// The brokers or racks with that effect and the worst effect of the others, unless all have it.
    pub culprits: Option<(Vec<FailureDomain>, Effect)>,
    /// The worst effect on each partition, by its place in the table.
    pub(super) by_partition: BTreeMap<usize, Effect>,
}

/// Why a row calls for advice, the most urgent first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Concern {
    LossByOneFailure,
    /// A cut link or a lagging follower is an everyday event, unlike a second failure.
    LossAfterCut,
    NoWrites,
    LossByTwoFailures,
    LossInRestart,
    LossInBlackout,
}

impl Row {
    /// Whether it loses records by a failure that other settings survive.
    pub(super) fn is_loss(&self) -> bool {
        !matches!(self.concern(), None | Some(Concern::NoWrites | Concern::LossInBlackout))
    }

    /// Whether it loses records although only one broker or one rack goes down, and no single follower has to lag. Such a row
    /// makes the verdict `LOST`.
    pub(super) fn is_decisive(&self) -> bool {
        let is_single = matches!(
            self.failure,
            Failure::Broker | Failure::Rack | Failure::LinkThenRack | Failure::Restart
        );
        is_single && self.is_loss()
    }

    pub(super) fn concern(&self) -> Option<Concern> {
        let records = self.effect.records;
        match self.failure {
            Failure::Broker | Failure::Rack if records.are_at_risk() || records.lost_by.is_some() => {
                Some(Concern::LossByOneFailure)
            }
            Failure::Broker | Failure::Rack if self.effect.writes == Writes::Stop || records.lack_quorum => {
                Some(Concern::NoWrites)
            }
            Failure::LagThenLeader | Failure::LinkThenRack if records.are_at_risk() => Some(Concern::LossAfterCut),
            Failure::TwoBrokers if records.are_at_risk() => Some(Concern::LossByTwoFailures),
            Failure::Restart | Failure::HastyRestart if records.are_at_risk() => Some(Concern::LossInRestart),
            Failure::Blackout if records.lost_by.is_some() => Some(Concern::LossInBlackout),
            _ => None,
        }
    }
}

/// The worst effects of one failure so far.
#[derive(Default)]
struct Tally {
    by_partition: BTreeMap<usize, Effect>,
    by_domain: BTreeMap<FailureDomain, Effect>,
}

impl Tally {
    fn add(&mut self, partition: usize, domain: Option<FailureDomain>, effect: &Effect) {
        self.by_partition.entry(partition).or_default().add(effect);
        if let Some(domain) = domain {
            self.by_domain.entry(domain).or_default().add(effect);
        }
    }

    fn into_row(self, failure: Failure, names: &[String]) -> Row {
        let effect = worst(self.by_partition.values());
        let most = self.by_partition.values().map(Effect::severity).max();
        let affected = self.by_partition.iter().filter(|(_, own)| Some(own.severity()) == most);
        let mut partitions: Vec<String> = affected.map(|(index, _)| names[*index].clone()).collect();
        if partitions.len() == names.len() || effect.severity() == Effect::default().severity() {
            partitions.clear();
        }
        let (culprits, others): (BTreeMap<_, _>, BTreeMap<_, _>) = self
            .by_domain
            .into_iter()
            .partition(|(_, own)| own.severity() == effect.severity());
        let culprits = (!culprits.is_empty() && !others.is_empty())
            .then(|| (culprits.into_keys().collect(), worst(others.values())));
        Row {
            failure,
            effect,
            partitions,
            culprits,
            by_partition: self.by_partition,
        }
    }
}

pub(super) fn worst<'e>(effects: impl Iterator<Item = &'e Effect>) -> Effect {
    let mut worst = Effect::default();
    effects.for_each(|effect| worst.add(effect));
    worst
}

pub(super) fn tables(
    cluster: &Cluster,
    simulator: &mut Simulator<'_>,
    is_wanted: &dyn Fn(Failure) -> bool,
) -> Result<Vec<Table>, Refusal> {
    let domains = Domains::of(cluster);
    let mut groups: BTreeMap<_, (Table, BTreeMap<Failure, Tally>)> = BTreeMap::new();
    for (name, condition) in cluster.conditions().filter(|(_, condition)| condition.in_sync > 0) {
        let (table, tallies) = groups.entry(condition.shape()).or_insert_with(|| {
            (
                Table {
                    condition: condition.clone(),
                    partitions: Vec::new(),
                    rows: Vec::new(),
                },
                BTreeMap::new(),
            )
        });
        let index = table.partitions.len();
        for hit in domains
            .hits(&condition)
            .into_iter()
            .filter(|hit| is_wanted(hit.failure))
        {
            let effect = simulator.effect(&name, &condition, &hit)?;
            if hit.failure == Failure::Broker && effect.records.lack_quorum {
                // The trial of a restart has no voters, but it takes this combined node down, too.
                let outage = Effect {
                    writes: effect.writes,
                    writes_after_crash: effect.writes_after_crash,
                    ..Effect::default()
                };
                for restart in [Failure::Restart, Failure::HastyRestart] {
                    tallies.entry(restart).or_default().add(index, None, &outage);
                }
            }
            tallies.entry(hit.failure).or_default().add(index, hit.domain, &effect);
        }
        // Beside the replicas that are out of sync, a row names the brokers that matter.
        let is_writable = simulator.trial(&name, &condition).accepts_writes(condition.in_sync);
        if let Some(id) = condition.replicas.get(condition.in_sync)
            && is_writable
        {
            tallies.entry(Failure::Broker).and_modify(|tally| {
                tally.by_domain.entry(FailureDomain::Broker(*id)).or_default();
            });
        }
        table.partitions.push(name);
    }
    let mut tables = Vec::new();
    for (mut table, tallies) in groups.into_values() {
        table.rows = tallies
            .into_iter()
            .map(|(failure, tally)| tally.into_row(failure, &table.partitions))
            .collect();
        tables.push(table);
    }
    tables.sort_by_key(|table| {
        table
            .rows
            .iter()
            .filter_map(Row::concern)
            .min()
            .unwrap_or(Concern::LossInBlackout)
    });
    Ok(tables)
}

impl Cluster {
    /// Returns the cluster with only these partitions.
    pub(super) fn only(&self, partitions: &[String]) -> Self {
        let wanted: BTreeSet<&String> = partitions.iter().collect();
        let mut part = self.clone();
        for topic in &mut part.topics {
            topic
                .partitions
                .retain(|row| wanted.contains(&format!("{}-{}", topic.name, row.partition)));
        }
        part
    }
}

/// Returns the audit's ways to lose a record of one partition in each condition, with the number of their faults, the fewest first.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn losses(cluster: &Cluster, limits: &Limits) -> Result<Vec<(usize, String, Arc<Loss>)>, Refusal> {
    let mut losses = Vec::new();
    let mut simulator = Simulator::new(&cluster.base)?;
    for group in cluster.groups() {
        let name = &group.partitions[0];
        for answer in answers(&cluster.base, (name, &group.condition), limits, &[Question::Loss])? {
            let Some(weakness) = answer.weakness() else { continue };
            let rounds = weakness.faults.iter().map(|fault| vec![*fault]).collect();
            let loss = Loss {
                rounds,
                returning: weakness.returning.clone(),
                ..Loss::default()
            };
            losses.push((weakness.faults.len(), name.clone(), Arc::new(loss)));
        }
        for table in tables(&cluster.only(&group.partitions[..1]), &mut simulator, &|failure| {
            failure.faults().is_some()
        })? {
            losses.extend(
                table
                    .rows
                    .into_iter()
                    .filter_map(|row| Some((row.failure.faults()?, name.clone(), row.effect.loss?))),
            );
        }
    }
    losses.sort_by_key(|(faults, ..)| *faults);
    Ok(losses)
}
