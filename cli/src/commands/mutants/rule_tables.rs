//! Prints the trials of `sim mutants` that run on the model of the metadata quorum or on a small model.

use scenarios::bugs::guard_trials::GuardTrial;
use scenarios::bugs::quorum_trials::QuorumTrial;
use serde_json::{Value, json};
use sim_core::words::grouped;
use sim_specs::quorum::rule_tests::Answer;

use crate::process::output::{Output, Tone};

/// Prints the table of the rules of the metadata quorum.
pub fn print_quorum(out: &mut Output, trials: &[QuorumTrial]) {
    if trials.is_empty() {
        return;
    }
    out.line("\nOn the metadata quorum alone (`sim spec raft`), for bugs that a cluster does not show:");
    let head = [
        "entry",
        "rule off",
        "property",
        "check: steps",
        "states",
        "with the rule",
    ];
    let rows = trials.iter().map(|QuorumTrial { test, mutant, control }| {
        vec![
            // A rule without an entry in the list of bugs has the number 0.
            if test.entry == 0 {
                "-".to_owned()
            } else {
                test.entry.to_string()
            },
            format!("{}={}", test.switch, test.off),
            test.property.to_owned(),
            steps_text(mutant.shortest_steps),
            grouped(mutant.distinct_states),
            control_text(control),
        ]
    });
    out.table(&head, rows);
    let caught = trials.iter().filter(|trial| trial.is_as_expected()).count();
    out.line(caught_text(out, caught, trials.len()));
}

/// Prints the table of the safeguards of small models.
pub fn print_guards(out: &mut Output, trials: &[GuardTrial]) {
    if trials.is_empty() {
        return;
    }
    out.line("\nOn small models (`sim spec`), for bugs of producers, groups, and the files of logs:");
    let head = [
        "entry",
        "bug",
        "rule off",
        "property",
        "check: steps",
        "states",
        "with the rule",
    ];
    let rows = trials.iter().map(|trial| {
        let test = trial.test;
        vec![
            test.entry.to_string(),
            test.ticket.to_owned(),
            format!("{} {}", test.model.name, test.guard),
            test.property.to_owned(),
            steps_text(trial.shortest_steps),
            grouped(trial.distinct_states),
            if trial.is_clean { "clean" } else { "NOT CLEAN" }.to_owned(),
        ]
    });
    out.table(&head, rows);
    let caught = trials.iter().filter(|trial| trial.is_as_expected()).count();
    out.line(caught_text(out, caught, trials.len()));
}

pub fn quorum_json(trial: &QuorumTrial) -> Value {
    json!({
        "entry": trial.test.entry,
        "switch": trial.test.switch,
        "value": trial.test.off,
        "property": trial.test.property,
        "found": trial.is_caught(),
        "shortest_steps": trial.mutant.shortest_steps,
        "distinct_states": trial.mutant.distinct_states,
        "clean": trial.is_clean(),
    })
}

pub fn guard_json(trial: &GuardTrial) -> Value {
    json!({
        "entry": trial.test.entry,
        "ticket": trial.test.ticket,
        "model": trial.test.model.name,
        "rule": trial.test.guard,
        "property": trial.test.property,
        "shortest_steps": trial.shortest_steps,
        "distinct_states": trial.distinct_states,
        "clean": trial.is_clean,
    })
}

pub fn caught_text(out: &Output, caught: usize, total: usize) -> String {
    let tone = if caught == total { Tone::Good } else { Tone::Bad };
    out.paint(tone, &format!("caught {caught} of {total}"))
}

fn steps_text(shortest_steps: Option<usize>) -> String {
    shortest_steps.map_or("none".to_owned(), |steps| steps.to_string())
}

fn control_text(control: &Answer) -> String {
    let states = grouped(control.distinct_states);
    match (control.found, control.is_complete) {
        (Some(property), _) => format!("NOT CLEAN: {property}"),
        (None, true) => format!("clean (all {states} states)"),
        (None, false) => format!("clean ({states} states)"),
    }
}
