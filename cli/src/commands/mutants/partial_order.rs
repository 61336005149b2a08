//! Compares the searches of `sim mutants` with those in which steps go first.

use scenarios::bugs::trial::TrialResult;
use serde_json::{Value, json};

use super::Row;
use crate::output::Output;
use crate::output::{Tone, grouped};

/// Prints how many bugs both searches found, and the bugs that only one of them found.
pub fn print(out: &mut Output, rows: &[Row<'_>]) {
    let pairs = || rows.iter().filter_map(|row| Some((row, row.tried.first.as_ref()?)));
    if pairs().next().is_none() {
        return;
    }
    let (mut both, mut states, mut reduced) = (0, 0, 0);
    for (row, first) in pairs().filter(|(row, first)| row.tried.check.found && first.found) {
        both += 1;
        states += row.tried.check.distinct_states;
        reduced += first.distinct_states;
    }
    writeln!(
        out,
        "With --reduce first, the search found {both} of the same {} in {} instead of {} states.",
        pairs().filter(|(row, _)| row.tried.check.found).count(),
        grouped(reduced),
        grouped(states)
    );
    for (row, first) in pairs() {
        let name = &row.bug.name;
        if row.tried.is_missed_by_first() {
            let missed = out.paint(Tone::Bad, "MISSED");
            writeln!(out, "  {missed} {name}: the rule omits the violation");
        } else if first.found && !row.tried.check.found {
            let states = grouped(first.distinct_states);
            writeln!(out, "  also found {name}, in {states} states");
        }
    }
}

/// Returns the search of a bug in which steps go first, unless the rule is off for this bug.
pub fn json(tried: &TrialResult) -> Option<Value> {
    let first = tried.first.as_ref()?;
    Some(json!({
        "found": first.found,
        "missed": tried.is_missed_by_first(),
        "distinct_states": first.distinct_states,
        "exhausted": first.exhausted,
    }))
}
