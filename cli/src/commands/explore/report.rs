//! Prints the answer of `sim explore` as text or JSON: the table, the coverage, and the next commands.

use std::time::Duration;

use checker::properties::applies::summary;
use checker::properties::no_acked_loss;
use checker::witness;
use models::terms::faults::Fault;
use scenarios::bugs::embedded_bug;
use serde_json::{Value, json};
use sim_cluster::losses::Loss;
use sim_diagnosis::known::kind_text;
use sim_formats::build::corrected;
use sim_formats::scenario::load::event_to_ron;
use sim_text::input::quote::quoted;

use super::findings::{FoundViolation, NotablePlays, SavedPlay, is_loss};
use super::row::Row;
use super::rules::CLAIMED;
use super::small_world::SmallWorldSearch;
use super::{groups, seeds};
use crate::args::Explore;
use crate::commands::harmed;
use crate::commands::search_report::gap_json;
use crate::exit::Exit;
use crate::overrides;
use crate::process::output::Output;
use crate::process::output::{Tone, Verbosity, counted, grouped};
use crate::report::{Report, each, sparse};
use crate::settings::Settings;
use crate::settings::Timing;

/// The results for all sets of rules.
pub struct ExploreReport<'r> {
    pub args: &'r Explore,
    pub settings: &'r Settings,
    pub rows: &'r [Row],
    pub elapsed: Duration,
}

impl ExploreReport<'_> {
    /// Returns the milliseconds of the runs, if the call asks for them.
    fn milliseconds(&self) -> Option<u64> {
        (self.settings.timing == Timing::Shown).then_some(self.elapsed.as_millis() as u64)
    }

    fn events(&self) -> u64 {
        self.rows.iter().map(|row| row.tried.events).sum()
    }
}

impl Report for ExploreReport<'_> {
    const SCHEMA: &'static str = "sim.explore/1";

    fn text(&self, out: &mut Output) {
        let (args, rows) = (self.args, self.rows);
        head(out, self.settings, args, rows);
        table(out, rows);
        rows.iter().for_each(|row| needed_faults(out, row));
        let found = rows.iter().filter_map(|row| row.lost.as_ref());
        found.for_each(|lost| harmed::print(out, &lost.harmed));
        rows.iter()
            .for_each(|row| groups::print(out, &row.groups, row.tried.runs));
        verdicts(out, rows);
        rows.iter().for_each(|row| notable_plays(out, row));
        if out.verbosity >= Verbosity::Verbose {
            print_coverage(out, rows);
        } else if args.scenario.is_none() {
            print_legend(out, rows);
        }
        if let Some(milliseconds) = self.milliseconds() {
            let speed = grouped(self.events() * 1000 / milliseconds.max(1));
            writeln!(
                out,
                "Time (differs from run to run): {milliseconds} ms, {speed} events/s."
            );
        }
        next(out, args, rows);
    }

    /// # JSON: sim.explore/1
    ///
    /// The answer of `sim explore`.
    ///
    /// - `scenario`, `results`: The name of the scenario, and a result for each release.
    /// - `runs`, `events`: The totals of all results.
    /// - `timing`: With `--timing`, the `milliseconds` of the search.
    fn json(&self) -> Value {
        let json = json!({
            "scenario": self.rows.first().map_or("", |row| &row.set.scenario.name),
            "results": each(self.rows, row_json),
            "runs": self.rows.iter().map(|row| row.tried.runs).sum::<u64>(),
            "events": self.events(),
            "timing": self.milliseconds().map(|milliseconds| json!({ "milliseconds": milliseconds })),
        });
        sparse(&["timing"], json)
    }
}

fn head(out: &mut Output, settings: &Settings, args: &Explore, rows: &[Row]) {
    let Some(first) = rows.first() else { return };
    let scenario = &first.set.scenario;
    let about = scenario
        .about
        .as_ref()
        .map(|about| about.en.trim_end_matches('.'))
        .unwrap_or_default();
    let mut letters = about.chars();
    let about: String = letters
        .next()
        .into_iter()
        .flat_map(char::to_lowercase)
        .chain(letters)
        .collect();
    let runs = seeds(settings, args, &first.set);
    let seeds = match args.budget {
        Some(_) => format!("{}..", args.seed),
        None => format!("{}..={}", args.seed, args.seed.wrapping_add(runs - 1)),
    };
    let part = args
        .shard
        .map(|(part, of)| format!(", part {part} of {of}"))
        .unwrap_or_default();
    let about = corrected(&about, scenario);
    let changed = overrides::in_heading(settings, &args.faults, |key| about.contains(&format!("{key}=")));
    let changed = changed + &crate::steps::in_heading(scenario);
    let name = match about.is_empty() {
        true => format!("{}{changed}", scenario.name),
        false => format!("{}: {about}{changed}", scenario.name),
    };
    writeln!(out, "{name}      seeds {seeds}{part}");
    out.line("");
}

