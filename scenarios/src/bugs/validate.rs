//! Validates a parsed card against its folder, its scenario, and the budget of its layer.

use std::collections::BTreeMap;

use models::config::TimeModel;
use models::consensus::raft::rules::Rules;
use models::rules;
use models::rules::preset;
use models::terms::faults::Fault;
use sim_formats::build::{names, not_applicable, properties, step_properties};
use sim_formats::scenario::changes::{changed, is_switch, switch_of, switches};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::names::switch_value;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Faults, Scenario, Start};
use sim_formats::scenario::settings::topic_setting;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::spelling::{Listing, did_you_mean, unknown_name};

use super::Bug;
use super::card::{Budgets, Kind as BugKind};
use super::read::FileText;
use crate::builtin;
use crate::diagnosis::case::first_error;
use crate::diagnosis::known::has_fix;

/// Returns all problems of an entry, each with its position in the card or the scenario.
pub fn validate_entry(bug: &Bug, budgets: &Budgets, card: &FileText, scenario: &FileText) -> Vec<Diagnostic> {
    let on_card = [
        property(bug).or_else(|| of_trace(bug)),
        safeguard(bug),
        sampler(bug),
        check_search_budget(bug),
        releases(bug),
    ];
    let on_card = on_card.into_iter().flatten().map(|problem| card.placed(problem));
    let in_scenario = [name(bug), search(bug)];
    let in_scenario = in_scenario
        .into_iter()
        .flatten()
        .map(|problem| scenario.placed(problem));
    let budget = budget(bug, budgets, card, scenario);
    on_card.chain(in_scenario).chain(budget).collect()
}

fn card_error(path: impl Into<String>, sentence: impl Into<String>) -> Diagnostic {
    Diagnostic::error(Kind::Scenario, sentence.into()).about(path.into())
}

/// Reports two entries with the same title.
pub fn same_title(card: &FileText, bug: &Bug, other: &Bug) -> Diagnostic {
    let sentence = format!("{} and {} have the same title", other.name, bug.name);
    card.placed(card_error("title", sentence).help("say what is different about this one"))
}

/// Checks that the scenario has the name of its folder, and that no builtin scenario has the same name.
fn name(bug: &Bug) -> Option<Diagnostic> {
    let Bug { name, scenario, .. } = bug;
    if scenario.name != *name {
        let problem = card_error(
            "name",
            format!(
                "this scenario lies in the folder {name}, but is called {}",
                scenario.name
            ),
        );
        return Some(problem.help(format!("call it {name:?}")));
    }
    let taken = builtin::ALL.iter().find(|other| other.name() == name)?;
    Some(card_error("name", format!("{} is called {name}, too", taken.file())).help("give the folder another name"))
}

/// Checks that a search can play the scenario: it has no script and starts from a settled cluster.
fn search(bug: &Bug) -> Option<Diagnostic> {
    if !bug.scenario.script.is_empty() {
        let problem = card_error(
            "script",
            "a bug has to be found, but this scenario has a script that may walk to it",
        );
        return Some(problem.help("leave the script out; the budget of faults says what may happen"));
    }
    (bug.scenario.start == Start::Cold).then(|| {
        let problem = card_error("start", "a search begins with a settled cluster, not with a cold one");
        problem.help("leave `start` out")
    })
}

fn property(bug: &Bug) -> Option<Diagnostic> {
    let property = &bug.card.property;
    if let Some(unknown) = unknown_name("property", Listing::Command("properties"), property, names().properties) {
        return Some(card_error("property", unknown.message.to_string()).help(unknown.help));
    }
    let without = not_applicable(&bug.scenario, TimeModel::Free);
    if let Some(none) = without.iter().find(|none| none.name == property) {
        let problem = card_error("property", format!("`{property}` is not applicable: {}", none.reason));
        return Some(problem.help("change the scenario, or name the property that the bug violates there"));
    }
    let checked = properties(&bug.scenario).iter().any(|known| known.name == property)
        || step_properties(&bug.scenario)
            .iter()
            .any(|known| known.name == property)
        || sim_formats::build::liveness(&bug.scenario)
            .iter()
            .any(|known| known.name == property);
    (!checked).then(|| {
        let problem = card_error("property", format!("the scenario does not check `{property}`"));
        problem.help("name it in the scenario's `properties`, too")
    })
}

fn sampler(bug: &Bug) -> Option<Diagnostic> {
    let named = bug.card.explore.sampler.as_ref()?;
    let unknown = unknown_name("sampler", Listing::Command("samplers"), named, names().samplers)?;
    Some(card_error("explore.sampler", unknown.message.to_string()).help(unknown.help))
}

