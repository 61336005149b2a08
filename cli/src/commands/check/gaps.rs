//! Prints what an answer of `sim check` without a violation does not cover.

use checker::properties::no_acked_loss;
use models::config::TimeModel;
use models::terms::faults::Fault;
use sim_cluster::losses::Loss;
use sim_diagnosis::known::kind_text;
use sim_formats::build::{left_out, uncounted_losses};
use sim_search::engine::SearchVerdict;
use sim_text::input::quote::quoted;

use super::answer::CheckReport;
use super::outcome::AcceptedLoss;
use crate::commands::harmed;
use crate::commands::search_report::{print_gaps, print_wrapped};
use crate::process::output::{Output, counted};

pub fn print(out: &mut Output, searched: &CheckReport<'_>) {
    print_decided(out, searched);
    print_unchecked_loss(out, searched);
    print_gaps(out, &searched.verdicts.gaps.all);
    if searched.answer.reductions.contains(&"coarse") {
        out.line("only       runs in which a fetch and its immediate response are one step (--reduce coarse)");
    }
    if !searched.subject.dropped_faults.is_empty() {
        let dropped = words(&searched.subject.dropped_faults);
        writeln!(
            out,
            "replaced   --faults leaves out these faults of the scenario: {dropped}"
        );
    }
    let all = left_out(&searched.subject.scenario, TimeModel::Free);
    let (promised, others): (Vec<_>, Vec<_>) = all
        .filter(|left| left.name != no_acked_loss::ABOUT.name)
        .partition(|left| left.is_promised);
    let mut heading = "unchecked  ";
    for (properties, kind) in [(promised, "properties promised by Kafka"), (others, "not promised")] {
        let names: Vec<&str> = properties.iter().map(|left| left.name).collect();
        if !names.is_empty() {
            print_wrapped(out, heading, &format!("{kind}: {}", names.join(", ")));
            heading = "           ";
        }
    }
}

/// Prints the largest fault budgets that an unfinished search has decided.
fn print_decided(out: &mut Output, searched: &CheckReport<'_>) {
    let (Some(symbolic), SearchVerdict::Inconclusive(_)) = (&searched.answer.symbolic, &searched.answer.report.verdict)
    else {
        return;
    };
    let budgets: Vec<String> = symbolic.decided_faults.iter().map(|budget| words(budget)).collect();
    let text = match &symbolic.decided_faults[..] {
        [] => "nothing, not even the runs without faults".to_owned(),
        [only] if only.is_empty() => "no state or step violates a property in runs without faults".to_owned(),
        _ => format!(
            "no state or step violates a property in runs with at most {}",
            budgets.join(" or ")
        ),
    };
    print_wrapped(out, "decided    ", &text);
}

fn print_unchecked_loss(out: &mut Output, searched: &CheckReport<'_>) {
    const INDENT: &str = "           ";
    if let Some(loss) = &searched.unchecked_loss {
        let found = &loss.found.case.found;
        let steps = counted(found.decisions.len(), "step");
        print_wrapped(
            out,
            "loss       ",
            &format!("after {steps}, {}", found.violation.failure.reason),
        );
        let judgement = match (loss.premise, loss.known) {
            (Some(premise), _) => format!("Kafka accepts it, because {premise}"),
            (None, Some(known)) => format!("it is the {} {}: {}", kind_text(known), known.name, known.title),
            (None, None) => "no excuse applies, and it is no known defect".to_owned(),
        };
        print_wrapped(out, INDENT, &judgement);
        for sentence in harmed::of_case(&loss.found.case).iter().flat_map(Loss::sentences) {
            print_wrapped(out, INDENT, &sentence);
        }
        if let Ok(path) = &loss.found.path {
            writeln!(out, "{INDENT}why  sim explain {}", quoted(path));
        }
    } else if matches!(searched.answer.accepted_loss, AcceptedLoss::Undecided) {
        let of_any_setting = || {
            format!(
                "losses that Kafka accepts are undecided: `--property {}`",
                no_acked_loss::ABOUT.name
            )
        };
        let text = uncounted_losses(&searched.subject.scenario).unwrap_or_else(of_any_setting);
        writeln!(out, "loss       {text}");
    }
}

/// Returns faults as `--faults` takes them.
fn words(budget: &[(Fault, u8)]) -> String {
    let words: Vec<String> = budget
        .iter()
        .map(|(fault, number)| format!("{fault}={number}"))
        .collect();
    words.join(",")
}
