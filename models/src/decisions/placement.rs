//! Replica placement for new partitions, as done by KRaft controllers, and by ZooKeeper brokers and the tools.
//! Kafka: `StripedReplicaPlacer`, `AdminUtils.assignReplicasToBrokers`.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use sim_core::{Purpose, Stream};

use crate::Context;
use crate::config::{Config, Placement, PlacementOrder};
use crate::metadata::Cluster;
use crate::terms::ids::{BrokerId, Brokers, Partition, TopicId};
use crate::terms::supplied;

/// Source of random choices. `choose(label, n)` returns a number below `n`.
pub type Choose<'c> = &'c mut dyn FnMut(&'static str, usize) -> usize;

/// Label for the choice of the first broker.
const START: &str = "where the placement begins";

/// Label for the choice of the next broker, in the random order of each later round.
const ORDER: &str = "the next broker of the round";

/// Places the replicas of `partitions` partitions, with the preferred leader first.
///
/// A round has as many partitions as there are brokers. The first round follows ascending ids from a random start, and each later one a
/// new random order. Within a round, each partition starts one broker later.
///
/// This is the placement within one rack. [`Placer`] follows several.
pub fn striped(brokers: &[BrokerId], partitions: usize, copies: usize, choose: Choose<'_>) -> Vec<Brokers> {
    let mut order: Vec<BrokerId> = brokers.to_vec();
    order.sort_unstable();
    let count = order.len();
    let mut rows = Vec::new();
    if count == 0 || copies > count {
        return rows;
    }
    let start = choose(START, count);
    order.rotate_left(start);
    for partition in 0..partitions {
        let first = partition % count;
        // Kafka shuffles only if there is more than one broker.
        if partition > 0 && first == 0 && count > 1 {
            order = shuffled(brokers, choose);
        }
        rows.push((0..copies).map(|at| order[(first + at) % count]).collect());
    }
    rows
}

/// Places replicas as [`striped`] does, but uses fenced brokers only if there are too few unfenced ones. Fenced brokers come last in each
/// row. Returns no rows without an unfenced broker, or for more copies than brokers.
fn unfenced_first(
    unfenced: &[BrokerId],
    fenced: &[BrokerId],
    partitions: usize,
    copies: usize,
    choose: Choose<'_>,
) -> Vec<Brokers> {
    let near = copies.min(unfenced.len());
    if near == 0 || copies > unfenced.len() + fenced.len() {
        return Vec::new();
    }
    let mut rows = striped(unfenced, partitions, near, &mut *choose);
    if copies > near {
        let rest = striped(fenced, partitions, copies - near, choose);
        rows.iter_mut().zip(rest).for_each(|(row, rest)| row.extend(rest));
    }
    rows
}

/// The source of the random choices of a placement.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Origin {
    /// Each choice takes its first alternative, so the first broker leads the first partition.
    #[default]
    FirstBroker,
    /// The choices are drawn from this seed.
    Drawn(u32),
    /// With ZooKeeper: further partitions of a topic whose partition 0 has this first replica.
    ///
    /// Kafka: `AdminZkClient.createNewPartitionsAssignment`.
    Continued(BrokerId),
}

impl Origin {
    /// Asks the driver for a seed, if the controller places these partitions. Searches and scripts supply none.
    pub(crate) fn supplied(cx: &mut Context<'_>, mut partitions: impl Iterator<Item = Partition>) -> Self {
        let config = cx.config();
        let is_chosen = partitions.any(|partition| config.placed(partition).placement == Placement::Chosen);
        if is_chosen && config.placement_order == PlacementOrder::Kafka {
            cx.supplied(supplied::PLACEMENT).map_or(Self::FirstBroker, Self::Drawn)
        } else {
            Self::FirstBroker
        }
    }
}

