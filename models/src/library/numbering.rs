//! The epoch and the sequence numbers of a producer. Kafka: `TransactionManager`, `TxnPartitionMap`.

use crate::coordinator::txn::Producer;
use crate::state::application::Numbering;
use crate::terms::ids::Partition;

impl Numbering {
    /// Returns the sequence number of the next batch of a partition, and uses it up.
    pub(crate) fn take_sequence(&mut self, partition: Partition) -> i32 {
        let sequences = self.sequences.entry(partition).or_default();
        sequences.next += 1;
        sequences.next - 1
    }

    /// Continues as this producer. With another id or epoch, all sequence numbers begin at 0.
    pub(crate) fn continue_as(&mut self, producer: Producer) {
        if self.producer.replace(producer) != Some(producer) {
            self.sequences.clear();
        }
    }
}
