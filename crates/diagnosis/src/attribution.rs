//! Finds the known bug behind a violation without a clock. Each command that names a cause asks here.

use models::config::TimeModel;
use models::rules::Features;
use sim_explorer::{Options, explore_with};
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use crate::case::{Case, checking};
use crate::catalogue::{Catalogue, Repeatable, attribute_run, bugs_in, of_release};
use crate::known::{self, Known, KnownKind, identify, newest_preset, newest_values};
use crate::small::small_scenario;

/// The events of a search with the faults of a trace. It takes about a tenth of a second.
const EVENTS: u64 = 30_000;

/// Returns the bug of the release that explains a violation which the settings do not allow, or the risk that Kafka accepts.
pub fn attribute(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    // A bug is listed with its first invariant, which the run has then broken on its way to the harm.
    let of_invariant = || {
        let earlier = case.with_properties_of(&checking(&case.scenario, &[]))?;
        if earlier.property() == case.property() {
            return None;
        }
        let bug = identify(&earlier).or_else(|| of_release(catalogue, &earlier))?;
        (bug.kind == KnownKind::Defect && (bug.fix().is_empty() || case.is_cured_by_fix_of(bug))).then_some(bug)
    };
    let find = || {
        of_release(catalogue, case)
            .or_else(of_invariant)
            .or_else(|| as_in_newest_release(catalogue, case))
            .or_else(|| by_search(catalogue, case))
            .or_else(|| by_other_part_of_fix(catalogue, case))
            .or_else(|| fixed_since(catalogue, case))
            .or_else(|| by_several_fixes(catalogue, case))
    };
    identify(case).or_else(|| attribute_run(catalogue, case, &find))
}

/// Returns the bug or the accepted risk by which the same steps also lose the record with the recommended settings.
pub(crate) fn behind_settings(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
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
    attribute(catalogue, &same)
}

fn in_newest_release(case: &Case, scenario: Scenario) -> Scenario {
    let preset = newest_preset(case.built().config.control).to_owned();
    Scenario { preset, ..scenario }
}

/// Returns a bug whose fix cures a run, if a search finds nothing with all fixes that Kafka has released. One fix is not enough if
/// several bugs have this harm. The rules decide whether the release has the bug, because a card lists only those that its trace fits.
fn fixed_since(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    if !case.scenario.switches.is_empty() {
        return None;
    }
    let fixed = catalogue()
        .iter()
        .filter(|bug| bug.fixed_in.is_some() && bug.known.kind == KnownKind::Defect);
    let suspects = fixed.filter(|bug| bug.has_rules_of(&case.scenario) && case.is_cured_by_fix_of(&bug.known));
    // A fix that makes many steps impossible proves the least.
    let steps_kept = |bug: &&Known| {
        let built = build(&changed(&case.scenario, &bug.fix()), Some(TimeModel::Free));
        built.map_or(0, |built| case.possible_steps_in(&built).len())
    };
    let bug = suspects.map(|bug| &bug.known).max_by_key(steps_kept)?;
    is_absent_in_newest(case).then_some(bug)
}

/// A run can pass two gaps of which each alone lets it through, so that no single fix cures it. Adds the released fixes one by one,
/// and returns the bug whose fix ends the violation.
fn by_several_fixes(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    let mut fixed = catalogue()
        .iter()
        .filter(|bug| {
            bug.fixed_in.is_some() && bug.known.kind == KnownKind::Defect && bug.is_in_release(&case.scenario)
        })
        .filter(|bug| !case.is_cured_by_fix_of(&bug.known));
    let mut scenario = case.scenario.clone();
    let last = fixed.find(|bug| {
        let next = changed(&scenario, &bug.known.fix());
        let appears = case.appears_in(&next);
        if appears == Some(true) {
            scenario = next;
        }
        appears == Some(false)
    })?;
    is_absent_in_newest(case).then_some(&last.known)
}

/// Whether the release of a case is an old one, and neither its steps nor a search have its violation in the newest release.
pub(crate) fn is_absent_in_newest(case: &Case) -> bool {
    let small = checking(&small_scenario(case), &[case.property()]);
    let mut newest = in_newest_release(case, small.clone());
    newest.switches.retain(|switch, _| known::has_fix(&small, switch));
    newest.preset != small.preset && case.repeated_in(&newest).is_none() && !is_found_in(&newest, case)
}

/// Returns the bug that the same steps show in the newest release, if this one has it, too. Its fix may build on later fixes.
fn as_in_newest_release(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    let newest = in_newest_release(case, case.scenario.clone());
    let known = identify(&case.repeated_in(&newest)?)?;
    catalogue()
        .iter()
        .any(|bug| bug.known.name == known.name && bug.is_in_release(&case.scenario))
        .then_some(known)
}

/// Returns a bug of the release with whose fix neither the steps nor a search have the violation. A fix can also just make a step
/// impossible, so the search counts only if it finds the violation without the fix.
fn by_search(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    let with_fixes = bugs_in(catalogue, &case.scenario)
        .map(|bug| known::all().iter().find(|known| known.name == bug.name).unwrap_or(bug));
    let mut suspects = with_fixes
        .filter(|bug| bug.kind == KnownKind::Defect && case.is_cured_by_fix_of(bug))
        .peekable();
    suspects.peek()?;
    let small = checking(&small_scenario(case), &[case.property()]);
    is_found_in(&small, case).then(|| suspects.find(|bug| !is_found_in(&changed(&small, &bug.fix()), case)))?
}

/// The card of a bug names one switch, but its ticket can have several. Returns a bug of the release whose other switch cures a run.
fn by_other_part_of_fix(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    bugs_in(catalogue, &case.scenario).find(|bug| {
        let of_ticket = Features::TABLE
            .iter()
            .filter(|(_, ticket, _)| ticket.eq_ignore_ascii_case(&bug.name));
        let mut switches: Vec<String> = of_ticket.map(|(switch, ..)| (*switch).to_owned()).collect();
        switches.retain(|switch| !bug.fix().contains_key(switch) && !case.scenario.switches.contains_key(switch));
        let fixed = changed(&case.scenario, &newest_values(case, switches.iter()));
        case.is_absent_in(&fixed) && !is_found_in(&checking(&fixed, &[case.property()]), case)
    })
}

/// Whether a search finds the violation of a case without another explanation. It also continues each part of its run.
fn is_found_in(scenario: &Scenario, case: &Case) -> bool {
    let Ok(built) = build(scenario, Some(TimeModel::Free)) else {
        return true;
    };
    let is_explained = |found: &checker::explore::Found| {
        let other = Case::new(scenario, found.clone());
        other.is_allowed() || identify(&other).is_some()
    };
    let possible = case.possible_steps_in(&built);
    (0..4).rev().any(|quarters| {
        let start = &possible[..possible.len() * quarters / 4];
        let options = Options {
            events: Some(EVENTS / 4),
            start,
            is_ignored: &is_explained,
            ..Options::default()
        };
        explore_with(&built.config, &built.plan(), 0, options).found.is_some()
    })
}