/// Checks that the budget of the exhaustive search is within the scenario's budget.
fn check_search_budget(bug: &Bug) -> Option<Diagnostic> {
    bug.card.check.iter().find_map(|(word, number)| {
        let path = format!("check.{word}");
        let Some(fault) = fault(word) else {
            return Some(unknown_fault(&path, word));
        };
        let all = bug.scenario.faults.number(fault);
        (*number > all).then(|| {
            let sentence = format!("the exhaustive search gets {number} of {fault}, but the scenario has {all}");
            card_error(path, sentence).help("it gets a part of the budget")
        })
    })
}

/// Checks that the releases are known presets, older one first, both with the same control plane.
fn releases(bug: &Bug) -> Option<Diagnostic> {
    bug.card.releases.iter().enumerate().find_map(|(index, named)| {
        let path = format!("releases[{index}]");
        let ends = [("from", Some(&named.from)), ("to", named.to.as_ref())];
        let unknown = ends.into_iter().find_map(|(end, name)| {
            let name = name.filter(|name| !rules::releases().any(|preset| preset.name == **name))?;
            Some(card_error(
                format!("{path}.{end}"),
                format!("there is no release `{name}`"),
            ))
        });
        if let Some(problem) = unknown {
            return Some(problem.help("`sim list releases` has them: zk-2.5, kraft-4.0"));
        }
        (!rules::releases().any(|preset| named.contains(preset.name))).then(|| {
            let problem = card_error(path, format!("no release lies in `{named}`"));
            problem.help("the older one comes first, and both have the same control plane")
        })
    })
}

/// Whether a scenario has the same rules under another preset. A scenario without a preset uses the newest one; its trace
/// names the preset that was the newest when it was recorded.
fn are_alike(scenario: &Scenario, other: &str) -> bool {
    let one = scenario.preset.as_str();
    let rules = |name| {
        let mut features = preset(name)?.features;
        // 4.3 and 4.4 differ only in these rules of tiered storage.
        if !scenario.has_tiers() {
            features.remote_last_copied_once = rules::Switch::On;
            features.remote_end_before_expiry = rules::Switch::On;
        }
        Some((features, Rules::of_preset(name)))
    };
    one == other || (rules(one).is_some() && rules(one) == rules(other))
}

/// Checks that the trace belongs to this scenario and violates the property on the card.
fn of_trace(bug: &Bug) -> Option<Diagnostic> {
    let trace = bug.regression.as_ref()?;
    let recorded = trace
        .header
        .violated
        .as_ref()
        .map(|violated| violated.property.as_str());
    let property = &bug.card.property;
    if recorded != Some(property) {
        let shown = recorded.unwrap_or("nothing");
        return Some(card_error(
            "property",
            format!("the regression trace violates {shown}, not {property}"),
        ));
    }
    let (then, now) = (&trace.scenario, &bug.scenario);
    // Only the control run needs the fixes of other bugs, so the trace may lack them.
    let mut needed = now.switches.clone();
    needed.retain(|switch, _| then.switches.contains_key(switch) || !has_fix(now, switch));
    let same = then.name == now.name && then.switches == needed;
    (!same || !are_alike(now, &then.preset)).then(|| {
        let sentence = "the regression trace was recorded with other rules than those of the scenario";
        let help = format!("record it again: sim explore {}, and keep the trace", bug.name);
        card_error("entry", sentence).help(help)
    })
}

/// Returns the fault kind with this name. `power_all` means `power-all`.
pub fn fault(word: &str) -> Option<Fault> {
    let word = word.replace('_', "-");
    Fault::ALL.iter().copied().find(|fault| fault.name() == word)
}

fn unknown_fault(path: &str, word: &str) -> Diagnostic {
    let known: Vec<&str> = Fault::ALL.iter().map(|fault| fault.name()).collect();
    let unknown = unknown_name("fault", Listing::Command("faults"), word, &known);
    let unknown = unknown.expect("a fault that was not found has no known name");
    card_error(path, unknown.message.to_string()).help(unknown.help)
}

/// Checks that the scenario's faults equal the budget of its layer with the changes on the card.
fn budget(bug: &Bug, budgets: &Budgets, card: &FileText, scenario: &FileText) -> Option<Diagnostic> {
    let layer = bug.card.layer;
    let Some(published) = budgets.get(&layer) else {
        let problem = card_error("layer", format!("budgets.ron has no budget for {layer}"));
        let problem = problem.help("add one there: it is the same for all bugs of the layer");
        return Some(card.placed(problem));
    };
    let wanted = match with_beyond(published, &bug.card.beyond).and_then(|more| without(more, &bug.card.without)) {
        Ok(wanted) => wanted,
        Err(problem) => return Some(card.placed(*problem)),
    };
    let faults = &bug.scenario.faults;
    let commands = usize::from(bug.card.beyond.get(Fault::Admin.name()).copied().unwrap_or(0));
    let (shared, own) = faults.admin.split_at(published.admin.len().min(faults.admin.len()));
    let same_commands = shared == published.admin && own.len() == commands;
    let numbers = Fault::ALL.iter().filter(|fault| **fault != Fault::Admin);
    let mut differ = numbers.filter(|fault| faults.number(**fault) != wanted.number(**fault));
    let sentence = match (differ.next(), same_commands) {
        (None, true) => return None,
        (Some(fault), _) => format!(
            "the scenario has {} of {fault}, but the budget of {layer} and the card come to {}",
            faults.number(*fault),
            wanted.number(*fault)
        ),
        (None, false) if commands == 0 => format!("the operator commands are not those of {layer}"),
        (None, false) => format!("the operator commands are not those of {layer}, then {commands} more"),
    };
    let text = ron_options().to_string(&wanted);
    let text = text.expect("a budget holds numbers and commands only");
    let text = text.replace(',', ", ").replace(':', ": ");
    let problem = card_error("faults", sentence);
    let help = format!("write `faults: {text}`, or say on the card what it needs beyond the budget");
    Some(scenario.placed(problem.help(help)))
}

