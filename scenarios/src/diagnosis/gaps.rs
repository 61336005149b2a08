//! What a search without a violation has not exercised. `sim check`, `sim explore` and `sim sweep` print the same list.

use std::fmt;

use checker::properties::tiered::tiered_readable;
use checker::properties::{exactly_once, offsets_kept};
use checker::witness::{Reached, of_op};
use models::config::{Config, PartitionConfig, TimeModel};
use models::message::Command;
use models::rules::defects::behind_closed_races;
use models::rules::{Exercised, plane};
use models::terms::faults::Fault;
use sim_core::trace::perform;
use sim_core::words::{labelled_list, plural};
use sim_core::{Budget, Scratch};
use sim_explorer::CAUSES_OF_TIMEOUTS;
use sim_formats::build::{ClusterSetup, commands};
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::Scenario;
use sim_text::renamed::current_name;
use sim_tools::coverage::Condition;

use crate::diagnosis::known::{bug_name, unexplained_omissions};
use crate::diagnosis::unmodelled;

/// A mechanism, by the property that is about it and the witness of its use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mechanism {
    property: &'static str,
    witness: &'static str,
    if_unused: &'static str,
}

const MECHANISMS: [Mechanism; 3] = [
    Mechanism {
        property: offsets_kept::ABOUT.name,
        witness: "offset-committed",
        if_unused: "no offset is ever committed",
    },
    Mechanism {
        property: exactly_once::ABOUT.name,
        witness: "transaction-committed",
        if_unused: "no transaction is ever committed",
    },
    Mechanism {
        property: tiered_readable::ABOUT.name,
        witness: "segment-copied",
        if_unused: "no segment is ever copied to the remote store",
    },
];

