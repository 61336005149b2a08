//! Prints where the single runs of a comparison diverge, and how each one ends.

use std::collections::BTreeSet;

use models::config::TimeModel;
use scenarios::ask::grid::single_run_table;
use scenarios::diagnosis::answer::text::Line;
use scenarios::diagnosis::answer::{Outcome, Verdict};
use serde_json::{Value, json};
use sim_cluster::Lasted;
use sim_cluster::compare::{Difference, Row, Side, Unserved};
use sim_cluster::losses::{Loss, LostRecord, State, names};
use sim_core::Span;
use sim_core::words::{counted, joined};
use sim_text::input::numbers::seconds;

use super::experiment::{Experiment, Measured};
use super::grid_report::run_json;
use super::searched;
use super::variants::Axes;
use crate::answers::searched_side::SearchedSide;
use crate::args::Compare;
use crate::process::output::{Output, labelled_rows};
use crate::report::{Report, each, sparse};

/// A shorter wait is no outage: an election takes some milliseconds, and a retry 100.
const NOTICED: Span = Span::from_ms(500);

/// A side on which more partitions had an outage has one line for all of them.
const LISTED_PARTITIONS_MAX: usize = 4;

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

/// The sides of an experiment, and the places where they differ.
pub struct CompareReport<'c> {
    pub args: &'c Compare,
    pub axes: &'c Axes,
    pub experiment: &'c Experiment,
    pub sides: &'c [Side],
    /// Those of each side.
    pub outcomes: Vec<Vec<Outcome>>,
    /// One for each side of a script.
    pub measured: Vec<Measured>,
    pub differ: Vec<Difference<'c>>,
    /// One for each side, if the sides were searched.
    pub answers: Vec<SearchedSide>,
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

    /// Prints one row with the durations of each side, if a partition or a producer has had to wait on any of them.
    fn print_durations(&self, out: &mut Output) {
        let longest = |side: &Measured| side.run.without_writes.max(Some(side.run.without_leader));
        if self
            .measured
            .iter()
            .filter_map(longest)
            .all(|lasted| lasted <= Lasted::For(NOTICED))
        {
            return;
        }

        let sides = self.sides.iter().zip(&self.measured);
        let runs = Vec::from_iter(sides.map(|(side, measured)| (side.name.as_str(), &measured.run)));
        out.line("");
        single_run_table(&runs).into_iter().for_each(|line| out.line(line));
        out.line("");

        let counts = BTreeSet::from_iter(self.measured.iter().map(|side| &side.counts));
        let text = format!("{}, in one run. --runs 100 shows the spread", joined(counts, ", or "));
        crate::answers::outcomes::print(out, &[Line::Prose("counts", text)]);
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
            axes,
            experiment,
            sides,
            outcomes,
            differ,
            answers,
            ..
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
        let rules = if !args.vary.is_empty() {
            "settings"
        } else if args.control.is_empty() {
            "releases"
        } else {
            "control planes"
        };
        writeln!(out, "{what}, under {} {rules}", sides.len());
        if axes.has_control() {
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
        if axes.has_control() {
            print_costs(out, sides);
        }
        if axes.has_control() || outages_differ {
            print_outages(out, sides);
        }
        self.print_durations(out);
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
    /// - `measured`: In each of `verdicts` of a script, the durations and the records of the run.
    fn json(&self) -> Value {
        let line = |row: &&Row| match row.time {
            Some(time) => format!("{}  {}", seconds(time), row.text),
            None => row.text.clone(),
        };
        let cell =
            |rows: &Vec<&Row>| json!((!rows.is_empty()).then(|| rows.iter().map(line).collect::<Vec<_>>().join("\n")));
        let difference = |place: &Difference<'_>| json!({ "step": place.step(), "cells": each(&place.cells, cell) });
        let outages_differ = outages_differ(self.sides);
        let has_account = outages_differ || self.axes.has_control();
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
            "results_differ": self.results_differ() || self.answers.windows(2).any(|pair| pair[0].answer.verdict() != pair[1].answer.verdict()),
            "verdicts": each(self.sides.iter().zip(&self.outcomes), |(side, all)| side_json(side, all, has_account)),
        });
        for (at, side) in self.answers.iter().enumerate() {
            searched::add_json(&mut json["verdicts"][at], side);
        }
        if self.answers.is_empty() {
            for (at, side) in self.measured.iter().enumerate() {
                json["verdicts"][at]["measured"] = run_json(&side.run, &side.counts);
            }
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
        for outage in listed_outages(&account.outages) {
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

/// Returns all outages of a few partitions, or else the longest one, with the number of partitions in place of its name.
fn listed_outages(outages: &[Unserved]) -> Vec<Unserved> {
    let partitions = BTreeSet::from_iter(outages.iter().map(|outage| &outage.partition));
    if partitions.len() <= LISTED_PARTITIONS_MAX {
        return outages.to_vec();
    }

    let length = |outage: &&Unserved| {
        outage
            .to
            .map_or(Lasted::Unended, |to| Lasted::For(to.saturating_sub(outage.from)))
    };
    let longest = outages.iter().max_by_key(length).map(|outage| Unserved {
        partition: format!("{}, the longest", counted(partitions.len(), "partition")),
        ..outage.clone()
    });
    Vec::from_iter(longest)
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