/// Returns the replicas for new partitions of one topic, either given by the operator or placed. Returns `None` if there are too few
/// brokers.
pub(crate) fn of_new_from(
    origin: Origin,
    config: &Config,
    partitions: &[Partition],
    unfenced: &[BrokerId],
    fenced: &[BrokerId],
) -> Option<Vec<Brokers>> {
    let first = config.placed(*partitions.first()?);
    let rows = match first.placement {
        Placement::Given => partitions
            .iter()
            .map(|id| config.placed(*id).assignment.clone())
            .collect(),
        Placement::Chosen => {
            let copies = first.assignment.len();
            let numbers = first.number as usize..first.number as usize + partitions.len();
            Placer::of(config).place(origin, unfenced, fenced, numbers, copies)
        }
    };
    (rows.len() == partitions.len()).then_some(rows)
}

/// Returns the replicas that the operator gives these partitions in place of those of a deleted topic, if there are any.
pub(crate) fn of_recreated(config: &Config, cluster: &Cluster, partitions: &[Partition]) -> Option<Vec<Brokers>> {
    let topic = config.placed(*partitions.first()?).topic;
    if cluster.topic_id(topic) == TopicId(0) {
        return None;
    }
    partitions
        .iter()
        .map(|id| config.placed(*id).recreated_on.clone())
        .collect()
}

/// Label for the choice of the distance between the first and the second replica.
const SHIFT: &str = "how far behind the first replica the second one is";

/// Places the replicas of the partitions from `from` on, with the preferred leader first, along a fixed order of brokers.
///
/// Each partition starts one broker later. In each round, the second replica is one broker further away. Start and distance are chosen
/// once.
///
/// Kafka: `AdminUtils.assignReplicasToBrokersRackUnaware`; `kafka-reassign-partitions --generate` uses it also with KRaft.
pub fn shifted(order: &[BrokerId], from: usize, partitions: usize, copies: usize, choose: Choose<'_>) -> Vec<Brokers> {
    let count = order.len();
    if count == 0 || copies > count {
        return Vec::new();
    }
    let start = choose(START, count);
    let distance = choose(SHIFT, count);
    let row = |partition: usize| {
        let first = (partition + start) % count;
        let rounds = partition / count - (from.max(1) - 1) / count;
        let next = |at: usize| (first + 1 + (distance + rounds + at) % (count - 1).max(1)) % count;
        core::iter::once(order[first])
            .chain((0..copies - 1).map(|at| order[next(at)]))
            .collect()
    };
    (from..from + partitions).map(row).collect()
}

/// Returns the order in which a broker with ZooKeeper lists the known brokers when it places a new topic. Id 0 comes first, the others
/// follow by their slot in a hash table. The slots depend on the order of arrival. Kafka: `ZkMetadataCache` (a `LongMap`).
pub fn cached(arrivals: &[BrokerId]) -> Vec<BrokerId> {
    let mask = if arrivals.len() <= 3 { 7 } else { 15 };
    let mask = mask.max((arrivals.len() * 2).next_power_of_two() as u32 - 1);
    let mut table: BTreeMap<u32, BrokerId> = BTreeMap::new();
    for id in arrivals.iter().filter(|id| id.0 != 0) {
        let mixed = id.0.wrapping_mul(0x85EB_CA6B);
        let mut slot = (mixed ^ (mixed >> 13)) & mask;
        let mut tries = 0_u32;
        while table.contains_key(&slot) {
            tries += 1;
            slot = slot.wrapping_add(2 * (tries + 1) * tries).wrapping_sub(3) & mask;
        }
        table.insert(slot, *id);
    }
    let zero = arrivals.iter().copied().filter(|id| id.0 == 0);
    zero.chain(table.into_values()).collect()
}

/// The class of Kafka that places replicas.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Algorithm {
    /// `StripedReplicaPlacer`, of a KRaft controller.
    Striped,
    /// `AdminUtils`, of a broker with ZooKeeper.
    Alternating,
}

