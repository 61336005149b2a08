//! The producer ids that brokers give out.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;

/// Number of producer ids that a broker reserves at once.
const BLOCK: i64 = 1_000;

/// The blocks of producer ids that the controller has given to brokers. Kafka: `ProducerIdManager`.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProducerIds {
    next: BTreeMap<BrokerId, i64>,
    blocks: i64,
}

impl ProducerIds {
    /// Leaves out the blocks before this one.
    pub(super) fn skip_to(&mut self, block: u32) {
        self.blocks = block.into();
    }

    /// Returns the next producer id of a broker, from its block or from the next free one.
    pub(super) fn peek(&self, broker: BrokerId) -> i64 {
        let known = self.next.get(&broker).copied();
        known.filter(|id| id % BLOCK != 0).unwrap_or(self.blocks * BLOCK)
    }

    /// Returns the next producer id of a broker, and uses it up.
    pub(crate) fn take(&mut self, broker: BrokerId) -> i64 {
        let id = self.peek(broker);
        self.blocks += i64::from(id % BLOCK == 0);
        self.next.insert(broker, id + 1);
        id
    }

    /// Drops the rest of a broker's block, because its process has ended.
    pub(super) fn release(&mut self, broker: BrokerId) {
        self.next.remove(&broker);
    }
}
