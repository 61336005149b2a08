//! Decides whether a state fits a condition, and says what holds in its place.

use models::Kafka;
use models::message::Command;
use models::state::slots::{Slot, Value};
use models::terms::Control;
use models::terms::ids::{BrokerId, Node, Partition, RecordId};
use models::world::authority;
use models::world::settle::{ends_a_fault, needs_nobody};
use sim_core::{Candidate, Enabled};
use sim_explain::steps::{ProcessStage, ReplicaRole};
use sim_explain::stream::{Decision, Log, View};
use sim_formats::build::commands;

use crate::pattern::{ANY_RECORD, Condition, IsrSize, Listing, Position, Who, listed};
use crate::roles::{first_partition, is_same_set};

/// A state, with the partition that a clause names.
#[derive(Clone, Copy)]
pub struct Situation<'s, 'c> {
    pub view: &'s View<'s, 'c>,
    pub named: Option<Partition>,
}

impl Condition {
    /// Returns true if the condition holds. The search judges properties itself, because a violation can lie in the past.
    pub fn holds(&self, at: Situation<'_, '_>) -> bool {
        let view = at.view;
        let decision = || at.decision();
        match self {
            Self::IsDown(who) => at.nodes(who).any(|node| is_down(view, node)),
            Self::IsConnected(one, other) => {
                let is = |who: &Who, node: &Node| who.is(*node, view, at.named);
                let is_link = |(a, b): &(Node, Node)| is(one, a) && is(other, b) || is(one, b) && is(other, a);
                matches!(view.world.get(Slot::Links), Value::Links(links) if !links.cut().iter().any(is_link))
            }
            Self::IsCut(from, to) => {
                let is = |who: &Who, node: &Node| who.is(*node, view, at.named);
                let is_link = |(a, b): &(Node, Node)| is(from, a) && is(to, b);
                let is_same = at.nodes(from).any(|node| is(to, &node));
                is_same || matches!(view.world.get(Slot::Links), Value::Links(links) if links.cut().iter().any(is_link))
            }
            Self::Leads { broker, epoch, is_elected } => at.any(broker, |id, partition| {
                let replica = view.replica(id, partition).unwrap_or_default();
                let has_epoch = epoch.is_none_or(|epoch| epoch == replica.leader_epoch.0);
                let is_current = || {
                    let elected = decision().map(|decision| (decision.leader, decision.leader_epoch));
                    elected == Some((Some(id), replica.leader_epoch))
                };
                matches!(replica.role, ReplicaRole::Leader(_)) && has_epoch && (!is_elected || is_current())
            }),
            Self::Follows { broker, leader } => at.any(broker, |id, partition| {
                let role = view.replica(id, partition).unwrap_or_default().role;
                matches!(role, ReplicaRole::Follower { leader: Some(own) } if leader.is(Node::Broker(own), view, at.named))
            }),
            Self::IsElected(who) => at.any(who, |id, _| decision().is_some_and(|it| it.leader == Some(id))),
            Self::IsBelowHighWatermark(who, record) => at.logs(who).iter().any(|log| {
                let mut records = log.appended.iter();
                records.any(|it| it.name == *record && it.offset < log.high_watermark)
            }),
            Self::HasNoLeader => decision().is_some_and(|it| it.leader.is_none_or(|id| cannot_be_replaced(view, id))),
            Self::IsDeleted => decision().is_none(),
            Self::LeaderEpoch(epoch) => decision().is_some_and(|it| it.leader_epoch.0 == *epoch),
            Self::IsController(Who::Anyone) if view.world.config().control == Control::Kraft => true,
            Self::IsController(who) => at.nodes(who).any(|node| acts_as_controller(view, node)),
            Self::List(listing, brokers) => decision().is_some_and(|it| is_same_set(list(&it, *listing), brokers)),
            Self::IsListed { broker, listing, is_in } => at.any(broker, |id, _| {
                decision().is_some_and(|decision| list(&decision, *listing).contains(&id) == *is_in)
            }),
            Self::Offset(who, position, wanted) => at.logs(who).iter().any(|log| offset(log, *position) == *wanted),
            Self::Has { broker, record, has } => (at.copies(broker, record) > 0) == *has,
            Self::Log(who, records) => at.logs(who).iter().any(|log| names(log) == *records),
            Self::CaughtUp(who) => at.any(who, |id, partition| is_caught_up(view, id, partition)),
            Self::Diverged(one, other) => at.any(one, |a, _| at.any(other, |b, partition| diverge(view, a, b, partition))),
            Self::IsCommitted(record) => view.is_committed(record),
            Self::IsLost(record) => at.any_record(record, &|name| view.is_lost(name)),
            Self::IsDestroyed(record) => at.any_record(record, &|name| view.is_destroyed(name)),
            Self::IsDuplicated(record) => at.any_record(record, &|name| at.copies(&Who::AnyBroker, name) > 1),
            Self::Precedes(first, second) => at.logs(&Who::AnyBroker).iter().any(|log| precedes(log, first, second)),
            Self::HasJoined(who) => at.any(who, |id, partition| at.has_joined(id, partition)),
            Self::SameLogs => at.has_same_logs(),
            Self::IsFenced(who) => at.any(who, |id, _| !authority(view.world).is_live(id)),
            Self::IsReassigned(target) => at.is_reassigned(target),
            Self::IsrBelow(IsrSize::Replicas) => at.is_under_replicated(),
            Self::IsrBelow(IsrSize::Minimum) => decision().is_some_and(|it| it.isr.len() < it.min_isr),
            Self::IsSettled => !Enabled::new(view.world).candidates().any(keeps_busy),
            Self::Not(inner) => !inner.holds(at),
            Self::AnyOf(all) => all.iter().any(|one| one.holds(at)),
            Self::AllOf(all) => all.iter().all(|one| one.holds(at)),
            Self::IsStored(command) => commands(view.world.config(), command).iter().all(|it| is_stored(view, it)),
            Self::NotYet(_) => true,
            Self::IsViolated(_) => false,
        }
    }

