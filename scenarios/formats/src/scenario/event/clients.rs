//! Converts the events of consumers and transactional producers to commands.

use sim_tools::command::client::ClientCommand;
use sim_tools::command::steps::{Isolation, Transacting};
use sim_tools::groups::Protocol;

use super::Event;
use crate::scenario::schema::{Client, Reset};

impl Event {
    /// Returns the action of a consumer or of a transactional producer that the event stands for, with its sentence in the journal.
    pub fn client_action(&self) -> Option<(ClientCommand, String)> {
        Some(match self {
            Self::Consume { consumer, group, .. } => (self.joining()?, format!("consumer {consumer} joins {group}")),
            Self::ChangeConsumer { consumer, change, .. } => (
                ClientCommand::Change(*change, consumer.clone()),
                format!("{} consumer {consumer}", change.verb()),
            ),
            Self::Transaction { client, does, .. } => (
                ClientCommand::Transact(client.clone(), does.clone(), Vec::new()),
                format!("{client} {}", predicate(does)),
            ),
            _ => return None,
        })
    }

    fn joining(&self) -> Option<ClientCommand> {
        let Self::Consume {
            consumer,
            group,
            topics,
            assignor,
            protocol,
            reset,
            isolation,
            session,
            ..
        } = self
        else {
            return None;
        };
        let (protocol, strategy) = match protocol {
            Protocol::Classic => ("classic", "partition.assignment.strategy"),
            Protocol::Consumer => ("consumer", "group.remote.assignor"),
        };
        let reset = match reset {
            Reset::Earliest => "earliest",
            Reset::Latest => "latest",
            Reset::None => "none",
        };
        let properties = [
            ("group.id", Some(group.clone())),
            ("group.protocol", Some(protocol.to_owned())),
            (strategy, assignor.clone()),
            ("auto.offset.reset", Some(reset.to_owned())),
            (
                "isolation.level",
                (*isolation == Isolation::ReadCommitted).then(|| "read_committed".to_owned()),
            ),
            (
                "session.timeout.ms",
                session.map(|time| (time.micros() / 1_000).to_string()),
            ),
        ];
        let given = properties
            .into_iter()
            .filter_map(|(name, value)| Some((name.to_owned(), value?)));
        Some(ClientCommand::Join {
            name: consumer.clone(),
            topics: topics.clone(),
            properties: given.collect(),
        })
    }
}

/// Describes an action of a transactional producer, without its name.
fn predicate(does: &Transacting) -> String {
    match does {
        Transacting::Init { id, .. } => format!("registers transactional.id={id}"),
        Transacting::Write {
            topic,
            partition,
            value,
        } => format!("writes {value} to {topic}-{partition} in its transaction"),
        Transacting::Offset {
            group,
            topic,
            partition,
            offset,
        } => {
            format!("adds offset {offset} of {topic}-{partition} for {group} to its transaction")
        }
        Transacting::Commit => "commits its transaction".to_owned(),
        Transacting::Abort => "aborts its transaction".to_owned(),
    }
}

impl Client {
    /// Returns an event for each member of a group that starts it. Other clients have no members.
    pub fn members(&self) -> Vec<Event> {
        if let Client::Member {
            id,
            group,
            topic,
            protocol,
            assignor,
            reset,
            isolation,
            ..
        } = self
        {
            return vec![Event::Consume {
                consumer: id.clone(),
                group: group.clone(),
                topics: vec![topic.clone()],
                assignor: assignor.clone(),
                protocol: *protocol,
                reset: *reset,
                isolation: *isolation,
                session: None,
                at: None,
            }];
        }
        let Client::Group {
            id,
            topic,
            members,
            reset,
        } = self
        else {
            return Vec::new();
        };
        let member = |number| Event::Consume {
            consumer: format!("{id}-{number}"),
            group: id.clone(),
            topics: vec![topic.clone()],
            assignor: None,
            protocol: Default::default(),
            reset: *reset,
            isolation: Default::default(),
            session: None,
            at: None,
        };
        (1..=*members).map(member).collect()
    }
}
