//! Compares one experiment under several rules. It is a trace, whose decisions are repeated as far as the rules allow
//! them, or a script with the same seed. The result shows the first difference and the outcome of each side.

mod apart;

use std::collections::BTreeMap;

use checker::losses::Acknowledged;
use checker::watch::{Violation, Watch};
use models::config::TimeModel;
use models::world::settle::next_harmless;
use models::{Kafka, World};
use serde::{Deserialize, Serialize};
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Recorded, Scratch, Span};
use sim_explain::narrate::{Diff, Layout, ReplayedTrace, Step, entry};
use sim_formats::build::{Refusal, build};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_tools::ids::NodeId;

use crate::losses::{Loss, losses};
use crate::play::{Options, Played, play};
use crate::{About, Entry};

pub use apart::{Counted, Difference, acts_apart, steps_apart};

/// One set of rules with the resulting history.
#[derive(Clone, Debug)]
pub struct Side {
    /// Name of the rules.
    pub name: String,
    /// Preset on which the rules are based.
    pub preset: String,
    /// Rows of the history: the steps of a trace, or the printed lines of a script.
    pub rows: Vec<Row>,
    /// Steps of the trace that are not possible under these rules, from 1.
    pub impossible: Vec<usize>,
    /// The step that violated a property, and the violation.
    pub violation: Option<(usize, Violation)>,
    /// Acknowledged records that consumers cannot read at the end.
    pub losses: Vec<Loss>,
    /// Whether the cluster became quiescent. Always true for traces.
    pub settled: bool,
    /// Statistics of a script's run. `None` for traces.
    pub account: Option<Account>,
}

/// Statistics of a script's run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Account {
    /// Number of performed actions.
    pub steps: usize,
    /// Number of delivered messages, including those of the control plane.
    pub messages: usize,
    /// Virtual time at the end.
    pub time: Span,
    /// Periods in which a partition had no serving leader.
    pub outages: Vec<Unserved>,
}

/// A period in which a partition had no serving leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unserved {
    /// Partition name.
    pub partition: String,
    /// Start of the period.
    pub from: Span,
    /// End of the period. `None` if it lasts until the end of the run.
    pub to: Option<Span>,
}

/// One row of a history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// Step number.
    pub step: usize,
    /// Time of the event. `None` for the steps of a trace.
    pub time: Option<Span>,
    /// Kind of event.
    pub about: About,
    /// Text of the event, in one or several lines.
    pub text: String,
}

/// Returns the scenario under the rules of a preset. The scenario's own switches are dropped, because they would hide
/// differences between presets.
pub fn under_preset(scenario: &Scenario, preset: &str) -> Scenario {
    Scenario {
        preset: preset.to_owned(),
        exact_release: None,
        switches: BTreeMap::new(),
        ..scenario.clone()
    }
}

/// A cluster that needs more steps to settle repeats itself.
const SETTLING_STEPS_MAX: usize = 5_000;

/// Text for a step that is not possible under these rules.
const IMPOSSIBLE: &str = "not possible in this variant";

/// Repeats the decisions of a trace under these rules. Skips those that are not possible.
///
/// # Errors
/// Fails if the scenario cannot be simulated.
pub fn follow(
    name: &str,
    scenario: &Scenario,
    pace: TimeModel,
    decisions: &[Decision<Kafka>],
) -> Result<Side, Refusal> {
    followed(name, scenario, pace, decisions, 0)
}

/// Like [`follow`], but a cluster without a clock then runs until it is quiescent, so that a loss which is only late shows, too.
/// A violation on the way has a step behind the last one of the trace.
///
/// # Errors
/// Fails if the scenario cannot be simulated.
pub fn follow_and_settle(
    name: &str,
    scenario: &Scenario,
    pace: TimeModel,
    decisions: &[Decision<Kafka>],
) -> Result<Side, Refusal> {
    let steps_max = if pace == TimeModel::Free { SETTLING_STEPS_MAX } else { 0 };
    followed(name, scenario, pace, decisions, steps_max)
}

