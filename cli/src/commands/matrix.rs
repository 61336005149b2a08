//! `sim matrix`: tries the bugs of the catalogue under the preset of each release, and compares the result with Kafka's
//! history.

use models::rules::{self, plane};
use scenarios::bugs::releases::{LONGER, ReleaseResult, Verdict, named, under};
use scenarios::bugs::saved::SavedCell;
use scenarios::bugs::trial::{TrialError, TrialLimits};
use scenarios::bugs::{Bug, Catalogue};
use scenarios::diagnosis::answer::Exit;
use serde_json::{Value, json};
use sim_core::words::grouped;

use super::Call;
use crate::answers::pairs::joined_or;
use crate::args::Matrix;
use crate::exit::{CallError, CommandResult};
use crate::parts::{Parts, save_part, share};
use crate::process::output::Output;
use crate::process::progress::Progress;
use crate::process::{crash, interrupt};
use crate::report::{Report, each};
use crate::trials;

/// One bug with its result under each preset.
struct Row<'c> {
    bug: &'c Bug,
    /// The result for each release. `None` if the release cannot run the bug's scenario.
    cells: Vec<(&'static str, Option<ReleaseResult>)>,
}

/// Tries the named bugs under every preset.
pub fn run(call: &mut Call<'_>, args: &Matrix) -> CommandResult {
    call.settings.flag("jobs", args.jobs);
    let catalogue = trials::catalogue(args.folder.as_deref())?;
    let bugs = trials::select_bugs(&catalogue, &args.names, args.layer.as_deref())?;
    let bugs = share(bugs, args.shard);
    let limits = limits(call, args);
    let releases = releases(call)?;
    let mut progress = Progress::new(call.settings.verbosity);
    let mut rows = Vec::new();
    for bug in &bugs {
        match row(bug, &releases, &limits, &mut progress) {
            Ok(row) => rows.push(row),
            Err(TrialError::Interrupted) => break,
            Err(TrialError::Refused(problem)) => return Err(problem.into()),
            Err(TrialError::Trouble(trouble)) => return Err(CallError::io(trouble.to_string())),
        }
    }
    drop(progress);
    let exit = Exit::Expected.unless_interrupted(rows.len() < bugs.len());
    if let Some(file) = &args.save {
        let lines: String = rows.iter().map(Row::saved).collect();
        let interrupted = exit == Exit::Interrupted;
        save_part(call, file, args.shard, interrupted, serde_json::Value::Null, &lines);
    }
    call.answer(&ReleaseTable { releases, rows, limits }, exit)
}

/// Prints the answer for the rows of all parts.
pub fn merge(call: &mut Call<'_>, args: &Matrix, parts: &Parts) -> CommandResult {
    let catalogue = trials::catalogue(args.folder.as_deref())?;
    let releases = releases(call)?;
    let mut rows = parts.rows(|line| Row::restored(line, &catalogue, &releases))?;
    let wanted = trials::select_bugs(&catalogue, &args.names, args.layer.as_deref())?;
    rows.sort_by_key(|row| wanted.iter().position(|bug| bug.name == row.bug.name));
    let limits = limits(call, args);
    call.answer(&ReleaseTable { releases, rows, limits }, Exit::Expected)
}

fn limits(call: &Call<'_>, args: &Matrix) -> TrialLimits {
    TrialLimits {
        seeds: args.seeds,
        events: args.events,
        check_states: args.check_max_states,
        ..trials::limits(&call.settings)
    }
}

/// Returns all releases, or only the one of `--release`.
fn releases(call: &Call<'_>) -> Result<Vec<&'static str>, CallError> {
    // Ignores a preset of sim.ron that is not a release, because that preset is meant for scenarios.
    let named = call.settings.preset_flag().is_some();
    let only = call.settings.preset().filter(|preset| named || plane(preset).is_some());
    let all = rules::releases().map(|preset| preset.name);
    let wanted: Vec<&str> = all.filter(|name| only.is_none_or(|only| only == *name)).collect();
    match (only, wanted.is_empty()) {
        (Some(only), true) => {
            let refusal = CallError::usage(format!("`{only}` is not a release: it has the rules of one proposal"));
            Err(refusal.help("`sim list releases` lists the releases, such as zk-2.5 and kraft-4.0"))
        }
        _ => Ok(wanted),
    }
}

fn row<'c>(
    bug: &'c Bug,
    releases: &[&'static str],
    limits: &TrialLimits,
    progress: &mut Progress,
) -> Result<Row<'c>, TrialError> {
    let mut cells = Vec::new();
    for release in releases {
        crash::working_on(format!("the bug {} under {release}", bug.name));
        let mut told = |what: &'static str, so_far: u64| {
            progress.tick(|_| format!("{} under {release}, {what}: {}", bug.name, grouped(so_far)));
            interrupt::flow()
        };
        cells.push((*release, under(bug, release, limits, &mut told)?));
    }
    Ok(Row { bug, cells })
}

impl<'c> Row<'c> {
    /// Returns the results as a line of a file.
    fn saved(&self) -> String {
        let cells = self
            .cells
            .iter()
            .map(|(release, cell)| (*release, cell.as_ref().map(SavedCell::from)));
        let cells: Vec<(&str, Option<SavedCell>)> = cells.collect();
        serde_json::to_string(&(&self.bug.name, cells)).expect("names and numbers are always JSON") + "\n"
    }

