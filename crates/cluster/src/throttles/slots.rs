//! Reads the slots that a fetch concerns.

use models::World;
use models::message::Msg;
use models::replication::Role;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition};

pub(super) fn log<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> &'w Log {
    match world.get(Slot::Log(id, partition)) {
        Value::Log(log) => log,
        other => panic!("the slot of a log holds {other:?}"),
    }
}

/// Returns the role of a replica, and its leader epoch.
pub(super) fn role<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> (&'w Role, LeaderEpoch) {
    match world.get(Slot::Replica(id, partition)) {
        Value::Replica(replica) => (&replica.role, replica.leader_epoch),
        other => panic!("the slot of a replica holds {other:?}"),
    }
}

/// Returns the message that a lane delivers next.
pub(super) fn next_message<'w>(world: &'w World<'_>, lane: Slot) -> Option<&'w Msg> {
    match world.get(lane) {
        Value::Queue(queue) => queue.head().and_then(Result::ok),
        other => panic!("the slot of a queue holds {other:?}"),
    }
}

/// Returns the end offset of the copy of a replica that moves to another directory.
pub(super) fn copy_end(world: &World<'_>, id: BrokerId, partition: Partition) -> Option<Offset> {
    match world.get(Slot::Life(id)) {
        Value::Life(life) => Some(life.directories.as_ref()?.moves.get(&partition)?.copy.end()),
        other => panic!("the slot of a life holds {other:?}"),
    }
}
