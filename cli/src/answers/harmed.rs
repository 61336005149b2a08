//! Reports the acknowledged records that harm to files has cost in a trace, for each command that shows one.

use scenarios::diagnosis::case::Case;
use sim_cluster::losses::{Loss, of_harmed_files};

use crate::process::output::Output;

/// Returns those of a search's trace.
pub fn of_case(case: &Case) -> Vec<Loss> {
    let built = case.built();
    of_harmed_files(built.initial(), &case.found.decisions, |record| built.record(record))
}

/// Prints each loss with its rule, and with the intact copies that are destroyed.
pub fn print(out: &mut Output, losses: &[Loss]) {
    for [records, reason] in losses.iter().map(Loss::sentences) {
        writeln!(out, "\n{records}");
        reason.split("; ").for_each(|clause| writeln!(out, "  {clause}"));
    }
}
