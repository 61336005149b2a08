//! Finds the bugs of a release that lose a record with no more faults than a row of the table.

use std::collections::BTreeSet;

use checker::properties::Harm;
use models::config::TimeModel;
use scenarios::diagnosis::answer::Outcome;
use scenarios::diagnosis::judge::Judge;
use scenarios::diagnosis::survey::Survey;
use scenarios::diagnosis::within_reach::bugs_within_reach;
use sim_formats::scenario::schema::{Client, Faults, Scenario};
use sim_formats::trace::{Run, TraceFile};

use super::Table;
use super::effects::Simulator;
use crate::audit::trial::Trial;

/// Returns the cluster of a trial for a search: with a producer that has `acks=all`, and with these faults in place of a script.
pub(super) fn searchable(trial: &Trial<'_>, faults: Faults) -> Scenario {
    let clients = vec![Client::producer("c1", trial.name().0, 2)];
    Scenario {
        script: Vec::new(),
        clients,
        faults,
        ..trial.undisturbed()
    }
}

/// Whether a loss needs the failure of only one broker.
pub(super) fn needs_one_broker(loss: &Outcome) -> bool {
    loss.faults.kill + loss.faults.power + loss.faults.wipe < 2
}

/// Returns the run of a loss that a search has found.
pub(super) fn trace(loss: &Outcome) -> Option<TraceFile> {
    let case = loss.case.as_ref()?;
    let run = Run {
        scenario: &case.scenario,
        pace: TimeModel::Free,
        seed: 0,
        decisions: &case.found.decisions,
        violation: Some(&case.found.violation),
    };
    TraceFile::record(&run).ok()
}

/// Returns the losses that need at most one delay, and the names of the bugs that may need more.
pub(super) fn of(tables: &[Table], simulator: &Simulator<'_>) -> (Vec<Outcome>, Vec<&'static str>) {
    let mut losses: Vec<Outcome> = Vec::new();
    let mut races = BTreeSet::new();
    let mut searched = BTreeSet::new();
    let mut conditions = Vec::new();
    for table in tables.iter().filter(|table| table.condition.in_sync > 1) {
        // A search covers a healthy partition better, and one that lacks a replica has the same bugs.
        let mut healthy = table.condition.clone();
        healthy.in_sync = healthy.replicas.len();
        conditions.extend([table.condition.clone(), healthy].map(|condition| (&table.partitions[0], condition)));
    }
    conditions.dedup();
    for (partition, condition) in &conditions {
        let trial = simulator.trial(partition, condition);
        for [power, kill, wipe, cut] in [[1, 0, 0, 0], [0, 0, 1, 0], [0, 2, 0, 0], [0, 1, 0, 1]] {
            let faults = Faults {
                power,
                kill,
                wipe,
                cut,
                ..Faults::default()
            };
            let scenario = searchable(&trial, faults);
            let suspects = bugs_within_reach(&scenario);
            races.extend(suspects.iter().copied());
            // Two faults take longer than the rest of the audit, so they are searched only for a suspect, and not with a cut link.
            if scenario.faults.power + scenario.faults.wipe > 0
                || scenario.faults.cut == 0 && !suspects.is_empty() && searched.insert(suspects)
            {
                let mut survey = Survey::new(Judge::of(&scenario), 0);
                survey.search_with_few_delays(|harm| harm == Harm::Lost);
                let is_new =
                    |loss: &&Outcome| !loss.cause.is_allowed() && losses.iter().all(|known| !known.is_like(loss));
                losses.extend(survey.loss().filter(is_new).cloned());
            }
        }
    }
    races.retain(|name| losses.iter().all(|loss| loss.cause.name() != Some(name)));
    (losses, races.into_iter().collect())
}
