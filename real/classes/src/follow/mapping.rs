//! Dispatches one step of the model to the actions of Kafka's classes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use models::Kafka;
use models::message::{Command, Msg, Standing};
use models::state::slots::Slot;
use models::terms::disks::{DirectoryChange, LogCommand};
use models::terms::ids::{BrokerEpoch, BrokerId, Node, Partition, RecordId, TopicIndex};
use models::terms::{Event, Lane, Timer, TopicSettings};
use sim_core::{Action as ModelAction, Arrival, Op};

use super::Bridge;
use super::compare::Epochs;
use super::driver::Driver;
use super::known::Suspects;
use super::model::Model;
use crate::action::{self, Action, ControllerTask};
use crate::cluster::PendingId;

/// The task that forces a closed segment to disk. The model's roll decides whether it runs.
pub(super) const FLUSH_TASK: &str = "flush-log";
/// No bridge needs more rounds. The limit ends one that Kafka's classes cannot take.
pub(super) const ROUNDS_MAX: usize = 12;

/// One step of the model, which has happened, and the classes that follow it.
pub(super) struct Mapping<'m, 'r> {
    pub(super) before: Model<'m>,
    pub(super) after: Model<'m>,
    /// The messages that the step has sent, and its facts.
    pub(super) effects: &'m [(Slot, Op<Kafka>)],
    pub(super) kafka: &'m mut Driver<'r>,
    pub(super) memory: &'m mut Memory,
}

/// Which things of the model and of Kafka's classes correspond, where their contents do not show it.
#[derive(Default)]
pub(super) struct Memory {
    /// For each message of metadata in flight to a broker, the length of Kafka's metadata log when the model sent it.
    pub(super) metadata: BTreeMap<BrokerId, VecDeque<u32>>,
    /// Kafka's call for each overdue registration or heartbeat of a broker, if it has one.
    pub(super) overdue: BTreeMap<BrokerId, VecDeque<Option<PendingId>>>,
    /// The late copies that stand for heartbeats in flight, which a broker has sent before its controlled shutdown.
    pub(super) early: BTreeMap<BrokerId, VecDeque<PendingId>>,
    /// The first record in each call of a producer.
    pub(super) batches: BTreeMap<PendingId, RecordId>,
    /// The broker whose report of directories Kafka's controller has just handled.
    pub(super) reporting: Option<BrokerId>,
    /// For a follower, its leader and a partition: a late copy of the fetch that waits in the model.
    pub(super) spares: BTreeMap<((BrokerId, BrokerId), Partition), PendingId>,
    /// All such copies so far. No message of the model corresponds to them.
    pub(super) copies: BTreeSet<PendingId>,
    /// The late fetches that belong to a session, because their follower could not send them again as full fetches.
    pub(super) incremental: BTreeSet<PendingId>,
    /// The broker epochs that the model's controller has registered during the run, each with whether it has done so twice.
    pub(super) registered: BTreeMap<(BrokerId, BrokerEpoch), bool>,
    /// The registrations for which the controller has begun a controlled shutdown.
    pub(super) shutdowns: BTreeSet<(BrokerId, BrokerEpoch)>,
    /// The followers whose connection has broken, in Kafka or in the model, since they have applied a response.
    pub(super) disconnected: BTreeSet<(BrokerId, Partition)>,
    /// The replicas whose entries in Kafka's checkpoint files differ from those of the model, after a truncation or a removal.
    pub(super) stale_checkpoints: BTreeSet<(BrokerId, Partition)>,
    pub(super) epochs: Epochs,
    pub(super) suspects: Suspects,
}

impl Mapping<'_, '_> {
    /// Lets Kafka's classes take the step.
    pub(super) fn follow(&mut self, action: &ModelAction<Kafka>) {
        self.pass_lag_times();
        self.keep_spare_fetches();
        match (action, self.before.arriving(action)) {
            (ModelAction::Deliver(Slot::Queue(from, to, _)), Some(message)) => {
                self.deliver((*from, *to), message, Arrival::InOrder);
            }
            (ModelAction::DeliverOverdue(Slot::Queue(from, to, _)), Some(message)) => {
                self.deliver((*from, *to), message, Arrival::Overdue);
            }
            // Both directions between two brokers share this connection, so Kafka's fetcher may not have lost its own.
            (ModelAction::Deliver(Slot::Queue(_, Node::Broker(id), Lane::Fetch(partition))), None) => {
                self.memory.disconnected.insert((*id, *partition));
            }
            // Kafka's sender detects a disconnect only when the model's next request needs that.
            (ModelAction::Deliver(_) | ModelAction::DeliverOverdue(_), _) => {}
            (ModelAction::Fire(node, timer), _) => self.fire(*node, *timer),
            (ModelAction::Command(node, command), _) => self.command(*node, command),
            (ModelAction::Environment(event), _) => self.happen(event),
        }
        self.send_batches();
        self.complete_fetches();
        self.run_tasks();
        self.flush_dropped_proposals();
        self.repeat_fetches_for_expansions();
        for id in self.after.config().broker_ids() {
            self.apply_deferred_faults(id);
            self.catch_up_lifecycle(id);
            self.note_metadata(id);
            self.note_stale_checkpoints(id);
        }
    }

