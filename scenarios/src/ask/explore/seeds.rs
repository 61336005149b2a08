//! Runs the seeds, and shrinks their violations.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use checker::explore::{Found, FromState, OnViolation, Part, Plan, SeedRunner, Source, Tried, explore_source};
use models::config::Config;
use models::world::settle::settled;
use sim_explorer::Explorer;
use sim_formats::build::Refusal;

use super::small_world::{self, SmallWorldSearch};
use super::{Explored, FirstViolation};
use crate::ask::Question;
use crate::ask::host::Progress;
use crate::ask::question::Strategy;
use crate::ask::search::Search;
use crate::diagnosis::answer::{Claim, Outcome};
use crate::diagnosis::case::Case;
use crate::diagnosis::judge::{Judge, Judged};
use crate::diagnosis::survey::Proof;
use crate::diagnosis::triage::{self, Triage, TriageLog};

/// Maximum steps of a run, unless the scenario sets another limit.
pub const STEPS_MAX: u64 = 1_000;

pub(super) fn plan<'s>(search: &Search<'s>) -> Plan<'s> {
    let question = search.question;
    let steps_max = question.scenario.bounds.steps.unwrap_or(STEPS_MAX);
    let runs = if question.has_deadline {
        u64::MAX
    } else {
        question.seeds
    };
    Plan {
        sampler: question.sampling.sampler,
        first_seed: question.first_seed,
        runs: if search.built.checks_nothing() { 0 } else { runs },
        steps_max: usize::try_from(steps_max).unwrap_or(usize::MAX),
        jobs: question.jobs,
        on_violation: if question.keeps_going {
            OnViolation::KeepGoing
        } else {
            OnViolation::Stop
        },
        shard: question.sampling.shard,
        ..search.built.plan()
    }
}

/// The seeds of a scenario without a script, as far as they have run.
pub(super) struct Seeds<'s> {
    search: &'s Search<'s>,
    plan: Plan<'s>,
    log: TriageLog,
    /// The bugs and the properties whose violations were announced.
    announced: Mutex<BTreeSet<&'static str>>,
    part: Part,
    small_world: Option<SmallWorldSearch>,
}

/// The seeds of a question from one place on.
struct Later<'l> {
    source: &'l dyn Source,
    question: &'l Question,
    first_place: u64,
}

impl Source for Later<'_> {
    fn runner<'r>(&'r self, config: &'r Config) -> SeedRunner<'r> {
        let mut run = self.source.runner(config);
        Box::new(move |_, at| run(self.question.seed_at(self.first_place + at), self.first_place + at))
    }
}

impl<'s> Seeds<'s> {
    pub fn new(search: &'s Search<'s>) -> Self {
        Self {
            search,
            plan: plan(search),
            log: TriageLog::default(),
            announced: Mutex::default(),
            part: Part::default(),
            small_world: None,
        }
    }

    /// Whether a seed or the small world has a violation that ends the search, or the host has ended it.
    pub(crate) fn has_ended(&self) -> bool {
        let has_final_run = self.part.first.is_some() && self.plan.on_violation == OnViolation::Stop;
        has_final_run || self.small_world.iter().any(SmallWorldSearch::has_found) || self.part.interrupted
    }

    /// Returns the number of seeds that have run.
    pub(crate) fn count(&self) -> u64 {
        self.part.runs.len() as u64
    }

    /// Searches the small world of the expected bug, unless a seed has found a violation or that search has run.
    pub(crate) fn search_small_world(&mut self) -> Result<(), Refusal> {
        if self.part.first.is_none()
            && self.small_world.is_none()
            && let Some((bug, limits)) = small_world::bug_to_search(self.search.question, &self.plan)
        {
            self.small_world = small_world::search(self.search, &bug, limits)?;
        }
        Ok(())
    }

    /// Returns the events of the seeds up to the one that has ended the search.
    pub(crate) fn events(&self) -> u64 {
        Tried::of(&self.plan, &self.part).events
    }

    /// Runs all seeds at once, or joins the saved runs of all parts.
    pub(crate) fn run_all(&mut self) -> Result<(), Refusal> {
        let saved = self.search.question.sampling.saved_runs.clone();
        (self.part, self.small_world) = self.with_source(|source, triage| {
            let saved = saved.map(|runs| match triage {
                Some(triage) => triage.joined(runs),
                None => Part::joined_from(&self.plan, source, runs),
            });
            sample_or_search(self.search, &self.plan, source, saved)
        })?;
        Ok(())
    }

    /// Runs further seeds, as long as all seeds together stay within `allowance` events. Returns whether none is left.
    pub(crate) fn resume(&mut self, allowance: u64) -> bool {
        let (question, first_place) = (self.search.question, self.count());
        let mut allowed = 0;
        let fitting = (0..self.plan.runs).take_while(|place| {
            allowed += sim_explorer::events_of_seed(question.seed_at(*place));
            allowed <= allowance
        });
        let end = fitting.count() as u64;
        let plan = Plan {
            runs: end.saturating_sub(first_place),
            ..self.plan
        };
        let (host, events_before) = (self.search.host, self.events());
        let mut show = |seeds, events| {
            let (seeds, events) = (first_place + seeds, events_before + events);
            host.progress(Progress::Seeds { seeds, events }).map_break(drop)
        };
        let mut part = self.with_source(|source, _| {
            explore_source(
                &plan,
                &Later {
                    source,
                    question,
                    first_place,
                },
                &mut show,
            )
        });
        part.runs.iter_mut().for_each(|run| run.at += first_place);
        self.part.runs.append(&mut part.runs);
        self.part.first = self
            .part
            .first
            .take()
            .or(part.first.map(|(at, found)| (first_place + at, found)));
        self.part.interrupted |= part.interrupted;
        end == self.plan.runs
    }

