//! Selects what to search: one scenario, or that scenario under each release of a list.

use models::config::TimeModel;
use scenarios::ask::Question;
use scenarios::diagnosis::answer::text::release_title;
use sim_formats::fixes::LaterRules;
use sim_formats::scenario::schema::{Faults, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::quote::quoted;

use super::Call;
use super::limits::{is_tour, question, refuse_explorer};
use crate::args::Explore;
use crate::exit::CallError;
use crate::idle_settings::warn_in_search;
use crate::input::TOUR;
use crate::subject::{apply_question, refuse_ignored_fields};
use crate::{input, overrides, steps};

/// One scenario under one set of rules.
pub struct RuleSet {
    /// The name in the JSON and in saved parts.
    pub label: String,
    /// The name of its row in a table.
    pub title: String,
    /// The fixes that the model has, although the release that the user has named in a list does not.
    pub later_rules: Option<LaterRules>,
    /// The base name of its trace files.
    pub file: String,
    /// Its scenario has the changes of the command line.
    pub question: Question,
}

impl RuleSet {
    pub fn new(label: &str, question: Question) -> Self {
        Self {
            label: label.to_owned(),
            title: release_title(&question.scenario, ""),
            later_rules: None,
            file: label.to_owned(),
            question,
        }
    }

    /// Returns true if its runs are plays.
    pub fn has_script(&self) -> bool {
        !self.question.scenario.script.is_empty()
    }
}

/// Returns the sets of rules for a call.
pub fn of(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    if !call.settings.releases.is_empty() {
        return of_each_release(call, args, given);
    }
    Ok(vec![of_scenario(call, args, given)?])
}

/// Asks under each release of `--release a,b` exactly what a call with only that release would ask.
fn of_each_release(call: &mut Call<'_>, args: &Explore, given: &str) -> Result<Vec<RuleSet>, CallError> {
    let mut sets = Vec::new();
    for name in call.settings.releases.clone() {
        call.settings.flag("preset", Some(&name));
        let mut set = of_scenario(call, args, given)?;
        set.title = release_title(&set.question.scenario, &name);
        set.later_rules = call.out.later_rules.take();
        set.question.sampling.seeks_remedy = false;
        sets.push(set);
    }
    call.settings.flag("preset", Some(""));
    Ok(sets)
}

fn of_scenario(call: &mut Call<'_>, args: &Explore, given: &str) -> Result<RuleSet, CallError> {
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
    Ok(set_of(call, args, scenario))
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

pub fn set_of(call: &Call<'_>, args: &Explore, scenario: Scenario) -> RuleSet {
    let file = if is_tour(args) {
        scenario.preset.clone()
    } else if call.settings.preset().is_none() {
        scenario.name.clone()
    } else {
        format!("{}-{}", scenario.name, scenario.preset)
    };
    let label = scenario.preset.clone();
    RuleSet {
        file,
        ..RuleSet::new(&label, question(call, args, scenario))
    }
}

/// Applies the flags of this command to a scenario.
pub fn changes(args: &Explore) -> impl FnOnce(&mut Scenario) -> Result<(), CallError> + '_ {
    |scenario| {
        apply_question(
            scenario,
            args.scenario.as_deref().unwrap_or(TOUR),
            &args.faults,
            &args.property,
        )
    }
}
