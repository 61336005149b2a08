//! The faults to try, and their orders.

use std::fmt;

use super::fewest::sequences;

/// The number of faults and planned stops in a row up to which all orders are tried.
pub const ALL_ORDERS_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FaultKind {
    /// An operator stops the broker, which hands its partitions over first. Its data survives.
    Stop,
    /// The process ends. Its data survives.
    Kill,
    /// The machine loses power. Records that were not flushed are lost.
    Power,
    /// The disk is lost. The broker returns with an empty one.
    Wipe,
}

impl FaultKind {
    /// All kinds, the mildest first.
    pub(crate) const ALL: [Self; 4] = [Self::Stop, Self::Kill, Self::Power, Self::Wipe];

    /// Returns the word for this kind.
    pub fn name(self) -> &'static str {
        match self {
            Self::Stop => "stop",
            Self::Kill => "kill",
            Self::Power => "power",
            Self::Wipe => "wipe",
        }
    }

    /// Returns true if an operator causes it on purpose.
    pub(crate) fn is_planned(self) -> bool {
        self == Self::Stop
    }

    /// Returns true if records on the disk are lost.
    pub(crate) fn is_hard(self) -> bool {
        match self {
            Self::Stop | Self::Kill => false,
            Self::Power | Self::Wipe => true,
        }
    }
}

/// A fault of one broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Fault {
    pub kind: FaultKind,
    /// The id of the broker.
    pub broker: u32,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.name(), self.broker)
    }
}

/// Returns two orders in which `count` of these brokers can fail: each time the leader, or each time a follower.
fn main_orders(live: &[u32], count: usize) -> Vec<Vec<u32>> {
    let followers_first = live.iter().skip(1).chain(live.first()).copied();
    let mut orders = vec![live[..count].to_vec(), followers_first.take(count).collect()];
    orders.dedup();
    orders
}

/// Returns the orders in which `count` of these brokers can fail. Beyond [`ALL_ORDERS_MAX`], these are only two.
///
/// The first live broker leads. The others are interchangeable, so only the first of them is tried.
pub(crate) fn orders(live: &[u32], count: usize) -> Vec<Vec<u32>> {
    if count > ALL_ORDERS_MAX {
        return main_orders(live, count);
    }
    let mut orders = vec![(Vec::new(), live.to_vec())];
    for _ in 0..count {
        let extended = orders.iter().flat_map(|(failed, live)| {
            (0..live.len().min(2)).map(move |at| {
                let (mut failed, mut live): (Vec<u32>, Vec<u32>) = (failed.clone(), live.clone());
                failed.push(live.remove(at));
                (failed, live)
            })
        });
        orders = extended.collect();
    }
    orders.into_iter().map(|(failed, _)| failed).collect()
}

/// Returns all lists of `count` kinds, those with the fewest unplanned faults first, then those with the fewest hard ones.
pub(crate) fn kind_lists(kinds: &[FaultKind], count: usize) -> Vec<Vec<FaultKind>> {
    let mut lists = sequences(vec![kinds; count]);
    lists.sort_by_key(|list| (unplanned_count(list), hard_count(list)));
    lists
}

/// Returns the number of unplanned faults.
pub(crate) fn unplanned_count(kinds: &[FaultKind]) -> usize {
    kinds.iter().filter(|kind| !kind.is_planned()).count()
}

/// Returns the number of faults after which records on a disk are lost.
pub(crate) fn hard_count(kinds: &[FaultKind]) -> usize {
    kinds.iter().filter(|kind| kind.is_hard()).count()
}

/// Returns the orders in which brokers return. Each of them returns first once: the first one that can lead decides which
/// records remain. Usually, the broker that failed last returns first.
pub(crate) fn restart_orders(failed: &[u32]) -> Vec<Vec<u32>> {
    let last_first: Vec<u32> = failed.iter().rev().copied().collect();
    let beginning_with = |first: &u32| {
        let others = last_first.iter().filter(|id| *id != first);
        [first].into_iter().chain(others).copied().collect()
    };
    last_first.iter().map(beginning_with).collect()
}
