//! Prints the answer of `sim mutants`: a row for each bug, accepted risks apart, bugs that were missed, and the next
//! commands.

use checker::properties::applies::summary;
use models::terms::faults::Fault;
use scenarios::bugs::card::Kind;
use scenarios::bugs::guard_trials::GuardTrial;
use scenarios::bugs::quorum_trials::QuorumTrial;
use scenarios::bugs::record::FOLDER;
use scenarios::bugs::trial::{ControlResult, SamplingResult, SearchResult, TrialLimits};
use serde_json::{Value, json};
use sim_core::words::grouped;
use sim_text::input::quote::quoted;

use super::{Row, default_search, rule_tables};
use crate::answers::pairs;
use crate::process::output::Output;
use crate::report::{Report, each, sparse};
use crate::settings::Timing;

/// The results of bugs, and of the rules without a bug in the catalogue.
pub struct Trials<'r> {
    pub folder: Option<&'r str>,
    pub rows: &'r [Row<'r>],
    pub quorum: Vec<QuorumTrial>,
    pub guards: Vec<GuardTrial>,
    pub limits: TrialLimits,
    pub timing: Timing,
}

impl Report for Trials<'_> {
    const SCHEMA: &'static str = "sim.mutants/1";

    fn text(&self, out: &mut Output) {
        let (folder, rows, limits) = (self.folder, self.rows, &self.limits);
        let (counted, accepted): (Vec<&Row<'_>>, Vec<&Row<'_>>) = rows.iter().partition(|row| row.counts());
        table(out, &counted, self.timing);
        if !accepted.is_empty() {
            out.line("\nRisks that Kafka accepts; they do not count as failures:");
            table(out, &accepted, self.timing);
            for row in &accepted {
                if let Kind::Accepted(why) = &row.bug.card.kind {
                    writeln!(out, "  {}: {why}", row.bug.name);
                }
            }
        }
        out.line("");
        writeln!(
            out,
            "Sampled: runs of at most {} steps; a series stops after {} events, unless the card of the bug has another limit.",
            grouped(limits.steps),
            grouped(limits.events)
        );
        writeln!(
            out,
            "Searched: every interleaving of a part of the faults, up to {} states. Control: {} events with all faults.",
            grouped(limits.check_states),
            grouped(limits.control_events)
        );
        conclusion(out, &counted);
        print_faster_engine(out, &counted);
        default_search::print(out, rows);
        rule_tables::print_quorum(out, &self.quorum);
        rule_tables::print_guards(out, &self.guards);
        for row in rows {
            let Some(control) = &row.tried.control else { continue };
            if !control.not_applicable.is_empty() {
                let (name, summary) = (&row.bug.name, summary(&control.not_applicable));
                writeln!(out, "{name}: {summary}.");
            }
            if !control.is_clean() {
                print_control_violation(out, folder, row, control);
            }
        }
        next(out, folder, rows);
    }

    /// # JSON: sim.mutants/1
    ///
    /// The answer of `sim mutants`.
    ///
    /// - `mutants`, `caught`, `total`: The result of each bug, how many were caught, and how many were tried.
    /// - `accepted`: The results of the accepted risks, which `caught` and `total` leave out.
    /// - `quorum`, `models`: The switches that were tested on the metadata quorum alone, and on small models.
    fn json(&self) -> Value {
        let (counted, accepted): (Vec<&Row<'_>>, Vec<&Row<'_>>) = self.rows.iter().partition(|row| row.counts());
        let json = json!({
            "mutants": each(&counted, |row| row_json(row, self.timing)),
            "accepted": each(&accepted, |row| row_json(row, self.timing)),
            "quorum": each(&self.quorum, rule_tables::quorum_json),
            "models": each(&self.guards, rule_tables::guard_json),
            "caught": counted.iter().filter(|row| row.tried.is_caught()).count(),
            "total": counted.len(),
        });
        sparse(&["quorum", "models"], json)
    }
}

/// Returns the scenario of a bug as an argument for other commands: a built-in name, or else a path.
fn scenario(folder: Option<&str>, name: &str) -> String {
    match folder {
        Some(folder) => quoted(&format!("{}/{name}/scenario.ron", folder.trim_end_matches('/'))),
        None => name.to_owned(),
    }
}

