//! Prints the answer of `sim check`, and with `-v` its bounds, states, properties and witnesses.

use checker::properties::applies::summary;
use checker::witness;
use models::rules::{Features, Reads};
use scenarios::ask::{Cycles, SymbolicExtent, Verdict};
use scenarios::diagnosis::answer;
use scenarios::diagnosis::answer::text::Line;
use serde_json::Value;
use sim_core::words::{counted, grouped};
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;

use super::answer::{Bounds, CheckReport};
use super::{gaps, json};
use crate::answers::outcomes::{self, Again};
use crate::answers::search_report::{print_explored, print_property_lines, print_wrapped};
use crate::answers::{harmed, pairs};
use crate::args::{Check, Order};
use crate::process::output::{Output, Verbosity};
use crate::report::Report;
use crate::settings::Settings;

/// The expected number of states that collisions hide, in units of 10^-12, from which it is printed without `-v`.
const NOTABLE_OMISSIONS_PPT: u64 = 1_000_000_000;

impl Report for CheckReport<'_> {
    const SCHEMA: &'static str = "sim.check/2";

    fn verdict(&self) -> Option<answer::Verdict> {
        Some(self.answer.verdict())
    }

    fn text(&self, out: &mut Output) {
        let mut closing = if self.checked.counterexample().is_none() {
            gaps::lines(self)
        } else {
            Vec::new()
        };
        closing.extend(remarks(self));
        closing.extend(self.answer.new_bugs_line());
        if self.answer.head().is_none() || !out.is_short() {
            closing.push(self.again.clone());
        }
        outcomes::print(out, &self.answer.lines(closing));
        if out.verbosity >= Verbosity::Verbose || self.args.coverage {
            print_details(out, self);
        } else if self.args.keep_going {
            print_properties(out, self, false);
        }
    }

    fn json(&self) -> Value {
        json::answer(self)
    }
}

/// Prints the violated properties, the bounds, and the statistics of the search.
fn print_details(out: &mut Output, searched: &CheckReport<'_>) {
    outcomes::print(out, &searched.answer.detail_lines());
    out.line("");
    if let Some(case) = searched.checked.counterexample() {
        let shortest = match searched.checked.outcome.cycles {
            Cycles::Found(steps @ 1..) => format!(", the last {steps} in an endless loop"),
            _ if searched.checked.outcome.traces == Traces::Shortest => ", the fewest possible".to_owned(),
            _ => String::new(),
        };
        writeln!(
            out,
            "violated   {}, in {}{shortest}",
            case.property(),
            counted(case.found.decisions.len(), "step")
        );
        print_wrapped(out, "           ", &case.found.violation.failure.reason);
    }
    for violation in &searched.files.past_known {
        violation.print(out, violation.label(), "");
    }
    let fixes = &searched.checked.past_known.fixes;
    if !fixes.is_empty() {
        print_wrapped(out, "went on    ", &format!("with `--set {}`", fixes.join(" --set ")));
    }
    gaps::print_left_out(out, searched);
    writeln!(out, "bounds     {}{}", Bounds::of(searched).text(), searched.settings);
    match &searched.checked.outcome.symbolic {
        Some(symbolic) => print_symbolic_extent(out, searched, symbolic),
        None => print_extent(out, searched),
    }
    print_properties(out, searched, true);
    print_witnesses(out, searched);
    if searched.args.coverage {
        coverage(out, searched);
    }
    let unchecked = searched.checked.unchecked_loss.as_ref().map(|loss| &loss.case);
    if let Some(case) = searched.checked.counterexample().or(unchecked) {
        harmed::print(out, &harmed::of_case(case));
    }
}

pub fn again(settings: &Settings, args: &Check) -> Line {
    let again = Again::new("check", args.scenario.as_deref(), settings).switch("small", args.small);
    let again = again.list("faults", &args.faults).each("property", &args.property);
    let again = again
        .choice("expect", args.expect)
        .choice("fail-on", args.fail_on)
        .choice("search", args.search);
    let again = again
        .each("max-depth", args.max_depth)
        .setting("max-states", settings)
        .setting("max-mem", settings);
    let again = again.setting("reduce", settings).budget(args.budget);
    again
        .switch("keep-going", args.keep_going)
        .switch("exact", args.exact)
        .line()
}

fn print_symbolic_extent(out: &mut Output, searched: &CheckReport<'_>, symbolic: &SymbolicExtent) {
    let report = &searched.checked.outcome.report;
    let extent = match report.verdict {
        SearchVerdict::Holds => "all",
        SearchVerdict::Violated { .. } if matches!(searched.checked.outcome.cycles, Cycles::Found(_)) => "all",
        SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(_) => "at least",
    };
    let (states, nodes) = (grouped(symbolic.states), counted(symbolic.nodes, "node"));
    writeln!(
        out,
        "explored   {extent} {states} states, symbolically, as a diagram of {nodes}"
    );
    let states = counted(symbolic.breadth_first_states, "state");
    let transitions = counted(report.transitions, "transition");
    writeln!(
        out,
        "           breadth-first: {states}, {transitions}, depth {}",
        report.depth()
    );
}