/// Something that a verdict does not cover, although its scenario suggests so.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Gap {
    /// The budget allows this fault, but it never happened.
    Fault(Fault),
    /// This command of the budget, as a scenario has it, never succeeded.
    Command(String),
    Mechanism(Mechanism),
    /// Without a clock, the timeout of a follower or of a request is a fault of its own, also behind a cut link or a stalled disk.
    Timeouts,
    /// Without a clock, `exactly-once` compares the records of a transaction with each other, but not with its offsets.
    PartialCommit,
    /// Liveness was not judged in states without an active controller.
    NoController,
    /// Liveness was not judged after a broker had applied an outdated list of live brokers.
    OutdatedBrokers,
    /// The release has this bug of the catalogue, but the switch of its race is closed.
    ClosedRace {
        bug: &'static str,
        switch: &'static str,
    },
    /// The release has this bug, and the scenario has its conditions, but the model lacks it.
    Unmodelled {
        bug: &'static str,
        title: &'static str,
    },
    /// The release has this bug, which loses a record, and the faults suffice for it.
    NotRuledOut(&'static str),
    /// A leader has lacked an acknowledged record that then returned. The search has tried no further fault in between.
    ReturningRecord,
    /// Each run that met this known bug or accepted risk ended there, because it has no fix.
    EndedRuns(&'static str),
    /// The scenario omits this property, and its reason names no known defect.
    Omitted(String),
}

impl Gap {
    pub(crate) fn unused_fault(&self) -> Option<Fault> {
        match self {
            Self::Fault(fault) => Some(*fault),
            _ => None,
        }
    }
}

/// What the runs of a search have exercised.
#[derive(Clone, Copy, Debug, Default)]
pub struct Exercise {
    pub reached: Reached,
    /// The kinds of faults that happened, one bit each.
    pub fired: u32,
}

/// The gaps of a search.
#[derive(Clone, Debug, Default)]
pub struct Gaps {
    pub all: Vec<Gap>,
    /// Why the search says nothing, if it has never exercised the main question of its scenario.
    pub main_question: Option<String>,
}

impl Gaps {
    /// Compares a scenario with what its search has exercised.
    pub fn of(scenario: &Scenario, built: &ClusterSetup, mut exercise: Exercise) -> Self {
        let config = &built.config;
        exercise.reached.0 |= reached_by_prelude(scenario).unwrap_or(0);
        let allowed = Fault::ALL.iter().copied();
        let allowed = allowed.filter(|fault| *fault != Fault::Admin && config.faults.left(*fault).allows());
        let (fired, unused): (Vec<Fault>, Vec<Fault>) =
            allowed.partition(|fault| exercise.fired & 1 << *fault as u32 != 0);
        let admin = scenario.faults.admin.iter();
        let (refused, others): (Vec<_>, Vec<_>) = admin.partition(|command| is_refused(config, command, exercise));
        let is_checked = |mechanism: &Mechanism| built.properties.iter().any(|own| own.name == mechanism.property);
        let mut idle = MECHANISMS.to_vec();
        idle.retain(|mechanism| is_checked(mechanism) && !exercise.reached.has(mechanism.witness));

        let mut all: Vec<Gap> = unused.iter().copied().map(Gap::Fault).collect();
        all.extend(refused.iter().map(|command| Gap::Command(as_written(command))));
        all.extend(idle.iter().copied().map(Gap::Mechanism));
        let has_writes =
            exercise.reached.has("record-acked") || scenario.clients.iter().any(|it| it.records().is_some());
        let delays_writes = has_writes && fired.iter().any(|fault| CAUSES_OF_TIMEOUTS.contains(fault));
        let has_no_timeouts = config.pace == TimeModel::Free && scenario.faults.expiry == 0;
        all.extend((delays_writes && has_no_timeouts).then_some(Gap::Timeouts));
        let is_disturbed = !fired.is_empty() || !others.is_empty();
        all.extend((is_disturbed && can_miss_partial_commit(built)).then_some(Gap::PartialCommit));
        all.extend(unjudged(exercise.reached).filter(|_| !built.liveness.is_empty()));
        all.extend(closed_races(scenario, config));
        all.extend(unexplained_omissions(scenario).map(|property| Gap::Omitted(property.to_owned())));

        // An election is only needed after a fault, so it is no question of its own.
        let is_change = |command: &&&AdminCommand| !matches!(command, AdminCommand::Elect { .. });
        let has_nothing_else = !exercise.reached.has("record-acked") && config.partitions.iter().any(is_replicated);
        let is_main = |mechanism: &&Mechanism| {
            has_nothing_else || scenario.properties.iter().any(|name| name == mechanism.property)
        };
        let main_question = if let Some(why) = never_happening(unused) {
            Some(why)
        } else if refused.iter().any(|command| is_change(&command)) && !others.iter().any(|command| is_change(&command))
        {
            Some("no command of the operator ever succeeds".to_owned())
        } else {
            idle.iter()
                .find(is_main)
                .map(|mechanism| mechanism.if_unused.to_owned())
        };
        Self { all, main_question }
    }

    /// Whether liveness was not judged in some state in which a run can end.
    pub(crate) fn has_unjudged_states(&self) -> bool {
        self.all
            .iter()
            .any(|gap| matches!(gap, Gap::NoController | Gap::OutdatedBrokers))
    }
}

/// Returns why a search without these allowed faults has not answered its question. Rolls and commands are no faults.
pub fn never_happening(unused: impl IntoIterator<Item = Fault>) -> Option<String> {
    let faults = unused
        .into_iter()
        .filter(|fault| ![Fault::Roll, Fault::Admin].contains(fault));
    let names: Vec<&str> = faults.map(|fault| current_name(fault.name())).collect();
    let happen = plural(names.len(), "happens", "happen");
    (!names.is_empty()).then(|| format!("{} never {happen}", labelled_list("the fault", names)))
}

/// Whether the faults can stop a broker twice.
fn can_stop_twice(config: &Config) -> bool {
    let number = |fault| match config.faults.left(fault) {
        Budget::Left(number) => usize::from(number),
        Budget::Unlimited => 2,
    };
    Fault::ENDING.into_iter().map(number).sum::<usize>() >= 2
}

/// Returns the witnesses of the steps that a search has continued, as bits. A record that they have acknowledged can be lost later.
pub(crate) fn reached_by_prelude(scenario: &Scenario) -> Option<u32> {
    scenario.prelude.as_ref()?;
    let (earlier, decisions) = scenario.with_whole_run(&[]).ok()?;
    let built = sim_formats::build::build(&earlier, Some(TimeModel::Free)).ok()?;
    let (mut world, mut scratch, mut bits) = (built.initial(), Scratch::default(), 0);
    for decision in &decisions {
        perform(&mut world, decision, &mut scratch).ok()?;
        bits = scratch
            .ops
            .iter()
            .fold(bits, |bits, (_, op)| bits | of_op(&built.config, op));
    }
    Some(bits)
}

/// Whether a command is known to have never succeeded. Commands that change a host have no result, and only the first ones have a bit.
fn is_refused(config: &Config, listed: &AdminCommand, exercise: Exercise) -> bool {
    let has_failed = |command: &Command| {
        let has_result = command.is_for_controller() || matches!(command, Command::DeleteRecords(..));
        let position = config.admin.iter().position(|other| other == command);
        let position = position.filter(|position| has_result && *position < Exercised::COMMANDS_MAX);
        position.is_some_and(|position| !exercise.reached.has_exercised(Exercised::Command(position)))
    };
    commands(config, listed).iter().all(has_failed)
}

fn as_written(command: &AdminCommand) -> String {
    let one_line = ron::ser::PrettyConfig::new().depth_limit(0);
    let one_line = one_line.compact_structs(true).compact_maps(true).compact_arrays(true);
    let text = sim_formats::scenario::ron_options().to_string_pretty(command, one_line);
    text.expect("a command has only names and numbers")
}

fn unjudged(reached: Reached) -> impl Iterator<Item = Gap> {
    let reasons = [
        (Exercised::NoController, Gap::NoController),
        (Exercised::OutdatedBrokers, Gap::OutdatedBrokers),
    ];
    reasons
        .into_iter()
        .filter(move |(reason, _)| reached.has_exercised(*reason))
        .map(|(_, gap)| gap)
}

fn can_miss_partial_commit(built: &ClusterSetup) -> bool {
    let config = &built.config;
    let commits_offsets = |id| config.coordination.iter().any(|clients| clients.is_processor(id));
    let mut names = built.properties.iter().map(|property| property.name);
    names.any(|name| name == exactly_once::ABOUT.name) && config.client_ids().any(commits_offsets)
}

fn is_replicated(partition: &PartitionConfig) -> bool {
    partition.hosts.len() > 1
}

/// Returns the scenario with the races of its release that its faults can reach. Returns `None` if it lacks none of them.
pub fn with_open_races(scenario: &Scenario) -> Option<Scenario> {
    if !scenario.script.is_empty() {
        return None;
    }
    let config = sim_formats::build::build(scenario, Some(TimeModel::Free)).ok()?.config;
    let mut opened = scenario.clone();
    for gap in closed_races(scenario, &config) {
        if let Gap::ClosedRace { switch, .. } = gap {
            assert!(opened.set(switch, "open"), "the table of races names a switch");
        }
    }
    // The steps that a search continues were taken without the races, and must all stay possible.
    let earlier_steps = |scenario: &Scenario| Some(scenario.with_whole_run(&[]).ok()?.1.len());
    (opened != *scenario && earlier_steps(&opened) == earlier_steps(scenario)).then_some(opened)
}

/// Only the name of a release promises its bugs, and all of them need followers. A scenario that sets a switch has decided itself.
fn closed_races(scenario: &Scenario, config: &Config) -> Vec<Gap> {
    let has_followers = config.partitions.iter().any(is_replicated);
    let brokers = config
        .brokers
        .iter()
        .filter(|_| has_followers && plane(&scenario.preset).is_some());
    let races = brokers.flat_map(|broker| behind_closed_races(&broker.features));
    let is_reached = |switch: &str| match switch {
        // A follower fetches without a broker epoch only after a restart, and that does harm only if a second restart loses records.
        "registration_race" => !config.has_zookeeper() && config.can_lose_data() && can_stop_twice(config),
        // The end of a process drops the response that it was about to send.
        "send_race" => scenario.meets(Condition::DeposedLeader, TimeModel::Free),
        _ => scenario.meets(Condition::LeaderChanges(1), TimeModel::Free),
    };
    let races = races.filter(|(_, switch)| is_reached(switch) && !scenario.switches.contains_key(*switch));
    let mut gaps: Vec<Gap> = races.map(|(bug, switch)| Gap::ClosedRace { bug, switch }).collect();
    gaps.sort();
    gaps.dedup();
    gaps
}

/// Describes the race that a switch lets a search reach.
pub fn race_behind(switch: &str) -> &'static str {
    match switch {
        "registration_race" => "a follower that fetches before it has registered",
        "truncation_race" => "events between a follower's fetch response and its truncation",
        "send_race" => "a log that is truncated while a fetch response is sent from it",
        _ => "a race between two threads of a broker",
    }
}

