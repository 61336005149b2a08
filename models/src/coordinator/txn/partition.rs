//! The state of a transactional producer in one partition, and the checks of its leader. Kafka: `ProducerAppendInfo`.

use serde::{Deserialize, Serialize};

use crate::coordinator::error::CoordinatorError;

/// A producer id in a partition. It follows from the records and markers of the log. Kafka: `ProducerStateEntry`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ProducerEntry {
    pub epoch: i16,
    /// The epoch of the coordinator that wrote the last marker.
    pub coordinator_epoch: Option<i32>,
    /// The sequence number of the last record of this epoch.
    pub last_sequence: Option<i32>,
    /// The first offset of the open transaction.
    pub begins: Option<i64>,
}

impl ProducerEntry {
    /// Checks the epoch of a record. If no transaction is open, the leader must also ask the coordinator (KIP-890).
    ///
    /// # Errors
    /// If the partition has a record or a marker of a later epoch.
    pub fn check_record(&self, epoch: i16) -> Result<(), CoordinatorError> {
        if epoch < self.epoch {
            Err(CoordinatorError::InvalidProducerEpoch)
        } else {
            Ok(())
        }
    }

    /// Checks the epochs of a marker. `None` skips the check of the coordinator's epoch.
    ///
    /// # Errors
    /// If the partition has a later producer epoch, or a marker of a later coordinator.
    pub fn check_marker(&self, epoch: i16, coordinator_epoch: Option<i32>) -> Result<(), CoordinatorError> {
        self.check_record(epoch)?;
        if coordinator_epoch.is_some() && coordinator_epoch < self.coordinator_epoch {
            Err(CoordinatorError::TransactionCoordinatorFenced)
        } else {
            Ok(())
        }
    }

    /// Applies a record of a transaction.
    pub fn add_record(&mut self, epoch: i16, sequence: i32, offset: i64) {
        (self.epoch, self.last_sequence) = (epoch, Some(sequence));
        self.begins.get_or_insert(offset);
    }

    /// Applies a marker. A new epoch starts the sequence numbers again.
    pub fn add_marker(&mut self, epoch: i16, coordinator_epoch: i32) {
        self.last_sequence = self.last_sequence.filter(|_| epoch == self.epoch);
        (self.epoch, self.coordinator_epoch, self.begins) = (epoch, Some(coordinator_epoch), None);
    }
}
