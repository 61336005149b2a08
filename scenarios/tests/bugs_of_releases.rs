//! Each bug of the catalogue is found under the plain name of each release that its card lists, or the verdict names it as a gap.
//!
//! The evidence is a trace that violates the card's property under that release. Old releases have several bugs that violate the same
//! property, so the test counts how well a trace is tied to its bug. It fails if a release looks green.

use std::collections::BTreeMap;
use std::ops::Range;

use models::rules::releases;
use scenarios::bugs::releases::{named, plain_scenario};
use scenarios::bugs::small::SmallWorld;
use scenarios::bugs::{Bug, Catalogue};
use scenarios::diagnosis::case::Case;
use scenarios::diagnosis::gaps::{Exercise, Gap, Gaps};
use sim_explorer::{Exact, explore_whole, search_exactly};
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use crate::sample::sample;

/// The explorations for one bug in one release, and the events of each.
const SEEDS: u64 = 24;
const EVENTS: u64 = 40_000;
/// If these find nothing: the work of a symbolic search in the small world, and then more explorations.
const WORK: u64 = 20_000_000;
const SEEDS_OF_RARE_BUG: u64 = 400;
/// A search gives up after so many violations that the safeguard does not cure.
const OTHER_VIOLATIONS_MAX: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    /// The stored trace, or that of a later release, violates the property, and the card's safeguard cures it.
    Replayed,
    /// The same for a trace that a search has found in this release.
    Searched,
    /// The steps of the bug violate the property, but this release needs more than the card's safeguard to cure them.
    ReplayedWithOtherBugs,
    /// A search finds violations of the property, but none that the card's safeguard cures.
    BehindOtherBugs,
    /// The bug needs a race that the preset closes, and a green verdict says so.
    NamedAsGap,
    Missing,
}

/// Returns the scenario of a bug under a release. Of the card's changes, it has only ELR, which an operator turns on.
fn scenario_of(bug: &Bug, release: &str) -> Scenario {
    let mut of_operator = named(bug, release).unwrap().with.clone();
    of_operator.retain(|switch, _| switch == "elr");
    Scenario {
        properties: vec![bug.card.property.clone()],
        ..changed(&plain_scenario(bug, release).unwrap(), &of_operator)
    }
}

fn is_named_as_gap(bug: &Bug, scenario: &Scenario) -> bool {
    let gaps = Gaps::of(scenario, &build(scenario, None).unwrap(), Exercise::default());
    let names_it = |gap: &Gap| matches!(gap, Gap::ClosedRace { bug: name, .. } if *name == bug.name);
    gaps.all.iter().any(names_it)
}

/// A risk that Kafka accepts may have no safeguard.
fn shows(bug: &Bug, case: &Case) -> bool {
    bug.card.safeguard.is_empty() || case.is_cured_by(&bug.card.safeguard)
}

/// Takes the steps of a case in the release of a scenario. The case keeps its brokers and clients.
fn repeated_under(case: &Case, release: &Scenario) -> Option<Case> {
    case.repeated_in(&Scenario {
        preset: release.preset.clone(),
        control: release.control.clone(),
        switches: release.switches.clone(),
        unclean_default: release.unclean_default,
        ..case.scenario.clone()
    })
}

/// Explores the small world of a bug and its whole scenario in turn, until a violation is this bug.
fn search(bug: &Bug, release: &Scenario) -> Result<Case, Evidence> {
    // `sim check` and `sim explore` do the same as soon as they have met an unclean election.
    let mut whole = release.clone();
    whole.keep_clean_elections();
    let worlds = [SmallWorld::of(bug).unwrap().world(&whole), whole];
    let explored = |seeds: Range<u64>| {
        seeds.zip(worlds.iter().cycle()).filter_map(|(seed, scenario)| {
            let found = explore_whole(&build(scenario, None).ok()?.plan(), seed, EVENTS).found?;
            let scenario = scenario.clone();
            Some(Case { scenario, found })
        })
    };
    let exactly = || {
        let scenario = worlds[0].clone();
        let Exact::Violated(found) = search_exactly(&build(&scenario, None).ok()?.plan(), WORK) else {
            return None;
        };
        Some(Case { scenario, found })
    };
    match first_of_bug(bug, explored(0..SEEDS)) {
        Err(Evidence::Missing) => {
            let rare = exactly().or_else(|| explored(SEEDS..SEEDS_OF_RARE_BUG).next());
            first_of_bug(bug, rare.into_iter())
        }
        result => result,
    }
}

/// Returns the first of these violations that is this bug.
fn first_of_bug(bug: &Bug, violations: impl Iterator<Item = Case>) -> Result<Case, Evidence> {
    let mut without_trace = Evidence::Missing;
    for mut case in violations.take(OTHER_VIOLATIONS_MAX) {
        without_trace = Evidence::BehindOtherBugs;
        // A long trace can be cured by chance, because any other rule changes its later steps.
        if shows(bug, &case) {
            case.shrink(2_000, &|| false);
            if shows(bug, &case) {
                return Ok(case);
            }
        }
    }
    Err(without_trace)
}

/// Looks for a bug in a release. `cases` are the traces that have shown it so far.
fn evidence(bug: &Bug, release: &str, cases: &mut Vec<Case>) -> Evidence {
    let scenario = scenario_of(bug, release);
    if is_named_as_gap(bug, &scenario) {
        return Evidence::NamedAsGap;
    }
    let repeated: Vec<Case> = cases
        .iter()
        .filter_map(|case| repeated_under(case, &scenario))
        .collect();
    if repeated.iter().any(|case| shows(bug, case)) {
        return Evidence::Replayed;
    }
    if !repeated.is_empty() {
        return Evidence::ReplayedWithOtherBugs;
    }
    match search(bug, &scenario) {
        Ok(case) => {
            cases.push(case);
            Evidence::Searched
        }
        Err(evidence) => evidence,
    }
}

#[test]
#[ignore = "slow"]
fn each_bug_is_found_under_the_plain_name_of_each_of_its_releases_or_named_as_a_gap() {
    let mut pairs: BTreeMap<Evidence, Vec<String>> = BTreeMap::new();
    let mut bugs = Catalogue::embedded().unwrap().bugs;
    bugs.retain(|bug| !bug.card.releases.is_empty());
    for bug in sample(bugs, 16) {
        let trace = bug.regression.as_ref().unwrap();
        let mut cases = vec![Case {
            found: trace.built().unwrap().violation_of(&trace.decisions()).unwrap(),
            scenario: trace.scenario.clone(),
        }];
        let releases: Vec<_> = releases()
            .filter(|release| named(&bug, release.name).is_some())
            .collect();
        // The latest release has the fewest other bugs, so its trace is the best one for the earlier releases.
        for release in releases.into_iter().rev() {
            let evidence = evidence(&bug, release.name, &mut cases);
            let pair = format!("{} under {}", bug.name, release.name);
            println!("{pair}: {evidence:?}");
            pairs.entry(evidence).or_default().push(pair);
        }
    }
    for (evidence, pairs) in &pairs {
        println!("{evidence:?}: {}", pairs.len());
    }
    assert_eq!(pairs.get(&Evidence::Missing), None);
}
