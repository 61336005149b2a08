//! `sim compare`: runs one experiment under several sets of rules, and shows where they diverge and how each one ends.

mod of_steps;
mod searched;

use std::collections::BTreeSet;

use models::config::TimeModel;
use scenarios::diagnosis::answer::{Answer, Exit, Outcome, Verdict, timed};
use serde_json::{Value, json};
use sim_cluster::compare::{
    Counted, Difference, Plane, Row, Side, Unserved, acts_apart, follow_and_settle, side_of, steps_apart, under_preset,
};
use sim_cluster::losses::{Loss, LostRecord, State, names};
use sim_cluster::play::{Options, Until, play};
use sim_core::Span;
use sim_core::words::counted;
use sim_formats::preset::{for_control, of_release};
use sim_formats::scenario::schema::Scenario;
use sim_formats::scenario::validate::needed_plane;
use sim_formats::trace::TraceFile;
use sim_steps::Steps;
use sim_text::input::diagnostic::Kind;
use sim_text::input::numbers::seconds;

use super::Call;
use crate::args::{Compare, ControlPlane};
use crate::exit::{CallError, CommandResult};
use crate::named_runs::embedded;
use crate::process::crash;
use crate::process::output::{Output, labelled_rows};
use crate::report::{Report, each, sparse};
use crate::{input, loaded, named_runs, overrides, steps, traces};

/// The steps to run under each set of rules.
enum Experiment {
    /// The decisions of a trace.
    Trace(Box<TraceFile>),
    Script(Box<Scenario>),
}

impl Experiment {
    /// Runs it under the rules of a scenario.
    fn side(&self, name: &str, scenario: &Scenario, seed: u64) -> Result<(Side, Vec<Outcome>), CallError> {
        match self {
            Experiment::Trace(trace) => {
                let side = follow_and_settle(name, scenario, trace.pace(), &trace.decisions())?;
                let outcomes = timed::of_side(&side, scenario, trace);
                Ok((side, outcomes))
            }
            Experiment::Script(_) => {
                let options = Options {
                    seed,
                    until: Until::Quiet,
                };
                let played = play(scenario, &options, None)?;
                Ok((side_of(name, &played), timed::outcomes(&played)))
            }
        }
    }

    /// Says how little it means that the sides agree.
    fn limit(&self) -> &'static str {
        match self {
            Experiment::Trace(_) => "",
            Experiment::Script(scenario) if scenario.script.is_empty() && scenario.meanwhile.is_empty() => {
                " in this one run, in which no fault was injected. `sim explore` searches with faults"
            }
            Experiment::Script(_) => " in this one run, in which no fault was injected beyond the events of the script",
        }
    }

    fn scenario(&self) -> &Scenario {
        match self {
            Experiment::Trace(trace) => &trace.scenario,
            Experiment::Script(scenario) => scenario,
        }
    }
}

pub fn run(call: &mut Call<'_>, args: &Compare, search: searched::SearchSide) -> CommandResult {
    if let (Some(preset), Some(_)) = (call.settings.preset_flag(), args.presets.first()) {
        let all = args.presets.join(",");
        let message = format!("--release {preset} has no effect here: --releases names the releases");
        let help = format!(
            "`sim compare {} --releases {all},{preset}` compares all of them",
            args.input
        );
        call.ignores(message, help);
    }
    if let Some(steps) = steps::read(&args.input)? {
        refuse_faults(args)?;
        return of_steps(call, args, &steps);
    }
    if let Some(steps) = steps::story(&args.input)?
        && args.control.is_empty()
        && args.faults.is_empty()
    {
        // A trace belongs to one control plane, but steps can run on both.
        let has_trace = names_rules(args) && stored_trace(args).is_some();
        if !has_trace && args.seed.is_none() {
            return of_steps(call, args, &steps);
        }
    }
    if !names_rules(args) {
        let refusal = CallError::usage("a comparison needs one of --releases, --vary and --control");
        return Err(refusal.help("only a steps file is played under each release without them"));
    }
    // The scenario of a bug has no script, so only its trace can be compared.
    let is_bug =
        embedded(&args.input).is_some() && args.control.is_empty() && args.seed.is_none() && args.faults.is_empty();
    let is_bug = is_bug && input::built_in(&args.input).is_none_or(|builtin| builtin.scenario().script.is_empty());
    let experiment = if is_bug || loaded::is_trace(&args.input) {
        Experiment::Trace(Box::new(trace(call, args)?))
    } else {
        let change = |scenario: &mut Scenario| overrides::faults(scenario, &args.faults);
        let scenario = input::scenario(&args.input, &call.settings, change, call.out)?;
        Experiment::Script(Box::new(scenario))
    };
    if let (Experiment::Trace(_), false) = (&experiment, args.control.is_empty()) {
        return Err(CallError::usage("a trace belongs to one control plane")
            .help("compare a scenario instead: its script runs under each control plane"));
    }
    compare(call, args, &experiment, search)
}

