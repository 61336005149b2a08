//! The exploration of one seed: each run continues a state of the archive, and offers the state after each move to it.

use checker::explore::{Found, Plan, RunOutcome};
use checker::losses::records_gone;
use checker::witness::Reached;
use models::Kafka;
use models::config::Config;

use sim_core::Purpose;
use sim_core::trace::Decision;

use crate::archive::{Archive, EntryId};
use crate::ending;
use crate::exact::{Exact, search_exactly};
use crate::moves::{Departures, Walk};
use crate::random::Random;
use crate::scope::Scope;
use crate::simulation::{Simulation, Snapshot, Step};
use crate::symptoms::Diagnosis;
use crate::timeouts::can_cause_timeouts;

/// A run has at most this many moves. One from the settled cluster has three times as many.
const MOVES_MAX: usize = 4;
/// The share of the runs that end fairly. The others only extend the archive, and check safety.
const ENDING_PERCENT: u64 = 30;
/// An exploration that has met no new view in this many runs is over. In a small scenario, that comes long before its last event.
const IDLE_RUNS_MAX: u64 = 2_000;
/// The work of the exact search of a smallest part. It takes some tenths of a second.
const EXACT_WORK: u64 = 500_000;
/// The archive often selects a state again. The limit is the same for any number of states, so fewer states are the first of more.
const DRAWS_MAX: usize = 200;

/// A state of the archive.
struct Entry {
    snapshot: Snapshot,
    departures: Departures,
    /// The entry before it, and the steps from there.
    parent: EntryId,
    steps: Vec<Step>,
    /// The number of steps from the settled cluster.
    depth: usize,
}

struct Exploration<'c, 's> {
    walk: Walk<'c, 's>,
    archive: Archive<Entry>,
    diagnosis: Diagnosis,
    /// The steps before the first entry.
    start: &'s [Decision<Kafka>],
    /// The entry after which the steps of the simulation begin.
    latest: EntryId,
    steps_max: usize,
    /// The largest number of acknowledged records that were gone at the end of a run.
    lost: u64,
}

/// What a caller can change in the exploration of a seed.
#[derive(Clone, Copy)]
pub struct Options<'o> {
    /// Explores with all faults, and for at most this many events. Otherwise the seed decides both.
    pub events: Option<u64>,
    /// Each run begins with these steps, and has the faults that they leave.
    pub start: &'o [Decision<Kafka>],
    /// Whether cut links, stalled disks and pauses cause their timeouts. A run can then have more of them than the fault budget.
    pub causes_timeouts: bool,
    /// Selects the violations that end only their own run.
    pub is_ignored: &'o dyn Fn(&Found) -> bool,
    /// It is called between the runs, and ends the exploration.
    pub is_stopped: &'o dyn Fn() -> bool,
}

impl Default for Options<'_> {
    fn default() -> Self {
        Self {
            events: None,
            start: &[],

            causes_timeouts: false,
            is_ignored: &|_| false,
            is_stopped: &|| false,
        }
    }
}

/// Explores the scope of a seed, until the first violation. `config` is the caller's own copy of the plan's configuration.
pub fn explore(config: &Config, plan: &Plan<'_>, seed: u64, is_stopped: &dyn Fn() -> bool) -> RunOutcome {
    let options = Options {
        is_stopped,
        ..Options::default()
    };
    explore_with(config, plan, seed, options)
}

/// Explores a scenario that is small already: with all its faults, and for at most this many events.
pub fn explore_whole(plan: &Plan<'_>, seed: u64, events: u64) -> RunOutcome {
    let options = Options {
        events: Some(events),
        ..Options::default()
    };
    explore_with(plan.config, plan, seed, options)
}

/// Like [`explore`], with all options.
pub fn explore_with(config: &Config, plan: &Plan<'_>, seed: u64, options: Options<'_>) -> RunOutcome {
    let mut scope = match options.events {
        Some(events) => Scope::whole(config, seed, events),
        None => Scope::of(config, seed),
    };
    scope.causes_timeouts = options.causes_timeouts && can_cause_timeouts(config);
    let mut outcome = explore_scope(config, plan, (seed, &scope), options);
    if scope.is_smallest && outcome.found.is_none() && !(options.is_stopped)() {
        let config = &scope.narrowed(config);
        if let Exact::Violated(found) = search_exactly(&Plan { config, ..*plan }, EXACT_WORK)
            && !(options.is_ignored)(&found)
        {
            (outcome.found, outcome.lost) = (Some(found), 0);
        }
    }
    outcome
}

/// Explores a scenario like [`explore_whole`], and returns the ways to at most `count` of the states that it would continue next.
pub fn ways_to_rare_states(plan: &Plan<'_>, seed: u64, events: u64, count: usize) -> Vec<Vec<Decision<Kafka>>> {
    let scope = Scope::whole(plan.config, seed, events);
    let mut exploration = Exploration::of(plan.config, plan, (seed, &scope), Options::default());
    let mut selected = Vec::new();
    for _ in 0..DRAWS_MAX {
        let id = exploration.archive.select(&mut exploration.walk.random);
        if id != EntryId::ROOT && !selected.contains(&id) && selected.len() < count {
            selected.push(id);
        }
    }
    selected.into_iter().map(|id| exploration.way_to(id)).collect()
}

