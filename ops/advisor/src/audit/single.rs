//! Decides which single broker or rack may fail.

use std::collections::{BTreeMap, BTreeSet};

use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::view::TopicView;

use super::condition::{Condition, Shape, conditions};
use super::faults::{Fault, FaultKind, restart_orders};
use super::release::Release;
use super::site::{Site, SiteFault};
use super::trial::{FaultSpacing, Plan, Trial};
use super::voters::Voters;

/// A broker or a rack.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FailureDomain {
    /// The broker with this id.
    Broker(u32),
    /// The rack with this name.
    Rack(String),
}

impl FailureDomain {
    /// Returns the number of the broker, or the name of the rack.
    pub(crate) fn id(&self) -> String {
        match self {
            Self::Broker(id) => id.to_string(),
            Self::Rack(name) => name.clone(),
        }
    }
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
    /// All known racks of the serving brokers and of the running voters.
    pub racks: BTreeSet<String>,
    /// The partitions that have a problem already, as indexes into `names`. They have a leader, or else the problem
    /// [`Impact::Leader`].
    pub already: BTreeMap<Impact, Vec<usize>>,
    /// All failures that cause a problem.
    pub failures: Vec<Failure>,
    /// The longest time for which a failed follower stalled writes with `acks=all`, in microseconds.
    pub stalled_us: u64,
    /// The consequences for the control plane.
    pub control: ControlPlane,
}

/// The voters of a cluster, and the failures that depend on them.
#[derive(Clone, Debug, Default)]
pub struct ControlPlane {
    /// `None` if the input does not show them. All trials then have a controller that never fails.
    pub voters: Option<Voters>,
    /// The ids of the running voters in each broker and rack that has any.
    pub hosts: BTreeMap<FailureDomain, Vec<u32>>,
    /// The partitions with a problem while a broker or rack is cut off from all other nodes.
    pub cuts: BTreeMap<(FailureDomain, Impact), Vec<usize>>,
    /// The serving brokers without a rack.
    pub unplaced_brokers: Vec<u32>,
}

impl ControlPlane {
    fn new(voters: Option<&Voters>) -> Self {
        let mut hosts: BTreeMap<FailureDomain, Vec<u32>> = BTreeMap::new();
        for voter in voters.into_iter().flat_map(Voters::running) {
            let broker = voter.is_broker.then_some(FailureDomain::Broker(voter.id));
            for unit in broker.into_iter().chain(voter.rack.clone().map(FailureDomain::Rack)) {
                hosts.entry(unit).or_default().push(voter.id);
            }
        }
        Self {
            voters: voters.cloned(),
            hosts,
            ..Self::default()
        }
    }

    /// Returns the brokers and racks without which the voters have no majority, each with the number of its voters.
    pub fn necessary(&self) -> impl Iterator<Item = (&FailureDomain, usize)> {
        let counts = self.hosts.iter().map(|(unit, own)| (unit, own.len()));
        counts.filter(|(_, count)| self.voters.as_ref().is_some_and(|voters| !voters.survives(*count)))
    }

    /// Returns the voters if the failure of this broker or rack needs a trial with all of them.
    fn voters_for(&self, unit: &FailureDomain) -> Option<&Voters> {
        self.voters.as_ref().filter(|voters| {
            let is_known_site = matches!(unit, FailureDomain::Rack(_)) && voters.unplaced().is_empty();
            self.hosts.contains_key(unit) || is_known_site || !voters.survives(0)
        })
    }
}

/// How a single broker or rack can fail. The loss of a disk is a question of its own.
const KINDS: [FaultKind; 3] = [FaultKind::Stop, FaultKind::Kill, FaultKind::Power];

/// Returns the consequences of each single failure.
///
/// Partitions in the same condition are tried once. `racks` has the racks of brokers, as far as they are known. `min_isr` replaces
/// the setting of all topics. `voters` is `None` if the input does not show them.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn single_failures(
    base: &Scenario,
    topics: &[TopicView],
    min_isr: Option<usize>,
    racks: &BTreeMap<u32, String>,
    voters: Option<&Voters>,
) -> Result<SingleFailures, Refusal> {
    let running = || voters.into_iter().flat_map(Voters::running);
    let mut racks = racks.clone();
    let combined = running().filter(|voter| voter.is_broker);
    racks.extend(combined.filter_map(|voter| Some((voter.id, voter.rack.clone()?))));
    let control = ControlPlane::new(voters);
    let mut tries = FailureSimulator {
        base,
        release: Release::of(base)?,
        control: &control,
        known: BTreeMap::new(),
        stalled_us: 0,
    };
    let (mut names, mut brokers, mut serving) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    let mut already: BTreeMap<Impact, Vec<usize>> = BTreeMap::new();
    let mut problems: BTreeMap<(FailureDomain, SiteFault, Impact), Vec<usize>> = BTreeMap::new();
    for (name, condition) in conditions(base, topics, min_isr) {
        let at = names.len();
        names.push(name);
        brokers.extend(&condition.replicas);
        serving.extend(condition.live());
        if let Some(harm) = existing_impact(&condition, tries.release) {
            already.entry(harm).or_default().push(at);
        }
        for problem in tries.problems(&condition, &racks)? {
            problems.entry(problem).or_default().push(at);
        }
    }
    let known = serving.iter().filter_map(|id| racks.get(id));
    let known = known.chain(running().filter_map(|voter| voter.rack.as_ref()));
    let mut found = SingleFailures {
        racks: known.cloned().collect(),
        stalled_us: tries.stalled_us,
        failures: Vec::new(),
        names,
        brokers,
        serving,
        already,
        control,
    };
    let unplaced = found.serving.iter().filter(|id| !racks.contains_key(id));
    found.control.unplaced_brokers = unplaced.copied().collect();
    for ((unit, fault, harm), partitions) in problems {
        match fault {
            SiteFault::Ends(kind) => found.failures.push(Failure {
                unit,
                kind,
                harm,
                partitions,
            }),
            SiteFault::CutOff => drop(found.control.cuts.insert((unit, harm), partitions)),
        }
    }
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

/// The values that decide the consequences of a failure.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Case {
    shape: Shape,
    hits_leader: bool,
    /// The number of in-sync replicas that fail.
    replicas: usize,
    fault: SiteFault,
    /// In a trial with all voters: the number of those that fail, and how many of them have one of these replicas.
    voters: Option<(usize, usize)>,
}

