//! Consumers and transactional producers of a script.

use super::Player;
use crate::cluster::execute::Origin;
use crate::cluster::groups::ConsumerSettings;
use crate::cluster::request::NotModelled;
use crate::command::Command;
use crate::command::client::ClientCommand;
use crate::scenario::event::{Event, Transacting};
use crate::scenario::schema::Client;

impl Player<'_, '_> {
    /// Starts the members of all groups of the scenario.
    pub(super) fn start_groups(&mut self) {
        for member in self.scenario.clients.iter().flat_map(Client::members) {
            if let (Event::Consume { consumer, .. }, Some(settings)) = (&member, ConsumerSettings::of(&member))
                && let Err(NotModelled(why)) = self.cluster.start_consumer(consumer, settings)
            {
                self.cluster.add_line(why);
            }
        }
        let consumes = |event: &Event| matches!(event, Event::Consume { .. });
        if self.scenario.meanwhile.iter().any(consumes)
            && let Err(NotModelled(why)) = self.cluster.create_offsets_topic()
        {
            self.cluster.add_line(why);
        }
    }

    /// Lets a transactional producer do something.
    pub(super) fn transaction(&mut self, client: &str, does: &Transacting) {
        let sentence = match does {
            Transacting::Init { id, .. } => format!("{client} registers transactional.id={id}"),
            Transacting::Write {
                topic,
                partition,
                value,
            } => format!("{client} writes {value} to {topic}-{partition} in its transaction"),
            Transacting::Offset {
                group,
                topic,
                partition,
                offset,
            } => format!("{client} adds offset {offset} of {topic}-{partition} for {group} to its transaction"),
            Transacting::Commit => format!("{client} commits its transaction"),
            Transacting::Abort => format!("{client} aborts its transaction"),
        };
        self.cluster.add_event_line(sentence);
        let command = Command::Client(ClientCommand::Transact(client.to_owned(), does.clone(), Vec::new()));
        let result = self.cluster.apply(&command, Origin::default());
        self.show(result);
    }

    /// Executes an event about consumers.
    pub(super) fn consumers(&mut self, event: &Event) {
        match event {
            Event::Consume { consumer, group, .. } => {
                self.cluster
                    .add_event_line(format!("consumer {consumer} joins {group}"));
                let Some(settings) = ConsumerSettings::of(event) else {
                    return;
                };
                if let Err(NotModelled(why)) = self.cluster.start_consumer(consumer, settings) {
                    self.cluster.add_line(why);
                }
            }
            Event::ChangeConsumer { consumer, change, .. } => {
                self.cluster
                    .add_event_line(format!("{} consumer {consumer}", change.verb()));
                if !self.cluster.change_consumer(consumer, *change) {
                    self.cluster.add_line(format!("no consumer is called {consumer}"));
                }
            }
            _ => {}
        }
    }
}
