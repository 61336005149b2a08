//! Handlers of a broker process: its lifecycle, and its part in a cluster with ZooKeeper.

mod lifecycle;
mod zookeeper;

use crate::state::broker::{Image, Life};
use crate::state::slots::{Slot, Value};
use crate::terms::ids::BrokerId;

pub use lifecycle::{
    on_control_lost, on_disk, on_duplicate, on_end, on_heartbeat_due, on_heartbeat_response, on_isr_check, on_metadata,
    on_metadata_request, on_retry, on_snapshot, on_start, on_stop, on_topic_metadata, on_wipe,
};
pub(crate) use lifecycle::{on_settings, report_directories};
pub(crate) use zookeeper::report_log_dir_event;
pub use zookeeper::{
    ZkBrokerSide, on_controlled_shutdown_response, on_controller_lost, on_leave_due, on_update_metadata, on_zk_lost,
    on_zk_response, on_zk_stop,
};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The state of a broker's process and disk.
    pub struct LifeSide(me: BrokerId) {
        life: write Life(me),
    }

    /// The state of a broker's process and disk, and its metadata.
    pub struct BrokerSide(me: BrokerId) {
        life: write Life(me),
        image: write Image(me),
    }

    /// The metadata of a broker, for clients.
    pub struct ImageSide(me: BrokerId) {
        image: read Image(me),
    }
}
