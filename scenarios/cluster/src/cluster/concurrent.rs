//! Events that happen at their time while a script goes on.

use models::World;
use models::state::broker::Stage;
use models::terms::{Code, Event as Happening};
use sim_core::{Action, Instant, Span};
use sim_formats::build::{MIN_ISR, alteration, span};
use sim_formats::internal_topics::GROUP_OFFSETS;
use sim_formats::names;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::{Disk, Event, StopKind, Traffic};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::Command;
use sim_tools::command::client::ClientCommand;
use sim_tools::command::disks::DiskCommand;
use sim_tools::command::process::{LinkChange, ProcessCommand};
use sim_tools::ids::NodeId;
use sim_tools::tools::configs::Entity;

use super::Cluster;
use crate::agenda::Task;
use crate::context::Context;
use crate::driver::Driver;
use crate::execution::Origin;
use crate::guide::{Choices, Observer};
use crate::journal::NOT_POSSIBLE;
use crate::metadata::has_topic;
use crate::operator::given_min_isr;
use crate::processes;
use crate::processes::Process;
use crate::state::{controlled, life};

/// The interval between two tries of an event that is not possible yet.
const RETRY: Span = Span::from_ms(500);

impl<'c, G: Choices<'c> + Observer<'c>> Cluster<'c, G> {
    /// Schedules events for their times, counted from `begin`.
    pub(crate) fn plan_events(&mut self, begin: Instant, events: &[Event]) {
        for event in events {
            self.simulation
                .agenda
                .plan(begin + event.at().map_or(Span::ZERO, span), event.clone());
        }
    }

    /// Lets a scheduled event happen, or tries it again later if it will become possible. The operator runs one command at a time.
    pub(super) fn run_planned_event(&mut self, event: Event, is_operator_busy: bool) {
        let is_command = event.admin_command().is_some();
        if is_early(self.world(), &event) || is_command && (is_operator_busy || self.runs_planned_command) {
            return self.simulation.schedule(RETRY, Task::Retry(Box::new(event)));
        }
        if is_command {
            self.runs_planned_command = true;
            self.run_planned_command(&event);
            self.runs_planned_command = false;
            return self.disturb();
        }
        if let Event::SlowMessages { broker, of, by, .. } = event {
            let sentence = self.slow_messages(broker, of, span(by));
            return self.note(sentence);
        }
        if let Event::PauseWrites { lasts, .. } = event {
            let sentence = self.pause_writes(lasts);
            return self.note(sentence);
        }
        match event.client_action() {
            Some((ClientCommand::Change(_, name), _)) if self.group_of(&name).is_none() => {}
            Some((action @ ClientCommand::Change(..), sentence)) => {
                self.note(sentence);
                drop(self.apply(&Command::Client(action), Origin::default()));
            }
            Some((action, sentence)) => {
                if self.apply(&Command::Client(action), Origin::default()).is_ok() {
                    self.note(sentence);
                }
            }
            None => {
                let commands = match event {
                    // The start of a node that runs is refused, so it must not wipe that node either.
                    Event::Start { broker, at, .. } if processes::is_running(self.world(), broker) => {
                        let disk = Disk::Kept;
                        Event::Start { broker, disk, at }.faults()
                    }
                    _ => event.faults(),
                };
                for command in commands {
                    if let ProcessCommand::Link(LinkChange::Slow(by), from, to) = command {
                        self.note(processes::slow_link_sentence(self.world(), (from, to), by));
                        drop(self.apply(&Command::Process(command), Origin::default()));
                        continue;
                    }
                    for happening in processes::events_of(self.world(), &command) {
                        self.inject_announced(happening);
                    }
                }
                self.schedule_end(&event);
                if let Some(command) = event.disk_command() {
                    self.change_files_announced(&command);
                }
            }
        }
        self.disturb();
    }

    fn run_planned_command(&mut self, event: &Event) {
        if let Event::AlterConfig { topic, key, value, .. } = event {
            self.note(format!("alter {topic}: {key}={value}"));
            self.change_topic_setting(topic, key, value);
        } else if let Some((Ok(command), sentence)) = event.command(&|topic| self.partition_count(topic)) {
            self.note(sentence);
            drop(self.apply(&command, Origin::default()));
        }
    }

