//! Writes the causality graph for Graphviz. Steps and edges are in order, so that two graphs can be compared line by
//! line.

use std::collections::BTreeSet;
use std::fmt::Write;

use super::{Causality, Cause};
use crate::narrate::{ReplayedTrace, Step, short};

impl Causality {
    /// Returns a graph of these steps, or of all steps if the set is empty. Faults are filled; the last step has a
    /// double frame.
    pub fn to_dot(&self, replayed: &ReplayedTrace<'_>, only: &BTreeSet<usize>) -> String {
        let shown = |step: usize| only.is_empty() || only.contains(&step);
        let mut text =
            String::from("digraph causality {\n  rankdir=TB;\n  node [shape=box, fontname=\"monospace\"];\n");
        for step in replayed.steps().iter().filter(|step| shown(step.number)) {
            let _ = writeln!(
                text,
                "  s{} [label=\"{}\"{}];",
                step.number,
                label(replayed, step),
                look(replayed, step)
            );
        }
        for step in replayed.steps().iter().filter(|step| shown(step.number)) {
            for (later, causes) in self.effects(step.number) {
                if shown(later) {
                    let _ = writeln!(text, "  s{} -> s{later}{};", step.number, style(causes));
                }
            }
        }
        text + "}\n"
    }
}

fn label(replayed: &ReplayedTrace<'_>, step: &Step) -> String {
    let text = format!("{} {}", step.number, short(replayed, step));
    text.replace('\\', "\\\\").replace('"', "\\\"")
}

fn look(replayed: &ReplayedTrace<'_>, step: &Step) -> String {
    let filled = if step.is_fault() { ", style=filled" } else { "" };
    let last = if step.number == replayed.last() {
        ", peripheries=2"
    } else {
        ""
    };
    format!("{filled}{last}")
}

/// Draws messages bold, timers dotted, and state that a node kept thin.
fn style(causes: &[Cause]) -> &'static str {
    let has = |kind: fn(&Cause) -> bool| causes.iter().any(kind);
    if has(|cause| matches!(cause, Cause::Message(_) | Cause::Break(_))) {
        " [style=bold]"
    } else if has(|cause| matches!(cause, Cause::Timer(..) | Cause::Release(_))) {
        " [style=dotted]"
    } else {
        ""
    }
}
