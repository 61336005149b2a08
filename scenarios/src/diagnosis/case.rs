//! A violation together with its scenario, so that it can be repeated under other rules.

use std::collections::BTreeSet;

use checker::explore::Found;
use checker::losses::{Premise, premise};
use checker::properties::applies::Need;
use checker::properties::shared::ledger;
use checker::quiescence::is_at_rest;
use checker::shrink::{Experiment, LenientReplay, Minimal, Shrinker};
use models::config::TimeModel;
use models::state::slots::Slot;
use models::terms::ids::RecordId;
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::Scratch;
use sim_core::trace::{Decision, perform};
use sim_explorer::{Relief, Timeouts, can_cause_timeouts, relief};
use sim_formats::build::{ClusterSetup, build, meets_need, names};
use sim_formats::scenario::changes::UNCLEAN_RECOVERY;
use sim_formats::scenario::load;
use sim_formats::scenario::schema::{Client, Expectation, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Severity};

/// A trace without a clock that ends in a violation.
#[derive(Clone, Debug)]
pub struct Case {
    pub scenario: Scenario,
    pub found: Found,
}

impl Case {
    pub fn new(scenario: &Scenario, found: Found) -> Self {
        let scenario = scenario.clone();
        Self { scenario, found }
    }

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

    /// Returns the case with the steps that its search has continued in front of its own.
    pub(crate) fn whole(&self) -> Case {
        let whole = self.scenario.with_whole_run(&self.found.decisions);
        let (scenario, decisions) = whole.expect("the trace was found in this cluster");
        let violation = self.found.violation.clone();
        Case {
            scenario,
            found: Found { decisions, violation },
        }
    }

