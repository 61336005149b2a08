//! Long timed runs, as `sim explore --for` makes them: clients write and read for hours, faults come at random, and each step is checked.
//!
//! `docs/long-runs.md` has an example.
//!
//! | module | job |
//! |---|---|
//! | `question` | the choices of the user |
//! | `drawn` | the cluster and the clients of a seed |
//! | `setup` | the load and the faults of one run, from the user's choices and the seed |
//! | `run` | one run, which goes on after the damage that the user accepts |
//! | `story` | the faults of a failure in words |
//! | `findings`, `coverage` | the answer for all runs, and what they have covered |

mod coverage;
mod drawn;
mod findings;
mod question;
mod run;
pub(super) mod setup;
mod story;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use sim_core::Span;
use sim_formats::build::Refusal;
use sim_search::in_order::run_in_order;
use sim_text::input::time_span::TimeSpan;

use super::host::{Host, Progress};
use run::Run;

pub use coverage::{Coverage, RunSummary, fault_name};
pub use findings::LongFindings;
pub use question::{Adjust, LongRuns};
pub use run::Finding;

impl LongRuns {
    /// Asks for one run of the newest release, whose seed draws the cluster, the clients and the kinds of faults.
    pub fn of_drawn_clusters(lasts: TimeSpan) -> Self {
        Self {
            draws: Some(Arc::new(|_| true)),
            ..Self::new(drawn::newest(), lasts)
        }
    }

    /// Makes the runs. Without damage that fails the answer, the host can end them early.
    ///
    /// # Errors
    /// If a scenario cannot be simulated, or cannot have the faults.
    pub fn run(&self, host: &dyn Host) -> Result<LongFindings, Refusal> {
        let (part, parts) = self.shard;
        let count = self
            .seeds
            .saturating_mul(self.scenarios.len() as u64)
            .saturating_sub(part)
            .div_ceil(parts);
        let (ended, micros) = (AtomicU64::new(0), AtomicU64::new(0));
        let advance = |by: Span| {
            let time = Duration::from_micros(micros.fetch_add(by.as_us(), Ordering::Relaxed) + by.as_us());
            let runs = ended.load(Ordering::Relaxed);
            let _ = host.progress(Progress::LongRuns { runs, time });
        };
        let task = |position: u64, is_needless: &(dyn Fn() -> bool + Sync)| {
            let run = Run::of(self, part + position * parts, host, is_needless, &advance);
            ended.fetch_add(1, Ordering::Relaxed);
            run
        };

        let is_last = |run: &Result<Run, Refusal>| run.as_ref().map_or(true, |run| run.summary.ends_search);
        let mut runs = Vec::new();
        // A run that the host has ended must not drop the later ones, which other threads have made.
        let is_over = |run: &Result<Run, Refusal>| is_last(run) || run.as_ref().is_ok_and(|run| run.summary.steps == 0);
        for run in run_in_order(0..count, self.jobs, task, is_over) {
            runs.push(run?);
        }
        runs.retain(|run| run.summary.steps > 0);

        let summaries = runs.iter().map(|run| run.summary.clone()).collect();
        let clean_trace = runs.first_mut().and_then(|run| run.trace.take());
        let findings = runs.into_iter().flat_map(|run| run.findings).collect();
        let mut findings = LongFindings::new(self, summaries, findings, host);
        findings.clean_trace = clean_trace;
        Ok(findings)
    }

    /// Returns the answer for the runs of all parts. It repeats the first run with each kind of damage.
    ///
    /// # Errors
    /// As [`Self::run`].
    pub fn merge(&self, mut summaries: Vec<RunSummary>, host: &dyn Host) -> Result<LongFindings, Refusal> {
        summaries.sort_by_key(|summary| summary.number);
        let last = summaries.iter().position(|summary| summary.ends_search);
        summaries.truncate(last.map_or(usize::MAX, |last| last + 1));

        let (mut known, mut findings) = (BTreeSet::new(), Vec::new());
        for summary in &summaries {
            let kinds_before = known.len();
            known.extend(&summary.damage);
            if known.len() > kinds_before {
                findings.extend(Run::of(self, summary.number, host, &|| false, &|_| ())?.findings);
            }
        }
        Ok(LongFindings::new(self, summaries, findings, host))
    }
}
