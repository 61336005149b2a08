//! The sticky assignors for members with equal subscriptions (KIP-54, KIP-429). Kafka: `AbstractStickyAssignor`.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Ordering;

use super::division::{Division, Library, Place};

impl Division<'_> {
    /// Returns the previous partitions of each member. Of two claims the later generation wins, and equal generations both lose.
    pub(super) fn claims(&self) -> Vec<Vec<Place>> {
        let mut best: BTreeMap<Place, (i32, Option<usize>)> = BTreeMap::new();
        for (at, member) in self.members.iter().enumerate() {
            for place in self.owned(at) {
                let claim = best.entry(place).or_insert((i32::MIN, None));
                match member.generation.cmp(&claim.0) {
                    Ordering::Greater => *claim = (member.generation, Some(at)),
                    Ordering::Equal => claim.1 = None,
                    Ordering::Less => {}
                }
            }
        }
        let mut claims = vec![Vec::new(); self.members.len()];
        for (place, (_, member)) in best {
            member.into_iter().for_each(|member| claims[member].push(place));
        }
        claims
    }

    /// Kafka: `ConstrainedAssignmentBuilder`. Members keep partitions up to their quota, and the rest is dealt in turn.
    pub(super) fn sticky(&mut self, library: Library) {
        let (total, members) = (self.places().len(), self.members.len().max(1));
        let (least, mut larger) = (total / members, total % members);
        let mut claims: Vec<(usize, Vec<Place>)> = self.claims().into_iter().enumerate().collect();
        if library == Library::Java {
            claims = self.hashed.iter().map(|at| core::mem::take(&mut claims[*at])).collect();
        }
        for (member, mut owned) in claims {
            match library {
                // A member keeps the same share of each topic (KAFKA-16277).
                Library::Java => owned.sort_by_key(|(topic, number)| (*number, *topic)),
                Library::Librdkafka => owned.reverse(),
            }
            let has_more = owned.len() > least && larger > 0;
            larger -= usize::from(has_more);
            owned.truncate(least + usize::from(has_more));
            owned.into_iter().for_each(|place| self.give(place, member));
        }
        match library {
            Library::Java => self.deal(least),
            Library::Librdkafka => {
                for place in self.free().into_iter().rev() {
                    self.give(place, self.least_loaded(place.0));
                }
            }
        }
    }

    /// Fills the members below the minimum in turn. The surplus goes to the members in the order in which they reached it.
    fn deal(&mut self, least: usize) {
        let with = |order| {
            (0..self.members.len())
                .filter(|at| self.sizes[*at].cmp(&least) == order)
                .collect()
        };
        let (mut below, mut filled): (VecDeque<usize>, VecDeque<usize>) = (with(Ordering::Less), with(Ordering::Equal));
        for place in self.free() {
            let Some(member) = below.pop_front().or_else(|| filled.pop_front()) else {
                return;
            };
            self.give(place, member);
            match self.sizes[member].cmp(&least) {
                Ordering::Less => below.push_back(member),
                Ordering::Equal => filled.push_back(member),
                Ordering::Greater => {}
            }
        }
    }

    /// Leaves out the partitions that go to a new member while another one owns them. Kafka: `CooperativeStickyAssignor`.
    pub(super) fn withhold_moving(&mut self) {
        let claims = self.claims();
        let owned: BTreeSet<Place> = (0..self.members.len()).flat_map(|member| self.owned(member)).collect();
        self.owners
            .retain(|place, member| !owned.contains(place) || claims[*member].binary_search(place).is_ok());
    }
}
