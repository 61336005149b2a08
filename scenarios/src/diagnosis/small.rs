//! The small scenario of a trace: its faults, commands and records, and no others.

use std::collections::BTreeMap;

use models::Kafka;
use models::message::Command;
use models::terms::Event;
use models::terms::disks::{DirectoryChange, DiskEvent};
use models::terms::faults::Fault;
use models::terms::ids::{ClientId, Node};
use sim_core::trace::{Decision, perform};
use sim_core::{Action, Scratch};
use sim_formats::build::{ClusterSetup, commands};
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Client, Expectation, Faults, Scenario};

use crate::diagnosis::case::Case;

/// Returns the scenario of a trace with only the faults, commands and records that the trace has.
pub fn small_scenario(case: &Case) -> Scenario {
    let (built, decisions) = (case.built(), &case.found.decisions);
    let mut faults = spent(&built, decisions);
    for command in &case.scenario.faults.admin {
        let kept = faults.admin.iter().filter(|earlier| *earlier == command).count();
        if kept < times_given(command, decisions, &built) {
            faults.admin.push(command.clone());
        }
    }
    let mut scenario = Scenario {
        faults,
        witnesses: Vec::new(),
        expect: Expectation::Holds,
        ..case.scenario.clone()
    };
    limit_records(&mut scenario, &records_sent(decisions, &built, &case.scenario));
    scenario
}

/// Returns the faults that the decisions spend, without the commands.
pub(crate) fn spent(built: &ClusterSetup, decisions: &[Decision<Kafka>]) -> Faults {
    let (mut world, mut scratch) = (crate::diagnosis::case::first_world(built), Scratch::default());
    let mut faults = Faults::default();
    for decision in decisions {
        let fault = match decision.action {
            // The budget pays only for the copy of a stopped broker, but shrinking can leave one of a running broker.
            Action::Environment(Event::Disk(_, DiskEvent::Directory(_, DirectoryChange::Save(_)))) => {
                Some(Fault::Restore)
            }
            _ => world.find(&decision.action).and_then(|offer| offer.spends),
        };
        if perform(&mut world, decision, &mut scratch).is_err() {
            break;
        }
        if let Some(number) = fault.and_then(|fault| faults.number_mut(fault)) {
            *number = number.saturating_add(1);
        }
    }
    faults
}

/// Returns the number of faults of all kinds.
pub(crate) fn fault_count(faults: &Faults) -> usize {
    faults.listed().map(|(_, number)| usize::from(number)).sum()
}

/// Returns how often an operator gives this command in a trace.
pub(crate) fn times_given(command: &AdminCommand, decisions: &[Decision<Kafka>], built: &ClusterSetup) -> usize {
    let commands = commands(&built.config, command);
    let is_given = |action: &Action<Kafka>| matches!(action, Action::Command(_, given) if commands.contains(given));
    decisions.iter().filter(|decision| is_given(&decision.action)).count()
}

/// Returns the number of records that each producer of a single partition sends in a trace.
pub(crate) fn records_sent(
    decisions: &[Decision<Kafka>],
    built: &ClusterSetup,
    scenario: &Scenario,
) -> BTreeMap<String, u32> {
    let roster = built.config.clients.iter().enumerate();
    let sources: Vec<Option<&str>> = roster.map(|(at, _)| built.roster.source(ClientId(at as u16))).collect();
    let mut batches: BTreeMap<&str, u32> = BTreeMap::new();
    for decision in decisions {
        if let Action::Command(Node::Client(client), Command::SendNext) = &decision.action
            && let Some(source) = sources[usize::from(client.0)]
        {
            *batches.entry(source).or_default() += 1;
        }
    }
    let used = |client: &Client| {
        let Client::Producer { id, batch, .. } = client else {
            return None;
        };
        let is_one = sources.iter().filter(|source| **source == Some(id)).count() == 1;
        let batches = batches.get(id.as_str()).copied().unwrap_or(0);
        is_one.then(|| (id.clone(), batches * batch.unwrap_or(1)))
    };
    scenario.clients.iter().filter_map(used).collect()
}

/// Gives these producers at most so many records, and removes each producer without a record.
pub(crate) fn limit_records(scenario: &mut Scenario, limits: &BTreeMap<String, u32>) {
    for client in &mut scenario.clients {
        if let Client::Producer { id, records, .. } = client
            && let Some(limit) = limits.get(id)
        {
            *records = *limit.min(records);
        }
    }
    let has_work = |client: &Client| !matches!(client, Client::Producer { records: 0, .. });
    scenario.clients.retain(has_work);
}
