//! The sticky assignors for members with different subscriptions. Kafka: `AbstractStickyAssignor.GeneralAssignmentBuilder`.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use super::division::{Division, Place};

/// The moves of one run.
struct Moves {
    /// The first owner of each partition that has moved.
    origins: BTreeMap<Place, usize>,
    /// The latest owner of each partition among the members of older generations.
    earlier: BTreeMap<Place, usize>,
    /// The members that can get or lose a partition.
    movable: Vec<usize>,
}

impl Division<'_> {
    /// Members keep their partitions, free ones go to the least loaded subscriber, and then partitions move until the group is balanced.
    pub(super) fn sticky_with_different_topics(&mut self) {
        let mut must_revoke = false;
        for (member, owned) in self.claims().into_iter().enumerate() {
            for place in owned {
                if self.reads(member, place.0) {
                    self.give(place, member);
                } else {
                    must_revoke = true;
                }
            }
        }
        let is_fresh = self.owners.is_empty();
        // Topics with few subscribers come first.
        let (mut all, mut free) = (self.places(), self.free());
        for places in [&mut all, &mut free] {
            places.sort_by_key(|place| self.topics[place.0].readers.len());
        }
        for place in &free {
            self.give(*place, self.least_loaded(place.0));
        }
        for places in [&mut all, &mut free] {
            places.retain(|place| self.topics[place.0].readers.len() > 1);
        }
        let mut moves = self.moves();
        let before = (self.owners.clone(), self.sizes.clone(), self.imbalance(&moves));
        if !must_revoke {
            self.reassign(&free, &mut moves);
        }
        if self.reassign(&all, &mut moves) && !is_fresh && self.imbalance(&moves) >= before.2 {
            (self.owners, self.sizes) = (before.0, before.1);
        }
    }

    fn moves(&self) -> Moves {
        let generation = |member: &usize| self.members[*member].generation;
        let newest = self.members.iter().map(|member| member.generation).max();
        let mut older: Vec<usize> = (0..self.members.len())
            .filter(|at| Some(generation(at)) < newest)
            .collect();
        older.sort_by_key(generation);
        let earlier = older.into_iter().flat_map(|member| {
            let owned = self.owned(member).filter(move |place| self.reads(member, place.0));
            owned.map(move |place| (place, member))
        });
        let shares = |member: &usize| {
            let mut topics = self.topics.iter();
            topics.any(|topic| topic.readers.len() > 1 && topic.readers.contains(member))
        };
        Moves {
            origins: BTreeMap::new(),
            earlier: earlier.collect(),
            movable: (0..self.members.len()).filter(shares).collect(),
        }
    }

    /// Returns the sum of the differences in size between all pairs of members.
    fn imbalance(&self, moves: &Moves) -> usize {
        let sizes = || moves.movable.iter().map(|member| self.sizes[*member]);
        sizes()
            .flat_map(|one| sizes().map(move |other| one.abs_diff(other)))
            .sum()
    }

    /// Moves partitions to subscribers that have at least two fewer than the owner. Returns true if one has moved.
    fn reassign(&mut self, places: &[Place], moves: &mut Moves) -> bool {
        let mut has_moved = false;
        loop {
            let mut is_balanced = true;
            for place in places {
                let owner = self.owners[place];
                let candidates = moves
                    .earlier
                    .get(place)
                    .copied()
                    .into_iter()
                    .chain([self.least_loaded(place.0)]);
                let mut lighter = candidates.filter(|member| self.sizes[*member] + 1 < self.sizes[owner]);
                if let Some(member) = lighter.next() {
                    self.move_to(*place, member, moves);
                    (is_balanced, has_moved) = (false, true);
                }
            }
            if is_balanced {
                return has_moved;
            }
        }
    }

    /// Moves a partition, or undoes an opposite move in the same topic instead. Kafka: `getTheActualPartitionToBeMoved`.
    fn move_to(&mut self, place: Place, member: usize, moves: &mut Moves) {
        let source = moves.origins.get(&place).copied().unwrap_or(self.owners[&place]);
        let is_opposite = |(other, origin): &(&Place, &usize)| {
            // Each move must reduce the imbalance, so that the loop ends.
            let helps = self.sizes[source] > self.sizes[member] + 1;
            other.0 == place.0 && **origin == member && self.owners[*other] == source && helps
        };
        let moved = moves
            .origins
            .iter()
            .find(is_opposite)
            .map_or(place, |(other, _)| *other);
        if *moves.origins.entry(moved).or_insert(self.owners[&moved]) == member {
            moves.origins.remove(&moved);
        }
        self.give(moved, member);
    }
}