    /// Parses what [`saved`](Self::saved) returned.
    fn restored(line: &str, catalogue: &'c Catalogue, releases: &[&'static str]) -> Option<Self> {
        let (name, saved): (String, Vec<(String, Option<SavedCell>)>) = serde_json::from_str(line).ok()?;
        let cell = |(release, saved): (String, Option<SavedCell>)| {
            let release = releases.iter().find(|known| **known == release)?;
            match saved {
                Some(saved) => Some((*release, Some(saved.restored()?))),
                None => Some((*release, None)),
            }
        };
        Some(Row {
            bug: catalogue.bugs.iter().find(|bug| bug.name == name)?,
            cells: saved.into_iter().map(cell).collect::<Option<_>>()?,
        })
    }

    /// Returns the verdict for each release. `None` if the release cannot run the bug's scenario.
    fn verdicts(&self) -> impl Iterator<Item = (&'static str, Option<Verdict>)> {
        self.cells.iter().map(|(release, cell)| {
            let is_named = named(self.bug, release).is_some();
            (*release, cell.as_ref().map(|cell| cell.verdict(is_named)))
        })
    }
}

/// All bugs under all releases.
struct ReleaseTable<'c> {
    releases: Vec<&'static str>,
    rows: Vec<Row<'c>>,
    limits: TrialLimits,
}

impl Report for ReleaseTable<'_> {
    const SCHEMA: &'static str = "sim.matrix/1";

    fn text(&self, out: &mut Output) {
        let ReleaseTable { releases, rows, limits } = self;
        let mut head = vec!["entry".to_owned(), "bug".to_owned()];
        head.extend(by_plane(
            releases,
            |plane| plane.to_owned(),
            |preset| preset.split_once('-').map_or(preset, |(_, release)| release).to_owned(),
        ));
        head.push("history".to_owned());
        let mut table = vec![head];
        table.extend(rows.iter().map(|row| {
            let mut marks = row.verdicts().map(|(_, verdict)| mark(verdict).to_owned());
            let mut line = vec![row.bug.card.entry.to_string(), row.bug.name.clone()];
            line.extend(by_plane(
                releases,
                |_| String::new(),
                |_| marks.next().unwrap_or_default(),
            ));
            line.push(joined_or(&row.bug.card.releases, "; ", "none"));
            line
        }));
        out.columns(&table);
        writeln!(
            out,
            "\nx: found in {} series of at most {} events, or by a search of at most {} states. A dot is not a proof.",
            grouped(limits.seeds),
            grouped(limits.events),
            grouped(limits.check_states)
        );
        writeln!(
            out,
            "If history names a release, each series runs {LONGER} times longer before the bug counts as missed."
        );
        out.line("+: found with the safeguard of the bug on, too: something else violates the same property there.");
        out.line("-: the bug belongs to the other control plane, or needs a feature that the release lacks.");
        differences(out, rows);
    }

    /// # JSON: sim.matrix/1
    ///
    /// The answer of `sim matrix`.
    ///
    /// - `presets`: The releases that were tried.
    /// - `bugs`: Each has the `id`, `entry`, `title`, `property` and `affected` releases of its manifest, and its `cells`.
    /// - `cells`: For each `preset`, whether the violation was `found`. `explore` counts the random trials that found it, and
    ///   `shortest_steps` is from the exhaustive search. `named` means that the manifest lists this release, and `despite_safeguard`
    ///   that the violation also occurs with the fix.
    /// - `bounds`: The limits of `seeds`, `events` and `states`.
    fn json(&self) -> Value {
        let bugs = each(&self.rows, |Row { bug, cells }| {
            let cells = cells.iter().filter_map(|(preset, cell)| Some((preset, cell.as_ref()?)));
            let cells = each(cells, |(preset, cell)| {
                json!({
                    "preset": preset,
                    "named": named(bug, preset).is_some(),
                    "found": cell.is_found(),
                    "despite_safeguard": cell.despite_safeguard,
                    "explore": cell.explore.found,
                    "shortest_steps": cell.check.as_ref().and_then(|check| check.shortest_steps),
                })
            });
            json!({
                "id": bug.name,
                "entry": bug.card.entry,
                "title": bug.card.title,
                "property": bug.card.property,
                "affected": bug.card.affected,
                "cells": cells,
            })
        });
        let limits = &self.limits;
        let bounds = json!({ "seeds": limits.seeds, "events": limits.events, "states": limits.check_states });
        json!({ "presets": self.releases, "bugs": bugs, "bounds": bounds })
    }
}

/// Returns a cell for each release, and an extra cell before the first release of each control plane.
fn by_plane(
    releases: &[&'static str],
    mut before: impl FnMut(&str) -> String,
    mut cell: impl FnMut(&'static str) -> String,
) -> Vec<String> {
    let (mut cells, mut last) = (Vec::new(), None);
    for release in releases {
        let own = plane(release);
        if own != last {
            cells.push(before(own.unwrap_or_default()));
            last = own;
        }
        cells.push(cell(release));
    }
    cells
}

/// Lists the releases for which the model and Kafka's history disagree, by bug.
fn differences(out: &mut Output, rows: &[Row<'_>]) {
    for row in rows {
        for (wanted, what) in [
            (Verdict::Unnamed, "!: found, though history does not name it"),
            (Verdict::Missed, "?: not found, though history names it"),
        ] {
            let differ = row.verdicts().filter(|(_, verdict)| *verdict == Some(wanted));
            let differ: Vec<&str> = differ.map(|(preset, _)| preset).collect();
            if !differ.is_empty() {
                let (bug, releases) = (&row.bug.name, differ.join(", "));
                writeln!(out, "{what}: {bug} under {releases} ({})", row.bug.card.affected);
            }
        }
    }
}

/// Returns the symbol for a verdict.
fn mark(verdict: Option<Verdict>) -> &'static str {
    match verdict {
        None => "-",
        Some(Verdict::Clean) => ".",
        Some(Verdict::Found) => "x",
        Some(Verdict::Other) => "+",
        Some(Verdict::Unnamed) => "!",
        Some(Verdict::Missed) => "?",
    }
}
