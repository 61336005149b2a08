//! Decides from a state whether a partition takes writes with `acks=all`, and whether the control plane has a majority.

use models::World;
use models::config::roster::Roster;
use models::state::broker::Life;
use models::state::replica::{Leading, Role};
use models::state::slots::{Slot, Value};
use models::terms::Disk;
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::members::NodeId;
use models::world::authority;
use models::world::migration::MigrationView;
use serde::Serialize;

use crate::steps::ProcessStage;

/// The fate of a write with `acks=all` that is sent now.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "kebab-case")]
pub enum Writes {
    #[default]
    Ok,
    /// The leader accepts the write, but cannot commit it.
    Stalled(Stall),
    /// The ISR is smaller than `min.insync.replicas`.
    Refused,
    /// The partition has no leader, or its leader does not work.
    NoLeader,
}

/// A member of the ISR that the leader waits for, and that cannot fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Stall {
    pub broker: BrokerId,
    pub obstacle: Obstacle,
}

/// The reason why a replica does not copy records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Obstacle {
    /// Its process is down, or has not loaded the log yet.
    Down,
    Paused,
    StalledDisk,
    /// The link to the leader drops packets in at least one direction.
    Cut,
    /// Its metadata has another leader, or none.
    OtherLeader,
}

impl Stall {
    /// Returns the cause as a clause: `broker 3 was down, but still in the ISR`.
    pub fn cause(self) -> String {
        let Self { broker, obstacle } = self;
        match obstacle {
            Obstacle::Down => format!("broker {broker} was down, but still in the ISR"),
            Obstacle::Paused => format!("broker {broker} was paused, but still in the ISR"),
            Obstacle::StalledDisk => format!("broker {broker} had a stalled disk, but was still in the ISR"),
            Obstacle::Cut => format!("broker {broker} was cut off from the leader, but still in the ISR"),
            Obstacle::OtherLeader => format!("broker {broker} did not follow the leader, but was still in the ISR"),
        }
    }
}

/// Returns the fate of writes to a partition. One that does not exist has no outage.
pub fn writes(world: &World<'_>, partition: Partition) -> Writes {
    let (config, metadata) = (world.config(), authority(world));
    let Some(state) = metadata.partition(partition) else {
        return Writes::Ok;
    };
    let Some((leader, leading)) = state.leader.and_then(|id| Some((id, leading(world, id, partition)?))) else {
        return Writes::NoLeader;
    };
    if state.isr.len()
        < metadata.min_isr(
            config,
            metadata.rules(config, leader),
            partition,
            Some(state.replicas.len()),
        )
    {
        return Writes::Refused;
    }
    // The leader commits by its own view of the ISR, which includes the members that it has asked to add or to remove.
    let stall = leading.maximal_isr().into_iter().find_map(|broker| {
        let obstacle = obstacle(world, partition, leader, broker)?;
        Some(Stall { broker, obstacle })
    });
    stall.map_or(Writes::Ok, Writes::Stalled)
}

/// Returns the state of a broker that runs, and leads a partition.
fn leading<'w>(world: &'w World<'_>, broker: BrokerId, partition: Partition) -> Option<&'w Leading> {
    let runs = !matches!(
        ProcessStage::of(life(world, broker)),
        ProcessStage::Down | ProcessStage::Paused
    );
    match role(world, broker, partition) {
        Some(Role::Leader(leading)) if runs => Some(leading),
        Some(_) | None => None,
    }
}

fn obstacle(world: &World<'_>, partition: Partition, leader: BrokerId, member: BrokerId) -> Option<Obstacle> {
    let life = life(world, member);
    let is_cut = |from, to| is_cut(world, Node::Broker(from), Node::Broker(to));
    match role(world, member, partition) {
        _ if ProcessStage::of(life) == ProcessStage::Paused => Some(Obstacle::Paused),
        None | Some(Role::Offline) => Some(Obstacle::Down),
        _ if life.disk == Disk::Stalled => Some(Obstacle::StalledDisk),
        _ if member == leader => None,
        _ if is_cut(leader, member) || is_cut(member, leader) => Some(Obstacle::Cut),
        Some(Role::Follower(following)) if following.leader == Some(leader) => None,
        Some(Role::Follower(_) | Role::Leader(_)) => Some(Obstacle::OtherLeader),
    }
}

/// Returns true if a majority of the controller quorum, or of the ZooKeeper ensemble, runs and is connected.
/// Without one, no leader and no ISR can change.
pub fn has_majority(world: &World<'_>) -> bool {
    let config = world.config();
    if let Some(roster) = &config.quorum {
        return roster.controllers().any(|(id, _)| can_lead(world, roster, id));
    }
    if let Some(view) = MigrationView::of(world).filter(MigrationView::has_left_zookeeper) {
        return view.status.has_quorum;
    }
    if !config.has_zookeeper() {
        return true;
    }
    let is_down = |id: &_| matches!(world.get(Slot::ZkServer(*id)), Value::ZkServer(server) if !server.member.is_up());
    let down = match world.get(Slot::ZooKeeper) {
        Value::ZooKeeper(tree) if config.ensemble.is_none() => tree.servers_down,
        _ => config.servers().filter(is_down).count() as u8,
    };
    config.has_majority(down)
}

/// Returns true if a controller runs, and reaches a majority of the voters that its metadata log names.
fn can_lead(world: &World<'_>, roster: &Roster, candidate: NodeId) -> bool {
    let Value::RaftManager(manager) = world.get(Slot::RaftManager(candidate)) else {
        return false;
    };
    let is_linked = |one, other| !is_cut(world, roster.node(one), roster.node(other));
    let is_reached = |voter| is_working(world, voter) && is_linked(candidate, voter) && is_linked(voter, candidate);
    let voters = roster.voters(&manager.log);
    let reached = voters.iter().filter(|voter| is_reached(voter.id)).count();
    is_working(world, candidate) && 2 * reached > voters.len()
}

/// Returns true if a member of the quorum runs, and is not suspended.
pub(crate) fn is_working(world: &World<'_>, member: NodeId) -> bool {
    let manager = world.get(Slot::RaftManager(member));
    matches!(manager, Value::RaftManager(manager) if manager.member.is_up() && !manager.timers.is_frozen())
}

fn is_cut(world: &World<'_>, from: Node, to: Node) -> bool {
    matches!(world.get(Slot::Links), Value::Links(links) if links.is_cut(from, to))
}

fn life<'w>(world: &'w World<'_>, broker: BrokerId) -> &'w Life {
    match world.get(Slot::Life(broker)) {
        Value::Life(life) => life,
        other => panic!("the slot of a life holds {other:?}"),
    }
}

fn role<'w>(world: &'w World<'_>, broker: BrokerId, partition: Partition) -> Option<&'w Role> {
    let slot = Slot::Replica(broker, partition);
    match world.has(slot).then(|| world.get(slot))? {
        Value::Replica(replica) => Some(&replica.role),
        other => panic!("the slot of a replica holds {other:?}"),
    }
}
