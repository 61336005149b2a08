//! Plays the same seeds in each row of a grid, on several threads.

use std::cell::Cell;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use checker::explore::SamplerKind;
use models::config::TimeModel;
use sim_cluster::play::{AddedFaults, MeasuredRuns, Script, what_durations_count};
use sim_cluster::{Ended, IsStopped, Measurements};
use sim_core::Span;
use sim_formats::build::{ClusterSetup, Refusal, build};
use sim_formats::scenario::schema::{Faults, Scenario};
use sim_search::in_order::run_in_order;
use sim_text::input::diagnostic::Diagnostic;

use super::question::{Grid, Variant};
use super::setup;
use super::summary::RowSummary;
use crate::ask::host::{Host, Progress};
use crate::ask::long::{self, LongRuns};
use crate::diagnosis::answer::Exit;
use crate::diagnosis::case::first_error;

/// The histograms of about so many runs are in memory at a time.
const RUNS_IN_ROUND: u64 = 2_048;

/// A run reports its progress after so much virtual time.
const PROGRESS_INTERVAL: Span = Span::from_s(30);

/// The result of a grid.
pub struct GridFindings<'g> {
    pub grid: &'g Grid,
    pub rows: Vec<MeasuredRow<'g>>,
    /// The number of seeds that have run in all rows. It is lower than asked for if the host has ended the runs.
    pub seeds: u64,
}

impl GridFindings<'_> {
    /// A comparison only reports, so a loss does not fail it. Without a finished seed it has no answer.
    pub fn exit(&self) -> Exit {
        if self.seeds == 0 {
            Exit::Inconclusive
        } else {
            Exit::Expected
        }
    }
}

/// The result of one row.
pub struct MeasuredRow<'g> {
    pub variant: &'g Variant,
    pub summary: RowSummary,
    /// The records a second of its producers. `None` if only the script writes.
    pub rate: Option<u32>,
    /// The longest time by which a seed has delayed the script.
    pub delay_max: Span,
    /// What its durations count.
    pub counts: String,
}

/// A row that can be simulated.
struct Prepared {
    /// The scenario of the user, with jitter.
    given: Scenario,
    /// The scenario under its load. In a long run, it is that of the first seed.
    loaded: Scenario,
    built: ClusterSetup,
    long_runs: Option<LongRuns>,
}

impl Prepared {
    fn of(grid: &Grid, variant: &Variant) -> Result<Self, Refusal> {
        let given = setup::with_jitter(&variant.scenario);
        let faults = grid.random_faults.as_ref();
        let long_runs = faults.map(|faults| setup::long_runs(grid, faults, &given));
        let loaded = match &long_runs {
            Some(question) => long::setup::of_seed(question, &given, grid.first_seed)?.0,
            None => setup::under_steady_load(grid, &setup::with_early_fetches(&given)),
        };
        if let Some(error) = first_error(&loaded) {
            return Err(Box::new(error));
        }

        let built = build(&loaded, Some(TimeModel::Clock))?;
        Ok(Self {
            given,
            loaded,
            built,
            long_runs,
        })
    }
}

/// Plays the seeds of one row.
struct RowPlayer<'p> {
    row: &'p Prepared,
    /// Draws the faults of a script that has a fault budget.
    script: Option<Script<'p>>,
    /// The first thread that needs the settled cluster starts it.
    runs: OnceLock<MeasuredRuns<'p>>,
}

impl<'p> RowPlayer<'p> {
    fn new(row: &'p Prepared, first_seed: u64, is_stopped: IsStopped<'p>) -> Result<Self, Refusal> {
        let mut script = None;
        if row.long_runs.is_none() && row.given.faults != Faults::default() {
            script = Some(Script::until(is_stopped, &row.given, SamplerKind::Swarm, first_seed)?);
        }
        let runs = OnceLock::new();
        Ok(Self { row, script, runs })
    }

    fn play(&self, seed: u64, is_stopped: IsStopped<'_>, progress: &dyn Fn(Span)) -> Result<Measurements, Refusal> {
        let row = self.row;
        if let Some(question) = &row.long_runs {
            // The seed draws the kinds of faults, and these are a part of the setup.
            let (scenario, rates) = long::setup::of_seed(question, &row.given, seed)?;
            let built = build(&scenario, Some(TimeModel::Clock))?;
            let runs = MeasuredRuns::new(&built, &scenario);
            return Ok(runs.play(seed, AddedFaults::Random(&rates), is_stopped, progress));
        }

        let faults = self
            .script
            .as_ref()
            .map(|script| script.faults(seed))
            .unwrap_or_default();
        let runs = self.runs.get_or_init(|| MeasuredRuns::new(&row.built, &row.loaded));
        Ok(runs.play(seed, AddedFaults::Events(&faults), is_stopped, progress))
    }
}

