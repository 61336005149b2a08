//! Finds the known bug behind a violation: the one whose fix prevents it. Each command that names a cause asks here.
//!
//! The ranking repeats only the run itself. Where it leaves a tie or no candidate, short searches decide.

use checker::explore::Found;
use models::config::TimeModel;
use sim_explorer::{Options, explore_with};
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::known::{self, Known, has_fix, newest_preset};
use crate::diagnosis::ranking::{fixed_in, identify_quickly, ranked};
use crate::diagnosis::repeatable::Repeatable;
use crate::diagnosis::small::small_scenario;

/// The events of a search with the faults of a trace. It takes about a tenth of a second.
const EVENTS: u64 = 30_000;

/// Returns the bug that explains a violation, or the risk that Kafka accepts.
pub(crate) fn attribute(case: &Case) -> Option<&'static Known> {
    suspects(case).first().copied()
}

/// Like `attribute`, but only for the entries that each search goes on past.
pub fn identify(case: &Case) -> Option<&'static Known> {
    attribute(case).filter(|known| known.is_listed)
}

/// Returns another bug that explains a violation as well as this one does.
pub(crate) fn rival_of(bug: &Known, case: &Case) -> Option<&'static Known> {
    let tied = suspects(case);
    let rival = tied.iter().find(|other| other.fix() != bug.fix())?;
    tied.contains(&bug).then_some(rival)
}

/// Breaks a tie with a short search for each fix, because only the right fix also prevents the similar runs.
fn suspects(case: &Case) -> Vec<&'static Known> {
    // The faults of a bug may lie in the steps that the search has continued.
    let case = &case.whole();
    let tied = likeliest(case, || case.is_absent_in_newest());
    if tied.iter().all(|bug| bug.fix() == tied[0].fix()) {
        return tied;
    }
    let question = case.small_question();
    let mut confirmed = tied.clone();
    confirmed.retain(|bug| !case.is_found_in(&changed(&question, &bug.fix())));
    if confirmed.is_empty() { tied } else { confirmed }
}

/// Returns the entries that share the best rank, or else the last of several bugs that only all their fixes together prevent.
pub(crate) fn likeliest(run: &dyn Repeatable, is_absent_in_newest: impl Fn() -> bool) -> Vec<&'static Known> {
    let best = ranked(run);
    if best.is_empty() && !run.is_allowed() {
        return Vec::from_iter(last_of_several(run).filter(|bug| !bug.is_historic() || is_absent_in_newest()));
    }
    best
}

/// A run can pass two gaps of which each alone lets it through, so that no single fix prevents its violation. Adds the released fixes
/// in the order of their releases, then those of the open bugs with its signature, and returns the bug whose fix ends the violation.
fn last_of_several(run: &dyn Repeatable) -> Option<&'static Known> {
    let mut scenario = run.scenario().clone();
    let (marks, is_stock) = (
        run.marks(),
        scenario.switches.keys().all(|switch| has_fix(&scenario, switch)),
    );
    let is_open = |bug: &Known| is_stock && bug.is_listed && bug.is_about(run.property()) && bug.has_marks(&marks);
    let is_suspect = |bug: &&Known| (bug.is_historic() || is_open(bug)) && bug.is_in_release(run.scenario());
    let mut suspects = Vec::from_iter(known::catalogue().iter().filter(is_suspect));
    suspects.sort_by_key(|bug| fixed_in(bug));
    suspects.into_iter().find(|bug| {
        let next = changed(&scenario, &bug.fix());
        let appears = run.appears_in(&next);
        if appears == Some(true) {
            scenario = next;
        }
        appears == Some(false)
    })
}

/// Returns the bug or the accepted risk by which the same steps also lose the record with the recommended settings.
pub(crate) fn behind_settings(case: &Case) -> Option<&'static Known> {
    // They allow a loss in a blackout, too.
    let faults = small_scenario(case).faults;
    if faults.power_all > 0 {
        return None;
    }
    let mut recommended = case.scenario.clone();
    let config = case.built().config;
    let replicas = config.partitions.iter().map(|placed| placed.assignment.len()).max()?;
    // Against one rack, they need a copy outside it.
    let is_one_rack = faults.listed().count() == 1 && faults.rack_power + faults.rack_wipe == 1;
    let min_isr = if is_one_rack { replicas } else { 2 };
    let is_higher = config
        .topics
        .iter()
        .any(|topic| usize::from(topic.settings.min_isr) < min_isr);
    if replicas < 2 || !is_higher || !recommended.set("min.insync.replicas", &min_isr.to_string()) {
        return None;
    }
    let same = case.repeated_in(&recommended)?;
    if same.is_allowed() {
        return None;
    }
    attribute(&same)
}

impl Case {
    /// Whether its release is an old one, and the newest release does not have the violation.
    pub(crate) fn is_absent_in_newest(&self) -> bool {
        let small = self.small_question();
        let mut newest = small.clone();
        newest_preset(self.built().config.control).clone_into(&mut newest.preset);
        newest.switches.retain(|switch, _| has_fix(&small, switch));
        newest.preset != small.preset && self.repeated_in(&newest).is_none() && !self.is_found_in(&newest)
    }

    /// Returns a scenario with only its faults and its property.
    fn small_question(&self) -> Scenario {
        checking(&small_scenario(self), &[self.property()])
    }

    /// Whether a short search finds its violation without another explanation. The search also continues each part of its run.
    fn is_found_in(&self, scenario: &Scenario) -> bool {
        let Ok(built) = build(scenario, Some(TimeModel::Free)) else {
            return true;
        };
        let is_explained = |found: &Found| {
            let other = Case::new(scenario, found.clone());
            other.is_allowed() || identify_quickly(&other).is_some()
        };
        let possible = self.possible_steps_in(&built);
        (0..4).rev().any(|quarters| {
            let options = Options {
                events: Some(EVENTS / 4),
                start: &possible[..possible.len() * quarters / 4],
                is_ignored: &is_explained,
                ..Options::default()
            };
            explore_with(&built.config, &built.plan(), 0, options).found.is_some()
        })
    }
}
