//! Iteration orders of the hash tables of Java and Scala. Depends only on `core` and `alloc`.
//!
//! Kafka prints lists and stores ISRs in the iteration order of a hash table. The order is a function of the elements and
//! of the table's size, so it can be computed.

use alloc::vec::Vec;
use core::iter;

/// Returns Java's `String.hashCode`, over UTF-16 units.
pub fn string_hash(text: &str) -> i32 {
    text.encode_utf16()
        .fold(0, |hash: i32, unit| hash.wrapping_mul(31).wrapping_add(i32::from(unit)))
}

/// Returns Kafka's `TopicPartition.hashCode`.
pub(crate) fn topic_partition_hash(topic: &str, partition: u32) -> i32 {
    let partition = partition.cast_signed();
    let of_partition = 31_i32.wrapping_add(partition).wrapping_mul(31);
    of_partition.wrapping_add(string_hash(topic))
}

/// The initial size of a Java hash table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum InitialTable {
    /// `new HashMap<>()`: 16 buckets.
    Default,
    /// `new HashMap<>(n)`: the next power of two.
    SizedFor(usize),
}

impl InitialTable {
    /// Returns the number of buckets with `len` elements. The table doubles when more than three quarters are full.
    fn buckets_with(self, len: usize) -> usize {
        let initial = match self {
            InitialTable::Default => 16,
            InitialTable::SizedFor(expected) => expected.next_power_of_two(),
        };
        iter::successors(Some(initial), |buckets| Some(buckets * 2))
            .find(|buckets| len <= threshold(*buckets))
            .expect("doubling reaches every length that fits into memory")
    }
}

/// Returns three quarters of the buckets, rounded down, as Java's `HashMap.resize` does.
fn threshold(buckets: usize) -> usize {
    buckets / 2 + buckets / 4
}

/// Returns the bucket of a hash in a Java `HashMap`. `buckets` is a power of two.
pub(crate) fn bucket(hash: i32, buckets: usize) -> usize {
    let hash = hash.cast_unsigned();
    (hash ^ (hash >> 16)) as usize & (buckets - 1)
}

/// Returns the elements in the iteration order of a Java `HashMap` or `HashSet`, after insertion in the given order.
///
/// Differs from Kafka: tools imitate the order of Java's hash tables, except that a bucket with more than eight
/// elements keeps its insertion order. Java enlarges the table or uses a tree, so such rows can appear in another
/// order.
pub fn hash_map_order<T>(items: Vec<T>, initial: InitialTable, hash: impl Fn(&T) -> i32) -> Vec<T> {
    let buckets = initial.buckets_with(items.len());
    let mut ordered = items;
    ordered.sort_by_key(|item| bucket(hash(item), buckets));
    ordered
}

/// The type of set in which a leader keeps its ISR. It determines the order of a changed ISR.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum IsrSet {
    /// Up to 4.1: an immutable Scala set. It keeps the insertion order of up to four elements, and has hash order from five
    /// on.
    Immutable,
    /// From 4.2 on (KAFKA-19301): a mutable Scala hash set for each proposal.
    Mutable,
}

/// A change of the ISR that a leader proposes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum IsrChange<'a, Id> {
    /// Adds a follower that has caught up.
    Expand(Id),
    /// Removes followers that have fallen behind.
    Shrink(&'a [Id]),
}

/// Maximum size of an immutable Scala set that keeps the insertion order.
const SMALL_SET_LEN: usize = 4;