/// Places replicas in as many racks as possible.
#[derive(Clone, Copy, Debug)]
pub struct Placer<'r> {
    pub algorithm: Algorithm,
    /// The rack of each broker that has one.
    pub racks: &'r BTreeMap<BrokerId, String>,
    pub order: PlacementOrder,
}

impl<'r> Placer<'r> {
    /// Returns the placer of a cluster's controller.
    pub fn of(config: &'r Config) -> Self {
        let algorithm = if config.has_zookeeper() {
            Algorithm::Alternating
        } else {
            Algorithm::Striped
        };
        let (racks, order) = (&config.racks, config.placement_order);
        Self {
            algorithm,
            racks,
            order,
        }
    }

    /// Returns the replicas of the partitions with these numbers.
    ///
    /// Differs from Kafka: with ZooKeeper, the placement of replicas takes the brokers in ascending order. For a new
    /// topic, Kafka takes them in the order of its metadata cache.
    pub fn place(
        self,
        origin: Origin,
        unfenced: &[BrokerId],
        fenced: &[BrokerId],
        numbers: Range<usize>,
        copies: usize,
    ) -> Vec<Brokers> {
        let mut ascending = unfenced.to_vec();
        ascending.sort_unstable();
        let (fixed, mut stream) = match (self.order, origin) {
            (PlacementOrder::Fixed, _) | (_, Origin::FirstBroker) => (0, None),
            (_, Origin::Drawn(seed)) => (0, Some(Stream::new(seed.into(), Purpose::Choices))),
            // Kafka takes this index as the start, and also as the distance to the second replica.
            (_, Origin::Continued(first)) => (ascending.iter().position(|id| *id >= first).unwrap_or(0), None),
        };
        let choose: Choose<'_> = &mut |_, of| stream.as_mut().map_or(fixed, |stream| stream.below(of as u64) as usize);
        let rows = self.across_racks(unfenced, fenced, numbers.clone(), copies, choose);
        rows.unwrap_or_else(|| match (self.algorithm, self.order) {
            (Algorithm::Alternating, PlacementOrder::Kafka) if copies > 0 => {
                shifted(&ascending, numbers.start, numbers.len(), copies, choose)
            }
            _ => unfenced_first(unfenced, fenced, numbers.len(), copies, choose),
        })
    }

    /// Returns `None` if racks do not matter, because these brokers have only one. Returns no rows if there are too few brokers.
    ///
    /// Differs from Kafka: with ZooKeeper, the placement of replicas ignores racks if only some brokers have one. Kafka
    /// refuses to create the topic.
    pub fn across_racks(
        self,
        unfenced: &[BrokerId],
        fenced: &[BrokerId],
        numbers: Range<usize>,
        copies: usize,
        choose: Choose<'_>,
    ) -> Option<Vec<Brokers>> {
        // For a KRaft controller, the brokers without a rack form one more rack.
        let mut racks: BTreeMap<Option<&String>, Rack> = BTreeMap::new();
        for id in unfenced {
            racks.entry(self.racks.get(id)).or_default().unfenced.push(*id);
        }
        for id in fenced {
            racks.entry(self.racks.get(id)).or_default().fenced.push(*id);
        }
        if racks.len() < 2 || (self.algorithm == Algorithm::Alternating && racks.contains_key(&None)) {
            return None;
        }
        if unfenced.is_empty() || copies == 0 || copies > unfenced.len() + fenced.len() {
            return Some(Vec::new());
        }
        let racks: Vec<Rack> = racks.into_values().collect();
        Some(match self.algorithm {
            Algorithm::Striped => striped_racks(racks, numbers.len(), copies, choose),
            Algorithm::Alternating => alternating_racks(&racks, numbers, copies, choose),
        })
    }
}

/// The brokers of a rack, in the order in which they get replicas.
#[derive(Clone, Default)]
struct Rack {
    unfenced: Vec<BrokerId>,
    fenced: Vec<BrokerId>,
}

