//! Shares independent jobs among threads.

use std::sync::atomic::{AtomicUsize, Ordering};

use crate::process::interrupt;

/// Returns the results in the order of the jobs, and `None` for the jobs after Ctrl-C.
pub fn in_parallel<J: Sync, R: Send>(jobs: &[J], threads: usize, work: impl Fn(&J) -> R + Sync) -> Vec<Option<R>> {
    let next = AtomicUsize::new(0);
    let thread = || {
        let mut done = Vec::new();
        while !interrupt::is_requested() {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some(job) = jobs.get(at) else { break };
            done.push((at, work(job)));
        }
        done
    };
    let mut results: Vec<Option<R>> = jobs.iter().map(|_| None).collect();
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..threads.clamp(1, jobs.len().max(1)))
            .map(|_| scope.spawn(thread))
            .collect();
        for thread in threads {
            for (at, result) in thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)) {
                results[at] = Some(result);
            }
        }
    });
    results
}
