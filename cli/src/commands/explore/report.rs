//! Prints the answer of `sim explore` as text or JSON.

use std::time::Duration;

use checker::properties::applies::summary;
use checker::witness;
use models::terms::faults::Fault;
use scenarios::ask::{Coverage, FirstViolation, SmallWorldSearch, Strategy, ViolatingRun};
use scenarios::bugs::embedded_bug;
use scenarios::diagnosis::answer::text::{Comparison, Line};
use scenarios::diagnosis::answer::{Exit, Extent, Outcome, Verdict};
use serde_json::{Value, json};
use sim_cluster::losses::Loss;
use sim_core::words::{counted, grouped};
use sim_text::input::quote::quoted;

use super::row::{Row, SavedPlay};
use crate::answers::harmed;
use crate::answers::known::SavedViolation;
use crate::answers::outcomes::{self, Again};
use crate::answers::pairs::joined_or;
use crate::answers::search_report::{assumption_json, gap_json};
use crate::args::Explore;
use crate::process::output::{Output, Verbosity};
use crate::report::{Report, each, sparse};
use crate::settings::{Settings, Timing};

/// The results for all sets of rules.
pub struct ExploreReport<'r> {
    pub args: &'r Explore,
    pub settings: &'r Settings,
    pub rows: &'r [Row],
    pub is_demonstration: bool,
    pub elapsed: Duration,
}

impl ExploreReport<'_> {
    /// Returns the milliseconds of the runs, if the call asks for them.
    fn milliseconds(&self) -> Option<u64> {
        (self.settings.timing == Timing::Shown).then_some(self.elapsed.as_millis() as u64)
    }

    fn answer_lines(&self, is_short: bool) -> Vec<Line> {
        let mut lines = match self.rows {
            [] => return Vec::new(),
            [row] if is_short => row.answer.lines(remarks(self, row)),
            [row] => {
                let mut lines = [row.answer.lines(remarks(self, row)), row.answer.detail_lines()].concat();
                if !asks_for_new_bugs(self.args, row) {
                    lines.extend(row.answer.new_bugs_line());
                }
                lines
            }
            _ => self.comparison(),
        };
        // With a time limit, the command as it was typed does not repeat the search.
        if !is_short || self.args.budget.is_some() {
            lines.push(again(self.settings, self.args, self.rows).line());
        }
        lines
    }

    /// Returns the table for several rows, with the reason for the exit code.
    fn comparison(&self) -> Vec<Line> {
        let rows = self.rows;
        let table = Comparison {
            heading: "release",
            rows: rows.iter().map(|row| (row.set.title.as_str(), &row.answer)).collect(),
            losing_seeds: rows.iter().map(|row| row.losing_seeds).collect(),
            has_story: self.is_demonstration,
        };
        let mut lines = table.lines();
        let stand_ins = rows.iter().filter_map(|row| row.set.later_rules.as_ref());
        lines.splice(1..1, stand_ins.map(|rules| Line::Prose("", rules.to_string())));
        if self.is_demonstration {
            let text = "0, because this is a demonstration. With a question, such as --faults, a loss gives 1";
            lines.push(Line::Prose("exit code", text.to_owned()));
        } else {
            let exit = Exit::worst(rows.iter().map(|row| row.exit));
            let mut deciding = rows.iter().filter(|row| row.exit == exit);
            let reason = |row: &Row| Some(format!("{}, in {}", row.answer.exit_reason()?, row.set.title));
            lines.extend(deciding.find_map(reason).map(|text| Line::Prose("exit code", text)));
        }
        lines.extend(
            rows.iter()
                .find(|row| row.explored.first.is_none())
                .and_then(|row| strategy_note(self, row)),
        );
        lines
    }

    fn events(&self) -> u64 {
        self.rows.iter().map(|row| row.explored.tried.events).sum()
    }
}