fn followed(
    name: &str,
    scenario: &Scenario,
    pace: TimeModel,
    decisions: &[Decision<Kafka>],
    settling_steps_max: usize,
) -> Result<Side, Refusal> {
    let built = build(scenario, Some(pace))?;
    let mut world = built.initial();
    let initial = world.values().to_vec();
    let watch = built.watch(&world);
    let mut scratch = Scratch::watching(built.step_properties.clone());
    let (mut fitted, mut impossible, mut violation) = (Vec::new(), Vec::new(), None);
    let mut acknowledged = Acknowledged::default();
    // Each state of the run, with the number of steps before it.
    let mut been = vec![(world.fingerprint(), 0)];
    for (decision, step) in decisions.iter().zip(1..) {
        let Some(offer) = world.find(&decision.action) else {
            impossible.push(step);
            continue;
        };
        world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
        fitted.push(Decision::performed(&decision.action, &scratch));
        acknowledged.note(&world, &scratch, &decision.action);
        violation = violation.or_else(|| Some((step, watch.after(&world, &scratch)?)));
        if pace == TimeModel::Free {
            been.push((world.fingerprint(), fitted.len()));
        }
    }
    if pace == TimeModel::Free {
        violation = violation.or_else(|| Some((decisions.len(), stuck(&watch, &world, been, &fitted)?)));
    }
    let mut offers = Vec::new();
    for step in (decisions.len() + 1..).take(settling_steps_max) {
        world.enabled(&mut offers);
        let Some(next) = next_harmless(&offers) else { break };
        world.apply_default(next, &mut scratch);
        acknowledged.note(&world, &scratch, &next.action);
        violation = violation.or_else(|| Some((step, watch.after(&world, &scratch)?)));
    }
    let replayed = ReplayedTrace::of(&built.config, &initial, &fitted).map_err(|stuck| {
        let problem = Diagnostic::error(Kind::Internal, stuck.to_string());
        Box::new(problem.note("each of these decisions was performed just now"))
    })?;
    Ok(Side {
        name: name.to_owned(),
        preset: scenario.preset.clone(),
        rows: rows(&replayed, decisions.len(), &impossible),
        impossible,
        violation,
        losses: losses(
            &built.config,
            acknowledged.missing(&world),
            |record| built.record(record),
            |missing| acknowledged.copies(&world, missing),
        ),
        settled: true,
        account: None,
    })
}

/// Returns a row for each of `count` steps. Only those that were possible have been replayed.
fn rows(replayed: &ReplayedTrace<'_>, count: usize, impossible: &[usize]) -> Vec<Row> {
    let mut told = replayed.steps().iter();
    let rows = (1..=count).map(|step| {
        let known = if impossible.contains(&step) { None } else { told.next() };
        let text = known.map_or_else(|| IMPOSSIBLE.to_owned(), |known| page(replayed, known));
        Row {
            step,
            time: None,
            about: About::Cluster,
            text,
        }
    });
    rows.collect()
}

/// Returns the violation of liveness at the end of a run. `been` has each of its states, with the number of steps before it.
fn stuck(watch: &Watch, world: &World<'_>, mut been: Vec<(u64, usize)>, run: &[Decision<Kafka>]) -> Option<Violation> {
    been.dedup_by_key(|(state, _)| *state);
    let last = been.pop().map(|(state, _)| state);
    let start = been.iter().find(|(state, _)| Some(*state) == last);
    if start.is_some_and(|(_, start)| is_fair(world, &run[*start..])) {
        watch.in_the_end(world)
    } else {
        watch.for_good(world)
    }
}

/// Returns a step with its changes, without its number.
fn page(replayed: &ReplayedTrace<'_>, step: &Step) -> String {
    let layout = Layout {
        diff: Diff::Shown,
        ..Layout::default()
    };
    let mut told = entry(replayed, step);
    told.number = 0;
    let text = told.render(replayed, layout);
    text.trim_start().trim_start_matches('0').trim().to_owned()
}

/// Runs a script under these rules.
///
/// # Errors
/// Fails if the scenario cannot be simulated.
pub fn played(name: &str, scenario: &Scenario, options: &Options) -> Result<Side, Refusal> {
    Ok(side_of(name, &play(scenario, options, None)?))
}

/// Returns a play as a side.
pub fn side_of(name: &str, played: &Played) -> Side {
    let rows = played.entries.iter().filter_map(|entry| match entry {
        Entry::Line {
            step,
            time,
            about,
            text,
        } => Some(Row {
            step: *step,
            time: Some(*time),
            about: *about,
            text: text.clone(),
        }),
        Entry::Label { .. } => None,
    });
    Side {
        name: name.to_owned(),
        preset: played.scenario.preset.clone(),
        rows: rows.collect(),
        impossible: Vec::new(),
        violation: played.violations.first().cloned(),
        losses: played.losses.clone(),
        settled: !played.ended.is_undecided(),
        account: Some(account(played)),
    }
}

