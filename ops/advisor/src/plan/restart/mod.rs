//! Finds rounds of brokers that may restart together without stopping a write.
//!
//! A round is allowed if each partition keeps `min.insync.replicas` in-sync replicas. Before the next round, all replicas are
//! in sync again.
//!
//! The plan first starts stopped brokers and lets reassignments finish. It restarts the active controller last, if the
//! input names it. With `--brokers`, replicas that are out of sync on other brokers count as missing. Of the partitions
//! in the same condition, only one is simulated.
//!
//! | module | job |
//! |---|---|
//! | `advice` | changes that make the restart of a broker possible |
//! | `defects` | defects of Kafka that a rolling restart can trigger |
//! | `limits` | the groups of brokers of which only some may be down together |
//! | `proof` | plays a plan on simulated clusters |
//! | `rounds` | the search for few rounds |
//! | `schedule` | the plan, with the reason for each round |

mod advice;
mod defects;
mod limits;
mod proof;
mod rounds;
mod schedule;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use super::Layout;
use limits::{Limits, RequiredIsr};
use rounds::{Group, distribute};

pub use advice::{Advice, Change};
pub use defects::triggered_defects;
pub use proof::{Proof, prove};
pub use schedule::{Plan, Reason, Round};

/// The restart that an operator asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// The brokers to restart.
    pub brokers: BTreeSet<u32>,
    /// The maximum number of brokers in a round.
    pub together_max: Option<usize>,
    /// The number of in-sync replicas that partitions keep if they have more than `min.insync.replicas`.
    pub keep: usize,
    /// Whether a round may have brokers of several racks.
    pub mixes_racks: bool,
}

/// Returns for each partition the fewest in-sync replicas that it has during the restart of running brokers. Returns `None`
/// for partitions whose replicas do not restart.
pub fn fewest_in_sync(layout: &Layout, plan: &Plan) -> Vec<Option<usize>> {
    let started = plan.rounds.iter().flat_map(|round| &round.start).copied();
    let returned: BTreeSet<u32> = lagging(layout).into_iter().chain(started).collect();
    let round_of: BTreeMap<u32, usize> = (0..)
        .zip(&plan.rounds)
        .flat_map(|(number, round)| round.restart.iter().map(move |id| (*id, number)))
        .collect();
    let fewest = |partition| {
        let in_sync = limits::in_sync(layout, partition, &returned);
        let mut stopped: BTreeMap<usize, usize> = BTreeMap::new();
        for round in in_sync.iter().filter_map(|id| round_of.get(id)) {
            *stopped.entry(*round).or_default() += 1;
        }
        stopped.into_values().max().map(|most| in_sync.len() - most)
    };
    layout.partitions.iter().map(fewest).collect()
}

/// Returns rounds in which the requested brokers restart.
pub fn plan(layout: &Layout, request: &Request) -> Plan {
    let required = RequiredIsr { keep: request.keep };
    let start: BTreeSet<u32> = layout.down.intersection(&request.brokers).copied().collect();
    let out_of_sync = lagging(layout);
    let lagging: BTreeSet<u32> = out_of_sync.intersection(&request.brokers).copied().collect();
    let now = if start.is_empty() {
        limits::restartable_now(layout, &lagging, required)
    } else {
        // They probably lag because of the brokers that are down.
        BTreeSet::new()
    };
    let returned: BTreeSet<u32> = start.union(&lagging).copied().collect();
    let limits = Limits::of(layout, &request.brokers, &returned, required);
    let rest = &request.brokers - &(&start | &now);
    let quorum = Quorum::of(layout, request, &returned);
    let mut found = Rounds::default();
    for rack in racks(layout, request, &rest) {
        found.add(&rack, &limits, &quorum, request.together_max);
    }
    found.order(layout.controller);
    let mut rounds = Vec::new();
    if !start.is_empty() || !now.is_empty() {
        rounds.push(Round {
            start: start.iter().copied().collect(),
            restart: now.iter().copied().collect(),
            reason: Reason::First,
        });
    }
    let repairs = rounds.len();
    for brokers in found.rounds {
        let reason = match rounds.last() {
            None => Reason::First,
            Some(_) if rounds.len() == repairs => Reason::OutOfSync,
            Some(last) => reason(layout, request, &limits, &quorum, [&last.restart, &brokers]),
        };
        rounds.push(Round {
            start: Vec::new(),
            restart: brokers,
            reason,
        });
    }
    let missing = &layout.down | &out_of_sync;
    Plan {
        lagging: if start.is_empty() {
            lagging.difference(&now).copied().collect()
        } else {
            Vec::new()
        },
        left_out: missing.difference(&request.brokers).copied().collect(),
        rounds,
        rounds_min: repairs + found.rounds_min,
        blocked: advice::of(layout, &limits.blocked, &returned),
        missing_voters: quorum.missing,
        is_quorum_too_small: quorum.is_too_small,
    }
}

