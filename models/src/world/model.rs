//! The implementation of [`Model`]: operations on slots, spans of timers, and latencies.

use alloc::vec::Vec;

use sim_core::{Action, Input, Latency, Model, Offer, Offers, Op, Queue, Span};

use super::{offers, step};
use crate::config::sender::RESPONSE_MARGIN;
use crate::config::{Config, ProducerTimes};
use crate::control::{raft_host, zookeeper};
use crate::fact::Fact;
use crate::message::{Command, Msg};
use crate::metadata::Cluster;
use crate::state::client::{Client, Work};
use crate::state::slots::{self, Slot, Value};
use crate::terms::faults::Fault;
use crate::terms::ids::Node;
use crate::terms::migration::MigrationTimer;
use crate::terms::tiered::TierTimer;
use crate::terms::{Control, Event, Lane, Local, Mark, Moment, Timer};
use crate::{Kafka, Stage, World};

impl Model for Kafka {
    type Config = Config;
    type Node = Node;
    type Slot = Slot;
    type Value = Value;
    type Msg = Msg;
    type Fact = Fact;
    type Command = Command;
    type Event = Event;
    type Timer = Timer;
    type Moment = Moment;
    type Fault = Fault;
    type Local = Local;
    type Mark = Mark;

    fn layout(config: &Config) -> Vec<(Slot, Value)> {
        slots::layout(config)
    }

    #[inline(always)]
    fn key(slot: Slot) -> u64 {
        slot.key()
    }

    #[inline]
    fn offers(config: &Config, slot: Slot, value: &Value, out: &mut Offers<'_, Self>) {
        offers::offers(config, slot, value, out);
    }

    #[inline]
    fn can_offer(slot: Slot) -> bool {
        !matches!(
            slot,
            Slot::Image(_) | Slot::Log(..) | Slot::RemoteStore(_) | Slot::Ledger
        )
    }

    #[inline]
    fn offered_by(config: &Config, action: &Action<Self>) -> Slot {
        offers::offered_by(config, action)
    }

    fn scripted(config: &Config, action: &Action<Self>) -> Option<Offer<Self>> {
        offers::scripted(config, action)
    }

    #[inline]
    fn step(config: &Config, node: Node, input: &Input<Self>, stage: &mut Stage<'_>) {
        step::step(config, node, input, stage);
    }

    fn operate(value: &mut Value, op: &Op<Self>) {
        match (value, op) {
            (Value::Queue(queue), op) => on_queue(queue, op),
            (Value::Faults(faults), Op::Spend(fault)) => faults.spend(*fault),
            (Value::Ledger(ledger), Op::Record(node, fact)) => ledger.record(*node, fact),
            (Value::Controller(controller), Op::Mark(Mark::Silence(id, why))) => controller.silent.begin(*id, *why),
            (Value::Controller(controller), Op::Mark(Mark::Unsilence(id, why))) => controller.silent.end(*id, *why),
            (Value::Controller(controller), Op::Mark(Mark::Applied(id, leaving))) => {
                controller.departures.applied(*id, *leaving);
            }
            (Value::Life(life), Op::Mark(Mark::Freeze)) => life.timers.freeze(),
            (Value::Life(life), Op::Mark(Mark::Thaw)) => life.timers.thaw(),
            (Value::Replica(replica), Op::Mark(Mark::Freeze)) => replica.timers.freeze(),
            (Value::Replica(replica), Op::Mark(Mark::Thaw)) => replica.timers.thaw(),
            (Value::ZooKeeper(tree), Op::Mark(Mark::Silence(id, why))) => tree.hears_no_more(*id, *why),
            (Value::ZooKeeper(tree), Op::Mark(Mark::Unsilence(id, why))) => tree.silent.end(*id, *why),
            // During a migration, only the KRaft controller waits for other brokers before a shutdown.
            (Value::ZooKeeper(_), Op::Mark(Mark::Applied(..))) => {}
            (Value::ZooKeeper(tree), Op::Mark(Mark::Freeze)) => tree.timers.freeze(),
            (Value::ZooKeeper(tree), Op::Mark(Mark::Thaw)) => tree.timers.thaw(),
            (Value::KafkaController(controller), Op::Mark(Mark::Freeze)) => controller.timers.freeze(),
            (Value::KafkaController(controller), Op::Mark(Mark::Thaw)) => controller.timers.thaw(),
            (Value::RaftManager(manager), Op::Mark(mark)) => manager.mark(*mark),
            (Value::QuorumController(controller), Op::Mark(mark)) => controller.mark(*mark),
            (Value::ZkServer(server), Op::Mark(mark)) => server.mark(*mark),
            (Value::ZkSession(session), Op::Mark(mark)) => session.mark(*mark),
            (Value::Replica(replica), Op::Mark(Mark::RemoteMetadata)) => {
                replica.remote.iter_mut().for_each(|manager| manager.is_behind = true);
            }
            (Value::Log(log), Op::Mark(Mark::Unused)) => log.reset_if_unused(),
            (Value::Coordinator(own), Op::Mark(mark)) => own.mark(*mark),
            (Value::Purgatory(own), Op::Mark(Mark::Ended)) => **own = Default::default(),
            (Value::Purgatory(_), Op::Mark(Mark::Freeze | Mark::Thaw)) => {}
            (
                Value::Client(Client {
                    work: Work::Application(own),
                    ..
                }),
                Op::Mark(mark),
            ) => own.mark(*mark),
            (Value::Connection(own), Op::Mark(Mark::Produced(result))) => own.complete(*result),
            (Value::Connection(own), Op::Mark(Mark::Ended)) => own.batches.clear(),
            (Value::Links(links), Op::Mark(Mark::Close(from, to))) => links.close(*from, *to),
            (Value::Links(links), Op::Mark(Mark::Heal(from, to))) => links.open(*from, *to),
            (value, op) => panic!("no such operation on {value:?}: {op}"),
        }
    }

