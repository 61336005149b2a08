//! The small world of an entry, for exhaustive searches: the faults, commands and records of its regression trace, and no others.

use std::collections::BTreeMap;

use checker::watch::Violation;
use models::config::TimeModel;
use models::terms::faults::Fault;
use sim_core::Scratch;
use sim_core::trace::perform;
use sim_formats::build::{Refusal, build};
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Faults, Scenario, Topic};
use sim_formats::trace::{TraceFile, what_is_spent};
use sim_tools::ids::NodeId;

use super::Bug;
use super::card::Layer;
use super::validate::fault;
use crate::diagnosis::small::{limit_records, records_sent, times_given};

/// The parts of a scenario that stay in its small world.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SmallWorld {
    faults: Faults,
    /// Number of records by producer. Others keep their records.
    records: BTreeMap<String, u32>,
    /// Brokers without which the trace still violates the property.
    without: Vec<NodeId>,
}

impl SmallWorld {
    /// Selects what the regression trace of an entry uses. The faults on the card replace those of the trace. Without a trace,
    /// everything stays.
    ///
    /// # Errors
    /// Fails if this build cannot simulate the scenario of the trace.
    pub fn of(bug: &Bug) -> Result<SmallWorld, Refusal> {
        let mut faults = bug.scenario.faults.clone();
        let on_card = bug.card.check.iter();
        let on_card = on_card.filter_map(|(word, number)| Some((fault(word)?, *number)));
        let spent: BTreeMap<Fault, u8> = match (&bug.regression, bug.card.check.is_empty()) {
            (_, false) => on_card.collect(),
            (Some(trace), true) => what_is_spent(trace)?.into_iter().collect(),
            (None, true) => {
                return Ok(SmallWorld {
                    faults,
                    records: BTreeMap::new(),
                    without: Vec::new(),
                });
            }
        };
        for kind in Fault::ALL {
            let left = spent.get(kind).copied().unwrap_or(0);
            match faults.number_mut(*kind) {
                Some(number) => *number = left.min(*number),
                None if left == 0 => faults.admin.clear(),
                None => {}
            }
        }
        let (mut records, mut without) = (BTreeMap::new(), Vec::new());
        if let Some(trace) = &bug.regression {
            let built = trace.built()?;
            let decisions = trace.decisions();
            records = records_sent(&decisions, &built, &bug.scenario);
            faults
                .admin
                .retain(|command| times_given(command, &decisions, &built) > 0);
            // A property of upgrades applies only if there is such a command, even if the trace never gives it.
            if faults.admin.is_empty() && bug.card.layer == Layer::Upgrade {
                faults.admin.clone_from(&bug.scenario.faults.admin);
            }
            if !faults.admin.iter().any(names_brokers) {
                without = unneeded_brokers(bug, &faults, trace);
            }
        }
        Ok(SmallWorld {
            faults,
            records,
            without,
        })
    }

    /// Returns the small world of a scenario. It has no producer without records.
    pub fn world(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        scenario.faults = self.faults.clone();
        limit_records(&mut scenario, &self.records);
        self.without.iter().for_each(|broker| remove(*broker, &mut scenario));
        scenario
    }
}

fn remove(broker: NodeId, scenario: &mut Scenario) {
    scenario.brokers.retain(|id| *id != broker);
    scenario.racks.remove(&broker);
    let assignments = scenario.topics.iter_mut().filter_map(|topic| topic.assignment.as_mut());
    for replicas in assignments.flatten() {
        replicas.retain(|id| *id != broker);
    }
}

/// Whether a command contains the IDs of brokers.
fn names_brokers(command: &AdminCommand) -> bool {
    matches!(
        command,
        AdminCommand::Reassign { .. } | AdminCommand::CreateTopic { .. } | AdminCommand::AddPartitions { .. }
    )
}

/// Returns the brokers that the violation of a trace does not need. Steps that are impossible without a broker are left out.
/// Two brokers stay, because a single one replicates nothing.
fn unneeded_brokers(bug: &Bug, faults: &Faults, trace: &TraceFile) -> Vec<NodeId> {
    let mut scenario = Scenario {
        faults: faults.clone(),
        ..bug.scenario.clone()
    };
    let mut without = Vec::new();
    for broker in bug.scenario.brokers.iter().rev() {
        if scenario.brokers.len() <= 2 {
            break;
        }
        let mut smaller = scenario.clone();
        remove(*broker, &mut smaller);
        if still_violates(&smaller, trace, &bug.card.property) {
            without.push(*broker);
            scenario = smaller;
        }
    }
    without
}

fn still_violates(scenario: &Scenario, trace: &TraceFile, property: &str) -> bool {
    let has_replicas = |topic: &Topic| topic.assignment.iter().flatten().all(|replicas| !replicas.is_empty());
    if !scenario.topics.iter().all(has_replicas) {
        return false;
    }
    let Ok(built) = build(scenario, Some(TimeModel::Free)) else {
        return false;
    };
    let mut world = built.initial();
    let watch = built.watch(&world);
    let mut scratch = Scratch::watching(built.step_properties.clone());
    let violates = |violation: Option<Violation>| violation.is_some_and(|violation| violation.property == property);
    let mut possible = Vec::new();
    for decision in trace.decisions() {
        world.enabled(&mut possible);
        let is_possible = possible.iter().any(|offer| offer.action == decision.action);
        if !is_possible || perform(&mut world, &decision, &mut scratch).is_err() {
            continue;
        }
        if violates(watch.after(&world, &scratch)) {
            return true;
        }
    }
    violates(watch.in_the_end(&world))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bugs::Catalogue;

    #[test]
    fn the_trace_of_each_bug_shows_it_in_the_small_world() {
        let catalogue = Catalogue::embedded().expect("the catalogue is valid");
        let mut lost = Vec::new();
        for bug in &catalogue.bugs {
            let Some(trace) = &bug.regression else { continue };
            let small = SmallWorld::of(bug).expect("the scenario of the trace is valid");
            let world = small.world(&bug.scenario);
            if bug.card.check.is_empty() && !still_violates(&world, trace, &bug.card.property) {
                lost.push(format!("{}: {small:?}", bug.name));
            }
        }
        assert!(lost.is_empty(), "{}", lost.join("\n"));
    }
}
