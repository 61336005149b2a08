//! The scenario that a command searches, with the changes of the command line.

use models::config::TimeModel;
use models::terms::faults::Fault;
use scenarios::ask::{self, Question};
use scenarios::bugs::embedded_bug;
use scenarios::bugs::small::SmallWorld;
use scenarios::diagnosis::answer::Expected;
use sim_formats::scenario::schema::{Client, Faults, Scenario};

use crate::call::Call;
use crate::exit::CallError;
use crate::idle_settings::warn_in_search;
use crate::input::{self, TOUR};
use crate::settings::Settings;
use crate::{overrides, steps};

/// A scenario to search.
pub struct Subject<'a> {
    pub scenario: Scenario,
    /// Its name or path on the command line.
    pub given: &'a str,
    /// The faults of the scenario that `--faults` has dropped.
    pub dropped_faults: Vec<(Fault, u8)>,
}

/// Returns the scenario to search. `small` keeps only what the trace of the bug uses.
pub fn subject<'a>(
    call: &mut Call<'_>,
    given: &'a str,
    faults: &[String],
    properties: &[String],
    small: bool,
) -> Result<Subject<'a>, CallError> {
    let mut dropped_faults = Vec::new();
    let change = |scenario: &mut Scenario| {
        if small {
            *scenario = small_world(scenario)?;
        }
        let of_scenario = scenario.faults.clone();
        apply_question(scenario, given, faults, properties)?;
        dropped_faults = dropped(&of_scenario, &scenario.faults);
        Ok(())
    };
    let scenario = steps::scenario_to_search(given, &call.settings, change, call.out)?;

    refuse_ignored_fields(&scenario, given)?;
    overrides::applicable(&scenario, properties, TimeModel::Free)?;
    warn_in_search(call, &scenario);
    Ok(Subject {
        scenario,
        given,
        dropped_faults,
    })
}

/// Applies `--faults` and `--property` in the same way for every search. The tour gets a consumer if the question is about reads.
pub fn apply_question(
    scenario: &mut Scenario,
    given: &str,
    faults: &[String],
    properties: &[String],
) -> Result<(), CallError> {
    overrides::faults(scenario, faults)?;
    if given == TOUR && properties.iter().any(|name| name == "no-read-loss") {
        scenario.clients.push(Client::consumer("c2", &scenario.topics[0].name));
    }
    overrides::properties(scenario, properties)
}

/// Returns the question about a scenario, with the limits and the settings that all searches share.
pub fn question(settings: &Settings, scenario: Scenario, expected: Expected, properties: &[String]) -> Question {
    let mut question = Question::expecting(scenario, expected);
    question.jobs = settings.jobs();
    question.tries_max = settings.number("max-tries");
    question.exhaustive.bounds.max_states = Some(settings.number("max-states"));
    if properties.is_empty() {
        settings.overridden_keys().for_each(|key| question.ask_about(key));
    }
    question
}

/// Whether the command line changes the release or the cluster.
pub fn changes_cluster(settings: &Settings) -> bool {
    settings.preset_flag().is_some()
        || !settings.releases.is_empty()
        || !settings.overrides.is_empty()
        || !settings.racks.is_empty()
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

/// Refuses fields of a scenario that a search would ignore.
pub fn refuse_ignored_fields(scenario: &Scenario, given: &str) -> Result<(), CallError> {
    ask::refuse_ignored_fields(scenario, given).map_err(|problem| input::with_position(*problem, given))
}
