//! The fingerprints of the states of one partition: all 64 bits of each, in six bytes.
//!
//! A large set consists of lines of ten places. `fingerprint * lines` has two parts: the upper one selects the line, the lower one
//! is stored without its last bits. Both together determine the fingerprint. A fingerprint whose line is full goes to one of the next
//! three, and its place says so.

use std::io;

use super::checkpoint::{Reader, Writer};

/// Number of partitions. The upper bits of a fingerprint select its partition.
pub(super) const PARTITIONS: usize = 16;
/// Bits of a fingerprint that select its partition.
const PARTITION_BITS: u32 = PARTITIONS.trailing_zeros();
/// Places of a line.
const PLACES: usize = 10;
/// The lower bits of a place: a part of the fingerprint. The upper two are the distance from its own line.
const REST_BITS: u32 = 46;
/// Maximum distance from the own line.
const DISTANCE_MAX: u64 = 3;
/// The fewest lines for which the rest of a fingerprint has at most [`REST_BITS`] bits.
const LINES_MIN: usize = 1 << (64 - PARTITION_BITS - REST_BITS);
/// Maximum length of a small set. Its rows then need about the memory of the smallest large set.
const FEW_MAX: usize = LINES_MIN * 6;
/// Rows of a new set.
const FIRST_ROWS: usize = 1 << 8;

/// Returns the partition of a fingerprint.
#[inline]
pub(super) fn partition(fingerprint: u64) -> usize {
    (fingerprint >> (64 - PARTITION_BITS)) as usize
}

/// Fingerprints of one partition.
pub(super) enum Fingerprints {
    /// Up to some thousands of them, with zero for free rows.
    Few(Few),
    /// More of them.
    Many(Many),
}

impl Fingerprints {
    pub(super) fn new() -> Fingerprints {
        Fingerprints::Few(Few {
            rows: vec![0; FIRST_ROWS],
            len: 0,
        })
    }

    /// Reads the memory that [`insert`](Self::insert) needs. Several calls in a row wait for memory only once.
    #[inline]
    pub(super) fn touch(&self, fingerprint: u64) -> u64 {
        match self {
            Self::Few(few) => few.rows[few.home(fingerprint)],
            Self::Many(many) => u64::from(many.lines[many.home(fingerprint).0].low[0]),
        }
    }

    /// Adds a fingerprint. Returns whether it is new.
    #[inline]
    pub(super) fn insert(&mut self, fingerprint: u64) -> bool {
        match self {
            Self::Many(many) => many.insert(fingerprint),
            Self::Few(few) => {
                let is_new = few.insert(fingerprint);
                if few.len > FEW_MAX {
                    self.convert();
                }
                is_new
            }
        }
    }

    #[cold]
    fn convert(&mut self) {
        let Self::Few(few) = self else { return };
        let mut many = Many::new(LINES_MIN);
        for fingerprint in few.rows.iter().filter(|row| **row != 0) {
            many.insert(*fingerprint);
        }
        *self = Self::Many(many);
    }

    /// Writes the set as it is in memory.
    pub(super) fn save(&self, out: &mut Writer) -> io::Result<()> {
        match self {
            Self::Few(few) => {
                out.number(0)?;
                out.number(few.rows.len() as u64)?;
                few.rows.iter().try_for_each(|row| out.number(*row))
            }
            Self::Many(many) => {
                out.number(many.lines.len() as u64)?;
                many.lines.iter().try_for_each(|line| line.save(out))
            }
        }
    }

    /// Reads what [`save`](Self::save) wrote.
    pub(super) fn restore(input: &mut Reader) -> io::Result<Fingerprints> {
        let lines = input.number()? as usize;
        if lines == 0 {
            let rows = input.number()?;
            let rows = (0..rows).map(|_| input.number()).collect::<io::Result<Vec<u64>>>()?;
            let len = rows.iter().filter(|row| **row != 0).count();
            return Ok(Fingerprints::Few(Few { rows, len }));
        }
        let mut many = Many::new(lines);
        for line in &mut many.lines {
            *line = Line::restore(input)?;
            many.len += line.len as usize;
        }
        Ok(Fingerprints::Many(many))
    }

