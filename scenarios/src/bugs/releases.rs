//! Compares the affected releases on a card with the results of its scenario under the rules of each release.

use sim_cluster::compare::{Plane, under_preset};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_formats::scenario::validate::needed_plane;

use super::Bug;
use super::card::{Layer, Releases};
use super::small::SmallWorld;
use super::trial::{
    ProgressCallback, SamplingResult, SearchResult, TrialError, TrialLimits, cluster_setup, explored, run_search,
    sampler, with_only_property,
};
use super::validate::control;

/// Returns the range on the card that contains this release, if there is one.
pub fn named<'b>(bug: &'b Bug, preset: &str) -> Option<&'b Releases> {
    bug.card.releases.iter().find(|releases| releases.contains(preset))
}

/// Comparison of the card with the model.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The card names the release, and the model finds the bug.
    Found,
    /// The card does not name the release, and the model finds no violation.
    Clean,
    /// The model finds the bug, but the card does not name the release.
    Unnamed,
    /// The card names the release, but the model finds no violation.
    Missed,
    /// The property also fails with the bug's safeguard on, so the release has another fault.
    Other,
}

/// Results of an entry's scenario under the rules of a release.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReleaseResult {
    pub explore: SamplingResult,
    /// Result of the exhaustive search, which runs only if sampling finds no violation.
    pub check: Option<SearchResult>,
    /// Whether a violation is also found with the entry's safeguard on. The release then has another fault that
    /// violates the same property.
    pub despite_safeguard: bool,
}

impl ReleaseResult {
    /// Whether sampling or search found a violation.
    pub fn is_found(&self) -> bool {
        self.explore.found > 0 || self.check.as_ref().is_some_and(|check| check.found)
    }

    /// Compares the results with the card.
    pub fn verdict(&self, is_named: bool) -> Verdict {
        match (self.is_found(), is_named) {
            (true, _) if self.despite_safeguard => Verdict::Other,
            (true, true) => Verdict::Found,
            (true, false) => Verdict::Unnamed,
            (false, true) => Verdict::Missed,
            (false, false) => Verdict::Clean,
        }
    }
}

/// Factor for the length of series if the card names the release but no violation is found.
pub const LONGER: u64 = 10;

/// Tests the scenario of an entry under the rules and on the control plane of a release. The entry's own switches are
/// dropped, and the settings that the card lists for the release are applied. Returns `None` if the release cannot run
/// the scenario, because it has the other control plane or lacks a feature.
///
/// # Errors
/// Fails if the watcher interrupts the trial, or if a search cannot continue.
pub fn under(
    bug: &Bug,
    preset: &str,
    limits: &TrialLimits,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<Option<ReleaseResult>, TrialError> {
    let Some(scenario) = scenario_for_release(bug, preset) else {
        return Ok(None);
    };
    let mut other = bug.clone();
    other.scenario = scenario;
    let mut explore = explored(&other, sampler(bug, limits), limits, on_progress)?;
    let search = |bug: &Bug, small: &SmallWorld, on_progress: &mut ProgressCallback<'_>| {
        let scenario = with_only_property(&bug.card.property, bug.scenario.clone());
        run_search(small.world(&scenario), limits, "check", on_progress)
    };
    let small = SmallWorld::of(bug).map_err(TrialError::Refused)?;
    let check = match explore.found {
        0 => Some(search(&other, &small, on_progress)?),
        _ => None,
    };
    let by_search = check.as_ref().is_some_and(|check| check.found);
    if explore.found == 0 && !by_search && named(bug, preset).is_some() {
        let longer = TrialLimits {
            events: limits.events.saturating_mul(LONGER),
            ..*limits
        };
        explore = explored(&other, sampler(bug, limits), &longer, on_progress)?;
    }
    let despite_safeguard = (explore.found > 0 || by_search) && !bug.card.safeguard.is_empty() && {
        other.scenario = control(&other);
        if by_search {
            search(&other, &small, on_progress)?.found
        } else {
            let as_long = TrialLimits {
                events: explore.events,
                ..*limits
            };
            explored(&other, sampler(bug, limits), &as_long, on_progress)?.found > 0
        }
    };
    Ok(Some(ReleaseResult {
        explore,
        check,
        despite_safeguard,
    }))
}

/// Returns the scenario of an entry under the plain name of a release: on its control plane, with its defaults, and without any
/// switch. Returns `None` if the entry is about the other control plane.
pub fn plain_scenario(bug: &Bug, preset: &str) -> Option<Scenario> {
    if bug.scenario.migration.is_some() && preset != bug.scenario.preset {
        return None;
    }
    let mut scenario = bug.scenario.clone();
    if needed_plane(&scenario.control, preset).is_some() {
        if matches!(bug.card.layer, Layer::Quorum | Layer::ZooKeeper | Layer::Upgrade) {
            return None;
        }
        match scenario.control {
            Control::ZooKeeper { .. } => Plane::Kraft.apply(&mut scenario),
            Control::Kraft { .. } | Control::KraftCombined { .. } => Plane::ZooKeeper.apply(&mut scenario),
        }
    }
    Some(under_preset(&scenario, preset))
}

/// Returns the scenario with which a trial looks for the bug in a release. Returns `None` if the release cannot run it.
fn scenario_for_release(bug: &Bug, preset: &str) -> Option<Scenario> {
    let mut scenario = plain_scenario(bug, preset)?;
    // An unclean election loses records in any scenario, and would hide whether the release has this bug.
    scenario.keep_clean_elections();
    match named(bug, preset) {
        // If the card names a release that cannot run the scenario, the card is wrong, and the trial reports why.
        Some(releases) => Some(changed(&scenario, &releases.with)),
        None => cluster_setup(&scenario).is_ok().then_some(scenario),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(from: &str, to: Option<&str>) -> String {
        let releases = Releases {
            from: from.to_owned(),
            to: to.map(str::to_owned),
            with: Default::default(),
        };
        let names: Vec<&str> = models::rules::releases()
            .map(|preset| preset.name)
            .filter(|name| releases.contains(name))
            .collect();
        names.join(" ")
    }

    #[test]
    fn every_bug_either_runs_under_a_release_or_is_left_out() {
        for bug in &crate::bugs::Catalogue::embedded().expect("the catalogue is valid").bugs {
            for preset in models::rules::releases().map(|preset| preset.name) {
                let scenario = scenario_for_release(bug, preset);
                let builds = scenario.as_ref().map(|scenario| cluster_setup(scenario).is_ok());
                let is_named = named(bug, preset).is_some();
                assert_ne!(builds, Some(false), "{} under {preset}", bug.name);
                if bug.card.layer == Layer::Tiered && preset == "zk-2.8" {
                    assert_eq!((builds, is_named), (None, false), "{} under {preset}", bug.name);
                }
            }
        }
    }

    #[test]
    fn releases_end_with_their_control_plane() {
        assert_eq!(of("zk-2.5", None), "zk-2.5 zk-2.8 zk-3.9");
        let open = of("kraft-4.2", None);
        assert!(
            open.starts_with("kraft-4.2 kraft-4.3 ") && open.ends_with(models::rules::NEWEST),
            "{open}"
        );
        assert_eq!(of("zk-2.0", Some("zk-2.3")), "zk-2.0 zk-2.1 zk-2.3");
        assert_eq!(of("zk-2.3", Some("zk-2.0")), "");
        assert_eq!(of("zk-3.9", Some("kraft-3.3")), "");
    }
}
