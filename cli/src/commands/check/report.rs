//! Prints the answer of `sim check`: the verdict and what it does not cover, bounds, explored states, each property, and the witnesses.

use checker::narrate::{Layout, ReplayedTrace, Step, page};
use checker::properties::applies::summary;
use checker::witness;
use models::rules::{Features, Truncation};
use models::settle::settled;
use serde_json::Value;
use sim_core::Op;
use sim_search::engine::{SearchVerdict, Stopped};
use sim_search::search::Traces;
use sim_text::input::quote::quoted;

use super::answer::{Bounds, CheckReport};
use super::outcome::{Counterexample, Cycles, SearchOutcome, SymbolicExtent};
use super::verdict::Verdict;
use super::{gaps, json};
use crate::args::{Check, Order};
use crate::commands::harmed;
use crate::commands::search_report::{print_explored, print_property_lines, print_wrapped};
use crate::commands::witnesses::RECORD_ACKED;
use crate::exit::Exit;
use crate::process::interrupt;
use crate::process::output::{Output, Tone, Verbosity, counted, grouped};
use crate::report::Report;

/// Maximum steps of a counterexample that fit on the first screen.
const STEPS_SHOWN: usize = 12;
/// Maximum properties that do not apply and are named without `-v`.
const NOT_APPLICABLE_NAMED: usize = 3;
/// The expected number of states that collisions hide, in units of 10^-12, from which it is printed without `-v`.
const NOTABLE_OMISSIONS_PPT: u64 = 1_000_000_000;

impl Report for CheckReport<'_> {
    const SCHEMA: &'static str = "sim.check/1";

    fn text(&self, out: &mut Output) {
        let has_statistics = out.verbosity >= Verbosity::Verbose || self.args.coverage;
        let (tone, headline) = headline(self, has_statistics);
        let headline = out.paint(tone, &headline);
        writeln!(out, "verdict    {headline}");
        match &self.found {
            Some(found) => print_wrapped(out, "           ", &found.case.found.violation.failure.reason),
            None => gaps::print(out, self),
        }
        self.past_known.print(out);
        writeln!(out, "bounds     {}{}", Bounds::of(self).text(), self.settings);
        match &self.answer.symbolic {
            Some(symbolic) => print_symbolic_extent(out, self, symbolic, has_statistics),
            None if has_statistics => print_extent(out, self),
            None => print_states(out, self),
        }
        print_properties(out, self, has_statistics);
        if has_statistics {
            print_witnesses(out, self);
        }
        print_expectation(out, self.args, self);
        if self.args.coverage {
            coverage(out, self);
        }
        if let Some(found) = &self.found {
            counterexample(out, found);
        }
    }

    fn json(&self) -> Value {
        json::answer(self)
    }
}

fn print_symbolic_extent(
    out: &mut Output,
    searched: &CheckReport<'_>,
    symbolic: &SymbolicExtent,
    has_statistics: bool,
) {
    let report = &searched.answer.report;
    let extent = match report.verdict {
        SearchVerdict::Holds => "all",
        SearchVerdict::Violated { .. } if matches!(searched.answer.cycles, Cycles::Found(_)) => "all",
        SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(_) => "at least",
    };
    let (states, nodes) = (grouped(symbolic.states), counted(symbolic.nodes, "node"));
    if !has_statistics {
        return writeln!(out, "explored   {extent} {states} states");
    }
    writeln!(
        out,
        "explored   {extent} {states} states, symbolically, as a diagram of {nodes}"
    );
    let (states, transitions) = (
        counted(symbolic.breadth_first_states, "state"),
        counted(report.transitions, "transition"),
    );
    writeln!(
        out,
        "           breadth-first: {states}, {transitions}, depth {}",
        report.depth()
    );
}

/// Prints the number of states of an explicit search, and the risk of its fingerprints unless that is negligible.
fn print_states(out: &mut Output, searched: &CheckReport<'_>) {
    let report = &searched.answer.report;
    writeln!(out, "explored   {}", counted(report.states, "state"));
    if report.expected_omissions_ppt() >= NOTABLE_OMISSIONS_PPT {
        print_collisions(out, searched);
    }
}