impl Rack {
    fn brokers(&self) -> impl Iterator<Item = BrokerId> + '_ {
        self.unfenced.iter().chain(&self.fenced).copied()
    }
}

/// Each partition starts one rack later, and takes one broker of each rack in turn. Within a rack, fenced brokers come last.
fn striped_racks(mut racks: Vec<Rack>, partitions: usize, copies: usize, choose: Choose<'_>) -> Vec<Brokers> {
    let round: usize = racks.iter().map(|rack| rack.unfenced.len()).sum();
    let lists = racks.iter_mut().flat_map(|rack| [&mut rack.unfenced, &mut rack.fenced]);
    for brokers in lists.filter(|brokers| !brokers.is_empty()) {
        brokers.sort_unstable();
        let start = choose(START, brokers.len());
        brokers.rotate_left(start);
    }
    let start = choose(START, racks.len());
    racks.rotate_left(start);
    let mut rows = Vec::new();
    for partition in 0..partitions {
        if partition > 0 && partition % round == 0 && round > 1 {
            let places: Vec<usize> = (0..racks.len()).collect();
            racks = shuffled(&places, choose)
                .into_iter()
                .map(|at| racks[at].clone())
                .collect();
            for brokers in racks.iter_mut().map(|rack| &mut rack.unfenced) {
                // The rotation lets other brokers lead in each round, even if all choices take their first alternative.
                *brokers = shuffled(brokers, choose);
                let start = (partition / round) % brokers.len().max(1);
                brokers.rotate_left(start);
            }
        }
        let row = stripe(&racks, copies);
        for brokers in racks.iter_mut().flat_map(|rack| [&mut rack.unfenced, &mut rack.fenced]) {
            if brokers.iter().any(|id| row.contains(id)) {
                brokers.rotate_left(1);
            }
        }
        racks.rotate_left(1);
        rows.push(row);
    }
    rows
}

/// Returns the first broker of each rack, then the second one of each, and so on.
fn interleaved(racks: &[Rack]) -> impl Iterator<Item = (usize, BrokerId)> + '_ {
    let depth = racks.iter().map(|rack| rack.brokers().count()).max().unwrap_or(0);
    let layer = move |level| {
        let numbered = racks.iter().enumerate();
        numbered.filter_map(move |(at, rack)| Some((at, rack.brokers().nth(level)?)))
    };
    (0..depth).flat_map(layer)
}

/// Returns the replicas of one partition. The preferred leader is never fenced.
fn stripe(racks: &[Rack], copies: usize) -> Brokers {
    let leader = racks.iter().find_map(|rack| rack.unfenced.first().copied());
    let others = interleaved(racks).map(|(_, id)| id).filter(|id| Some(*id) != leader);
    leader.into_iter().chain(others).take(copies).collect()
}

/// Leaders follow a list of brokers whose racks alternate. A rack gets a second replica of a partition only after all racks have one.
///
/// Kafka: `AdminUtils.assignReplicasToBrokersRackAware`.
fn alternating_racks(racks: &[Rack], numbers: Range<usize>, copies: usize, choose: Choose<'_>) -> Vec<Brokers> {
    let mut racks = racks.to_vec();
    racks.iter_mut().for_each(|rack| rack.unfenced.sort_unstable());
    let order: Vec<(usize, BrokerId)> = interleaved(&racks).collect();
    let count = order.len();
    let start = choose(START, count);
    let distance = choose(SHIFT, count);
    let earlier_rounds = (numbers.start.max(1) - 1) / count;
    let row = |partition: usize| {
        let first = (partition + start) % count;
        let shift = (distance + partition / count - earlier_rounds) * racks.len();
        let followers = (shift..).map(|step| order[(first + 1 + step % (count - 1)) % count]);
        let mut row = Brokers::new();
        let mut used = BTreeSet::new();
        for (rack, id) in core::iter::once(order[first]).chain(followers) {
            if !row.contains(&id) && (used.insert(rack) || used.len() == racks.len()) {
                row.push(id);
            }
            if row.len() == copies {
                break;
            }
        }
        row
    };
    numbers.map(row).collect()
}

