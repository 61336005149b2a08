//! Compares the searches of `sim mutants` with those in which steps go first.

use scenarios::bugs::trial::Tried;
use serde::Serialize;

use super::{Call, Row};
use crate::output::{Tone, grouped};

/// Prints how many bugs both searches found, and the bugs that only one of them found.
pub fn print(call: &mut Call<'_>, rows: &[Row<'_>]) {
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
    call.out.line(format_args!(
        "With --reduce first, the search found {both} of the same {} in {} instead of {} states.",
        pairs().filter(|(row, _)| row.tried.check.found).count(),
        grouped(reduced),
        grouped(states)
    ));
    for (row, first) in pairs() {
        let name = &row.bug.name;
        if row.tried.is_missed_by_first() {
            let missed = call.out.paint(Tone::Bad, "MISSED");
            call.out
                .line(format_args!("  {missed} {name}: the rule omits the violation"));
        } else if first.found && !row.tried.check.found {
            let states = grouped(first.distinct_states);
            call.out.line(format_args!("  also found {name}, in {states} states"));
        }
    }
}

/// The search of a bug in which steps go first.
#[derive(Serialize)]
pub struct JsonFirst {
    found: bool,
    missed: bool,
    distinct_states: u64,
    exhausted: bool,
}

impl JsonFirst {
    /// Returns `None` if the rule is off for this bug.
    pub fn of(tried: &Tried) -> Option<Self> {
        tried.first.as_ref().map(|first| Self {
            found: first.found,
            missed: tried.is_missed_by_first(),
            distinct_states: first.distinct_states,
            exhausted: first.exhausted,
        })
    }
}
