//! One run from one seed: a sampler picks actions until none is left, a property fails, or the run is too long.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::ops::ControlFlow;

use models::config::Config;
use models::state::slots::Value;
use models::terms::Event;
use models::terms::faults::Fault;
use models::world::settle::{ends_a_fault, settled};
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Candidate, Enabled, Fingerprint, Purpose, Sampler, Scratch, Selected, Stream};

use super::{Plan, SamplerKind};
use crate::losses::records_gone;
use crate::quiescence::{Alone, Ending, Order, let_alone};
use crate::sample::strategy::{ClassUniform, EVENTS_MAX, Pct, Pos, StateArchive, Swarm, TimedRun, Uniform};
use crate::sample::{WorldRun, sample};
use crate::watch::{Checked, Violation, Watch};
use crate::witness::Reached;

thread_local! {
    static SEED_UNDER_WAY: Cell<Option<u64>> = const { Cell::new(None) };
}

/// Returns the seed of the run in this thread, so that a crash can be reproduced. No run reads it.
pub fn seed_under_way() -> Option<u64> {
    SEED_UNDER_WAY.get()
}

/// With liveness properties, one in this many runs ends as soon as only process starts are left to happen. Processes
/// that are down then stay down.
const STAYS_DOWN: u64 = 3;

/// Most runs have fewer decisions.
const DECISIONS_USUAL: usize = 256;

/// Returns whether a run collects its states: at first one in 16 runs, later one in 1,000, so that they fit in memory.
fn collects_states(at: u64) -> bool {
    at.is_multiple_of(if at < 1 << 16 { 16 } else { 1_000 })
}

/// A violation and the decisions that led to it.
#[derive(Clone, Debug)]
pub struct Found {
    pub violation: Violation,
    /// All decisions up to the violation, inclusive.
    pub decisions: Vec<Decision<Kafka>>,
}

/// Outcome of one run.
#[derive(Clone, Debug, Default)]
pub struct RunOutcome {
    /// Seed of the run.
    pub seed: u64,
    /// Number of performed actions.
    pub events: u64,
    /// The violation, if there was one.
    pub found: Option<Found>,
    /// Number of acknowledged records that are gone at the end. 0 with a violation.
    pub lost: u64,
    /// The most records that one group has read again. Only plays count them.
    pub repeated: u64,
    /// Whether the cluster of a play did not settle.
    pub is_restless: bool,
    /// Witnesses that were reached.
    pub reached: Reached,
    /// Fault kinds that happened, one bit each.
    pub fired: u32,
    /// Fingerprints of the visited states, collected in some runs only.
    pub states: Option<BTreeSet<u64>>,
    /// Switches that settling or the run read, one bit each.
    pub reads: u128,
}

/// Runs one seed after the other from the same initial state.
pub struct Runner<'c> {
    config: &'c Config,
    initial: World<'c>,
    /// Switches that settling read.
    reads: u128,
    watch: Watch,
    sampler: SamplerKind,
    steps_max: usize,
}

impl<'c> Runner<'c> {
    /// Prepares runs of this plan from the settled cluster. `config` records the switches that are read, so each runner
    /// needs its own.
    pub fn new(config: &'c Config, plan: &Plan<'_>) -> Self {
        Self::starting(config, plan, settled(config).values())
    }

    /// Prepares runs of this plan from this state. `config` records the switches that are read. Those that settling
    /// reads count for every run.
    pub(crate) fn starting(config: &'c Config, plan: &Plan<'_>, initial: &[Value]) -> Self {
        config.reads.take();
        settled(config);
        let mut world = World::new(config);
        world.set_values(initial.to_vec());
        let watch = Watch::new(&world, plan.properties, plan.step_properties).ending(plan.liveness);
        Self {
            config,
            watch,
            reads: config.reads.take(),
            initial: world,
            sampler: plan.sampler,
            steps_max: plan.steps_max,
        }
    }

    /// Returns all decisions of the run with this seed, with or without a violation.
    pub fn decisions(&mut self, seed: u64) -> Vec<Decision<Kafka>> {
        self.journal(seed, 1).1
    }

