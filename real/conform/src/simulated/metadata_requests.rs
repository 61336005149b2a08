//! Chooses the broker that a client asks for metadata.

use std::cmp::Reverse;

use models::World;
use models::library::producer::DRAW;
use models::state::client::Work;
use models::terms::choices::{METADATA_BROKER, UNFLUSHED_BATCHES_LOST};
use models::terms::ids::{ClientId, Partition};
use models::world::authority;
use sim_cluster::state::{client_state, image, is_working};
use sim_core::Chooser;
use sim_tools::ids::NodeId;

use super::build::Blueprint;
use super::delays::Moment;

/// A client that may ask for the leader of a partition.
#[derive(Clone, Copy, Debug)]
pub(super) struct Asking {
    pub(super) partition: Partition,
    /// The leader in the response, by the recording.
    pub(super) leader: Option<NodeId>,
}

/// Makes the random choices of one action.
pub(super) struct Answers {
    /// The position of the broker that a client asks for metadata.
    pub(super) asked: u32,
    /// The recorded partition of a record without a key, and the first alternative of its producer's draw.
    pub(super) drawn: Option<(u32, u32)>,
}

impl Chooser for Answers {
    fn choose(&mut self, what: &'static str, of: u32) -> u32 {
        match what {
            METADATA_BROKER if self.asked < of => self.asked,
            DRAW => self
                .drawn
                .map_or(0, |(recorded, first)| (recorded + of - first % of) % of),
            // In the recordings a power loss removes everything that was not flushed.
            UNFLUSHED_BATCHES_LOST => of - 1,
            _ => 0,
        }
    }
}

/// Returns the number of the partition with which the next draw of a producer begins.
pub(super) fn next_partition(world: &World<'_>, producer: ClientId) -> u32 {
    match &client_state(world, producer).work {
        Work::Sender(sender) => sender.sticky.next,
        _ => 0,
    }
}

/// Returns the position of the broker that gets a metadata request of this partition's client. Prefers a broker whose
/// metadata has the recorded leader, then the newest metadata.
pub(super) fn broker_to_ask(at: &Moment<'_, '_>, partition: Partition, recorded: Option<NodeId>) -> u32 {
    let rank = |id: NodeId| {
        let state = image(at.world(), id).partition(partition);
        let leader = state.and_then(|state| state.leader);
        let fits = recorded.is_some() && leader == recorded;
        let version = state.map_or(0, |state| state.partition_epoch.0 + 1);
        let active = authority(at.world()).is_active(id);
        (fits, version, active)
    };
    let brokers = (0..).zip(at.blueprint.config().broker_ids());
    let working = brokers.filter(|(_, id)| is_working(at.world(), *id));
    let best = working.min_by_key(|(_, id)| Reverse(rank(*id)));
    best.map_or(0, |(position, _)| position)
}

/// Returns true if working brokers name different leaders of this partition.
pub(super) fn leaders_differ(world: &World<'_>, blueprint: &Blueprint, partition: Partition) -> bool {
    let working = blueprint.config().broker_ids().filter(|id| is_working(world, *id));
    let mut leaders: Vec<_> = working
        .map(|id| image(world, id).partition(partition).map(|state| state.leader))
        .collect();
    leaders.sort_unstable();
    leaders.dedup();
    leaders.len() > 1
}