impl Report for ExploreReport<'_> {
    const SCHEMA: &'static str = "sim.explore/2";

    fn verdict(&self) -> Option<Verdict> {
        match self.answer_lines(false).first()? {
            Line::Verdict(verdict, _) => Some(*verdict),
            Line::Prose(..) | Line::Whole(..) | Line::Bare(_) => None,
        }
    }

    fn text(&self, out: &mut Output) {
        let rows = self.rows;
        outcomes::print(out, &self.answer_lines(out.is_short()));
        if out.verbosity >= Verbosity::Verbose {
            out.line("");
            rows.iter().for_each(|row| print_violations(out, row));
            print_coverage(out, rows);
        }
        if let Some(milliseconds) = self.milliseconds() {
            let speed = grouped(self.events() * 1000 / milliseconds.max(1));
            writeln!(
                out,
                "Time (differs from run to run): {milliseconds} ms, {speed} events/s."
            );
        }
    }

    /// # JSON: sim.explore/2
    ///
    /// The answer of `sim explore`.
    ///
    /// - `scenario`, `results`: The name of the scenario, and a result for each release.
    /// - `runs`, `events`: The seeds of all results, and their events. Each result has those of the other stages.
    /// - `timing`: With `--timing`, the `milliseconds` of the search.
    /// - `stopped`: `interrupted`, after Ctrl-C or SIGTERM.
    fn json(&self) -> Value {
        let json = json!({
            "scenario": self.rows.first().map_or("", |row| &row.set.question.scenario.name),
            "results": each(self.rows, row_json),
            "runs": self.rows.iter().map(|row| row.explored.tried.runs).sum::<u64>(),
            "events": self.events(),
            "timing": self.milliseconds().map(|milliseconds| json!({ "milliseconds": milliseconds })),
            "stopped": self.rows.iter().any(|row| row.answer.is_interrupted).then_some("interrupted"),
        });
        sparse(&["timing", "stopped"], json)
    }
}

/// Returns the lines that only `explore` has.
fn remarks(report: &ExploreReport<'_>, row: &Row) -> Vec<Line> {
    let (args, question, explored) = (report.args, &row.set.question, &row.explored);
    let mut lines = Vec::new();
    let play = row.files.first_play.as_ref().or(row.files.lost.as_ref());
    lines.extend(play.and_then(run_command).map(|command| Line::Whole("run it", command)));
    if let Some(((play, trace), (_, (group, count)))) =
        row.files.repeated.as_ref().zip(explored.notable.repeated.as_ref())
    {
        lines.push(Line::Prose(
            "repeated",
            format!("group {group} has read up to {} again", counted(*count, "record")),
        ));
        let only = quoted(&format!("client:{group}")).to_string();
        let requests = trace
            .iter()
            .map(|trace| format!("sim replay {} --only {only}", quoted(trace)));
        let commands = run_command(play).into_iter().chain(requests);
        lines.extend(commands.map(|command| Line::Whole("", command)));
    }
    if explored.notable.restless > 0 {
        let runs = counted(explored.notable.restless, "run");
        lines.push(Line::Prose(
            "unsettled",
            format!("the cluster did not settle in {runs}"),
        ));
    }
    if args.keep_going && explored.tried.failing > 0 {
        let failing = grouped(explored.tried.failing);
        let text = format!("{failing} of {} seeds have a violation", grouped(explored.tried.runs));
        lines.push(Line::Prose("seeds", text));
    }
    if let Some(searched) = &explored.small_world {
        lines.push(Line::Prose("note", searched.to_string()));
    }
    if explored.first.is_none() && !row.answer.outcomes.iter().any(Outcome::is_loss) {
        lines.extend(strategy_note(report, row));
    }
    if !question.scenario.properties.is_empty() && !row.explored.not_applicable.is_empty() && !checks_nothing(row) {
        lines.push(Line::Prose("unchecked", summary(&row.explored.not_applicable)));
    }
    if asks_for_new_bugs(args, row) {
        lines.extend(row.answer.new_bugs_line());
    }
    lines.extend(suggest_exhaustive_search(args, row));
    lines
}

/// Whoever chooses a sampler or accepts some causes also wants to know what the search has found beside the known losses.
fn asks_for_new_bugs(args: &Explore, row: &Row) -> bool {
    args.sampler.is_some() || row.set.question.expected.depends_on_cause()
}

