//! Plays the script of a scenario on a cluster under virtual time.

mod applications;
mod client_log;
mod groups;
mod lines;
mod load;
mod long;
mod measured;
mod noticed;
mod operator;
mod other_cluster;
mod repeat;
mod repeated_transactions;
mod sampled;
mod script;
mod shorten;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use checker::properties::shared::ledger;
use checker::settling::NEVER;
use checker::watch::Violation;
use checker::witness::Reached;
use models::config::TimeModel;
use models::state::slots::{Slot, Value};
use models::terms::Choice;
use models::terms::ids::{ClientId, Partition, RecordId};
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Instant, Shared, Span};
use sim_explain::stream::Stream;
use sim_formats::build::{ClusterSetup, Refusal, build, span};
use sim_formats::names::name;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{Run, TraceFile};
use sim_tools::coverage::Gap;
use sim_tools::ids::NodeId;
use sim_tools::tools::configs::ClusterConfigs;
use sim_tools::tools::groups::GroupView;

use crate::applications::ApplicationContext;
pub use crate::client_violations::ClientViolation;
use crate::context::Context;
use crate::driver::Goal;
use crate::guide::Observer;
use crate::intervention::Intervention;
use crate::irregularities::Irregularity;
use crate::journal::{Bounds, IsStopped, Journal, PowerLoss, Tally};
use crate::losses::Loss;
use crate::metadata::lacks_a_leader;
use crate::operator::OperatorContext;
use crate::{AfterFault, AfterViolation, Cluster, Ended, Entry, Outage, Watched};

pub use client_log::{ClientLog, has_word, reproduce};
pub use long::{Leg, LongRun};
pub use measured::{AddedFaults, MeasuredRuns, play_measured, what_durations_count};
pub use repeat::timeline;
pub use sampled::{FailingPlay, Removable, Script};
pub use shorten::{Reproduction, resume};
pub use text::{Show, Table, event_lines, table};

/// The default step limit.
const STEPS_MAX: usize = 1_000_000;

/// The step limit per replica of a large cluster. An idle replica takes two or three steps per second.
const STEPS_OF_REPLICA: usize = 1_000;

/// The step limit per record of a large workload.
const STEPS_OF_RECORD: usize = 100;

/// The step limit of a play with a load. Its steps then take about a gigabyte.
const STEPS_OF_LOAD_MAX: usize = 5_000_000;

/// Longer than the interval of each timer that can restore something (`leader.imbalance.check.interval.seconds`).
const RARE_TIMERS: Span = Span::from_s(400);

/// Options of a play.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The seed of choices.
    pub seed: u64,
    /// The end of the play.
    pub until: Until,
}

/// The end of a play.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Until {
    /// After the script, as soon as only periodic work happens.
    #[default]
    Quiet,
    /// At this virtual time.
    Time(Span),
    /// After this step.
    Step(usize),
}

/// A scenario that was played.
pub struct Played {
    pub built: ClusterSetup,
    pub scenario: Scenario,
    pub seed: u64,
    /// The journal.
    pub entries: Vec<Entry>,
    /// All decisions.
    pub decisions: Vec<Decision<Kafka>>,
    /// The number of steps that the play has not kept, and the state after them. `decisions` then has only the later ones.
    skipped_steps: usize,
    resumed: Option<Arc<[Value]>>,
    /// The last step before each label.
    pub labels: BTreeMap<String, usize>,
    /// The first violation.
    pub violation: Option<Violation>,
    /// The first violation of each property, in order, and the step that broke it.
    pub violations: Vec<(usize, Violation)>,
    /// The reason of each violation, with the names of partitions and records.
    pub reasons: Vec<String>,
    /// The violations of groups and transactions, with what can explain them.
    pub client_violations: Vec<ClientViolation>,
    /// The groups that have read records again, with the number of these reads.
    pub repeated: Vec<(String, u64)>,
    /// The groups without a coordinator at the end, whose offsets were not checked.
    pub unchecked: Vec<String>,
    /// The partitions that end with an open transaction, and their last stable offsets. No property fails while a coordinator may
    /// still end it.
    pub open_transactions: Vec<(String, u32)>,
    /// Witnesses reached.
    pub reached: Reached,
    /// The times without a working leader.
    pub outages: Vec<Outage>,
    /// The faults and starts, with their effects on clients.
    pub faults: Vec<AfterFault>,
    /// The numbers of acknowledged and of read records.
    pub tally: Tally,
    /// The acknowledged records that consumers cannot read at the end.
    pub losses: Vec<Loss>,
    /// The records that are stored twice or out of order at the end, and those in which replicas differ.
    pub irregularities: Vec<Irregularity>,
    /// The state at the end.
    pub values: Vec<Value>,
    /// All settings at the end, if operators have changed settings of brokers.
    pub given: Option<ClusterConfigs>,
    /// The consumer groups at the end.
    pub groups: Vec<GroupView>,
    /// The virtual time at the end.
    pub time: Span,
    /// The reason for the end.
    pub ended: Ended,
    /// The number of script events after the bound of the scenario or the step limit.
    pub not_played: usize,
    /// The flags and settings in command lines of the script that are not modelled, and that can change the result.
    pub gaps: Vec<Gap>,
}

