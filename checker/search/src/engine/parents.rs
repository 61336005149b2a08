//! The parent of each state, and the step to the state: two bytes for most of them.
//!
//! States have numbers in the order of their discovery, so their parents are in ascending order. A state stores the distance to the
//! parent of the state before it.

use std::io;

use serde::{Deserialize, Serialize};

use super::checkpoint::{Reader, Writer};

/// Some states in a row.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Siblings {
    /// The number of the first state.
    first: u64,
    /// The distances are relative to this state.
    parent: u64,
    /// For each state: distance and step, with 7 bits in a byte.
    bytes: Vec<u8>,
    last: u64,
}

impl Siblings {
    /// Starts a list. No state in it has a parent before this one.
    pub(super) fn after(parent: u64) -> Siblings {
        Siblings {
            parent,
            last: parent,
            ..Siblings::default()
        }
    }

    /// Adds a state: its parent, and the number of the step among all steps of the parent.
    #[inline]
    pub(super) fn push(&mut self, parent: u64, step: u32) {
        write(parent - self.last, &mut self.bytes);
        write(u64::from(step), &mut self.bytes);
        self.last = parent;
    }

    fn states(&self) -> impl Iterator<Item = (u64, u32)> {
        let (mut at, mut parent) = (0, self.parent);
        std::iter::from_fn(move || {
            if at == self.bytes.len() {
                return None;
            }
            parent += read(&self.bytes, &mut at);
            Some((parent, read(&self.bytes, &mut at) as u32))
        })
    }
}

/// Appends a number with 7 bits in a byte.
#[inline]
pub(super) fn write(mut number: u64, bytes: &mut Vec<u8>) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

/// Reads what [`write`] wrote.
pub(super) fn read(bytes: &[u8], at: &mut usize) -> u64 {
    let (mut number, mut shift) = (0, 0);
    loop {
        let byte = bytes[*at];
        *at += 1;
        number |= u64::from(byte & 0x7f) << shift;
        shift += 7;
        if byte < 0x80 {
            return number;
        }
    }
}

/// The parents of all states but the initial ones.
#[derive(Default)]
pub(super) struct Parents {
    lists: Vec<Siblings>,
    bytes: u64,
}

impl Parents {
    /// Adds the next states. `first` is the number of the first one.
    pub(super) fn add(&mut self, first: u64, mut siblings: Siblings) {
        siblings.first = first;
        siblings.bytes.shrink_to_fit();
        self.bytes += (siblings.bytes.len() + size_of::<Siblings>()) as u64;
        self.lists.push(siblings);
    }

    /// The occupied memory in bytes.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Writes all lists.
    pub(super) fn save(&self, out: &mut Writer) -> io::Result<()> {
        out.number(self.lists.len() as u64)?;
        self.lists.iter().try_for_each(|list| out.record(list))
    }

    /// Reads what [`save`](Self::save) wrote.
    pub(super) fn restore(input: &mut Reader) -> io::Result<Parents> {
        let mut parents = Parents::default();
        for _ in 0..input.number()? {
            let list: Siblings = input.record()?;
            parents.add(list.first, list);
        }
        Ok(parents)
    }

    /// Returns the parent of a state and the step. `None` for initial states, and for those that are not in a list.
    pub(super) fn parent(&self, state: u64) -> Option<(u64, u32)> {
        let list = self.lists.partition_point(|list| list.first <= state).checked_sub(1)?;
        let list = &self.lists[list];
        list.states().nth((state - list.first) as usize)
    }
}

/// Returns the initial state from which a state was found, and the steps from there. `parent` answers like [`Parents::parent`].
pub(super) fn path<E>(
    state: u64,
    mut parent: impl FnMut(u64) -> Result<Option<(u64, u32)>, E>,
) -> Result<(u64, Vec<u32>), E> {
    let (mut at, mut steps) = (state, Vec::new());
    while let Some((parent, step)) = parent(at)? {
        steps.push(step);
        at = parent;
    }
    steps.reverse();
    Ok((at, steps))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_state_has_its_parent() {
        // State n has the parent n / 3, and is its step n % 3 * 100.
        let mut parents = Parents::default();
        for first in (1..10_000).step_by(1_111) {
            let mut siblings = Siblings::after(first / 3);
            for state in first..first + 1_111 {
                siblings.push(state / 3, (state % 3) as u32 * 100);
            }
            parents.add(first, siblings);
        }
        assert_eq!(parents.parent(0), None);
        assert_eq!(parents.parent(5), Some((1, 200)));
        assert_eq!(parents.parent(9_999), Some((3_333, 0)));
        assert_eq!(parents.parent(10_000), None);
        assert!(parents.bytes() < 10_000 * 5 / 2);
    }
}
