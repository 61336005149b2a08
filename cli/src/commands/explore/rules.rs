//! Selects the sets of rules to explore: the scenario's own, or those of the tour.

use models::config::TimeModel;
use scenarios::ask::Question;
use scenarios::builtin;
use sim_formats::scenario::schema::{Client, Faults, Scenario};
use sim_formats::workload::KEYS;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::quote::quoted;

use super::Call;
use super::limits::{is_tour, question, refuse_explorer};
use crate::args::Explore;
use crate::exit::CallError;
use crate::idle_settings::warn_in_search;
pub use crate::input::TOUR;
use crate::subject::{crash_for_each_wipe, expect_on_tour, refuse_ignored_fields};
use crate::{input, overrides, steps};

/// One scenario under one set of rules.
pub struct RuleSet {
    /// The name in the table.
    pub label: String,
    /// The base name of its trace files.
    pub file: String,
    /// Its scenario has the changes of the command line.
    pub question: Question,
}

impl RuleSet {
    /// Returns true if its runs are plays.
    pub fn has_script(&self) -> bool {
        !self.question.scenario.script.is_empty()
    }
}

/// Returns the sets of rules for a call.
pub fn of(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    // The tour compares rules for one producer and three replicas. With others, the question is about the newest release.
    if given == TOUR
        && call.settings.preset().is_none()
        && call.settings.racks.is_empty()
        && !call.settings.overridden_keys().any(|key| KEYS.contains(&key))
    {
        let tour = builtin::tour().into_iter();
        let sets = tour
            .map(|stop| stop_of_the_tour(call, args, stop))
            .collect::<Result<Vec<RuleSet>, CallError>>()?;
        warn_in_search(call, &sets[0].question.scenario);
        return Ok(sets);
    }
    let scenario = steps::scenario_to_search(given, &call.settings, changes(args), call.out)?;
    if scenario.script.is_empty() {
        refuse_ignored_fields(&scenario, given)?;
        warn_in_search(call, &scenario);
        overrides::applicable(&scenario, &args.property, TimeModel::Free)?;
    } else {
        allows_faults(&scenario, given)?;
        call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
        overrides::applicable(&scenario, &args.property, TimeModel::Clock)?;
        refuse_explorer(args, "a script")?;
    }
    Ok(vec![set_of(call, args, scenario)])
}

/// Reads a scenario that has no script.
pub fn searchable(call: &mut Call<'_>, args: &Explore, given: &str) -> Result<Scenario, CallError> {
    let scenario = input::scenario(given, &call.settings, changes(args), call.out)?;
    refuse_ignored_fields(&scenario, given).map(|()| scenario)
}

/// Refuses a script without a fault budget.
fn allows_faults(scenario: &Scenario, given: &str) -> Result<(), CallError> {
    if scenario.faults == Faults::default() {
        let message = "`explore` adds random faults to a script, but this scenario allows none";
        let problem = Diagnostic::error(Kind::Scenario, message.to_owned()).about("script");
        let help = format!(
            "`sim run {file}` plays it once; `sim explore {file} --faults crash=1` allows one fault",
            file = quoted(given)
        );
        return Err(input::with_position(problem.help(help), given));
    }
    Ok(())
}

fn set_of(call: &Call<'_>, args: &Explore, mut scenario: Scenario) -> RuleSet {
    let file = if is_tour(args) {
        expect_on_tour(&mut scenario, &args.faults);
        scenario.preset.clone()
    } else if call.settings.preset().is_none() {
        scenario.name.clone()
    } else {
        format!("{}-{}", scenario.name, scenario.preset)
    };
    RuleSet {
        label: scenario.preset.clone(),
        file,
        question: question(call, args, scenario),
    }
}

fn stop_of_the_tour(call: &mut Call<'_>, args: &Explore, stop: builtin::RuleSet) -> Result<RuleSet, CallError> {
    let scenario = input::apply_overrides(stop.scenario, TOUR, &call.settings, changes(args), call.out)?;
    overrides::applicable(&scenario, &args.property, TimeModel::Free)?;
    let mut question = question(call, args, scenario);
    // The table has no room for it.
    question.sampling.seeks_remedy = false;
    // With the faults of the tour, a row that expects a loss shows only that loss.
    question.sampling.asks_for_all &= !args.faults.is_empty();
    Ok(RuleSet {
        label: stop.name.to_owned(),
        file: stop.name.to_owned(),
        question,
    })
}

/// Applies the flags of this command to a scenario. The tour gets what a question needs: a consumer to ask about reads, and a
/// crash for each disk that is wiped.
pub fn changes(args: &Explore) -> impl FnOnce(&mut Scenario) -> Result<(), CallError> + '_ {
    |scenario| {
        overrides::faults(scenario, &args.faults)?;
        let is_tour = is_tour(args);
        if is_tour {
            crash_for_each_wipe(&mut scenario.faults);
        }
        if is_tour && args.property.iter().any(|name| name == "no-read-loss") {
            scenario.clients.push(Client::consumer("c2", &scenario.topics[0].name));
        }
        overrides::properties(scenario, &args.property)
    }
}
