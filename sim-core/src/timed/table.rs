//! A map for timers and moments. A look-up costs the same in a map of any size.

use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

use crate::directory::Directory;

/// A map in the order in which its keys were first inserted. A removed key keeps its row, because most keys return.
#[derive(Clone)]
pub(super) struct Table<K, V> {
    rows: Vec<(K, Option<V>)>,
    directory: Directory,
}

impl<K: Hash + Eq, V> Table<K, V> {
    pub(super) fn new() -> Self {
        Self {
            rows: Vec::new(),
            directory: Directory::new(core::iter::empty()),
        }
    }

    pub(super) fn get(&self, key: &K) -> Option<&V> {
        self.rows[self.find(key).ok()?].1.as_ref()
    }

    pub(super) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let row = self.find(key).ok()?;
        self.rows[row].1.as_mut()
    }

    pub(super) fn insert(&mut self, key: K, value: V) {
        match self.find(&key) {
            Ok(row) => self.rows[row].1 = Some(value),
            Err(hash) => {
                self.directory.insert(hash, self.rows.len());
                self.rows.push((key, Some(value)));
            }
        }
    }

    pub(super) fn remove(&mut self, key: &K) -> Option<V> {
        let row = self.find(key).ok()?;
        self.rows[row].1.take()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.rows.iter().filter_map(|(key, value)| Some((key, value.as_ref()?)))
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        let rows = self.rows.iter_mut();
        rows.filter_map(|(key, value)| Some((&*key, value.as_mut()?)))
    }

    /// Returns the row of a key, or else a free hash for it. Keys with the same hash have the following ones.
    fn find(&self, key: &K) -> Result<usize, u64> {
        let mut hash = Mixed(0);
        key.hash(&mut hash);
        let mut hash = hash.finish();
        loop {
            let row = self.directory.find(hash).ok_or(hash)?;
            if self.rows[row].0 == *key {
                return Ok(row);
            }
            hash = hash.wrapping_add(1);
        }
    }
}

/// Mixes the few integers of a key, with one multiplication for each.
struct Mixed(u64);

impl Hasher for Mixed {
    #[inline]
    fn finish(&self) -> u64 {
        self.0
    }

    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.0 = (self.0.rotate_left(26) ^ u64::from_le_bytes(word)).wrapping_mul(0xf135_7aea_2e62_a9c5);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A key with few hashes.
    #[derive(PartialEq, Eq, Debug)]
    struct Colliding(u32);

    impl Hash for Colliding {
        fn hash<H: Hasher>(&self, hasher: &mut H) {
            (self.0 % 3).hash(hasher);
        }
    }

    #[test]
    fn keys_with_the_same_hash_keep_their_values_and_their_order() {
        let mut table = Table::new();
        (0..100).rev().for_each(|key| table.insert(Colliding(key), key));
        assert_eq!(table.remove(&Colliding(99)), Some(99));
        assert_eq!(table.remove(&Colliding(6)), Some(6));
        assert_eq!((table.get(&Colliding(6)), table.get(&Colliding(3))), (None, Some(&3)));
        table.insert(Colliding(99), 0);
        assert_eq!(table.iter().next(), Some((&Colliding(99), &0)));
        assert_eq!(table.iter().count(), 99);
    }
}
