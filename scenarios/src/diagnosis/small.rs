//! The small scenario of a trace: its faults, commands and records, and no others.

use std::collections::BTreeMap;

use models::config::TimeModel;
use models::message::Command;
use models::state::directories::Condition;
use models::state::slots::{Slot, Value};
use models::terms::disks::{DirectoryChange, DirectoryIndex, DiskEvent};
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, ClientId, Node};
use models::terms::{Disk, Event};
use models::{Kafka, World};
use sim_core::trace::{Decision, perform};
use sim_core::{Action, Scratch};
use sim_formats::build::{ClusterSetup, commands};
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Client, Expectation, Faults, Scenario};
use sim_steps::disks::{budget_of_directory, budget_of_file};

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
    for (position, decision) in decisions.iter().enumerate() {
        // With a clock, the end of a process is always a step of its own.
        let is_part_of_next = built.config.pace == TimeModel::Clock && begins_fault_of_disk(&decisions[position..]);
        let fault = if is_part_of_next {
            None
        } else {
            fault_of(&world, &decision.action)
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

/// Whether the first step kills a node for a fault of its disk, which follows before the node starts again.
fn begins_fault_of_disk(steps: &[Decision<Kafka>]) -> bool {
    let mut events = steps.iter().filter_map(|step| match step.action {
        Action::Environment(event) => Some(event),
        _ => None,
    });
    match steps[0].action {
        Action::Environment(Event::Kill(id)) => {
            let mut while_down = events.take_while(|event| *event != Event::Start(id));
            while_down.any(|event| match event {
                Event::Disk(other, change) => other == id && change.needs_closed_files(),
                _ => event == Event::Wipe(id),
            })
        }
        Action::Environment(Event::KillController(id)) => {
            let next = events.find(|event| [Event::StartController(id), Event::WipeController(id)].contains(event));
            next == Some(Event::WipeController(id))
        }
        _ => false,
    }
}

/// Returns the kind of fault that an action is. A script can cut links and change files at any time, and then spends no budget.
fn fault_of(world: &World<'_>, action: &Action<Kafka>) -> Option<Fault> {
    let of_budget = world.find(action)?.spends;
    let Action::Environment(event) = *action else {
        return of_budget;
    };
    match event {
        Event::Cut(..) => Some(Fault::Cut),
        Event::CutOneWay(..) => Some(Fault::CutOneWay),
        Event::Disk(_, DiskEvent::Replica(_, fault)) => budget_of_file(fault).first().copied(),
        Event::Disk(id, DiskEvent::Directory(index, DirectoryChange::Replace | DirectoryChange::Drop))
            if has_failed(world, id, index) =>
        {
            None
        }
        Event::Disk(_, DiskEvent::Directory(_, change)) => budget_of_directory(change).first().copied(),
        _ => of_budget,
    }
}

/// Whether a log directory has failed, so that its replacement is a repair.
fn has_failed(world: &World<'_>, broker: BrokerId, index: DirectoryIndex) -> bool {
    let Value::Life(life) = world.get(Slot::Life(broker)) else {
        return false;
    };
    let directory = life.directories.as_ref().and_then(|all| all.get(index));
    life.disk == Disk::Failed || directory.is_some_and(|directory| directory.condition == Condition::Failed)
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
