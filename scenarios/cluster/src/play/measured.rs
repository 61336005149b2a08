//! Measures the outages and the losses of a scenario. Each seed moves the script against the timers of the cluster.

use std::cmp::Reverse;

use models::Kafka;
use models::config::TimeModel;
use models::config::costs::WorkCosts;
use models::state::broker::Stage;
use models::terms::Timer;
use sim_core::{Instant, Purpose, Span, Stream, Timed};
use sim_formats::build::{ClusterSetup, Refusal, build, span};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Scenario, Start};
use sim_text::input::time_span::TimeSpan;

use super::load::per_record;
use super::noticed::{Noticed, noticed};
use super::{LongRun, Manner, Options, Played, Player, Until, applications, bounds};
use crate::Cluster;
use crate::driver::Goal;
use crate::journal::{AfterViolation, IsStopped, Measurements};
use crate::losses::gone;
use crate::random_faults::FaultRates;
use crate::state::life;

/// The producers write at least so long before the script begins, so that a fault finds them with connections and metadata.
const WARM_UP: Span = Span::from_s(1);

/// A timer with a longer period stays where it is, because each run would have to simulate the idle time.
const PERIOD_MAX: Span = Span::from_s(120);

/// A cluster has recovered if it has been available and in sync for so long.
const STEADY: Span = Span::from_s(2);

/// Beyond the timeouts of the cluster, a run waits so long for a broker that starts, and at its end for an outage that lasts.
const PATIENCE: Span = Span::from_s(120);

/// The longest wait for a cluster that keeps changing.
const WAIT_MAX: Span = Span::from_s(600);

/// The step of a wait. It is too short to be skipped as idle time, which would move the timers with the clock.
const LOOK_AGAIN: Span = Span::from_ms(500);

/// Says which costs the durations of a timed run include.
pub fn what_durations_count(built: &ClusterSetup) -> String {
    let text = if built.config.times.costs == WorkCosts::default() {
        "timeouts and network latency, but no work"
    } else {
        "timeouts, network latency, and the work of starts, shutdowns, elections and copies"
    };
    text.to_owned()
}

/// Plays a scenario exactly as [`play`](super::play) does, and measures that run.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn play_measured(scenario: &Scenario, options: &Options) -> Result<(Played, Measurements), Refusal> {
    let scenario = &*applications::scripted(scenario);
    let built = build(scenario, Some(TimeModel::Clock))?;
    let mut player = Player::of(&built, scenario, Manner::default(), options, None);
    player.cluster.guide_mut().measure(Span::ZERO);
    player.note_planned_events(&scenario.meanwhile);
    player.play();

    let measurements = player.measurements();
    Ok((player.played(options.seed), measurements))
}

/// The faults that a seed adds to those of the scenario.
#[derive(Clone, Copy)]
pub enum AddedFaults<'a> {
    /// They happen at their times, as those in `meanwhile` do.
    Events(&'a [Event]),
    /// They come in rounds until the load ends, as in a long run.
    Random(&'a FaultRates),
}

/// The runs of one scenario. They share the settled cluster with which each of them begins.
pub struct MeasuredRuns<'c> {
    built: &'c ClusterSetup,
    scenario: &'c Scenario,
    start: Timed<'c, Kafka>,
}

impl<'c> MeasuredRuns<'c> {
    /// Starts the cluster. `built` must be the setup of `scenario` with a clock.
    pub fn new(built: &'c ClusterSetup, scenario: &'c Scenario) -> Self {
        let start = built.timed(0);
        Self { built, scenario, start }
    }

    /// Returns the longest time by which a seed delays the script.
    pub fn delay_max(built: &ClusterSetup, scenario: &Scenario) -> Span {
        Delay::of(built, scenario, |period| period).total()
    }

    /// Plays one seed without keeping its steps, also after a violation. A load goes on until the cluster has recovered.
    /// `progress` gets the virtual time now and then.
    pub fn play(
        &self,
        seed: u64,
        faults: AddedFaults<'_>,
        is_stopped: IsStopped<'_>,
        progress: &dyn Fn(Span),
    ) -> Measurements {
        let mut player = self.player(seed, is_stopped);
        let begin = player.cluster.guide().begin();
        player.note_planned_events(&self.scenario.meanwhile);
        match faults {
            AddedFaults::Events(events) => {
                player.cluster.plan_events(begin, events);
                player.note_planned_events(events);
            }
            AddedFaults::Random(rates) => {
                let driver = LongRun::new(self.scenario.clone(), rates, seed).driver(begin);
                player.cluster.add_random_faults(driver);
            }
        }
        player.begin(self.scenario.script.len());

        let last_planned = player.fault_times.iter().map(|(time, _)| *time).max().unwrap_or(begin);
        if let Some(load) = &self.scenario.load {
            let end = last_planned.max(begin + span(load.lasts));
            player.play_load(|player| {
                let now = player.cluster.now();
                progress(now.saturating_since(begin));
                now > end && player.cluster.random_faults().is_none_or(|driver| driver.wind_down())
            });
            player.await_calm(PATIENCE);
        } else {
            player.cluster.run(last_planned + Span::from_us(1), &Goal::Time);
        }
        player.finish();

        let mut measurements = player.measurements();
        if let AddedFaults::Random(_) = faults {
            // The replicas leave the ISR again in each round, so this would be the time of the last round.
            measurements.until_in_sync = None;
        }
        measurements
    }