    /// Performs the run with this seed, the `at`-th of its plan.
    pub fn run(&mut self, seed: u64, at: u64) -> RunOutcome {
        self.journal(seed, at).0
    }

    fn journal(&mut self, seed: u64, at: u64) -> (RunOutcome, Vec<Decision<Kafka>>) {
        SEED_UNDER_WAY.set(Some(seed));
        let mut world = self.initial.clone();
        let mut rest = Stream::new(seed, Purpose::Rest);
        let stays_down = self.stays_down(&mut rest);
        let mut journal = Journal {
            watch: &self.watch,
            outcome: RunOutcome {
                seed,
                ..RunOutcome::default()
            },
            decisions: Vec::with_capacity(self.steps_max.min(DECISIONS_USUAL)),
            steps_max: self.steps_max,
            stays_down,
            fingerprint: None,
            checked: Checked::default(),
        };
        if collects_states(at) {
            journal.outcome.states = Some(BTreeSet::new());
        }
        match self.sampler {
            SamplerKind::Swarm => self.sample(&mut world, Swarm::new(self.config, seed), seed, &mut journal),
            SamplerKind::Uniform => self.sample(&mut world, Uniform, seed, &mut journal),
            SamplerKind::ClassUniform => self.sample(&mut world, ClassUniform::default(), seed, &mut journal),
            SamplerKind::Pos => self.sample(&mut world, Pos::new(self.config, seed), seed, &mut journal),
            SamplerKind::Pct => self.sample(&mut world, Pct::new(self.config, seed), seed, &mut journal),
            SamplerKind::Guided => self.guided(&mut world, seed, &mut rest, &mut journal),
            SamplerKind::Timed => {
                let mut run = TimedRun::new(world, seed, &self.watch.step_properties);
                sample(&mut run, usize::MAX, |run, performed| {
                    journal.note(
                        &run.timed.world,
                        &run.timed.scratch,
                        &performed.action,
                        performed.spends,
                    )
                });
                world = run.timed.world;
            }
        }
        if self.sampler != SamplerKind::Guided {
            journal.end(&mut world, &mut rest);
        }
        if journal.outcome.found.is_none() {
            journal.outcome.lost = records_gone(&world);
        }
        SEED_UNDER_WAY.set(None);
        journal.outcome.reached.0 |= self.config.reads.take_exercised();
        journal.outcome.reads = self.reads | self.config.reads.take();
        let found = journal.outcome.found.as_ref().map(|found| found.decisions.clone());
        let decisions = found.unwrap_or(journal.decisions);
        (journal.outcome, decisions)
    }

    /// Whether processes that are down at the end of the run stay down.
    fn stays_down(&self, order: &mut Stream) -> bool {
        !self.watch.ends.is_empty() && order.below(STAYS_DOWN) == 0
    }

    /// Runs segment after segment, each from a state that was reached before.
    fn guided(&self, world: &mut World<'c>, seed: u64, rest: &mut Stream, journal: &mut Journal<'_>) {
        let mut archive = StateArchive::new(world, seed);
        // Limits the number of segments too, because a series of empty segments would never end.
        for _ in 0..EVENTS_MAX {
            if journal.outcome.found.is_some() || journal.outcome.events >= EVENTS_MAX {
                return;
            }
            let segment = archive.next_segment(world);
            journal.decisions.clone_from(&segment.path);
            journal.stays_down = self.stays_down(rest);
            let mut run = self.start(world, Pct::new(self.config, segment.seed), segment.seed, journal);
            sample(&mut run, segment.steps, |run, performed| {
                journal.note(run.world, &run.scratch, &performed.action, performed.spends)?;
                archive.record(run.world, &run.scratch.written, &segment, &journal.decisions);
                ControlFlow::Continue(())
            });
            journal.end(world, rest);
        }
    }

    fn sample(&self, world: &mut World<'c>, sampler: impl Sampler<Kafka>, seed: u64, journal: &mut Journal<'_>) {
        let mut run = self.start(world, sampler, seed, journal);
        sample(&mut run, usize::MAX, |run, performed| {
            journal.note(run.world, &run.scratch, &performed.action, performed.spends)
        });
    }