fn table(out: &mut Output, rows: &[&Row<'_>], timing: Timing) {
    let timed = timing == Timing::Shown;
    let head = ["entry", "bug", "property", "explore: series", "median events"];
    let time = timed.then_some("median time");
    let rest = ["check: steps", "states", "control", "beyond the budget", "affected"];
    let head = head.into_iter().chain(time).chain(rest);
    let mut table: Vec<Vec<String>> = vec![head.map(str::to_owned).collect()];
    table.extend(rows.iter().map(|row| {
        let (card, tried) = (&row.bug.card, &row.tried);
        let mut cells = vec![
            card.entry.to_string(),
            row.bug.name.clone(),
            card.property.clone(),
            format!("{} of {}", tried.explore.found, tried.explore.seeds),
            events(&tried.explore),
        ];
        cells.extend(timed.then(|| time_of(&tried.explore)));
        cells.extend([
            steps(&tried.check),
            grouped(tried.check.distinct_states),
            tried.control.as_ref().map_or_else(|| "-".to_owned(), control),
            pairs::text(&card.beyond, " ", "-"),
            card.affected.clone(),
        ]);
        cells
    }));
    out.columns(&table);
}

/// Returns the median number of events, or the limit if the median exceeds it.
pub fn events(explored: &SamplingResult) -> String {
    match explored.median_events {
        Some(events) => grouped(events),
        None => format!("> {}", grouped(explored.events)),
    }
}

/// Returns the duration of the median series in seconds.
fn time_of(explored: &SamplingResult) -> String {
    match explored.median_time() {
        Some(time) => format!("{}.{:03} s", time.as_secs(), time.subsec_millis()),
        None => "longer".to_owned(),
    }
}

fn steps(checked: &SearchResult) -> String {
    match (checked.shortest_steps, checked.exhausted) {
        (Some(steps), _) => steps.to_string(),
        (None, true) => "none".to_owned(),
        (None, false) => format!("> {}", checked.complete_to.unwrap_or(0)),
    }
}

fn control(control: &ControlResult) -> String {
    let verdict = if control.is_clean() { "clean" } else { "NOT CLEAN" };
    let faults = pairs::text(control.search.faults.iter().copied(), " ", "no faults");
    let depth = match (control.search.exhausted, control.search.complete_to) {
        (true, _) => "all states".to_owned(),
        (false, depth) => format!("to step {}", depth.unwrap_or(0)),
    };
    format!("{verdict} ({faults}, {depth})")
}

fn conclusion(out: &mut Output, counted: &[&Row<'_>]) {
    let survivors = counted.iter().filter(|row| row.is_survivor()).map(|row| row.bug);
    let names = Vec::from_iter(survivors.map(|bug| format!("{} {}", bug.card.entry, bug.name)));
    let painted = rule_tables::caught_text(out, counted.len() - names.len(), counted.len());
    match names.len() {
        0 => out.line(painted),
        1 => writeln!(out, "{painted}; survivor: {} (found by neither)", names[0]),
        _ => writeln!(out, "{painted}; survivors: {} (found by neither)", names.join(", ")),
    }
}

/// Returns true if the search has found the bug after fewer states than sampling needed events.
fn is_search_quicker(row: &Row<'_>) -> bool {
    let (explore, check) = (&row.tried.explore, &row.tried.check);
    check.found
        && explore
            .median_events
            .is_none_or(|events| check.distinct_states < events)
}

/// Prints which engine was quicker. Unlike their times, states and events are the same on every machine.
fn print_faster_engine(out: &mut Output, counted: &[&Row<'_>]) {
    let quicker = counted.iter().filter(|row| is_search_quicker(row));
    let caught = counted.iter().filter(|row| row.tried.is_caught()).count();
    writeln!(
        out,
        "The search was quicker for {} of {caught}: it has seen fewer states than sampling needed events.",
        quicker.count()
    );
}

/// Prints the violation of a control run, and the command that reproduces it.
fn print_control_violation(out: &mut Output, folder: Option<&str>, row: &Row<'_>, control: &ControlResult) {
    let name = &row.bug.name;
    let scenario = scenario(folder, name);
    let safe = pairs::set_flags(&row.bug.card.safeguard);
    let sampler = row.tried.explore.sampler;
    if let Some((property, seed)) = control.violated {
        writeln!(out, "{name} with its safeguard on violates {property} (seed {seed}).");
        writeln!(
            out,
            "  see it      sim explore {scenario}{safe} --sampler {sampler} --seed {seed} --runs 1 --expect violates"
        );
    } else {
        let faults = control.search.faults.iter().copied();
        let faults = pairs::text(faults.filter(|(fault, _)| *fault != Fault::Admin), ",", "crash=0");
        let steps = control.search.shortest_steps.unwrap_or(0);
        writeln!(
            out,
            "{name} with its safeguard on violates a property in {steps} steps."
        );
        writeln!(
            out,
            "  see it      sim check {scenario}{safe} --faults {faults} --expect violates"
        );
    }
}

/// Suggests the next commands, for a bug that was found and for one that was missed.
fn next(out: &mut Output, folder: Option<&str>, rows: &[Row<'_>]) {
    let found = rows.iter().find_map(|row| Some((row, row.tried.explore.first_seed?)));
    out.line("");
    if let Some((row, seed)) = found {
        let name = scenario(folder, &row.bug.name);
        let (property, sampler) = (&row.bug.card.property, row.tried.explore.sampler);
        writeln!(
            out,
            "  see it      sim explore {name} --property {property} --sampler {sampler} --seed {seed} --runs 1 --expect violates"
        );
    }
    for row in rows.iter().filter(|row| row.is_survivor()) {
        writeln!(
            out,
            "  its story   {}/{}/story.md",
            folder.unwrap_or(FOLDER),
            row.bug.name
        );
    }
}

/// # JSON: sim.mutants/1
///
/// Each of `mutants` and `accepted` has these keys.
///
/// - `id`, `entry`, `title`, `property`, `layer`, `kind`, `why`, `tickets`, `affected`, `beyond`: The bug's manifest (see
///   `docs/changing-the-protocol.md#add-a-bug`).
/// - `explore`: The `sampler` has `found` the bug in so many of its `seeds`, with at most `events_max` events each. `median_events`
///   is null if at least half of the trials missed the bug. `--timing` adds `median_ms`.
/// - `check`: The exhaustive search, with `found`, `shortest_steps`, `distinct_states` and `faults`. It saw all states up to the
///   depth `complete_to`, and `exhausted` says whether that was all of them. `quicker` means that it needed fewer states than
///   sampling needed events.
/// - `first`: The result of the default engine of `sim check`. `missed` means that it covered all states without finding the
///   violation.
/// - `control`: The result with the fix. Its key `not_applicable` lists the properties that do not apply.
fn row_json(row: &Row<'_>, timing: Timing) -> Value {
    let (card, tried) = (&row.bug.card, &row.tried);
    let (explore, check) = (&tried.explore, &tried.check);
    let time = explore.median_time().filter(|_| timing == Timing::Shown);
    let explore = json!({
        "found": explore.found,
        "seeds": explore.seeds,
        "median_events": explore.median_events,
        "events_max": explore.events,
        "sampler": explore.sampler,
        "median_ms": time.map(|time| time.as_millis() as u64),
    });
    let json = json!({
        "id": row.bug.name,
        "entry": card.entry,
        "title": card.title,
        "property": card.property,
        "explore": sparse(&["median_ms"], explore),
        "check": {
            "found": check.found,
            "quicker": is_search_quicker(row),
            "shortest_steps": check.shortest_steps,
            "distinct_states": check.distinct_states,
            "exhausted": check.exhausted,
            "complete_to": check.complete_to,
            "faults": pairs::faults_json(&check.faults),
        },
        "first": default_search::json(tried),
        "control": tried.control.as_ref().map(control_json),
        "layer": card.layer.name(),
        "kind": card.kind.name(),
        "why": match &card.kind {
            Kind::Accepted(why) => Some(why),
            Kind::Entry | Kind::Mutation => None,
        },
        "tickets": card.tickets,
        "affected": card.affected,
        "beyond": card.beyond,
    });
    sparse(&["first", "why"], json)
}

fn control_json(control: &ControlResult) -> Value {
    let json = json!({
        "clean": control.is_clean(),
        "bounds": {
            "events": control.events,
            "faults": pairs::faults_json(&control.search.faults),
            "distinct_states": control.search.distinct_states,
            "exhausted": control.search.exhausted,
            "complete_to": control.search.complete_to,
        },
        "violated": control.violated.map(|(property, _)| property),
        "not_applicable": control.not_applicable,
    });
    sparse(&["violated", "not_applicable"], json)
}