fn explore_scope(config: &Config, plan: &Plan<'_>, (seed, scope): (u64, &Scope), options: Options<'_>) -> RunOutcome {
    config.reads.take();
    let exploration = Exploration::of(config, plan, (seed, scope), options);
    let (found, simulation) = (exploration.found(), &exploration.walk.simulation);
    RunOutcome {
        seed,
        events: simulation.events,
        lost: if found.is_some() { 0 } else { exploration.lost },
        found,
        reached: Reached(simulation.reached.0 | config.reads.take_exercised()),
        fired: simulation.fired,
        reads: config.reads.take(),
        ..RunOutcome::default()
    }
}

impl<'c, 's> Exploration<'c, 's> {
    /// Explores a scope to its end.
    fn of(config: &'c Config, plan: &Plan<'_>, (seed, scope): (u64, &'s Scope), options: Options<'s>) -> Self {
        let mut simulation = Simulation::new(config, plan, scope.faults.clone(), options.start);
        let root = Entry {
            snapshot: simulation.snapshot(),
            departures: Departures::default(),
            parent: EntryId::ROOT,
            steps: Vec::new(),
            depth: 0,
        };
        let mut exploration = Self {
            diagnosis: Diagnosis::new(&simulation.world, scope.partition),
            walk: Walk::new(simulation, Random::new(seed, Purpose::Schedule), scope),
            archive: Archive::new(root),
            start: options.start,
            latest: EntryId::ROOT,
            steps_max: plan.steps_max,
            lost: 0,
        };
        exploration.pass_over(options.is_ignored);
        let mut idle_runs = 0;
        while !exploration.walk.is_violated() && exploration.walk.simulation.events < scope.events {
            let views = exploration.archive.views();
            exploration.run();
            exploration.pass_over(options.is_ignored);
            idle_runs = if exploration.archive.views() == views {
                idle_runs + 1
            } else {
                0
            };
            if idle_runs == IDLE_RUNS_MAX || (options.is_stopped)() {
                break;
            }
        }
        exploration
    }

    /// Forgets the violation of the last run if the caller ignores it. The caller replays the run for that, so its steps count again.
    fn pass_over(&mut self, is_ignored: &dyn Fn(&Found) -> bool) {
        if let Some(found) = self.found().filter(is_ignored) {
            self.walk.simulation.violation = None;
            self.walk.simulation.events += found.decisions.len() as u64;
        }
    }

    fn run(&mut self) {
        self.latest = self.archive.select(&mut self.walk.random);
        let start = self.archive.get(self.latest);
        self.walk.simulation.restore(&start.snapshot);
        self.walk.departures.clone_from(&start.departures);
        if self.latest == EntryId::ROOT && !self.start.is_empty() {
            // The steps of the caller have left messages in flight, and their prompt delivery would repair the state.
            let waiting = self
                .walk
                .simulation
                .free_actions()
                .filter(|_| self.walk.random.percent(50));
            self.walk.departures.held = waiting.map(|free| free.id).collect();
        }
        let moves_max = if self.latest == EntryId::ROOT {
            3 * MOVES_MAX
        } else {
            MOVES_MAX
        };
        for _ in 0..=self.walk.random.below(moves_max) {
            self.walk.depart();
            let depth = self.archive.get(self.latest).depth + self.walk.simulation.steps.len();
            if self.walk.is_violated() || depth >= self.steps_max {
                break;
            }
            self.offer_state(depth);
        }
        if !self.walk.is_violated() && self.walk.random.percent(ENDING_PERCENT) {
            ending::end(&mut self.walk);
            self.lost = self.lost.max(records_gone(&self.walk.simulation.world));
        }
    }

    fn offer_state(&mut self, depth: usize) {
        let price = self.walk.price();
        let Walk {
            simulation,
            random,
            departures,
            ..
        } = &mut self.walk;
        let views = self.diagnosis.views(simulation, &departures.held);
        let kept = self.archive.offer(views, price, random, || Entry {
            snapshot: simulation.snapshot(),
            departures: departures.clone(),
            parent: self.latest,
            steps: simulation.steps.split_off(0),
            depth,
        });
        self.latest = kept.unwrap_or(self.latest);
    }

    /// Returns the violation of the last run, with all steps from the settled cluster.
    fn found(&self) -> Option<Found> {
        let simulation = &self.walk.simulation;
        let violation = simulation.violation.clone()?;
        let mut decisions = self.way_to(self.latest);
        decisions.extend(simulation.steps.iter().map(|step| simulation.decision(step)));
        Some(Found { violation, decisions })
    }

    /// Returns the steps from the settled cluster to a state of the archive.
    fn way_to(&self, entry: EntryId) -> Vec<Decision<Kafka>> {
        let parent = |id: &EntryId| (*id != EntryId::ROOT).then(|| self.archive.get(*id).parent);
        let path: Vec<EntryId> = std::iter::successors(Some(entry), parent).collect();
        let steps = path.iter().rev().flat_map(|id| &self.archive.get(*id).steps);
        let later = steps.map(|step| self.walk.simulation.decision(step));
        self.start.iter().cloned().chain(later).collect()
    }
}