    #[inline]
    fn faults() -> Slot {
        Slot::Faults
    }

    #[inline]
    fn allows(faults: &Value, fault: Fault) -> bool {
        match faults {
            Value::Faults(faults) => faults.left(fault).allows(),
            other => panic!("the slot of the faults holds {other:?}"),
        }
    }

    fn ledger() -> Slot {
        Slot::Ledger
    }

    fn queue(from: Node, to: Node, msg: &Msg) -> Slot {
        Slot::Queue(from, to, msg.lane())
    }

    fn span(config: &Config, node: Node, timer: Timer) -> Span {
        if let Some(span) = span_of_sender(config, node, timer) {
            return span;
        }
        let times = &config.times;
        let own = |node| match node {
            Node::Client(client) => times.of_producer(client),
            Node::Controller | Node::Broker(_) | Node::ZooKeeper | Node::Voter(_) | Node::Server(_) => ProducerTimes {
                request: times.request,
                delivery: times.delivery,
            },
        };
        match timer {
            Timer::Session(_) if node == Node::Controller && config.migration.is_some() => config.migration().session,
            Timer::Retry | Timer::Migration(MigrationTimer::Retry) => times.heartbeat_backoff.first,
            Timer::Migration(MigrationTimer::Heartbeat) => config.migration().heartbeat,
            // Kafka: `KafkaServer.controlledShutdown`.
            Timer::Migration(MigrationTimer::Shutdown) => Span::from_s(300),
            Timer::Session(_) => times.session,
            // At the next periodic run of the controller's tasks.
            Timer::Balance if balances_on_beat(config, node) => Span::from_us(1),
            Timer::Balance => times.balance,
            // Kafka: `KafkaController.onControllerFailover`.
            Timer::FirstBalance => Span::from_s(5),
            Timer::Tier(_, TierTimer::Retry) => times.remote_tasks,
            Timer::Flush | Timer::Registration | Timer::Continue(..) | Timer::Tier(_, TierTimer::ReadMetadata) => {
                Span::from_ms(1)
            }
            // A task of a new leader begins after it has read the metadata.
            Timer::Tier(..) => Span::from_ms(5),
            // Guess: the description of KIP-966 says only that the wait is short.
            Timer::UncleanRecovery(_) => Span::from_s(5),
            Timer::CopyLog(_) => Span::from_ms(5),
            Timer::Coordinator(..) | Timer::Lookup(_) => panic!("only worlds without a clock have the timer `{timer}`"),
            Timer::Batch(..) => panic!("only a producer with the rules of a library has the timer `{timer}`"),
            Timer::UncleanScan => Span::from_us(1),
            Timer::IsrNotice => times.isr_notice,
            Timer::Leave if matches!(node, Node::Voter(_)) => SHUTDOWN,
            Timer::Leave => times.shutdown_retry,
            Timer::Halt | Timer::Exit(_) => HALT,
            Timer::Heartbeat => times.heartbeat,
            Timer::Lag(..) => times.lag,
            Timer::FetchWait(..) => times.fetch_wait,
            Timer::FetchBackoff(_) => times.fetch_backoff,
            Timer::Checkpoint(_) => times.checkpoint,
            Timer::ProduceWait(_, client) => times.of_producer(client).request,
            Timer::Request => own(node).request + RESPONSE_MARGIN,
            Timer::ClientRetry => times.retry,
            Timer::Delivery => own(node).delivery,
            Timer::Backoff(doubled) => times.backoff(doubled),
            Timer::ReadReplica | Timer::MetadataAge => times.metadata_age,
            Timer::IsrCheck => times.isr_check,
            Timer::Propose(_) | Timer::LookAgain(_) | Timer::Slice(..) | Timer::Respond(_) => Span::from_us(1),
            Timer::Election(_) | Timer::Channel if config.ensemble.is_some() => zookeeper::ensemble::span(node),
            Timer::Election(_)
            | Timer::FetchTimeout
            | Timer::CheckQuorum
            | Timer::QuorumWait
            | Timer::Channel
            | Timer::Idle => raft_host::span(times, node, timer).expect("a timer of the quorum runs for some time"),
        }
    }