/// Prints the table. Pads all columns but the last.
fn table(out: &mut Output, rows: &[Row]) {
    let lost = rows
        .iter()
        .filter_map(|row| row.lost.as_ref())
        .all(|lost| is_loss(lost.property));
    let what = if lost { "what was lost" } else { "what does not hold" };
    let head = ["rules", "verdict", "first seed", "events (shrunk)", what].map(str::to_owned);
    let mut table = vec![(head, Tone::Strong)];
    table.extend(rows.iter().map(|row| {
        let label = row.set.label.clone();
        match &row.lost {
            None if row.checks_nothing => (
                [
                    label,
                    "not applicable".into(),
                    format!("{:>8}", "-"),
                    String::new(),
                    "-".into(),
                ],
                Tone::Open,
            ),
            None => {
                let events = format!("{:>9} run", grouped(row.tried.events));
                let (verdict, tone) = match row.hollow() {
                    Some(_) => ("inconclusive", Tone::Open),
                    None => ("none found", Tone::Good),
                };
                ([label, verdict.into(), format!("{:>8}", "-"), events, "-".into()], tone)
            }
            Some(lost) => {
                let verdict = if is_loss(lost.property) { "LOST" } else { "VIOLATED" };
                let seed = lost.seed.map_or("-".to_owned(), |seed| seed.to_string());
                let before = grouped(lost.steps_before);
                let events = if lost.shrunk && lost.steps < lost.steps_before {
                    format!("{before:>8} -> {}", lost.steps)
                } else {
                    format!("{before:>8}")
                };
                let what = if is_loss(lost.property) {
                    lost.what.clone()
                } else {
                    format!("{}: {}", lost.property, lost.what)
                };
                ([label, verdict.into(), format!("{seed:>8}"), events, what], Tone::Bad)
            }
        }
    }));
    let gaps = [3, 2, 3, 3, 0];
    let widths: Vec<usize> = (0..head_width(&table)).map(|at| width(&table, at) + gaps[at]).collect();
    for (at, (cells, tone)) in table.iter().enumerate() {
        let mut line = String::from("  ");
        for (column, cell) in cells.iter().enumerate() {
            let padded = format!("{cell:<width$}", width = widths[column]);
            let verdict = column == 1 && at > 0;
            line.push_str(&if verdict { out.paint(*tone, &padded) } else { padded });
        }
        out.line(line);
    }
}

type Cells = ([String; 5], Tone);

fn head_width(table: &[Cells]) -> usize {
    table.first().map_or(0, |(cells, _)| cells.len())
}

fn width(table: &[Cells], column: usize) -> usize {
    table
        .iter()
        .map(|(cells, _)| cells[column].chars().count())
        .max()
        .unwrap_or(0)
}

/// Prints the faults with which a script has its violation.
fn needed_faults(out: &mut Output, row: &Row) {
    let Some((lost, play)) = row.lost.as_ref().and_then(|lost| Some((lost, lost.play.as_ref()?))) else {
        return;
    };
    let needs = match (play.events.len(), play.before) {
        (0, _) => "the script needs no fault for that.".to_owned(),
        (left, before) if left < before => format!("it needs {left} of {before} events:"),
        (all, _) => format!("it has {}:", counted(all, "event")),
    };
    let (word, seed) = (out.paint(Tone::Bad, "VIOLATED"), lost.seed.unwrap_or_default());
    writeln!(out, "\n{word} {}, seed {seed}; {needs}", lost.property);
    for event in &play.events {
        writeln!(out, "  {}", event_to_ron(event));
    }
    if let Some((first, others)) = play.unclean_elections.split_first() {
        let others = match others.len() {
            0 => String::new(),
            count => format!(" and {}", counted(count, "other partition")),
        };
        writeln!(
            out,
            "Kafka allows losses here: the election of {first}{others} was unclean."
        );
    }
}

/// Prints the lost and the repeated records of plays, and the plays that did not settle.
fn notable_plays(out: &mut Output, row: &Row) {
    if let (Some((play, losses, _)), Some((losing, _))) = (&row.notable.lost, row.tried.losing) {
        let (losing, runs, seed) = (grouped(losing), counted(row.tried.runs, "play"), play.seed);
        writeln!(
            out,
            "Acknowledged records are gone in {losing} of {runs}, most of them with seed {seed}:"
        );
        for line in losses.iter().flat_map(Loss::sentences) {
            writeln!(out, "  {line}");
        }
    }
    if let Some((SavedPlay { seed, .. }, (group, count), _)) = &row.notable.repeated {
        let records = counted(*count, "record");
        writeln!(out, "Group {group} has read up to {records} again, with seed {seed}.");
    }
    if row.notable.restless > 0 {
        let restless = counted(row.notable.restless, "play");
        writeln!(out, "The cluster did not settle in {restless}.");
    }
}

