//! Reads the state of a cluster: processes, metadata, links, and the control plane.

use models::World;
use models::broker::{Life, Stage};
use models::consensus::net::NodeId as Member;
use models::control::zookeeper::ZooKeeper;
use models::metadata::Cluster;
use models::replication::Replica;
use models::state::slots::{Links, Slot, Value};
use models::terms::ids::{BrokerId, Node, Partition};

/// Returns the process of a broker.
pub fn life<'w>(world: &'w World<'_>, id: BrokerId) -> &'w Life {
    match world.get(Slot::Life(id)) {
        Value::Life(life) => life,
        other => panic!("the slot of a life holds {other:?}"),
    }
}

/// Returns the metadata that a broker has applied.
pub fn image<'w>(world: &'w World<'_>, id: BrokerId) -> &'w Cluster {
    match world.get(Slot::Image(id)) {
        Value::Image(image) => &image.0,
        other => panic!("the slot of an image holds {other:?}"),
    }
}

/// Returns the replica of a partition on a broker.
pub fn replica<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> &'w Replica {
    match world.get(Slot::Replica(id, partition)) {
        Value::Replica(replica) => replica,
        other => panic!("the slot of a replica holds {other:?}"),
    }
}

/// Returns the links that are cut.
pub fn links<'w>(world: &'w World<'_>) -> &'w Links {
    match world.get(Slot::Links) {
        Value::Links(links) => links,
        other => panic!("the slot of the links holds {other:?}"),
    }
}

/// Returns ZooKeeper, if the cluster has one.
pub fn tree<'w>(world: &'w World<'_>) -> Option<&'w ZooKeeper> {
    match world.has(Slot::ZooKeeper).then(|| world.get(Slot::ZooKeeper))? {
        Value::ZooKeeper(tree) => Some(tree),
        other => panic!("the slot of ZooKeeper holds {other:?}"),
    }
}

/// Returns true if the process of this broker runs, has metadata, and is not suspended.
pub fn is_working(world: &World<'_>, id: BrokerId) -> bool {
    let life = life(world, id);
    has_metadata(life.stage) && !life.timers.is_frozen()
}

/// Returns true if the process of a broker has ended. A suspended process has not.
pub(crate) fn has_ended(world: &World<'_>, id: BrokerId) -> bool {
    !has_metadata(life(world, id).stage)
}

/// Returns true if a broker in this stage accepts connections and has metadata.
pub fn has_metadata(stage: Stage) -> bool {
    matches!(
        stage,
        Stage::Loaded | Stage::Serving | Stage::Stopping | Stage::Leaving(_)
    )
}

/// Returns true if this broker cannot reach ZooKeeper, because of a cut link or a lost majority.
pub(crate) fn has_lost_zookeeper(world: &World<'_>, id: BrokerId) -> bool {
    tree(world).is_some_and(|tree| {
        let cut = links(world).is_cut(Node::Broker(id), Node::ZooKeeper);
        cut || !world.config().has_majority(tree.servers_down)
    })
}

/// Returns true if an active controller leads the quorum. Always true without a quorum.
pub(crate) fn has_controller(world: &World<'_>) -> bool {
    let active = |id: Member| match (world.get(Slot::QuorumController(id)), world.get(Slot::RaftManager(id))) {
        (Value::QuorumController(controller), Value::RaftManager(manager)) => {
            manager.member.leads() && controller.active == Some(manager.member.epoch())
        }
        (other, _) => panic!("the slot of a controller holds {other:?}"),
    };
    let config = world.config();
    !config.has_quorum() || config.roster().controllers().any(|(id, _)| active(id))
}
