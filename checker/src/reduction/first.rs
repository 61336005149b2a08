//! The steps of a Kafka cluster that go first: all other steps of the state wait for them.
//!
//! Only the controller, the replicas that lead, and the logs determine what properties see. All other slots carry news between them.
//! A search needs only one order of the steps that pass on such news. It can still delay the next step that acts on it.
//!
//! Beside the [general conditions](sim_search::interned::first), a step goes first if:
//!
//! 1. Its footprint has no slot of the controller and no replica that leads, and it changes no log.
//! 2. It delivers a known message in order, or starts a broker after the last fault.
//! 3. It takes no follower away from a leader that can still serve it.
//! 4. No fault that is left needs its message in flight.
//! 5. With liveness properties, it involves no client. The last responses determine the state in which a client rests.
//!
//! After the last fault, the steps of a retry go first, too. These are the end of a backoff, and a fetch without new progress.
//!
//! This is tested, not proved: `checker/tests/first_steps.rs` compares the values that properties see with those of whole graphs.

use std::fmt;

use models::config::{ClientKind, Config};
use models::fact::Fact;
use models::message::{Command, FetchResult, Lane, Msg};
use models::replication::{Leading, Replica, Role};
use models::rules::Features;
use models::state::slots::{Slot, Value};
use models::terms::actions::{Event, Local, Timer};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Node, Partition};
use models::{Kafka, World};
use sim_core::{Action, Input, Offer};
use sim_search::interned::Interned;
use sim_search::interned::first::{GoFirst, Unobserved};

use super::{Leftovers, Steps, Unsupported, is_over};
use crate::properties;

/// The properties with which the rule is tested. Add a name after `checker/tests/first_steps.rs` has worlds in which it applies.
const PROPERTIES: &[&str] = &[
    "no-committed-loss",
    "leader-complete",
    "isr-complete",
    "log-agreement",
    "quorum-superset",
    "no-cut-below-hw",
    "reads-stable",
    "reads-below-hw",
    "end-offset-monotone",
    "no-silent-skip",
    "no-needless-reset",
    "leader-in-isr",
    "isr-active",
    "one-leader-per-epoch",
    "writes-end-with-leadership",
    "acks-respect-min-isr",
    "leader-returns",
    "write-answered",
    "reads-catch-up",
    "isr-recovers",
    "shutdown-ends",
    "partition-recovers",
    "no-duplicate-idempotent",
    "order-per-key",
    "no-acked-loss",
    "complete-replica-leads",
    "one-view",
];

/// The steps of one scenario that go first.
pub struct FirstSteps<'c> {
    config: &'c Config,
    /// Whether a property is checked in quiescent states.
    has_liveness: bool,
}

/// A reason why no step goes first in a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Uncovered {
    /// The control plane or the clock.
    World(Unsupported),
    /// The rule is not tested with this kind of slot.
    Slot(&'static str),
    /// The rule is not tested with this property.
    Property(&'static str),
    /// The rule is not tested with this command. After one that removes replicas, it would omit followers that learn of it late.
    Command(String),
    /// Consumers read from followers, so that properties can see the metadata of a follower.
    ReadReplicas,
    /// Members and numbering producers send requests when a response or a disconnect arrives.
    Applications,
}

impl fmt::Display for Uncovered {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::World(unsupported) => unsupported.fmt(f),
            Self::Slot(kind) => write!(f, "slots of the kind {kind}"),
            Self::Property(name) => write!(f, "property {name}"),
            Self::Command(command) => write!(f, "command `{command}`"),
            Self::ReadReplicas => f.write_str("preferred read replicas"),
            Self::Applications => f.write_str("groups, transactions or sequence numbers"),
        }
    }
}

impl<'c> FirstSteps<'c> {
    /// Returns the steps of a scenario for a search that checks the properties of these names.
    ///
    /// # Errors
    /// If the scenario has something with which the rule is not tested.
    pub fn new(config: &'c Config, checked: impl IntoIterator<Item = &'static str>) -> Result<Self, Uncovered> {
        Steps::new(config, &[]).map_err(Uncovered::World)?;
        if let Some(slot) = World::new(config).slots().iter().find(|slot| !is_known(**slot)) {
            return Err(Uncovered::Slot(slot.kind()));
        }
        let is_tested = |command: &&Command| matches!(command, Command::Elect(..) | Command::SetMinIsr { .. });
        let mut commands = config
            .admin
            .iter()
            .filter(|_| config.faults.left(Fault::Admin).allows());
        if let Some(command) = commands.find(|command| !is_tested(command)) {
            return Err(Uncovered::Command(command.to_string()));
        }
        if config.has_redirects() {
            return Err(Uncovered::ReadReplicas);
        }
        if config.coordination.is_some() {
            return Err(Uncovered::Applications);
        }
        let mut has_liveness = false;
        for name in checked {
            let entry = properties::find(name).filter(|_| Self::knows(name));
            has_liveness |= entry.ok_or(Uncovered::Property(name))?.end.is_some();
        }
        Ok(Self { config, has_liveness })
    }