impl Played {
    /// Returns the state at the end.
    pub fn world(&self) -> World<'_> {
        let mut world = World::new(&self.built.config);
        world.set_values(self.values.clone());
        world
    }

    /// Returns the partitions that had an unclean election. Kafka allows that they lose records.
    pub fn unclean_elections(&self) -> Vec<String> {
        let world = self.world();
        let ledger = ledger(world.get(Slot::Ledger));
        let config = &self.built.config;
        let is_unclean = |partition: &Partition| ledger.promises(*partition).unclean != Choice::Clean;
        let partitions = config.all_partitions().filter(is_unclean);
        partitions
            .map(|partition| name(config, partition).to_string())
            .collect()
    }

    /// Returns the play as a trace.
    ///
    /// # Errors
    /// Never, because the scenario was built before.
    pub fn trace(&self) -> Result<TraceFile, Refusal> {
        let scenario = Scenario {
            resumed: self.resumed.clone(),
            ..self.scenario.clone()
        };
        let mut trace = TraceFile::record(&Run {
            scenario: &scenario,
            pace: TimeModel::Clock,
            seed: self.seed,
            decisions: &self.decisions,
            violation: self.violation.as_ref(),
        })?;
        if let (Some(violated), Some((step, _))) = (&mut trace.header.violated, self.violations.first()) {
            violated.step = step - self.skipped_steps;
        }
        trace.header.after_steps = self.skipped_steps;
        let labels = self.labels.iter();
        trace.header.labels = labels
            .filter_map(|(label, step)| Some((label.clone(), step.checked_sub(self.skipped_steps)?)))
            .collect();
        Ok(trace)
    }
}

/// Plays a scenario once, also after a violation. `watching` is called after each step.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn play(
    scenario: &Scenario,
    options: &Options,
    watching: Option<&mut dyn FnMut(&Watched)>,
) -> Result<Played, Refusal> {
    play_and(AfterViolation::GoOn, scenario, options, watching)
}

/// Plays a scenario as [`play`] does, and may stop at the first violation.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn play_and(
    after_violation: AfterViolation,
    scenario: &Scenario,
    options: &Options,
    watching: Option<&mut dyn FnMut(&Watched)>,
) -> Result<Played, Refusal> {
    let manner = Manner {
        after_violation,
        ..Manner::default()
    };
    played(manner, scenario, options, watching)
}

/// Plays a scenario so that each power loss destroys all records that are only in the page cache.
pub fn play_at_worst(scenario: &Scenario) -> Result<Played, Refusal> {
    let manner = Manner {
        power_loss: PowerLoss::Worst,
        ..Manner::default()
    };
    played(manner, scenario, &Options::default(), None)
}

/// How a scenario is played, beyond the options of its user.
#[derive(Clone, Copy, Default)]
struct Manner<'m> {
    after_violation: AfterViolation,
    power_loss: PowerLoss,
    /// See [`Bounds::unkept_steps`].
    unkept_steps: usize,
    is_stopped: Option<IsStopped<'m>>,
}

impl<'m> Manner<'m> {
    /// Plays up to the first violation, and keeps no steps.
    fn only_checking(is_stopped: IsStopped<'m>) -> Self {
        Self {
            after_violation: AfterViolation::Stop,
            unkept_steps: usize::MAX,
            is_stopped: Some(is_stopped),
            ..Self::default()
        }
    }
}

fn played<'w>(
    manner: Manner<'w>,
    scenario: &Scenario,
    options: &Options,
    watching: Option<&'w mut dyn FnMut(&Watched)>,
) -> Result<Played, Refusal> {
    let scenario = &*applications::scripted(scenario);
    let built = build(scenario, Some(TimeModel::Clock))?;
    let mut player = Player::of(&built, scenario, manner, options, watching);
    player.play();
    Ok(player.played(options.seed))
}

/// Plays a scenario as [`play_and`] does, with seed 0 and with these interventions. Also returns the steps of one partition, or of all.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn play_recorded(
    after_violation: AfterViolation,
    scenario: &Scenario,
    interventions: &[Intervention],
    partition: Option<&str>,
) -> Result<(Played, Stream), Refusal> {
    let options = Options::default();
    let scenario = &*applications::scripted(scenario);
    let built = build(scenario, Some(TimeModel::Clock))?;
    let manner = Manner {
        after_violation,
        ..Manner::default()
    };
    let mut player = Player::of(&built, scenario, manner, &options, None);
    player.cluster.stream(partition);
    player.cluster.plan_interventions(interventions);
    player.play();
    let stream = std::mem::take(player.cluster.stream(partition));
    Ok((player.played(options.seed), stream))
}

