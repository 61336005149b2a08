//! Names the known losses of a release for which the faults of a question suffice. Only a proof rules them out.

use std::mem::discriminant;

use checker::explore::Found;
use checker::properties::{Harm, isr_complete, quorum_superset};
use checker::watch::Violation;
use models::terms::faults::Fault;
use sim_core::Failure;
use sim_explorer::{CAUSES_OF_TIMEOUTS, Timeouts};
use sim_formats::scenario::schema::{Acks, Faults, Scenario};
use sim_formats::trace::TraceFile;

use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::catalogue::catalogued;
use crate::diagnosis::known::KnownKind;
use crate::diagnosis::remaining::{NO_PROMISED_LOSS, Remaining};
use crate::diagnosis::small::small_scenario;

/// The faults that can take a broker out of the cluster and let it return, as a crash does.
const OUTAGES: [Fault; 10] = [
    Fault::Kill,
    Fault::Stop,
    Fault::Pause,
    Fault::Power,
    Fault::Wipe,
    Fault::DirFail,
    Fault::FullDisk,
    Fault::Cut,
    Fault::CutOneWay,
    Fault::Expiry,
];

/// Returns their names.
pub fn bugs_within_reach(scenario: &Scenario) -> Vec<&'static str> {
    let mut writes = scenario.writes();
    if !writes.any(|(acks, _)| matches!(acks, Acks::All | Acks::One)) {
        return Vec::new();
    }
    let of_release = catalogued()
        .iter()
        .filter(|bug| bug.known.kind == KnownKind::Defect && bug.known.is_in_release(scenario));
    let is_reachable = |trace| is_within_reach(trace, scenario) == Some(true);
    of_release
        .filter(|bug| bug.traces().iter().any(is_reachable))
        .map(|bug| bug.known.name.as_str())
        .collect()
}

fn is_within_reach(trace: &TraceFile, scenario: &Scenario) -> Option<bool> {
    let recorded = &trace.header.violated.as_ref()?.property;
    let is_about_loss = Harm::of(recorded) == Harm::Lost
        || [isr_complete::ABOUT.name, quorum_superset::ABOUT.name].contains(&recorded.as_str());
    if !is_about_loss || trace.scenario.migration.is_some() != scenario.migration.is_some() {
        return None;
    }
    // A trace records its first violation, and may go on to the loss.
    let violation = Violation {
        property: NO_PROMISED_LOSS,
        failure: Failure::new(String::new(), String::new()),
    };
    let whole = Case::new(
        &trace.scenario,
        Found {
            violation,
            decisions: trace.decisions(),
        },
    );
    let case = [NO_PROMISED_LOSS, recorded]
        .into_iter()
        .find_map(|property| whole.with_properties_of(&checking(&trace.scenario, &[property])))?;
    let needs_election = Harm::of(case.property()) != Harm::Lost;
    let mut needed = small_scenario(&case).faults;
    needed.expiry = Timeouts::of(&case.built().config, &case.found.decisions).spurious;
    needed.kill += u8::from(needs_election);
    Some(suffice(&scenario.faults, &needed) && survives_settings(&case, scenario)?)
}

/// Whether a budget has these faults, or others that can do the same.
fn suffice(budget: &Faults, needed: &Faults) -> bool {
    let mut left = budget.clone();
    // The fault of a rack can do what that of one of its brokers does.
    left.power = left
        .power
        .saturating_add(left.rack_power)
        .saturating_add(left.rack_wipe);
    left.cut = left.cut.saturating_add(std::mem::take(&mut left.rack_cut));
    let mut missing: Vec<Fault> = Vec::new();
    let mut take = |fault: &Fault| {
        left.number_mut(*fault)
            .filter(|number| **number > 0)
            .map(|number| *number -= 1)
            .is_some()
    };
    for (fault, number) in needed.listed().filter(|(fault, _)| *fault != Fault::Admin) {
        missing.extend(std::iter::repeat_n(fault, number.into()).filter(|fault| !take(fault)));
    }
    let has_command = |command| {
        budget
            .admin
            .iter()
            .any(|given| discriminant(given) == discriminant(command))
    };
    needed.admin.iter().all(has_command)
        && missing.iter().rev().all(|fault| match fault {
            Fault::Expiry => CAUSES_OF_TIMEOUTS.iter().any(&mut take),
            Fault::Kill => OUTAGES.iter().chain(&[Fault::PowerAll]).any(&mut take),
            _ => false,
        })
}

/// Whether the steps of a bug keep their violation, in their own cluster, with the settings of a topic of the scenario.
fn survives_settings(case: &Case, scenario: &Scenario) -> Option<bool> {
    let their_replicas = case.built().config.partitions.first()?.assignment.len();
    let config = Remaining::of(scenario).built().config;
    Some(scenario.topics.iter().zip(&config.topics).any(|(topic, built)| {
        let replicas = scenario.replication_of(topic) as usize;
        let min_isr = usize::from(built.settings.min_isr);
        let mut grafted = case.scenario.clone();
        grafted.settings.clone_from(&scenario.settings);
        grafted
            .topics
            .iter_mut()
            .for_each(|theirs| theirs.config.clone_from(&topic.config));
        // A smaller cluster can lose as many followers only with a lower minimum.
        let minimum = if min_isr < replicas {
            min_isr.min(their_replicas - 1).max(1)
        } else {
            their_replicas
        };
        (replicas >= their_replicas || min_isr < replicas)
            && grafted.set("min.insync.replicas", &minimum.to_string())
            && case.repeated_in(&grafted).is_some()
    }))
}
