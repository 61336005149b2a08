//! How often a walk takes each fault, and how often it holds each delivery back.

use models::message::Command;
use models::terms::disks::DiskEvent;
use models::terms::ids::{BrokerId, Node};

use crate::action::{Action, Api, Link};
use crate::cluster::{Call, Cluster};
use crate::run::Run;

/// The result of [`of_hold`] for a delivery that is held back as often as the walk has drawn.
pub(super) const USUAL_HOLD: u64 = 4;

/// The factor for a fault that hits what a walk has postponed: a stopped broker, a request, the log that a request is about, or the ISR
/// of a leader that lacks metadata.
const FOCUS: u32 = 6;

/// Returns the weight of one step that spends a fault.
pub(super) fn of_fault(cluster: &Cluster, fault: &Action, postponed: Option<&Action>) -> u32 {
    let is_focused = match (fault, postponed) {
        (Action::Power(id, _) | Action::Wipe(id) | Action::Disk(id, _), Some(Action::Start(own))) => id == own,
        (Action::Lag { leader, .. }, Some(Action::Metadata(id, _))) => leader == id,
        (Action::Late(link), Some(Action::Request(own))) => link == own,
        (Action::Power(id, _), Some(Action::Request(link) | Action::LateRequest(link))) => {
            cluster.calls_of(*link).any(|(_, call)| vouches_for(cluster, call, *id))
        }
        _ => false,
    };
    by_target(cluster, fault) * if is_focused { FOCUS } else { 1 }
}

/// A timeout has the effects of a crash on the metadata, without the twenty steps of a restart. A fault that is seldom possible, such as
/// a late proposal or a wiped disk, gets a large share of those moments.
fn by_target(cluster: &Cluster, fault: &Action) -> u32 {
    let by_role = |id: &BrokerId, weight: u32| {
        let states = || cluster.partitions.values();
        match states().any(|state| state.leader == Some(*id)) {
            true => 2 * weight,
            false if states().any(|state| state.replicas.contains(id)) => weight,
            false => 1,
        }
    };
    match fault {
        Action::SessionEnds(id) => by_role(id, 10),
        Action::Lag { .. } | Action::Wipe(_) => 16,
        Action::Command(command) if is_needless(cluster, command) => 1,
        // Nothing happens in a topic that stays deleted.
        Action::Command(Command::CreateTopic(_)) => 200,
        Action::Command(Command::DeleteTopic(_)) => 30,
        Action::Command(_) | Action::Move(..) | Action::Set(_) | Action::Timeout(_) => 6,
        Action::Power(id, _) if !cluster.broker(*id).is_up() => 16,
        Action::Kill(id) | Action::Power(id, _) | Action::Stop(id) | Action::Stall(id, _) => by_role(id, 3),
        Action::Late(link) => 12 + 3 * of_link(*link),
        Action::Reset(link) => of_link(*link),
        Action::PowerAll(_) | Action::Roll(..) => 4,
        // A replica has a dozen faults of each kind, and most need a stopped broker.
        Action::Disk(id, DiskEvent::Replica(..)) if cluster.broker(*id).is_up() => 1,
        Action::Disk(id, _) => by_role(id, 3),
        // Holding a connection back does nearly the same as a pause or a cut.
        _ => 1,
    }
}

/// Only a producer changes the state of a broker, so consumers get a small share.
pub(super) fn of_send(run: &Run<'_>, send: &Action) -> u32 {
    match send {
        Action::Send(client, _) if run.batch_of(*client).is_some() => 3,
        _ => 1,
    }
}

/// A start has many steps, and holding any of them back has the same effect.
pub(super) fn of_hold(delivery: &Action) -> u64 {
    match delivery {
        Action::Request(link) | Action::Response(link) => match link.api {
            Api::AlterPartition => 2 * USUAL_HOLD,
            Api::Fetch => USUAL_HOLD,
            _ => 1,
        },
        Action::LateRequest(_) => 4 * USUAL_HOLD,
        Action::Metadata(..) => USUAL_HOLD,
        _ => 1,
    }
}

/// Returns true if a request says that a broker has records: it is that broker's fetch, or proposes it for an ISR.
fn vouches_for(cluster: &Cluster, call: &Call, id: BrokerId) -> bool {
    let mut parts = call.request.partitions.iter();
    match call.link.api {
        Api::Fetch => call.link.from == Node::Broker(id),
        _ => parts.any(|own| own.isr.contains(&id) && !cluster.partitions[&own.partition].isr.contains(&id)),
    }
}

/// Returns true if a command asks for what the cluster already has.
fn is_needless(cluster: &Cluster, command: &Command) -> bool {
    let state = |partition| &cluster.partitions[partition];
    let is_at_rest = |partition| state(partition).adding.is_empty() && state(partition).removing.is_empty();
    match command {
        Command::CancelReassignment(partition) => is_at_rest(partition),
        Command::Reassign(partition, target) => is_at_rest(partition) && state(partition).replicas == *target,
        Command::Elect(partition, _) => state(partition).leader == state(partition).replicas.first().copied(),
        _ => false,
    }
}

/// A broken fetch only happens again, whereas the other requests can take effect twice.
fn of_link(link: Link) -> u32 {
    match (link.api, link.from) {
        (Api::AlterPartition, _) => 12,
        (Api::Produce | Api::BrokerRegistration, _) => 4,
        (_, Node::Client(_)) | (Api::Fetch, _) => 1,
        _ => 2,
    }
}