/// Prints whether each violation was expected.
fn verdicts(out: &mut Output, rows: &[Row]) {
    out.line("");
    let found: Vec<&Row> = rows.iter().filter(|row| row.lost.is_some()).collect();
    let (expected, others): (Vec<&Row>, Vec<&Row>) = found.iter().partition(|row| row.exit == Exit::Expected);
    let reasons: Vec<String> = expected
        .iter()
        .map(|row| format!("{} {}", subject(row), row.set.why))
        .collect();
    match expected.len() {
        0 => {}
        1 if found.len() == 1 => writeln!(out, "This was expected: {}.", reasons[0]),
        2 if others.is_empty() => writeln!(out, "Both losses were expected: {}.", reasons.join(", ")),
        _ => writeln!(out, "Expected: {}.", reasons.join(", ")),
    }
    for row in others {
        let property = row.lost.as_ref().map_or("", |lost| lost.property);
        writeln!(out, "NOT expected: {} violates {property}.", subject(row));
    }
    for (row, known) in expected.iter().filter_map(|row| Some((row, row.lost.as_ref()?.known?))) {
        let (label, kind) = (&row.set.label, kind_text(known));
        writeln!(out, "{label} shows the {kind} {}: {}", known.name, known.page);
    }
    rows.iter().for_each(|row| gaps(out, row));
    summary_of_runs(out, rows);
}

/// Prints what the runs of a row do not cover.
fn gaps(out: &mut Output, row: &Row) {
    if !row.not_applicable.is_empty() {
        let (label, summary) = (&row.set.label, summary(&row.not_applicable));
        writeln!(out, "{label}: {summary}.");
    }
    if let Some((losing, seed)) = row.tried.losing.filter(|_| row.notable.lost.is_none()) {
        let (label, losing, runs) = (&row.set.label, grouped(losing), grouped(row.tried.runs));
        let unit = if row.is_explored { row.unit() } else { "run" };
        let property = no_acked_loss::ABOUT.name;
        writeln!(
            out,
            "{label}: acknowledged records are gone in {losing} of {runs} {unit}s, first with seed {seed}. \
                 `--property {property}` counts them."
        );
    } else if let Some(sentence) = row.not_counted() {
        writeln!(out, "{}: none found; {sentence}.", row.set.label);
    }
    for gap in &row.gaps.all {
        writeln!(out, "{}: {gap}.", row.set.label);
    }
    if let Some(why) = row.hollow() {
        writeln!(out, "Inconclusive: {why}.");
    } else if row.exit == Exit::Inconclusive && !row.checks_nothing {
        writeln!(
            out,
            "Inconclusive: {} should violate a property, but no run did.",
            subject(row)
        );
    }
}

/// Prints how many runs there were, and how many of them have a violation.
fn summary_of_runs(out: &mut Output, rows: &[Row]) {
    if rows.iter().all(|row| row.lost.is_none() && row.exit == Exit::Expected) {
        let runs: u64 = rows.iter().map(|row| row.tried.runs).sum();
        let runs = counted(runs, rows.first().map_or("run", Row::unit));
        writeln!(
            out,
            "No violation found in {runs}. This is not a proof: other runs exist."
        );
    }
    for searched in rows.iter().filter_map(|row| row.searched.as_ref()) {
        out.line(searched);
    }
    for row in rows.iter().filter(|row| row.tried.failing > 1) {
        let (failing, runs) = (grouped(row.tried.failing), grouped(row.tried.runs));
        writeln!(out, "{}: {failing} of {runs} seeds have a violation.", row.set.label);
    }
}

/// Returns `the scenario` for a scenario of the user, or else the name of the rules.
fn subject(row: &Row) -> &str {
    if row.set.why == CLAIMED {
        "the scenario"
    } else {
        &row.set.label
    }
}

/// Explains the table of the default scenario, which is the first output that a new user sees.
fn print_legend(out: &mut Output, rows: &[Row]) {
    if rows.len() > 1 {
        out.line("Each row is one release or setting of Kafka under random faults. \"none found\" is not a proof.");
    }
    let mut found = rows.iter().filter_map(|row| row.lost.as_ref());
    if let Some(lost) = found.find(|lost| lost.shrunk && lost.steps < lost.steps_before) {
        let (before, after) = (grouped(lost.steps_before), lost.steps);
        writeln!(
            out,
            "\"{before} -> {after}\" means that the run had {before} events, and that {after} suffice for the same result."
        );
    }
}

