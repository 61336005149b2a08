//! The default assignor of the consumer protocol. Kafka: `UniformAssignor`.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::ops::Range;

use super::division::{Division, Place};
use crate::coordinator::group::release::Release;

/// Kafka: `UniformHeterogeneousAssignmentBuilder.MAX_ITERATION_COUNT`.
const ROUNDS_MAX: usize = 16;

impl Division<'_> {
    /// Kafka: `UniformHomogeneousAssignmentBuilder`. Members keep their partitions, up to an equal share.
    ///
    /// Kafka has the topics in the order of a hash map of random ids. Here those with the last names come first.
    ///
    /// Differs from Kafka: with the uniform assignor, a member that must give up partitions keeps its lowest ones.
    /// Kafka follows the order of a hash set, which is the same only for small partition numbers.
    pub(super) fn uniform(&mut self, release: Release) {
        let in_order = |mut places: Vec<Place>| {
            places.sort_by_key(|(topic, number)| (Reverse(*topic), *number));
            places
        };
        let (claims, mut free) = (self.claims(), self.places());
        let (least, mut surplus) = (free.len() / claims.len().max(1), free.len() % claims.len().max(1));
        let claimed: BTreeSet<&Place> = claims.iter().flatten().collect();
        free.retain(|place| !claimed.contains(place));
        let (mut free, mut quotas) = (in_order(free), Vec::new());
        for (member, mut owned) in claims.into_iter().map(in_order).enumerate() {
            let is_among_last = self.members.len() - member <= surplus;
            let has_more = surplus > 0 && (owned.len() > least || is_among_last || !release.keeps_surplus);
            surplus -= usize::from(has_more);
            let quota = least + usize::from(has_more);
            free.extend(owned.drain(quota.min(owned.len())..));
            owned.into_iter().for_each(|place| self.give(place, member));
            quotas.push(quota);
        }
        let mut free = free.into_iter();
        for (member, quota) in quotas.into_iter().enumerate() {
            let missing = quota - self.sizes[member];
            free.by_ref().take(missing).for_each(|place| self.give(place, member));
        }
    }

    /// Kafka: `UniformHeterogeneousAssignmentBuilder`. Free partitions go to the least loaded subscribers, and then each topic is balanced.
    pub(super) fn uniform_with_different_topics(&mut self) {
        for (member, owned) in self.claims().into_iter().enumerate() {
            let kept: Vec<Place> = owned.into_iter().filter(|place| self.reads(member, place.0)).collect();
            kept.into_iter().for_each(|place| self.give(place, member));
        }
        // Topics with many partitions for each subscriber come first, then those with few subscribers.
        let mut topics: Vec<usize> = (0..self.topics.len()).collect();
        topics.sort_by(|one, other| {
            let (one, other) = (&self.topics[*one], &self.topics[*other]);
            let load = (other.count as usize * one.readers.len()).cmp(&(one.count as usize * other.readers.len()));
            load.then(one.readers.len().cmp(&other.readers.len()))
        });
        for topic in &topics {
            let mut balancer = Balancer::of(self, *topic);
            for place in self.places_of(*topic) {
                if !self.owners.contains_key(&place) {
                    self.give(place, balancer.next_lightest(&self.sizes));
                }
            }
        }
        topics.retain(|topic| self.topics[*topic].readers.len() > 1);
        let mut last_changed = None;
        for topic in topics.iter().cycle().take(ROUNDS_MAX * topics.len()) {
            if last_changed == Some(topic) {
                return;
            }
            if self.balance(*topic) || last_changed.is_none() {
                last_changed = Some(topic);
            }
        }
    }

    /// Moves the last partitions of a topic from the most loaded owners to the least loaded subscribers. Returns true if one has moved.
    fn balance(&mut self, topic: usize) -> bool {
        let (mut balancer, mut has_moved) = (Balancer::of(self, topic), false);
        let mut owned: BTreeMap<usize, Vec<Place>> = BTreeMap::new();
        for (place, owner) in self.owners.range((topic, 0)..(topic + 1, 0)) {
            owned.entry(*owner).or_default().push(*place);
        }
        while let Some(heaviest) = balancer.next_heaviest(&self.sizes) {
            let Some(place) = owned.get_mut(&heaviest).and_then(Vec::pop) else {
                balancer.exclude_heaviest();
                continue;
            };
            let lightest = balancer.next_lightest(&self.sizes);
            if balancer.heavy_load <= balancer.light_load + 1 {
                break;
            }
            self.give(place, lightest);
            has_moved = true;
        }
        has_moved
    }
}

/// Goes round the least loaded and the most loaded subscribers of a topic. Kafka: `MemberAssignmentBalancer`.
struct Balancer {
    /// The subscribers, by their loads at the start.
    members: Vec<usize>,
    /// The places in `members` of those with `light_load` that have not had their turn. The round starts at 0.
    light: Range<usize>,
    light_load: isize,
    /// The same for `heavy_load`. The round goes downwards from `heavy_end`.
    heavy: Range<usize>,
    heavy_load: isize,
    /// The members from here on have no partition of the topic to give.
    heavy_end: usize,
}

impl Balancer {
    fn of(division: &Division<'_>, topic: usize) -> Self {
        let mut members = division.topics[topic].readers.clone();
        members.sort_by_key(|member| division.sizes[*member]);
        let (end, load) = (members.len(), |at: usize| division.sizes[members[at]].cast_signed());
        Self {
            light: 0..0,
            light_load: load(0) - 1,
            heavy: end..end,
            heavy_load: load(end - 1) + 1,
            heavy_end: end,
            members,
        }
    }

    fn load(&self, at: usize, sizes: &[usize]) -> Option<isize> {
        self.members.get(at).map(|member| sizes[*member].cast_signed())
    }

    fn next_lightest(&mut self, sizes: &[usize]) -> usize {
        if self.light.is_empty() {
            self.light_load += 1;
            while self.load(self.light.end, sizes) == Some(self.light_load) {
                self.light.end += 1;
            }
            self.light.start = 0;
        }
        self.light.start += 1;
        self.members[self.light.start - 1]
    }

    fn next_heaviest(&mut self, sizes: &[usize]) -> Option<usize> {
        if self.heavy.is_empty() {
            let below = |own: &Self| own.load(own.heavy.start.checked_sub(1)?, sizes);
            let next = below(self).filter(|_| self.heavy_end <= self.heavy.start);
            self.heavy_load = next.unwrap_or(self.heavy_load - 1);
            while below(self) == Some(self.heavy_load) {
                self.heavy.start -= 1;
            }
            self.heavy.end = self.heavy_end;
        }
        self.heavy.next_back().map(|at| self.members[at])
    }

    /// Takes the last result of `next_heaviest` out of the rounds.
    fn exclude_heaviest(&mut self) {
        self.heavy_end -= 1;
        self.members.swap(self.heavy.end, self.heavy_end);
    }
}
