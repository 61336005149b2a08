//! What Kafka does by itself in time, although the model without a clock counts it as a fault or leaves it out.

use models::config::Balance;
use models::message::Command;
use models::state::client::Work;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, Brokers, ClientId, Node, Partition};
use models::terms::{BatchTimer, Disk, Election, Event, Lane, Timer};
use models::world::{authority, authority_slot};
use models::{Kafka, World};
use sim_core::{Action, Model};
use sim_explain::stream::View;

use super::stage::Stage;
use super::stalls::replicas;
use crate::conditions::is_down;
use crate::pattern::{Clause, Condition, Event as Told};

/// A step that is no fault in certain states.
#[derive(Clone, Copy)]
pub(super) enum Consequence {
    Lag {
        leader: BrokerId,
        follower: BrokerId,
        partition: Partition,
    },
    /// A write waits at this leader in vain.
    ProduceTimeout(BrokerId, Partition, ClientId),
    RequestTimeout(ClientId),
    /// A fetch or an ISR proposal times out behind a cut link. Its sender closes the connection, so the messages in flight are lost.
    Disconnect(Node, Node),
    /// The leader of the quorum resigns without a majority.
    CheckQuorum(Node),
    /// The periodic preferred election.
    Balance(Partition),
    /// A real producer learns of a new leader by a failed attempt, but one without retries would give its record up then.
    Refresh(ClientId),
}

/// Whether a search should give up on a queue. The retries to a silent broker pile up without an end.
pub(super) fn is_flooded(value: &Value) -> bool {
    const MESSAGES_MAX: usize = 64;
    message_count(value) > MESSAGES_MAX
}

/// The requests of closed connections count, too, because a paused broker still handles them later.
fn message_count(value: &Value) -> usize {
    match value {
        Value::Queue(queue) if queue.is_held() && !queue.is_idle() => queue.clone().contents_mut().count(),
        Value::Queue(queue) => queue.len(),
        _ => 0,
    }
}

/// Estimates the memory of the messages in a value. Nothing else can grow without a bound.
pub(super) fn bytes_of_messages(value: &Value) -> usize {
    /// A Produce request with its batch, and its place in a queue that is half full.
    const MESSAGE_BYTES: usize = 450;
    message_count(value) * MESSAGE_BYTES
}

impl Consequence {
    pub(super) fn of(stage: &Stage<'_>, action: &Action<Kafka>) -> Option<Self> {
        let has_delays = || has_delays(stage);
        match *action {
            Action::Fire(Node::Broker(leader), Timer::Lag(partition, follower)) => Some(Self::Lag {
                leader,
                follower,
                partition,
            }),
            Action::Fire(Node::Broker(id), Timer::ProduceWait(partition, client)) => {
                Some(Self::ProduceTimeout(id, partition, client))
            }
            Action::Fire(Node::Client(id), Timer::Request | Timer::Batch(BatchTimer::Request, _)) if has_delays() => {
                Some(Self::RequestTimeout(id))
            }
            Action::Environment(Event::Reset(from, to, Lane::Fetch(_) | Lane::Alter(_))) if has_cuts(stage) => {
                Some(Self::Disconnect(from, to))
            }
            Action::Fire(node, Timer::CheckQuorum) => Some(Self::CheckQuorum(node)),
            Action::Command(_, Command::Elect(partition, Election::Preferred)) => {
                (stage.built.config.balance == Balance::Automatic).then_some(Self::Balance(partition))
            }
            Action::Command(Node::Client(id), Command::Refresh) => Some(Self::Refresh(id)),
            _ => None,
        }
    }

    /// Returns the actions that no slot offers.
    pub(super) fn scripted<'s>(stage: &'s Stage<'_>) -> impl Iterator<Item = Action<Kafka>> + 's {
        let refresh = |id| Action::Command(Node::Client(id), Command::Refresh);
        let balance =
            |partition: &Partition| Action::Command(Node::Controller, Command::Elect(*partition, Election::Preferred));
        let refreshes = stage.built.config.client_ids().map(refresh);
        refreshes.chain(stage.partitions.iter().map(balance))
    }