fn refuse_faults(args: &Compare) -> Result<(), CallError> {
    if args.faults.is_empty() {
        return Ok(());
    }
    let help = "the command `explore` adds faults to a script or to steps, also under several releases";
    Err(CallError::usage("--faults needs at least one fault, and a scenario without a script").help(help))
}

fn compare(
    call: &mut Call<'_>,
    args: &Compare,
    experiment: &Experiment,
    search: searched::SearchSide,
) -> CommandResult {
    let mut sides = Vec::new();
    let mut outcomes = Vec::new();
    let variants = variants(call, args, experiment, matches!(experiment, Experiment::Script(_)))?;
    let answers = match experiment {
        Experiment::Script(_) => searched::answers(call, args, &variants, search)?,
        Experiment::Trace(_) => Vec::new(),
    };
    if answers.is_empty() {
        refuse_faults(args)?;
    }
    let exit = Exit::Expected.unless_interrupted(answers.iter().any(|(_, answer)| answer.is_interrupted));
    let has_one_plane =
        args.control.is_empty() && variants.windows(2).all(|pair| pair[0].1.control == pair[1].1.control);
    for (name, scenario) in variants {
        crash::working_on(format!("{} with {name}", scenario.name));
        let (side, of_side) = experiment.side(&name, &scenario, args.seed.unwrap_or(0))?;
        sides.push(side);
        outcomes.push(of_side);
    }
    let differ = match experiment {
        Experiment::Trace(_) => steps_apart(&sides),
        Experiment::Script(_) if has_one_plane => acts_apart(&sides, Counted::All),
        Experiment::Script(_) => acts_apart(&sides, Counted::Served),
    };
    let sides = &sides;
    call.answer(
        &CompareReport {
            args,
            experiment,
            sides,
            outcomes,
            differ,
            answers,
        },
        exit,
    )
}

/// Outages count as equal within this time, because the latencies of messages alone move them by some milliseconds.
const OUTAGE_TOLERANCE: Span = Span::from_ms(100);

/// Returns true if some partition lacks a leader for longer on one side than on another, or gets it back on only some sides.
fn outages_differ(sides: &[Side]) -> bool {
    let accounts = || sides.iter().filter_map(|side| side.account.as_ref());
    let length_us = |outage: &Unserved| outage.to.map_or(u64::MAX, |to| to.as_us() - outage.from.as_us());
    accounts().flat_map(|account| &account.outages).any(|outage| {
        let totals = accounts().map(|account| {
            let of_partition = account
                .outages
                .iter()
                .filter(|other| other.partition == outage.partition);
            of_partition.map(length_us).fold(0, u64::saturating_add)
        });
        totals.clone().max().unwrap_or(0) - totals.min().unwrap_or(0) > OUTAGE_TOLERANCE.as_us()
    })
}

fn names_rules(args: &Compare) -> bool {
    !args.presets.is_empty() || args.vary.is_some() || !args.control.is_empty()
}

fn of_steps(call: &mut Call<'_>, args: &Compare, steps: &Steps) -> CommandResult {
    if let Some(seed) = args.seed {
        call.ignores(format!("--seed {seed} does not change a steps file"), "remove the flag");
    }
    let scenario = steps::cluster((steps, &args.input), &call.settings, |_| Ok(()), call.out)?;
    let variants = if names_rules(args) {
        variants(call, args, &Experiment::Script(Box::new(scenario)), steps.is_plain)?
    } else {
        steps::under_each_release(&scenario)
    };
    of_steps::run(call, args, steps, variants)
}