    /// Returns a sentence about the values that the condition reads.
    pub fn actual(&self, at: Situation<'_, '_>) -> Option<String> {
        let leader = || match at.decision()?.leader {
            Some(id) => Some(format!("broker {id} is the leader")),
            None => Some("the partition has no leader".to_owned()),
        };
        let of_logs = |who: &Who, text: &dyn Fn(BrokerId, &Log) -> String| {
            let brokers = who.brokers(at.view, at.named).into_iter();
            let texts = brokers.filter_map(|id| Some(text(id, &at.view.log(id, at.partition()?)?)));
            Some(texts.collect::<Vec<_>>().join(", and ")).filter(|text| !text.is_empty())
        };
        let content = |id, log: &Log| format!("the log of broker {id} is {}", listed(&names(log)));
        match self {
            Self::Leads { .. } | Self::Follows { .. } | Self::HasNoLeader | Self::IsDeleted => leader(),
            Self::IsElected(_) => leader(),
            Self::IsBelowHighWatermark(who, _) => Self::Offset(who.clone(), Position::HighWatermark, 0).actual(at),
            Self::LeaderEpoch(_) => Some(format!("the leader epoch is {}", at.decision()?.leader_epoch.0)),
            Self::List(listing, _) | Self::IsListed { listing, .. } => {
                let brokers = listed(list(&at.decision()?, *listing));
                Some(format!("the {} is {brokers}", listing.name()))
            }
            Self::Offset(who, position, _) => of_logs(who, &|id, log| {
                format!("the {} of broker {id} is {}", position.name(), offset(log, *position))
            }),
            Self::Has { broker: who, .. } | Self::Log(who, _) | Self::CaughtUp(who) => of_logs(who, &content),
            Self::IsLost(record) | Self::IsCommitted(record)
                if record != ANY_RECORD && !at.view.is_committed(record) =>
            {
                Some(format!("{record} is not committed"))
            }
            Self::IsLost(_) => {
                of_logs(&Who::Leader, &content).map_or_else(leader, |log| Some(leader()? + ", and " + &log))
            }
            Self::Diverged(..) | Self::IsDuplicated(_) | Self::IsDestroyed(_) | Self::SameLogs | Self::Precedes(..) => {
                of_logs(&Who::AnyBroker, &content)
            }
            Self::IsReassigned(_) | Self::IsrBelow(_) | Self::HasJoined(_) => {
                let Decision { replicas, isr, .. } = at.decision()?;
                Some(format!(
                    "the replicas are {}, and the ISR is {}",
                    listed(&replicas),
                    listed(&isr)
                ))
            }
            Self::Not(inner) => inner.actual(at),
            Self::AnyOf(all) | Self::AllOf(all) => all.first()?.actual(at),
            Self::IsStored(_) => Some("the controller refuses the command, or cannot store it".to_owned()),
            Self::IsFenced(_) | Self::NotYet(_) => None,
            Self::IsDown(_) | Self::IsConnected(..) | Self::IsCut(..) | Self::IsController(_) => None,
            Self::IsCommitted(_) | Self::IsViolated(_) | Self::IsSettled => None,
        }
    }
}

impl Situation<'_, '_> {
    fn partition(&self) -> Option<Partition> {
        self.named.or_else(|| first_partition(self.view))
    }

    pub(crate) fn decision(&self) -> Option<Decision> {
        self.view.decision(self.partition()?)
    }