    /// The occupied memory in bytes.
    pub(super) fn bytes(&self) -> u64 {
        match self {
            Self::Few(few) => few.rows.len() as u64 * 8,
            Self::Many(many) => many.lines.len() as u64 * 64,
        }
    }

    /// The additional memory that this many new fingerprints may need, in bytes.
    pub(super) fn growth(&self, more: usize) -> u64 {
        match self {
            Self::Few(few) if few.len + more > FEW_MAX => LINES_MIN as u64 * 64,
            Self::Few(few) if few.has_room(more) => 0,
            Self::Few(few) => (few.len + more) as u64 * 16,
            Self::Many(many) if (many.len + more) * 5 <= many.lines.len() * PLACES * 4 => 0,
            Self::Many(many) => many.more_lines() as u64 * 64,
        }
    }
}

/// A small set: one row for each fingerprint.
pub(super) struct Few {
    rows: Vec<u64>,
    len: usize,
}

impl Few {
    #[inline]
    fn home(&self, fingerprint: u64) -> usize {
        (((fingerprint << PARTITION_BITS >> 32) * self.rows.len() as u64) >> 32) as usize
    }

    fn has_room(&self, more: usize) -> bool {
        (self.len + more) * 5 <= self.rows.len() * 4
    }

    #[inline]
    fn insert(&mut self, fingerprint: u64) -> bool {
        // Zero marks a free row. One fingerprint of all counts as its neighbour.
        let fingerprint = fingerprint.max(1);
        let mut row = self.home(fingerprint);
        while self.rows[row] != 0 {
            if self.rows[row] == fingerprint {
                return false;
            }
            row = if row + 1 == self.rows.len() { 0 } else { row + 1 };
        }
        self.rows[row] = fingerprint;
        self.len += 1;
        if !self.has_room(0) {
            self.grow();
        }
        true
    }

    /// Adds a quarter of the rows. Rows are nearly in the order of their fingerprints, so both lists are read and written in order.
    #[cold]
    fn grow(&mut self) {
        let larger = vec![0; self.rows.len() / 4 * 5];
        let rows = std::mem::replace(&mut self.rows, larger);
        self.len = 0;
        for fingerprint in rows.into_iter().filter(|row| *row != 0) {
            self.insert(fingerprint);
        }
    }
}

/// A line of memory.
#[repr(align(64))]
#[derive(Clone, Copy)]
struct Line {
    low: [u32; PLACES],
    high: [u16; PLACES],
    /// Number of occupied places.
    len: u32,
}

const FREE: Line = Line {
    low: [0; PLACES],
    high: [0; PLACES],
    len: 0,
};

impl Line {
    fn save(&self, out: &mut Writer) -> io::Result<()> {
        let places = self.low.iter().zip(&self.high).take(self.len as usize);
        out.number(self.len.into())?;
        places
            .map(|(low, high)| u64::from(*high) << 32 | u64::from(*low))
            .try_for_each(|place| out.number(place))
    }

    fn restore(input: &mut Reader) -> io::Result<Line> {
        let mut line = Line {
            len: input.number()? as u32,
            ..FREE
        };
        for place in 0..line.len as usize {
            let number = input.number()?;
            (line.low[place], line.high[place]) = (number as u32, (number >> 32) as u16);
        }
        Ok(line)
    }
}

/// A large set.
pub(super) struct Many {
    lines: Vec<Line>,
    len: usize,
    /// Last bits that a place does not need: 2 to this power is at most the number of lines.
    shift: u32,
    /// `2^(63 + shift) / lines`, to divide without a division.
    inverse: u64,
}

impl Many {
    fn new(lines: usize) -> Many {
        Many {
            lines: vec![FREE; lines],
            len: 0,
            shift: lines.ilog2(),
            inverse: ((1_u128 << (63 + lines.ilog2())) / lines as u128) as u64,
        }
    }

    /// Returns the line of a fingerprint, and the rest of it.
    #[inline]
    fn home(&self, fingerprint: u64) -> (usize, u64) {
        let product = u128::from(fingerprint << PARTITION_BITS) * self.lines.len() as u128;
        (
            (product >> 64) as usize,
            product as u64 >> (self.shift + PARTITION_BITS),
        )
    }

