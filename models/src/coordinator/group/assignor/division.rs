//! The input and the result of an assignor, and the two assignors without memory.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::coordinator::terms::{PartitionCounts, Partitions, TopicPartition};

/// The length of the random part of a classic member's id.
const UUID_LEN: usize = 36;

/// The client library. The sticky assignors of the libraries differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Library {
    /// Kafka's own client.
    Java,
    /// librdkafka, and the clients that use it.
    Librdkafka,
}

/// A member as an assignor sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Subscriber {
    /// `group.instance.id`
    pub instance: Option<String>,
    pub topics: BTreeSet<String>,
    /// The partitions of its last assignment.
    pub owned: Partitions,
    /// The generation of its last assignment.
    pub generation: i32,
}

/// The partitions of each member.
pub type Assignment = BTreeMap<String, Partitions>;

/// A partition: the index of its topic, and its number.
pub(super) type Place = (usize, u32);

/// A subscribed topic.
pub(super) struct Topic<'a> {
    name: &'a String,
    pub(super) count: u32,
    /// The indices of its subscribers, in order.
    pub(super) readers: Vec<usize>,
}

/// An assignment in progress. Members and topics are indices, in the order of their names.
pub(super) struct Division<'a> {
    pub(super) members: Vec<&'a Subscriber>,
    /// The members by the UUID at the end of their ids. This order stands for a hash map of the ids.
    pub(super) hashed: Vec<usize>,
    pub(super) topics: Vec<Topic<'a>>,
    pub(super) owners: BTreeMap<Place, usize>,
    /// The number of partitions of each member.
    pub(super) sizes: Vec<usize>,
}

impl<'a> Division<'a> {
    pub(super) fn new(members: &'a BTreeMap<String, Subscriber>, counts: &'a PartitionCounts) -> Self {
        let mut hashed: Vec<(usize, &String)> = members.keys().enumerate().collect();
        hashed.sort_by_key(|(_, id)| id.get(id.len().checked_sub(UUID_LEN)?..));
        let members: Vec<&Subscriber> = members.values().collect();
        let topics = counts.iter().map(|(name, count)| Topic {
            name,
            count: *count,
            readers: (0..members.len())
                .filter(|at| members[*at].topics.contains(name))
                .collect(),
        });
        Self {
            topics: topics
                .filter(|topic| topic.count > 0 && !topic.readers.is_empty())
                .collect(),
            hashed: hashed.into_iter().map(|(at, _)| at).collect(),
            owners: BTreeMap::new(),
            sizes: vec![0; members.len()],
            members,
        }
    }

    pub(super) fn finish(self, members: &BTreeMap<String, Subscriber>) -> Assignment {
        let mut all = vec![Partitions::new(); members.len()];
        for ((topic, number), member) in self.owners {
            all[member].insert(TopicPartition::new(self.topics[topic].name, number.cast_signed()));
        }
        members.keys().cloned().zip(all).collect()
    }

    pub(super) fn has_equal_topics(&self) -> bool {
        self.members.windows(2).all(|pair| pair[0].topics == pair[1].topics)
    }

    pub(super) fn places_of(&self, topic: usize) -> impl DoubleEndedIterator<Item = Place> + use<> {
        (0..self.topics[topic].count).map(move |number| (topic, number))
    }

    /// Returns all partitions, by topic and number.
    pub(super) fn places(&self) -> Vec<Place> {
        (0..self.topics.len()).flat_map(|topic| self.places_of(topic)).collect()
    }

    /// Returns the partitions without an owner, by topic and number.
    pub(super) fn free(&self) -> Vec<Place> {
        let mut places = self.places();
        places.retain(|place| !self.owners.contains_key(place));
        places
    }

    /// Returns the partitions of a member's last assignment that exist, and that any member subscribes to.
    pub(super) fn owned(&self, member: usize) -> impl Iterator<Item = Place> {
        self.members[member].owned.iter().filter_map(|owned| {
            let topic = self
                .topics
                .binary_search_by(|topic| topic.name.cmp(&owned.topic))
                .ok()?;
            let number = u32::try_from(owned.partition).ok()?;
            (number < self.topics[topic].count).then_some((topic, number))
        })
    }

    pub(super) fn reads(&self, member: usize, topic: usize) -> bool {
        self.topics[topic].readers.binary_search(&member).is_ok()
    }

    /// Returns the first subscriber of a topic with the fewest partitions.
    pub(super) fn least_loaded(&self, topic: usize) -> usize {
        let readers = self.topics[topic].readers.iter().copied();
        readers
            .min_by_key(|member| self.sizes[*member])
            .expect("a topic has a subscriber")
    }

    pub(super) fn give(&mut self, place: Place, member: usize) {
        if let Some(old) = self.owners.insert(place, member) {
            self.sizes[old] -= 1;
        }
        self.sizes[member] += 1;
    }

    /// Returns the static members by instance id, and then the others. Kafka: `AbstractPartitionAssignor.MemberInfo`.
    fn static_first(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.members.len()).collect();
        order.sort_by_key(|at| (self.members[*at].instance.is_none(), &self.members[*at].instance));
        order
    }

    /// Kafka: `RangeAssignor`, of the client and of the coordinator. The first members get the surplus of each topic.
    pub(super) fn range(&mut self) {
        let order = self.static_first();
        for topic in 0..self.topics.len() {
            let readers: Vec<usize> = order.iter().copied().filter(|at| self.reads(*at, topic)).collect();
            let (count, mut left) = (self.topics[topic].count as usize, self.places_of(topic));
            for (at, member) in readers.iter().enumerate() {
                let share = count / readers.len() + usize::from(at < count % readers.len());
                left.by_ref().take(share).for_each(|place| self.give(place, *member));
            }
        }
    }

    /// Kafka: `RoundRobinAssignor`. A member that does not subscribe to the topic is skipped.
    pub(super) fn round_robin(&mut self) {
        let mut circle = self.static_first().into_iter().cycle();
        for place in self.places() {
            if let Some(member) = circle.find(|member| self.reads(*member, place.0)) {
                self.give(place, member);
            }
        }
    }
}
