//! The slots of a coordinator, and its access to the log.

use crate::Context;
use crate::replication::PartitionSide;
use crate::state::broker::Image;
use crate::state::coordinator::{Coordinator, Owner};
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::{Slot, Value};
use crate::terms::{Batch, BrokerId, Header, Partition};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A partition of an internal topic on one broker, with its coordinator.
    pub struct CoordinatorSide(me: BrokerId, partition: Partition) {
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
        coordinator: write Coordinator(me, partition),
    }
}

/// Whether a timer fires in any run, or only as a fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cost {
    /// It needs no fault.
    Free,
    /// It spends an `expiry`.
    Expiry,
}

impl CoordinatorSide<'_> {
    pub(super) fn replicated(&mut self) -> PartitionSide<'_> {
        PartitionSide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
        }
    }

    /// Appends an entry. Its owner gets an input when the high watermark has passed it.
    ///
    /// Differs from Kafka: with too few in-sync replicas, an entry that no request causes is appended and waits. Kafka retries it.
    pub(super) fn store(&mut self, cx: &mut Context<'_>, owner: Owner, entry: Header) {
        let end = self.replicated().append_own(cx, entry);
        self.coordinator.writes.push_back((end, owner));
    }

    /// Returns the batches that a new coordinator reads.
    pub(super) fn loadable(&self, cx: &Context<'_>) -> &[Batch] {
        let batches = self.log.journal().readable();
        match cx.config().coordination().rules.load_whole_log.is_on() {
            true => batches,
            false => &batches[..batches.partition_point(|batch| batch.end() <= self.log.high_watermark())],
        }
    }
}
