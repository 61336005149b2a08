//! Hash table from a number and the values of some slots to another number. It compares whole keys.

/// Marks an empty row.
const EMPTY: u32 = u32::MAX;
/// Rows of a new table.
const FIRST_ROWS: usize = 1 << 10;
const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

/// Answers that are never removed. A copy catches up by copying the newest ones.
pub(super) struct Memo {
    /// The answers whose values fit into 64 bits, as most do. A look-up reads one line of memory.
    rows: Vec<Packed>,
    /// The same in the order of their insertion.
    entries: Vec<Packed>,
    /// Number of entries that have a row.
    placed: usize,
    long: Long,
}

#[derive(Clone, Copy)]
#[repr(align(16))]
struct Packed {
    values: u64,
    number: u32,
    answer: u32,
}

const VACANT: Packed = Packed {
    values: 0,
    number: EMPTY,
    answer: 0,
};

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

/// Returns the row of a key, or the vacant row where it belongs.
#[inline(always)]
fn row_of(rows: &[Packed], number: u32, values: u64) -> usize {
    let mixed = (values ^ u64::from(number).wrapping_mul(MULTIPLIER)).wrapping_mul(MULTIPLIER);
    let mask = rows.len() - 1;
    let mut at = ((mixed ^ mixed >> 32).wrapping_mul(MULTIPLIER) >> 32) as usize & mask;
    while (rows[at].number != number || rows[at].values != values) && rows[at].number != EMPTY {
        at = (at + 1) & mask;
    }
    at
}

