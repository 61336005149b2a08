//! A violation together with its scenario, so that it can be repeated under other rules.

use std::collections::BTreeMap;

use checker::explore::Found;
use checker::quiescence::is_at_rest;
use checker::shrink::{Experiment, LenientReplay, Minimal, Shrinker};
use models::Kafka;
use models::config::TimeModel;
use models::settle::settled;
use sim_core::trace::Decision;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;

/// A trace without a clock that ends in a violation.
#[derive(Clone, Debug)]
pub struct Case {
    pub scenario: Scenario,
    pub found: Found,
}

impl Case {
    pub fn property(&self) -> &'static str {
        self.found.violation.property
    }

    /// Builds the cluster of its scenario.
    ///
    /// # Panics
    /// If that is not possible, although the trace was found in it.
    pub fn built(&self) -> ClusterSetup {
        build(&self.scenario, Some(TimeModel::Free)).expect("the trace was found in this cluster")
    }

    /// Removes the steps that the violation does not need. Each round of shrinking gives up after `tries_max` replays.
    pub fn shrink(&mut self, tries_max: u64) -> Minimal {
        let built = self.built();
        let watch = built.watch(&settled(&built.config));
        let shrunk = sim_explorer::shrink(&built.config, &watch, &self.found, tries_max);
        self.found = shrunk.found;
        shrunk.minimal
    }

    /// Whether the steps violate their property no more under these rules. The reason may only be that a step has become impossible.
    pub fn is_cured_by(&self, changes: &BTreeMap<String, ConfigValue>) -> bool {
        let is_repeated = |scenario: &Scenario| self.repeated_in(scenario).is_some();
        let otherwise = changed(&self.scenario, changes);
        build(&otherwise, Some(TimeModel::Free)).is_ok() && !is_repeated(&otherwise) && is_repeated(&self.scenario)
    }

    /// Whether each step is still possible under these rules.
    pub(crate) fn is_possible_with(&self, changes: &BTreeMap<String, ConfigValue>) -> bool {
        let Ok(built) = build(&changed(&self.scenario, changes), Some(TimeModel::Free)) else {
            return false;
        };
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
        self.found.decisions.iter().all(|decision| replay.apply(decision))
    }

    /// Takes the same steps in another scenario, and skips those that are not possible there. Returns the case if it violates the same
    /// property.
    pub fn repeated_in(&self, scenario: &Scenario) -> Option<Case> {
        self.repeated_with(scenario, &self.found.decisions)
    }

    /// Like [`repeated_in`](Self::repeated_in), with other steps in place of its own.
    pub(crate) fn repeated_with(&self, scenario: &Scenario, decisions: &[Decision<Kafka>]) -> Option<Case> {
        let built = build(&with_only(scenario, self.property()), Some(TimeModel::Free)).ok()?;
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let shrinker = Shrinker::new(&built.config, world.into_values(), &watch, 0);
        let in_a_cycle = || {
            self.ends_in_a_cycle()
                .then(|| self.repeated_in_a_cycle(&built, decisions))?
        };
        Some(Case {
            found: shrinker.attempt(decisions, &self.found).or_else(in_a_cycle)?,
            scenario: scenario.clone(),
        })
    }

    /// Returns the violation if it lasts after these steps. Other rules often reach the same state, and then recover from it.
    fn repeated_in_a_cycle(&self, built: &ClusterSetup, decisions: &[Decision<Kafka>]) -> Option<Found> {
        let lasting = |built: &ClusterSetup, decisions: &[Decision<Kafka>]| {
            let world = settled(&built.config);
            let watch = built.watch(&world);
            let shrinker = Shrinker::new(&built.config, world.into_values(), &watch, 0);
            shrinker.with_cycles().attempt(decisions, &self.found)
        };
        // Some cycles need choices that a run on its own does not make. Then only the last state can be compared.
        let needs_choices = || lasting(&self.built(), &self.found.decisions).is_none();
        lasting(built, decisions).or_else(|| needs_choices().then(|| built.violation_of(decisions))?)
    }

    /// Whether no other property of the scenario fails before this one, so that a replay ends with this violation.
    pub(crate) fn is_first_violation(&self) -> bool {
        let built = self.built();
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
        let mut decisions = self.found.decisions.iter();
        let first = decisions.find_map(|decision| replay.apply(decision).then(|| replay.violation())?);
        let first = first.or_else(|| watch.in_the_end(&replay.world));
        first.is_some_and(|first| first.property == self.property())
    }

    /// Whether a liveness property fails in a cycle, and not in a quiescent state.
    pub(crate) fn ends_in_a_cycle(&self) -> bool {
        let built = self.built();
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
        for decision in &self.found.decisions {
            replay.apply(decision);
        }
        replay.violation().is_none() && !is_at_rest(&replay.world)
    }
}

/// Returns a scenario that checks only this property.
pub(crate) fn with_only(scenario: &Scenario, property: &str) -> Scenario {
    Scenario {
        properties: vec![property.to_owned()],
        omit: Vec::new(),
        ..scenario.clone()
    }
}
