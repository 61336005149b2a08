//! Repeats the steps of a trace in another cluster.
//!
//! The brokers, the partition and the clients of the trace get the ids of those with the same roles. A step that is not possible is
//! skipped, so a violation counts only if it really happens within the fault budget.

use std::collections::BTreeMap;
use std::mem::discriminant;

use checker::explore::Found;
use checker::shrink::LenientReplay;
use checker::watch::Watch;
use models::config::Config;
use models::message::Command;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use models::terms::{Event, Lane, Timer};
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Enabled};

/// Which nodes of a scenario stand for those of a trace.
pub(crate) struct Roles {
    brokers: BTreeMap<BrokerId, BrokerId>,
    clients: BTreeMap<ClientId, ClientId>,
    /// It stands for the first partition of the trace.
    partition: Partition,
}

/// Returns the brokers in the order of their roles: the replicas, the targets of reassignments, and then the others.
fn by_role(config: &Config, partition: Partition, replicas: &[BrokerId]) -> Vec<BrokerId> {
    let targets = config.admin.iter().flat_map(|command| match command {
        Command::Reassign(moved, target) if *moved == partition => &target[..],
        _ => &[],
    });
    let mut brokers = Vec::new();
    for id in replicas.iter().chain(targets).copied().chain(config.broker_ids()) {
        if !brokers.contains(&id) {
            brokers.push(id);
        }
    }
    brokers
}

impl Roles {
    pub fn of(theirs: &Config, ours: &Config, partition: Partition, our_replicas: &[BrokerId]) -> Self {
        let their_replicas = theirs.partitions.first().map_or(&[][..], |first| &first.assignment);

        let their_brokers = by_role(theirs, Partition(0), their_replicas);
        let brokers = their_brokers.into_iter().zip(by_role(ours, partition, our_replicas));
        let mut roles = Self {
            brokers: brokers.collect(),
            clients: BTreeMap::new(),
            partition,
        };
        let kind = |config: &Config, id: ClientId| discriminant(&config.clients[usize::from(id.0)].kind);
        for their_id in theirs.client_ids() {
            let target = roles.partition(theirs.target(their_id));
            let mut candidates = ours
                .client_ids()
                .filter(|id| roles.clients.values().all(|taken| taken != id));
            let same = candidates.find(|id| kind(ours, *id) == kind(theirs, their_id) && ours.target(*id) == target);
            roles.clients.extend(same.map(|our_id| (their_id, our_id)));
        }
        roles
    }

    /// Takes the steps of a trace, and returns them up to a violation of this property.
    pub fn replay(&self, steps: &[Decision<Kafka>], start: &World<'_>, property: &str) -> Option<Found> {
        let entry = checker::properties::find(property)?;
        let of_states = entry.states.or(entry.hosted.states);
        let watch = Watch::new(start, of_states.as_slice(), entry.steps.as_slice());
        let watch = watch.ending(entry.end.or(entry.hosted.end).as_slice());
        let mut replay = LenientReplay::new(start.config(), start.values(), &watch);
        let mut violation = None;
        for step in steps {
            let wanted = self.action(&step.action);
            if let Some(action) = offered(&replay.world, &wanted) {
                let choices = step.choices.clone();
                if replay.apply(&Decision { action, choices }) {
                    violation = replay.violation();
                }
            }
            if violation.is_some() {
                break;
            }
        }
        Some(Found {
            violation: violation.or_else(|| watch.for_good(&replay.world))?,
            decisions: replay.applied,
        })
    }

    fn broker(&self, id: BrokerId) -> BrokerId {
        self.brokers.get(&id).copied().unwrap_or(id)
    }

    fn partition(&self, partition: Partition) -> Partition {
        match partition {
            Partition(0) => self.partition,
            same if same == self.partition => Partition(0),
            other => other,
        }
    }

    fn node(&self, node: Node) -> Node {
        match node {
            Node::Broker(id) => Node::Broker(self.broker(id)),
            Node::Client(id) => Node::Client(self.clients.get(&id).copied().unwrap_or(id)),
            other => other,
        }
    }

    fn lane(&self, lane: Lane) -> Lane {
        match lane {
            Lane::Alter(partition) => Lane::Alter(self.partition(partition)),
            Lane::Fetch(partition) => Lane::Fetch(self.partition(partition)),
            other => other,
        }
    }