    /// Returns the player of a seed, whose script begins after the delay of that seed.
    fn player<'w>(&self, seed: u64, is_stopped: IsStopped<'w>) -> Player<'c, 'w> {
        let manner = Manner {
            after_violation: AfterViolation::GoOn,
            ..Manner::only_checking(is_stopped)
        };
        let bounds = bounds(self.built, self.scenario, &Options::default(), manner);
        let mut timed = self.start.clone();
        timed.reseed(seed);
        scatter_timers(&mut timed);
        let mut cluster = Cluster::starting(self.built.into(), self.scenario.into(), timed, seed, &bounds, None);

        let mut dice = Stream::new(seed, Purpose::Schedule);
        let delay = Delay::of(self.built, self.scenario, |period| {
            Span::from_us(dice.below(period.as_us().max(1)))
        });
        cluster.guide_mut().stop_when(is_stopped);
        cluster.guide_mut().measure(delay.total());
        cluster.pause_writes(TimeSpan::from_micros(delay.idle.as_us()));
        if self.scenario.load.is_some() {
            cluster.ignore_quiescence();
        }

        let mut player = Player::new(cluster, Until::Quiet);
        player.settles_by_recovery = self.scenario.load.is_some();
        player
    }
}

/// Gives the periodic timers of each broker a phase of their own, because real brokers do not start in the same microsecond.
fn scatter_timers(timed: &mut Timed<'_, Kafka>) {
    timed.scatter(|timer| matches!(timer, Timer::Heartbeat | Timer::IsrCheck));

    // A heartbeat may now be late by a whole interval, which must not end its session.
    let sessions = timed
        .running()
        .filter(|(_, timer, _)| matches!(timer, Timer::Session(_)));
    for (node, timer, _) in sessions.collect::<Vec<_>>() {
        timed.restart(node, timer);
    }
}

/// The time before a script begins.
#[derive(Default)]
struct Delay {
    /// The time before the producers begin.
    idle: Span,
    /// The time in which they write.
    writing: Span,
}

impl Delay {
    /// Adds a part of each period, which `draw` chooses. If each part is uniform, the sum is uniform within each of the periods.
    fn of(built: &ClusterSetup, scenario: &Scenario, mut draw: impl FnMut(Span) -> Span) -> Self {
        // A delay would become a part of the outage with which such a run begins.
        if built.start == Start::Cold || !scenario.state.is_settled() {
            return Self::default();
        }

        let times = &built.config.times;
        let mut periods = vec![times.isr_check, times.checkpoint, times.heartbeat, times.fetch_wait];
        periods.retain(|period| *period <= PERIOD_MAX);
        periods.sort_by_key(|period| Reverse(*period));

        let mut idle = Span::ZERO;
        for (position, period) in periods.iter().enumerate() {
            let is_covered = |longer: &Span| longer.as_us().is_multiple_of(period.as_us());
            if !periods[..position].iter().any(is_covered) {
                idle += draw(*period);
            }
        }
        let between_records = per_record(scenario).unwrap_or_default().max(WARM_UP);
        let writing = WARM_UP + draw(between_records);
        Self { idle, writing }
    }

    fn total(&self) -> Span {
        self.idle + self.writing
    }
}

impl Player<'_, '_> {
    /// Lets the time pass until the script begins.
    pub(super) fn await_begin(&mut self) {
        let begin = self.cluster.guide().begin();
        while self.cluster.now() < begin && !self.is_over() {
            self.cluster
                .run(begin.min(self.cluster.now() + LOOK_AGAIN), &Goal::Time);
        }
    }

    /// Notes an event at this time, if it is a fault or a repair.
    pub(super) fn note_event(&mut self, event: &Event, time: Instant) {
        let Some(noticed) = noticed(event, &self.scenario).filter(|_| self.cluster.guide().is_measured()) else {
            return;
        };
        let end = match event {
            Event::SlowDisk { lasts: Some(lasts), .. } => time + span(*lasts),
            _ => time,
        };
        self.cluster.guide_mut().note_scripted_event(end);
        self.fault_times.push((end, noticed));
    }

    fn note_planned_events(&mut self, events: &[Event]) {
        let begin = self.cluster.guide().begin();
        for event in events {
            self.note_event(event, begin + event.at().map_or(Span::ZERO, span));
        }
    }

    /// Waits under load until the cluster has recovered, or until it has not changed for longer than its timeouts. While the
    /// cluster is unavailable, the wait is longer by `for_outage`.
    pub(super) fn await_calm(&mut self, for_outage: Span) {
        let limit = self.cluster.now() + WAIT_MAX;
        while !self.is_over() && self.cluster.now() < limit && !self.is_calm(for_outage) {
            self.cluster.wait(LOOK_AGAIN);
        }
    }

    fn is_calm(&self, for_outage: Span) -> bool {
        let (now, times) = (self.cluster.now(), &self.built.config.times);
        let timeouts = times.session.max(times.lag + times.isr_check) + times.heartbeat + STEADY;
        let past = || self.fault_times.iter().filter(|(time, _)| *time <= now);
        if past().any(|(time, noticed)| *noticed == Noticed::AfterTimeouts && now.saturating_since(*time) < timeouts) {
            return false;
        }

        let recovery = self.cluster.guide().recovery(now);
        let is_between = |id| !matches!(life(self.cluster.world(), id).stage, Stage::Down | Stage::Serving);
        let needed = if self.built.config.broker_ids().any(is_between) {
            timeouts + PATIENCE
        } else if !recovery.is_available {
            timeouts + for_outage
        } else if !recovery.is_in_sync {
            timeouts
        } else {
            STEADY
        };
        let changed = past().map(|(time, _)| *time).fold(recovery.changed, Instant::max);
        now.saturating_since(changed) >= needed
    }

    fn measurements(&self) -> Measurements {
        let lost = gone(&self.cluster.losses()) as u64;
        self.cluster.guide().measurements(self.cluster.timed(), lost)
    }
}
