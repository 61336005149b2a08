//! The broker side of one partition, as leader or follower. Kafka: `Partition`, `ReplicaManager`,
//! `ReplicaFetcherThread`.

pub(crate) mod connection;
pub(crate) mod damage;
mod follower;
mod isr;
mod later;
mod leader;
mod log_info;
mod ordered;
mod publish;
mod purgatory;
mod reader;
mod reads;
mod relayed;
mod remote_reads;
pub mod segments;
mod sending;
mod session;
mod stamped;
pub(crate) mod tiered;
mod truncation;

use crate::Context;
use crate::config::MessageFormat;
use crate::metadata::Cluster;
use crate::rules::Rules;
use crate::state::broker::Image;
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::terms::Batch;
use crate::terms::ids::{BrokerId, Partition};

pub(crate) use follower::{on_fetch_backoff, on_fetch_response, on_fetch_response_lost};
pub(crate) use isr::{on_alter_lane_lost, on_alter_partition_response, on_isr_check, on_isr_retry, on_lag, on_propose};
pub(crate) use later::on_continue;
pub(crate) use leader::{on_checkpoint, on_delete_records, on_fetch, on_move_log, on_produce};
pub(crate) use log_info::on_log_info_request;
pub use ordered::OrderedSide;
pub(crate) use ordered::{on_leader_and_isr, on_metadata_updated, on_resend_isr_change, on_stop_replica};
pub use publish::StoppingSide;
pub(crate) use publish::{on_end, on_publish, on_publish_unless_stopping, on_wipe};
pub(crate) use publish::{on_publish_change, on_publish_snapshot};
pub(crate) use purgatory::on_follower_restarted;
pub(crate) use purgatory::{on_fetch_lane_lost, on_fetch_wait, on_produce_wait};
pub use reader::{Reader, remote_store};
pub(crate) use reads::{on_consumer_fetch, on_delayed_read, on_list_offsets};
pub(crate) use relayed::on_relayed;
pub use remote_reads::{RemoteReadError, read_remote};
pub use stamped::Leadership;
pub(crate) use stamped::on_idempotent_produce;
pub(crate) use truncation::{on_offsets_for_leader_epoch, on_offsets_for_leader_epoch_response, on_validate};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A partition on one broker, with the metadata that the broker has applied.
    pub struct PartitionSide(me: BrokerId, partition: Partition) {
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
    }

    /// A partition on one broker, for handlers that need no metadata.
    pub struct ReplicaSide(me: BrokerId, partition: Partition) {
        replica: write Replica(me, partition),
        log: write Log(me, partition),
    }
}

impl PartitionSide<'_> {
    fn cluster(&self) -> &Cluster {
        &self.image.0
    }

    /// Returns the rules of this broker's release, under the feature levels that it has applied.
    #[inline]
    fn rules<'c>(&self, cx: &Context<'c>) -> Rules<'c> {
        self.image.0.rules(cx.config(), self.me)
    }
}

/// Appends a batch in the format of its topic (`message.format.version`).
fn append(log: &mut Log, cx: &Context<'_>, partition: Partition, batch: Batch) {
    match cx.config().topic_of(partition).format {
        MessageFormat::WithEpochs => log.append(batch),
        MessageFormat::WithoutEpochs => log.append_without_epoch(batch),
    }
}