    pub(crate) fn last_world<'b>(&self, built: &'b ClusterSetup) -> World<'b> {
        let mut world = settled(&built.config);
        let mut scratch = Scratch::default();
        for decision in &self.found.decisions {
            if perform(&mut world, decision, &mut scratch).is_err() {
                break;
            }
        }
        world
    }

    /// Returns the reason of the violation, with the names of its partitions.
    pub(crate) fn reason(&self) -> String {
        let built = self.built();
        built.reason(&self.found.violation, &self.last_world(&built), &built.values)
    }

    /// Returns why Kafka may lose the record of the violation, if that is a loss.
    pub(crate) fn premise(&self) -> Option<Premise> {
        let built = self.built();
        let name = &self.found.violation.failure.about;
        match self.property() {
            "no-committed-loss" | "no-acked-loss" => premise(&self.last_world(&built), name),
            // A consumer can read a record before its producer has a response.
            "no-read-loss" => {
                let world = self.last_world(&built);
                let ledger = ledger(world.get(Slot::Ledger));
                built.config.all_partitions().find_map(|partition| {
                    let mut read = ledger
                        .promises(partition)
                        .read
                        .iter()
                        .filter(|(_, record)| record.to_string() == *name);
                    read.find_map(|(offset, record)| ledger.excuse(partition, *offset, *record))
                        .map(Premise::Committed)
                })
            }
            _ => None,
        }
    }

    /// Whether the settings allow the violation.
    pub(crate) fn is_allowed(&self) -> bool {
        match self.property() {
            "no-sent-loss" => true,
            "partition-recovers" => self.awaits_manual_recovery(),
            "no-duplicate" | "order-per-key" => {
                meets_need(&self.scenario, TimeModel::Free, Need::NotIdempotent) && !self.is_of_idempotent_producer()
            }
            _ => self.premise().is_some(),
        }
    }

    /// Whether `unclean.recovery.strategy=none` keeps a partition offline that a balanced recovery would give a leader.
    fn awaits_manual_recovery(&self) -> bool {
        let mut balanced = self.scenario.clone();
        self.scenario.unclean_recovery().as_deref() == Some("none")
            && balanced.set(UNCLEAN_RECOVERY, "balanced")
            && self.repeated_in(&balanced).is_none()
    }

    /// Whether the violation is about a record of an idempotent or a transactional producer.
    pub(crate) fn is_of_idempotent_producer(&self) -> bool {
        let built = self.built();
        let is_subject = |number| RecordId(number).to_string() == self.found.violation.failure.about;
        let producer = built
            .config
            .client_ids()
            .find(|id| built.config.records_of(*id).any(is_subject));
        producer.is_some_and(|id| {
            let is_transactional = |client: &Client| {
                matches!(client, Client::Transactional { .. }) && built.roster.source(id) == Some(client.id())
            };
            built.config.idempotent.contains(&id) || self.scenario.clients.iter().any(is_transactional)
        })
    }

    /// Returns the run up to its first violation of a property that another scenario checks.
    pub(crate) fn with_properties_of(&self, other: &Scenario) -> Option<Case> {
        let scenario = Scenario {
            properties: other.properties.clone(),
            omit: other.omit.clone(),
            expect: other.expect.clone(),
            ..self.scenario.clone()
        };
        let built = build(&scenario, Some(TimeModel::Free)).ok()?;
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
        let mut decisions = self.found.decisions.iter();
        let first = decisions.find_map(|decision| replay.apply(decision).then(|| replay.violation())?);
        let at_end = || {
            watch
                .in_the_end(&replay.world)
                .filter(|last| last.property == self.property())
        };
        let found = Found {
            violation: first.or_else(at_end)?,
            decisions: replay.applied,
        };
        Some(Case { scenario, found })
    }

    /// Removes the steps that the violation does not need. Each round of shrinking gives up after `tries_max` replays.
    ///
    /// A harm that lasts still does so afterwards, and a timeout keeps the fault that has caused it.
    pub fn shrink(&mut self, tries_max: u64, is_stopped: &(dyn Fn() -> bool + Sync)) -> Minimal {
        self.shrink_keeping(tries_max, is_stopped, &|_| true)
    }

    /// Like [`shrink`](Self::shrink), but the trace also keeps a condition.
    pub(crate) fn shrink_keeping(
        &mut self,
        tries_max: u64,
        is_stopped: &(dyn Fn() -> bool + Sync),
        condition: &dyn Fn(&Found) -> bool,
    ) -> Minimal {
        let built = self.built();
        let config = &built.config;
        let watch = built.watch(&settled(config));
        let spurious_max = can_cause_timeouts(config).then(|| {
            let timeouts = Timeouts::of(config, &self.found.decisions);
            timeouts
                .spurious
                .max(self.scenario.faults.expiry.saturating_sub(timeouts.caused))
        });
        let has_relief = std::cell::LazyCell::new(|| relief(config, &self.found).is_some());
        let is_faithful = |found: &Found| {
            spurious_max.is_none_or(|most| Timeouts::of(config, &found.decisions).spurious <= most)
                && condition(found)
                && (relief(config, found).is_none() || *has_relief)
        };
        // The conditions are slow, and the smallest trace usually meets them.
        let mut shrunk = sim_explorer::shrink_until(config, &watch, &self.found, tries_max, is_stopped);
        if !is_faithful(&shrunk.found) {
            shrunk = sim_explorer::shrink_keeping(config, &watch, &self.found, tries_max, is_stopped, &is_faithful);
        }
        self.found = shrunk.found;
        shrunk.minimal
    }

    /// Whether its steps have no violation with `unclean.leader.election.enable=false`.
    pub(crate) fn needs_unclean_setting(&self) -> bool {
        let mut clean = self.scenario.clone();
        clean.set("unclean.leader.election.enable", "false")
            && self.repeated_in(&clean).is_none()
            && self.repeated_in(&self.scenario).is_some()
    }

    /// Returns what ends its harm, unless that lasts.
    pub(crate) fn relief(&self) -> Option<Relief> {
        relief(&self.built().config, &self.found)
    }

    /// Gives its scenario room for so many spurious timeouts, and for those that its faults cause.
    pub(crate) fn make_room_for_timeouts(&mut self, spurious_max: u8) {
        let config = self.built().config;
        if can_cause_timeouts(&config) {
            let caused = Timeouts::of(&config, &self.found.decisions).caused;
            self.scenario.faults.expiry = spurious_max.saturating_add(caused);
        }
    }

    /// Whether each step is still possible in this scenario.
    pub(crate) fn is_possible_in(&self, scenario: &Scenario) -> bool {
        let built = build(scenario, Some(TimeModel::Free));
        built.is_ok_and(|built| self.possible_steps_in(&built).len() == self.found.decisions.len())
    }

    /// Returns those of its steps that another cluster can take.
    pub(crate) fn possible_steps_in(&self, built: &ClusterSetup) -> Vec<Decision<Kafka>> {
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
        for decision in &self.found.decisions {
            replay.apply(decision);
        }
        replay.applied
    }

    /// Takes the same steps in another scenario, and skips those that are not possible there. Returns the case if it violates the same
    /// property.
    pub fn repeated_in(&self, scenario: &Scenario) -> Option<Case> {
        self.repeated_with(scenario, &self.found.decisions)
    }

    /// Like [`repeated_in`](Self::repeated_in), with other steps in place of its own.
    pub(crate) fn repeated_with(&self, scenario: &Scenario, decisions: &[Decision<Kafka>]) -> Option<Case> {
        let built = build(&checking(scenario, &[self.property()]), Some(TimeModel::Free)).ok()?;
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let shrinker = Shrinker::new(&built.config, world.into_values(), &watch, 0);
        let in_a_cycle = || {
            self.ends_in_a_cycle()
                .then(|| self.repeated_in_a_cycle(&built, decisions))?
        };
        let found = shrinker.attempt(decisions, &self.found).or_else(in_a_cycle)?;
        Some(Case::new(scenario, found))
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
        self.with_properties_of(&self.scenario)
            .is_some_and(|first| first.property() == self.property())
    }

    /// Whether a liveness property fails in a cycle, and not in a quiescent state.
    pub(crate) fn ends_in_a_cycle(&self) -> bool {
        ends_in_a_cycle(&self.built(), &self.found)
    }
}

