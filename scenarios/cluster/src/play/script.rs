//! The events of a script: the actions that execute them, and their lines.

use models::config::roster::Roster;
use models::message::{Command, InitialMetadata};
use models::rules::coordination::{Rules, UnknownProducer};
use models::state::broker::Stage;
use models::terms::Event as Happening;
use models::terms::ids::{ClientId, Node, Partition, RecordId};
use sim_core::{Action, Span};
use sim_formats::build::{model_acks, partitions, span};
use sim_formats::names;
use sim_formats::scenario::event::{Disk, Event, StopKind};
use sim_formats::scenario::schema::Start;
use sim_tools::command::Command as AnyCommand;
use sim_tools::command::disks::DiskCommand;
use sim_tools::command::process::{LinkChange, ProcessChange, ProcessCommand};
use sim_tools::ids::NodeId;

use super::Player;
use crate::driver::{Driver, Goal};
use crate::execution::Origin;
use crate::journal::Journal;
use crate::metadata::leader_of;
use crate::operator::OperatorContext;
use crate::processes::Process;
use crate::state::{life, replica_log};
use crate::view::name;
use crate::{Cluster, processes};

/// The maximum time to wait until a broker or a client is ready for an event.
const PATIENCE: Span = Span::from_s(600);

/// A busy cluster never settles. This is longer than the timeouts after which a fault has its effects.
const SETTLE_UNDER_LOAD: Span = Span::from_s(60);

impl<'c, 'w> Player<'c, 'w> {
    /// Executes an event of the script.
    pub(super) fn event(&mut self, event: &Event) {
        if let Some(at) = event.at() {
            self.cluster.run(self.cluster.guide().begin() + span(at), &Goal::Time);
        }
        if self.is_over() {
            return;
        }
        self.begun += 1;
        match event {
            Event::Stop { broker, how, .. } => self.stop(*broker, *how),
            Event::Start { broker, disk, .. } => self.start(*broker, *disk),
            Event::Settle { label, .. } => {
                if self.settles_by_recovery {
                    self.await_calm(Span::ZERO);
                } else if self.cluster.is_under_load() {
                    self.cluster.wait(SETTLE_UNDER_LOAD);
                } else if self.cluster.run(self.cluster.settled_by(), &Goal::Settled) {
                    self.cluster.check_clients(&mut self.client_violations);
                }
                if let Some(label) = label {
                    self.label(label);
                }
            }
            Event::Wait(time) => {
                self.cluster.wait(span(*time));
            }
            Event::Label(label) => self.label(label),
            Event::SlowMessages { broker, of, by, .. } => {
                let sentence = self.cluster.slow_messages(*broker, *of, span(*by));
                self.add_event_line(sentence);
            }
            Event::PauseWrites { lasts, .. } => {
                let sentence = self.cluster.pause_writes(*lasts);
                self.add_event_line(sentence);
            }
            Event::AlterConfig { topic, key, value, .. } => self.alter_topic(topic, key, value),
            Event::Produce { .. } => self.produce(event),
            Event::Consume { .. } | Event::ChangeConsumer { .. } | Event::Transaction { .. } => {
                self.client_event(event)
            }
            Event::Run { command, .. } => self.run(command),
            _ => {
                event.faults().iter().for_each(|fault| self.fault(fault));
                self.cluster.schedule_end(event);
                self.command(event);
            }
        }
    }

    fn label(&mut self, label: &str) {
        if !self.is_over() {
            self.add_label(label);
        }
    }

    /// Performs an event of the model, and adds its line.
    fn happens(&mut self, event: Happening) {
        self.announce(event.to_string(), |cluster| cluster.inject(event));
    }