    fn suspended(value: &Value) -> bool {
        match value {
            Value::Queue(queue) => queue.is_held(),
            Value::Life(life) => life.timers.is_frozen(),
            Value::Replica(replica) => replica.timers.is_frozen(),
            Value::ZooKeeper(tree) => tree.timers.is_frozen(),
            Value::KafkaController(controller) => controller.timers.is_frozen(),
            Value::RaftManager(manager) => manager.timers.is_frozen(),
            Value::QuorumController(controller) => controller.controller.timers.is_frozen(),
            Value::Coordinator(coordinator) => coordinator.slot.frozen,
            Value::Allegiance(_) | Value::RemoteStore(_) | Value::Committed(_) | Value::Purgatory(_) => false,
            Value::MigratingBroker(_)
            | Value::MigrationDriver(_)
            | Value::MigrationNodes(_)
            | Value::MigrationStatus(_) => false,
            Value::ZkSession(session) => session.timers.is_frozen(),
            Value::ZkServer(_) | Value::Agreed(_) => false,
            Value::Lent | Value::Faults(_) | Value::Links(_) | Value::Controller(_) | Value::Image(_) => false,
            Value::Log(_) | Value::Client(_) | Value::Ledger(_) | Value::Connection(_) => false,
        }
    }

    fn busy(value: &Value) -> bool {
        matches!(value, Value::Queue(queue) if queue.is_busy())
    }
}

/// Returns the length of a timer that the settings of a library's producer determine.
fn span_of_sender(config: &Config, node: Node, timer: Timer) -> Option<Span> {
    let settings = |client| config.senders.get(&client).map(|own| &own.settings);
    match (node, timer) {
        (Node::Client(client), Timer::Batch(timer, _)) => Some(settings(client)?.span(timer)),
        (Node::Client(client), Timer::ClientRetry) => settings(client).map(|own| own.backoff),
        (Node::Client(client), Timer::MetadataAge) => settings(client).map(|own| own.metadata_age.max(own.backoff)),
        (_, Timer::ProduceWait(_, client)) => settings(client).map(|own| own.request),
        _ => None,
    }
}

/// How long a leader of the quorum waits for its successor when it shuts down. Kafka: `KafkaRaftManager.shutdown`.
const SHUTDOWN: Span = Span::from_ms(5_000);

/// Whether this node is a KRaft controller that balances leaders at fixed intervals.
fn balances_on_beat(config: &Config, node: Node) -> bool {
    config.controller.periodic_tasks.is_on() && matches!(node, Node::Controller | Node::Voter(_))
}

/// Time from the decision to halt to the end of the process.
const HALT: Span = Span::from_ms(10);

/// The authoritative metadata: the controller's, ZooKeeper's, or the committed metadata of a quorum.
pub fn authority<'w>(world: &'w World<'_>) -> &'w Cluster {
    let slot = authority_slot(world.config());
    authority_of(world.get(slot)).unwrap_or_else(|| panic!("{slot} holds a content of another kind"))
}