    /// Calls `work` with the source of the runs. If it goes on past known bugs, `work` also gets it as a triage.
    fn with_source<T>(&self, work: impl FnOnce(&dyn Source, Option<&Triage<'_>>) -> T) -> T {
        let (search, plan) = (self.search, &self.plan);
        let (question, sampling) = (search.question, &search.question.sampling);
        let is_explored = sampling.strategy != Strategy::SingleRuns;
        let is_stopped = || search.host.stop().is_some();
        // Only a shrunk trace shows which bug it has met.
        if !sampling.shrinks {
            if is_explored {
                return work(&Explorer::new(plan, &is_stopped), None);
            }
            return work(&FromState(plan, &settled(&search.built.config).into_values()), None);
        }
        // A call that accepts any outcome does not wait for one violation. If it has a time limit, a known bug must not end it.
        let is_hunt = question.has_deadline && question.expected.claim == Claim::Any;
        let triage = Triage {
            judge: search.judge,
            plan,
            strategy: if is_explored {
                triage::Strategy::Explorer
            } else {
                triage::Strategy::Sampler
            },
            announce: &|judged: &Judged| {
                let is_first = self
                    .announced
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .insert(judged.name());
                if is_first && sampling.strategy == Strategy::Default {
                    search.announce(&Outcome::of(judged));
                }
            },
            is_expected: &|property| !is_hunt && question.expected.accepts(property),
            is_stopped: &is_stopped,
            log: &self.log,
        };
        work(&triage, Some(&triage))
    }

    /// Shrinks the first violation. A proof replaces the runs.
    pub(crate) fn finish(self, proof: Option<Proof>) -> Explored {
        let part = if proof.is_some() { Part::default() } else { self.part };
        let mut explored = Explored::new(self.search, &self.plan, part, proof);
        explored.groups = self
            .log
            .groups_until(explored.counted_runs().last().map_or(0, |run| run.at));
        explored.small_world = self.small_world;
        explored.first = first_violation(self.search, &explored);
        explored
    }
}

/// Returns the runs. If they miss a bug of the catalogue, also searches its small world.
fn sample_or_search(
    search: &Search<'_>,
    plan: &Plan<'_>,
    source: &dyn Source,
    saved: Option<Part>,
) -> Result<(Part, Option<SmallWorldSearch>), Refusal> {
    let question = search.question;
    let Some((bug, limits)) = small_world::bug_to_search(question, plan) else {
        return Ok((saved.unwrap_or_else(|| sample(search, plan, source)), None));
    };
    // With a time limit, the usual number of seeds comes first, then the search, and the other seeds take the time that is left.
    let usual = Plan {
        runs: question.seeds,
        ..*plan
    };
    let mut part = saved.unwrap_or_else(|| sample(search, &usual, source));
    if part.first.is_some() {
        return Ok((part, None));
    }
    let searched = small_world::search(search, &bug, limits)?;
    if question.has_deadline && !searched.iter().any(SmallWorldSearch::has_found) {
        let again = sample(search, plan, source);
        // The search may have left too little time even for the first seeds.
        let events = |part: &Part| part.runs.iter().map(|run| run.events).sum::<u64>();
        if again.first.is_some() || events(&again) >= events(&part) {
            part = again;
        }
    }
    Ok((part, searched))
}

pub(super) fn sample(search: &Search<'_>, plan: &Plan<'_>, source: &dyn Source) -> Part {
    let host = search.host;
    explore_source(plan, source, &mut |seeds, events| {
        host.progress(Progress::Seeds { seeds, events }).map_break(drop)
    })
}

/// Returns the first unknown or expected violation, or else the first known bug.
fn first_violation(search: &Search<'_>, explored: &Explored) -> Option<FirstViolation> {
    let shrunk = |judge: Judge<'_>, seed: Option<u64>, found: &Found| {
        let judged = judge.judge(found.clone(), judge.original);
        if search.question.sampling.shrinks {
            return FirstViolation::shrunk(seed, judged);
        }
        let case = Case::new(judge.original, found.clone());
        FirstViolation::whole(seed, case, judged)
    };
    // An unknown violation is shrunk already, and its group comes first.
    if explored.groups.iter().all(|group| group.first.known.is_some()) {
        if let Some((seed, found)) = &explored.tried.first {
            return Some(shrunk(search.judge, Some(*seed), found));
        }
        if let Some((world, found)) = explored
            .small_world
            .as_ref()
            .and_then(|searched| searched.found.as_ref())
        {
            return Some(shrunk(
                Judge {
                    original: world,
                    ..search.judge
                },
                None,
                found,
            ));
        }
    }
    let group = explored.groups.first()?;
    Some(FirstViolation::shrunk(
        Some(search.question.seed_at(group.places[0])),
        group.first.clone(),
    ))
}