/// A script that is played on a cluster.
#[derive(Clone)]
struct Player<'p, 'w> {
    cluster: Cluster<'p, Journal<'p, 'w>>,
    built: Shared<'p, ClusterSetup>,
    scenario: Shared<'p, Scenario>,
    until: Until,
    /// Nodes whose process runs on a disk of another cluster.
    foreign: BTreeSet<NodeId>,
    /// Writes of the script so far.
    writes: usize,
    /// The partition that each client wrote to last.
    wrote_to: BTreeMap<ClientId, Partition>,
    /// The records of the script so far, with their writers.
    written: Vec<(ClientId, Partition, RecordId)>,
    /// Number of script events played so far.
    begun: usize,
    client_violations: Vec<ClientViolation>,
    /// The transactional producers of a load.
    transactions: Vec<repeated_transactions::Transactions>,
    /// In a measured run, the times of the faults and repairs so far, and of those in `meanwhile`.
    fault_times: Vec<(Instant, noticed::Noticed)>,
    /// Whether a `Settle` under load waits until the cluster has recovered, instead of for a fixed time.
    settles_by_recovery: bool,
}

impl<'p, 'w> Player<'p, 'w> {
    fn of(
        built: &'p ClusterSetup,
        scenario: &'p Scenario,
        manner: Manner<'w>,
        options: &Options,
        watching: Option<&'w mut dyn FnMut(&Watched)>,
    ) -> Self {
        let bounds = bounds(built, scenario, options, manner);
        let mut cluster = Cluster::of_scenario(built, scenario, options.seed, &bounds, watching);
        if let Some(is_stopped) = manner.is_stopped {
            cluster.guide_mut().stop_when(is_stopped);
        }
        Self::new(cluster, options.until)
    }

    fn new(cluster: Cluster<'p, Journal<'p, 'w>>, until: Until) -> Self {
        Self {
            built: cluster.guide().built().clone(),
            scenario: cluster.guide().scenario().clone(),
            cluster,
            until,
            foreign: BTreeSet::new(),
            writes: 0,
            wrote_to: BTreeMap::new(),
            written: Vec::new(),
            begun: 0,
            client_violations: Vec::new(),
            transactions: Vec::new(),
            fault_times: Vec::new(),
            settles_by_recovery: false,
        }
    }

    fn is_over(&self) -> bool {
        self.cluster.guide().is_over()
    }

    /// Plays the first events of the script.
    fn begin(&mut self, count: usize) {
        let scenario = self.scenario.clone();
        self.begin_cold();
        let meanwhile = &scenario.meanwhile;
        self.cluster.plan_events(self.cluster.guide().begin(), meanwhile);
        self.begin_load();
        self.start_groups();
        self.await_begin();
        let (script, begin) = (&scenario.script[..count], self.cluster.guide().begin());
        for (at, event) in script.iter().enumerate() {
            if !self.is_over() {
                self.cluster.guide_mut().begin_event(at);
                let next = script.get(at + 1).and_then(Event::at);
                self.cluster
                    .operator_mut()
                    .set_next_event(next.map(|next| begin + Span::from_us(next.micros()).min(NEVER)));
                self.event(event);
                self.note_event(event, self.cluster.now());
            }
        }
    }

    fn play(&mut self) {
        self.begin(self.scenario.script.len());
        if let Some(load) = &self.scenario.load {
            let end = self.cluster.guide().begin() + span(load.lasts);
            self.play_load(|player| player.cluster.now() >= end);
        }
        self.finish();
    }

    /// Plays what follows the script and the load: the last events in `meanwhile`, and the checks of a settled cluster.
    fn finish(&mut self) {
        if self.cluster.is_under_load() {
            self.cluster.end_load();
        }
        let (meanwhile, begin) = (&self.scenario.meanwhile, self.cluster.guide().begin());
        let is_past = |time| self.scenario.load.is_some() && begin + span(time) < self.cluster.now();
        if let Some(last) = meanwhile.iter().filter_map(Event::at).max()
            && !is_past(last)
            && !self.is_over()
        {
            // The last event is due at this time, and happens just after it.
            self.cluster.run(begin + span(last) + Span::from_us(1), &Goal::Time);
        }

        // A caller that names a time wants to see the cluster at that time, whereas the scenario's bound is only a maximum.
        if let Until::Time(time) = self.until {
            self.cluster.run(begin + time.min(NEVER), &Goal::Time);
            return;
        }
        if !self.is_over() {
            self.cluster.run(self.cluster.settled_by(), &Goal::Settled);
        }
        if !self.is_over() {
            self.await_recovery();
        }
        if !self.is_over() {
            self.cluster.check_liveness();
            self.cluster.check_clients(&mut self.client_violations);
        }
    }

