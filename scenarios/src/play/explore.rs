//! Plays a script many times, each time with other random faults, until a property is violated.

use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc;
use std::thread;

use checker::watch::Violation;
use sim_core::Span;

use super::random_faults::random_faults;
use super::{AfterViolation, Ended, Options, Until, play_and};
use crate::build::Refusal;
use crate::input::time_span::TimeSpan;
use crate::losses::{Loss, gone};
use crate::scenario::event::Event;
use crate::scenario::schema::{Expectation, Faults, Scenario};

/// The plays to try.
#[derive(Clone, Copy, Debug)]
pub struct Trials<'s> {
    /// The scenario, with its script and its fault budget.
    pub scenario: &'s Scenario,
    /// The seed of the first play.
    pub first_seed: u64,
    /// The number of plays.
    pub runs: u64,
    /// The number of threads.
    pub jobs: usize,
    /// Whether all plays run, or only those up to the first violation.
    pub after_violation: AfterViolation,
}

/// The result of all plays.
#[derive(Clone, Debug, Default)]
pub struct Plays {
    /// The number of plays.
    pub runs: u64,
    /// The number of steps of all plays.
    pub steps: u64,
    /// The number of plays with a violation.
    pub failing: u64,
    /// The number of plays in which the cluster did not settle.
    pub restless: u64,
    /// The number of plays that violate each property first.
    pub by_property: BTreeMap<&'static str, u64>,
    /// The play in which a group has read most records again: their number, the group, and the seed.
    pub repeated: Option<(u64, String, u64)>,
    /// The scenario of that play.
    pub repeating: Option<Scenario>,
    /// The number of plays without a violation in which acknowledged records are gone.
    pub losing: u64,
    /// The play among them with most of these records.
    pub lost: Option<LosingPlay>,
    /// The violation with the lowest seed.
    pub first: Option<FailingPlay>,
}

/// A play without a violation in which acknowledged records are gone.
#[derive(Clone, Debug)]
pub struct LosingPlay {
    /// The seed that drew the faults, with which [`play`](super::play) shows the loss.
    pub seed: u64,
    /// The scenario with its faults in `meanwhile`.
    pub scenario: Scenario,
    /// The records.
    pub losses: Vec<Loss>,
}

/// A violation, with the scenario that shows it.
#[derive(Clone, Debug)]
pub struct FailingPlay {
    /// The seed that drew the faults.
    pub seed: u64,
    /// The scenario with its faults in `meanwhile`.
    pub scenario: Scenario,
    /// The seed with which [`play`](super::play) shows the violation.
    pub play_seed: u64,
    pub violation: Violation,
    /// Its reason, with the names of partitions.
    pub reason: String,
    /// The partitions that had an unclean election before.
    pub unclean_elections: Vec<String>,
    /// The number of steps up to the violation.
    pub steps: usize,
}

/// The result of one play.
struct PlayResult {
    seed: u64,
    repeated: Vec<(String, u64)>,
    steps: u64,
    is_restless: bool,
    /// The scenario, if a group has read records again.
    repeating: Option<Scenario>,
    lost: Option<LosingPlay>,
    found: Option<FailingPlay>,
}