    fn any(&self, who: &Who, holds: impl Fn(BrokerId, Partition) -> bool) -> bool {
        let brokers = who.brokers(self.view, self.named);
        self.partition()
            .is_some_and(|partition| brokers.iter().any(|id| holds(*id, partition)))
    }

    fn any_record(&self, name: &str, holds: &dyn Fn(&str) -> bool) -> bool {
        let config = self.view.world.config();
        let mut all = config.client_ids().flat_map(|id| config.records_of(id));
        match name {
            ANY_RECORD => all.any(|number| holds(&(self.view.value)(RecordId(number)))),
            _ => holds(name),
        }
    }

    fn has_joined(&self, id: BrokerId, partition: Partition) -> bool {
        let has_role = self
            .view
            .replica(id, partition)
            .is_some_and(|it| it.role != ReplicaRole::Offline);
        has_role && self.decision().is_some_and(|it| it.isr.contains(&id))
    }

    /// A replica that a reassignment adds does not count. Kafka: `Partition.isUnderReplicated`, KIP-352.
    fn is_under_replicated(&self) -> bool {
        let state = self.partition().and_then(|it| authority(self.view.world).partition(it));
        self.decision().is_some() && state.is_some_and(|it| it.isr.len() + it.adding.len() < it.replicas.len())
    }

    /// Whether a step that leads from this state to another one makes a condition true.
    pub(crate) fn begins(&self, condition: &Condition, after: Situation<'_, '_>) -> bool {
        // One controller can replace another within a step.
        if let Condition::IsController(who) = condition {
            let mut nodes = after.nodes(who);
            return nodes.any(|node| acts_as_controller(after.view, node) && !acts_as_controller(self.view, node));
        }
        condition.holds(after) && !condition.holds(*self)
    }

    fn has_same_logs(&self) -> bool {
        let replicas = self.decision().into_iter().flat_map(|decision| decision.replicas);
        let logs: Vec<Log> = replicas.flat_map(|id| self.logs(&Who::Broker(id))).collect();
        logs.windows(2).all(|pair| names(&pair[0]) == names(&pair[1]))
    }

    fn is_reassigned(&self, target: &[BrokerId]) -> bool {
        let state = self.partition().and_then(|it| authority(self.view.world).partition(it));
        state.is_some_and(|it| it.replicas[..] == *target && it.adding.is_empty() && it.removing.is_empty())
    }

    fn logs(&self, who: &Who) -> Vec<Log> {
        let brokers = who.brokers(self.view, self.named).into_iter();
        brokers.filter_map(|id| self.view.log(id, self.partition()?)).collect()
    }

    /// Returns how often the log with the most copies has a record. Its name is unique, so all partitions count.
    fn copies(&self, who: &Who, record: &str) -> usize {
        let brokers = who.brokers(self.view, self.named);
        let partitions = self.view.partitions.iter();
        let logs = partitions.flat_map(|partition| brokers.iter().filter_map(|id| self.view.log(*id, *partition)));
        let counts = logs.map(|log| log.appended.iter().filter(|own| own.name == record).count());
        counts.max().unwrap_or(0)
    }

    pub(crate) fn nodes(&self, who: &Who) -> impl Iterator<Item = Node> {
        let config = self.view.world.config();
        let voters = config.quorum.iter().flat_map(|roster| roster.separate());
        let nodes = config.broker_ids().map(Node::Broker).chain([Node::ZooKeeper]);
        let nodes = nodes.chain(voters.map(|(_, id)| Node::Voter(id)));
        let servers = config.ensemble.iter().flat_map(|_| config.servers());
        (nodes.chain(servers.map(Node::Server))).filter(move |node| who.is(*node, self.view, self.named))
    }
}

pub(crate) fn is_down(view: &View<'_, '_>, node: Node) -> bool {
    let slot = match node {
        Node::Broker(id) => {
            return view
                .process(id)
                .is_some_and(|process| process.stage == ProcessStage::Down);
        }
        Node::Voter(id) => Slot::RaftManager(view.world.config().roster().controller(id)),
        Node::Server(id) => Slot::ZkServer(id),
        Node::ZooKeeper => Slot::ZooKeeper,
        Node::Controller | Node::Client(_) => return false,
    };
    match view.world.has(slot).then(|| view.world.get(slot)) {
        Some(Value::RaftManager(manager)) => !manager.member.is_up(),
        Some(Value::ZkServer(server)) => !server.member.is_up(),
        Some(Value::ZooKeeper(tree)) => tree.servers_down > 0,
        _ => false,
    }
}

