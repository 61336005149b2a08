//! Prints what an answer of `sim check` without a violation does not cover.

use checker::properties::no_acked_loss;
use models::config::TimeModel;
use models::terms::faults::Fault;
use scenarios::diagnosis::answer::Outcome;
use scenarios::diagnosis::answer::text::Line;
use sim_formats::build::left_out;
use sim_search::engine::SearchVerdict;

use super::answer::CheckReport;
use crate::answers::pairs;
use crate::answers::search_report::print_wrapped;
use crate::process::output::Output;

/// Returns the limits that could change the answer.
pub fn lines(searched: &CheckReport<'_>) -> Vec<Line> {
    let mut lines = Vec::new();
    if searched.answer.violated.is_none() && searched.answer.head().is_none() {
        lines.extend(decided(searched));
    }
    let outcome = &searched.checked.outcome;
    let mut add = |label, text: &str| lines.push(Line::Prose(label, text.to_owned()));
    if outcome.reductions.contains(&"coarse") {
        add(
            "only",
            "runs in which a fetch and its immediate response are one step (--reduce coarse)",
        );
    }
    if searched.question.exhaustive.kills_only_brokers {
        add("only", "crashes of brokers, and none of a controller or of ZooKeeper");
    }
    if outcome.report.verdict == SearchVerdict::Holds
        && searched.answer.violated.is_none()
        && !searched.answer.outcomes.iter().any(Outcome::is_loss)
    {
        let others = if searched.subject.scenario.properties.is_empty() {
            "more brokers or records"
        } else {
            "the other outcomes, which this scenario does not ask about"
        };
        add("unchecked", &format!("other faults, and {others}"));
    }
    lines
}

/// Prints the faults and the properties that were left out.
pub fn print_left_out(out: &mut Output, searched: &CheckReport<'_>) {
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
    let mut heading = "left out   ";
    for (properties, kind) in [
        (promised, "properties that Kafka guarantees"),
        (others, "other properties"),
    ] {
        let names: Vec<&str> = properties.iter().map(|left| left.name).collect();
        if !names.is_empty() {
            print_wrapped(out, heading, &format!("{kind}: {}", names.join(", ")));
            heading = "           ";
        }
    }
}

/// Returns the largest fault budgets that an unfinished search has decided.
fn decided(searched: &CheckReport<'_>) -> Option<Line> {
    let outcome = &searched.checked.outcome;
    let (Some(symbolic), SearchVerdict::Inconclusive(_)) = (&outcome.symbolic, &outcome.report.verdict) else {
        return None;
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
    Some(Line::Prose("decided", text))
}

/// Returns faults as `--faults` takes them.
fn words(budget: &[(Fault, u8)]) -> String {
    pairs::text(budget.iter().copied(), ",", "")
}
