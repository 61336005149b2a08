//! `sim mutants --samplers`: counts the events that each sampler needs for each bug. Runs no search and no control run.

use checker::explore::SamplerKind;
use scenarios::bugs::Bug;
use scenarios::bugs::trial::{SamplingResult, TrialError, TrialLimits, explored};
use scenarios::diagnosis::answer::Exit;
use serde_json::{Value, json};
use sim_core::words::grouped;

use super::{Call, report};
use crate::exit::{CallError, CommandResult};
use crate::process::output::Output;
use crate::process::progress::Progress;
use crate::process::{crash, interrupt};
use crate::report::{Report, each};

/// Tries each bug with each sampler.
pub fn run(call: &mut Call<'_>, bugs: &[&Bug], samplers: &[KnownSampler], limits: &TrialLimits) -> CommandResult {
    let mut progress = Progress::new(call.settings.verbosity);
    let mut rows: Vec<(&Bug, Vec<SamplingResult>)> = Vec::new();
    for bug in bugs {
        crash::working_on(format!("the bug {}", bug.name));
        let mut cells = Vec::new();
        for (name, kind, _) in samplers {
            let limits = TrialLimits {
                sampler: *kind,
                ..*limits
            };
            let mut told = |_: &'static str, events: u64| {
                progress.tick(|_| format!("{} with {name}: {} events", bug.name, grouped(events)));
                interrupt::flow()
            };
            match explored(bug, *kind, &limits, &mut told) {
                Ok(explored) => cells.push(explored),
                Err(TrialError::Interrupted) => return Ok(Exit::Interrupted),
                Err(TrialError::Refused(problem)) => return Err(problem.into()),
                Err(TrialError::Trouble(trouble)) => return Err(CallError::io(trouble.to_string())),
            }
        }
        rows.push((bug, cells));
    }
    drop(progress);
    call.answer(&SamplerTable { rows, samplers, limits }, Exit::Expected)
}

/// The results of each sampler for each bug.
struct SamplerTable<'r> {
    rows: Vec<(&'r Bug, Vec<SamplingResult>)>,
    samplers: &'r [KnownSampler],
    limits: &'r TrialLimits,
}

impl Report for SamplerTable<'_> {
    const SCHEMA: &'static str = "sim.samplers/1";

    fn text(&self, out: &mut Output) {
        let SamplerTable { rows, samplers, limits } = self;
        let mut head = vec!["entry", "bug"];
        head.extend(samplers.iter().map(|(name, ..)| *name));
        let text = |cell: &SamplingResult| format!("{}/{} {}", cell.found, cell.seeds, report::events(cell));
        let rows = rows.iter().map(|(bug, cells)| {
            let mut row = vec![bug.card.entry.to_string(), bug.name.clone()];
            row.extend(cells.iter().map(text));
            row
        });
        out.table(&head, rows);
        writeln!(
            out,
            "\nSeries that found it, and the median of their events; a series stops after {} events, and still counts.",
            grouped(limits.events)
        );
    }

    /// # JSON: sim.samplers/1
    ///
    /// The answer of `sim mutants --samplers`.
    ///
    /// - `bugs`: Each has its `id` and `entry`, and a result for each of the `samplers`.
    /// - `sampler`, `found`, `seeds`, `median_events`, `events_max`: The keys of such a result, as in `explore` of `sim.mutants/1`.
    fn json(&self) -> Value {
        let cell = |cell: &SamplingResult| {
            json!({
                "sampler": cell.sampler,
                "found": cell.found,
                "seeds": cell.seeds,
                "median_events": cell.median_events,
                "events_max": cell.events,
            })
        };
        let bugs = each(
            &self.rows,
            |(bug, cells)| json!({ "id": bug.name, "entry": bug.card.entry, "samplers": each(cells, cell) }),
        );
        json!({ "bugs": bugs })
    }
}

/// A sampler with its name and description.
pub(super) type KnownSampler = (&'static str, SamplerKind, &'static str);
