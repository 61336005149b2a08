//! A script as a source of runs for [`checker::sample`], and as an experiment for [`checker::shrink`].

use std::collections::BTreeSet;
use std::sync::Arc;

use checker::explore::{Found, RunOutcome, SamplerKind, SeedRunner, Source};
use checker::sample::strategy::{Planned, plan_in_time};
use checker::shrink::{Experiment, Shrunk, shrink};
use checker::watch::Violation;
use checker::witness::Reached;
use models::config::{Config, TimeModel};
use models::terms::faults::Fault;
use sim_core::Span;
use sim_formats::build::{ClusterSetup, Refusal, build, names};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::load::check;
use sim_formats::scenario::schema::{Acks, Expectation, Faults, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind, Severity};
use sim_text::input::time_span::TimeSpan;

use super::{Manner, Options, Played, Player, Until, play, play_and, played};
use crate::clients::workload_duration;
use crate::journal::{AfterViolation, Ended, IsStopped};
use crate::losses::gone;
use crate::random_faults::{FaultDriver, FaultKind, Injected, Menu, aimed_round, timed, undoes};

/// A scenario with a script and a fault budget. Each seed plays it with other faults in `meanwhile`.
///
/// They come at random times. If that does no harm, some seeds play it again, and let the faults wait for dangerous moments.
pub struct Script<'s> {
    scenario: &'s Scenario,
    built: ClusterSetup,
    sampler: SamplerKind,
    menu: Arc<Menu>,
    /// The length of the play without random faults.
    lasts: Span,
    first_seed: u64,
    /// Whether the first seed has a violation without random faults.
    fails_alone: bool,
    is_stopped: IsStopped<'s>,
}

impl<'s> Script<'s> {
    /// Plays the script once without random faults, to find its length.
    ///
    /// # Errors
    /// If the scenario cannot be simulated with the faults of its budget.
    pub fn new(scenario: &'s Scenario, sampler: SamplerKind, first_seed: u64) -> Result<Self, Refusal> {
        Self::until(&|| false, scenario, sampler, first_seed)
    }

    /// Like [`Self::new`], but the runs of its seeds end as soon as `is_stopped` returns true.
    ///
    /// # Errors
    /// As [`Self::new`].
    pub fn until(
        is_stopped: IsStopped<'s>,
        scenario: &'s Scenario,
        sampler: SamplerKind,
        first_seed: u64,
    ) -> Result<Self, Refusal> {
        // A script cannot count timeouts, or run each of its commands at most once.
        let is_unsupported = |fault: &Fault| {
            [Fault::Expiry, Fault::Admin].contains(fault) || FaultKind::OfCluster(*fault).choices(scenario).is_none()
        };
        if let Some(kind) = scenario.faults.listed().map(|(kind, _)| kind).find(is_unsupported) {
            let message = format!("a script cannot have random faults of the kind `{kind}`");
            let problem = Diagnostic::error(Kind::Scenario, message).about(format!("faults.{kind}"));
            let help = "remove the fault, or remove the script for a search without a clock";
            return Err(Box::new(problem.help(help.to_owned())));
        }

        let (menu, mut whole) = (Menu::of_script(scenario), scenario.clone());
        let allowed = menu.kinds.iter().filter(|(kind, _)| budget_of(scenario, *kind) > 0);
        whole.meanwhile.extend(allowed.flat_map(|(_, faults)| faults.concat()));
        build(&whole, Some(TimeModel::Clock))?;

        let options = Options {
            seed: first_seed,
            ..Options::default()
        };
        let alone = played(Manner::only_checking(is_stopped), scenario, &options, None)?;
        Ok(Self {
            scenario,
            built: alone.built,
            sampler,
            menu: Arc::new(menu),
            lasts: alone.time,
            first_seed,
            fails_alone: alone.violation.is_some(),
            is_stopped,
        })
    }

    /// Returns the events of the faults that a seed puts at random times, in the order of these times.
    pub fn faults(&self, seed: u64) -> Vec<Event> {
        let at_its_time = |planned: &Planned| {
            let (kind, offers) = &self.menu.kinds[planned.kind];
            Injected {
                kind: Some(*kind),
                events: timed(&offers[planned.fault], planned.begin, planned.end),
            }
        };
        Injected::events(&self.plan(seed).iter().map(at_its_time).collect::<Vec<_>>())
    }

