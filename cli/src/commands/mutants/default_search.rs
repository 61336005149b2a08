//! Compares the searches of `sim mutants` with the default search of `sim check`, which is symbolic.

use scenarios::bugs::trial::TrialResult;
use serde_json::{Value, json};
use sim_core::words::grouped;

use super::Row;
use crate::process::output::{Output, Tone};

/// Prints how many bugs both searches found, and the bugs that only one of them found.
pub fn print(out: &mut Output, rows: &[Row<'_>]) {
    let pairs = || rows.iter().filter_map(|row| Some((row, row.tried.first.as_ref()?)));
    if pairs().next().is_none() {
        return;
    }
    writeln!(
        out,
        "The default search of `sim check` found {} of the same {}.",
        pairs()
            .filter(|(row, default)| row.tried.check.found && default.found)
            .count(),
        pairs().filter(|(row, _)| row.tried.check.found).count(),
    );
    for (row, first) in pairs() {
        let name = &row.bug.name;
        if row.tried.is_missed_by_first() {
            let missed = out.paint(Tone::Bad, "MISSED");
            writeln!(out, "  {missed} {name}: it has seen all states without the violation");
        } else if first.found && !row.tried.check.found {
            let states = grouped(first.distinct_states);
            writeln!(out, "  also found {name}, in {states} states");
        }
    }
}

/// Returns the default search of a bug, unless a setting selects a reduction.
pub fn json(tried: &TrialResult) -> Option<Value> {
    let first = tried.first.as_ref()?;
    Some(json!({
        "found": first.found,
        "missed": tried.is_missed_by_first(),
        "distinct_states": first.distinct_states,
        "exhausted": first.exhausted,
    }))
}