/// Returns the brokers that run, but have a replica outside the ISR.
fn lagging(layout: &Layout) -> BTreeSet<u32> {
    let behind = layout.partitions.iter().flat_map(|one| one.out_of_sync());
    behind.filter(|id| !layout.down.contains(id)).collect()
}

/// Returns the brokers of each rack, or all of them if racks are unknown or do not matter.
fn racks(layout: &Layout, request: &Request, brokers: &BTreeSet<u32>) -> Vec<Vec<u32>> {
    let mut racks: BTreeMap<Option<&String>, Vec<u32>> = BTreeMap::new();
    for broker in brokers {
        let rack = layout.racks.get(broker).filter(|_| !request.mixes_racks);
        racks.entry(rack).or_default().push(*broker);
    }
    racks.into_values().collect()
}

/// The voters of the metadata quorum among the brokers.
struct Quorum {
    voters: BTreeSet<u32>,
    /// Number of them that may be down together.
    together_max: usize,
    missing: Vec<u32>,
    is_too_small: bool,
}

impl Quorum {
    fn of(layout: &Layout, request: &Request, returned: &BTreeSet<u32>) -> Self {
        let voters = &layout.voters;
        let absent: Vec<u32> = (voters & &layout.down).difference(returned).copied().collect();
        let spare = voters.len().saturating_sub(1) / 2;
        let restarts = !voters.is_disjoint(&request.brokers);
        let left = spare.saturating_sub(absent.len());
        Self {
            voters: voters.clone(),
            together_max: left.max(1),
            missing: if restarts && spare > 0 && left == 0 {
                absent
            } else {
                Vec::new()
            },
            is_too_small: restarts && spare == 0,
        }
    }
}

/// The rounds of all racks so far.
#[derive(Default)]
struct Rounds {
    rounds: Vec<Vec<u32>>,
    rounds_min: usize,
}

impl Rounds {
    /// Distributes more brokers to rounds of their own.
    fn add(&mut self, brokers: &[u32], limits: &Limits, quorum: &Quorum, together_max: Option<usize>) {
        let index: BTreeMap<u32, usize> = brokers.iter().enumerate().map(|(at, id)| (*id, at)).collect();
        let group = |ids: &mut dyn Iterator<Item = &u32>, together_max: usize| Group {
            brokers: ids.filter_map(|id| index.get(id).copied()).collect(),
            together_max: together_max.max(1),
        };
        let partitions = limits
            .groups
            .iter()
            .map(|(ids, (spare, _))| group(&mut ids.iter(), *spare));
        let voters = group(&mut quorum.voters.iter(), quorum.together_max);
        let all = group(&mut brokers.iter(), together_max.unwrap_or(brokers.len()));
        let groups = partitions.chain([voters, all]);
        let groups: Vec<Group> = groups.filter(|one| one.brokers.len() > one.together_max).collect();
        let found = distribute(brokers.len(), &groups);
        self.rounds_min += found.rounds_min;
        let ids = |round: Vec<usize>| round.into_iter().map(|at| brokers[at]).collect();
        self.rounds.extend(found.rounds.into_iter().map(ids));
    }

    /// Orders the rounds by their first broker. The active controller is in the last one.
    fn order(&mut self, controller: Option<u32>) {
        let has_controller = |round: &Vec<u32>| controller.is_some_and(|id| round.contains(&id));
        self.rounds
            .sort_by_key(|round| (has_controller(round), round.first().copied()));
    }
}

/// Returns the reason why two rounds cannot be one.
fn reason(layout: &Layout, request: &Request, limits: &Limits, quorum: &Quorum, rounds: [&Vec<u32>; 2]) -> Reason {
    let both: BTreeSet<u32> = rounds.into_iter().flatten().copied().collect();
    let stopped =
        |ids: &mut dyn Iterator<Item = &u32>| -> Vec<u32> { ids.filter(|id| both.contains(id)).copied().collect() };
    let too_many = limits.groups.iter().filter_map(|(ids, (spare, index))| {
        let stopped = stopped(&mut ids.iter());
        let needed = stopped.len().checked_sub(*spare).filter(|needed| *needed > 0)?;
        Some((*index, stopped, needed))
    });
    let racks: BTreeSet<_> = both.iter().map(|id| layout.racks.get(id)).collect();
    if let Some((index, stopped, needed)) = too_many.min() {
        Reason::Partition { index, stopped, needed }
    } else if stopped(&mut quorum.voters.iter()).len() > quorum.together_max {
        Reason::Quorum
    } else if !request.mixes_racks && racks.len() > 1 {
        Reason::Rack
    } else if request.together_max.is_some_and(|max| both.len() > max) {
        Reason::Size
    } else {
        Reason::Controller
    }
}
