//! Shares independent jobs among threads, until Ctrl-C.

use sim_search::in_order::map_in_order;

use crate::process::interrupt;

/// Returns the results in the order of the jobs, and `None` for the jobs after Ctrl-C.
pub fn in_parallel<J: Sync, R: Send>(jobs: &[J], threads: usize, work: impl Fn(&J) -> R + Sync) -> Vec<Option<R>> {
    map_in_order(jobs, threads, |job| (!interrupt::is_requested()).then(|| work(job)))
}