    /// Returns the slots on which [`is_due`](Self::is_due) depends.
    pub(super) fn reads(self, stage: &Stage<'_>) -> Vec<Slot> {
        let metadata = authority_slot(&stage.built.config);
        match self {
            Self::Lag {
                leader,
                follower,
                partition,
            } => {
                let mut slots = vec![Slot::Life(follower)];
                if has_delays(stage) {
                    slots.extend([Slot::Links, Slot::Life(leader)]);
                }
                if stage.built.config.disks.directories > 1 {
                    slots.extend([leader, follower].map(|id| Slot::Log(id, partition)));
                }
                let replicas = replicas(partition, leader, follower);
                if stage.stalls.has_any(replicas) {
                    slots.extend(replicas);
                }
                slots
            }
            Self::ProduceTimeout(id, partition, _) => {
                stage.slots(|slot| matches!(slot, Slot::Links | Slot::Life(_)) || slot == Slot::Replica(id, partition))
            }
            Self::RequestTimeout(id) => stage.slots(|slot| is_sent_by(id, slot)),
            Self::Disconnect(..) => vec![Slot::Links],
            Self::CheckQuorum(_) => stage.slots(|slot| matches!(slot, Slot::Links | Slot::RaftManager(_))),
            Self::Balance(_) => stage.slots(|slot| slot == metadata || matches!(slot, Slot::KafkaController(_))),
            Self::Refresh(id) => vec![metadata, Slot::Client(id)],
        }
    }

    /// Returns the replicas for which the write of a produce timeout waits, if it does, and its leader runs.
    pub(super) fn awaited_isr(self, world: &World<'_>) -> Option<Brokers> {
        if let Self::ProduceTimeout(leader, partition, client) = self
            && let Value::Replica(replica) = world.get(Slot::Replica(leader, partition))
            && let Role::Leader(leading) = &replica.role
            && leading.waiting.iter().any(|write| write.client == client)
        {
            return (!replica.timers.is_frozen()).then(|| leading.maximal_isr());
        }
        None
    }

    pub(super) fn is_due(self, stage: &Stage<'_>, world: &World<'_>) -> bool {
        let view = &View {
            world,
            ..stage.first_view()
        };
        match self {
            Self::Lag {
                leader,
                follower,
                partition,
            } => {
                is_down(view, Node::Broker(follower))
                    || is_delayed(world, leader, follower)
                    || lacks_epoch(world, partition, leader, follower)
                    || stage.stalls.has(world, replicas(partition, leader, follower))
            }
            Self::ProduceTimeout(leader, ..) => self.awaited_isr(world).is_some_and(|isr| {
                // The controller removes a follower without a session long before a write times out.
                let lacks_session = |id| {
                    let mut links = cut_links(world).iter();
                    links.any(|(from, to)| *from == Node::Broker(id) && !matches!(to, Node::Broker(_)))
                };
                let blocks = |id| is_cut(world, Node::Broker(leader), Node::Broker(id)) || is_stalled(world, id);
                lacks_session(leader) || isr.iter().any(|id| blocks(*id) && !lacks_session(*id))
            }),
            Self::RequestTimeout(id) => world.slots().iter().zip(world.values()).any(|(slot, value)| {
                is_sent_by(id, *slot) && matches!(value, Value::Queue(queue) if queue.is_held() && !queue.is_empty())
            }),
            Self::Disconnect(from, to) => is_cut(world, from, to),
            Self::CheckQuorum(leader) => {
                let members = view.control_plane().members;
                let voters = world.config().roster().controllers().zip(&members);
                let reached =
                    voters.filter(|((_, id), member)| member.is_up && !is_cut(world, leader, Node::Voter(*id)));
                2 * reached.count() <= members.len()
            }
            Self::Balance(partition) => can_balance(world, partition),
            Self::Refresh(id) => has_old_leader(world, id),
        }
    }
}

/// Returns the timeouts of writes at their leaders, which no slot offers without a clock.
///
/// Differs from Kafka: in a file of steps, a write of Java's producer times out at its leader only if a line names a refusal, a
/// failed send or a duplicate. Each retry can append another copy, so the search would never end.
pub(super) fn produce_timeouts(stage: &Stage<'_>, clauses: &[Clause]) -> Vec<Action<Kafka>> {
    let config = &stage.built.config;
    let mut events = clauses.iter().flat_map(Clause::events);
    let is_named = events.any(|event| matches!(event, Told::Timer { name, .. } if *name == "produce timeout"));
    let is_visible = clauses.iter().any(|it| {
        matches!(it.event(), Some(Told::Refuses(..) | Told::GivesUp(_)))
            || matches!(it.condition(), Some(Condition::IsDuplicated(_)))
    });
    let mut timeouts = Vec::new();
    for client in config.client_ids().filter(|id| !config.records_of(*id).is_empty()) {
        if is_named || has_delays(stage) && (is_visible || is_plain_producer(&stage.start, client)) {
            let partition = config.target(client);
            let hosts = config.placed(partition).hosts.iter();
            timeouts.extend(hosts.map(|id| Action::Fire(Node::Broker(*id), Timer::ProduceWait(partition, client))));
        }
    }
    timeouts
}

