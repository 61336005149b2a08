//! Shares work between the JVMs, with one thread for each. The results keep the order of their items.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use crate::Error;
use crate::harness::Harness;

/// Gives each thread its own copy of a value. A setup needs that, because it notes which switches are read.
pub(super) fn share_with<Own: Clone + Send, Item: Send, Done: Send>(
    original: &Own,
    harnesses: &mut [Harness],
    items: Vec<Item>,
    work: impl Fn(&Own, Item, &mut Harness) -> Result<Done, Error> + Sync,
) -> Result<Vec<Done>, Error> {
    let left = Mutex::new(items.into_iter().enumerate());
    let claim = || left.lock().unwrap_or_else(PoisonError::into_inner).next();
    let work_off = |own: Own, harness: &mut Harness| {
        let mut done = Vec::new();
        while let Some((at, item)) = claim() {
            let result = work(&own, item, harness);
            if result.is_err() {
                // Each earlier item is claimed already, so the first error does not depend on the number of JVMs.
                while claim().is_some() {}
            }
            done.push((at, result));
        }
        done
    };
    let parts: Vec<_> = std::thread::scope(|scope| {
        let spawn = |harness| {
            let own = original.clone();
            scope.spawn(move || work_off(own, harness))
        };
        let threads: Vec<_> = harnesses.iter_mut().map(spawn).collect();
        let results = threads.into_iter().map(std::thread::ScopedJoinHandle::join);
        results
            .map(|result| result.unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
            .collect()
    });
    let done: BTreeMap<usize, _> = parts.into_iter().flatten().collect();
    done.into_values().collect()
}