/// The slot with the authoritative metadata.
pub fn authority_slot(config: &Config) -> Slot {
    match config.control {
        Control::Kraft => Slot::Controller,
        Control::ZooKeeper { .. } if config.migration.is_some() => Slot::MigrationStatus,
        Control::ZooKeeper { .. } => Slot::ZooKeeper,
        Control::Quorum => Slot::Committed,
    }
}

/// The authoritative metadata in this value. `None` for other slots.
pub fn authority_of(value: &Value) -> Option<&Cluster> {
    match value {
        Value::Controller(controller) => Some(&controller.cluster),
        Value::ZooKeeper(tree) => Some(&tree.cluster),
        Value::Committed(committed) => Some(&committed.cluster),
        Value::MigrationStatus(status) => Some(&status.cluster),
        _ => None,
    }
}

/// The latency of a message, with a clock.
pub fn latency(config: &Config, lane: Slot) -> Latency {
    match lane {
        // The ZooKeeper client is part of the broker's process.
        Slot::Queue(from, to, _) if config.ensemble.is_some() && [from, to].contains(&Node::ZooKeeper) => {
            Latency::fixed(1)
        }
        // Messages within a process have no network latency.
        Slot::Queue(from, to, _) if config.has_quorum() && stays(config, from, to) => Latency::fixed(1),
        _ => config.times.latency,
    }
}

/// With a quorum: whether a message stays within its process.
fn stays(config: &Config, from: Node, to: Node) -> bool {
    let combined = |node| config.roster().combined_broker(node);
    from == to || to == Node::Controller || combined(from).is_some_and(|broker| combined(to) == Some(broker))
}

fn on_queue(queue: &mut Queue<Msg>, op: &Op<Kafka>) {
    match op {
        // A broker that is down refuses requests of clients. Brokers do not get an error: they wait for new metadata.
        Op::Push(msg) if msg.lane() == Lane::Client => queue.ask(msg.clone()),
        // A controller that is down refuses requests, and the broker gets an error.
        Op::Push(msg @ Msg::Forwarded(_)) => queue.ask(msg.clone()),
        // So does a broker with markers and verifications.
        Op::Push(msg @ Msg::Call(call)) if call.is_request() => queue.ask(msg.clone()),
        // So does a ZooKeeper server.
        Op::Push(msg @ Msg::Zab(zab)) if zab.is_of_client() && msg.is_request() => queue.ask(msg.clone()),
        Op::Mark(Mark::Outdated(epoch, waiting)) => {
            queue.forget(|msg| !matches!(msg, Msg::Raft(msg) if !msg.matters(*epoch, *waiting)));
        }
        // Drops messages about the session of a process that has ended. They no longer have an effect.
        Op::Mark(Mark::Gone(client)) => {
            queue.forget(|msg| !matches!(msg, Msg::Zab(zab) if zab.is_about_session_of(*client)))
        }
        Op::Mark(Mark::Unused) => queue.unbreak(),
        Op::Mark(Mark::Ended) => queue.drop_overdue(),
        // Drops the controller's unsent requests to this broker.
        Op::Push(Msg::CloseChannel) => queue.drop_content(),
        Op::Push(msg) => queue.push(msg.clone()),
        Op::Pop => queue.pop(),
        Op::PopOverdue => queue.pop_overdue(),
        Op::Open => {
            // A broker resends its requests to ZooKeeper when it notices that the connection was lost.
            queue.forget(|msg| !matches!(msg, Msg::Zk(..)));
            queue.open();
        }
        Op::Acknowledge => queue.acknowledge(),
        Op::Learn => queue.learn(),
        Op::Refuse => queue.refuse(),
        Op::Listen => queue.listen(),
        Op::Break => queue.break_off(),
        Op::Drop => queue.drop_content(),
        Op::Reset => queue.reset(),
        // A client that closes its connection may have no request that the broker could read.
        Op::Outlive if queue.is_empty() || queue.is_busy() => {}
        Op::Outlive => queue.outlive(),
        Op::Keep => queue.keep(),
        Op::Repeat => queue.repeat(),
        Op::Hold(cause) => queue.hold(*cause),
        Op::Release(cause) => queue.release(*cause),
        Op::Spend(_) | Op::Record(..) | Op::Mark(_) => panic!("no such operation on a queue: {op}"),
    }
}