    /// After faults at random times, waits once for rare timers, such as the one that balances leaders, if something is missing.
    fn await_recovery(&mut self) {
        let cluster = &mut self.cluster;
        let is_missing = || cluster.guide().is_something_missing(cluster.timed()) || lacks_a_leader(cluster.world());
        if (!self.scenario.meanwhile.is_empty() || self.scenario.load.is_some()) && is_missing() {
            cluster.wait(RARE_TIMERS);
            cluster.run(cluster.settled_by(), &Goal::Settled);
        }
    }

    fn played(self, seed: u64) -> Played {
        let groups = self.cluster.all_groups();
        let of_clients = &self.cluster.core().ledger;
        let (repeated, read_by_groups, reached_by_clients) =
            (of_clients.repeated_reads(), of_clients.received(), of_clients.reached());
        let unchecked = self.cluster.coordinators().without_coordinator(self.cluster.world());
        let open_transactions = self.cluster.open_transactions();
        let losses = self.cluster.losses();
        let irregularities = self.cluster.irregularities();
        let time = self.cluster.now().saturating_since(self.cluster.guide().begin());
        let given = self.cluster.cluster_settings().configs().of_brokers();
        let gaps = self.cluster.gaps().cloned().collect();
        let (run, world) = self.cluster.finish();
        let ended = run.ended;
        let is_asked_for = ended == Ended::Violated || ended == Ended::Bound && self.until != Until::Quiet;
        let left = self.scenario.script.len().saturating_sub(self.begun);
        Played {
            built: ClusterSetup::clone(&self.built),
            scenario: Scenario::clone(&self.scenario),
            seed,
            violation: run.violations.first().map(|(_, violation)| violation.clone()),
            not_played: if is_asked_for { 0 } else { left },
            gaps,
            given,
            groups,
            time,
            values: world.into_values(),
            ended,
            entries: run.history.entries,
            decisions: run.history.decisions,
            skipped_steps: run.skipped_steps,
            resumed: run.resumed,
            labels: run.labels,
            violations: run.violations,
            reasons: run.reasons,
            client_violations: self.client_violations,
            repeated,
            unchecked,
            open_transactions,
            reached: Reached(run.reached.0 | reached_by_clients.0),
            outages: run.outages,
            faults: run.faults,
            tally: Tally {
                read: run.tally.read + read_by_groups,
                ..run.tally
            },
            losses,
            irregularities,
        }
    }
}

impl<'c> Cluster<'c> {
    /// Plays the first events of the scenario's script on a new cluster, and waits until it has settled.
    #[must_use]
    pub fn after_script(self, events: usize) -> Self {
        if events == 0 {
            return self;
        }
        let mut player = Player::new(self, Until::Quiet);
        player.begin(events);
        if player.cluster.is_under_load() {
            player.cluster.end_load();
        }
        player.cluster.settle();
        player.cluster
    }
}

/// Returns the bounds of a play: those of the caller, or else those of the scenario.
fn bounds(built: &ClusterSetup, scenario: &Scenario, options: &Options, manner: Manner<'_>) -> Bounds {
    let time = scenario.bounds.time.map(|time| Span::from_us(time.micros()));
    let (steps, time) = match options.until {
        Until::Quiet => (None, time),
        Until::Time(time) => (None, Some(time)),
        Until::Step(step) => (Some(step), None),
    };
    let of_scenario = scenario.bounds.steps.and_then(|steps| usize::try_from(steps).ok());
    let steps = steps.or(of_scenario);
    Bounds {
        steps: steps.unwrap_or_else(|| match scenario.load {
            Some(_) => manner.unkept_steps.saturating_add(STEPS_OF_LOAD_MAX),
            None if scenario.meanwhile.is_empty() => steps_max(built),
            None => 3 * steps_max(built),
        }),
        ends_as: match steps {
            Some(_) => Ended::Bound,
            None => Ended::TooLong,
        },
        time,
        after_violation: manner.after_violation,
        power_loss: manner.power_loss,
        unkept_steps: manner.unkept_steps,
    }
}

/// Returns the step limit of a play without a bound.
fn steps_max(built: &ClusterSetup) -> usize {
    let replicas: usize = built.config.partitions.iter().map(|placed| placed.hosts.len()).sum();
    // Records of the workload have the first numbers.
    let records = built.roster.scripted(0).0 as usize;
    STEPS_MAX.max(STEPS_OF_REPLICA * replicas + STEPS_OF_RECORD * records)
}