    /// Starts a run, or a segment of one, in this world.
    fn start<'w, S: Sampler<Kafka>>(
        &self,
        world: &'w mut World<'c>,
        sampler: S,
        seed: u64,
        journal: &mut Journal<'_>,
    ) -> WorldRun<'w, 'c, Kafka, UntilQuiet<S>> {
        // The world may have been replaced since the previous segment.
        (journal.fingerprint, journal.checked) = (None, Checked::default());
        let sampler = UntilQuiet {
            sampler,
            stays_down: journal.stays_down,
        };
        WorldRun::new(world, sampler, seed, self.watch.step_properties.clone())
    }
}

/// Ends a run early if processes that are down stay down.
struct UntilQuiet<S> {
    sampler: S,
    stays_down: bool,
}

impl<S: Sampler<Kafka>> Sampler<Kafka> for UntilQuiet<S> {
    fn pick(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> Option<usize> {
        if self.stays_down && only_starts(candidates.iter().copied()) {
            return None;
        }
        self.sampler.pick(candidates, stream)
    }

    fn select<'e>(&mut self, enabled: &'e Enabled<Kafka>, stream: &mut Stream) -> Option<Selected<'e, Kafka>> {
        if self.stays_down && only_starts(enabled.candidates()) {
            return None;
        }
        self.sampler.select(enabled, stream)
    }
}

/// Record of a run.
struct Journal<'w> {
    watch: &'w Watch,
    outcome: RunOutcome,
    decisions: Vec<Decision<Kafka>>,
    steps_max: usize,
    stays_down: bool,
    /// Fingerprint of the world after the last step, in runs that collect states.
    fingerprint: Option<Fingerprint>,
    checked: Checked,
}

/// Whether process starts are the only actions left that happen by themselves.
fn only_starts<'c>(candidates: impl Iterator<Item = &'c Candidate<Kafka>>) -> bool {
    let mut free = candidates.filter(|candidate| candidate.spends.is_none());
    free.all(|candidate| match &candidate.action {
        Action::Environment(event) => !ends_a_fault(&candidate.action) && !matches!(event, Event::Merge(_)),
        Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..) | Action::Command(..) => false,
    })
}

impl Journal<'_> {
    fn note(
        &mut self,
        world: &World<'_>,
        scratch: &Scratch<Kafka>,
        action: &Action<Kafka>,
        spends: Option<Fault>,
    ) -> ControlFlow<()> {
        self.decisions.push(Decision::performed(action, scratch));
        self.outcome.events += 1;
        self.outcome.reached.note(world.config(), scratch);
        if let Some(fault) = spends {
            self.outcome.fired |= 1 << fault as u32;
        }
        if let Some(states) = &mut self.outcome.states {
            states.insert(Fingerprint::latest(&mut self.fingerprint, world, &scratch.written));
        }
        if let Some(violation) = self.watch.first_new(world, scratch, &mut self.checked) {
            self.broke(violation);
            return ControlFlow::Break(());
        }
        if self.decisions.len() >= self.steps_max {
            return ControlFlow::Break(());
        }
        ControlFlow::Continue(())
    }

    fn broke(&mut self, violation: Violation) {
        let decisions = std::mem::take(&mut self.decisions);
        self.outcome.found = Some(Found { violation, decisions });
    }

    /// Ends the run. If there are liveness properties to check, a phase without new faults follows.
    fn end(&mut self, world: &mut World<'_>, order: &mut Stream) {
        if !self.watch.ends.is_empty() && self.outcome.found.is_none() {
            self.let_alone(world, order);
        }
    }

    /// Runs the world without new faults, then checks the liveness properties.
    fn let_alone(&mut self, world: &mut World<'_>, order: &mut Stream) {
        let mut scratch = Scratch::watching(self.watch.step_properties.clone());
        let ending = let_alone(world, &mut scratch, Order::Random(order), |world, scratch, action| {
            // The maximum number of steps does not limit this phase.
            let _ = self.note(world, scratch, action, None);
            match self.outcome.found {
                Some(_) => Alone::Ends,
                None => Alone::GoesOn,
            }
        });
        if ending != Ending::Open
            && let Some(violation) = self.watch.for_good(world)
        {
            self.broke(violation);
        }
    }
}