/// Says that the default stages have not run: the user has chosen a sampler, or another part runs them.
fn strategy_note(report: &ExploreReport<'_>, row: &Row) -> Option<Line> {
    let text = match report.args.shard {
        _ if row.set.has_script() => return None,
        _ if !row.set.question.has_stages() => "with --sampler, the search for narrow races is left out",
        Some((1.., _)) => "this part has only single runs, and part 0 also has the default stages",
        Some(_) | None => return None,
    };
    Some(Line::Prose("note", text.to_owned()))
}

fn again(settings: &Settings, args: &Explore, rows: &[Row]) -> Again {
    let again = Again::new("explore", args.scenario.as_deref(), settings)
        .list("faults", &args.faults)
        .each("property", &args.property);
    let again = again.choice("expect", args.expect).choice("fail-on", args.fail_on);
    let again = again
        .switch("keep-going", args.keep_going)
        .switch("no-shrink", args.no_shrink);
    // A time limit gives each machine another number of seeds, so the command names the seed that has ended the search.
    if let ([row], Some(_)) = (rows, args.budget)
        && let Some((seed, _)) = &row.explored.tried.first
    {
        let sampler = if is_explored(row) {
            sim_explorer::NAME
        } else {
            settings.sampler()
        };
        return again.each("sampler", [sampler]).each("seed", [seed]).each("runs", [1]);
    }
    let single_runs = rows
        .first()
        .filter(|row| !is_explored(row) && !row.set.has_script() && args.budget.is_none());
    let again = match single_runs {
        Some(row) => again.each("runs", [row.set.question.seeds]),
        None if args.budget.is_some() => again.budget(args.budget),
        None => again.setting("runs", settings),
    };
    let shard = args.shard.map(|(part, of)| format!("{part}/{of}"));
    again
        .setting("sampler", settings)
        .each("shard", shard)
        .each("seed", [args.seed])
}

/// Prints the violated properties with their seeds and events.
fn print_violations(out: &mut Output, row: &Row) {
    let label = &row.set.label;
    let tried = &row.explored.tried;
    let runs = counted(tried.runs, row.set.question.sampling.strategy.unit());
    writeln!(out, "{label}: {} in {runs}.", counted(tried.events, "event"));
    if let Some(lost) = &row.explored.first {
        let seed = lost.seed.map(|seed| format!(" with seed {seed}")).unwrap_or_default();
        let shrunk = if lost.minimal.is_some() {
            format!(", shrunk to {}", lost.steps)
        } else {
            String::new()
        };
        writeln!(
            out,
            "{label}: {} is violated{seed}, in {}{shrunk}: {}",
            lost.property,
            counted(lost.steps_before, "event"),
            lost.reason
        );
        harmed::print(out, &harmed_in(lost));
    }
    for (position, saved) in row.files.groups.iter().enumerate() {
        let seeds = grouped(row.explored.groups[position].places.len());
        let all = counted(tried.runs, "seed");
        let extent = if row.explored.groups[position].places.is_empty() {
            String::new()
        } else {
            format!(" in {seeds} of {all}, first with seed {}", row.first_seed_of(position))
        };
        saved.print(out, saved.label(), &extent);
    }
    outcomes::print_stages(out, label, &row.answer);
    if let Some((losing, seed)) = tried.losing {
        writeln!(
            out,
            "{label}: acknowledged records are gone in {} of {runs}, first with seed {seed}.",
            grouped(losing)
        );
    }
    if !row.explored.not_applicable.is_empty() {
        writeln!(out, "{label}: {}.", summary(&row.explored.not_applicable));
    }
}