/// Simulates each failure once.
struct FailureSimulator<'t> {
    base: &'t Scenario,
    release: Release,
    control: &'t ControlPlane,
    known: BTreeMap<Case, Vec<Impact>>,
    /// The longest stall of all trials so far.
    stalled_us: u64,
}

impl FailureSimulator<'_> {
    /// Returns the new problems of a partition after each fault of each broker and rack.
    fn problems(
        &mut self,
        condition: &Condition,
        racks: &BTreeMap<u32, String>,
    ) -> Result<Vec<(FailureDomain, SiteFault, Impact)>, Refusal> {
        let control = self.control;
        let mut units = units(condition, racks);
        // A site with the majority also decides about partitions without a replica in it.
        for (unit, _) in control.necessary().filter(|_| condition.in_sync > 0) {
            units.entry(unit.clone()).or_default();
        }
        let mut problems = Vec::new();
        for (unit, failed) in units {
            let site = control.voters_for(&unit).map(|voters| Site {
                brokers: failed.iter().map(|place| condition.replicas[*place]).collect(),
                own_voters: control.hosts.get(&unit).cloned().unwrap_or_default(),
                voters: Some(voters),
                ..Site::default()
            });
            let cut = site.is_some().then_some(SiteFault::CutOff);
            for fault in KINDS.map(SiteFault::Ends).into_iter().chain(cut) {
                let harms = self.impacts(condition, &failed, fault, site.as_ref())?;
                problems.extend(harms.into_iter().map(|harm| (unit.clone(), fault, harm)));
            }
        }
        Ok(problems)
    }

    /// Returns the new problems after the failure of the in-sync replicas at these places. The first place is that of the leader.
    fn impacts(
        &mut self,
        condition: &Condition,
        failed: &[usize],
        fault: SiteFault,
        site: Option<&Site<'_>>,
    ) -> Result<Vec<Impact>, Refusal> {
        let case = Case {
            shape: condition.shape(),
            hits_leader: failed.first() == Some(&0),
            replicas: failed.len(),
            fault,
            voters: site.map(Site::voter_counts),
        };
        if let Some(harms) = self.known.get(&case) {
            return Ok(harms.clone());
        }
        let trial = Trial {
            base: self.base,
            release: self.release,
            condition,
            partition: "t-0",
        };
        let before = existing_impact(condition, self.release);
        let brokers: Vec<u32> = failed.iter().map(|place| condition.replicas[*place]).collect();
        let mut orders = restart_orders(&[trial.down(), &brokers].concat());
        // The order matters only if no in-sync replica is left.
        if failed.len() < condition.in_sync {
            orders.resize(1, Vec::new());
        }
        let mut harms = BTreeSet::new();
        for returning in orders {
            let tried = match (site, fault) {
                (Some(site), _) => site.run(&trial, fault, &returning)?,
                (None, SiteFault::Ends(kind)) => trial.run(&plan(&brokers, kind, returning))?,
                (None, SiteFault::CutOff) => unreachable!("only a site with its voters is cut off"),
            };
            // Without a majority, a stall lasts as long as the fault.
            if fault != SiteFault::CutOff && site.is_none_or(Site::leaves_majority) {
                self.stalled_us = self.stalled_us.max(tried.stalled_us);
            }
            let last = tried.stages.last();
            if last.is_some_and(|stage| !stage.has_leader) {
                harms.insert(Impact::Leader);
            } else if last.is_some_and(|stage| !stage.accepts_writes) && before != Some(Impact::Writes) {
                harms.insert(Impact::Writes);
            }
            if tried.is_record_lost {
                harms.insert(Impact::Loss);
            }
        }
        let harms: Vec<Impact> = harms.into_iter().collect();
        self.known.insert(case, harms.clone());
        Ok(harms)
    }
}

/// Returns the plan in which these brokers fail together, or are stopped one after the other.
fn plan(brokers: &[u32], kind: FaultKind, returning: Vec<u32>) -> Plan {
    Plan {
        faults: brokers.iter().map(|broker| Fault { kind, broker: *broker }).collect(),
        pace: if kind.is_planned() {
            FaultSpacing::Settled
        } else {
            FaultSpacing::Together
        },
        returning,
    }
}