    /// Returns the parts of values that nothing reads again in this scenario.
    pub fn leftovers(&self) -> Leftovers {
        Leftovers::new(self.config)
    }

    /// Returns a world in which these steps go first, and values have no [`leftovers`](Self::leftovers).
    pub fn reduce(self, space: Interned<'c, Kafka>) -> Interned<'c, Kafka> {
        let space = space.without_dead_parts(Box::new(self.leftovers()));
        space.with_first_steps(Box::new(self))
    }

    /// Whether the rule is tested with the property of this name.
    pub fn knows(property: &str) -> bool {
        PROPERTIES.contains(&property)
    }

    /// Whether the messages from and to this node may go first.
    fn is_free(&self, node: Node) -> bool {
        match node {
            Node::Client(id) => {
                !self.has_liveness && matches!(self.config.clients[usize::from(id.0)].kind, ClientKind::Producer(_))
            }
            _ => matches!(node, Node::Broker(_) | Node::Controller),
        }
    }

    /// Whether a message may go first. The receiver must not be able to use it later in another way.
    fn passes_on_news(&self, msg: &Msg) -> bool {
        match msg {
            // Before KAFKA-18991, a follower can accept an old response after it has returned to the same leader.
            Msg::Fetched(fetched) => {
                is_refused(&fetched.result)
                    || (fetched.epoch.is_some() && self.everywhere(|features| features.fetched_epoch.is_on()))
            }
            Msg::EpochEnded { result, .. } => result.is_err(),
            Msg::Fetch(_) | Msg::AskEpochEnd { .. } | Msg::Produce { .. } | Msg::Produced { .. } => true,
            Msg::Who(_) | Msg::Leader { .. } => true,
            Msg::DuplicateRegistration | Msg::HeartbeatAnswer(..) | Msg::Snapshot(_) | Msg::Metadata(_) => true,
            // A new message waits until it is tested.
            _ => false,
        }
    }

    fn everywhere(&self, is_on: fn(&Features) -> bool) -> bool {
        self.config.brokers.iter().all(|broker| is_on(&broker.features))
    }

    /// Whether a fault is left that needs the state before this step.
    fn is_needed_by_a_fault(&self, step: &Unobserved<'_, Kafka>) -> bool {
        let is_left = |fault: Fault| self.config.faults.left(fault).allows() && faults(step).left(fault).allows();
        match step.offer.steps.first() {
            // A broker that is stopped before its snapshot has not loaded its logs (KAFKA-15375).
            Some((
                _,
                Input::Received {
                    msg: Msg::Snapshot(_), ..
                },
            )) => is_left(Fault::Stop),
            // An overdue request outlives its sender.
            Some((_, Input::Received { msg, .. })) => msg.is_request() && is_left(Fault::Late),
            // A retry can be the request that a fault delays or loses.
            Some((_, Input::Fired(_))) => !is_over(faults(step)),
            // Only the disk of a stopped broker can be wiped, and other faults can overlap with its downtime.
            _ => matches!(step.offer.action, Action::Environment(_)) && !is_over(faults(step)),
        }
    }

    /// Whether the step moves a follower to another leader epoch, although its old leader can still serve it.
    fn leaves_a_leader(
        &self,
        step: &Unobserved<'_, Kafka>,
        (me, partition): (BrokerId, Partition),
        after: &Replica,
    ) -> bool {
        let before = replica(step, me, partition);
        let Role::Follower(following) = &before.role else {
            return false;
        };
        let Some(leader) = following.leader.filter(|_| before.leader_epoch != after.leader_epoch) else {
            return false;
        };
        // Before KIP-320, a leader of a later epoch accepts the fetch, too.
        if !self.everywhere(|features| features.fetch_epoch.is_on()) {
            return true;
        }
        let old = replica(step, leader, partition);
        let responses = Slot::Queue(Node::Broker(leader), Node::Broker(me), Lane::Fetch(partition));
        (old.role != Role::Offline && old.leader_epoch <= before.leader_epoch)
            || !matches!(step.read(responses), Value::Queue(queue) if queue.messages().is_empty())
    }
}

impl GoFirst<Kafka> for FirstSteps<'_> {
    fn may_go_first(&self, offer: &Offer<Kafka>) -> bool {
        let is_known = |(to, input): &(Node, Input<Kafka>)| match input {
            Input::Received { msg, .. } => self.passes_on_news(msg),
            Input::Disconnected(_) => *to != Node::Controller,
            Input::Local(local) => matches!(local, Local::Start | Local::Publish(_)),
            Input::Fired(timer) => matches!(timer, Timer::Retry | Timer::FetchBackoff(_)),
            Input::Commanded(_) => false,
        };
        let is_free = match offer.action {
            Action::Deliver(Slot::Queue(from, to, _)) => self.is_free(from) && self.is_free(to),
            _ => matches!(
                offer.action,
                Action::Environment(Event::Start(_)) | Action::Fire(Node::Broker(_), _)
            ),
        };
        is_free && offer.steps.iter().all(is_known)
    }

