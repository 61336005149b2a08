//! Runs numbered tasks on several threads, with the result that one thread would have.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

/// Returns the result of `work` for each item, in the order of the items.
pub fn map_in_order<I: Sync, T: Send>(items: &[I], jobs: usize, work: impl Fn(&I) -> T + Sync) -> Vec<T> {
    run_in_order(
        0..items.len() as u64,
        jobs,
        |number, _| work(&items[number as usize]),
        |_| false,
    )
}

/// Returns the results of the tasks in their order, up to the first one for which `is_last` returns true.
///
/// A task gets its number, and a function that returns true once its result is no longer needed.
pub fn run_in_order<T: Send>(
    numbers: Range<u64>,
    jobs: usize,
    task: impl Fn(u64, &(dyn Fn() -> bool + Sync)) -> T + Sync,
    is_last: impl Fn(&T) -> bool + Sync,
) -> Vec<T> {
    let (next, end) = (AtomicU64::new(numbers.start), AtomicU64::new(numbers.end));
    let results = Mutex::new(BTreeMap::new());
    let work = || {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            let is_needless = || number >= end.load(Ordering::Relaxed);
            if is_needless() {
                return;
            }
            let result = task(number, &is_needless);
            if is_last(&result) {
                end.fetch_min(number + 1, Ordering::Relaxed);
            }
            results
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .insert(number, result);
        }
    };
    // One job needs no thread, which WebAssembly lacks.
    std::thread::scope(|scope| {
        for _ in numbers.clone().take(jobs).skip(1) {
            scope.spawn(work);
        }
        work();
    });
    let mut results = results.into_inner().unwrap_or_else(PoisonError::into_inner);
    results.split_off(&end.into_inner());
    results.into_values().collect()
}
