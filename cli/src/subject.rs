//! The scenario that a command searches, with the changes of the command line.

use checker::properties::applies::Need;
use models::config::TimeModel;
use models::rules::Truncation;
use models::terms::faults::Fault;
use scenarios::ask;
use scenarios::bugs::embedded_bug;
use scenarios::bugs::small::SmallWorld;
use sim_formats::build::{meets_need, names};
use sim_formats::scenario::load;
use sim_formats::scenario::schema::{Client, Expectation, Faults, Scenario};
use sim_formats::workload::REPLICATION;
use sim_text::input::diagnostic::Severity;

use crate::call::Call;
use crate::exit::{CallError, refuse_any};
use crate::idle_settings::warn_in_search;
use crate::input::{self, TOUR};
use crate::{overrides, steps};

/// A scenario to search.
pub struct Subject<'a> {
    pub scenario: Scenario,
    /// Its name or path on the command line.
    pub given: &'a str,
    /// The faults of the scenario that `--faults` has dropped.
    pub dropped_faults: Vec<(Fault, u8)>,
}

/// Returns the scenario to search. Without a name, that is a small version of the tour. `small` keeps only what the trace of the bug uses.
pub fn subject<'a>(
    call: &mut Call<'_>,
    named: Option<&'a str>,
    faults: &[String],
    properties: &[String],
    small: bool,
) -> Result<Subject<'a>, CallError> {
    let given = named.unwrap_or(TOUR);
    let mut dropped_faults = Vec::new();
    let change = |scenario: &mut Scenario| {
        if named.is_none() {
            make_smallest(scenario);
        }
        if small {
            *scenario = small_world(scenario)?;
        }
        let own = scenario.faults.clone();
        overrides::faults(scenario, faults)?;
        dropped_faults = dropped(&own, &scenario.faults);
        overrides::properties(scenario, properties)
    };
    let mut scenario = steps::scenario_to_search(given, &call.settings, change, call.out)?;
    let has_size = call
        .settings
        .overridden_keys()
        .any(|key| key == "brokers" || key == REPLICATION);
    if named.is_none() && !has_size {
        keep_two_brokers(&mut scenario)?;
    }
    refuse_ignored_fields(&scenario, given)?;
    overrides::applicable(&scenario, properties, TimeModel::Free)?;
    warn_in_search(call, &scenario);
    Ok(Subject {
        scenario,
        given,
        dropped_faults,
    })
}

/// Returns how many faults of each kind the first budget has in excess of the second.
fn dropped(own: &Faults, searched: &Faults) -> Vec<(Fault, u8)> {
    let excess = own
        .listed()
        .map(|(fault, number)| (fault, number.saturating_sub(searched.number(fault))));
    excess.filter(|(_, excess)| *excess > 0).collect()
}

/// Returns the small world of a bug.
fn small_world(scenario: &Scenario) -> Result<Scenario, CallError> {
    let bug = embedded_bug(&scenario.name).ok_or_else(|| {
        let problem = format!("--small needs a bug of the catalogue, and `{}` is none", scenario.name);
        CallError::usage(problem)
            .help("`sim list bugs` lists them; `--faults crash=1` limits the faults of other scenarios")
    })?;
    let small = SmallWorld::of(&bug)?;
    Ok(small.world(scenario))
}

/// Removes the third broker of the tour. This causes warnings, which are not printed because the user has not chosen the cluster.
fn keep_two_brokers(tour: &mut Scenario) -> Result<(), CallError> {
    tour.brokers.truncate(2);
    for topic in &mut tour.topics {
        topic
            .assignment
            .iter_mut()
            .flatten()
            .for_each(|replicas| replicas.truncate(2));
    }
    let mut problems = load::check(tour, &names());
    problems.retain(|problem| problem.severity == Severity::Error);
    refuse_any(problems)
}

/// Reduces the tour to one record, and one kill with restart. With two brokers, no preset loses a record within these bounds.
fn make_smallest(tour: &mut Scenario) {
    "smallest".clone_into(&mut tour.name);
    tour.about = None;
    for client in &mut tour.clients {
        if let Client::Producer { records, .. } = client {
            *records = 1;
        }
    }
    tour.faults = Faults {
        kill: 1,
        ..Default::default()
    };
}

/// The property that a loss on the tour violates.
const LOSS: &str = "no-committed-loss";

/// Sets the claim for the tour. With its own faults, rules that truncate logs to the high watermark must lose records. Under all other
/// rules, and with `faults` that the user has chosen, a loss is a bug to report.
pub fn expect_on_tour(scenario: &mut Scenario, faults: &[String]) {
    let features = models::rules::preset(&scenario.preset).map(|preset| preset.features);
    let loses = features.is_some_and(|features| features.truncation == Truncation::HighWatermark);
    scenario.expect = if loses
        && faults.is_empty()
        && scenario.properties.iter().any(|name| name == LOSS)
        && meets_need(scenario, TimeModel::Free, Need::AcksAll)
    {
        Expectation::Violates(LOSS.to_owned())
    } else {
        Expectation::Holds
    };
}

/// Refuses fields of a scenario that a search would ignore.
pub fn refuse_ignored_fields(scenario: &Scenario, given: &str) -> Result<(), CallError> {
    ask::refuse_ignored_fields(scenario, given).map_err(|problem| input::with_position(*problem, given))
}
