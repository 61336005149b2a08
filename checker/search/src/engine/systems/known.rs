//! The known states of one partition, with a hash table of their indexes.
//!
//! A library's table cannot read the rows of several look-ups together, and those are a third of a search.

use crate::engine::fingerprints::{PARTITIONS, partition};

const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;
/// Rows of a new table.
const FIRST_ROWS: usize = 16;

/// Spreads a fingerprint. A system can have one whose upper or lower bits hardly vary.
#[inline]
fn spread(fingerprint: u64) -> u64 {
    (fingerprint ^ fingerprint >> 32).wrapping_mul(MULTIPLIER)
}

/// Returns the partition of a fingerprint. Their number is a power of two.
#[inline]
pub(super) fn partition_of(fingerprint: u64, partitions: usize) -> usize {
    partition(spread(fingerprint)) & (partitions - 1)
}

/// Returns the bits of a fingerprint that a row stores. They follow those of the partition.
#[inline]
fn tag(fingerprint: u64) -> u32 {
    (spread(fingerprint) >> (32 - PARTITIONS.ilog2())) as u32
}

#[derive(Clone, Copy)]
struct Row {
    tag: u32,
    index: u32,
}

const FREE: Row = Row {
    tag: 0,
    index: u32::MAX,
};

/// States in the order of their insertion.
pub(super) struct Known<T> {
    pub(super) states: Vec<T>,
    /// Their number is a power of two.
    rows: Vec<Row>,
}

impl<T: Eq> Known<T> {
    pub(super) fn new() -> Self {
        Known {
            states: Vec::new(),
            rows: vec![FREE; FIRST_ROWS],
        }
    }

    /// Reads the row of a fingerprint. Several calls in a row wait for memory only once.
    #[inline]
    pub(super) fn touch(&self, fingerprint: u64) -> u32 {
        self.rows[self.home(tag(fingerprint))].tag
    }

    pub(super) fn contains(&self, fingerprint: u64, state: &T) -> bool {
        self.vacancy(tag(fingerprint), |known| known == state).is_none()
    }

    /// Adds a state. Returns its index if it is new.
    #[inline]
    pub(super) fn insert(&mut self, fingerprint: u64, state: T) -> Option<u32> {
        let tag = tag(fingerprint);
        let row = self.vacancy(tag, |known| *known == state)?;
        let index = self.states.len() as u32;
        self.rows[row] = Row { tag, index };
        self.states.push(state);
        if self.states.len() * 3 > self.rows.len() * 2 {
            self.grow();
        }
        Some(index)
    }

    #[inline]
    fn home(&self, tag: u32) -> usize {
        ((u64::from(tag) * self.rows.len() as u64) >> 32) as usize
    }

    /// Returns the free row for a state, or `None` if it is known.
    #[inline]
    fn vacancy(&self, tag: u32, is_same: impl Fn(&T) -> bool) -> Option<usize> {
        let mut at = self.home(tag);
        loop {
            let row = self.rows[at];
            if row.index == FREE.index {
                return Some(at);
            }
            if row.tag == tag && is_same(&self.states[row.index as usize]) {
                return None;
            }
            at = (at + 1) & (self.rows.len() - 1);
        }
    }

    #[cold]
    fn grow(&mut self) {
        assert!(
            self.rows.len() <= 1 << 31,
            "a partition has fewer than 2 billion states"
        );
        let doubled = vec![FREE; self.rows.len() * 2];
        for row in std::mem::replace(&mut self.rows, doubled) {
            if row.index != FREE.index {
                let at = self.vacancy(row.tag, |_| false).expect("each state is new");
                self.rows[at] = row;
            }
        }
    }
}
