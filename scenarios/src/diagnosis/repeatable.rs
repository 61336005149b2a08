//! What the attribution asks about a violation: its events, and what becomes of it under other rules.

use std::collections::{BTreeMap, BTreeSet};

use checker::properties::Harm;
use models::config::TimeModel;
use models::rules::{Features, Reads};
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::known::Known;
use crate::diagnosis::mark::{Mark, marks_in};

/// A violation whose run can be repeated under other rules.
pub(crate) trait Repeatable {
    fn scenario(&self) -> &Scenario;

    fn property(&self) -> &str;

    /// Returns the property that the run violates first, on its way to this violation.
    fn first_property(&self) -> Option<&str> {
        None
    }

    /// Whether the settings allow the violation.
    fn is_allowed(&self) -> bool;

    fn marks(&self) -> BTreeSet<Mark>;

    /// Returns a bit for each switch of a node on which the violation may depend.
    fn switches_read(&self) -> u128 {
        u128::MAX
    }

    /// Whether the run has the violation in this scenario. `None` if that cannot be simulated.
    fn appears_in(&self, scenario: &Scenario) -> Option<bool>;

    fn impossible_steps_in(&self, scenario: &Scenario) -> usize;

    /// Whether other rules remove the violation. That counts only if a repetition under the same rules has it.
    fn is_absent_in(&self, scenario: &Scenario) -> bool {
        scenario != self.scenario()
            && self.appears_in(scenario) == Some(false)
            && self.appears_in(self.scenario()) == Some(true)
    }

    fn is_cured_by_fix_of(&self, bug: &Known) -> bool {
        !bug.missing_fixes(self.scenario()).is_empty() && self.is_absent_in(&changed(self.scenario(), &bug.fix()))
    }
}

impl Repeatable for Case {
    fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    fn property(&self) -> &str {
        self.found.violation.property
    }

    fn first_property(&self) -> Option<&str> {
        Some(self.with_properties_of(&checking(&self.scenario, &[]))?.property())
    }

    fn is_allowed(&self) -> bool {
        Case::is_allowed(self)
    }

    fn marks(&self) -> BTreeSet<Mark> {
        marks_in(&self.built(), &self.found)
    }

    fn switches_read(&self) -> u128 {
        // Whether a cluster is stuck also depends on the steps that could follow.
        if Harm::of(self.property()) == Harm::Stuck {
            return u128::MAX;
        }
        let built = self.built();
        self.last_world(&built);
        built.config.reads.bits()
    }

    fn appears_in(&self, scenario: &Scenario) -> Option<bool> {
        // `no-acked-loss` also fails for a loss that Kafka allows under the other rules, which is not the same violation.
        let gets_excuse = |same: &Case| self.property() == "no-acked-loss" && same.is_allowed() && !self.is_allowed();
        let appears = self.repeated_in(scenario).is_some_and(|same| !gets_excuse(&same));
        (appears || build(scenario, Some(TimeModel::Free)).is_ok()).then_some(appears)
    }

    fn impossible_steps_in(&self, scenario: &Scenario) -> usize {
        let built = build(scenario, Some(TimeModel::Free));
        self.found.decisions.len() - built.map_or(0, |built| self.possible_steps_in(&built).len())
    }
}

impl Case {
    /// Whether the steps violate their property no more under these rules. The reason may only be that a step has become impossible.
    pub fn is_cured_by(&self, changes: &BTreeMap<String, ConfigValue>) -> bool {
        self.is_absent_in(&changed(&self.scenario, changes))
    }
}

/// Only the reads of the switches of nodes are recorded.
pub(crate) fn may_have_read(reads: u128, switch: &str) -> bool {
    let position = Features::TABLE.iter().position(|(name, ..)| *name == switch);
    position.is_none_or(|position| reads & (1 << position.min(Reads::LAST_BIT)) != 0)
}
