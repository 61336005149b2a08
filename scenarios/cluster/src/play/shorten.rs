//! Turns the violation of a long run into a short scenario with only the faults that it needs.
//!
//! The last rounds of faults run on a new cluster. They name moments and roles, so they usually do the same there. If they do not, a
//! short run is repeated with fewer faults at their original times. A long one keeps all faults, and its trace has only the end.

use std::cell::Cell;
use std::sync::Arc;

use checker::properties::Harm;
use checker::shrink::{Experiment, shrink};
use checker::watch::Violation;
use models::config::TimeModel;
use sim_core::Span;
use sim_formats::build::{Refusal, span};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{Run, TraceFile};
use sim_text::input::time_span::TimeSpan;

use super::{Leg, LongRun, Manner, Options, Played, Until, played};
use crate::journal::{AfterViolation, IsStopped};
use crate::random_faults::{FaultDriver, Injected, Round, Strike};

/// The numbers of last rounds that are tried, each with the number of tries. These differ in their seeds and in the times of the timers.
const TRIES: [(usize, u64); 5] = [(1, 16), (2, 8), (4, 4), (8, 2), (16, 1)];

/// The time in which a new cluster gets its first records, and by which each try delays the faults further.
const WARM_UP: Span = Span::from_s(2);
const SHIFT: Span = Span::from_ms(1_373);

const SHRINKING_TRIES_MAX: u64 = 150;

/// The steps of all tries together, which take about a minute.
const SHRINKING_STEPS_MAX: u64 = 20_000_000;

/// The records a second that are tried in place of a higher rate.
const LOWER_RATES: [u32; 3] = [1, 3, 10];

/// The most steps that a trace keeps. Its file then has about 30 MB.
const TRACE_STEPS_MAX: usize = 200_000;

/// The steps that the trace of a longer run keeps.
const LAST_STEPS: usize = 50_000;

/// A scenario whose play has the violation of a long run.
#[derive(Clone, Debug)]
pub struct Reproduction {
    /// It has its faults in `meanwhile`.
    pub scenario: Scenario,
    pub seed: u64,
    pub violation: Violation,
    /// Whether it is a new cluster with only the faults that the violation needs.
    pub is_shortened: bool,
    /// The virtual time of the violation, or of the end of the load if the cluster does not recover.
    pub time: Span,
    steps: usize,
    faults: Vec<Injected>,
    /// The position of the first fault that a story tells.
    first_told: usize,
}

impl LongRun {
    /// Returns a scenario for the violation of this leg. Unless it `shrinks`, that is the whole run.
    pub fn reproduction(&self, leg: &Leg, shrinks: bool, is_stopped: IsStopped<'_>) -> Option<Reproduction> {
        let violation = leg.violation.as_ref()?;
        let effort = &Effort {
            is_stopped,
            steps: Cell::new(0),
        };
        let rounds = &self.rounds[..leg.rounds];
        let tries = TRIES
            .iter()
            .filter(|(count, _)| shrinks && *count < 2 * rounds.len().max(1));
        let mut tries = tries.flat_map(|(count, tries)| (0..*tries).map(move |number| (*count, number)));
        let short = tries.find_map(|(count, number)| {
            let run = self.with_last_rounds(&rounds[rounds.len().saturating_sub(count)..], number);
            Attempt::of(run, violation, effort)
        });

        let Some(short) = short else {
            let whole = Reproduction::of(self, leg, violation);
            if !shrinks || !whole.is_small() {
                return Some(whole);
            }
            let whole = Reproduction { first_told: 0, ..whole };
            return Some(shrink(&Faults(effort), &whole, SHRINKING_TRIES_MAX).found);
        };
        let short = shrink(&Strikes(effort), &short.with_less_work(effort), SHRINKING_TRIES_MAX).found;
        let short = short.with_less_work(effort);
        let whole = Reproduction {
            is_shortened: true,
            first_told: 0,
            ..Reproduction::of(&short.run, &short.leg, short.leg.violation.as_ref()?)
        };
        let mut plain = whole.clone();
        plain.scenario.faults = Default::default();
        let plain = Faults(effort).attempt(&plain.faults, &plain).unwrap_or(whole);
        Some(shrink(&Faults(effort), &plain, SHRINKING_TRIES_MAX).found)
    }