impl Memo {
    pub(super) fn new() -> Memo {
        Memo {
            rows: vec![VACANT; FIRST_ROWS],
            entries: Vec::new(),
            placed: 0,
            long: Long::new(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.entries.len() + self.long.entries.len()
    }

    /// Returns the answer for this number and the values of these slots. A number always has the same slots.
    #[inline(always)]
    pub(super) fn get(&self, number: u32, slots: &[u16], state: &[u32]) -> Option<u32> {
        let Some(values) = pack(slots, state) else {
            return self.long.get(number, slots, state);
        };
        let row = &self.rows[row_of(&self.rows, number, values)];
        (row.number != EMPTY).then_some(row.answer)
    }

    /// Adds an answer that is not in the table.
    pub(super) fn insert(&mut self, number: u32, slots: &[u16], state: &[u32], answer: u32) {
        match pack(slots, state) {
            Some(values) => self.entries.push(Packed { values, number, answer }),
            None => self.long.insert(number, slots, state, answer),
        }
        self.place();
    }

    /// Copies the answers that only `newer` has. [`get`](Self::get) finds them after the next [`place`](Self::place).
    pub(super) fn catch_up(&mut self, newer: &Memo) {
        self.entries.extend_from_slice(&newer.entries[self.entries.len()..]);
        self.long.catch_up(&newer.long);
    }

    /// Gives each new entry its row. This is slow, so a thread first releases the lock of the original.
    pub(super) fn place(&mut self) {
        if self.entries.len() * 2 > self.rows.len() {
            self.rows = vec![VACANT; (self.entries.len() * 2).next_power_of_two()];
            self.placed = 0;
        }
        for entry in &self.entries[self.placed..] {
            let at = row_of(&self.rows, entry.number, entry.values);
            self.rows[at] = *entry;
        }
        self.placed = self.entries.len();
    }
}

/// The answers whose values need more than 64 bits.
struct Long {
    rows: Vec<Row>,
    /// Hash and start of each entry.
    entries: Vec<(u64, u32)>,
    /// An entry is the number, the answer, and the values.
    pool: Vec<u32>,
}

#[derive(Clone, Copy)]
struct Row {
    /// The lower half of the hash.
    tag: u32,
    /// Start of the entry.
    start: u32,
}

const FREE: Row = Row { tag: 0, start: EMPTY };

fn hash(number: u32, slots: &[u16], state: &[u32]) -> u64 {
    let mut hash = (u64::from(number) + 1).wrapping_mul(MULTIPLIER);
    for slot in slots {
        hash = (hash.rotate_left(23) ^ u64::from(state[usize::from(*slot)])).wrapping_mul(MULTIPLIER);
    }
    hash ^ (hash >> 32)
}

impl Long {
    fn new() -> Long {
        Long {
            rows: vec![FREE; FIRST_ROWS],
            entries: Vec::new(),
            pool: Vec::new(),
        }
    }

    fn get(&self, number: u32, slots: &[u16], state: &[u32]) -> Option<u32> {
        let hash = hash(number, slots, state);
        let mask = self.rows.len() - 1;
        let mut at = (hash >> 32) as usize & mask;
        loop {
            let row = self.rows[at];
            if row.start == EMPTY {
                return None;
            }
            if row.tag == hash as u32 {
                let entry = &self.pool[row.start as usize..][..slots.len() + 2];
                let mut values = entry[2..].iter().zip(slots);
                if entry[0] == number && values.all(|(value, slot)| *value == state[usize::from(*slot)]) {
                    return Some(entry[1]);
                }
            }
            at = (at + 1) & mask;
        }
    }

    fn insert(&mut self, number: u32, slots: &[u16], state: &[u32], answer: u32) {
        let start = u32::try_from(self.pool.len()).expect("the moves of a world fit into memory");
        self.pool.extend([number, answer]);
        self.pool.extend(slots.iter().map(|slot| state[usize::from(*slot)]));
        self.enter((hash(number, slots, state), start));
    }

    fn enter(&mut self, entry: (u64, u32)) {
        self.entries.push(entry);
        if self.entries.len() * 2 <= self.rows.len() {
            return Self::place(&mut self.rows, entry);
        }
        self.rows = vec![FREE; self.rows.len() * 2];
        for entry in &self.entries {
            Self::place(&mut self.rows, *entry);
        }
    }

    fn place(rows: &mut [Row], (hash, start): (u64, u32)) {
        let mask = rows.len() - 1;
        let mut at = (hash >> 32) as usize & mask;
        while rows[at].start != EMPTY {
            at = (at + 1) & mask;
        }
        rows[at] = Row {
            tag: hash as u32,
            start,
        };
    }

    fn catch_up(&mut self, newer: &Long) {
        self.pool.extend_from_slice(&newer.pool[self.pool.len()..]);
        for at in self.entries.len()..newer.entries.len() {
            self.enter(newer.entries[at]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_finds_the_same_answers_and_no_others() {
        let (mut memo, mut copy) = (Memo::new(), Memo::new());
        let slots = |number: u32| {
            if number.is_multiple_of(3) {
                &[2_u16, 0][..]
            } else if number == 4 {
                // Values from 256 on need a long key.
                &[1; 8][..]
            } else {
                &[1]
            }
        };
        for number in 0..5_000 {
            let state = [number % 7, number / 7, number % 5];
            let key = number % 10;
            if memo.get(key, slots(key), &state).is_none() {
                memo.insert(key, slots(key), &state, number);
            }
            if number.is_multiple_of(1_000) {
                copy.catch_up(&memo);
            }
        }
        copy.catch_up(&memo);
        copy.place();
        assert_eq!(copy.len(), memo.len());
        let mut state = [0; 3];
        for number in 0..5_000 {
            state = [number % 7, number / 7, number % 5];
            let key = number % 10;
            let found = memo.get(key, slots(key), &state).expect("it was inserted");
            assert_eq!(copy.get(key, slots(key), &state), Some(found));
            let first = [found % 7, found / 7, found % 5];
            let equal = |slot: &u16| state[usize::from(*slot)] == first[usize::from(*slot)];
            assert!(found % 10 == key && slots(key).iter().all(equal));
        }
        assert_eq!(memo.get(10, &[1], &state), None);
    }
}