fn print_extent(out: &mut Output, searched: &CheckReport<'_>) {
    let report = &searched.answer.report;
    print_explored(out, report);
    let widest = searched.answer.values.first();
    let widest = widest.map(|(slot, count)| format!("{} ({slot})", grouped(*count)));
    let widest = widest.unwrap_or_else(|| "none".to_owned());
    let reductions = match &searched.answer.reductions[..] {
        [] => "none".to_owned(),
        some => some.join(", "),
    };
    if let Some(note) = &searched.answer.reductions_note {
        print_wrapped(out, "           ", &format!("reductions {reductions} ({note})"));
        writeln!(out, "           most values of one slot: {widest}");
    } else {
        writeln!(
            out,
            "           reductions {reductions}   most values of one slot: {widest}"
        );
    }
    print_collisions(out, searched);
}

fn print_collisions(out: &mut Output, searched: &CheckReport<'_>) {
    let report = &searched.answer.report;
    if !report.exact {
        writeln!(
            out,
            "           64-bit fingerprints: {} states missed by collisions on average (--exact compares whole states)",
            omissions(report.expected_omissions_ppt())
        );
    }
}

/// Formats the expected number of omitted states, given in units of 10^-12.
fn omissions(ppt: u64) -> String {
    match ppt {
        0 => "less than 10^-12".to_owned(),
        few if few < 1_000_000_000_000 => {
            let digits = few.ilog10();
            format!("about {} * 10^-{}", few / 10_u64.pow(digits), 12 - digits)
        }
        many => format!("about {}", grouped(many / 1_000_000_000_000)),
    }
}

/// Returns the first line of the answer.
fn headline(searched: &CheckReport<'_>, has_statistics: bool) -> (Tone, String) {
    let (answer, verdicts) = (&searched.answer, &searched.verdicts);
    let open = |text: String| (Tone::Open, format!("INCONCLUSIVE: {text}"));
    match &answer.report.verdict {
        _ if verdicts.overall().is_none() => (Tone::Open, "NOT APPLICABLE: no property was checked".to_owned()),
        SearchVerdict::Violated { property, trace } => {
            let shortest = match answer.cycles {
                Cycles::Found(steps @ 1..) => format!(", the last {steps} in an endless loop"),
                _ if answer.traces == Traces::Shortest => ", the fewest possible".to_owned(),
                _ => String::new(),
            };
            let steps = counted(trace.len(), "step");
            (Tone::Bad, format!("VIOLATED: {property}, in {steps}{shortest}"))
        }
        SearchVerdict::Inconclusive(stopped) => open(stop(answer, *stopped, has_statistics)),
        SearchVerdict::Holds if verdicts.missing.iter().any(|name| name == RECORD_ACKED) => {
            open("no record is ever acknowledged with acks=all, so none can be lost".to_owned())
        }
        SearchVerdict::Holds if verdicts.missing.is_empty() && verdicts.is_hollow => {
            open(verdicts.gaps.main_question.clone().unwrap_or_default())
        }
        SearchVerdict::Holds if verdicts.is_hollow => open(format!(
            "no run reaches {}, which the result depends on",
            verdicts.missing.join(", ")
        )),
        SearchVerdict::Holds if verdicts.liveness() == Some(Verdict::Inconclusive) => {
            let safety = verdicts.safety().map_or("", |_| "safety holds, but ");
            let why = match answer.cycles {
                Cycles::Undecided if interrupt::is_requested() => "fair cycles are undecided (interrupted)",
                Cycles::Undecided => "fair cycles are undecided (too many states for --max-mem)",
                Cycles::NotSearched | Cycles::None | Cycles::Found(_) => "liveness was not judged in all states",
            };
            open(format!("{safety}{why}"))
        }
        SearchVerdict::Holds => holds(searched),
    }
}

