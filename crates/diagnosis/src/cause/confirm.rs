//! Tests a possible cause with a search of the small scenario of its trace.
//!
//! A replay under another rule often only fails to take one step, and the violation is one further step away. So a rule is a cause only
//! if a search finds no such violation any more.

use std::collections::BTreeMap;

use models::config::TimeModel;
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;

use super::detour::with_detours;
use crate::case::{Case, with_only};
use crate::known::{Known, KnownKind};
use crate::search::{Coverage, Effort, Judged, search};
use crate::small::small_scenario;

/// The explorer gets so many times its events for a rare violation.
const RARE_FACTOR: u64 = 8;

/// The reason why a rule is no cause, although the steps of the trace violate nothing with another value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refutation {
    /// A search finds a violation of the same property, in so many steps.
    FoundAgain(usize),
    /// The other value violates this property instead.
    Breaks(&'static str),
}

/// The small scenario of a trace.
pub(super) struct SmallScenario {
    case: Case,
    scenario: Scenario,
    /// The known defect whose signature fits the trace.
    known: Option<&'static Known>,
    effort: Effort,
}

impl SmallScenario {
    /// Makes the searches longer if the explorer misses the violation under the rules of the trace.
    pub(super) fn of(case: &Case, known: Option<&'static Known>, effort: Effort) -> Self {
        let mut small = Self {
            case: case.clone(),
            scenario: small_scenario(case),
            known,
            effort: Effort { work: 0, ..effort },
        };
        if !small.is_within_reach() {
            small.effort.events *= RARE_FACTOR;
        }
        small.effort.work = effort.work;
        small
    }

    /// Searches it under other rules. Other known defects do not count, because each has a cause of its own.
    pub(super) fn confirm(&self, changes: &BTreeMap<String, ConfigValue>) -> Result<Coverage, Refutation> {
        if let Some(again) = self.with_detours(changes) {
            return Err(Refutation::FoundAgain(again.found.decisions.len()));
        }
        let scenario = with_only(&changed(&self.scenario, changes), self.case.property());
        let searched = search(&scenario, self.effort).expect("the trace was repeated under these rules");
        let is_other_defect = |judged: &&Judged| {
            judged
                .known
                .is_some_and(|known| known.kind == KnownKind::Defect && Some(known) != self.known)
        };
        match searched.violations.iter().find(|judged| !is_other_defect(judged)) {
            Some(again) => Err(Refutation::FoundAgain(again.case.found.decisions.len())),
            None => Ok(searched.coverage.unwrap_or(Coverage::Events(0))),
        }
    }

    /// Whether the search finds the violation under the rules of the trace. Otherwise it says little that it finds none under others.
    pub(super) fn is_within_reach(&self) -> bool {
        let searched = search(&with_only(&self.scenario, self.case.property()), self.effort);
        searched.is_ok_and(|searched| !searched.violations.is_empty())
    }

    /// Returns the violation of the trace under other rules, if it only needs some further steps there.
    fn with_detours(&self, changes: &BTreeMap<String, ConfigValue>) -> Option<Case> {
        let scenario = changed(&self.case.scenario, changes);
        let built = build(&scenario, Some(TimeModel::Free)).ok()?;
        let longer = with_detours(&built, &self.case.found.decisions);
        // The caller has tried the steps without a detour. After a detour, a cycle is no longer known to repeat.
        let is_of_use = longer != self.case.found.decisions && !self.case.ends_in_a_cycle();
        is_of_use.then(|| self.case.repeated_with(&scenario, &longer))?
    }

    /// Like [`confirm`](Self::confirm), for rules that no release has together. They must not violate another property instead.
    pub(super) fn confirm_untried(&self, changes: &BTreeMap<String, ConfigValue>) -> Result<Coverage, Refutation> {
        let coverage = self.confirm(changes)?;
        let promised = Scenario {
            properties: Vec::new(),
            omit: Vec::new(),
            ..self.scenario.clone()
        };
        let explored = Effort {
            events: self.effort.events / 4,
            work: 0,
            ..self.effort
        };
        let violations = |scenario: &Scenario| {
            search(scenario, explored)
                .map(|found| found.violations)
                .unwrap_or_default()
        };
        let is_new = |other: &&Case| {
            other.repeated_in(&promised).is_none() && violations(&with_only(&promised, other.property())).is_empty()
        };
        let others = violations(&changed(&promised, changes));
        match others.iter().map(|judged| &judged.case).find(is_new) {
            Some(other) => Err(Refutation::Breaks(other.property())),
            None => Ok(coverage),
        }
    }
}