/// The work of all threads so far.
struct Odometer<'h> {
    host: &'h dyn Host,
    runs: AtomicU64,
    micros: AtomicU64,
}

impl Odometer<'_> {
    fn advance(&self, by: Span) {
        let time = Duration::from_micros(self.micros.fetch_add(by.as_us(), Ordering::Relaxed) + by.as_us());
        let runs = self.runs.load(Ordering::Relaxed);
        let _ = self.host.progress(Progress::LongRuns { runs, time });
    }

    /// Plays one run and shows its progress. Returns `None` if the host has ended it, because its outages would look too short.
    fn play(&self, player: &RowPlayer<'_>, seed: u64) -> Result<Option<Measurements>, Refusal> {
        let is_stopped = || self.host.stop().is_some();
        if is_stopped() {
            return Ok(None);
        }

        let reported = Cell::new(Span::ZERO);
        let run = player.play(seed, &is_stopped, &|time| {
            if time >= reported.get() + PROGRESS_INTERVAL {
                self.advance(time.saturating_sub(reported.replace(time)));
            }
        })?;
        self.runs.fetch_add(1, Ordering::Relaxed);
        self.advance(run.time.saturating_sub(reported.get()));
        Ok((run.ended != Ended::Interrupted).then_some(run))
    }
}

impl Grid {
    /// Makes the runs. If the host ends them early, the result has the seeds that all rows have finished.
    ///
    /// # Errors
    /// Before the first run, if the scenario of a row cannot be simulated.
    pub fn run(&self, host: &dyn Host) -> Result<GridFindings<'_>, Refusal> {
        let is_stopped = || host.stop().is_some();
        let mut prepared = Vec::new();
        for variant in &self.variants {
            prepared.push(Prepared::of(self, variant).map_err(|problem| in_row(*problem, variant))?);
        }
        let players = prepared
            .iter()
            .map(|row| RowPlayer::new(row, self.first_seed, &is_stopped));
        let players: Vec<RowPlayer<'_>> = players.collect::<Result<_, _>>()?;

        let summaries = self.play_seeds(&players, host)?;

        let seeds = summaries[0].runs;
        let rows = self.variants.iter().zip(&prepared).zip(summaries);
        let rows = rows.map(|((variant, row), summary)| MeasuredRow {
            variant,
            summary,
            rate: row.loaded.load.as_ref().map(|load| load.rate),
            delay_max: MeasuredRuns::delay_max(&row.built, &row.loaded),
            counts: what_durations_count(&row.built),
        });
        Ok(GridFindings {
            grid: self,
            rows: rows.collect(),
            seeds,
        })
    }

    /// Plays each seed in all rows before the next seed, so that an early end leaves all rows with the same seeds.
    fn play_seeds(&self, players: &[RowPlayer<'_>], host: &dyn Host) -> Result<Vec<RowSummary>, Refusal> {
        let odometer = Odometer {
            host,
            runs: AtomicU64::new(0),
            micros: AtomicU64::new(0),
        };
        let rows = players.len() as u64;
        let task = |number: u64, _: &(dyn Fn() -> bool + Sync)| {
            let seed = self.first_seed.wrapping_add(number / rows);
            odometer.play(&players[(number % rows) as usize], seed)
        };

        let mut summaries = vec![RowSummary::default(); players.len()];
        let seeds_in_round = RUNS_IN_ROUND.div_ceil(rows);
        for first in (0..self.seeds).step_by(seeds_in_round as usize) {
            let numbers = first * rows..(first + seeds_in_round).min(self.seeds) * rows;
            let results = run_in_order(numbers, self.jobs, task, |run| !matches!(run, Ok(Some(_))));
            let results: Vec<Option<Measurements>> = results.into_iter().collect::<Result<_, _>>()?;

            let is_stopped = results.last().is_some_and(Option::is_none);
            let finished: Vec<Measurements> = results.into_iter().flatten().collect();
            for of_seed in finished.chunks_exact(players.len()) {
                summaries
                    .iter_mut()
                    .zip(of_seed)
                    .for_each(|(summary, run)| summary.add(run));
            }
            if is_stopped {
                break;
            }
        }
        Ok(summaries)
    }
}

fn in_row(problem: Diagnostic, variant: &Variant) -> Refusal {
    if variant.values.is_empty() {
        return Box::new(problem);
    }
    Box::new(problem.note(format!("in the row {}", variant.name())))
}
