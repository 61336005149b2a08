//! Events that happen at their time while a script goes on.

use models::broker::Stage;
use models::terms::actions::Event as Happening;
use sim_core::{Action, Instant, Span};
use sim_formats::build::span;
use sim_formats::internal_topics::GROUP_OFFSETS;
use sim_formats::scenario::event::{Event, StopKind};
use sim_tools::command::Command;
use sim_tools::command::client::ClientCommand;

use super::driver::{Guide, Work};
use super::processes::Process;
use super::{Cluster, Origin};

/// The interval between two tries of an event that is not possible yet.
const RETRY: Span = Span::from_ms(500);

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Schedules events for their times, counted from `begin`.
    pub(crate) fn plan_events(&mut self, begin: Instant, events: &[Event]) {
        for event in events {
            let time = begin + event.at().map_or(Span::ZERO, span);
            let event = Box::new(event.clone());
            self.agenda.push((time, Work::Event { event, time }));
        }
    }

    /// Lets a scheduled event happen, or tries it again later if it will become possible.
    pub(super) fn happen_as_planned(&mut self, event: Box<Event>, time: Instant) {
        if self.is_early(&event) {
            return self.schedule(RETRY, Work::Event { event, time });
        }
        match event.client_action() {
            Some((ClientCommand::Change(_, name), _)) if self.group_of(&name).is_none() => {}
            Some((action @ ClientCommand::Change(..), sentence)) => {
                self.guide.noted(self.timed.now(), sentence);
                drop(self.apply(&Command::Client(action), Origin::default()));
            }
            Some((action, sentence)) => {
                if self.apply(&Command::Client(action), Origin::default()).is_ok() {
                    self.guide.noted(self.timed.now(), sentence);
                }
            }
            None => {
                for command in event.faults() {
                    for happening in self.happenings(&command) {
                        self.happen_noted(happening);
                    }
                }
                self.schedule_end(&event);
            }
        }
        self.disturb();
    }

    /// Schedules the end of a stalled disk, if the event has one.
    pub(crate) fn schedule_end(&mut self, event: &Event) {
        if let Event::SlowDisk {
            broker,
            lasts: Some(lasts),
            ..
        } = event
            && let Some(Process::Broker(id)) = self.process(broker.0)
        {
            let end = Work::Perform(Action::Environment(Happening::Unstall(id)));
            self.schedule(span(*lasts), end);
        }
    }

    /// Returns true if an event is not possible yet, because its process still starts or ends.
    fn is_early(&self, event: &Event) -> bool {
        match event {
            Event::Start { broker, .. } => self.process(broker.0).is_some_and(|process| self.is_ending(process)),
            Event::Stop {
                broker,
                how: StopKind::Clean,
                ..
            } => match self.process(broker.0) {
                Some(Process::Broker(id)) => matches!(self.life(id).stage, Stage::Registering(_)),
                _ => false,
            },
            Event::Consume { .. } => !self.has_topic(GROUP_OFFSETS),
            _ => false,
        }
    }

    fn happen_noted(&mut self, event: Happening) {
        if self.timed.world.find(&Action::Environment(event)).is_some() {
            self.guide.announced(self.timed.now(), event.to_string());
            self.happen(event);
        }
    }
}