    fn is_judged(&self, fact: &Fact) -> bool {
        is_judged(fact)
    }

    fn goes_first(&self, step: &Unobserved<'_, Kafka>) -> bool {
        let leads = |replica: &Replica| matches!(replica.role, Role::Leader(_));
        let decides = |(slot, before): &(Slot, &Value)| {
            *slot == Slot::Controller || matches!(before, Value::Replica(replica) if leads(replica))
        };
        let is_news = |(slot, after): &(Slot, &Value)| match (slot, after) {
            (Slot::Replica(id, partition), Value::Replica(after)) => {
                !leads(after) && !self.leaves_a_leader(step, (*id, *partition), after)
            }
            _ => matches!(slot, Slot::Life(_) | Slot::Image(_) | Slot::Client(_) | Slot::Queue(..)),
        };
        if step.touched.iter().any(decides) {
            return is_idle_fetch(step) && is_over(faults(step));
        }
        step.changed.iter().all(is_news) && !self.is_needed_by_a_fault(step)
    }
}

/// Whether a leader learns nothing from this step. It refuses a fetch for its epochs, or lets the repeated fetch of an ISR member wait.
///
/// A response with offsets or records depends on the moment of the fetch. So does the return of a follower to the ISR.
fn is_idle_fetch(step: &Unobserved<'_, Kafka>) -> bool {
    let [(Node::Broker(me), Input::Received { from, msg, .. })] = &step.offer.steps[..] else {
        return false;
    };
    let (Node::Broker(follower), Msg::Fetch(fetch)) = (from, msg) else {
        return false;
    };
    let Role::Leader(before) = &replica(step, *me, fetch.partition).role else {
        return false;
    };
    let progress = |leading: &Leading| leading.peer(*follower).map(|peer| (peer.end, peer.epoch));
    let is_refusal = |msg: &Msg| matches!(msg, Msg::Fetched(fetched) if is_refused(&fetched.result));
    step.changed.iter().all(|(slot, after)| match (slot, after) {
        (Slot::Queue(sender, ..), _) if sender == from => true,
        (_, Value::Queue(responses)) => responses.messages().last().is_some_and(is_refusal),
        (
            _,
            Value::Replica(Replica {
                role: Role::Leader(after),
                ..
            }),
        ) => before.isr.contains(follower) && progress(before) == progress(after),
        _ => false,
    })
}

fn is_refused(result: &FetchResult) -> bool {
    matches!(result, FetchResult::Error(_) | FetchResult::Fenced(_))
}

/// Whether one of the known properties can judge this fact.
pub(crate) fn is_judged(fact: &Fact) -> bool {
    !matches!(fact, Fact::GaveUp { .. })
}

/// Whether the rule is tested with this kind of slot.
fn is_known(slot: Slot) -> bool {
    match slot {
        Slot::Queue(.., lane) => matches!(
            lane,
            Lane::Control | Lane::Metadata | Lane::Alter(_) | Lane::Fetch(_) | Lane::Client
        ),
        Slot::Faults | Slot::Links | Slot::Controller | Slot::Ledger | Slot::Client(_) => true,
        _ => matches!(slot, Slot::Life(_) | Slot::Image(_) | Slot::Replica(..) | Slot::Log(..)),
    }
}

fn faults<'v>(step: &Unobserved<'v, Kafka>) -> &'v Faults {
    match step.read(Slot::Faults) {
        Value::Faults(faults) => faults,
        other => panic!("the slot of the budget holds {other:?}"),
    }
}

fn replica<'v>(step: &Unobserved<'v, Kafka>, id: BrokerId, partition: Partition) -> &'v Replica {
    match step.read(Slot::Replica(id, partition)) {
        Value::Replica(replica) => replica,
        other => panic!("the slot of a replica holds {other:?}"),
    }
}
