//! Bounds the memory of a list of events: it keeps the latest ones, and those around the latest notable ones.

/// Events that are kept at the end.
const RECENT: usize = 16;
/// Notable events that are kept, and the events on each side of them.
const NOTABLE: usize = 4;
const AROUND: usize = 8;

/// Whether a list that has just grown to this length is due to be pruned.
pub(crate) fn is_due(length: usize) -> bool {
    length >= 2 * RECENT && length.is_multiple_of(RECENT)
}

/// Returns the events to keep, each with whether events before it were dropped.
pub(crate) fn prune<T>(events: Vec<T>, is_notable: impl Fn(&T) -> bool) -> impl Iterator<Item = (T, bool)> {
    let notable = (0..events.len()).rev().filter(|at| is_notable(&events[*at]));
    let notable: Vec<usize> = notable.take(NOTABLE).collect();
    let length = events.len();
    let is_kept = move |at: usize| at + RECENT >= length || notable.iter().any(|other| other.abs_diff(at) <= AROUND);
    let numbered = events.into_iter().enumerate();
    numbered.filter_map(move |(at, event)| is_kept(at).then(|| (event, at > 0 && !is_kept(at - 1))))
}

/// Appends to a list that keeps only its latest `most` items.
pub(crate) fn push_latest<T>(list: &mut Vec<T>, item: T, most: usize) {
    if list.len() >= most {
        list.remove(0);
    }
    list.push(item);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_old_notable_event_stays_with_its_neighbours() {
        let kept: Vec<(u32, bool)> = prune((0..100).collect(), |event| *event == 30).collect();
        let expected = (22..=38)
            .chain(84..100)
            .map(|event| (event, event == 22 || event == 84));
        assert_eq!(kept, expected.collect::<Vec<_>>());
    }
}