/// Returns the first trace of a bug that all releases can follow: that of its story, or else its regression trace.
fn stored_trace(args: &Compare) -> Option<TraceFile> {
    let texts = [named_runs::embedded(&args.input), named_runs::regression(&args.input)];
    let traces = texts.into_iter().flatten();
    let mut traces = traces.filter_map(|text| TraceFile::parse(&args.input, text).ok());
    traces.find(|trace| {
        let mut releases = args.presets.iter();
        releases.all(|release| refuse_other_controller(&trace.scenario, args, release).is_ok())
    })
}

/// Reads the trace. This build need not repeat all of it, because each side runs only the steps that its rules allow.
fn trace(call: &mut Call<'_>, args: &Compare) -> Result<TraceFile, CallError> {
    let trace = stored_trace(args).map_or_else(|| traces::read(call, &args.input), Ok)?;
    traces::has_no_seed(call, &trace, "compare", args.seed);
    let opened = loaded::repeat_with_notes(call, trace, &args.input)?;
    let Some(problem) = opened.problem() else {
        return Ok(opened.trace);
    };
    if !opened.trace.names_only_what_exists(&opened.built) {
        return Err(problem.into());
    }
    call.out.hint(format_args!(
        "{}: each side performs the steps that its release allows",
        problem.message
    ));
    Ok(opened.trace)
}

/// Returns the scenario under each set of rules, with the name of the set.
fn variants(
    call: &mut Call<'_>,
    args: &Compare,
    experiment: &Experiment,
    may_change_plane: bool,
) -> Result<Vec<(String, Scenario)>, CallError> {
    let scenario = experiment.scenario();
    // A trace keeps its own preset, unless the command line names one.
    let chosen =
        call.settings.preset_flag().is_some() || call.settings.overrides.iter().any(|word| word.starts_with("preset="));
    let keeps = matches!(experiment, Experiment::Trace(_)) && !chosen;
    let mut variants = Vec::new();
    for preset in &args.presets {
        crate::settings::known_preset(preset)?;
        let change = |scenario: &mut Scenario| {
            scenario.set_release(preset);
            Ok(())
        };
        let mut bare = under_preset(scenario, &scenario.preset);
        if may_change_plane {
            follow_release(&mut bare, args, preset)?;
        } else {
            refuse_other_controller(scenario, args, preset)?;
        }
        let scenario = input::apply_overrides(bare, &args.input, &call.settings, change, call.out)?;
        variants.push((preset.clone(), scenario));
    }
    if let Some(vary) = &args.vary {
        let Some((key, values)) = vary.split_once('=') else {
            return Err(CallError::usage(format!(
                "--vary expects KEY=VALUE,VALUE, got `{vary}`"
            )));
        };
        for value in values.split(',') {
            let word = format!("{key}={value}");
            let change = |changed: &mut Scenario| {
                if keeps {
                    changed.preset.clone_from(&scenario.preset);
                }
                overrides::set(changed, &word)
            };
            let scenario = input::apply_overrides(scenario.clone(), &args.input, &call.settings, change, call.out)?;
            variants.push((word, scenario));
        }
    }
    for control in &args.control {
        let (name, plane) = match control {
            ControlPlane::Zk => ("zk", Plane::ZooKeeper),
            ControlPlane::Kraft => ("kraft", Plane::Kraft),
            ControlPlane::KraftQuorum => ("kraft-quorum", Plane::KraftQuorum),
            ControlPlane::KraftCombined => ("kraft-combined", Plane::KraftCombined),
        };
        let change = |scenario: &mut Scenario| {
            plane.apply(scenario);
            Ok(())
        };
        let scenario = input::apply_overrides(scenario.clone(), &args.input, &call.settings, change, call.out)?;
        variants.push((name.to_owned(), scenario));
    }
    if variants.len() < 2 {
        return Err(
            CallError::usage("a comparison needs at least two releases or values").help("separate them with commas")
        );
    }
    Ok(variants)
}

/// Gives a scenario the controller of a release. As in `sim explore`, the tour gets the usual one.
fn follow_release(scenario: &mut Scenario, args: &Compare, release: &str) -> Result<(), CallError> {
    match of_release(release, None) {
        Ok(Some(usual)) if args.input == input::TOUR => input::follow_preset(scenario, usual),
        _ => input::follow_preset(scenario, release),
    }
}

