//! Hash table from a number and the values of some slots to another number. It compares whole keys.
//!
//! One thread at a time inserts into the original. All copies read its rows without a lock, until the original moves to larger ones.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// The head of an empty row.
const EMPTY: u64 = u64::MAX;
/// Rows of a new table.
const FIRST_ROWS: usize = 1 << 10;
const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

/// Marks a number that stands for the first parts of a long key. All other numbers are smaller.
const INNER: u32 = 1 << 29;
/// Marks a row with four values of a long key.
const FOUR: u32 = 1 << 30;
/// Marks a row with two values of a long key.
const TWO: u32 = 1 << 31;

/// Answers that are never removed.
pub(super) struct Memo {
    /// A look-up reads one row if its values fit into 64 bits, as most do. A longer key has a row for each of its parts.
    rows: Arc<[Row]>,
    /// Number of rows in use. Only the original counts them.
    len: usize,
}

#[repr(align(16))]
struct Row {
    /// The number, followed by the answer. It is written after the values.
    head: AtomicU64,
    values: AtomicU64,
}

/// By number of values: the bits that each of them has in a packed key.
const BITS: [u32; 17] = [32, 32, 32, 21, 16, 12, 10, 9, 8, 7, 6, 5, 5, 4, 4, 4, 4];

/// Returns the values of these slots in 64 bits, if they fit.
#[inline(always)]
fn pack(slots: &[u16], state: &[u32]) -> Option<u64> {
    let bits = *BITS.get(slots.len())?;
    let (mut packed, mut all) = (0, 0);
    for slot in slots {
        let value = u64::from(state[usize::from(*slot)]);
        packed = packed << bits | value;
        all |= value;
    }
    (all >> bits == 0).then_some(packed)
}

/// Splits a long key. Returns the mark and the values of each part.
fn parts(slots: &[u16], state: &[u32]) -> impl Iterator<Item = (u32, u64)> {
    let mut left = slots;
    std::iter::from_fn(move || {
        let part = |(mark, most): (u32, usize)| {
            let (own, rest) = left.split_at(most.min(left.len()));
            Some((mark, pack(own, state).filter(|_| !own.is_empty())?, rest))
        };
        let (mark, values, rest) = [(FOUR, 4), (TWO, 2)].into_iter().find_map(part)?;
        left = rest;
        Some((mark, values))
    })
}

fn empty(rows: usize) -> Arc<[Row]> {
    let row = |_| Row {
        head: AtomicU64::new(EMPTY),
        values: AtomicU64::new(0),
    };
    (0..rows).map(row).collect()
}

/// Returns the answer for a key, or else the empty row where it belongs.
#[inline(always)]
fn find(rows: &[Row], number: u32, values: u64) -> Result<u32, &Row> {
    let mixed = (values ^ u64::from(number).wrapping_mul(MULTIPLIER)).wrapping_mul(MULTIPLIER);
    // The upper bits select the row, so that growing writes the new rows in ascending order.
    let hash = (mixed ^ mixed >> 32).wrapping_mul(MULTIPLIER);
    let mut at = (hash >> (u64::BITS - rows.len().trailing_zeros())) as usize;
    loop {
        let row = &rows[at];
        let head = row.head.load(Ordering::Acquire);
        if (head >> 32) as u32 == number && row.values.load(Ordering::Relaxed) == values {
            return Ok(head as u32);
        }
        if head == EMPTY {
            return Err(row);
        }
        at = (at + 1) & (rows.len() - 1);
    }
}

impl Row {
    fn fill(&self, head: u64, values: u64) {
        self.values.store(values, Ordering::Relaxed);
        self.head.store(head, Ordering::Release);
    }
}

impl Default for Memo {
    fn default() -> Memo {
        Memo {
            rows: empty(FIRST_ROWS),
            len: 0,
        }
    }
}

