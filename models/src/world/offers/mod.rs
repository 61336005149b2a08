//! The possible actions of each slot, and the operations and steps that an action consists of.

mod broker;
mod disks;
mod first_use;
mod hosting;
mod links;
mod migration;
mod parts;
mod queues;
mod racks;
mod raft_host;
mod senders;
mod threads;
mod upgrade;
mod zookeeper;

use sim_core::{Action, Input, Offer};

use crate::Kafka;
use crate::config::{Config, TimeModel};
use crate::message::Command;
use crate::state::client::{Client, Work};
use crate::state::kraft::Controller;
use crate::state::slots::{Slot, Value};
use crate::terms::faults::Fault;
use crate::terms::ids::{BrokerId, ClientId, Node};
use crate::terms::{Control, Event, Lane, Timer};
use broker::{of_faults, of_life, of_replica};
use links::{cut, of_links};
use parts::{Offers, fire, fire_sessions, ordered};
use queues::of_queue;

/// Adds all actions that this slot makes possible.
pub fn offers(config: &Config, slot: Slot, value: &Value, out: &mut Offers<'_>) {
    match (slot, value) {
        (Slot::Queue(from, to, lane), Value::Queue(queue)) => of_queue(config, (from, to, lane), queue, out),
        (Slot::Life(id), Value::Life(life)) => of_life(config, id, life, out),
        (Slot::Replica(id, partition), Value::Replica(replica)) => of_replica(config, (id, partition), replica, out),
        (Slot::Controller, Value::Controller(controller)) => {
            of_controller(config, controller, out);
            upgrade::of_operator(config, out);
        }
        (Slot::Client(id), Value::Client(client)) => of_client(config, id, client, out),
        (Slot::Faults, Value::Faults(faults)) => {
            racks::of_faults(config, faults, out);
            of_faults(config, faults, out);
        }
        (Slot::Links, Value::Links(links)) => of_links(config, links, &racks::of_links(config, links, out), out),
        (Slot::ZooKeeper, Value::ZooKeeper(tree)) => zookeeper::of_tree(config, tree, out),
        (Slot::KafkaController(id), Value::KafkaController(controller)) => {
            fire(Node::Broker(id), controller.timers.ready(), out);
        }
        (Slot::RaftManager(id), Value::RaftManager(manager)) => {
            raft_host::of_manager(config, id, manager, out);
            upgrade::of_manager(config, id, manager, out);
        }
        (Slot::QuorumController(id), Value::QuorumController(controller)) => {
            raft_host::of_controller(config, id, controller, out);
        }
        (Slot::Committed, Value::Committed(_)) => {
            raft_host::of_committed(config, out);
            upgrade::of_operator(config, out);
        }
        (Slot::ZkServer(id), Value::ZkServer(server)) => zookeeper::of_server(config, id, server, out),
        (Slot::ZkSession(id), Value::ZkSession(session)) => fire(Node::Broker(id), session.timers.ready(), out),
        (Slot::Coordinator(id, partition), Value::Coordinator(own)) => {
            hosting::of_coordinator(config, (id, partition), own, out)
        }
        (Slot::Connection(id, client), Value::Connection(own)) => senders::of_connection((id, client), own, out),
        (Slot::MigrationStatus, Value::MigrationStatus(status)) => migration::of_status(config, status, out),
        (Slot::MigratingBroker(_) | Slot::MigrationDriver | Slot::MigrationNodes, _) => {}
        (Slot::Agreed, Value::Agreed(_)) | (Slot::Purgatory(..), Value::Purgatory(_)) => {}
        (Slot::Allegiance(_), Value::Allegiance(_)) | (Slot::RemoteStore(_), Value::RemoteStore(_)) => {}
        (Slot::Image(_), Value::Image(_)) | (Slot::Log(..), Value::Log(_)) | (Slot::Ledger, Value::Ledger(_)) => {}
        (slot, value) => panic!("{slot} holds a content of another kind: {value:?}"),
    }
}

