//! States to expand, each with its moves.

/// Marks a value that does not fit into a byte.
const WIDE: u8 = u8::MAX;

/// States in the order of their discovery.
#[derive(Default)]
pub(super) struct Block {
    /// One byte for each slot of each state.
    bytes: Vec<u8>,
    /// The values that do not fit into a byte.
    wide: Vec<u32>,
    heads: Vec<Head>,
    moves: Vec<u32>,
}

/// A state without its values.
#[derive(Clone, Copy, Default)]
pub(super) struct Head {
    /// The sum of the shares of its values.
    pub(super) sum: u64,
    /// With images: the sum of the image. Otherwise the set of its first 64 moves that need no step, because the same states are found
    /// in another order.
    pub(super) second: u64,
    /// Its first move.
    moves: u32,
    /// Its first wide value. The last bit says whether the state violates a property.
    wide: u32,
}

impl Head {
    pub(super) fn new(sum: u64, second: u64, violates: bool) -> Head {
        Head {
            sum,
            second,
            moves: 0,
            wide: u32::from(violates),
        }
    }

    /// Returns the head of the same state in another block.
    pub(super) fn copied(self) -> Head {
        Head::new(self.sum, self.second, self.violates())
    }

    /// Whether the state violates a property.
    pub(super) fn violates(self) -> bool {
        self.wide & 1 != 0
    }
}

impl Block {
    pub(super) fn len(&self) -> usize {
        self.heads.len()
    }

    /// Adds a state.
    #[inline]
    pub(super) fn push(&mut self, mut head: Head, state: &[u32], moves: &[u32]) {
        head.moves = self.moves.len() as u32;
        head.wide |= (self.wide.len() as u32) << 1;
        self.heads.push(head);
        self.moves.extend_from_slice(moves);
        let mut largest = 0;
        self.bytes.extend(state.iter().map(|value| {
            largest |= value;
            (*value).min(u32::from(WIDE)) as u8
        }));
        if largest >= u32::from(WIDE) {
            self.wide
                .extend(state.iter().copied().filter(|value| *value >= u32::from(WIDE)));
        }
    }

    #[inline]
    pub(super) fn head(&self, at: usize) -> Head {
        self.heads[at]
    }

    /// Returns the moves of a state, in canonical order.
    #[inline]
    pub(super) fn moves(&self, at: usize) -> &[u32] {
        let end = self.heads.get(at + 1);
        let end = end.map_or(self.moves.len(), |head| head.moves as usize);
        &self.moves[self.heads[at].moves as usize..end]
    }

    /// Copies the values of a state.
    #[inline]
    pub(super) fn read(&self, at: usize, state: &mut [u32]) {
        let bytes = &self.bytes[at * state.len()..][..state.len()];
        let mut largest = 0;
        for (value, byte) in state.iter_mut().zip(bytes) {
            *value = u32::from(*byte);
            largest = largest.max(*byte);
        }
        if largest == WIDE {
            let wide = &self.wide[(self.heads[at].wide >> 1) as usize..];
            let places = state.iter_mut().filter(|value| **value == u32::from(WIDE));
            places.zip(wide).for_each(|(value, wide)| *value = *wide);
        }
    }

    /// Adds the states of another block.
    pub(super) fn append(&mut self, other: &Block) {
        let (moves, wide) = (self.moves.len() as u32, self.wide.len() as u32);
        self.heads.extend(other.heads.iter().map(|head| Head {
            moves: head.moves + moves,
            wide: head.wide + (wide << 1),
            ..*head
        }));
        self.bytes.extend_from_slice(&other.bytes);
        self.wide.extend_from_slice(&other.wide);
        self.moves.extend_from_slice(&other.moves);
    }

    /// Returns the states without spare memory. This block is empty then, and keeps its memory for others.
    pub(super) fn take(&mut self) -> Block {
        fn moved<T: Clone>(list: &mut Vec<T>) -> Vec<T> {
            let copy = list.as_slice().to_vec();
            list.clear();
            copy
        }
        Block {
            bytes: moved(&mut self.bytes),
            wide: moved(&mut self.wide),
            heads: moved(&mut self.heads),
            moves: moved(&mut self.moves),
        }
    }

    /// Appends the block to `out`, for a file.
    pub(super) fn save(&self, out: &mut Vec<u8>) {
        for len in [self.bytes.len(), self.wide.len(), self.heads.len(), self.moves.len()] {
            out.extend((len as u32).to_le_bytes());
        }
        out.extend_from_slice(&self.bytes);
        out.extend(self.wide.iter().flat_map(|value| value.to_le_bytes()));
        for head in &self.heads {
            out.extend(head.sum.to_le_bytes());
            out.extend(head.second.to_le_bytes());
            out.extend(head.moves.to_le_bytes());
            out.extend(head.wide.to_le_bytes());
        }
        out.extend(self.moves.iter().flat_map(|number| number.to_le_bytes()));
    }

    /// Reads what [`save`](Self::save) wrote.
    pub(super) fn restore(saved: &[u8]) -> Block {
        let mut reader = Reader(saved);
        let [bytes, wide, heads, moves] = std::array::from_fn(|_| reader.number() as usize);
        let (own, rest) = reader.0.split_at(bytes);
        reader.0 = rest;
        Block {
            bytes: own.to_vec(),
            wide: (0..wide).map(|_| reader.number()).collect(),
            heads: (0..heads)
                .map(|_| Head {
                    sum: reader.long(),
                    second: reader.long(),
                    moves: reader.number(),
                    wide: reader.number(),
                })
                .collect(),
            moves: (0..moves).map(|_| reader.number()).collect(),
        }
    }

    /// The occupied memory in bytes.
    pub(super) fn memory(&self) -> u64 {
        let numbers = self.wide.capacity() + self.moves.capacity();
        (self.bytes.capacity() + numbers * 4 + self.heads.capacity() * size_of::<Head>()) as u64
    }
}

/// Reads numbers from the bytes of a block.
struct Reader<'b>(&'b [u8]);

impl Reader<'_> {
    fn bytes<const N: usize>(&mut self) -> [u8; N] {
        let (bytes, rest) = self.0.split_first_chunk().expect("a saved block is complete");
        self.0 = rest;
        *bytes
    }

    fn number(&mut self) -> u32 {
        u32::from_le_bytes(self.bytes())
    }

    fn long(&mut self) -> u64 {
        u64::from_le_bytes(self.bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_come_back_as_they_were_added() {
        let state = |number: u32| [number, 254 + number % 4, 0, number * number];
        let moves = |number: u32| (0..number % 5).collect::<Vec<u32>>();
        let head = |number: u32| Head::new(number.into(), 7, number.is_multiple_of(3));
        let (mut block, mut other) = (Block::default(), Block::default());
        for number in 0..300 {
            let to = if number < 200 { &mut block } else { &mut other };
            to.push(head(number), &state(number), &moves(number));
        }
        block.append(&other);
        let mut saved = Vec::new();
        block.save(&mut saved);
        let block = Block::restore(&saved);
        for number in 0..300 {
            let mut read = [0; 4];
            let at = number as usize;
            block.read(at, &mut read);
            assert_eq!(read, state(number));
            assert_eq!(block.moves(at), moves(number));
            assert_eq!(block.head(at).violates(), number.is_multiple_of(3));
        }
    }
}