/// Adds the card's additional faults to a budget. The scenario itself adds operator commands.
pub fn with_beyond(budget: &Faults, beyond: &BTreeMap<String, u8>) -> Result<Faults, Box<Diagnostic>> {
    let mut wanted = budget.clone();
    for (word, more) in beyond {
        let path = format!("beyond.{word}");
        let fault = fault(word).ok_or_else(|| unknown_fault(&path, word))?;
        if *more == 0 {
            let problem = card_error(path, "nothing more is nothing beyond the budget");
            return Err(Box::new(problem.help("leave it out")));
        }
        if let Some(number) = wanted.number_mut(fault) {
            *number = number.saturating_add(*more);
        }
    }
    Ok(wanted)
}

/// Removes the fault kinds that a card leaves out.
fn without(mut budget: Faults, left_out: &[String]) -> Result<Faults, Box<Diagnostic>> {
    for (place, word) in left_out.iter().enumerate() {
        let path = format!("without[{place}]");
        let fault = fault(word).ok_or_else(|| unknown_fault(&path, word))?;
        match budget.number_mut(fault) {
            Some(number) if *number > 0 => *number = 0,
            _ => {
                let problem = card_error(path, format!("the budget has no {fault}"));
                return Err(Box::new(problem.help("leave it out")));
            }
        }
    }
    Ok(budget)
}

/// Checks that the safeguard changes the scenario, and that the result can be played.
fn safeguard(bug: &Bug) -> Option<Diagnostic> {
    let guarded = &bug.card.safeguard;
    if guarded.is_empty() {
        if matches!(bug.card.kind, BugKind::Accepted(_)) {
            return None;
        }
        let problem = card_error("safeguard", "without a safeguard there is no control run");
        return Some(problem.help("write `fix: {\"switch\": \"on\"}`"));
    }
    ineffective(&bug.scenario, guarded)
}

/// Returns a problem if a safeguard does not change the scenario, or if the result cannot be played.
pub fn ineffective(scenario: &Scenario, safeguard: &BTreeMap<String, ConfigValue>) -> Option<Diagnostic> {
    // The scenario may already have a part of a fix with several switches.
    let is_changed = safeguard
        .iter()
        .any(|(key, value)| no_change(scenario, key, value).is_none());
    let mut suspects = safeguard.iter().filter(|(key, _)| !is_changed || !is_switch(key));
    let unchanged = suspects.find_map(|(key, value)| no_change(scenario, key, value));
    if unchanged.is_some() || safeguard.is_empty() {
        return unchanged;
    }
    let first = first_error(&changed(scenario, safeguard))?;
    let mut problem = card_error(
        "safeguard",
        format!("the control run cannot be played: {}", first.message),
    );
    problem.help = first.help;
    Some(problem)
}

/// Returns a problem if a safeguard changes nothing.
fn no_change(scenario: &Scenario, key: &str, value: &ConfigValue) -> Option<Diagnostic> {
    let path = format!("safeguard[{key:?}]");
    let same = if is_switch(key) {
        switch_of(scenario, key).is_some_and(|now| now == switch_value(value))
    } else if topic_setting(key).is_some() {
        let now = |topic: &sim_formats::scenario::schema::Topic| topic.config.get(key) == Some(value);
        scenario.topics.iter().all(now)
    } else {
        let known = switches();
        let problem = card_error(path, format!("there is no switch and no topic setting `{key}`"));
        return Some(match did_you_mean(key, known) {
            Some(name) => problem.help(format!("did you mean `{name}`?")),
            None => problem.help("write `sim list switches` for all switches"),
        });
    };
    same.then(|| {
        let problem = card_error(
            path,
            format!("`{key}` is {value} in the scenario, too: the control run is the same run"),
        );
        problem.help("the scenario has the safeguard off, the card says its value in the control run")
    })
}

/// Returns the scenario of the control run, which has the safeguard on.
pub fn control(bug: &Bug) -> Scenario {
    changed(&bug.scenario, &bug.card.safeguard)
}