    /// Returns the events of the same faults at dangerous moments. `None` if this seed does not aim them.
    pub fn aimed_faults(&self, seed: u64, is_stopped: IsStopped<'_>) -> Option<Vec<Event>> {
        // A random time hardly ever falls between the response to such a producer and the next fetch.
        let mut producers = self.scenario.writes();
        let has_early_acks = producers.any(|(acks, _)| acks == Acks::One);
        let plan = self.plan(seed);
        if plan.is_empty() || seed.is_multiple_of(2) && !has_early_acks {
            return None;
        }

        let options = Options {
            seed,
            ..Options::default()
        };
        let mut player = Player::of(
            &self.built,
            self.scenario,
            Manner::only_checking(is_stopped),
            &options,
            None,
        );
        let writes_last = workload_duration(&self.built.config);
        let rounds = [aimed_round(&self.menu, plan, (writes_last, self.lasts), seed)].into();
        let driver = FaultDriver::new(self.menu.clone(), None, rounds, player.cluster.guide().begin());
        player.cluster.add_random_faults(driver);
        player.play();
        Some(Injected::events(&player.driver().take_injected().0))
    }

    fn plan(&self, seed: u64) -> Vec<Planned> {
        if self.fails_alone && seed == self.first_seed {
            return Vec::new();
        }
        let kinds = self.menu.kinds.iter();
        let kinds: Vec<(u8, usize)> = kinds
            .map(|(kind, all)| (budget_of(self.scenario, *kind), all.len()))
            .collect();
        plan_in_time(self.sampler, &kinds, self.lasts, seed)
    }

    /// Returns the kinds of the budget that none of these seeds plans.
    pub fn unused_faults(&self, seeds: impl Iterator<Item = u64>) -> Vec<Fault> {
        let planned = seeds.flat_map(|seed| self.plan(seed));
        let used: BTreeSet<FaultKind> = planned.map(|planned| self.menu.kinds[planned.kind].0).collect();
        let listed = self.scenario.faults.listed().map(|(fault, _)| fault);
        listed
            .filter(|fault| !used.contains(&FaultKind::OfCluster(*fault)))
            .collect()
    }

    /// Plays the script with the faults of a seed, up to its first violation.
    pub fn play(&self, seed: u64) -> Played {
        self.worst_play(seed, &|| false).0
    }

    /// Returns the play of a seed that does harm, or else its first one. Also returns the steps and the goals of all its plays.
    fn worst_play(&self, seed: u64, is_stopped: IsStopped<'_>) -> (Played, u64, Reached) {
        let does_harm = |played: &Played| played.violation.is_some() || gone(&played.losses) > 0;
        let first = self.play_with(self.faults(seed), seed, is_stopped);
        let (steps, reached) = (first.decisions.len() as u64, first.reached);
        if does_harm(&first) || first.ended == Ended::Interrupted {
            return (first, steps, reached);
        }
        let Some(aimed) = self.aimed_faults(seed, is_stopped) else {
            return (first, steps, reached);
        };

        let second = self.play_with(aimed, seed, is_stopped);
        let (steps, reached) = (
            steps + second.decisions.len() as u64,
            Reached(reached.0 | second.reached.0),
        );
        (if does_harm(&second) { second } else { first }, steps, reached)
    }

    fn play_with(&self, faults: Vec<Event>, seed: u64, is_stopped: IsStopped<'_>) -> Played {
        let mut scenario = self.scenario.clone();
        scenario.meanwhile.extend(faults);
        let manner = Manner {
            after_violation: AfterViolation::Stop,
            is_stopped: Some(is_stopped),
            ..Manner::default()
        };
        let played = played(
            manner,
            &scenario,
            &Options {
                seed,
                ..Options::default()
            },
            None,
        );
        played
            .map_err(|why| why.to_string())
            .expect("the scenario was built with all its faults")
    }

    fn run(&self, seed: u64) -> RunOutcome {
        let (played, events, reached) = self.worst_play(seed, self.is_stopped);
        let repeated = played.repeated.iter().map(|(_, count)| *count);
        let has_ended = played.ended != Ended::Interrupted;
        RunOutcome {
            seed,
            events,
            lost: if has_ended {
                played.lost_without_violation() as u64
            } else {
                0
            },
            repeated: if has_ended { repeated.max().unwrap_or(0) } else { 0 },
            is_restless: played.ended.is_undecided(),
            reached,
            reads: played.built.config.reads.bits(),
            found: played.violation.map(|violation| Found {
                violation,
                decisions: played.decisions,
            }),
            ..RunOutcome::default()
        }
    }
}

fn budget_of(scenario: &Scenario, kind: FaultKind) -> u8 {
    let found = FaultKind::budget(&scenario.faults).find(|(other, _)| *other == kind);
    found.map_or(0, |(_, number)| number)
}

impl Played {
    /// Returns the number of acknowledged records that are gone, if no checked property has ended the play.
    pub fn lost_without_violation(&self) -> usize {
        if self.violation.is_some() {
            0
        } else {
            gone(&self.losses)
        }
    }
}

impl Source for Script<'_> {
    fn runner<'r>(&'r self, _: &'r Config) -> SeedRunner<'r> {
        Box::new(|seed, _| self.run(seed))
    }
}

