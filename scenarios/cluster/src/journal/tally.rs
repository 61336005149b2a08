//! Counts the records that clients have written and read.

use models::Kafka;
use models::fact::Fact;
use models::terms::ids::Partition;
use serde::{Deserialize, Serialize};
use sim_core::{Op, Scratch};

/// The records of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub acknowledged: u64,
    /// A record counts once for each time that a consumer receives it.
    pub read: u64,
}

impl Tally {
    /// Adds the records of the last step. `is_of_user` leaves out the partitions of coordinators.
    pub(super) fn note(&mut self, scratch: &Scratch<Kafka>, is_of_user: impl Fn(Partition) -> bool) {
        for (_, op) in &scratch.ops {
            match op {
                Op::Record(_, Fact::Acked { partition, records, .. }) if is_of_user(*partition) => {
                    self.acknowledged += records.len() as u64;
                }
                Op::Record(_, Fact::Delivered { records, .. }) => self.read += records.len() as u64,
                _ => {}
            }
        }
    }
}
