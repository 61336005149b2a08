//! Searches one cell under two sets of rules, and decides under which of them each violation happens.

use std::collections::BTreeMap;

use sim_formats::build::Refusal;
use sim_formats::scenario::changes::{changed, switch_of};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::gaps::Gap;
use crate::diagnosis::judge::Judged;
use crate::diagnosis::repeatable::may_have_read;
use crate::diagnosis::search::{Effort, Searched, search};
use crate::diagnosis::small::small_scenario;

/// Before a change is blamed for a violation, the search without it has at least this effort, however short the sweep is.
const BLAME_EVENTS_MIN: u64 = 30_000;
const BLAME_WORK_MIN: u64 = 1_000_000;

/// The changed switches with their new values.
pub type Changes = BTreeMap<String, ConfigValue>;

/// The effect of a change on a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// It was found only with the change.
    Breaks,
    /// It was found with and without the change.
    Stays,
    /// It was found only without the change, but the search with the change has not covered all states.
    Unseen,
    /// It was found without the change, and no state has it with the change.
    Cures,
}

/// The result of one cell.
pub struct Compared {
    pub violations: Vec<(Effect, Judged)>,
    /// Whether the searches have seen all states, with all faults and properties.
    pub is_decided: bool,
    /// Whether the search under the new rules has ended the runs that met a known bug.
    pub is_reduced: bool,
    /// The gaps of that search.
    pub gaps: Vec<Gap>,
    /// Whether a run has read a changed switch. Otherwise the runs are the same under both sets of rules.
    pub is_affected: bool,
}

/// Searches a scenario without and with these changes.
pub fn compare(scenario: &Scenario, changes: &Changes, effort: Effort) -> Result<Compared, Refusal> {
    let before = search(scenario, effort)?;
    if !changes.keys().any(|switch| may_have_read(before.reads, switch)) {
        return Ok(Compared {
            is_decided: before.is_decided(),
            is_reduced: before.is_reduced(),
            gaps: before.gaps,
            violations: before
                .violations
                .into_iter()
                .map(|judged| (Effect::Stays, judged))
                .collect(),
            is_affected: false,
        });
    }
    let after = search(&changed(scenario, changes), effort)?;
    let earlier_value = |switch: &String| Some((switch.clone(), ConfigValue::Text(switch_of(scenario, switch)?)));
    let undone: Changes = changes.keys().filter_map(earlier_value).collect();
    let is_in =
        |searched: &Searched, judged: &Judged| searched.violations.iter().any(|own| own.name() == judged.name());
    let longer = Effort {
        events: 3 * effort.events,
        ..effort
    };
    let before_blame = Effort {
        events: longer.events.max(BLAME_EVENTS_MIN),
        work: effort.work.max(BLAME_WORK_MIN),
        ..effort
    };
    let mut violations = Vec::new();
    for judged in &before.violations {
        let stays = is_in(&after, judged) || happens_with(judged, changes, longer)?;
        let effect = match stays {
            true => Effect::Stays,
            false if after.is_decided() => Effect::Cures,
            false => Effect::Unseen,
        };
        violations.push((effect, judged.clone()));
    }
    for judged in after.violations.iter().filter(|judged| !is_in(&before, judged)) {
        let is_old = happens_with(judged, &undone, before_blame)?;
        violations.push((if is_old { Effect::Stays } else { Effect::Breaks }, judged.clone()));
    }
    Ok(Compared {
        violations,
        is_decided: before.is_decided() && after.is_decided(),
        is_reduced: after.is_reduced(),
        gaps: after.gaps,
        is_affected: true,
    })
}

/// Whether a violation that one search has missed happens under its rules, too. Tries the same steps, and then a search of
/// their small scenario.
fn happens_with(judged: &Judged, rules: &Changes, effort: Effort) -> Result<bool, Refusal> {
    let case = &judged.case;
    if case.repeated_in(&changed(&case.scenario, rules)).is_some() {
        return Ok(true);
    }
    let searched = search(&changed(&small_scenario(case), rules), effort)?;
    Ok(searched.violations.iter().any(|other| other.name() == judged.name()))
}