/// Returns the first line if all properties hold.
fn holds(searched: &CheckReport<'_>) -> (Tone, String) {
    const HOLDS: &str = "HOLDS within these bounds";
    let gaps = searched.verdicts.gaps.all.len();
    let but = match &searched.unchecked_loss {
        Some(loss) if loss.premise.is_some() => ", but an acknowledged record is lost in a way that Kafka accepts",
        Some(_) => ", but a record is lost that Kafka promises to keep, which no selected property checks",
        None if gaps > 0 => &format!(", with {}", counted(gaps, "gap")),
        None => return (Tone::Good, HOLDS.to_owned()),
    };
    (Tone::Open, format!("{HOLDS}{but}"))
}

/// Describes where a search has ended early.
fn stop(answer: &SearchOutcome, stopped: Stopped, has_statistics: bool) -> String {
    let report = &answer.report;
    let why = match stopped {
        Stopped::MaxStates => " (--max-states)",
        Stopped::MaxDepth => " (--max-depth)",
        Stopped::MaxMemory => " (--max-mem)",
        Stopped::Interrupted => "",
    };
    if let Some(symbolic) = &answer.symbolic {
        return format!("stopped at {} states{why}", grouped(symbolic.states));
    }
    if !has_statistics {
        return format!("stopped at {} states{why}", grouped(report.states));
    }
    let deepest = report.complete_to.map_or("none".to_owned(), |depth| depth.to_string());
    let (states, frontier) = (grouped(report.states), grouped(report.frontier));
    format!("stopped at {states} states{why}, frontier {frontier}, deepest level complete {deepest}")
}

/// Prints the verdicts of safety and of liveness, each with its violated properties, or with all of them.
fn print_properties(out: &mut Output, searched: &CheckReport<'_>, has_all: bool) {
    let (answer, verdicts) = (&searched.answer, &searched.verdicts);
    for (heading, verdict, is_liveness) in [
        ("safety", verdicts.safety(), false),
        ("liveness", verdicts.liveness(), true),
    ] {
        let Some(verdict) = verdict else { continue };
        // Only a breadth-first search checks quiescent states without the whole graph.
        let has_quiescent_states = searched.args.search.is_none_or(|order| order == Order::Bfs);
        let text = match (verdict, answer.cycles) {
            (Verdict::Holds, _) if is_liveness => "holds in quiescent states and in fair cycles",
            (Verdict::Inconclusive, Cycles::Undecided) if is_liveness && has_quiescent_states => {
                "undecided: no quiescent state violates it, but fair cycles were not searched"
            }
            (Verdict::Inconclusive, _) => "undecided",
            (Verdict::Holds | Verdict::Violated, _) => verdict.word(),
        };
        let properties: Vec<_> = verdicts.of_kind(is_liveness).collect();
        let count = match properties[..] {
            _ if has_all || verdict == Verdict::Violated => String::new(),
            [only] => format!(" ({})", only.counted.name),
            _ => format!(" ({} properties)", properties.len()),
        };
        writeln!(out, "{heading:<11}{text}{count}");
        let lines: Vec<_> = properties
            .into_iter()
            .filter(|property| has_all || property.verdict == Verdict::Violated)
            .map(|property| (property.counted, property.verdict == Verdict::Holds))
            .collect();
        print_property_lines(out, &lines);
    }
    match &searched.built.not_applicable[..] {
        [] => {}
        many if many.len() > NOT_APPLICABLE_NAMED && !has_all => {
            writeln!(out, "           {} not applicable; -v lists all properties", many.len());
        }
        few => print_wrapped(out, "           ", &summary(few)),
    }
}

