//! A long run: a scenario with a load, whose random faults go on for hours. It keeps no steps, and ends at its first violation.

use std::collections::BTreeMap;
use std::sync::Arc;

use checker::watch::Violation;
use checker::witness::Reached;
use models::config::TimeModel;
use sim_core::{Instant, Span};
use sim_formats::build::{Refusal, build, span};
use sim_formats::scenario::schema::Scenario;

use super::{Manner, Options, Player};
use crate::journal::{Ended, IsStopped, Tally};
use crate::random_faults::{FaultDriver, FaultKind, FaultRates, Injected, Menu, Round, rounds};

/// A property that fails in so many turns of a calm may be more than a write in flight.
const DOUBTFUL_TURNS: usize = 4;

/// A scenario with a `load`, and the faults that a seed has planned for it.
#[derive(Clone)]
pub struct LongRun {
    pub(super) scenario: Scenario,
    pub(super) seed: u64,
    pub(super) rounds: Arc<[Round]>,
    menu: Arc<Menu>,
    rates: Arc<FaultRates>,
}

/// What one cluster has done, up to the end of its load or its first violation.
#[derive(Clone)]
pub struct Leg {
    /// The virtual time under load.
    pub time: Span,
    pub steps: u64,
    pub tally: Tally,
    pub reached: Reached,
    /// The number of faults of each kind.
    pub faults: BTreeMap<FaultKind, u64>,
    pub ended: Ended,
    pub violation: Option<Violation>,
    pub(super) injected: Vec<Injected>,
    /// The position of the first fault of the last round, and the number of rounds.
    pub(super) first_of_round: usize,
    pub(super) rounds: usize,
}

impl LongRun {
    /// Plans the faults for the whole load of a scenario.
    pub fn new(scenario: Scenario, rates: &FaultRates, seed: u64) -> Self {
        let lasts = scenario.load.as_ref().map_or(Span::ZERO, |load| span(load.lasts));
        Self {
            rounds: rounds(rates, scenario.brokers.len(), lasts, seed).into(),
            menu: Arc::new(menu(&scenario, rates)),
            rates: Arc::new(rates.clone()),
            scenario,
            seed,
        }
    }

    /// Returns the same plan for another cluster, or for other clients.
    pub(super) fn with_scenario(&self, scenario: Scenario) -> Self {
        Self {
            menu: Arc::new(menu(&scenario, &self.rates)),
            scenario,
            ..self.clone()
        }
    }

    /// Returns the driver of the planned faults, for a run that begins at this time.
    pub(super) fn driver(&self, begin: Instant) -> FaultDriver {
        FaultDriver::new(self.menu.clone(), Some(self.rates.clone()), self.rounds.clone(), begin)
    }

    /// Runs it. `progress` gets the virtual time now and then.
    ///
    /// # Errors
    /// If the scenario cannot be simulated.
    pub fn play(&self, is_stopped: IsStopped<'_>, progress: &dyn Fn(Span)) -> Result<Leg, Refusal> {
        let lasts = self.scenario.load.as_ref().map_or(Span::ZERO, |load| span(load.lasts));
        self.play_until(is_stopped, |time, driver| {
            progress(time);
            time >= lasts && driver.wind_down()
        })
    }

    /// Runs it until `has_ended` returns true for the virtual time and the driver.
    pub(super) fn play_until(
        &self,
        is_stopped: IsStopped<'_>,
        has_ended: impl Fn(Span, &mut FaultDriver) -> bool,
    ) -> Result<Leg, Refusal> {
        let built = build(&self.scenario, Some(TimeModel::Clock))?;
        let options = Options {
            seed: self.seed,
            ..Options::default()
        };
        let mut player = Player::of(
            &built,
            &self.scenario,
            Manner::only_checking(is_stopped),
            &options,
            None,
        );
        let begin = player.cluster.guide().begin();
        player.cluster.add_random_faults(self.driver(begin));
        player.begin(self.scenario.script.len());

        player.driver().await_checks();
        let (mut calm, mut stuck) = (Calm::default(), None);
        player.play_load(|player| {
            if player.driver().is_check_due() {
                stuck = calm.check(player);
            }
            stuck.is_some() || has_ended(player.cluster.now().saturating_since(begin), player.driver())
        });

        // A violation can come at the very beginning of a turn, and a run that repeats it must still take that turn.
        let time = player.cluster.now().saturating_since(begin) + Span::from_us(player.is_over().into());
        let player = stuck.unwrap_or_else(|| {
            player.finish();
            player
        });
        Ok(player.leg(time, self.seed))
    }
}

fn menu(scenario: &Scenario, rates: &FaultRates) -> Menu {
    Menu::of_long_run(scenario, rates.limits.iter().map(|limit| limit.kind))
}

/// The check of one calm between two rounds of faults.
#[derive(Default)]
struct Calm {
    /// The properties that have failed in each of its turns so far.
    doubts: Vec<&'static str>,
    turns: usize,
}

impl Calm {
    /// Looks at one turn. If a doubt remains, a copy of the cluster ends its load, and settles. Returns that copy if it has a violation.
    fn check<'p, 'w>(&mut self, player: &mut Player<'p, 'w>) -> Option<Player<'p, 'w>> {
        let mut doubts = player.cluster.doubts();
        doubts.retain(|property| self.turns == 0 || self.doubts.contains(property));
        (self.doubts, self.turns) = (doubts, self.turns + 1);
        if !self.doubts.is_empty() && self.turns < DOUBTFUL_TURNS {
            return None;
        }

        player.driver().end_check();
        if std::mem::take(self).doubts.is_empty() {
            return None;
        }
        let mut copy = player.clone();
        copy.finish();
        (!copy.cluster.guide().violations().is_empty()).then_some(copy)
    }
}

impl Player<'_, '_> {
    pub(super) fn driver(&mut self) -> &mut FaultDriver {
        self.cluster.random_faults().expect("the run has random faults")
    }

    fn leg(mut self, time: Span, seed: u64) -> Leg {
        let rounds = self.driver().rounds_begun();
        let (injected, first_of_round) = self.driver().take_injected();
        let mut faults = BTreeMap::new();
        for kind in injected.iter().filter_map(|fault| fault.kind) {
            *faults.entry(kind).or_default() += 1;
        }

        let played = self.played(seed);
        Leg {
            time,
            steps: played.skipped_steps as u64,
            tally: played.tally,
            reached: played.reached,
            faults,
            ended: played.ended,
            violation: played.violation,
            injected,
            first_of_round,
            rounds,
        }
    }
}