    /// Asks the controller to change a setting of a topic, and returns its response.
    pub(crate) fn change_topic_setting(
        &mut self,
        topic: &str,
        key: &str,
        value: &ConfigValue,
    ) -> Option<Result<(), Code>> {
        let index = names::topic(self.world().config(), topic)?;
        let current = *controlled(self.world()).topic(index)?;
        let entity = Entity::Topic(topic.to_owned());
        // Kafka writes no record for a value that the topic itself has already, so the ELR stays.
        let is_known =
            key == MIN_ISR && given_min_isr(self.cluster_settings().configs(), &entity) == Some(value.to_string());
        let command = if is_known {
            models::message::Command::AlterTopic(index, current)
        } else {
            alteration(index, current, key, value)
        };

        let response = self.request_controller(command);
        if response == Some(Ok(())) {
            self.log_manager().update_files_of(Some(topic));
            // The scenario was validated: the topic and its setting exist.
            let _ = self
                .configs_mut()
                .alter(&entity, &[(key.to_owned(), value.to_string())], &[], "");
            self.log_manager().schedule_tasks();
        }
        response
    }

    /// Adds latency to one kind of messages, and returns the sentence about that.
    pub(crate) fn slow_messages(&mut self, broker: Option<NodeId>, traffic: Traffic, by: Span) -> String {
        let simulation = &mut self.simulation;
        simulation.quiescence.resume_timers(&mut simulation.core.timed);
        for arrival in processes::slow_messages(&mut simulation.core.timed, broker, traffic, by) {
            simulation.quiescence.expect_arrival(arrival);
        }
        self.disturb();

        match by.as_us() {
            0 => format!("{} are as fast as before", traffic.of(broker)),
            us => format!("{} take {} longer", traffic.of(broker), TimeSpan::from_micros(us)),
        }
    }

    /// Keeps the scenario's producers from beginning a batch for some time. Returns that in words.
    pub(crate) fn pause_writes(&mut self, lasts: TimeSpan) -> String {
        self.workload.pause_until(self.now() + span(lasts));
        format!("the producers send nothing new for {lasts}")
    }

    /// Schedules the end of a stalled disk, if the event has one.
    pub(crate) fn schedule_end(&mut self, event: &Event) {
        if let Event::SlowDisk {
            broker,
            lasts: Some(lasts),
            ..
        } = event
            && let Some(Process::Broker(id)) = processes::find_process(self.world(), broker.0)
        {
            let end = Task::Perform(Action::Environment(Happening::Unstall(id)));
            self.simulation.schedule(span(*lasts), end);
        }
    }

    fn change_files_announced(&mut self, command: &DiskCommand) {
        let now = self.simulation.core.now();
        match processes::disk_steps(self.world(), command) {
            Ok(steps) => {
                for step in steps {
                    self.simulation.guide.on_fault(now, step.sentence);
                    self.perform(&step.action);
                }
            }
            Err(why) => self.note(format!("{command}{NOT_POSSIBLE}: {}", why.0)),
        }
    }

    fn inject_announced(&mut self, event: Happening) {
        if self.world().find(&Action::Environment(event)).is_some() {
            self.simulation
                .guide
                .on_fault(self.simulation.core.now(), event.to_string());
            self.inject(event);
        }
    }
}

/// Returns true if an event is not possible yet, because its process still starts or ends.
fn is_early(world: &World<'_>, event: &Event) -> bool {
    match event {
        Event::Start { broker, .. } => {
            processes::find_process(world, broker.0).is_some_and(|process| processes::is_ending(world, process))
        }
        Event::Stop {
            broker,
            how: StopKind::Clean,
            ..
        } => match processes::find_process(world, broker.0) {
            Some(Process::Broker(id)) => matches!(life(world, id).stage, Stage::Registering(_)),
            _ => false,
        },
        Event::Consume { .. } => !has_topic(world, GROUP_OFFSETS),
        _ => (event.disk_command()).is_some_and(|command| processes::ending_owner(world, &command).is_some()),
    }
}