fn shuffled<T: Clone + Ord>(items: &[T], choose: Choose<'_>) -> Vec<T> {
    let mut left: Vec<T> = items.to_vec();
    left.sort_unstable();
    let mut order = Vec::new();
    while !left.is_empty() {
        let at = if left.len() > 1 { choose(ORDER, left.len()) } else { 0 };
        order.push(left.remove(at));
    }
    order
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(partitions: usize, copies: usize, answers: &[usize]) -> Vec<Vec<u32>> {
        let mut answers = answers.iter().copied();
        let brokers: Vec<BrokerId> = (1..=5).map(BrokerId).collect();
        let mut choose = |_: &'static str, of: usize| answers.next().unwrap_or(0).min(of - 1);
        let placed = striped(&brokers, partitions, copies, &mut choose);
        placed.iter().map(|row| row.iter().map(|id| id.0).collect()).collect()
    }

    #[test]
    fn a_round_begins_anywhere_and_goes_one_broker_further_for_each_partition_as_recorded() {
        let expected = [[4, 5, 1], [5, 1, 2], [1, 2, 3], [2, 3, 4], [3, 4, 5], [5, 1, 3]];
        // The second round starts with 5, 1, 3. These are number 5 of [1, 2, 3, 4, 5], 1 of [1, 2, 3, 4], and 2 of [2, 3, 4].
        assert_eq!(rows(6, 3, &[3, 4, 0, 1]), expected);
    }

    #[test]
    fn the_second_replica_is_one_further_away_in_each_round_as_recorded() {
        let order: Vec<BrokerId> = [5, 4, 1, 2, 3].map(BrokerId).to_vec();
        let place = |partitions: usize, copies: usize, answers: [usize; 2]| -> Vec<Vec<u32>> {
            let mut answers = answers.into_iter();
            let mut choose = |_: &'static str, _: usize| answers.next().unwrap_or(0);
            let placed = shifted(&order, 0, partitions, copies, &mut choose);
            placed.iter().map(|row| row.iter().map(|id| id.0).collect()).collect()
        };
        // Topics p0-6x3, p5-5x2, p10-4x1 and p12-7x4 of the recording placement-zk-3.9.
        assert_eq!(
            place(6, 3, [3, 3]),
            [[2, 1, 3], [3, 2, 5], [5, 3, 4], [4, 5, 1], [1, 4, 2], [2, 3, 5]]
        );
        assert_eq!(place(5, 2, [1, 2]), [[4, 3], [1, 5], [2, 4], [3, 1], [5, 2]]);
        assert_eq!(place(4, 1, [3, 0]), [[2], [3], [5], [4]]);
        let sevens = place(7, 4, [1, 1]);
        assert_eq!(sevens[0], [4, 2, 3, 5]);
        assert_eq!(sevens[5..], [[4, 3, 5, 1], [1, 5, 4, 2]]);
    }

    #[test]
    fn a_broker_with_zookeeper_lists_brokers_in_the_order_of_a_hash_table_as_recorded() {
        #[track_caller]
        fn check(arrivals: &[u32], order: &[u32]) {
            let arrivals: Vec<BrokerId> = arrivals.iter().map(|id| BrokerId(*id)).collect();
            let got: Vec<u32> = cached(&arrivals).iter().map(|id| id.0).collect();
            assert_eq!(got, order);
        }
        check(&[1, 2, 3], &[2, 3, 1]);
        check(&[0, 1, 2], &[0, 2, 1]);
        check(&[1, 2, 3, 4], &[1, 4, 2, 3]);
        check(&[1, 2, 3, 4, 5], &[5, 1, 4, 2, 3]);
        check(&[4, 1, 2, 3, 5], &[5, 4, 1, 2, 3]);
    }

    /// Places replicas on brokers 0, 1 and so on. Each letter is the rack of one broker, and a capital one is fenced.
    fn in_racks(algorithm: Algorithm, letters: &str, partitions: usize, copies: usize) -> Vec<Vec<u32>> {
        let brokers = || (0..).map(BrokerId).zip(letters.chars());
        let racks = brokers()
            .map(|(id, letter)| (id, letter.to_lowercase().collect()))
            .collect();
        let those = |fenced: bool| -> Vec<BrokerId> {
            let chosen = brokers().filter(|(_, letter)| letter.is_uppercase() == fenced);
            chosen.map(|(id, _)| id).collect()
        };
        let placer = Placer {
            algorithm,
            racks: &racks,
            order: PlacementOrder::Kafka,
        };
        let rows = placer.place(Origin::FirstBroker, &those(false), &those(true), 0..partitions, copies);
        rows.iter().map(|row| row.iter().map(|id| id.0).collect()).collect()
    }

    #[test]
    fn racks_alternate_as_in_the_example_of_admin_utils() {
        let expected = [
            [0, 3, 1],
            [3, 1, 5],
            [1, 5, 4],
            [5, 4, 2],
            [4, 2, 0],
            [2, 0, 3],
            [0, 4, 2],
        ];
        assert_eq!(in_racks(Algorithm::Alternating, "accbba", 7, 3), expected);
    }

    #[test]
    fn a_rack_of_fenced_brokers_gets_replicas_but_no_leader() {
        assert_eq!(in_racks(Algorithm::Striped, "Abbc", 2, 3), [[1, 0, 3], [2, 3, 0]]);
    }

    #[test]
    fn each_partition_has_different_brokers_in_as_many_racks_as_possible() {
        for algorithm in [Algorithm::Striped, Algorithm::Alternating] {
            for letters in ["ab", "aabb", "aaaab", "aabbcc", "abbbbcd"] {
                let racks_of =
                    |row: &[u32]| -> BTreeSet<u8> { row.iter().map(|id| letters.as_bytes()[*id as usize]).collect() };
                let racks = letters.bytes().collect::<BTreeSet<u8>>().len();
                for copies in 1..=letters.len() {
                    let rows = in_racks(algorithm, letters, 20, copies);
                    assert_eq!(rows.len(), 20);
                    for row in rows {
                        assert_eq!(row.iter().collect::<BTreeSet<_>>().len(), copies, "{letters}: {row:?}");
                        assert_eq!(racks_of(&row).len(), racks.min(copies), "{letters}: {row:?}");
                    }
                }
                assert!(in_racks(algorithm, letters, 1, letters.len() + 1).is_empty());
            }
        }
    }

    #[test]
    fn more_copies_than_brokers_cannot_be_placed() {
        assert!(rows(1, 6, &[]).is_empty());
    }

    #[test]
    fn fenced_brokers_get_replicas_only_where_the_others_do_not_suffice() {
        let place = |unfenced: &[u32], fenced: &[u32], copies| -> Vec<Vec<u32>> {
            let ids = |list: &[u32]| -> Vec<BrokerId> { list.iter().map(|id| BrokerId(*id)).collect() };
            let rows = unfenced_first(&ids(unfenced), &ids(fenced), 2, copies, &mut |_, _| 0);
            rows.iter().map(|row| row.iter().map(|id| id.0).collect()).collect()
        };
        assert_eq!(place(&[2, 3], &[1], 2), [[2, 3], [3, 2]]);
        assert_eq!(place(&[2, 3], &[1], 3), [[2, 3, 1], [3, 2, 1]]);
        assert!(place(&[2, 3], &[1], 4).is_empty());
        assert!(place(&[], &[1, 2], 1).is_empty());
    }
}