/// Recorded steps name the messages of one kind of controller, so they cannot be repeated with the other.
fn refuse_other_controller(scenario: &Scenario, args: &Compare, release: &str) -> Result<(), CallError> {
    if needed_plane(&scenario.control, for_control(release, &scenario.control)).is_none() {
        return Ok(());
    }
    let message = format!(
        "these steps run on {}, and {release} has another kind of controller",
        scenario.preset
    );
    let help = format!(
        "`sim explore --release {}` searches each release instead",
        args.presets.join(",")
    );
    Err(CallError::in_file(&args.input, Kind::Scenario, message).help(help))
}

/// The sides of an experiment, and the places where they differ.
struct CompareReport<'c> {
    args: &'c Compare,
    experiment: &'c Experiment,
    sides: &'c [Side],
    /// Those of each side.
    outcomes: Vec<Vec<Outcome>>,
    differ: Vec<Difference<'c>>,
    /// The name and the answer of each side, if the sides were searched.
    answers: Vec<(String, Answer)>,
}

impl CompareReport<'_> {
    /// Whether the sides end with other damage, or lose other records.
    fn results_differ(&self) -> bool {
        let results = self.sides.iter().zip(&self.outcomes).map(|(side, outcomes)| {
            let harms = BTreeSet::from_iter(outcomes.iter().map(|outcome| outcome.harm));
            let lost = BTreeSet::from_iter(side.losses.iter().flat_map(|loss| &loss.records));
            (word(side, outcomes).word(), harms, lost)
        });
        BTreeSet::from_iter(results).len() > 1
    }
}

impl Report for CompareReport<'_> {
    const SCHEMA: &'static str = "sim.compare/2";

    fn names_gaps(&self) -> bool {
        !self.answers.is_empty()
    }

    fn has_gaps_in_verdict(&self) -> bool {
        true
    }

    fn text(&self, out: &mut Output) {
        let CompareReport {
            args,
            experiment,
            sides,
            outcomes,
            differ,
            answers,
        } = self;
        if !answers.is_empty() {
            return crate::answers::outcomes::print(out, &searched::lines(args, answers));
        }
        let what = match experiment {
            Experiment::Trace(trace) => {
                let steps = counted(trace.steps.len(), "step");
                format!("{steps} of a trace of {}", trace.scenario.name)
            }
            Experiment::Script(scenario) => format!("{}, seed {}", scenario.name, args.seed.unwrap_or(0)),
        };
        let rules = if args.vary.is_some() {
            "settings"
        } else if args.control.is_empty() {
            "releases"
        } else {
            "control planes"
        };
        writeln!(out, "{what}, under {} {rules}", sides.len());
        if !args.control.is_empty() {
            let presets = sides
                .iter()
                .map(|side| vec![format!("  {}", side.name), format!("release {}", side.preset)]);
            out.columns(&presets.collect::<Vec<_>>());
        }
        for difference in differ.iter().take(args.rows) {
            print_difference(out, sides, difference, args.rows);
        }
        let outages_differ = outages_differ(sides);
        if differ.is_empty() && self.results_differ() {
            out.line("\nThe steps are the same, but the results differ.");
        } else if differ.is_empty() && outages_differ {
            out.line("\nThe outages differ.");
        } else if differ.is_empty() {
            writeln!(out, "\nNo difference{}.", experiment.limit());
        } else if differ.len() > args.rows {
            let more = counted(differ.len() - args.rows, "more place");
            writeln!(out, "\n{more} that differ: --rows shows them.");
        }
        if !args.control.is_empty() {
            print_costs(out, sides);
        }
        if !args.control.is_empty() || outages_differ {
            print_outages(out, sides);
        }
        out.line("");
        let mut rows = Vec::new();
        for (side, outcomes) in sides.iter().zip(outcomes) {
            rows.extend(labelled_rows(&side.name, verdict(side, outcomes)));
        }
        out.columns(&rows);
        print_losses(out, sides);
    }

    /// # JSON: sim.compare/2
    ///
    /// The answer of `sim compare`.
    ///
    /// - `input`, `kind`: The file, and whether it is a `trace`, a `trace with a clock` or a `script`.
    /// - `rules`, `presets`: The name and the release of each side. With `--releases`, the scenario's switches have no effect.
    /// - `differences`, `first_difference`: Each `step` at which the sides differ, and the first of them. `cells` has a text for each
    ///   side, or null after its end. For a script, the times and the order of events are not compared.
    /// - `outages_differ`: Whether the time for which a partition has no leader differs by more than 100 ms between sides of a script.
    /// - `verdicts`, `results_differ`: The result of each side, and whether the sides end with other damage.
    fn json(&self) -> Value {
        let line = |row: &&Row| match row.time {
            Some(time) => format!("{}  {}", seconds(time), row.text),
            None => row.text.clone(),
        };
        let cell =
            |rows: &Vec<&Row>| json!((!rows.is_empty()).then(|| rows.iter().map(line).collect::<Vec<_>>().join("\n")));
        let difference = |place: &Difference<'_>| json!({ "step": place.step(), "cells": each(&place.cells, cell) });
        let outages_differ = outages_differ(self.sides);
        let has_account = outages_differ || !self.args.control.is_empty();
        let mut json = json!({
            "input": self.args.input,
            "kind": match self.experiment {
                Experiment::Trace(trace) if trace.pace() == TimeModel::Free => "trace",
                Experiment::Trace(_) => "trace with a clock",
                Experiment::Script(_) => "script",
            },
            "rules": each(self.sides, |side| json!(side.name)),
            "presets": each(self.sides, |side| json!(side.preset)),
            "first_difference": self.differ.first().map(Difference::step),
            "differences": each(&self.differ, difference),
            "outages_differ": outages_differ,
            "results_differ": self.results_differ() || self.answers.windows(2).any(|pair| pair[0].1.verdict() != pair[1].1.verdict()),
            "verdicts": each(self.sides.iter().zip(&self.outcomes), |(side, all)| side_json(side, all, has_account)),
        });
        for (at, (name, answer)) in self.answers.iter().enumerate() {
            searched::add_json(&mut json["verdicts"][at], name, answer);
        }
        json
    }
}