    #[inline]
    fn insert(&mut self, fingerprint: u64) -> bool {
        let (mut at, rest) = self.home(fingerprint);
        for distance in 0..=DISTANCE_MAX {
            let line = &mut self.lines[at];
            let place = distance << REST_BITS | rest;
            let (low, high) = (place as u32, (place >> 32) as u16);
            let mut known = false;
            for at in 0..PLACES {
                known |= (line.low[at] == low) & (line.high[at] == high) & (at < line.len as usize);
            }
            if known {
                return false;
            }
            let free = line.len as usize;
            if free < PLACES {
                (line.low[free], line.high[free]) = (low, high);
                line.len += 1;
                self.len += 1;
                if self.len * 5 > self.lines.len() * PLACES * 4 {
                    self.grow();
                }
                return true;
            }
            at = if at + 1 == self.lines.len() { 0 } else { at + 1 };
        }
        self.grow();
        self.insert(fingerprint)
    }

    fn more_lines(&self) -> usize {
        self.lines.len() / 4 * 5
    }

    #[cold]
    fn grow(&mut self) {
        let mut larger = Many::new(self.more_lines());
        for (at, line) in self.lines.iter().enumerate() {
            for place in 0..line.len as usize {
                let place = u64::from(line.high[place]) << 32 | u64::from(line.low[place]);
                larger.insert(self.fingerprint(at, place));
            }
        }
        *self = larger;
    }

    /// Returns the fingerprint of a place: the only number whose product with the number of lines begins like this.
    fn fingerprint(&self, at: usize, place: u64) -> u64 {
        let lines = self.lines.len();
        let distance = (place >> REST_BITS) as usize;
        let home = if at >= distance {
            at - distance
        } else {
            at + lines - distance
        };
        let rest = place & ((1 << REST_BITS) - 1);
        let least = (home as u128) << (64 - PARTITION_BITS) | u128::from(rest << self.shift);
        let quotient = ((least >> self.shift) * u128::from(self.inverse)) >> 63;
        let mut fingerprint = quotient as u64;
        while u128::from(fingerprint) * (lines as u128) < least {
            fingerprint += 1;
        }
        fingerprint
    }
}

#[cfg(test)]
mod tests {
    use super::super::checkpoint;
    use super::*;

    /// Fingerprints of partition 3.
    fn fingerprint(number: u64) -> u64 {
        number.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> PARTITION_BITS | 0x3000_0000_0000_0000
    }

    #[test]
    fn a_set_knows_what_was_inserted_and_nothing_else_while_it_grows() {
        let folder = tempfile::tempdir().expect("there is a temporary folder");
        let path = folder.path().join("set");
        let mut set = Fingerprints::new();
        for number in 0..400_000 {
            assert!(set.insert(fingerprint(number)), "{number} is new");
            if [70, 200_000].contains(&number) {
                checkpoint::write(&path, |out| set.save(out)).expect("the folder can be written");
                set = checkpoint::read(&path, Fingerprints::restore).expect("the file is complete");
            }
        }
        for number in 0..400_000 {
            assert!(!set.insert(fingerprint(number)), "{number} is known");
        }
        assert!(set.bytes() < 400_000 * 10, "{}", set.bytes());
    }

    #[test]
    fn a_place_determines_all_bits_of_its_fingerprint() {
        for lines in [LINES_MIN, LINES_MIN / 4 * 5, LINES_MIN * 3 + 1] {
            let many = Many::new(lines);
            for number in 0..20_000 {
                for near in 0..3 {
                    let fingerprint = (fingerprint(number) + near) << PARTITION_BITS >> PARTITION_BITS;
                    let (home, rest) = many.home(fingerprint);
                    assert!(rest < 1 << REST_BITS);
                    assert_eq!(many.fingerprint(home, rest), fingerprint);
                    let moved = (home + 2) % lines;
                    assert_eq!(many.fingerprint(moved, 2 << REST_BITS | rest), fingerprint);
                }
            }
        }
    }

    #[test]
    fn neighbours_fill_their_line_and_the_next_three() {
        let mut many = Many::new(LINES_MIN);
        for number in 0..PLACES as u64 * (DISTANCE_MAX + 1) {
            assert!(many.insert(number) && !many.insert(number), "{number}");
        }
    }
}