impl Memo {
    /// Returns the answer for this number and the values of these slots. A number always has the same slots.
    #[inline(always)]
    pub(super) fn get(&self, number: u32, slots: &[u16], state: &[u32]) -> Option<u32> {
        match pack(slots, state) {
            Some(values) => self.get_packed(number, values),
            None => self.get_long(number, slots, state),
        }
    }

    #[inline(always)]
    pub(super) fn get_packed(&self, number: u32, values: u64) -> Option<u32> {
        find(&self.rows, number, values).ok()
    }

    #[inline(never)]
    fn get_long(&self, number: u32, slots: &[u16], state: &[u32]) -> Option<u32> {
        parts(slots, state).try_fold(number, |number, (mark, values)| self.get_packed(mark | number, values))
    }

    /// Adds an answer to the original, unless the key has one.
    pub(super) fn insert(&mut self, number: u32, slots: &[u16], state: &[u32], answer: u32) {
        assert!(number < INNER, "a world has at most 500 million moves");
        if let Some(values) = pack(slots, state) {
            self.insert_packed(number, values, answer);
            return;
        }
        let (mut parts, mut before) = (parts(slots, state).peekable(), number);
        while let Some((mark, values)) = parts.next() {
            let own = parts.peek().map_or(answer, |_| INNER | self.len as u32);
            before = self.insert_packed(mark | before, values, own);
        }
    }

    /// Adds an answer to the original, unless the key has one. Returns the answer of the key.
    pub(super) fn insert_packed(&mut self, number: u32, values: u64, answer: u32) -> u32 {
        match find(&self.rows, number, values) {
            Ok(known) => return known,
            Err(row) => row.fill(u64::from(number) << 32 | u64::from(answer), values),
        }
        self.len += 1;
        if self.len * 2 > self.rows.len() {
            self.grow();
        }
        answer
    }

    /// Lets a copy read the current rows of the original.
    pub(super) fn catch_up(&mut self, original: &Memo) {
        if !Arc::ptr_eq(&self.rows, &original.rows) {
            self.rows = Arc::clone(&original.rows);
        }
    }

    #[cold]
    fn grow(&mut self) {
        assert!(
            self.rows.len() < INNER as usize,
            "a table has at most 250 million answers"
        );
        let rows = empty(self.rows.len() * 2);
        for row in self.rows.iter() {
            let (head, values) = (row.head.load(Ordering::Relaxed), row.values.load(Ordering::Relaxed));
            if head != EMPTY
                && let Err(free) = find(&rows, (head >> 32) as u32, values)
            {
                free.fill(head, values);
            }
        }
        self.rows = rows;
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn a_copy_finds_the_same_answers_and_no_others() {
        let (mut memo, mut copy, mut all) = (Memo::default(), Memo::default(), BTreeMap::new());
        // Keys of one row, of parts with four values, and of parts with two.
        let slots: [&[u16]; 5] = [
            &[1],
            &[2, 0],
            &[0, 1, 1, 1, 1, 1, 1, 2],
            &[0, 3, 2],
            &[3, 0, 1, 2, 0, 3],
        ];
        let case = |at: u32| (at % 5, [at % 7, at / 7, at % 11, at / 50 * 40_000]);
        let values = |number: u32, state: [u32; 4]| {
            let values = slots[number as usize].iter().map(|slot| state[usize::from(*slot)]);
            (number, values.collect::<Vec<u32>>())
        };
        for at in 0..5_000 {
            let (number, state) = case(at);
            memo.insert(number, slots[number as usize], &state, at);
            all.entry(values(number, state)).or_insert(at);
        }
        copy.catch_up(&memo);
        for (number, state) in (0..10_000).map(case) {
            let found = copy.get(number, slots[number as usize], &state);
            assert_eq!(found, all.get(&values(number, state)).copied());
        }
    }

    #[test]
    fn a_copy_sees_later_answers_in_the_rows_that_it_shares() {
        let (mut memo, mut copy) = (Memo::default(), Memo::default());
        copy.catch_up(&memo);
        memo.insert(3, &[0], &[9], 27);
        assert_eq!(copy.get(3, &[0], &[9]), Some(27));
    }
}