/// The slot that determines whether an action is possible.
pub fn offered_by(config: &Config, action: &Action<Kafka>) -> Slot {
    match action {
        Action::Deliver(queue) | Action::DeliverOverdue(queue) => *queue,
        _ if config.migration.is_some() && migration::is_offered(action) => Slot::MigrationStatus,
        Action::Fire(Node::Controller, _) => Slot::Controller,
        Action::Fire(Node::ZooKeeper, _) | Action::Command(Node::ZooKeeper, _) => Slot::ZooKeeper,
        Action::Fire(Node::Client(id), _) | Action::Command(Node::Client(id), _) => Slot::Client(*id),
        Action::Fire(Node::Broker(id), timer) => with_timer(config, *id, *timer),
        Action::Fire(Node::Server(id), _) => Slot::ZkServer(*id),
        Action::Fire(Node::Voter(id), timer) => match timer {
            Timer::Session(_) | Timer::Balance | Timer::UncleanScan | Timer::Idle | Timer::Registration => {
                Slot::QuorumController(config.roster().controller(*id))
            }
            _ => Slot::RaftManager(config.roster().controller(*id)),
        },
        Action::Command(
            Node::Broker(id),
            Command::DeleteRecords(partition, _)
            | Command::MoveLog(partition)
            | Command::Log(partition, _)
            | Command::Tier(partition, _),
        ) => Slot::Replica(*id, *partition),
        Action::Command(Node::Controller | Node::Broker(_) | Node::Voter(_) | Node::Server(_), _) => {
            match config.control {
                Control::Kraft => Slot::Controller,
                Control::ZooKeeper { .. } => Slot::ZooKeeper,
                Control::Quorum => Slot::Committed,
            }
        }
        Action::Environment(event) => match event {
            Event::Start(id) | Event::Stop(id) | Event::Kill(id) | Event::Power(id) | Event::Wipe(id) => {
                Slot::Life(*id)
            }
            Event::Pause(id) | Event::Resume(id) | Event::Stall(id) | Event::Unstall(id) => Slot::Life(*id),
            Event::FailDisk(id) | Event::FillDisk(id) | Event::Disk(id, _) | Event::KillAndDisk(id, _) => {
                Slot::Life(*id)
            }
            Event::PowerAll | Event::PowerRack(_) | Event::WipeRack(_) => Slot::Faults,
            Event::CutRack(_) | Event::HealRack(_) => Slot::Links,
            Event::AddReplica(..) | Event::AddClient(_) | Event::AddBroker(_) => Slot::Ledger,
            Event::Cut(..) | Event::CutOneWay(..) | Event::Heal(..) => Slot::Links,
            Event::Reset(from, to, lane) | Event::Late(from, to, lane) => Slot::Queue(*from, *to, *lane),
            Event::KillServer(_) | Event::StartServer(_) => Slot::ZooKeeper,
            Event::KillZooKeeper(id) | Event::PowerZooKeeper(id) | Event::StartZooKeeper(id) => Slot::ZkServer(*id),
            Event::Merge(id) => Slot::Queue(teller(config, *id), Node::Broker(*id), Lane::Metadata),
            Event::StartController(id) | Event::KillController(id) | Event::StopController(id) => {
                Slot::RaftManager(config.roster().controller(*id))
            }
            Event::PowerController(id) | Event::WipeController(id) => {
                Slot::RaftManager(config.roster().controller(*id))
            }
            Event::PauseController(id) | Event::ResumeController(id) => {
                Slot::RaftManager(config.roster().controller(*id))
            }
            Event::Snapshot(node) => {
                let member = config.roster().member(*node);
                Slot::RaftManager(member.expect("only members of a quorum have a metadata log"))
            }
        },
    }
}

/// The slot with this timer of a broker.
fn with_timer(config: &Config, id: BrokerId, timer: Timer) -> Slot {
    match timer {
        Timer::Lag(partition, _)
        | Timer::FetchWait(partition, _)
        | Timer::FetchBackoff(partition)
        | Timer::Checkpoint(partition)
        | Timer::Slice(partition, _)
        | Timer::Propose(partition)
        | Timer::LookAgain(partition)
        | Timer::Exit(partition)
        | Timer::CopyLog(partition)
        | Timer::Continue(partition, ..)
        | Timer::Tier(partition, _)
        | Timer::ProduceWait(partition, _) => Slot::Replica(id, partition),
        Timer::Coordinator(partition, _) => Slot::Coordinator(id, partition),
        Timer::Migration(_) => Slot::Life(id),
        Timer::Respond(client) => Slot::Connection(id, client),
        Timer::Retry | Timer::Heartbeat | Timer::IsrCheck | Timer::Leave | Timer::Halt => Slot::Life(id),
        Timer::Balance | Timer::FirstBalance => Slot::KafkaController(id),
        Timer::Channel if config.ensemble.is_some() => Slot::ZkSession(id),
        Timer::FetchTimeout | Timer::Channel => Slot::RaftManager(config.roster().host(id)),
        Timer::Election(_) | Timer::CheckQuorum | Timer::QuorumWait => panic!("a broker has no timer `{timer}`"),
        Timer::Session(_)
        | Timer::IsrNotice
        | Timer::Request
        | Timer::ClientRetry
        | Timer::Delivery
        | Timer::Batch(..) => {
            panic!("a broker has no timer `{timer}`")
        }
        Timer::ReadReplica
        | Timer::Idle
        | Timer::Backoff(_)
        | Timer::MetadataAge
        | Timer::Flush
        | Timer::Registration
        | Timer::UncleanRecovery(_)
        | Timer::UncleanScan
        | Timer::Lookup(_) => {
            panic!("a broker has no timer `{timer}`")
        }
    }
}