/// Returns the ISR that a leader proposes when it changes the ISR `current`.
///
/// Applies only to changes by the leader. An ISR from a controller keeps its own order. Recorded in `isr-order-*` for ids 1
/// to 5. Other orders follow from Scala's library, version 2.13.
pub fn propose_isr_order<Id>(set: IsrSet, current: &[Id], change: IsrChange<'_, Id>) -> Vec<Id>
where
    Id: Copy + PartialEq + Into<i32>,
{
    let proposed: Vec<Id> = match change {
        IsrChange::Expand(joining) => current
            .iter()
            .copied()
            .filter(|id| *id != joining)
            .chain(iter::once(joining))
            .collect(),
        IsrChange::Shrink(leaving) => current.iter().copied().filter(|id| !leaving.contains(id)).collect(),
    };
    match (set, change) {
        // A hash set of five elements stays a hash set when it shrinks.
        (IsrSet::Immutable, _) if current.len().max(proposed.len()) > SMALL_SET_LEN => trie_order(proposed, 0),
        (IsrSet::Immutable, _) => proposed,
        (IsrSet::Mutable, IsrChange::Expand(_)) => scala_table_order(proposed, 8),
        (IsrSet::Mutable, IsrChange::Shrink(_)) => scala_table_order(proposed, 16),
    }
}

/// Scrambles the hash of an element, as Scala's `Hashing.improve` does for immutable sets. Different ints have different
/// results.
fn improve(id: i32) -> u32 {
    let id = id.cast_unsigned();
    let mut hash = id.wrapping_add(!(id << 9));
    hash ^= hash >> 14;
    hash = hash.wrapping_add(hash << 4);
    hash ^ (hash >> 10)
}

/// Number of hash bits for each level of the trie.
const TRIE_BITS: u32 = 5;

/// Returns the iteration order of Scala 2.13's `immutable.HashSet` for numbers.
fn trie_order<Id: Copy + Into<i32>>(ids: Vec<Id>, shift: u32) -> Vec<Id> {
    trie(ids, shift, &|id| (*id).into())
}

/// Returns the iteration order of Scala 2.13's `immutable.HashMap`. Elements with a slot of their own come first. Elements in
/// shared slots follow, ordered by the next level.
fn trie<T>(items: Vec<T>, shift: u32, hash: &dyn Fn(&T) -> i32) -> Vec<T> {
    let mut slots: Vec<Vec<T>> = iter::repeat_with(Vec::new).take(1 << TRIE_BITS).collect();
    for item in items {
        let slot = (improve(hash(&item)) >> shift) as usize % slots.len();
        slots[slot].push(item);
    }
    let (crowded, alone): (Vec<_>, Vec<_>) = slots.into_iter().partition(|slot| slot.len() > 1);
    let deeper = crowded.into_iter().flat_map(|slot| trie(slot, shift + TRIE_BITS, hash));
    alone.into_iter().flatten().chain(deeper).collect()
}

/// Returns the elements in the iteration order of an immutable Scala map. Up to four elements keep their order.
pub(crate) fn scala_map_order<T>(items: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    if items.len() > SMALL_SET_LEN {
        trie(items, 0, &hash)
    } else {
        items
    }
}

/// Returns the iteration order of Scala 2.13's `mutable.HashSet`: by bucket, then by hash. The table grows when the next
/// element would fill three quarters.
fn scala_table_order<Id: Copy + Into<i32>>(ids: Vec<Id>, initial: u32) -> Vec<Id> {
    let mut buckets = initial;
    while ids.len() >= threshold(buckets as usize) {
        buckets *= 2;
    }
    let place = |id: &Id| {
        let id = (*id).into().cast_unsigned();
        let hash = id ^ (id >> 16);
        (hash & (buckets - 1), hash.cast_signed())
    };
    let mut ordered = ids;
    ordered.sort_by_key(place);
    ordered
}

#[cfg(test)]
mod tests {
    use super::{InitialTable, IsrChange, IsrSet, hash_map_order, propose_isr_order, string_hash};
    use super::{topic_partition_hash, trie_order};

    fn expand(set: IsrSet, current: &[i32], joining: i32) -> Vec<i32> {
        propose_isr_order(set, current, IsrChange::Expand(joining))
    }

    fn shrink(set: IsrSet, current: &[i32], leaving: i32) -> Vec<i32> {
        propose_isr_order(set, current, IsrChange::Shrink(&[leaving]))
    }

    #[test]
    fn strings_hash_as_in_java() {
        assert_eq!(string_hash(""), 0);
        assert_eq!(string_hash("orders"), -1_008_770_331);
        assert_eq!(string_hash("주문"), 1_642_940);
    }

    #[test]
    fn a_table_doubles_when_more_than_three_quarters_are_full() {
        let default = |len| InitialTable::Default.buckets_with(len);
        assert_eq!(
            [default(0), default(12), default(13), default(24), default(25)],
            [16, 16, 32, 32, 64]
        );
        let sized = |len| InitialTable::SizedFor(len).buckets_with(len);
        assert_eq!(
            [sized(1), sized(2), sized(3), sized(4), sized(12), sized(13)],
            [2, 4, 4, 8, 16, 32]
        );
    }

    #[test]
    fn partitions_of_a_lab_come_as_2_0_1() {
        let order = hash_map_order(vec![0, 1, 2], InitialTable::Default, |p| {
            topic_partition_hash("skcc-college", *p)
        });
        assert_eq!(order, [2, 0, 1]);
    }

    #[test]
    fn six_partitions_of_a_group_come_as_recorded() {
        let order = hash_map_order((0..6).collect(), InitialTable::Default, |p| {
            topic_partition_hash("t6", *p)
        });
        assert_eq!(order, [3, 2, 1, 0, 5, 4]);
    }

    #[test]
    fn up_to_four_members_of_an_immutable_set_keep_their_order() {
        assert_eq!(expand(IsrSet::Immutable, &[1, 3], 2), [1, 3, 2]);
        assert_eq!(expand(IsrSet::Immutable, &[9, 3, 1], 2), [9, 3, 1, 2]);
        assert_eq!(shrink(IsrSet::Immutable, &[3, 1, 2], 1), [3, 2]);
    }

    #[test]
    fn five_members_of_an_immutable_set_come_in_hash_order_and_stay_so() {
        assert_eq!(expand(IsrSet::Immutable, &[3, 5, 2, 4], 1), [5, 1, 2, 3, 4]);
        assert_eq!(shrink(IsrSet::Immutable, &[3, 1, 5, 2, 4], 4), [5, 1, 2, 3]);
    }

    #[test]
    fn the_trie_hands_out_seventeen_brokers_in_the_known_order() {
        let order = trie_order((0..17).collect::<Vec<i32>>(), 0);
        assert_eq!(order, [0, 5, 10, 14, 1, 6, 9, 13, 2, 12, 7, 3, 16, 11, 8, 4, 15]);
    }

    #[test]
    fn a_mutable_set_lists_by_bucket() {
        assert_eq!(expand(IsrSet::Mutable, &[3, 2], 1), [1, 2, 3]);
        assert_eq!(expand(IsrSet::Mutable, &[3, 5, 2, 4], 1), [1, 2, 3, 4, 5]);
        assert_eq!(expand(IsrSet::Mutable, &[7, 8], 9), [8, 9, 7]);
        assert_eq!(expand(IsrSet::Mutable, &[1, 2], 9), [1, 9, 2]);
        assert_eq!(shrink(IsrSet::Mutable, &[9, 2, 1], 2), [1, 9]);
        assert_eq!(shrink(IsrSet::Mutable, &[16, 2, 1], 2), [16, 1]);
    }

    #[test]
    fn the_table_of_a_mutable_set_doubles_at_six_and_at_twelve_members() {
        let ids = |last: i32| (1..=last).collect::<Vec<_>>();
        assert_eq!(expand(IsrSet::Mutable, &[8, 1, 2, 3], 9), [8, 1, 9, 2, 3]);
        assert_eq!(expand(IsrSet::Mutable, &[8, 1, 2, 3, 4], 9), [1, 2, 3, 4, 8, 9]);
        assert_eq!(expand(IsrSet::Mutable, &ids(10), 16)[0], 16);
        assert_eq!(expand(IsrSet::Mutable, &ids(11), 16)[0], 1);
    }
}
