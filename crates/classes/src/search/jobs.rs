//! Shares work between the JVMs, with one thread for each. The results keep the order of their items.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use crate::Error;
use crate::harness::Harness;

pub(super) fn share<Item: Send, Done: Send>(
    harnesses: &mut [Harness],
    items: Vec<Item>,
    work: impl Fn(Item, &mut Harness) -> Result<Done, Error> + Sync,
) -> Result<Vec<Done>, Error> {
    share_with(&(), harnesses, items, |(), item, harness| work(item, harness))
}

/// Like [`share`], and gives each thread its own copy of a value. A setup needs that, because it notes which switches are read.
pub(super) fn share_with<Own: Clone + Send, Item: Send, Done: Send>(
    original: &Own,
    harnesses: &mut [Harness],
    items: Vec<Item>,
    work: impl Fn(&Own, Item, &mut Harness) -> Result<Done, Error> + Sync,
) -> Result<Vec<Done>, Error> {
    let left = Mutex::new(items.into_iter().enumerate());
    let claim = || left.lock().unwrap_or_else(PoisonError::into_inner).next();
    let work_off = |own: Own, harness: &mut Harness| {
        std::iter::from_fn(claim)
            .map(|(at, item)| Ok((at, work(&own, item, harness)?)))
            .collect::<Result<Vec<_>, Error>>()
    };
    let parts: Result<Vec<_>, Error> = std::thread::scope(|scope| {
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
    let done: BTreeMap<usize, Done> = parts?.into_iter().flatten().collect();
    Ok(done.into_values().collect())
}