/// Explains how the verdict relates to the claim, if that is not obvious.
fn print_expectation(out: &mut Output, args: &Check, searched: &CheckReport<'_>) {
    if searched.exit == Exit::Unexpected {
        let claim = searched.expected.claim();
        writeln!(out, "           NOT expected: the expected result is {claim}");
    }
    let scenario = &searched.subject.scenario;
    let rules = scenario.rules_in_force().ok().map(|rules| rules.features.truncation);
    let holds = matches!(searched.answer.report.verdict, SearchVerdict::Holds);
    if args.scenario.is_none() && args.faults.is_empty() && holds && rules == Some(Truncation::HighWatermark) {
        out.line("\nThese rules lose records only in a larger cluster: a loss needs three brokers and two kills.\n");
        let switches = scenario
            .switches
            .iter()
            .map(|(switch, value)| format!(" --set {switch}={value}"));
        let switches: String = switches.collect();
        writeln!(
            out,
            "  see a loss  sim explore tour --preset {}{switches}",
            scenario.preset
        );
    } else if args.scenario.is_none() && searched.verdicts.overall() == Some(Verdict::Holds) {
        out.line("\nHOLDS means that no run within the bounds violates a property that was checked.");
        out.line("`sim list properties` explains each property, and --property selects others.");
    }
}

fn print_witnesses(out: &mut Output, searched: &CheckReport<'_>) {
    let never = &searched.answer.unreached;
    let all = witness::ALL.len();
    let names = witness::ALL
        .iter()
        .map(|(name, _)| *name)
        .filter(|name| !never.contains(name));
    let names: Vec<String> = names.map(|name| format!("\"{}\"", name.replace('-', " "))).collect();
    let list = if names.is_empty() {
        String::new()
    } else {
        format!(": {}", names.join(", "))
    };
    let text = format!("{} of {all} witnesses{list}", all - never.len());
    print_wrapped(out, "reached    ", &text);
    if !searched.verdicts.missing.is_empty() {
        writeln!(
            out,
            "           required, but not reached: {}",
            searched.verdicts.missing.join(", ")
        );
    }
}

fn coverage(out: &mut Output, searched: &CheckReport<'_>) {
    let is_partial = searched.answer.symbolic.is_some();
    if is_partial {
        out.line("taken      in the breadth-first search:");
    }
    for (at, (kind, count)) in searched.answer.report.kinds.iter().enumerate() {
        let heading = if at == 0 && !is_partial { "taken" } else { "" };
        let count = if *count == 0 {
            "never".to_owned()
        } else {
            grouped(*count)
        };
        writeln!(out, "{heading:<11}{kind:<24}{count}");
    }
    let reads = searched.built.config.reads.bits();
    for (at, (name, source, _)) in Features::TABLE.iter().enumerate() {
        let heading = if at == 0 { "switches" } else { "" };
        let read = if reads & (1 << at) == 0 { "never read" } else { "read" };
        writeln!(out, "{heading:<11}{name:<24}{read:<12}{source}");
    }
    for (at, (slot, count)) in searched.answer.values.iter().enumerate() {
        let heading = if at == 0 { "values" } else { "" };
        writeln!(out, "{heading:<11}{:<40}{}", slot.to_string(), grouped(*count));
    }
}

fn counterexample(out: &mut Output, found: &Counterexample) {
    let config = &found.case.built().config;
    let initial = settled(config).into_values();
    let replayed_trace =
        ReplayedTrace::of(config, &initial, &found.case.found.decisions).expect("a search replays its own trace");
    out.line("");
    let from = (replayed_trace.last() + 1).saturating_sub(STEPS_SHOWN).max(1);
    // The faults of a trace say most about it, so none is left out, however early it is.
    let is_fault = |step: &&Step| step.ops.iter().any(|(_, op)| matches!(op, Op::Spend(_)));
    let faults = replayed_trace.steps()[..from - 1].iter().filter(is_fault);
    let mut next = 1;
    for number in faults.map(|step| step.number).chain([from]) {
        if number > next {
            writeln!(out, "    ({})", counted(number - next, "step"));
        }
        if number < from {
            out.text(page(&replayed_trace, number, number, Layout::default()));
        }
        next = number + 1;
    }
    out.text(page(&replayed_trace, from, replayed_trace.last(), Layout::default()));
    writeln!(out, "      {}", found.case.found.violation.failure.reason);
    harmed::print(out, &harmed::of_case(&found.case));
    let Ok(path) = &found.path else { return };
    let trace = quoted(path);
    writeln!(out, "\n  see it      sim replay {trace} --diff");
    writeln!(out, "  why         sim explain {trace}");
}