fn is_plain_producer(world: &World<'_>, id: ClientId) -> bool {
    matches!(world.get(Slot::Client(id)), Value::Client(client) if matches!(client.work, Work::Producer { .. }))
}

/// Whether the lines have a fault that keeps messages waiting.
fn has_delays(stage: &Stage<'_>) -> bool {
    let faults = [Fault::Cut, Fault::CutOneWay, Fault::SlowDisk, Fault::Pause];
    faults
        .iter()
        .any(|fault| stage.built.config.faults.left(*fault).allows())
}

fn has_cuts(stage: &Stage<'_>) -> bool {
    stage.built.config.faults.left(Fault::Cut).allows()
}

fn is_sent_by(id: ClientId, slot: Slot) -> bool {
    matches!(slot, Slot::Queue(from, ..) if from == Node::Client(id))
}

fn cut_links<'w>(world: &'w World<'_>) -> &'w [(Node, Node)] {
    match world.get(Slot::Links) {
        Value::Links(links) => links.cut(),
        _ => &[],
    }
}

fn is_cut(world: &World<'_>, one: Node, other: Node) -> bool {
    [(one, other), (other, one)]
        .iter()
        .any(|link| cut_links(world).contains(link))
}

fn is_stalled(world: &World<'_>, id: BrokerId) -> bool {
    matches!(world.get(Slot::Life(id)), Value::Life(life) if life.disk == Disk::Stalled)
}

/// Whether a fault keeps a running follower from fetching from this leader.
fn is_delayed(world: &World<'_>, leader: BrokerId, follower: BrokerId) -> bool {
    is_cut(world, Node::Broker(leader), Node::Broker(follower))
        || Kafka::suspended(world.get(Slot::Life(follower)))
        || is_stalled(world, follower)
        || is_stalled(world, leader)
}

/// Whether a leader refuses each fetch of a follower, because its move to another log directory has lost an epoch (KAFKA-20961).
fn lacks_epoch(world: &World<'_>, partition: Partition, leader: BrokerId, follower: BrokerId) -> bool {
    world.config().disks.directories > 1
        && match [leader, follower].map(|id| world.get(Slot::Log(id, partition))) {
            [Value::Log(of_leader), Value::Log(of_follower)] => of_follower
                .last_epoch()
                .is_some_and(|epoch| of_leader.end_of_epoch(epoch).is_none()),
            _ => false,
        }
}

/// Kafka: `ReplicationControlManager.maybeBalancePartitionLeaders`, `KafkaController.checkAndTriggerAutoLeaderRebalance`.
fn can_balance(world: &World<'_>, partition: Partition) -> bool {
    let metadata = authority(world);
    let is_imbalanced = metadata.partition(partition).is_some_and(|state| {
        let is_ready = |id: &BrokerId| state.leader != Some(*id) && state.isr.contains(id) && metadata.is_live(*id);
        let is_moving = !state.adding.is_empty() || !state.removing.is_empty();
        state.replicas.first().is_some_and(is_ready) && !(is_moving && world.config().has_zookeeper())
    });
    // A busy controller would queue the election, again and again.
    let is_busy = |value: &Value| match value {
        Value::KafkaController(controller) => {
            let active = controller.active.as_ref();
            active.is_some_and(|active| active.doing.is_some() || controller.timers.is_frozen())
        }
        _ => false,
    };
    is_imbalanced && !world.values().iter().any(is_busy)
}

/// Returns true for an idle producer with records left, whose metadata does not name the present leader.
fn has_old_leader(world: &World<'_>, id: ClientId) -> bool {
    let Value::Client(client) = world.get(Slot::Client(id)) else {
        return false;
    };
    let is_idle = matches!(
        client.work,
        Work::Producer {
            left: 1..,
            sending: None
        }
    ) && client.waits_for.is_none();
    let leader = authority(world)
        .partition(world.config().target(id))
        .and_then(|state| state.leader);
    is_idle && leader.is_some() && client.leader.is_some_and(|(known, _)| Some(known) != leader)
}