fn play_to_violation(scenario: &Scenario, seed: u64) -> Result<Played, Refusal> {
    let until = Until::Quiet;
    play_and(AfterViolation::Stop, scenario, &Options { seed, until }, None)
}

/// The events that shrinking may remove.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Removable {
    /// Those in `meanwhile`.
    Faults,
    /// Also those of the script.
    All,
}

/// A scenario whose play with this seed has a violation.
#[derive(Clone, Debug)]
pub struct FailingPlay {
    /// It has no fault budget. If possible, it checks only the violated property, and expects the violation.
    pub scenario: Scenario,
    pub seed: u64,
    pub violation: Violation,
    /// The events that shrinking may remove.
    cues: Vec<Cue>,
}

/// An event, and whether it is part of the script.
#[derive(Clone, Debug)]
struct Cue(Event, bool);

impl FailingPlay {
    /// Plays a scenario. Returns `None` if it has no violation, or cannot be simulated.
    pub fn of(scenario: &Scenario, seed: u64) -> Option<Self> {
        let found = Self::exactly(scenario.clone(), seed)?;
        let property = found.violation.property.to_owned();
        let narrow = Scenario {
            faults: Faults::default(),
            properties: vec![property.clone()],
            omit: Vec::new(),
            expect: Expectation::Violates(property),
            ..scenario.clone()
        };
        Some(Self::exactly(narrow, seed).unwrap_or(found))
    }

    fn exactly(scenario: Scenario, seed: u64) -> Option<Self> {
        let violation = play_to_violation(&scenario, seed).ok()?.violation?;
        Some(Self {
            scenario,
            seed,
            violation,
            cues: Vec::new(),
        })
    }

    /// Plays it up to its violation.
    pub fn play(&self) -> Played {
        let played = play_to_violation(&self.scenario, self.seed).map_err(|why| why.to_string());
        played.expect("it was played before")
    }

    /// Plays it to its end, which decides whether a record is lost.
    pub fn play_to_end(&self) -> Played {
        let options = Options {
            seed: self.seed,
            ..Options::default()
        };
        play(&self.scenario, &options, None)
            .map_err(|why| why.to_string())
            .expect("it was played before")
    }

    /// Removes the events that the violation does not need, and rounds the times of the others. Prefers the seed 0.
    pub fn shrink(mut self, removable: Removable, tries_max: u64) -> Shrunk<Self> {
        let script = self.scenario.script.iter().filter(|_| removable == Removable::All);
        let faults = self.scenario.meanwhile.iter().map(|event| Cue(event.clone(), false));
        self.cues = script.map(|event| Cue(event.clone(), true)).chain(faults).collect();
        let mut shrunk = shrink(&Replays(removable), &self, tries_max);
        let first = Self::exactly(shrunk.found.scenario.clone(), 0);
        if let Some(first) = first.filter(|first| first.violation.is_like(&self.violation)) {
            shrunk.found = first;
        }
        shrunk
    }
}

/// Plays a scenario with fewer events.
struct Replays(Removable);

impl Experiment for Replays {
    type Input = Cue;
    type Failing = FailingPlay;

    fn inputs(run: &FailingPlay) -> &[Cue] {
        &run.cues
    }

    fn attempt(&self, cues: &[Cue], wanted: &FailingPlay) -> Option<FailingPlay> {
        let events = |in_script| {
            cues.iter()
                .filter(move |cue| cue.1 == in_script)
                .map(|cue| cue.0.clone())
        };
        let mut scenario = wanted.scenario.clone();
        scenario.meanwhile = events(false).collect();
        if self.0 == Removable::All {
            scenario.script = events(true).collect();
        }
        let problems = check(&scenario, &names());
        if scenario.script.is_empty() || problems.iter().any(|one| one.severity == Severity::Error) {
            return None;
        }
        let found = FailingPlay::exactly(scenario, wanted.seed)?;
        let cues = cues.to_vec();
        found
            .violation
            .is_like(&wanted.violation)
            .then_some(FailingPlay { cues, ..found })
    }

    fn is_fault(cue: &Cue) -> bool {
        !cue.1 || !cue.0.faults().is_empty()
    }

    fn undoes(fault: &Cue, later: &Cue) -> bool {
        undoes(&fault.0, &later.0)
    }

    /// Rounds the time up to a whole second.
    fn plainer(cue: &Cue) -> Option<Cue> {
        const SECOND: u64 = 1_000_000;
        let time = cue.0.at().filter(|time| time.micros() % SECOND != 0)?;
        let mut round = cue.clone();
        round
            .0
            .set_at(TimeSpan::from_micros(time.micros().div_ceil(SECOND) * SECOND));
        Some(round)
    }
}