    /// Changes a process, a disk or a link. Each event of the model gets a line, except for the connections of one reset.
    fn fault(&mut self, fault: &ProcessCommand) {
        let end = |node: &NodeId| processes::link_end(self.cluster.world(), node.0);
        let ends = |from: &NodeId, to: &NodeId| format!("{} -- {}", end(from), end(to));
        let apply = |cluster: &mut Cluster<'c, Journal<'c, 'w>>| {
            cluster
                .apply(&AnyCommand::Process(fault.clone()), Origin::default())
                .is_ok()
        };
        match fault {
            ProcessCommand::Link(LinkChange::Slow(by), from, to) => {
                let sentence = processes::slow_link_sentence(self.cluster.world(), (*from, *to), *by);
                apply(&mut self.cluster);
                self.add_event_line(sentence);
            }
            ProcessCommand::Link(LinkChange::Reset, from, to) => {
                let sentence = format!("reset the connections {}", ends(from, to));
                self.announce(sentence, apply);
            }
            ProcessCommand::Files(command) => self.change_files(command),
            _ => {
                if *fault == ProcessCommand::PowerAll {
                    self.foreign.clear();
                }
                processes::events_of(self.cluster.world(), fault)
                    .into_iter()
                    .for_each(|event| self.happens(event));
            }
        }
    }

    /// Changes files or log directories. A broker that shuts down ends first, because the script has stopped it.
    fn change_files(&mut self, command: &DiskCommand) {
        if let Some(id) = processes::ending_owner(self.cluster.world(), command) {
            self.await_event(Happening::Start(id));
        }
        match processes::disk_steps(self.cluster.world(), command) {
            Ok(steps) => {
                for step in steps {
                    self.announce(step.sentence, |cluster| cluster.perform(&step.action));
                    if step.is_deferred {
                        self.add_line(processes::DEFERRED.to_owned());
                    }
                }
            }
            Err(why) => {
                self.announce(command.to_string(), |_| false);
                self.add_line(format!("error: {}", why.0));
            }
        }
    }

    fn stop(&mut self, node: NodeId, how: StopKind) {
        let Some(process) = processes::find_process(self.cluster.world(), node.0) else {
            return;
        };
        let event = process.event(how.change());
        if self.stop_foreign(node, event) {
            return;
        }
        if let (Process::Broker(id), StopKind::Clean) = (process, how)
            && matches!(life(self.cluster.world(), id).stage, Stage::Registering(_))
        {
            self.await_event(event);
        }
        self.happens(event);
    }

    /// Waits until an event is possible.
    fn await_event(&mut self, event: Happening) {
        let possible = Goal::Possible(Action::Environment(event));
        self.cluster.run(self.cluster.now() + PATIENCE, &possible);
    }

    fn start(&mut self, node: NodeId, disk: Disk) {
        let Some(process) = processes::find_process(self.cluster.world(), node.0) else {
            return;
        };
        let start = process.event(ProcessChange::Start);
        if processes::is_ending(self.cluster.world(), process) {
            self.await_event(start);
        }
        match disk {
            Disk::OtherCluster => return self.start_on_foreign_disk(node, start),
            // The start of a node that runs is refused, so it must not wipe that node either.
            Disk::Wiped if !processes::is_running(self.cluster.world(), node) => {
                self.happens(process.event(ProcessChange::Wipe))
            }
            Disk::Wiped | Disk::Kept => {}
        }
        self.happens(start);
    }

    /// After a cold start, starts the processes that the script does not start.
    pub(super) fn begin_cold(&mut self) {
        if self.built.start != Start::Cold {
            return;
        }
        let config = &self.built.config;
        let controllers = config.quorum.iter().flat_map(Roster::separate);
        let controllers = controllers.map(|(_, id)| (id.0, Process::Controller(id)));
        let brokers = config.broker_ids().map(|id| (id.0, Process::Broker(id)));
        for (id, process) in controllers.chain(brokers) {
            let starts = |event: &Event| matches!(event, Event::Start { broker, .. } if broker.0 == id);
            if !self.scenario.script.iter().any(starts) {
                self.cluster.inject(process.event(ProcessChange::Start));
            }
        }
    }

    /// Returns true if the leader has deleted all records of an idempotent producer, and its release then drops the producer's state
    /// (KAFKA-7190). The Java client sees the start of the log in the error, and repeats its batch with new numbers.
    ///
    /// Differs from Kafka: up to 2.4, a script notes `UNKNOWN_PRODUCER_ID` for an idempotent producer whose records
    /// have all been deleted. Its trace lacks the refused attempt, whereas the Java client sends the batch twice.
    fn is_unknown(&self, writer: ClientId, partition: Partition) -> bool {
        let (config, cluster) = (&self.built.config, &self.cluster);
        let drops = Rules::of_preset(&self.built.preset).unknown_producer == UnknownProducer::Refused;
        let leader = leader_of(cluster.world(), &names::name(config, partition));
        let log = leader.and_then(|(id, _)| replica_log(cluster.world(), id, partition));
        let Some(log) = log.filter(|_| drops && config.idempotent.contains(&writer)) else {
            return false;
        };
        let is_own = |record: RecordId| {
            config.records_of(writer).contains(&record.0) || self.written.contains(&(writer, partition, record))
        };
        let mut batches = log.batches().iter();
        let last = batches.rfind(|batch| batch.records.iter().copied().any(is_own));
        last.is_some_and(|batch| batch.end() <= log.start())
    }

    /// Writes one record. Waits for the response, at most until the next event.
    fn produce(&mut self, event: &Event) {
        let Event::Produce {
            client,
            topic,
            partition,
            acks,
            ..
        } = event
        else {
            return;
        };
        let record = self.built.roster.scripted(self.writes);
        self.writes += 1;
        let Some(&partition) = partitions(&self.built.config, topic, Some(*partition)).first() else {
            return;
        };
        let Some(writer) = self.built.roster.writer(client.as_deref(), partition) else {
            return;
        };
        let Some(producer) = self.built.roster.producer(writer) else {
            return;
        };
        let retries = producer.retries;
        let acks = match client {
            Some(_) => producer.acks,
            None => model_acks(*acks),
        };
        self.cluster.run(self.cluster.now() + PATIENCE, &Goal::Idle(writer));
        let known = self
            .wrote_to
            .insert(writer, partition)
            .unwrap_or(self.built.config.target(writer));
        let knowledge = match client {
            Some(_) if known == partition => InitialMetadata::Kept,
            Some(_) | None => InitialMetadata::Fresh,
        };
        let send = Command::Send {
            partition,
            records: [record].into_iter().collect(),
            acks,
            retries,
            knowledge,
        };
        let action = Action::Command(Node::Client(writer), send);
        let who = self.built.config.clients[usize::from(writer.0)].name.clone();
        let place = name(&self.built, partition);
        let value = self.built.record(record);
        let sentence = format!("{who} writes {value} to {place} (acks={})", acks.text());
        let is_unknown = self.is_unknown(writer, partition);
        self.announce(sentence, |cluster| cluster.perform(&action));
        if is_unknown {
            self.add_line(format!(
                "{who}: UNKNOWN_PRODUCER_ID, because {place} has deleted all its records; it starts again at sequence 0"
            ));
        }
        self.written.push((writer, partition, record));
        let next_event = self.cluster.operator().next_event();
        let limit = next_event.unwrap_or(self.cluster.now() + PATIENCE);
        self.cluster.run(limit, &Goal::Idle(writer));
    }
}