    /// Returns a scenario whose play with the same seed repeats this leg.
    pub fn scenario_of(&self, leg: &Leg) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.meanwhile.extend(Injected::events(&leg.injected));
        if let Some(load) = &mut scenario.load {
            load.lasts = TimeSpan::from_micros(leg.time.as_us());
        }
        scenario
    }

    /// Returns a trace without steps that begins at the end of this leg. Its reader repeats the leg, and can so draw it.
    ///
    /// # Errors
    /// Never, because the scenario was built before.
    pub fn trace_of_end(&self, leg: &Leg) -> Result<TraceFile, Refusal> {
        let mut trace = TraceFile::record(&Run {
            scenario: &self.scenario_of(leg),
            pace: TimeModel::Clock,
            seed: self.seed,
            decisions: &[],
            violation: None,
        })?;
        trace.header.after_steps = leg.steps as usize;
        Ok(trace)
    }

    /// Returns a run in which these rounds follow each other from the start.
    fn with_last_rounds(&self, rounds: &[Round], number: u64) -> Self {
        let begins = WARM_UP + SHIFT * number;
        let mut run = self.clone();
        run.rounds = rounds.iter().map(|round| round.beginning_at(begins)).collect();
        run.seed = self.seed.wrapping_add(number);
        run.scenario.shorten_load(TimeSpan::from_micros(
            (Span::from_s(600) * (rounds.len() as u64 + 1)).as_us(),
        ));
        run
    }
}

impl Reproduction {
    fn of(run: &LongRun, leg: &Leg, violation: &Violation) -> Self {
        Self {
            scenario: run.scenario_of(leg),
            seed: run.seed,
            violation: violation.clone(),
            is_shortened: false,
            time: leg.time,
            steps: leg.steps as usize,
            faults: leg.injected.clone(),
            first_told: leg.first_of_round,
        }
    }

    /// Returns the events that lead to the violation: the last faults, and those that the scenario itself has in their time.
    pub fn events(&self) -> Vec<Event> {
        let untold = Injected::events(&self.faults[..self.first_told]);
        let last_untold = untold.last().and_then(Event::at);
        let from = last_untold.map_or(Span::ZERO, |at| span(at) + Span::from_us(1));
        let mut events = self.scenario.meanwhile.clone();
        events.retain(|event| event.at().is_some_and(|at| (from..=self.time).contains(&span(at))));
        events.sort_by_key(Event::at);
        events
    }

    /// Whether a play can keep all its steps.
    pub fn is_small(&self) -> bool {
        self.steps <= TRACE_STEPS_MAX
    }

    /// Returns the trace up to the violation. Unless the play [is small](Self::is_small), the trace has only its end.
    ///
    /// # Errors
    /// Never, because the scenario was built before.
    pub fn trace(&self) -> Result<TraceFile, Refusal> {
        let manner = Manner {
            after_violation: AfterViolation::Stop,
            unkept_steps: if self.is_small() { 0 } else { self.steps - LAST_STEPS },
            ..Manner::default()
        };
        play_with_seed(manner, &self.scenario, self.seed, Until::Quiet)?.trace()
    }
}

/// Gives a trace with only the end of a long run the state in which it begins. That takes as long as the run did.
///
/// # Errors
/// If its scenario cannot be simulated.
pub fn resume(trace: &mut TraceFile) -> Result<(), Refusal> {
    let unkept_steps = trace.header.after_steps;
    if unkept_steps > 0 && trace.scenario.resumed.is_none() {
        let manner = Manner {
            unkept_steps,
            ..Manner::default()
        };
        let played = play_with_seed(manner, &trace.scenario, trace.header.seed, Until::Step(unkept_steps))?;
        trace.scenario.resumed = Some(played.resumed.unwrap_or_else(|| played.values.into()));
    }
    Ok(())
}

fn play_with_seed(manner: Manner<'_>, scenario: &Scenario, seed: u64, until: Until) -> Result<Played, Refusal> {
    played(manner, scenario, &Options { seed, until }, None)
}

/// The work that the tries have done.
struct Effort<'s> {
    is_stopped: IsStopped<'s>,
    steps: Cell<u64>,
}

impl Effort<'_> {
    fn is_spent(&self) -> bool {
        self.steps.get() >= SHRINKING_STEPS_MAX || (self.is_stopped)()
    }

    fn add(&self, steps: u64) {
        self.steps.set(self.steps.get() + steps);
    }
}

/// A short run that has the wanted violation.
#[derive(Clone)]
struct Attempt {
    run: LongRun,
    leg: Leg,
    /// Each with the position of its round, and with the sum of the pauses up to its own.
    strikes: Vec<(usize, Strike)>,
}

impl Attempt {
    fn of(run: LongRun, wanted: &Violation, effort: &Effort<'_>) -> Option<Self> {
        let count = run.rounds.len();
        if effort.is_spent() {
            return None;
        }
        let has_ended = |time, driver: &mut FaultDriver| time >= WARM_UP && driver.has_finished(count);
        let leg = run.play_until(effort.is_stopped, has_ended).ok()?;
        effort.add(leg.steps);
        if !leg.violation.as_ref()?.is_like(wanted) {
            return None;
        }

        let mut strikes = Vec::new();
        for (position, round) in run.rounds.iter().enumerate() {
            let mut pause = Span::ZERO;
            for strike in &round.strikes {
                pause += strike.pause;
                strikes.push((position, strike.after(pause)));
            }
        }
        Some(Self { run, leg, strikes })
    }

