//! Takes the steps of each known bug of a release in the cluster of a scenario, because random runs miss a narrow race.
//!
//! The brokers, the partition and the clients of a trace get the ids of those with the same roles. A step that is not possible is
//! skipped, so a bug counts only if its violation really happens within the fault budget.

use std::collections::BTreeMap;
use std::mem::discriminant;

use checker::explore::Found;
use checker::properties::isr_complete;
use checker::shrink::LenientReplay;
use checker::watch::Watch;
use models::config::{Config, TimeModel};
use models::message::Command;
use models::settle::settled;
use models::state::slots::Slot;
use models::terms::{BrokerId, ClientId, Event, Lane, Node, Partition, Timer};
use models::{Kafka, World, authority};
use sim_cluster::external::is_internal;
use sim_core::trace::Decision;
use sim_core::{Action, Enabled};
use sim_formats::build::build;
use sim_formats::scenario::nodes::has_quorum;
use sim_formats::scenario::schema::{Client, Control, NodeId, Scenario};
use sim_formats::trace::TraceFile;

use super::Survey;
use crate::answer::{Harm, Outcome};
use crate::known::KnownKind;
use crate::remaining::NO_PROMISED_LOSS;

impl Survey<'_> {
    /// Adds the outcomes of the known bugs whose steps are possible, also after a follower has lagged.
    pub fn replay_known_bugs(&mut self) {
        self.try_steps_of_bugs();
        self.try_timeouts(|_| false);
    }

    pub(super) fn try_steps_of_bugs(&mut self) {
        let scenario = self.scenario();
        self.try_steps_in(scenario, |_| true);
        let simple = simplified(scenario);
        if simple != *scenario && scenario.prelude.is_none() && self.loss().is_none() {
            // Other clients may recover where a plain producer does not, but none brings an acknowledged record back.
            self.try_steps_in(&simple, |property| {
                Harm::of(property) == Harm::Lost || property == isr_complete::ABOUT.name
            });
        }
    }

    fn try_steps_in(&mut self, scenario: &Scenario, is_wanted: fn(&str) -> bool) {
        let Ok(built) = build(scenario, Some(TimeModel::Free)) else {
            return;
        };
        let start = settled(&built.config);
        let orders = orders_of_replicas(&start);
        let applicable = self.applicable(is_wanted);
        let bugs = (self.catalogue)()
            .iter()
            .filter(|bug| bug.known.kind == KnownKind::Defect && bug.is_in_release(scenario));
        for trace in bugs.flat_map(|bug| bug.traces()) {
            let (Some(violated), Ok(theirs)) = (&trace.header.violated, trace.built()) else {
                continue;
            };
            if (self.judge.is_stopped)() || !has_parts_of(&built.config, &theirs.config) {
                continue;
            }
            // If the last fault of a trace is not in the budget, another one may do the harm after the invariant has broken.
            let properties = [violated.property.as_str(), isr_complete::ABOUT.name];
            for (partition, replicas) in &orders {
                let roles = Roles::of(&theirs.config, &built.config, *partition, replicas);
                let mut properties = properties.iter().filter(|name| applicable.contains(name));
                if let Some(found) = properties.find_map(|property| roles.replay(trace, &start, property)) {
                    let loss = applicable
                        .contains(&NO_PROMISED_LOSS)
                        .then(|| roles.replay(trace, &start, NO_PROMISED_LOSS));
                    let judged = self.judged(loss.flatten().unwrap_or(found), scenario);
                    self.add_with(
                        &judged,
                        Outcome {
                            needs_guide: true,
                            ..Outcome::of(&judged, self.catalogue)
                        },
                    );
                }
            }
        }
    }
}