/// Prints the acknowledged records that consumers cannot read at the end, once if all sides lose the same.
fn print_losses(out: &mut Output, sides: &[Side]) {
    let records = |side: &Side| -> BTreeSet<LostRecord> {
        let gone = side.losses.iter().filter(|loss| loss.state == State::Gone);
        gone.flat_map(|loss| loss.records.iter().cloned()).collect()
    };
    let Some((first, others)) = sides.split_first() else {
        return;
    };
    if sides.iter().all(|side| side.losses.is_empty()) {
        return;
    }
    out.line("");
    let common = records(first);
    let is_common = !common.is_empty() && others.iter().all(|side| records(side) == common);
    if is_common {
        let all = if sides.len() == 2 { "both" } else { "all" };
        let which = match common.len() {
            1 => "the same acknowledged record".to_owned(),
            count => format!("the same {count} acknowledged records"),
        };
        let names = names(&common.into_iter().collect::<Vec<_>>());
        writeln!(out, "{all} lose {which}: {names}");
    }
    let mut rows = Vec::new();
    for side in sides {
        let lines = side.losses.iter().flat_map(Loss::sentences);
        // The records of all sides are in the line above.
        let skipped = usize::from(is_common && side.losses.len() == 1);
        rows.extend(labelled_rows(&side.name, lines.skip(skipped)));
    }
    out.columns(&rows);
}

/// Prints the rows of each side at a place where they differ, at most `most` for each side.
fn print_difference(out: &mut Output, sides: &[Side], difference: &Difference<'_>, most: usize) {
    let timed = difference.cells.iter().flatten().any(|row| row.time.is_some());
    let heading = match difference.after {
        Some(row) => format!("after: {}", row.text),
        None if timed => "at the beginning".to_owned(),
        None => format!("step {}", difference.step()),
    };
    writeln!(out, "\n{heading}");
    let width = sides.iter().map(|side| side.name.len()).max().unwrap_or(0);
    for (side, rows) in sides.iter().zip(&difference.cells) {
        let mut name = side.name.as_str();
        let mut line = |text: &str| {
            writeln!(out, "  {name:<width$}  {text}");
            name = "";
        };
        for row in rows.iter().take(most) {
            match row.time {
                Some(time) => line(&format!("{:>8}  {}", seconds(time), row.text)),
                None => row.text.lines().for_each(&mut line),
            }
        }
        if rows.is_empty() {
            line("nothing more");
        } else if rows.len() > most {
            line(&format!("and {}", counted(rows.len() - most, "more row")));
        }
    }
}

