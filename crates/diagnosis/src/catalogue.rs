//! The bugs of the catalogue and the findings, as a search needs them. The crate `scenarios` has their files, and fills this list.

use std::sync::OnceLock;

use models::config::TimeModel;
use models::rules::plane;
use sim_formats::scenario::changes::switch_of;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use crate::case::Case;
use crate::known::{Known, KnownKind, has_fix};

/// Returns all bugs. It is a function because most answers need none of them, and reading them takes time.
pub type Catalogue = fn() -> &'static [Catalogued];

/// A bug with its releases and its traces.
pub struct Catalogued {
    /// Its signature has only its property and its fix.
    pub known: Known,
    /// The releases that have it.
    pub presets: Vec<&'static str>,
    /// The releases that have fixed it, in words.
    pub fixed_in: Option<String>,
    pub trace_texts: Vec<&'static str>,
    pub traces: OnceLock<Vec<TraceFile>>,
}

impl Catalogued {
    /// Returns its traces without a clock.
    pub fn traces(&self) -> &[TraceFile] {
        self.traces.get_or_init(|| {
            let parse =
                |text: &&str| TraceFile::parse(&self.known.name, text).expect("a test replays each embedded trace");
            let all = self.trace_texts.iter().map(parse);
            all.filter(|trace| trace.pace() == TimeModel::Free).collect()
        })
    }

    /// Whether the release of a scenario has it. A scenario that sets the switch of its fix has decided that itself.
    pub fn is_in_release(&self, scenario: &Scenario) -> bool {
        let fix = self.known.fix();
        if fix.keys().any(|switch| scenario.switches.contains_key(switch)) {
            return false;
        }
        if plane(&scenario.preset).is_some() {
            return self.presets.contains(&scenario.preset.as_str());
        }
        // The rules of a KIP are no release, so the values of their switches decide.
        let has_same_rules = |trace: &TraceFile| {
            fix.keys()
                .all(|switch| switch_of(&trace.scenario, switch) == switch_of(scenario, switch))
        };
        !self.presets.is_empty()
            && !self.known.missing_fixes(scenario).is_empty()
            && self.traces().iter().any(has_same_rules)
    }
}

/// Returns the bug that a shrunk trace shows: that of its own scenario, or one of its release whose fix cures it.
pub fn attribute(catalogue: Catalogue, case: &Case) -> Option<&'static Known> {
    let cures = |bug: &&Catalogued| !bug.known.fix().is_empty() && case.is_cured_by(&bug.known.fix());
    let named = catalogue().iter().find(|bug| bug.known.name == case.scenario.name);
    if let Some(bug) = named.filter(cures) {
        return Some(&bug.known);
    }
    // No release is to blame for a trace that needs a rule which the scenario has changed.
    let mut stock = case.scenario.clone();
    let is_fix = |switch: &String| {
        let mut of_switch = catalogue().iter().filter(|bug| bug.known.fix().contains_key(switch));
        of_switch.any(|bug| {
            bug.presets.contains(&case.scenario.preset.as_str()) && bug.known.missing_fixes(&case.scenario).is_empty()
        })
    };
    stock
        .switches
        .retain(|switch, _| has_fix(&case.scenario, switch) || is_fix(switch));
    case.repeated_in(&stock)?;
    // A bug that has a signature of its own is recognised only by that.
    let has_signature = |bug: &Catalogued| {
        let mut listed = crate::known::all().iter();
        listed.any(|known| known.name == bug.known.name && !known.is_historic())
    };
    let bugs = catalogue()
        .iter()
        .filter(|bug| bug.known.kind == KnownKind::Defect && !has_signature(bug));
    let curing: Vec<&Catalogued> = bugs
        .filter(|bug| bug.is_in_release(&case.scenario))
        .filter(cures)
        .collect();
    // Another rule may only make a step impossible, which proves little. So a bug needs the same property, or the same steps.
    let evidence = |bug: &Catalogued| {
        (
            bug.known.is_about(case.property()),
            case.is_possible_with(&bug.known.fix()),
        )
    };
    let best = curing.into_iter().rev().max_by_key(|bug| evidence(bug))?;
    (evidence(best) != (false, false)).then_some(&best.known)
}
