//! Why partitions have no leader, which brokers they wait for, and which election follows each start.
//!
//! This is no advice, because a table does not show whether a log is whole. `autopsy::Answer::advice` has the steps that keep the records.
//!
//! The answer for each partition comes from the rules of the controller (`decide`). Partitions of one shape have one answer, and
//! one of them is played on a simulated cluster that begins in its state (`trial`).

mod decide;
mod outage;
#[cfg(test)]
mod tests;
mod trial;

use std::cmp::Reverse;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use models::rules::defects::MIN_ISR;
use models::terms::ids::BrokerId;
use models::terms::{Choice, UncleanElection};
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::view::{PartitionView, TopicView};

use crate::import::replicas;
use crate::table::{allows_unclean, rows};
use decide::Controller;
pub use outage::LeaderlessPartition;
use outage::ShutdownKind;

/// A broker that brings a leader back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Start {
    pub broker: u32,
    /// The election after a clean shutdown of this broker. `None`: the partition stays without a leader.
    pub after_clean: Option<Choice>,
    /// The election after a crash of this broker.
    pub after_crash: Option<Choice>,
}

/// Partitions whose leader is missing for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The names of the partitions, such as `orders-0`.
    pub partitions: Vec<String>,
    /// The state of the first of them.
    pub state: LeaderlessPartition,
    /// The brokers that bring a leader back. The first one is the best.
    pub starts: Vec<Start>,
    /// The leader after an unclean election now, if a replica runs. It can lack acknowledged records.
    pub unclean: Option<u32>,
    /// Whether the simulated cluster got a leader after each of these starts, and the same one after the election.
    pub is_confirmed: bool,
}

/// The way out of an outage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// The number of all partitions.
    pub partitions: usize,
    /// The partitions without a leader, by reason.
    pub cases: Vec<Case>,
    /// The brokers that the partitions wait for, each with the number of those that get a leader if it has stopped cleanly.
    pub order: Vec<(u32, usize)>,
    /// Brokers that are down and are not needed for a leader. They only have to copy.
    pub later: Vec<u32>,
    /// The partitions that have a leader, but fewer in-sync replicas than `min.insync.replicas`.
    pub below_min_isr: Vec<String>,
    /// Whether a change of `min.insync.replicas` clears the ELR of partitions without a leader.
    pub forgets_elr: bool,
}

/// Returns the way out of the outage that a table shows. `scenario` is the [import](crate::import) of this table.
///
/// # Errors
/// If a partition cannot be simulated.
pub fn recover(topics: &[TopicView], scenario: &Scenario) -> Result<Recovery, Refusal> {
    let controller = Controller {
        rules: scenario.rules_in_force()?,
    };
    let mut plan = by_rules(topics, scenario, &controller);
    let mut known: BTreeMap<LeaderlessPartition, bool> = BTreeMap::new();
    for case in &mut plan.cases {
        case.is_confirmed = match known.entry(shape(&case.state)) {
            Entry::Occupied(entry) => *entry.get(),
            Entry::Vacant(entry) => {
                let is_confirmed = trial::confirms(scenario, &controller, entry.key())?;
                *entry.insert(is_confirmed)
            }
        };
    }
    Ok(plan)
}

/// Returns the partitions without a leader, with the starts of these brokers only and without any election.
///
/// It is for an outage in which other evidence overrules the table, so that a simulation of the table would mislead.
///
/// # Panics
/// If the scenario has an unknown preset or switch.
pub fn recover_by(topics: &[TopicView], scenario: &Scenario, brokers: &[BrokerId]) -> Recovery {
    let rules = scenario.rules_in_force().expect("a valid scenario has rules");
    let mut plan = by_rules(topics, scenario, &Controller { rules });
    for case in &mut plan.cases {
        case.starts.retain(|start| brokers.contains(&BrokerId(start.broker)));
        case.unclean = None;
    }
    let helped = |id: u32| {
        let cases = plan.cases.iter().filter(|case| case.state.replicas.contains(&id));
        cases.map(|case| case.partitions.len()).sum()
    };
    plan.order = brokers.iter().map(|id| (id.0, helped(id.0))).collect();
    plan.later.clear();
    plan
}

/// Returns the plan before any simulation.
fn by_rules(topics: &[TopicView], scenario: &Scenario, controller: &Controller) -> Recovery {
    let down: BTreeSet<u32> = scenario.state.offline().map(|id| id.0).collect();
    let mut groups: BTreeMap<LeaderlessPartition, Vec<String>> = BTreeMap::new();
    for (topic, row) in rows(topics).filter(|(_, row)| row.leader.is_none()) {
        let name = format!("{}-{}", topic.name, row.partition);
        groups.entry(leaderless(topic, row, &down)).or_default().push(name);
    }
    let cases = groups
        .into_iter()
        .map(|(state, partitions)| case(controller, state, partitions));
    let cases: Vec<Case> = cases.collect();
    let order = order(&cases);
    let needed: BTreeSet<u32> = order.iter().map(|(id, _)| *id).collect();
    Recovery {
        partitions: topics.iter().map(|topic| topic.partitions.len()).sum(),
        order,
        later: down.difference(&needed).copied().collect(),
        below_min_isr: topics.iter().flat_map(below_min_isr).collect(),
        forgets_elr: MIN_ISR.is_unfixed(&controller.rules),
        cases,
    }
}