    /// Leaves out the clients and the records that the violation does not need. Later tries, the diagnosis and real servers all gain.
    fn with_less_work(mut self, effort: &Effort<'_>) -> Self {
        for position in (0..self.run.scenario.clients.len()).rev() {
            let mut fewer = self.run.scenario.clone();
            fewer.clients.remove(position);
            let has_producer = fewer.clients.iter().any(|client| client.records().is_some());
            // The events of a script can name the client.
            let has_events = fewer.events().any(|event| !matches!(event, Event::Wait(_)));
            if has_producer
                && !has_events
                && let Some(attempt) = self.in_scenario(&fewer, None, effort)
            {
                self = attempt;
            }
        }

        let rate = self.run.scenario.load.as_ref().map_or(0, |load| load.rate);
        let mut lower = LOWER_RATES.into_iter().filter(|lower| *lower < rate);
        lower
            .find_map(|lower| self.in_scenario(&self.run.scenario, Some(lower), effort))
            .unwrap_or(self)
    }

    fn in_scenario(&self, scenario: &Scenario, rate: Option<u32>, effort: &Effort<'_>) -> Option<Self> {
        let mut load = scenario.load.clone()?;
        load.rate = rate.unwrap_or(load.rate);
        let run = self.run.with_scenario(scenario.under_load(load));
        Self::of(run, self.leg.violation.as_ref()?, effort)
    }
}

/// Runs a plan with fewer faults. Those that remain find their moments again.
struct Strikes<'s>(&'s Effort<'s>);

impl Experiment for Strikes<'_> {
    type Input = (usize, Strike);
    type Failing = Attempt;

    fn inputs(attempt: &Attempt) -> &[Self::Input] {
        &attempt.strikes
    }

    fn attempt(&self, strikes: &[Self::Input], wanted: &Attempt) -> Option<Attempt> {
        let of_round = |strikes: &[Self::Input]| {
            let mut round = wanted.run.rounds[strikes[0].0].clone();
            let earlier = [Span::ZERO]
                .into_iter()
                .chain(strikes.iter().map(|(_, strike)| strike.pause));
            let pauses = strikes.iter().zip(earlier);
            round.strikes = pauses
                .map(|((_, strike), earlier)| strike.after(strike.pause.saturating_sub(earlier)))
                .collect();
            round
        };
        let mut run = wanted.run.clone();
        run.rounds = strikes
            .chunk_by(|one, next| one.0 == next.0)
            .map(of_round)
            .collect::<Arc<[Round]>>();
        Attempt::of(run, wanted.leg.violation.as_ref()?, self.0)
    }

    fn is_fault(_: &Self::Input) -> bool {
        true
    }
}

/// Plays a scenario with fewer faults. Each keeps the events that end it, because a loss counts only if the cluster could recover.
struct Faults<'s>(&'s Effort<'s>);

impl Experiment for Faults<'_> {
    type Input = Injected;
    type Failing = Reproduction;

    fn inputs(reproduction: &Reproduction) -> &[Injected] {
        &reproduction.faults
    }

    fn attempt(&self, faults: &[Injected], wanted: &Reproduction) -> Option<Reproduction> {
        // Without its restart, a node that a fault has ended would stay down, and the cluster could be stuck for that reason alone.
        let is_hit = |node| faults.iter().any(|fault| fault.hits(node));
        let mut removed = wanted.faults.iter().filter(|fault| !faults.contains(fault));
        let lacks_restart = removed.any(|fault| fault.restarts().is_some_and(is_hit));
        if self.0.is_spent() || lacks_restart && Harm::of(wanted.violation.property) == Harm::Stuck {
            return None;
        }

        let mut scenario = wanted.scenario.clone();
        let added: usize = wanted.faults.iter().map(|fault| fault.events.len()).sum();
        scenario.meanwhile.truncate(scenario.meanwhile.len() - added);
        scenario.meanwhile.extend(Injected::events(faults));

        let manner = Manner::only_checking(self.0.is_stopped);
        let played = play_with_seed(manner, &scenario, wanted.seed, Until::Quiet).ok()?;
        self.0.add(played.skipped_steps as u64);
        Some(Reproduction {
            violation: played
                .violation
                .filter(|violation| violation.is_like(&wanted.violation))?,
            time: played.time,
            steps: played.skipped_steps,
            faults: faults.to_vec(),
            scenario,
            ..*wanted
        })
    }

    fn is_fault(_: &Injected) -> bool {
        true
    }
}
