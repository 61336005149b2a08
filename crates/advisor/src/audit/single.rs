//! Decides which single broker or rack may fail.

use std::collections::{BTreeMap, BTreeSet};

use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::view::TopicView;

use super::condition::{Condition, Shape};
use super::faults::{Fault, FaultKind, restart_orders};
use super::release::Release;
use super::trial::{FaultSpacing, Plan, Trial};

/// A broker or a rack.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FailureDomain {
    /// The broker with this id.
    Broker(u32),
    /// The rack with this name.
    Rack(String),
}

/// A problem of a partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Impact {
    /// It refuses writes with `acks=all`.
    Writes,
    /// It has no leader.
    Leader,
    /// It loses an acknowledged record, even if all brokers return.
    Loss,
}

impl Impact {
    /// Returns the name for JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Writes => "writes",
            Self::Leader => "leader",
            Self::Loss => "loss",
        }
    }
}

/// The partitions that have a problem after the failure of one broker or rack.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Failure {
    /// The broker or rack.
    pub unit: FailureDomain,
    /// How it fails.
    pub kind: FaultKind,
    /// The new problem.
    pub harm: Impact,
    /// Indexes into [`SingleFailures::names`], in the order of the table.
    pub partitions: Vec<usize>,
}

/// The consequences of each single failure: a planned stop, a crash, and a loss of power.
#[derive(Clone, Debug)]
pub struct SingleFailures {
    /// The names of all partitions.
    pub names: Vec<String>,
    /// All brokers that have replicas.
    pub brokers: BTreeSet<u32>,
    /// The brokers with an in-sync replica. The others count as down.
    pub serving: BTreeSet<u32>,
    /// All known racks of the serving brokers.
    pub racks: BTreeSet<String>,
    /// The partitions that have a problem already, as indexes into `names`. They have a leader, or else the problem
    /// [`Impact::Leader`].
    pub already: BTreeMap<Impact, Vec<usize>>,
    /// All failures that cause a problem.
    pub failures: Vec<Failure>,
    /// The longest time for which a failed follower stalled writes with `acks=all`, in microseconds.
    pub stalled_us: u64,
}

/// How a single broker or rack can fail. The loss of a disk is a question of its own.
const KINDS: [FaultKind; 3] = [FaultKind::Stop, FaultKind::Kill, FaultKind::Power];

/// Returns the consequences of each single failure.
///
/// Partitions in the same condition are tried once. `racks` has the racks of brokers, as far as they are known. `min_isr` replaces
/// the setting of all topics.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn single_failures(
    base: &Scenario,
    topics: &[TopicView],
    min_isr: Option<usize>,
    racks: &BTreeMap<u32, String>,
) -> Result<SingleFailures, Refusal> {
    let mut tries = FailureSimulator {
        base,
        release: Release::of(base)?,
        known: BTreeMap::new(),
        stalled_us: 0,
    };
    let mut found = SingleFailures {
        names: Vec::new(),
        brokers: BTreeSet::new(),
        serving: BTreeSet::new(),
        racks: BTreeSet::new(),
        already: BTreeMap::new(),
        failures: Vec::new(),
        stalled_us: 0,
    };
    let mut failures: BTreeMap<(FailureDomain, FaultKind, Impact), Vec<usize>> = BTreeMap::new();
    for topic in topics {
        for partition in &topic.partitions {
            let condition = Condition::of(topic, partition, min_isr);
            let at = found.names.len();
            found.names.push(format!("{}-{}", topic.name, partition.partition));
            found.brokers.extend(&condition.replicas);
            found.serving.extend(condition.live());
            if let Some(harm) = existing_impact(&condition, tries.release) {
                found.already.entry(harm).or_default().push(at);
            }
            for (unit, failed) in units(&condition, racks) {
                for kind in KINDS {
                    for harm in tries.impacts(&condition, &failed, kind)? {
                        failures.entry((unit.clone(), kind, harm)).or_default().push(at);
                    }
                }
            }
        }
    }
    found.stalled_us = tries.stalled_us;
    let known = found.serving.iter().filter_map(|id| racks.get(id));
    found.racks = known.cloned().collect();
    let failures = failures.into_iter();
    found.failures = failures
        .map(|((unit, kind, harm), partitions)| Failure {
            unit,
            kind,
            harm,
            partitions,
        })
        .collect();
    Ok(found)
}