    /// Renames the actions of replication. Any other one fits only if both clusters have the same ids.
    fn action(&self, action: &Action<Kafka>) -> Action<Kafka> {
        let queue = |from, to, lane| Slot::Queue(self.node(from), self.node(to), self.lane(lane));
        match action.clone() {
            Action::Deliver(Slot::Queue(from, to, lane)) => Action::Deliver(queue(from, to, lane)),
            Action::DeliverOverdue(Slot::Queue(from, to, lane)) => Action::DeliverOverdue(queue(from, to, lane)),
            Action::Fire(node, timer) => Action::Fire(self.node(node), self.timer(timer)),
            Action::Command(node, Command::Reassign(partition, target)) => {
                let target = target.iter().map(|id| self.broker(*id)).collect();
                Action::Command(node, Command::Reassign(self.partition(partition), target))
            }
            Action::Command(node, command) => Action::Command(self.node(node), command),
            Action::Environment(event) => Action::Environment(self.event(event)),
            other => other,
        }
    }

    fn timer(&self, mut timer: Timer) -> Timer {
        use Timer::{Checkpoint, Continue, FetchBackoff, FetchWait, Lag, Propose, Session, Tier};
        if let Session(id) | Lag(_, id) | FetchWait(_, id) | Continue(_, _, id) = &mut timer {
            *id = self.broker(*id);
        }
        if let Lag(of, _)
        | FetchWait(of, _)
        | Continue(of, ..)
        | FetchBackoff(of)
        | Checkpoint(of)
        | Propose(of)
        | Tier(of, _) = &mut timer
        {
            *of = self.partition(*of);
        }
        timer
    }

    fn event(&self, mut event: Event) -> Event {
        use Event::{
            Cut, CutOneWay, Disk, FailDisk, FillDisk, Heal, Kill, Late, Merge, Pause, Power, Reset, Resume, Start,
            Stop, Wipe,
        };
        match &mut event {
            Start(id) | Stop(id) | Kill(id) | Power(id) | Pause(id) | Resume(id) | Merge(id) => *id = self.broker(*id),
            Wipe(id) | FailDisk(id) | FillDisk(id) | Disk(id, _) => *id = self.broker(*id),
            Cut(from, to) | CutOneWay(from, to) | Heal(from, to) => (*from, *to) = (self.node(*from), self.node(*to)),
            Reset(from, to, lane) | Late(from, to, lane) => {
                (*from, *to, *lane) = (self.node(*from), self.node(*to), self.lane(*lane))
            }
            _ => {}
        }
        event
    }
}

/// Returns the action itself if a search may take it, or else one that stands for it. A script may take more than a search.
fn offered(world: &World<'_>, wanted: &Action<Kafka>) -> Option<Action<Kafka>> {
    // Listing all actions of a large cluster takes long, and a delivery has no substitute.
    if matches!(wanted, Action::Deliver(_)) {
        return Some(wanted.clone());
    }
    let enabled = Enabled::new(world);
    let mut candidates = Vec::new();
    enabled.affordable(world, &mut candidates);
    let actions = || candidates.iter().map(|candidate| &candidate.action);
    let same = actions().find(|action| *action == wanted);
    same.or_else(|| actions().find(|action| stands_for(action, wanted)))
        .cloned()
}

/// Whether an action can take the place of one that is not possible: a power loss is a crash, too, and a command may have other values.
fn stands_for(offered: &Action<Kafka>, wanted: &Action<Kafka>) -> bool {
    match (offered, wanted) {
        (Action::Environment(Event::Power(host)), Action::Environment(Event::Kill(broker))) => host == broker,
        (Action::Command(Node::Controller, listed), Action::Command(Node::Controller, given)) => {
            discriminant(listed) == discriminant(given)
        }
        _ => false,
    }
}

/// Returns the first partition, and those with a client. Of those with the same topic and number of hosts, one is enough.
pub(crate) fn written_partitions(config: &Config) -> Vec<Partition> {
    let of_clients = config.client_ids().map(|id| config.target(id));
    let mut kinds = BTreeMap::new();
    for partition in of_clients.chain(config.all_partitions().take(1)) {
        let placed = config.placed(partition);
        kinds.entry((placed.topic, placed.hosts.len())).or_insert(partition);
    }
    kinds.into_values().collect()
}
