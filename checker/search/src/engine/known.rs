//! The known states of one partition.

use std::io;

use rustc_hash::FxHashSet;

use super::checkpoint::{Reader, Writer};
use super::fingerprints::Fingerprints;
use super::parents::{read, write};
use super::source::Renumbered;

/// The known states of one partition.
pub(super) enum Known {
    /// States with the same fingerprint count as one.
    Fingerprints(Fingerprints),
    /// Whole states are compared.
    States(States),
}

impl Known {
    pub(super) fn new(exact: bool) -> Known {
        if exact {
            Known::States(States::default())
        } else {
            Known::Fingerprints(Fingerprints::new())
        }
    }

    /// Writes all of them.
    pub(super) fn save(&self, out: &mut Writer) -> io::Result<()> {
        match self {
            Self::Fingerprints(seen) => seen.save(out),
            Self::States(states) => {
                out.number(states.set.len() as u64)?;
                states.set.iter().try_for_each(|state| out.bytes(state))
            }
        }
    }

    /// Replaces them with what [`save`](Self::save) wrote.
    pub(super) fn restore(&mut self, input: &mut Reader, ids: &Renumbered) -> io::Result<()> {
        match self {
            Self::Fingerprints(seen) => *seen = Fingerprints::restore(input)?,
            Self::States(states) => {
                let (mut state, mut bytes) = (Vec::new(), Vec::new());
                for _ in 0..input.number()? {
                    let (saved, mut at) = (input.bytes()?, 0);
                    state.clear();
                    while at < saved.len() {
                        state.push(read(&saved, &mut at) as u32);
                    }
                    ids.renumber(&mut state);
                    states.insert(&state, &mut bytes);
                }
            }
        }
        Ok(())
    }

    /// The occupied memory in bytes.
    pub(super) fn bytes(&self) -> u64 {
        match self {
            Self::Fingerprints(seen) => seen.bytes(),
            Self::States(states) => states.bytes + (states.set.capacity() * (size_of::<Box<[u8]>>() + 1)) as u64,
        }
    }

    /// The additional memory that this many new states may need, in bytes.
    pub(super) fn growth(&self, more: usize) -> u64 {
        match self {
            Self::Fingerprints(seen) => seen.growth(more),
            Self::States(states) if states.set.len() + more <= states.set.capacity() => 0,
            Self::States(states) => (states.set.capacity() * 2 * (size_of::<Box<[u8]>>() + 1)) as u64,
        }
    }
}

/// Whole states.
#[derive(Default)]
pub(super) struct States {
    set: FxHashSet<Box<[u8]>>,
    bytes: u64,
}

impl States {
    /// Adds a state. Returns whether it is new. `bytes` is a reusable buffer.
    pub(super) fn insert(&mut self, state: &[u32], bytes: &mut Vec<u8>) -> bool {
        bytes.clear();
        state.iter().for_each(|value| write(u64::from(*value), bytes));
        if self.set.contains(bytes.as_slice()) {
            return false;
        }
        // An allocation has a header of 16 bytes.
        self.bytes += bytes.len() as u64 + 16;
        self.set.insert(bytes.as_slice().into())
    }
}