    fn deliver(&mut self, nodes: (Node, Node), message: &Msg, arrival: Arrival) {
        match (nodes, message) {
            ((Node::Broker(id), _), Msg::Register { epoch, .. }) => self.register(id, *epoch, arrival),
            ((Node::Broker(id), _), Msg::Heartbeat(_, wish)) => self.heartbeat(id, *wish, arrival),
            ((_, Node::Broker(id)), Msg::HeartbeatAnswer(_, Standing::ShutDownNow)) => self.exit(id),
            ((_, Node::Broker(id)), Msg::Snapshot(_) | Msg::Metadata(_)) => self.apply_metadata(id, 1),
            ((Node::Broker(id), _), Msg::OnlineDirectories(..)) => self.report_failed_directories(id),
            ((Node::Broker(id), _), Msg::AlterPartition(proposal)) => self.deliver_proposal(id, proposal, arrival),
            ((_, Node::Broker(id)), Msg::Altered(response)) => self.deliver_decision(id, response),
            ((Node::Broker(id), _), Msg::AssignDirectory { partition, .. }) => {
                self.deliver_directory(id, *partition, arrival);
            }
            ((Node::Broker(follower), Node::Broker(leader)), Msg::Fetch(fetch)) => {
                self.deliver_fetch((follower, leader), fetch, arrival);
            }
            ((Node::Broker(leader), Node::Broker(follower)), Msg::Fetched(response)) => {
                self.deliver_fetched((follower, leader), response);
            }
            ((Node::Client(client), Node::Broker(id)), _) => self.deliver_from_client((client, id), message, arrival),
            ((Node::Broker(id), Node::Client(client)), _) => self.deliver_to_client((client, id), message),
            // Kafka's lifecycle manager has got the other responses of the controller together with their requests.
            _ => {}
        }
    }

    /// The other timers only send a request. Kafka's classes send theirs when the model delivers it.
    fn fire(&mut self, node: Node, timer: Timer) {
        match (node, timer) {
            (Node::Controller, Timer::Session(id)) => {
                self.kafka.take(&Action::SessionEnds(id));
            }
            (Node::Broker(leader), Timer::Lag(partition, follower)) => self.lag(leader, partition, follower),
            (Node::Broker(id), Timer::Halt) => self.kill(id),
            (to, Timer::ProduceWait(_, client)) => {
                let from = Node::Client(client);
                let api = action::Api::Produce;
                self.kafka.take(&Action::Timeout(action::Link { from, to, api }));
            }
            _ => {}
        }
    }

    fn command(&mut self, node: Node, command: &Command) {
        match (node, command) {
            (Node::Client(_), _) => {}
            (Node::Broker(id), Command::DeleteRecords(partition, below))
                if self.kafka.cluster().partitions[partition].leader != Some(id) =>
            {
                self.kafka.take(&Action::DeleteAt(id, *partition, *below));
            }
            (Node::Broker(id), Command::Log(partition, LogCommand::Roll(_))) => self.roll(id, *partition),
            (_, Command::AlterTopic(topic, settings)) => self.alter_topic(command, *topic, *settings),
            _ => {
                self.kafka.take(&Action::Command(command.clone()));
            }
        }
    }

    /// The model's command sets both settings of a topic, and Kafka's only `unclean.leader.election.enable`.
    fn alter_topic(&mut self, command: &Command, topic: TopicIndex, settings: TopicSettings) {
        let known = self.before.metadata().topic(topic).copied().unwrap_or(settings);
        if known.min_isr != settings.min_isr {
            self.kafka.take(&Action::Command(Command::SetMinIsr {
                topic: Some(topic),
                values: vec![(topic, settings.min_isr)],
            }));
        }
        self.kafka.take(&Action::Command(command.clone()));
        if known.unclean != settings.unclean {
            let search = Action::Controller(ControllerTask::ElectUnclean);
            self.kafka.bridge(Bridge::UncleanElection, &search);
        }
    }