/// Returns a scenario with one controller, plain producers and no idle topic, as most traces have them.
/// A healthy quorum decides as one controller does.
fn simplified(scenario: &Scenario) -> Scenario {
    let mut simple = scenario.clone();
    if let Control::ZooKeeper { protocol, .. } = &mut simple.control {
        *protocol = None;
    } else if has_quorum(scenario) {
        let unused = (101..).filter(|id| !scenario.brokers.contains(&NodeId(*id)));
        simple.replace_control(Control::kraft(unused.take(1)));
    }
    if scenario.faults.admin.is_empty() && !scenario.clients.is_empty() {
        let has_client = |name: &str| scenario.clients.iter().any(|client| client.topic() == name);
        simple
            .topics
            .retain(|topic| has_client(&topic.name) || is_internal(&topic.name));
    }
    for client in simple.clients.iter_mut().filter(|client| client.properties().is_some()) {
        let Some((acks, records)) = client.writes() else {
            continue;
        };
        *client = Client::Producer {
            id: client.id().to_owned(),
            topic: client.topic().to_owned(),
            partition: client.partition(),
            acks,
            records: u32::try_from(records).unwrap_or(u32::MAX),
            idempotent: None,
            retries: Some(0),
            timeout: None,
            batch: None,
        };
    }
    let problems = sim_formats::scenario::load::check(&simple, &sim_formats::build::names());
    match problems
        .iter()
        .any(|problem| problem.severity == sim_text::input::diagnostic::Severity::Error)
    {
        true => scenario.clone(),
        false => simple,
    }
}

/// Whether a cluster has the control plane and the features of another one.
fn has_parts_of(ours: &Config, theirs: &Config) -> bool {
    let control = |config: &Config| (config.has_zookeeper(), config.has_quorum(), config.ensemble.is_some());
    control(ours) == control(theirs)
        && ours.migration.is_some() == theirs.migration.is_some()
        && (theirs.tiers.is_empty() || !ours.tiers.is_empty())
}

/// Returns the first partition, and those with a client. Of those with the same topic and number of hosts, one is enough.
fn written_partitions(config: &Config) -> Vec<Partition> {
    let of_clients = config.client_ids().map(|id| config.target(id));
    let mut kinds = BTreeMap::new();
    for partition in of_clients.chain(config.all_partitions().take(1)) {
        let placed = config.placed(partition);
        kinds.entry((placed.topic, placed.hosts.len())).or_insert(partition);
    }
    kinds.into_values().collect()
}

/// Returns those partitions with their replicas. A reassignment treats the followers differently, so they then also change roles.
fn orders_of_replicas(start: &World<'_>) -> Vec<(Partition, Vec<BrokerId>)> {
    let mut orders = Vec::new();
    for partition in written_partitions(start.config()) {
        let mut replicas = authority(start)
            .partition(partition)
            .map(|state| state.replicas.to_vec())
            .unwrap_or_default();
        orders.push((partition, replicas.clone()));
        let moves_it = |command: &Command| matches!(command, Command::Reassign(moved, _) if *moved == partition);
        if replicas.len() > 2 && start.config().admin.iter().any(moves_it) {
            replicas[1..].reverse();
            orders.push((partition, replicas));
        }
    }
    orders
}

/// Which nodes of a scenario stand for those of a trace.
struct Roles {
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
    fn of(theirs: &Config, ours: &Config, partition: Partition, our_replicas: &[BrokerId]) -> Self {
        let their_replicas = theirs.partitions.first().map_or(&[][..], |first| &first.assignment);

        let brokers =
            by_role(theirs, Partition(0), their_replicas)
                .into_iter()
                .zip(by_role(ours, partition, our_replicas));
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
    fn replay(&self, trace: &TraceFile, start: &World<'_>, property: &str) -> Option<Found> {
        let entry = checker::properties::find(property)?;
        let watch = Watch::new(
            start,
            entry.states.or(entry.hosted.states).as_slice(),
            entry.steps.as_slice(),
        );
        let watch = watch.ending(entry.end.or(entry.hosted.end).as_slice());
        let mut replay = LenientReplay::new(start.config(), start.values(), &watch);
        let mut violation = None;
        for step in &trace.steps {
            let wanted = self.action(&step.decision.action);
            if let Some(action) = offered(&replay.world, &wanted) {
                let choices = step.decision.choices.clone();
                violation = replay
                    .apply(&Decision { action, choices })
                    .then(|| replay.violation())
                    .flatten();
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