fn print_extent(out: &mut Output, searched: &CheckReport<'_>) {
    let report = &searched.checked.outcome.report;
    print_explored(out, report);
    let widest = searched.checked.outcome.values.first();
    let widest = widest.map(|(slot, count)| format!("{} ({slot})", grouped(*count)));
    let widest = widest.unwrap_or_else(|| "none".to_owned());
    let reductions = pairs::joined_or(&searched.checked.outcome.reductions, ", ", "none");
    if let Some(note) = &searched.checked.outcome.reductions_note {
        print_wrapped(out, "           ", &format!("reductions {reductions} ({note})"));
        writeln!(out, "           most values of one slot: {widest}");
    } else {
        writeln!(
            out,
            "           reductions {reductions}   most values of one slot: {widest}"
        );
    }
    if let (SearchVerdict::Inconclusive(_), Some(depth)) = (&report.verdict, report.complete_to) {
        writeln!(out, "           deepest level complete {depth}");
    }
    if !report.exact {
        writeln!(out, "           {}", collisions(report.expected_omissions_ppt()));
    }
}

fn collisions(ppt: u64) -> String {
    format!(
        "64-bit fingerprints: {} states missed by collisions on average (--exact compares whole states)",
        omissions(ppt)
    )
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

/// Prints the verdicts of safety and of liveness, each with its violated properties, or with all of them.
fn print_properties(out: &mut Output, searched: &CheckReport<'_>, has_all: bool) {
    let (answer, verdicts) = (&searched.checked.outcome, &searched.checked.verdicts);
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
    if has_all && !searched.checked.built.not_applicable.is_empty() {
        print_wrapped(out, "           ", &summary(&searched.checked.built.not_applicable));
    }
}

/// Returns the lines that only `check` has.
fn remarks(searched: &CheckReport<'_>) -> Vec<Line> {
    let mut lines = Vec::new();
    let (scenario, report) = (&searched.subject.scenario, &searched.checked.outcome.report);
    if !report.exact && report.expected_omissions_ppt() >= NOTABLE_OMISSIONS_PPT {
        lines.push(Line::Prose("note", collisions(report.expected_omissions_ppt())));
    }
    if !scenario.properties.is_empty() && !searched.checked.built.not_applicable.is_empty() {
        lines.push(Line::Prose("note", summary(&searched.checked.built.not_applicable)));
    }
    lines
}

fn print_witnesses(out: &mut Output, searched: &CheckReport<'_>) {
    let never = &searched.checked.outcome.unreached;
    let all = witness::ALL.len();
    let reached = witness::ALL.iter().filter(|(name, _)| !never.contains(name));
    let names: Vec<String> = reached
        .map(|(name, _)| format!("\"{}\"", name.replace('-', " ")))
        .collect();
    let list = if names.is_empty() {
        String::new()
    } else {
        format!(": {}", names.join(", "))
    };
    let text = format!("{} of {all} witnesses{list}", all - never.len());
    print_wrapped(out, "reached    ", &text);
    let missing = &searched.checked.verdicts.missing;
    if !missing.is_empty() {
        writeln!(out, "           required, but not reached: {}", missing.join(", "));
    }
}

fn coverage(out: &mut Output, searched: &CheckReport<'_>) {
    let is_partial = searched.checked.outcome.symbolic.is_some();
    if is_partial {
        out.line("taken      in the breadth-first search:");
    }
    for (at, (kind, count)) in searched.checked.outcome.report.kinds.iter().enumerate() {
        let heading = if at == 0 && !is_partial { "taken" } else { "" };
        let count = if *count == 0 {
            "never".to_owned()
        } else {
            grouped(*count)
        };
        writeln!(out, "{heading:<11}{kind:<24}{count}");
    }
    let reads = searched.checked.switches_read;
    for (at, (name, source, _)) in Features::TABLE.iter().enumerate() {
        let heading = if at == 0 { "switches" } else { "" };
        let read = match at.min(Reads::LAST_BIT) {
            bit if reads & (1 << bit) == 0 => "never read",
            Reads::LAST_BIT => "maybe read",
            _ => "read",
        };
        writeln!(out, "{heading:<11}{name:<24}{read:<12}{source}");
    }
    for (at, (slot, count)) in searched.checked.outcome.values.iter().enumerate() {
        let heading = if at == 0 { "values" } else { "" };
        writeln!(out, "{heading:<11}{:<40}{}", slot.to_string(), grouped(*count));
    }
}