/// Plays the script without random faults, then once for each seed. `tick` gets the number of plays and steps so far, and can
/// end the search.
///
/// The result does not depend on the number of threads.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn explore(trials: &Trials<'_>, tick: &mut dyn FnMut(u64, u64) -> ControlFlow<()>) -> Result<Plays, Refusal> {
    let Trials {
        scenario, first_seed, ..
    } = *trials;
    let (undisturbed, lasts) = one(scenario, scenario.meanwhile.clone(), first_seed)?;
    let mut tried = Plays::default();
    if undisturbed.found.is_some() {
        tried.add(undisturbed);
        return Ok(tried);
    }
    let (next, end) = (AtomicU64::new(0), AtomicU64::new(trials.runs));
    let mut outcomes = thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..trials.jobs.max(1) {
            let sender = sender.clone();
            let (next, end) = (&next, &end);
            scope.spawn(move || {
                loop {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    if at >= end.load(Ordering::Relaxed) {
                        return;
                    }
                    let seed = first_seed.wrapping_add(at);
                    let mut events = scenario.meanwhile.clone();
                    events.extend(random_faults(scenario, lasts, seed));
                    let outcome = one(scenario, events, seed).map(|(outcome, _)| outcome);
                    let is_last = !matches!(&outcome, Ok(outcome) if outcome.found.is_none());
                    if is_last && trials.after_violation == AfterViolation::Stop {
                        end.fetch_min(at + 1, Ordering::Relaxed);
                    }
                    if sender.send((at, outcome)).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        let (mut outcomes, mut steps) = (Vec::new(), 0);
        for (at, outcome) in receiver {
            steps += outcome.as_ref().map_or(0, |outcome| outcome.steps);
            outcomes.push((at, outcome));
            if tick(outcomes.len() as u64, steps).is_break() {
                end.store(0, Ordering::Relaxed);
            }
        }
        outcomes
    });
    outcomes.sort_by_key(|(at, _)| *at);
    for (_, outcome) in outcomes {
        tried.add(outcome?);
        if tried.first.is_some() && trials.after_violation == AfterViolation::Stop {
            break;
        }
    }
    Ok(tried)
}

impl Plays {
    fn add(&mut self, outcome: PlayResult) {
        self.runs += 1;
        self.steps += outcome.steps;
        self.restless += u64::from(outcome.is_restless);
        self.failing += u64::from(outcome.found.is_some());
        if let Some(found) = &outcome.found {
            *self.by_property.entry(found.violation.property).or_default() += 1;
        }
        for (group, count) in outcome.repeated {
            if self.repeated.as_ref().is_none_or(|(most, ..)| *most < count) {
                self.repeated = Some((count, group, outcome.seed));
                self.repeating.clone_from(&outcome.repeating);
            }
        }
        if let Some(lost) = outcome.lost {
            self.losing += 1;
            let most = self.lost.as_ref().map_or(0, |known| gone(&known.losses));
            if gone(&lost.losses) > most {
                self.lost = Some(lost);
            }
        }
        self.first = self.first.take().or(outcome.found);
    }
}

/// Plays the script once with these faults. Returns the outcome, and how long the play lasts.
fn one(scenario: &Scenario, faults: Vec<Event>, seed: u64) -> Result<(PlayResult, Span), Refusal> {
    let scenario = Scenario {
        meanwhile: faults,
        ..scenario.clone()
    };
    let options = Options {
        seed,
        until: Until::Quiet,
    };
    let played = play_and(AfterViolation::Stop, &scenario, &options, None)?;
    let as_played = || Scenario {
        faults: Faults::default(),
        ..scenario.clone()
    };
    let repeating = (!played.repeated.is_empty()).then(as_played);
    let is_lost = played.violations.is_empty() && gone(&played.losses) > 0;
    let lost = is_lost.then(|| LosingPlay {
        seed,
        scenario: as_played(),
        losses: played.losses.clone(),
    });
    let found = played.violations.first().map(|(step, violation)| FailingPlay {
        seed,
        scenario,
        play_seed: seed,
        violation: violation.clone(),
        reason: played.reasons.first().cloned().unwrap_or_default(),
        unclean_elections: played.unclean_elections(),
        steps: *step,
    });
    let outcome = PlayResult {
        seed,
        repeated: played.repeated.clone(),
        steps: played.decisions.len() as u64,
        is_restless: matches!(played.ended, Ended::Restless | Ended::TooLong),
        repeating,
        lost,
        found,
    };
    Ok((outcome, played.time))
}

impl FailingPlay {
    /// Removes all faults that the violation does not need, and rounds the times of the others. The result expects the
    /// violation, and plays without random faults.
    ///
    /// # Errors
    /// If the scenario cannot be simulated.
    #[must_use = "returns the smaller scenario"]
    pub fn shrunk(self) -> Result<Self, Refusal> {
        let mut small = self;
        let mut at = 0;
        while at < small.scenario.meanwhile.len() {
            let mut fewer = small.scenario.meanwhile.clone();
            fewer.remove(at);
            match small.with(fewer, small.play_seed)? {
                Some(smaller) => small = smaller,
                None => at += 1,
            }
        }
        for at in 0..small.scenario.meanwhile.len() {
            let mut round = small.scenario.meanwhile.clone();
            if round_time(&mut round[at])
                && let Some(rounder) = small.with(round, small.play_seed)?
            {
                small = rounder;
            }
        }
        if let Some(first) = small.with(small.scenario.meanwhile.clone(), 0)? {
            small = first;
        }
        small.scenario.faults = Faults::default();
        small.scenario.properties = vec![small.violation.property.to_owned()];
        small.scenario.omit = Vec::new();
        small.scenario.expect = Expectation::Violates(small.violation.property.to_owned());
        Ok(small)
    }

    /// Plays the scenario with other faults. Returns `None` unless the same property is violated.
    fn with(&self, faults: Vec<Event>, play_seed: u64) -> Result<Option<Self>, Refusal> {
        let (outcome, _) = one(&self.scenario, faults, play_seed)?;
        let same = outcome.found.filter(|found| found.violation.is_like(&self.violation));
        Ok(same.map(|found| Self {
            seed: self.seed,
            ..found
        }))
    }
}

/// Rounds the time of an event up to a whole second. Returns false if it is one already.
fn round_time(event: &mut Event) -> bool {
    const SECOND: u64 = 1_000_000;
    let time = event.at().unwrap_or_default();
    let round = TimeSpan::from_micros(time.micros().div_ceil(SECOND) * SECOND);
    event.set_at(round);
    round != time
}