/// With ZooKeeper, a broker that has created `/controller` does nothing as the controller until it has the response.
fn acts_as_controller(view: &View<'_, '_>, node: Node) -> bool {
    let awaits_response = |id: BrokerId| {
        let slot = Slot::KafkaController(id);
        view.world.has(slot)
            && matches!(view.world.get(slot), Value::KafkaController(controller) if controller.active.is_none())
            && !view.control_plane().is_migrated
    };
    Who::Controller.is(node, view, None)
        && !is_down(view, node)
        && !matches!(node, Node::Broker(id) if awaits_response(id))
}

fn is_stored(view: &View<'_, '_>, command: &Command) -> bool {
    let metadata = authority(view.world);
    let has_topic = |topic| {
        let is_marked = view.world.config().has_zookeeper()
            && matches!(view.world.get(Slot::ZooKeeper), Value::ZooKeeper(tree) if tree.doomed.contains(&topic));
        metadata.topic(topic).is_some() && !is_marked
    };
    match command {
        Command::DeleteTopic(topic) => !has_topic(*topic),
        Command::CreateTopic(topic) => has_topic(*topic),
        Command::Reassign(partition, target) => metadata.partition(*partition).is_some_and(|state| {
            let kept = state.replicas.iter().filter(|id| !state.removing.contains(id));
            kept.eq(target.iter())
        }),
        Command::CancelReassignment(partition) => {
            let state = metadata.partition(*partition);
            state.is_some_and(|state| state.adding.is_empty() && state.removing.is_empty())
        }
        _ => true,
    }
}

/// Whether a leader is dead, and stays in the metadata only because no controller can change that.
fn cannot_be_replaced(view: &View<'_, '_>, leader: BrokerId) -> bool {
    let config = view.world.config();
    let is_dead = |id| is_down(view, Node::Broker(id));
    let lacks_majority = || {
        let voters: Vec<bool> = config
            .roster()
            .controllers()
            .map(|(_, id)| is_down(view, Node::Voter(id)))
            .collect();
        2 * voters.iter().filter(|is_down| **is_down).count() >= voters.len()
    };
    is_dead(leader)
        && if config.has_zookeeper() {
            config.broker_ids().all(is_dead)
                || matches!(view.world.get(Slot::ZooKeeper), Value::ZooKeeper(tree) if !config.has_majority(tree.servers_down))
        } else {
            config.has_quorum() && lacks_majority()
        }
}

/// Returns true if a broker follows the leader, and its last fetch has told the leader that it has all records.
fn is_caught_up(view: &View<'_, '_>, id: BrokerId, partition: Partition) -> bool {
    let has_fetched_all = |leader: BrokerId| {
        let ReplicaRole::Leader(state) = view.replica(leader, partition)?.role else {
            return None;
        };
        let end = view.log(leader, partition)?.end;
        Some(state.followers.contains(&(id, Some(end))) && view.log(id, partition)?.end == end)
    };
    view.leader(partition).and_then(has_fetched_all).unwrap_or(false)
}

fn precedes(log: &Log, first: &str, second: &str) -> bool {
    let position = |name: &str| log.appended.iter().position(|record| record.name == name);
    position(first).is_some() && position(first) < position(second)
}

/// The log of a deleted topic is no replica of a new topic with the same name.
fn diverge(view: &View<'_, '_>, one: BrokerId, other: BrokerId, partition: Partition) -> bool {
    let (Some(ours), Some(theirs)) = (view.log(one, partition), view.log(other, partition)) else {
        return false;
    };
    let topic = |id| match view.world.get(Slot::Log(id, partition)) {
        Value::Log(log) => Some(log.topic()),
        _ => None,
    };
    if topic(one) != topic(other) {
        return false;
    }
    let (one, other) = (ours, theirs);
    let mut pairs = one
        .appended
        .iter()
        .flat_map(|a| other.appended.iter().map(move |b| (a, b)));
    pairs.any(|(a, b)| a.offset == b.offset && a.name != b.name)
}

fn list(decision: &Decision, listing: Listing) -> &[BrokerId] {
    match listing {
        Listing::Isr => &decision.isr,
        Listing::Elr => &decision.elr,
        Listing::Replicas => &decision.replicas,
    }
}

fn offset(log: &Log, position: Position) -> u32 {
    match position {
        Position::HighWatermark => log.high_watermark.0,
        Position::End => log.end.0,
        Position::Start => log.start.0,
    }
}

fn names(log: &Log) -> Vec<String> {
    log.appended.iter().map(|record| record.name.clone()).collect()
}

/// Whether the cluster has not settled as long as this action is possible.
pub(crate) fn keeps_busy(next: &Candidate<Kafka>) -> bool {
    next.spends.is_none() && needs_nobody(&next.action) && !ends_a_fault(&next.action)
}
