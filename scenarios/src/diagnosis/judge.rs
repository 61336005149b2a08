//! Shrinks a violation, and finds the known bug that it shows.

use checker::explore::Found;
use checker::shrink::Minimal;
use sim_explorer::Options;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::attribution::{attribute, identify};
use crate::diagnosis::case::Case;
use crate::diagnosis::known::Known;

/// Maximum replays in a round of shrinking.
pub(crate) const TRIES_MAX: u64 = 5_000;

/// A shrunk violation, and the known defect that it shows.
#[derive(Clone, Debug)]
pub struct Judged {
    pub case: Case,
    pub known: Option<&'static Known>,
    /// The number of steps before shrinking.
    pub steps_before: usize,
    pub minimal: Minimal,
}

/// Shrinks violations, and looks for their causes.
#[derive(Clone, Copy)]
pub struct Judge<'j> {
    /// The scenario without the fixes that a search has added.
    pub original: &'j Scenario,
    /// Maximum replays in a round of shrinking.
    pub tries_max: u64,
    /// Maximum estimated memory of a search of all states.
    pub bytes_max: u64,
    /// Ends shrinking and searches early.
    pub is_stopped: &'j (dyn Fn() -> bool + Sync),
    /// Whether all bugs that later releases have fixed count as known, and not only the famous ones.
    pub knows_fixed_bugs: bool,
}

impl<'j> Judge<'j> {
    pub fn of(original: &'j Scenario) -> Self {
        Self {
            original,
            tries_max: TRIES_MAX,
            bytes_max: 2 << 30,
            is_stopped: &|| false,
            knows_fixed_bugs: false,
        }
    }

    /// Returns a judge with the same limits for another scenario.
    pub(crate) fn for_scenario(self, original: &'j Scenario) -> Self {
        Self { original, ..self }
    }

    /// Returns the options of an exploration that ends after this many events, or when this judge is stopped.
    pub(crate) fn exploring(&self, events: u64) -> Options<'j> {
        Options {
            events: Some(events),
            is_stopped: self.is_stopped,
            ..Options::default()
        }
    }

    /// Judges a violation of the scenario `searched`. The case gets the original scenario if the trace does not need the fixes.
    pub fn judge(&self, found: Found, searched: &Scenario) -> Judged {
        let steps_before = found.decisions.len();
        let mut case = Case::new(searched, found);
        let minimal = case.shrink(self.tries_max, self.is_stopped);
        let known = self.identify(&case);
        if searched.properties != self.original.properties {
            let is_same_run = |plain: &Case| plain.found.decisions == case.found.decisions;
            case = case
                .with_properties_of(self.original)
                .filter(is_same_run)
                .unwrap_or(case);
        }
        if case.scenario != *self.original {
            case = without_fixes(&case, self.original).unwrap_or(case);
        }
        Judged {
            case,
            known,
            steps_before,
            minimal,
        }
    }

    /// Whether an unknown violation needs the later fixes with which a search of an old release went on. Such a fix can build on
    /// other changes of Kafka, so no release has this mix of rules.
    pub(crate) fn is_of_backport(&self, judged: &Judged) -> bool {
        let case = &judged.case;
        judged.known.is_none()
            && self.original.switches.is_empty()
            && !case.scenario.switches.is_empty()
            && case
                .repeated_in(&Scenario {
                    switches: self.original.switches.clone(),
                    ..case.scenario.clone()
                })
                .is_none()
            && case.is_absent_in_newest()
    }

    /// Judges a case as it is, without shrinking it.
    pub fn judge_whole(&self, case: &Case) -> Judged {
        Judged {
            case: case.clone(),
            known: self.identify(case),
            steps_before: case.found.decisions.len(),
            minimal: Minimal::Unknown,
        }
    }

    fn identify(&self, case: &Case) -> Option<&'static Known> {
        if self.knows_fixed_bugs {
            attribute(case)
        } else {
            identify(case)
        }
    }
}

impl Judged {
    /// Returns the name of the known defect, or else that of the violated property.
    pub fn name(&self) -> &'static str {
        self.known.map_or(self.case.property(), |known| &known.name)
    }
}

/// Returns the same case in a scenario without fixes, unless another property fails there first.
fn without_fixes(case: &Case, original: &Scenario) -> Option<Case> {
    case.repeated_in(original).filter(Case::is_first_violation)
}