    fn happen(&mut self, event: &Event) {
        match *event {
            Event::Start(id) => {
                self.kafka.take(&Action::Start(id));
                self.check_files_of_failing_start(id);
            }
            Event::Disk(id, event) => self.change_disk(id, event),
            Event::FailDisk(id) => self.halt_with(id, DirectoryChange::Fail, 1),
            Event::FillDisk(id) => self.halt_with(id, DirectoryChange::Fill, self.after.config().disks.directories),
            Event::Wipe(id) => {
                if self.before.life(id).is_up() {
                    self.kill(id);
                }
                self.kafka.take(&Action::Wipe(id));
            }
            Event::Stop(id) if self.after.life(id).is_up() => self.stop(id),
            // `BrokerServer.shutdown` does nothing while the broker is starting, so its process ends like a killed one.
            Event::Stop(id) | Event::Kill(id) => self.kill(id),
            Event::Power(id) => self.lose_power(id),
            Event::PowerAll => self.lose_all_power(),
            Event::PowerRack(_) | Event::WipeRack(_) | Event::KillAndDisk(..) => {
                for part in self.after.config().parts_of(*event) {
                    self.happen(&part);
                }
            }
            Event::Merge(id) => {
                let in_flight = self.before.messages(Node::Controller, Node::Broker(id), Lane::Metadata);
                self.apply_metadata(id, in_flight.len());
            }
            Event::Reset(from, to, lane) => self.reset((from, to), lane),
            Event::Late(from, to, lane) => {
                self.delay((from, to), lane);
                self.reset((from, to), lane);
            }
            // A cut or a pause only holds messages back, and Kafka's classes get no message before the model does. `Setup` refuses
            // the other events.
            _ => {}
        }
    }

    /// Lets the first request of a connection outlive it.
    fn delay(&mut self, (from, to): (Node, Node), lane: Lane) {
        let Some(message) = self.before.messages(from, to, lane).first() else {
            return;
        };
        match ((from, to), message) {
            ((Node::Broker(id), _), Msg::Register { .. } | Msg::Heartbeat(..)) => self.delay_control(id, message),
            ((Node::Broker(id), _), Msg::AlterPartition(proposal)) => self.delay_proposal(id, proposal),
            ((Node::Broker(follower), Node::Broker(leader)), Msg::Fetch(fetch)) => {
                self.delay_fetch((follower, leader), fetch);
            }
            ((Node::Client(client), Node::Broker(id)), Msg::Produce { records, .. }) => {
                self.delay_batch((client, id), records[0]);
            }
            ((Node::Broker(id), _), Msg::AssignDirectory { .. }) => self.delay_directories(id),
            // The other requests of clients change nothing.
            _ => {}
        }
    }

    fn reset(&mut self, nodes: (Node, Node), lane: Lane) {
        match (nodes, lane) {
            ((Node::Broker(one), Node::Broker(other)), Lane::Fetch(partition)) => {
                self.reset_fetches((one, other), partition);
                self.reset_fetches((other, one), partition);
            }
            ((Node::Client(client), Node::Broker(id)) | (Node::Broker(id), Node::Client(client)), _) => {
                self.reset_client((client, id));
            }
            ((Node::Broker(id), _) | (_, Node::Broker(id)), Lane::Alter(partition)) => {
                self.reset_proposal(id, partition)
            }
            ((Node::Broker(id), _) | (_, Node::Broker(id)), Lane::Control) => self.reset_registration(id),
            _ => {}
        }
    }

    /// Runs the tasks that Kafka has scheduled without a delay, because the model does their work within its step.
    fn run_tasks(&mut self) {
        for _ in 0..ROUNDS_MAX {
            let timers = self
                .kafka
                .cluster()
                .timers
                .values()
                .filter(|armed| !armed.is_background);
            let tasks =
                timers.filter(|armed| matches!(&armed.timer, action::Timer::Task(name) if **name != *FLUSH_TASK));
            let tasks: Vec<Action> = tasks
                .map(|armed| Action::Fire(armed.broker, armed.timer.clone()))
                .collect();
            if tasks.is_empty() {
                return;
            }
            for task in &tasks {
                self.kafka.take(task);
            }
        }
    }
}