fn print_coverage(out: &mut Output, rows: &[Row]) {
    let all = || rows.iter().map(|row| &row.explored.tried.thoroughness);
    let faults: Vec<(Fault, bool)> = all().flat_map(|one| &one.faults).copied().collect();
    let has_fired = |fault: &&Fault| faults.contains(&(**fault, true));
    let is_allowed = |fault: &&Fault| faults.iter().any(|(kind, _)| kind == *fault);
    let fired = Fault::ALL.iter().filter(has_fired).count();
    let budget = Fault::ALL.iter().filter(is_allowed).count();
    let reads = all().fold(0, |bits, one| bits | one.reads);
    let switches = all().next().map_or(0, |one| one.switches.0);
    let reached = all().fold(0, |bits, one| bits | one.reached.0);
    let longest = rows.iter().max_by_key(|row| row.explored.tried.runs);
    let new = longest.map_or(0, |row| row.explored.tried.thoroughness.new_states);
    let (reads, witnesses) = (reads.count_ones(), witness::Reached(reached).names().count());
    let covered = format!(
        "{reads} of {switches} switches read, {witnesses} of {} witnesses",
        witness::ALL.len()
    );
    // Plays count neither their kinds of faults nor their states.
    out.line(match rows.iter().any(|row| row.set.has_script()) {
        true => format!("How thorough: {covered}."),
        false if rows.iter().any(is_explored) => {
            format!("How thorough: {fired} of {budget} fault kinds fired, {covered}.")
        }
        false => format!(
            "How thorough: {fired} of {budget} fault kinds fired, {covered}, {} new states per 1,000 runs at the end.",
            grouped(new)
        ),
    });
    let never = joined_or(witness::Reached(!reached).names(), ", ", "-");
    out.note(format_args!("witnesses never reached: {never}"));
}

fn checks_nothing(row: &Row) -> bool {
    matches!(row.explored.coverage, Coverage::NoPropertyApplies)
}

/// Whether each seed was an exploration, and not a single run.
fn is_explored(row: &Row) -> bool {
    row.set.question.sampling.strategy != Strategy::SingleRuns
}

/// Returns the acknowledged records that harm to files has cost in a violation.
fn harmed_in(violation: &FirstViolation) -> Vec<Loss> {
    match &violation.run {
        ViolatingRun::WithoutClock(run) => harmed::of_case(&run.0),
        ViolatingRun::Play(play) => play
            .played
            .losses
            .iter()
            .filter(|loss| !loss.harms.is_empty())
            .cloned()
            .collect(),
    }
}

pub(super) fn run_command(play: &SavedPlay) -> Option<String> {
    let file = quoted(play.file.as_ref()?);
    Some(match play.seed {
        0 => format!("sim run {file}"),
        seed => format!("sim run {file} --seed {seed}"),
    })
}

/// Suggests an exhaustive search if no run showed a bug of the catalogue.
fn suggest_exhaustive_search(args: &Explore, row: &Row) -> Option<Line> {
    let name = args.scenario.as_ref()?;
    let is_complete = matches!(&row.explored.small_world, Some(searched) if searched.is_complete);
    let is_open =
        row.exit == Exit::Inconclusive && !checks_nothing(row) && !is_complete && embedded_bug(name).is_some();
    is_open.then(|| Line::Whole("try", format!("sim check {} --small", quoted(name))))
}