fn existing_impact(condition: &Condition, release: Release) -> Option<Impact> {
    let required = release.required(condition.min_isr, condition.replicas.len());
    match condition.in_sync {
        0 => Some(Impact::Leader),
        in_sync if in_sync < required => Some(Impact::Writes),
        _ => None,
    }
}

/// Returns each broker and rack with in-sync replicas of the partition, and the places of these replicas.
fn units(condition: &Condition, racks: &BTreeMap<u32, String>) -> BTreeMap<FailureDomain, Vec<usize>> {
    let mut units: BTreeMap<FailureDomain, Vec<usize>> = BTreeMap::new();
    for (place, id) in condition.live().iter().enumerate() {
        units.entry(FailureDomain::Broker(*id)).or_default().push(place);
        if let Some(rack) = racks.get(id) {
            units.entry(FailureDomain::Rack(rack.clone())).or_default().push(place);
        }
    }
    units
}

/// The values that decide the consequences of a failure. After the shape come the failure of the leader, the number of
/// followers that fail, and the kind of the fault.
type Case = (Shape, bool, usize, FaultKind);

/// Simulates each failure once.
struct FailureSimulator<'t> {
    base: &'t Scenario,
    release: Release,
    known: BTreeMap<Case, Vec<Impact>>,
    /// The longest stall of all trials so far.
    stalled_us: u64,
}

impl FailureSimulator<'_> {
    /// Returns the new problems after the failure of the in-sync replicas at these places. The first place is that of the leader.
    fn impacts(&mut self, condition: &Condition, failed: &[usize], kind: FaultKind) -> Result<Vec<Impact>, Refusal> {
        let leads = failed.first() == Some(&0);
        let followers = failed.len() - usize::from(leads);
        let case = (condition.shape(), leads, followers, kind);
        if let Some(harms) = self.known.get(&case) {
            return Ok(harms.clone());
        }
        let harms = self.simulate(condition, failed, kind)?;
        self.known.insert(case, harms.clone());
        Ok(harms)
    }

    fn simulate(&mut self, condition: &Condition, failed: &[usize], kind: FaultKind) -> Result<Vec<Impact>, Refusal> {
        let trial = Trial {
            base: self.base,
            release: self.release,
            condition,
            partition: "t-0",
        };
        let before = existing_impact(condition, self.release);
        let brokers = failed.iter().map(|place| condition.replicas[*place]);
        let faults: Vec<Fault> = brokers.map(|broker| Fault { kind, broker }).collect();
        let returning: Vec<u32> = trial
            .down()
            .iter()
            .copied()
            .chain(faults.iter().map(|fault| fault.broker))
            .collect();
        let pace = match kind.is_planned() {
            true => FaultSpacing::Settled,
            false => FaultSpacing::Together,
        };
        let mut harms = BTreeSet::new();
        for returning in restart_orders(&returning) {
            let plan = Plan {
                faults: faults.clone(),
                pace,
                returning,
            };
            let tried = trial.run(&plan)?;
            self.stalled_us = self.stalled_us.max(tried.stalled_us);
            let last = tried.stages.last();
            if last.is_some_and(|stage| !stage.has_leader) {
                harms.insert(Impact::Leader);
            } else if last.is_some_and(|stage| !stage.accepts_writes) && before != Some(Impact::Writes) {
                harms.insert(Impact::Writes);
            }
            if tried.is_record_lost {
                harms.insert(Impact::Loss);
            }
            // The order matters only if no in-sync replica is left.
            if failed.len() < condition.in_sync {
                break;
            }
        }
        Ok(harms.into_iter().collect())
    }
}
