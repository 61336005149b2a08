//! Plays the trace of a bug, and the same steps with its fix.

use checker::quiescence::{Alone, Order, let_alone};
use models::Kafka;
use models::terms::Event;
use scenarios::diagnosis::answer::story::Story;
use scenarios::lab::Words;
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Scratch};
use sim_explain::causality::{AlternativeRules, Causality, Finding, Judge, Outcome, explain, under};
use sim_explain::narrate::ReplayedTrace;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::changes::{changed, switch_in};
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{TraceFile, Violated};

use super::entry::Entry;
use super::fix::{Changes, Fix};
use super::steps::{KeyStep, key_steps};
use crate::viewer::browse::first_lost;
use crate::viewer::footage::{Footage, trace_footage, trace_partition};
use crate::words::verbatim;

/// The property that fails while brokers are down, although its harm shows only when they are back.
const LASTING_OUTAGE: &str = "partition-recovers";

/// A bug under one set of rules.
pub(super) struct Comparison {
    pub(super) scenario: Scenario,
    pub(super) violated: Violated,
    pub(super) steps: Vec<KeyStep>,
    pub(super) broken: Footage,
    /// The acknowledged record that the trace loses.
    pub(super) lost: Option<String>,
    /// Whether an outage is shown until the brokers are back.
    pub(super) is_continued: bool,
    pub(super) fixed: Option<FixedRun>,
}

/// The same steps with a fix, and then without faults until all brokers are back.
pub(super) struct FixedRun {
    pub(super) fix: Fix,
    pub(super) footage: Footage,
    pub(super) outcome: Outcome,
    /// The number of first steps that are those of the trace.
    pub(super) shared_steps: usize,
}

/// Plays the story of a bug, or else its regression trace.
pub(super) fn compare(entry: &Entry) -> Result<Comparison, Words> {
    let comparison = entry.traces().find_map(|trace| play(entry, &trace));
    comparison.ok_or_else(|| verbatim(format!("the trace of {} does not replay", entry.record.name)))
}

/// Returns the switches in which a scenario differs from its release.
pub(super) fn differences(scenario: &Scenario) -> Changes {
    let mut switches = scenario.switches.clone();
    switches.retain(|switch, value| switch_in(&scenario.preset, switch) != Some(value.to_string()));
    switches
}

/// Whether a scenario has the bug only because it changes a rule of its release, or because its release never had it.
pub(super) fn is_altered(entry: &Entry, scenario: &Scenario) -> bool {
    let differences = differences(scenario);
    // A scenario can have a part of the fix already.
    let is_turned_off = |(switch, fixed)| differences.get(switch).is_some_and(|value| value != fixed);
    entry.record.range_of(&scenario.preset).is_none() || entry.record.fix.iter().any(is_turned_off)
}

/// Returns `None` if the trace has no violation, or does not replay.
pub(super) fn play(entry: &Entry, trace: &TraceFile) -> Option<Comparison> {
    let scenario = trace.scenario.clone();
    let violated = trace.header.violated.clone()?;
    let built = build(&scenario, Some(trace.pace())).ok()?;
    let replayed = ReplayedTrace::of(&built.config, built.initial().values(), &trace.decisions()).ok()?;
    let finding = Finding {
        property: violated.property.clone(),
        about: violated.about.clone(),
    };
    let explanation = explain(&replayed, &Causality::of(&replayed), &finding, violated.step);
    let judge = Judge::named(&finding.property)?;
    let rerun = |setup: &ClusterSetup, of: &ReplayedTrace<'_>| under(of, &explanation, &rules_of(setup), &judge);
    let partition = trace_partition(&built, &replayed, Some(&explanation));
    let mut broken = trace_footage(&built, &replayed, partition.as_deref(), Some(&explanation));
    let Violated {
        property,
        about,
        reason,
        ..
    } = &violated;
    let decisions = &trace.decisions()[..violated.step];
    let story = Story::of(&scenario, &built, decisions, property, about, reason);
    let steps = key_steps(&story, &replayed, &broken, violated.step);
    let lost = first_lost(broken.steps());
    let is_unfinished = lost.is_some_and(|record| is_on_deposed_leader(&broken, record));
    let fixed = Fix::candidates(entry, &scenario).into_iter().find_map(|fix| {
        let setup = build(&changed(&scenario, &fix.changes), Some(trace.pace())).ok()?;
        let same_steps = rerun(&setup, &replayed);
        let pairs = same_steps.decisions.iter().zip(replayed.steps());
        let shared_steps = pairs.take_while(|(taken, step)| taken.action == step.action).count();
        let whole = with_brokers_back(&setup, same_steps.decisions, is_unfinished)?;
        let outcome = rerun(&setup, &whole).outcome;
        let has_failed = same_steps.outcome.is_failure() || outcome.is_failure();
        (!has_failed).then(|| FixedRun {
            footage: trace_footage(&setup, &whole, partition.as_deref(), None),
            fix,
            outcome,
            shared_steps,
        })
    });
    let is_outage = finding.property == LASTING_OUTAGE;
    let continued = (is_outage || is_unfinished)
        .then(|| with_brokers_back(&built, trace.decisions(), is_unfinished))
        .flatten()
        .filter(|whole| whole.last() > replayed.last() && rerun(&built, whole).outcome == Outcome::Same)
        .map(|whole| trace_footage(&built, &whole, partition.as_deref(), None))
        .filter(|whole| is_outage || first_lost(whole.steps()) == lost);
    let is_continued = is_outage && continued.is_some();
    broken = continued.unwrap_or(broken);
    Some(Comparison {
        lost: first_lost(broken.steps()).map(str::to_owned),
        is_continued,
        scenario,
        violated,
        steps,
        broken,
        fixed,
    })
}

/// Whether a run ends while a broker that still acts as the leader has the record. Such a picture would contradict "lost".
fn is_on_deposed_leader(footage: &Footage, record: &str) -> bool {
    let scene = footage.scene(footage.steps().len());
    let mut leaders = scene.brokers.values().filter(|broker| broker.leading().is_some());
    leaders.any(|broker| broker.record(record).is_some())
}

fn rules_of(setup: &ClusterSetup) -> AlternativeRules<'_> {
    AlternativeRules {
        name: setup.preset.clone(),
        config: &setup.config,
        initial: setup.initial().values().to_vec(),
    }
}

/// Replays the decisions, starts each broker that is down, and runs on without faults. If none is down, only an unfinished run goes on.
fn with_brokers_back(
    setup: &ClusterSetup,
    mut decisions: Vec<Decision<Kafka>>,
    is_unfinished: bool,
) -> Option<ReplayedTrace<'_>> {
    let initial = setup.initial();
    let replayed = ReplayedTrace::of(&setup.config, initial.values(), &decisions).ok()?;
    let (mut world, mut scratch) = (replayed.world_after(replayed.last()), Scratch::default());
    let enabled = Enabled::new(&world);
    let actions = enabled.candidates().map(|candidate| &candidate.action);
    let starts: Vec<_> = actions
        .filter(|action| matches!(action, Action::Environment(Event::Start(_))))
        .collect();
    if starts.is_empty() && !is_unfinished {
        return Some(replayed);
    }
    for start in starts {
        if let Some(offer) = world.find(start) {
            world.apply_default(&offer, &mut scratch);
            decisions.push(Decision::performed(start, &scratch));
        }
    }
    let_alone(&mut world, &mut scratch, Order::Canonical, |_, scratch, action| {
        decisions.push(Decision::performed(action, scratch));
        Alone::GoesOn
    });
    ReplayedTrace::of(&setup.config, initial.values(), &decisions).ok()
}