impl Gap {
    /// Returns its kind and its subject, as the JSON has them.
    pub fn kind_and_name(&self) -> (&'static str, &str) {
        match self {
            Self::Fault(fault) => ("fault", fault.name()),
            Self::Command(command) => ("command", command),
            Self::Mechanism(mechanism) => ("mechanism", mechanism.witness),
            Self::Timeouts => ("mechanism", "timeouts"),
            Self::PartialCommit => ("mechanism", "partial-commit"),
            Self::NoController => ("unjudged", "no-controller"),
            Self::OutdatedBrokers => ("unjudged", "outdated-brokers"),
            Self::ClosedRace { bug, .. } | Self::Unmodelled { bug, .. } => ("bug", bug),
            Self::EndedRuns(known) => ("ended-runs", known),
            Self::NotRuledOut(bug) => ("bug", bug),
            Self::ReturningRecord => ("unjudged", "returning-record"),
            Self::Omitted(property) => ("omitted", property),
        }
    }
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Timeouts => {
                f.write_str("timeouts of followers and requests are fully searched only with the fault `timeout`")
            }
            Self::PartialCommit => f.write_str(
                "a transaction that commits only its records or only its offsets can be missed (half-commit)",
            ),
            Self::Fault(fault) => write!(f, "the fault {} never happened", current_name(fault.name())),
            Self::Command(command) => write!(f, "{command} never succeeded"),
            Self::Mechanism(mechanism) => write!(f, "{}, which {} is about", mechanism.if_unused, mechanism.property),
            Self::NoController => f.write_str("liveness was not judged in states without an active controller"),
            Self::OutdatedBrokers => {
                f.write_str("liveness was not judged after a broker had applied an outdated list of live brokers")
            }
            Self::ClosedRace { bug, switch } => {
                let (bug, race) = (bug_name(bug), race_behind(switch));
                write!(f, "the search leaves out {race} (bug {bug}), which needs {switch}=open")
            }
            Self::Unmodelled { bug, title } => {
                write!(f, "this release has the bug {bug}, which the model lacks: {title}")
            }
            Self::NotRuledOut(bug) => write!(
                f,
                "these faults may be enough for a loss by a known bug: `sim list bugs {bug}`"
            ),
            Self::ReturningRecord => {
                f.write_str("a record can be missing until the cluster settles, and faults in that time were not tried")
            }
            Self::EndedRuns(known) => write!(
                f,
                "each run that met the known problem {known} ended there, so it could hide another one"
            ),
            Self::Omitted(property) => {
                write!(f, "the scenario omits {property}, and its reason names no known defect")
            }
        }
    }
}

/// Returns the bugs of the release that fit a scenario, and that no search of the model can find.
pub fn unmodelled_bugs(scenario: &Scenario) -> impl Iterator<Item = Gap> {
    unmodelled::bugs(scenario).map(|known| Gap::Unmodelled {
        bug: &known.name,
        title: &known.title,
    })
}

/// Whether faults of a scenario cause timeouts, which the model alone charges to the fault budget.
pub(crate) fn lacks_timeouts(scenario: &Scenario) -> bool {
    CAUSES_OF_TIMEOUTS
        .iter()
        .any(|fault| scenario.faults.number(*fault) > 0)
}
