//! Chooses the partition of a record, as the producers of Kafka and of librdkafka do.

/// The rules by which a producer chooses partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Partitioner {
    /// `None` treats a record with a key like any other.
    pub(crate) keys: Option<KeyHash>,
    pub(crate) others: Stickiness,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyHash {
    /// The Java client, and `murmur2_random` of librdkafka.
    Murmur2,
    /// `consistent_random`, the default of librdkafka. An empty key counts as none.
    Crc32,
}

/// How long records without a key go to one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stickiness {
    /// Each record goes to the next partition.
    None,
    /// Until their batch is sent (KIP-480).
    Batch,
    /// For `batch.size` bytes (KIP-794).
    Bytes,
}

impl Partitioner {
    /// `RoundRobinPartitioner`
    pub(crate) const ROUND_ROBIN: Self = Self {
        keys: None,
        others: Stickiness::None,
    };

    /// Returns the partitioner for a value of librdkafka's `partitioner`, if it is modelled.
    pub(crate) fn of_librdkafka(name: &str) -> Option<Self> {
        let keys = match name {
            "consistent_random" => Some(KeyHash::Crc32),
            "murmur2_random" => Some(KeyHash::Murmur2),
            "random" => None,
            _ => return None,
        };
        let others = Stickiness::Batch;
        Some(Self { keys, others })
    }

    /// Returns the partition of a record, if its key decides.
    pub(crate) fn by_key(self, key: Option<&str>, partitions: u32) -> Option<u32> {
        match (self.keys?, key?) {
            (KeyHash::Murmur2, key) => Some(partition_of_key(key, partitions)),
            (KeyHash::Crc32, "") => None,
            (KeyHash::Crc32, key) => Some(crc32fast::hash(key.as_bytes()) % partitions.max(1)),
        }
    }
}

/// Returns Kafka's `Utils.murmur2` of a key.
pub fn murmur2(key: &[u8]) -> u32 {
    const MULTIPLIER: u32 = 0x5bd1_e995;
    let length = u32::try_from(key.len()).unwrap_or(u32::MAX);
    let mut hash = 0x9747_b28c ^ length;
    let mut blocks = key.chunks_exact(4);
    for block in &mut blocks {
        let mut part = block.iter().rev().fold(0, |part, byte| part << 8 | u32::from(*byte));
        part = part.wrapping_mul(MULTIPLIER);
        part = (part ^ part >> 24).wrapping_mul(MULTIPLIER);
        hash = hash.wrapping_mul(MULTIPLIER) ^ part;
    }
    let rest = blocks.remainder();
    if !rest.is_empty() {
        hash ^= rest.iter().rev().fold(0, |part, byte| part << 8 | u32::from(*byte));
        hash = hash.wrapping_mul(MULTIPLIER);
    }
    hash = (hash ^ hash >> 13).wrapping_mul(MULTIPLIER);
    hash ^ hash >> 15
}

/// Returns the partition of a record with this key.
pub fn partition_of_key(key: &str, partitions: u32) -> u32 {
    (murmur2(key.as_bytes()) & 0x7fff_ffff) % partitions.max(1)
}

#[cfg(test)]
mod tests {
    use super::partition_of_key;

    #[test]
    fn users_move_when_partitions_are_added() {
        let users = |partitions| -> Vec<u32> {
            let keys = (1..=8).map(|user| format!("user-{user}"));
            keys.map(|key| partition_of_key(&key, partitions)).collect()
        };
        assert_eq!(users(3), [2, 2, 2, 1, 1, 2, 2, 0]);
        assert_eq!(users(4), [0, 0, 3, 3, 2, 1, 0, 1]);
        assert_eq!(users(6), [2, 2, 5, 1, 4, 5, 2, 3]);
    }
}