fn below_min_isr(topic: &TopicView) -> impl Iterator<Item = String> + '_ {
    let min_isr = topic.min_insync_replicas();
    let is_below = move |row: &&PartitionView| row.leader.is_some() && row.isr.len() < min_isr.min(row.replicas.len());
    let below = topic.partitions.iter().filter(is_below);
    below.map(|row| format!("{}-{}", topic.name, row.partition))
}

fn leaderless(topic: &TopicView, row: &PartitionView, down: &BTreeSet<u32>) -> LeaderlessPartition {
    let ids = |ids: &[BrokerId]| -> Vec<u32> { ids.iter().map(|id| id.0).collect() };
    let replicas = ids(replicas(row));
    let moved = row.reassignment.as_ref();
    LeaderlessPartition {
        down: replicas.iter().copied().filter(|id| down.contains(id)).collect(),
        isr: ids(&row.isr),
        elr: ids(&row.elr),
        last_known_elr: ids(&row.last_known_elr),
        adding: moved.map(|change| ids(&change.adding)).unwrap_or_default(),
        removing: moved.map(|change| ids(&change.removing)).unwrap_or_default(),
        min_isr: topic.min_insync_replicas(),
        unclean: if allows_unclean(topic) {
            UncleanElection::Allowed
        } else {
            UncleanElection::Refused
        },
        replicas,
    }
}

fn case(controller: &Controller, state: LeaderlessPartition, partitions: Vec<String>) -> Case {
    let start = |broker: &u32| {
        let election = |ended| {
            let elected = controller.after_start(&state, *broker, ended);
            elected.map(|(_, choice)| choice)
        };
        let start = Start {
            broker: *broker,
            after_clean: election(ShutdownKind::Clean),
            after_crash: election(ShutdownKind::Crash),
        };
        (start.after_clean.is_some() || start.after_crash.is_some()).then_some(start)
    };
    let mut starts: Vec<Start> = state.down.iter().filter_map(start).collect();
    // Replicas that lead cleanly even after a crash come first.
    starts.sort_by_key(|start| (rank(start.after_crash), rank(start.after_clean)));
    Case {
        partitions,
        starts,
        unclean: controller.after_unclean(&state),
        is_confirmed: false,
        state,
    }
}

/// Returns the rank of an election: the less it can lose, the lower.
fn rank(choice: Option<Choice>) -> u8 {
    match choice {
        Some(Choice::Clean) => 0,
        Some(Choice::LastKnown | Choice::BestLog) => 1,
        Some(Choice::Unclean) => 2,
        None => 3,
    }
}

/// Returns the partition on brokers 1, 2, 3, ... in the order of its replicas.
fn shape(state: &LeaderlessPartition) -> LeaderlessPartition {
    let number = |id: &u32| {
        state
            .replicas
            .iter()
            .position(|other| other == id)
            .map(|at| at as u32 + 1)
    };
    let renumbered = |ids: &[u32]| -> Vec<u32> { ids.iter().filter_map(number).collect() };
    let mut shape = LeaderlessPartition {
        replicas: renumbered(&state.replicas),
        isr: renumbered(&state.isr),
        elr: renumbered(&state.elr),
        last_known_elr: renumbered(&state.last_known_elr),
        adding: renumbered(&state.adding),
        removing: renumbered(&state.removing),
        down: renumbered(&state.down),
        ..state.clone()
    };
    shape.elr.sort_unstable();
    shape
}

/// Returns brokers that bring all leaders back, one after the other. Each is the one that helps most partitions.
fn order(cases: &[Case]) -> Vec<(u32, usize)> {
    let mut left: Vec<&Case> = cases.iter().filter(|case| !case.starts.is_empty()).collect();
    let mut order = Vec::new();
    while !left.is_empty() {
        let mut helped: BTreeMap<u32, usize> = BTreeMap::new();
        for case in &left {
            best(case).for_each(|id| *helped.entry(id).or_default() += case.partitions.len());
        }
        let most = helped.iter().max_by_key(|(id, count)| (**count, Reverse(**id)));
        let (broker, count) = most.map(|(id, count)| (*id, *count)).expect("each case has a start");
        order.push((broker, count));
        left.retain(|case| best(case).all(|id| id != broker));
    }
    order
}

/// Returns the brokers whose start loses the least.
fn best(case: &Case) -> impl Iterator<Item = u32> + '_ {
    let rank_of = |start: &Start| (rank(start.after_crash), rank(start.after_clean));
    let least = case.starts.first().map(rank_of);
    let starts = case.starts.iter().filter(move |start| Some(rank_of(start)) == least);
    starts.map(|start| start.broker)
}