fn print_coverage(out: &mut Output, rows: &[Row]) {
    let has = |fault: &Fault, fired: bool| {
        let listed = |row: &Row| {
            row.tried
                .thoroughness
                .faults
                .iter()
                .any(|(kind, did)| kind == fault && (*did || !fired))
        };
        rows.iter().any(listed)
    };
    let fired = Fault::ALL.iter().filter(|fault| has(fault, true)).count();
    let budget = Fault::ALL.iter().filter(|fault| has(fault, false)).count();
    let reads = rows.iter().fold(0, |bits, row| bits | row.tried.thoroughness.reads);
    let switches = rows.first().map_or(0, |row| row.tried.thoroughness.switches.0);
    let reached = rows.iter().fold(0, |bits, row| bits | row.tried.thoroughness.reached.0);
    let longest = rows.iter().max_by_key(|row| row.tried.runs);
    let new = longest.map_or(0, |row| row.tried.thoroughness.new_states);
    let (reads, witnesses) = (reads.count_ones(), witness::Reached(reached).names().count());
    let covered = format!(
        "{reads} of {switches} switches read, {witnesses} of {} witnesses",
        witness::ALL.len()
    );
    // Plays count neither their kinds of faults nor their states.
    out.line(match rows.iter().any(|row| row.set.has_script()) {
        true => format!("How thorough: {covered}."),
        false if rows.iter().any(|row| row.is_explored) => {
            format!("How thorough: {fired} of {budget} fault kinds fired, {covered}.")
        }
        false => format!(
            "How thorough: {fired} of {budget} fault kinds fired, {covered}, {} new states per 1,000 runs at the end.",
            grouped(new)
        ),
    });
    let never: Vec<&str> = witness::ALL
        .iter()
        .enumerate()
        .filter(|(at, _)| reached & (1 << at) == 0)
        .map(|(_, (name, _))| *name)
        .collect();
    out.note(format_args!(
        "witnesses never reached: {}",
        if never.is_empty() { "-".into() } else { never.join(", ") }
    ));
}

/// Suggests the next commands. Each of them exists and exits with 0.
fn next(out: &mut Output, args: &Explore, rows: &[Row]) {
    let first = rows.iter().find_map(|row| Some((row, row.lost.as_ref()?)));
    let mut commands = match first {
        Some((row, lost)) => about_violation(args, row, lost),
        None => suggest_exhaustive_search(args, rows).into_iter().collect(),
    };
    for NotablePlays { lost, repeated, .. } in rows.iter().map(|row| &row.notable) {
        if let Some((play, _, trace)) = lost {
            commands.extend(
                trace
                    .iter()
                    .map(|trace| ("why lost", format!("sim explain {}", quoted(trace)))),
            );
            commands.extend(run_command(play).map(|command| ("see a loss", command)));
        }
        if let Some((play, (group, _), trace)) = repeated {
            let only = quoted(&format!("client:{group}")).to_string();
            commands.extend(
                trace
                    .iter()
                    .map(|trace| ("requests", format!("sim replay {} --only {only}", quoted(trace)))),
            );
            commands.extend(run_command(play).map(|command| ("repeated", command)));
        }
    }
    if first.is_some() || !commands.is_empty() {
        out.line("");
    }
    for (label, command) in commands {
        writeln!(out, "  {label:<11} {command}");
    }
}

fn about_violation(args: &Explore, row: &Row, lost: &FoundViolation) -> Vec<(&'static str, String)> {
    let Ok(trace) = lost.trace.as_deref().map(quoted) else {
        return Vec::new();
    };
    let played = lost.play.as_ref().and_then(|play| run_command(&play.scenario));
    let mut commands = vec![
        ("see it", played.unwrap_or_else(|| format!("sim replay {trace} --diff"))),
        ("why", format!("sim explain {trace}")),
    ];
    if !lost.shrunk || lost.play.is_some() {
        commands.push(("smaller", format!("sim shrink {trace}")));
    }
    if args.scenario.is_none() && row.exit == Exit::Expected && args.faults.is_empty() {
        commands.push((
            "exhaustive",
            format!("sim check two-kills --preset {}", models::rules::NEWEST),
        ));
    }
    commands
}

fn run_command(play: &SavedPlay) -> Option<String> {
    let file = quoted(play.file.as_ref()?);
    Some(match play.seed {
        0 => format!("sim run {file}"),
        seed => format!("sim run {file} --seed {seed}"),
    })
}

