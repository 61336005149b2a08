//! Chooses the offsets that get a column of their own, and folds the stretches between them.

use std::collections::BTreeSet;
use std::ops::Range;

use models::terms::ids::Offset;

use crate::viewer::scene::{Broker, Scene};

/// The offsets of each column, in ascending order and without gaps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Columns(pub Vec<Range<u32>>);

impl Columns {
    /// Returns at most `count` columns for the logs of these brokers.
    pub fn new(scene: &Scene, brokers: &[&Broker], count: usize) -> Self {
        let holes = || {
            brokers
                .iter()
                .flat_map(|broker| broker.holes())
                .map(|hole| hole.record.offset.0)
        };
        let lost = || scene.lost().map(|lost| lost.offset.0);
        let ends = || brokers.iter().map(|broker| broker.log.end.0);
        let end = ends()
            .chain(holes().chain(lost()).map(|offset| offset + 1))
            .max()
            .unwrap_or(0);
        let start = brokers.iter().map(|broker| broker.log.start.0).min().unwrap_or(0);
        let remote = scene.store.iter().flat_map(|store| &store.ranges);
        let (start, end) = remote.fold((start, end), |(start, end), range| {
            (start.min(range.base.0), end.max(range.end.0))
        });
        let start = if end <= count as u32 {
            0
        } else {
            lost().fold(start, u32::min)
        };
        if end.saturating_sub(start) <= count as u32 {
            return Self((start..).take(count).map(|offset| offset..offset + 1).collect());
        }
        // The offsets that say most come first: a loss, the first difference, the newest record, and then their neighbours.
        let difference = first_difference(brokers);
        let before_difference = difference
            .into_iter()
            .flat_map(|first| [first.saturating_sub(1), first.saturating_sub(2)]);
        let wanted = (lost().take(1).chain(difference).chain([end - 1]))
            .chain(holes().take(1))
            .chain(before_difference)
            .chain((start..end).rev().take(count));
        Self::folded(start..end, wanted, count)
    }

    /// Gives each wanted offset a column, as long as these and the folds between them fit.
    fn folded(all: Range<u32>, wanted: impl Iterator<Item = u32>, count: usize) -> Self {
        let mut chosen = BTreeSet::new();
        for offset in wanted.filter(|offset| all.contains(offset)) {
            if chosen.insert(offset) && Self::around(&all, &chosen).0.len() > count {
                chosen.remove(&offset);
            }
        }
        Self::around(&all, &chosen)
    }

    fn around(all: &Range<u32>, chosen: &BTreeSet<u32>) -> Self {
        let edges = chosen.iter().flat_map(|offset| [*offset, offset + 1]);
        let edges: BTreeSet<u32> = edges.chain([all.start, all.end]).collect();
        Self(
            edges
                .iter()
                .zip(edges.iter().skip(1))
                .map(|(start, end)| *start..*end)
                .collect(),
        )
    }

    /// Returns the column that has only this offset.
    pub fn of(&self, offset: Offset) -> Option<usize> {
        self.0.iter().position(|column| *column == (offset.0..offset.0 + 1))
    }

    /// Returns the distance from the left edge to the boundary before an offset. Within a fold, that is its middle.
    pub fn edge(&self, offset: Offset, column_width: i32) -> i32 {
        let before = self.0.iter().take_while(|column| column.end <= offset.0).count();
        let is_inside = self.0.get(before).is_some_and(|column| column.start < offset.0);
        before as i32 * column_width + if is_inside { column_width / 2 } else { 0 }
    }
}

/// Returns the first offset that one replica lacks, or at which two of them have different records.
fn first_difference(brokers: &[&Broker]) -> Option<u32> {
    let ends = || brokers.iter().map(|broker| broker.log.end);
    let shortest = ends().min().filter(|shortest| Some(*shortest) != ends().max());
    let conflicts = brokers
        .iter()
        .flat_map(|broker| broker.records.values())
        .filter(|record| {
            let mut others = brokers.iter().filter_map(|other| other.records.get(&record.offset));
            others.any(|other| other != *record)
        });
    conflicts
        .map(|record| record.offset)
        .chain(shortest)
        .min()
        .map(|offset| offset.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_offsets_that_say_most_keep_their_columns() {
        let columns = Columns::folded(0..4_820, [4_812, 4_819, 4_811, 4_810, 4_818].into_iter(), 5);
        assert_eq!(
            columns.0,
            [0..4_811, 4_811..4_812, 4_812..4_813, 4_813..4_819, 4_819..4_820]
        );
        assert_eq!([columns.of(Offset(4_812)), columns.of(Offset(7))], [Some(2), None]);
        assert_eq!(
            [0, 7, 4_812, 4_820].map(|offset| columns.edge(Offset(offset), 10)),
            [0, 5, 20, 50]
        );
    }
}