/// # JSON: sim.explore/2
///
/// Each of `results` has these keys.
///
/// - `rule_set`, `answer`: The release, and the word of its verdict.
/// - `outcomes`, `helps`: See `docs/json.md#outcomes`.
/// - `all_states`: Their number, if a search of all states has replaced the runs.
/// - `bounded`: No run with one record loses it with up to `faults_without_delay` faults, or with up to `faults_with_one_delay` and a
///   delay (see `docs/search.md#stages`).
/// - `later_rules`: With a list of releases, see `docs/json.md#limits-of-a-result`.
/// - `hollow`: The reason for `INCONCLUSIVE`.
/// - `gaps`: See `docs/json.md#gaps`.
/// - `assumes`: What an answer without a loss takes for granted, each with its `text` and its `name`: `no-lag`, `no-controller-failure`
///   or `no-zookeeper-loss`.
/// - `stages`: The stages of the search, each with its `name` and its `events`. For `proof`, that is the work of the symbolic search.
/// - `expected`: Whether this result alone would give exit code 0.
/// - `property`, `seed`, `trace`: The violated property, the seed of its run, and the path of its trace.
/// - `steps`, `steps_before`: The length of the trace after and before shrinking.
/// - `file`, `play_seed`: The saved script, and the seed with which `sim run` repeats its violation.
/// - `known`, `violations`: The known bug that explains the violation, and all `docs/json.md#violations`.
/// - `not_applicable`: The properties that do not apply to the scenario.
/// - `losing_runs`, `losing_seed`: Records were lost without violating a checked property.
/// - `seeds_with_loss`: With a list of releases and `--keep-going`, the number of `seeds`, and of the `losing` ones among them.
/// - `losses`: The lost records of the run that has lost the most, as in `sim.run/1`.
/// - `harmed`: In the same form, those that silent damage or a bug of the disks has cost in the trace of the violation.
/// - `unclean_elections`: The partitions of a script whose losses Kafka allows.
/// - `search`: The exhaustive check that follows if the runs miss a catalogued bug, with `distinct_states` and `complete`. Its
///   violation has no `seed`.
/// - `explorations`: The number of runs, if the strategy is the explorer.
fn row_json(row: &Row) -> Value {
    let bound = row.answer.bound;
    let lost = row.explored.first.as_ref();
    let play = row.files.first_play.as_ref();
    let most_lost = row.explored.notable.lost.as_ref().map(|(play, _)| &play.played);
    let group = |(position, saved): (usize, &SavedViolation)| {
        let seeds = row.explored.groups[position].places.len();
        saved.json([
            ("seeds", seeds.into()),
            ("first_seed", row.first_seed_of(position).into()),
        ])
    };
    let search =
        |searched: &SmallWorldSearch| json!({ "distinct_states": searched.states, "complete": searched.is_complete });
    let json = json!({
        "rule_set": row.set.label,
        "answer": row.answer.verdict().word(),
        "expected": row.exit == Exit::Expected,
        "seed": lost.and_then(|lost| lost.seed),
        "property": lost.map(|lost| lost.property),
        "steps": lost.map(|lost| lost.steps),
        "steps_before": lost.map(|lost| lost.steps_before),
        "trace": row.files.first,
        "file": play.and_then(|play| play.file.as_deref()),
        "play_seed": play.map(|play| play.seed),
        "losing_runs": row.explored.tried.losing.map(|(runs, _)| runs),
        "losing_seed": most_lost.map(|played| played.seed).or(row.explored.tried.losing.map(|(_, seed)| seed)),
        "seeds_with_loss": row.losing_seeds,
        "losses": most_lost.map(|played| &played.losses),
        "harmed": lost.map(harmed_in).filter(|losses| !losses.is_empty()),
        "unclean_elections": lost.and_then(|lost| match &lost.run {
            ViolatingRun::Play(play) => Some(play.played.unclean_elections()),
            ViolatingRun::WithoutClock(_) => None,
        }),
        "not_applicable": row.explored.not_applicable,
        "search": row.explored.small_world.as_ref().map(search),
        "known": lost.and_then(|lost| lost.known),
        "violations": each(row.files.groups.iter().enumerate(), group),
        "later_rules": row.set.later_rules,
        "hollow": match &row.answer.extent {
            Extent::Inconclusive(_, why) => Some(why),
            Extent::AllStates(_) | Extent::Sample(_) | Extent::FirstViolation => None,
        },
        "bounded": (bound.faults_without_delay > 0).then(|| {
            json!({ "faults_without_delay": bound.faults_without_delay, "faults_with_one_delay": bound.faults_with_delay })
        }),
        "gaps": each(&row.answer.gaps, gap_json),
        "assumes": each(&row.answer.assumptions, assumption_json),
        "stages": each(&row.answer.stages, |(stage, events)| json!({ "name": stage.name(), "events": events })),
        "explorations": is_explored(row).then_some(row.explored.tried.runs),
        "all_states": match &row.explored.coverage {
            Coverage::Proved(proof) => Some(u64::try_from(proof.states).unwrap_or(u64::MAX)),
            Coverage::NoPropertyApplies | Coverage::Seeds => None,
        },
        "outcomes": outcomes::json(&row.answer.outcomes),
        "helps": outcomes::remedy_json(&row.answer),
    });
    sparse(&OPTIONAL, json)
}

/// The keys that the JSON of a row has only with a value.
const OPTIONAL: [&str; 21] = [
    "seeds_with_loss",
    "later_rules",
    "assumes",
    "stages",
    "bounded",
    "all_states",
    "helps",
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
    "search",
];
