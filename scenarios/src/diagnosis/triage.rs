//! Runs the seeds of `sim explore` past known defects: a seed that meets one runs again with its fix.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard};

use checker::explore::{OnViolation, Part, Plan, Run, RunOutcome, Runner, SeedRunner, Source};
use models::config::Config;
use sim_explorer::Options;

use crate::diagnosis::judge::{Judge, Judged};
use crate::diagnosis::remaining::Remaining;

/// How a seed becomes runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Strategy {
    Explorer,
    /// The sampler of the plan.
    Sampler,
}

/// A source of runs in which only unknown violations and expected ones count. It keeps the known defects in its log.
pub struct Triage<'t> {
    pub judge: Judge<'t>,
    pub plan: &'t Plan<'t>,
    pub strategy: Strategy,
    /// Whether the scenario expects a violation of this property. Such a violation ends its seed, and is not judged.
    pub is_expected: &'t (dyn Fn(&str) -> bool + Sync),
    /// Ends an exploration early.
    pub is_stopped: &'t (dyn Fn() -> bool + Sync),
    /// Gets each violation as soon as it is judged.
    pub announce: &'t (dyn Fn(&Judged) + Sync),
    pub log: &'t TriageLog,
}

/// The violations that the threads have judged so far.
pub struct TriageLog {
    groups: Mutex<BTreeMap<&'static str, Group>>,
    /// The first place among the seeds with a violation that counts. Later explorations end early, because their results are not used.
    first_end: AtomicU64,
}

/// The seeds with the same known defect, or with an unknown violation of the same property.
#[derive(Clone, Debug)]
pub struct Group {
    /// The places of the seeds in their plan, in ascending order.
    pub places: Vec<u64>,
    /// The violation of the first one.
    pub first: Judged,
}

impl Default for TriageLog {
    fn default() -> Self {
        Self {
            groups: Mutex::default(),
            first_end: AtomicU64::new(u64::MAX),
        }
    }
}

impl TriageLog {
    fn add(&self, place: u64, judged: Judged) {
        let mut groups = self.groups();
        let group = groups.entry(judged.name()).or_insert_with(|| Group {
            places: Vec::new(),
            first: judged.clone(),
        });
        if let Err(position) = group.places.binary_search(&place) {
            group.places.insert(position, place);
            if position == 0 {
                group.first = judged;
            }
        }
    }

    /// Returns the groups of the seeds up to this place: unknown violations first, and then in the order of their first seeds.
    ///
    /// # Panics
    /// If a thread has panicked.
    pub fn groups_until(&self, last_place: u64) -> Vec<Group> {
        let mut groups: Vec<Group> = self.groups().values().cloned().collect();
        for group in &mut groups {
            group.places.retain(|place| *place <= last_place);
        }
        groups.retain(|group| !group.places.is_empty());
        groups.sort_by_key(|group| (group.first.known.is_some(), group.places[0]));
        groups
    }

    fn groups(&self) -> MutexGuard<'_, BTreeMap<&'static str, Group>> {
        self.groups.lock().expect("no thread panics while it holds the groups")
    }
}

impl Triage<'_> {
    /// Joins saved runs, in which a seed with a known defect counts as violated. Each violated seed runs again, to be judged.
    pub fn joined(&self, mut runs: Vec<Run>) -> Part {
        runs.sort_by_key(|run| run.at);
        let (config, mut first) = (self.plan.config.clone(), None);
        let mut runner = self.runner(&config);
        for run in runs.iter_mut().filter(|run| run.is_violated) {
            let found = runner(self.plan.first_seed.wrapping_add(run.at), run.at).found;
            let is_expected = found.iter().any(|found| (self.is_expected)(found.violation.property));
            run.is_violated = found.is_some();
            first = first.or(found.map(|found| (run.at, found)));
            if run.is_violated && (is_expected || self.plan.on_violation == OnViolation::Stop) {
                break;
            }
        }
        Part {
            runs,
            first,
            interrupted: false,
        }
    }

    /// Judges the violation of a seed. While that is a known defect, runs the seed again with the fix.
    fn go_on(&self, mut outcome: RunOutcome, place: u64) -> RunOutcome {
        let mut remaining = Remaining::of(self.judge.original);
        let property = outcome.found.as_ref().map(|found| found.violation.property);
        if property.is_some_and(self.is_expected) {
            return outcome;
        }
        while let Some(found) = outcome.found.take() {
            let judged = self.judge.judge(found.clone(), &remaining.scenario);
            if self.judge.is_of_backport(&judged) {
                break;
            }
            (self.announce)(&judged);
            let goes_on = remaining.pass(&judged);
            outcome.found = judged.known.is_none().then_some(found);
            self.log.add(place, judged);
            if !goes_on {
                break;
            }
            outcome = self.run_again(&remaining, outcome, place);
        }
        outcome
    }

    /// Runs a seed in what remains. The outcome covers the earlier run, too.
    fn run_again(&self, remaining: &Remaining, earlier: RunOutcome, place: u64) -> RunOutcome {
        let built = remaining.built();
        let plan = Plan {
            sampler: self.plan.sampler,
            steps_max: self.plan.steps_max,
            ..built.plan()
        };
        let options = Options {
            is_stopped: &|| self.is_over(place),
            ..Options::default()
        };
        let mut outcome = match self.strategy {
            Strategy::Explorer => remaining.explore(&built, &plan, earlier.seed, options),
            Strategy::Sampler => {
                let mut outcome = Runner::new(&built.config, &plan).run(earlier.seed, place);
                outcome.found.take_if(|found| remaining.ends_at_known(&built, found));
                outcome
            }
        };
        outcome.events += earlier.events;
        outcome.reached.0 |= earlier.reached.0;
        outcome.fired |= earlier.fired;
        outcome.reads |= earlier.reads;
        outcome
    }

    fn is_over(&self, place: u64) -> bool {
        self.log.first_end.load(Ordering::Relaxed) < place || (self.is_stopped)()
    }
}

impl Source for Triage<'_> {
    fn runner<'r>(&'r self, config: &'r Config) -> SeedRunner<'r> {
        let mut sampler = (self.strategy == Strategy::Sampler).then(|| Runner::new(config, self.plan));
        Box::new(move |seed, place| {
            let outcome = match &mut sampler {
                Some(sampler) => sampler.run(seed, place),
                None => sim_explorer::explore(config, self.plan, seed, &|| self.is_over(place)),
            };
            let outcome = self.go_on(outcome, place);
            if outcome.found.is_some() && self.plan.on_violation == OnViolation::Stop {
                self.log.first_end.fetch_min(place, Ordering::Relaxed);
            }
            outcome
        })
    }
}
