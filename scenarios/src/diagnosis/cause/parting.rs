//! Finds the first step that has another effect under other rules.

use serde::Serialize;
use sim_cluster::compare::{Row, Side, follow_and_settle, steps_apart};
use sim_formats::scenario::changes::changed;
use sim_formats::trace::TraceFile;

use crate::diagnosis::known::{Known, changes};

/// Maximum number of changes to list that only one side has.
const CHANGES_MAX: usize = 3;

/// The first step with another effect.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Parting {
    /// Step number.
    pub step: usize,
    /// Its effect in the trace.
    pub here: String,
    /// Its effect under the other rules.
    pub otherwise: String,
}

impl Parting {
    /// Returns the first step with different changes. If there is none, returns the first step with a different
    /// sentence.
    pub(super) fn of(here: Side, otherwise: Side) -> Option<Self> {
        let sides = [here, otherwise];
        let steps = steps_apart(&sides);
        let pairs = steps
            .iter()
            .filter_map(|step| step.cells[0].iter().zip(&step.cells[1]).next());
        let pairs: Vec<(&Row, &Row)> = pairs.map(|(here, otherwise)| (*here, *otherwise)).collect();
        let (here, otherwise) = pairs.iter().find(|pair| is_a_change(pair)).or(pairs.first())?;
        Some(Self {
            step: here.step,
            here: told(here, otherwise),
            otherwise: told(otherwise, here),
        })
    }
}

/// Returns the first step of a trace that has another effect with the fix of a bug.
pub fn first_step_changed_by(bug: &Known, trace: &TraceFile) -> Option<usize> {
    let side = |scenario| follow_and_settle("", scenario, trace.pace(), &trace.decisions()).ok();
    let fixed = changed(&trace.scenario, &changes(&bug.shipped_fix));
    Some(Parting::of(side(&trace.scenario)?, side(&fixed)?)?.step)
}

fn is_a_change((here, otherwise): &(&Row, &Row)) -> bool {
    !here.text.lines().skip(1).eq(otherwise.text.lines().skip(1))
}

/// Returns a step with only those changes that the other side does not have.
fn told(row: &Row, other: &Row) -> String {
    let mut lines = row.text.lines();
    let mut told = flat(lines.next().unwrap_or_default());
    let own = lines.filter(|line| !other.text.lines().any(|known| known == *line));
    for line in own.take(CHANGES_MAX) {
        // A note on a line of its own belongs to the line above.
        told += if line.trim_start().starts_with("<- ") { "" } else { "; " };
        told += &flat(line);
    }
    told
}

/// Joins the columns of a line for use in a sentence.
fn flat(line: &str) -> String {
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.split_once("<- ") {
        Some((what, note)) => format!("{} ({})", words(what), words(note)),
        None => words(line),
    }
}