/// Returns the state before the first step. A search begins with the settled cluster, even if its scenario has a cold start.
pub(crate) fn first_world(built: &ClusterSetup) -> World<'_> {
    match built.config.pace {
        TimeModel::Free => settled(&built.config),
        TimeModel::Clock => built.initial(),
    }
}

pub(crate) fn ends_in_a_cycle(built: &ClusterSetup, found: &Found) -> bool {
    let violated = found.violation.property;
    if built.liveness.iter().all(|property| property.name != violated) {
        return false;
    }
    let world = settled(&built.config);
    let watch = built.watch(&world);
    let mut replay = LenientReplay::new(&built.config, world.values(), &watch);
    for decision in &found.decisions {
        replay.apply(decision);
    }
    replay.violation().is_none() && !is_at_rest(&replay.world)
}

/// Returns the first reason why a scenario is not valid.
pub fn first_error(scenario: &Scenario) -> Option<Diagnostic> {
    let mut problems = load::check(scenario, &names()).into_iter();
    problems.find(|problem| problem.severity == Severity::Error)
}

/// Returns a scenario that checks only these properties.
pub fn checking(scenario: &Scenario, properties: &[&str]) -> Scenario {
    Scenario {
        properties: properties.iter().map(ToString::to_string).collect(),
        omit: Vec::new(),
        // A file that expects a violation of a property which it does not check is refused.
        expect: match &scenario.expect {
            Expectation::Violates(name) if !properties.contains(&name.as_str()) => Expectation::Any,
            expect => expect.clone(),
        },
        ..scenario.clone()
    }
}

/// Returns the first violation of a trace without the steps that it does not need.
pub(crate) fn shortened(built: &ClusterSetup, trace: &[Decision<Kafka>], tries_max: u64) -> Found {
    let watch = built.watch(&settled(&built.config));
    let found = checker::reduction::shortened(&built.config, &watch, trace, tries_max);
    found.expect("a search replays its own trace to the violation")
}

/// Returns the names of the properties that a search of this cluster checks.
pub fn property_names(built: &ClusterSetup) -> Vec<&'static str> {
    let of_states = built.properties.iter().map(|property| property.name);
    let of_steps = built.step_properties.iter().map(|property| property.name);
    let names: BTreeSet<&str> = of_states
        .chain(of_steps)
        .chain(built.liveness.iter().map(|property| property.name))
        .collect();
    names.into_iter().collect()
}
