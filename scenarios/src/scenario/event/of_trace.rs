//! Converts the orders and faults of a trace to the commands that people type.

use models::Kafka;
use models::config::Config;
use models::message::{Command as Order, Election};
use models::terms::actions::Event as Happening;
use models::terms::ids::{Partition, TopicIndex};
use sim_core::Action;

use super::{ElectionKind, Event};
use crate::command::Command;
use crate::command::process::{Process, ProcessChange, ProcessCommand};
use crate::scenario::schema::{PartitionIndex, Topic};

impl Command {
    /// Returns the command that causes an action of a trace in a real cluster, if there is one.
    pub fn of_action(config: &Config, action: &Action<Kafka>) -> Option<Self> {
        let (change, id) = match action {
            Action::Command(_, order) => return event(config, order)?.command(&|_| 0)?.0.ok(),
            Action::Environment(Happening::Kill(id)) => (ProcessChange::Kill, id),
            Action::Environment(Happening::Stop(id)) => (ProcessChange::Stop, id),
            Action::Environment(Happening::Start(id)) => (ProcessChange::Start, id),
            Action::Environment(Happening::Pause(id)) => (ProcessChange::Pause, id),
            Action::Environment(Happening::Resume(id)) => (ProcessChange::Resume, id),
            _ => return None,
        };
        let names = vec![format!("kafka{id}")];
        Some(Self::Process(ProcessCommand::Change(
            change,
            vec![Process::Node(*id)],
            names,
        )))
    }

    /// Returns the command that creates a topic with the replicas that it has in a configuration.
    pub fn creating(config: &Config, topic: &Topic) -> Option<Self> {
        let index = config.topics.iter().position(|known| known.name == topic.name)?;
        let rows = config.partitions_of(TopicIndex(index as u16));
        let topic = Topic {
            assignment: Some(rows.map(|id| config.placed(id).assignment.to_vec()).collect()),
            partitions: None,
            replication: None,
            ..topic.clone()
        };
        Event::CreateTopic { topic, at: None }.command(&|_| 0)?.0.ok()
    }
}

/// Returns the event of a script that gives this order.
fn event(config: &Config, order: &Order) -> Option<Event> {
    let name = |topic: &TopicIndex| config.topics[usize::from(topic.0)].name.clone();
    let topic = |partition: &Partition| name(&config.placed(*partition).topic);
    let number = |partition: &Partition| PartitionIndex(config.placed(*partition).number);
    Some(match order {
        Order::Elect(partition, kind) => Event::Elect {
            topic: topic(partition),
            partition: Some(number(partition)),
            kind: match kind {
                Election::Preferred => ElectionKind::Preferred,
                Election::Online | Election::Unclean => ElectionKind::Unclean,
            },
            at: None,
        },
        Order::Reassign(partition, to) => Event::Reassign {
            topic: topic(partition),
            to: [(number(partition), to.to_vec())].into(),
            additional: true,
            throttle: None,
            at: None,
        },
        Order::CancelReassignment(partition) => Event::CancelReassignment {
            topic: topic(partition),
            partition: Some(number(partition)),
            at: None,
        },
        Order::DeleteRecords(partition, below) => Event::DeleteRecords {
            topic: topic(partition),
            partition: number(partition),
            below: below.map(|offset| offset.0),
            at: None,
        },
        Order::DeleteTopic(index) => Event::DeleteTopic {
            topic: name(index),
            at: None,
        },
        _ => return None,
    })
}