fn account(played: &Played) -> Account {
    let arrives =
        |decision: &&Decision<Kafka>| matches!(decision.action, Action::Deliver(_) | Action::DeliverOverdue(_));
    let outages = played.outages.iter().map(|outage| Unserved {
        partition: played.built.config.partition_name(outage.partition),
        from: outage.from,
        to: outage.to,
    });
    Account {
        steps: played.decisions.len(),
        messages: played.decisions.iter().filter(arrives).count(),
        time: played.time,
        outages: outages.collect(),
    }
}

/// A control plane for an experiment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Plane {
    /// ZooKeeper, and the controller on one of the brokers.
    ZooKeeper,
    /// KRaft controllers on separate nodes: those of the scenario, or one.
    Kraft,
    /// Three KRaft controllers on separate nodes.
    KraftQuorum,
    /// Every broker is also a KRaft controller.
    KraftCombined,
}

/// Number of ZooKeeper servers that replace KRaft controllers.
const ENSEMBLE: u32 = 3;
/// Number of controllers in a new quorum.
const CONTROLLERS: usize = 3;
/// Settings for the session timeout.
const KRAFT_SESSION: &str = "broker.session.timeout.ms";
const ZK_SESSION: &str = "zookeeper.session.timeout.ms";
/// Other settings that exist on only one control plane.
const OF_ONE_PLANE: [&str; 2] = ["broker.heartbeat.interval.ms", "zookeeper.connection.timeout.ms"];

impl Plane {
    /// Moves the experiment to this control plane. If the scenario's preset belongs to the other plane, the rules of
    /// 3.9 replace it. Session timeouts that the scenario sets keep their length.
    pub fn apply(self, scenario: &mut Scenario) {
        let has_zookeeper = matches!(scenario.control, Control::ZooKeeper { .. });
        let brokers = &scenario.brokers;
        let control = match (self, &scenario.control) {
            (Self::ZooKeeper, Control::ZooKeeper { .. }) | (Self::Kraft, Control::Kraft { .. }) => return,
            (Self::ZooKeeper, _) => Control::ZooKeeper {
                ensemble: ENSEMBLE,
                protocol: None,
                session: None,
            },
            (Self::Kraft, _) => separate(brokers, 1),
            (Self::KraftQuorum, _) => separate(brokers, CONTROLLERS),
            (Self::KraftCombined, _) => Control::KraftCombined { nodes: brokers.clone() },
        };
        let before = scenario.replace_control(control);
        match (has_zookeeper, self) {
            (false, Self::ZooKeeper) => to_zookeeper(scenario),
            (true, Self::Kraft | Self::KraftQuorum | Self::KraftCombined) => to_kraft(scenario, &before),
            _ => return,
        }
        for name in OF_ONE_PLANE {
            scenario.settings.remove(name);
        }
    }
}

/// Converts the broker session timeout to a ZooKeeper session timeout.
fn to_zookeeper(scenario: &mut Scenario) {
    let length = scenario.settings.remove(KRAFT_SESSION);
    if let Control::ZooKeeper { session, .. } = &mut scenario.control {
        *session = length.and_then(|value| format!("{value}ms").parse().ok());
    }
    "zk-3.9".clone_into(&mut scenario.preset);
}

/// Converts the ZooKeeper session timeout to a broker session timeout.
fn to_kraft(scenario: &mut Scenario, before: &Control) {
    let own = match before {
        Control::ZooKeeper { session, .. } => session.map(|session| session.micros() / 1_000),
        Control::Kraft { .. } | Control::KraftCombined { .. } => None,
    };
    let own = own.and_then(|ms| i64::try_from(ms).ok()).map(ConfigValue::Int);
    let set = scenario.settings.remove(ZK_SESSION);
    if let Some(session) = own.or(set) {
        scenario.settings.insert(KRAFT_SESSION.to_owned(), session);
    }
    "kraft-3.9".clone_into(&mut scenario.preset);
}

/// Returns the given number of KRaft controllers on separate nodes.
fn separate(brokers: &[NodeId], controllers: usize) -> Control {
    let free = (101..).map(NodeId).filter(|id| !brokers.contains(id));
    Control::Kraft {
        controllers: free.take(controllers).collect(),
    }
}

/// Returns true if a cycle that ends in this world delivers from each queue with a message. Otherwise it cannot repeat without end.
fn is_fair(world: &World<'_>, cycle: &[Decision<Kafka>]) -> bool {
    let (enabled, mut candidates) = (Enabled::new(world), Vec::new());
    enabled.affordable(world, &mut candidates);
    let mut deliveries = candidates
        .iter()
        .filter(|one| one.spends.is_none() && matches!(one.action, Action::Deliver(_)));
    deliveries.all(|one| cycle.iter().any(|taken| taken.action == one.action))
}