/// Suggests an exhaustive search if no run showed a bug of the catalogue.
fn suggest_exhaustive_search(args: &Explore, rows: &[Row]) -> Option<(&'static str, String)> {
    let name = args.scenario.as_ref()?;
    let is_complete = |row: &Row| row.searched.as_ref().is_some_and(|searched| searched.is_complete);
    let is_missed = rows
        .iter()
        .any(|row| row.exit == Exit::Inconclusive && !row.checks_nothing && !is_complete(row));
    let is_open = is_missed && embedded_bug(name).is_some();
    is_open.then(|| ("exhaustive", format!("sim check {} --small", quoted(name))))
}

/// # JSON: sim.explore/1
///
/// Each of `results` has these keys.
///
/// - `rule_set`: The release.
/// - `verdict`: `violated`, `none-found`, `inconclusive` or `not-applicable`. The last has exit code 3, and means that no property
///   applies.
/// - `hollow`: The reason for `inconclusive`.
/// - `gaps`: See `docs/json.md#gaps`.
/// - `expected`: Whether the scenario expects this verdict.
/// - `property`, `seed`, `trace`: The violated property, the seed of its run, and the path of its trace.
/// - `steps`, `steps_before`: The length of the trace after and before shrinking.
/// - `file`, `play_seed`: The saved script, and the seed with which `sim run` repeats its violation.
/// - `known`, `violations`: The known bug that explains the violation, and all `docs/json.md#violations`.
/// - `not_applicable`: The properties that do not apply to the scenario.
/// - `not_counted`, `losing_runs`, `losing_seed`: Records can be or were lost without violating a checked property.
/// - `losses`: The lost records of the run that has lost the most, as in `sim.run/1`.
/// - `harmed`: In the same form, those that silent damage or a bug of the disks has cost in the trace of the violation.
/// - `unclean_elections`: The partitions of a script whose losses Kafka allows.
/// - `search`: The exhaustive check that follows if the runs miss a catalogued bug, with `distinct_states` and `complete`. Its
///   violation has no `seed`.
/// - `explorations`: The number of runs, if the strategy is the explorer.
/// - `token`: Always null. It remains for scripts of the first release.
fn row_json(row: &Row) -> Value {
    let lost = row.lost.as_ref();
    let (play, most_lost) = (lost.and_then(|lost| lost.play.as_ref()), row.notable.lost.as_ref());
    let search =
        |searched: &SmallWorldSearch| json!({ "distinct_states": searched.states, "complete": searched.is_complete });
    let json = json!({
        "rule_set": row.set.label,
        "verdict": match lost {
            Some(_) => "violated",
            None if row.checks_nothing => "not-applicable",
            None if row.hollow().is_some() => "inconclusive",
            None => "none-found",
        },
        "expected": row.exit == Exit::Expected,
        "seed": lost.and_then(|lost| lost.seed),
        "property": lost.map(|lost| lost.property),
        "steps": lost.map(|lost| lost.steps),
        "steps_before": lost.map(|lost| lost.steps_before),
        "trace": lost.and_then(|lost| lost.trace.as_deref().ok()),
        "token": null,
        "file": play.and_then(|play| play.scenario.file.as_deref()),
        "play_seed": play.map(|play| play.scenario.seed),
        "losing_runs": row.tried.losing.map(|(runs, _)| runs),
        "losing_seed": most_lost.map(|(play, ..)| play.seed).or(row.tried.losing.map(|(_, seed)| seed)),
        "losses": most_lost.map(|(_, losses, _)| losses),
        "harmed": lost.map(|lost| &lost.harmed).filter(|losses| !losses.is_empty()),
        "unclean_elections": play.map(|play| &play.unclean_elections),
        "not_applicable": row.not_applicable,
        "not_counted": row.not_counted(),
        "search": row.searched.as_ref().map(search),
        "known": lost.and_then(|lost| lost.known),
        "violations": groups::json(&row.groups),
        "hollow": row.hollow(),
        "gaps": each(&row.gaps.all, gap_json),
        "explorations": row.is_explored.then_some(row.tried.runs),
    });
    sparse(&OPTIONAL, json)
}

/// The keys that the JSON of a row has only with a value.
const OPTIONAL: [&str; 15] = [
    "harmed",
    "gaps",
    "known",
    "violations",
    "hollow",
    "explorations",
    "file",
    "play_seed",
    "losing_runs",
    "losing_seed",
    "losses",
    "unclean_elections",
    "not_applicable",
    "not_counted",
    "search",
];