/// The node that sends metadata to a broker: the controller, or its own process's member of the quorum.
pub(super) fn teller(config: &Config, id: BrokerId) -> Node {
    match &config.quorum {
        None => Node::Controller,
        Some(roster) => roster.node(roster.host(id)),
    }
}

/// An action of a script that no slot offers, such as a command at any time.
pub fn scripted(config: &Config, action: &Action<Kafka>) -> Option<Offer<Kafka>> {
    match action {
        Action::Command(_, Command::Migration(command)) => migration::scripted(config, *command),
        Action::Command(_, command @ Command::Upgrade(inner)) if inner.is_for_host() => {
            upgrade::on_host(config, command)
        }
        Action::Command(node, command) => Some(ordered(config, *node, command)),
        Action::Environment(Event::Cut(a, b)) => Some(cut(config, Offer::new(action.clone()), &[(*a, *b), (*b, *a)])),
        Action::Environment(Event::CutOneWay(from, to)) => {
            Some(cut(config, Offer::new(action.clone()), &[(*from, *to)]))
        }
        Action::Environment(Event::Reset(from, to, lane)) => zookeeper::timed_out(config, (*from, *to, *lane)),
        Action::Environment(Event::AddReplica(id, partition)) => first_use::of_replica(config, *id, *partition),
        Action::Environment(Event::Disk(id, event)) => disks::scripted(config, *id, *event),
        Action::Environment(Event::AddClient(id)) => first_use::of_client(config, *id),
        Action::Environment(Event::AddBroker(id)) => first_use::of_broker(config, *id),
        // Without a clock, a leader does not arm this timer. It changes nothing unless a write of that client waits.
        Action::Fire(node @ Node::Broker(id), timer @ Timer::ProduceWait(partition, _)) => {
            let can_fire = config.pace == TimeModel::Free && config.hosted(*id).any(|hosted| hosted == *partition);
            can_fire.then(|| Offer::new(action.clone()).step(*node, Input::Fired(*timer)))
        }
        Action::Environment(_) | Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..) => None,
    }
}

/// Session timeouts of the KRaft controller, and commands of an operator.
#[inline(never)]
fn of_controller(config: &Config, controller: &Controller, out: &mut Offers<'_>) {
    fire_sessions(
        config,
        Node::Controller,
        controller.timers.ready(),
        &controller.silent,
        out,
    );
    // During a migration ZooKeeper offers the commands, for both controllers.
    if config.migration.is_some() || config.admin.is_empty() || !out.takes(Fault::Admin) {
        return;
    }
    for command in config.admin.iter().filter(|command| command.is_for_controller()) {
        let action = Action::Command(Node::Controller, command.clone());
        out.add_in_place(action, Some(Fault::Admin), |offer| {
            offer.steps.push((Node::Controller, Input::Commanded(command.clone())));
        });
    }
}

#[inline(never)]
fn of_client(config: &Config, id: ClientId, client: &Client, out: &mut Offers<'_>) {
    if let Work::Application(own) = &client.work {
        return hosting::of_application(config, id, own, out);
    }
    let me = Node::Client(id);
    match &client.work {
        Work::Sender(own) => senders::of_timers(config, me, (own, client.timers.ready()), out),
        _ => fire(me, client.timers.ready(), out),
    }
    if let Some(command) = client.next_command() {
        out.add_in_place(Action::Command(me, command.clone()), None, |offer| {
            offer.steps.push((me, Input::Commanded(command)));
        });
    }
}
