//! Cache of fingerprints, each with a small number. A new one replaces an older one.

/// Fingerprints with a number each. A row stores all bits that its position does not determine.
pub(super) struct Recent(Vec<u64>);

impl Recent {
    /// Creates a cache with `2^bits` rows, at least 256.
    pub(super) fn new(bits: u32) -> Recent {
        assert!(bits >= u8::BITS, "the position of a row determines the last byte");
        Recent(vec![0; 1 << bits])
    }

    /// Returns the number of a fingerprint, if the cache still has it.
    #[inline]
    pub(super) fn get(&self, fingerprint: u64) -> Option<u8> {
        let row = self.0[fingerprint as usize & (self.0.len() - 1)];
        (row >> 8 == fingerprint >> 8).then_some(row as u8)?.checked_sub(1)
    }

    /// Adds a fingerprint with a number below 255.
    #[inline]
    pub(super) fn insert(&mut self, fingerprint: u64, number: u8) {
        let at = fingerprint as usize & (self.0.len() - 1);
        self.0[at] = fingerprint & !0xff | u64::from(number + 1);
    }

    /// Adds a fingerprint. Returns whether the cache did not have it.
    #[inline]
    pub(super) fn add(&mut self, fingerprint: u64) -> bool {
        let is_new = self.get(fingerprint).is_none();
        self.insert(fingerprint, 0);
        is_new
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cache_returns_only_what_was_inserted() {
        let mut recent = Recent::new(8);
        assert_eq!(recent.get(0), None);
        recent.insert(0x1234, 7);
        let found = [0x1234, 0x1235, 0x2234].map(|fingerprint| recent.get(fingerprint));
        assert_eq!(found, [Some(7), None, None]);
        recent.insert(0x2234, 0);
        assert_eq!([recent.get(0x1234), recent.get(0x2234)], [None, Some(0)]);
    }
}