/// Prints the steps, messages and time of each control plane.
fn print_costs(out: &mut Output, sides: &[Side]) {
    out.line("");
    let taken = sides.iter().filter_map(|side| Some((side, side.account.as_ref()?)));
    let rows = taken.map(|(side, account)| {
        let (steps, messages) = (account.steps.to_string(), account.messages.to_string());
        vec![side.name.clone(), steps, messages, seconds(account.time)]
    });
    out.table(&["control", "steps", "messages", "time"], rows);
}

/// Prints how long partitions had no leader.
fn print_outages(out: &mut Output, sides: &[Side]) {
    out.line("\nwithout a working leader");
    let mut windows: Vec<Vec<String>> = Vec::new();
    for (side, account) in sides.iter().filter_map(|side| Some((side, side.account.as_ref()?))) {
        for outage in &account.outages {
            let (lasts, to) = match outage.to {
                Some(to) => (seconds(Span::from_us(to.as_us() - outage.from.as_us())), seconds(to)),
                None => ("to the end".to_owned(), seconds(account.time)),
            };
            let when = format!("{} to {to}", seconds(outage.from));
            windows.push(vec![side.name.clone(), outage.partition.clone(), lasts, when]);
        }
        if account.outages.is_empty() {
            windows.push(vec![side.name.clone(), "never".to_owned()]);
        }
    }
    out.columns(&windows);
}

/// Returns the verdict of a side.
fn word(side: &Side, outcomes: &[Outcome]) -> Verdict {
    match outcomes.first() {
        Some(worst) => worst.verdict(),
        None if side.violation.is_some() => Verdict::Violated,
        None if side.settled => Verdict::NoneFound,
        None => Verdict::Inconclusive,
    }
}

/// Describes the result of a side.
fn verdict(side: &Side, outcomes: &[Outcome]) -> Vec<String> {
    let mut lines: Vec<String> = outcomes.iter().map(Outcome::event).collect();
    if lines.is_empty() {
        lines.push("no violation".to_owned());
    }
    if !side.settled && side.violation.is_none() {
        lines[0] += ", but the cluster did not settle";
    }
    if !side.impossible.is_empty() {
        let steps: Vec<String> = side.impossible.iter().map(ToString::to_string).collect();
        lines[0] += &format!(" (not possible: {})", steps.join(", "));
    }
    lines
}

/// # JSON: sim.compare/2
///
/// Each of `verdicts` has these keys.
///
/// - `rules`, `answer`: The side, and the word of its verdict.
/// - `property`, `step`, `reason`: The violation.
/// - `impossible`: The steps that this side does not allow.
/// - `losses`: The lost records, as in `sim.run/1`.
/// - `account`: With `--control` or `outages_differ`, the `steps`, `messages` and `time_us` of the run. Each of its `outages` has
///   `partition`, `from_us` and `to_us`.
/// - `outcomes`: What has happened to the records, and why. See `docs/json.md#outcomes`.
fn side_json(side: &Side, outcomes: &[Outcome], has_account: bool) -> Value {
    let violation = side.violation.as_ref();
    let account = side.account.as_ref().filter(|_| has_account).map(|account| {
        let outages = each(
            &account.outages,
            |Unserved {
                 partition, from, to, ..
             }| {
                json!({ "partition": partition, "from_us": from.as_us(), "to_us": to.map(Span::as_us) })
            },
        );
        let time = account.time.as_us();
        json!({ "steps": account.steps, "messages": account.messages, "time_us": time, "outages": outages })
    });
    let json = json!({
        "rules": side.name,
        "answer": word(side, outcomes).word(),
        "property": violation.map(|(_, violation)| violation.property),
        "step": violation.map(|(step, _)| step),
        "reason": violation.map(|(_, violation)| &violation.failure.reason),
        "impossible": side.impossible,
        "losses": side.losses,
        "account": account,
        "outcomes": crate::answers::outcomes::json(outcomes),
    });
    sparse(&["losses", "account"], json)
}
