//! The inputs of the model's controller as requests to Kafka's.

use std::fmt;

use models::config::{Config, Creation};
use models::message::{AlterPartition, Command, Msg, RequestedState};
use models::metadata::{Cluster, Recovery};
use models::state::kraft::Controller;
use models::terms::ids::{BrokerId, Node, Partition, TopicIndex};
use models::terms::{Election, Timer, TopicSettings, UncleanElection};
use serde::Serialize;
use sim_core::Input;

use super::snapshot::{fields, ids, text};

#[derive(Clone, Debug, Hash, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(super) enum Request {
    Register {
        broker: u32,
        epoch: u32,
        previous: Option<u32>,
        directory: u32,
        has_session: bool,
    },
    Heartbeat {
        broker: u32,
        epoch: u32,
        wish: RequestedState,
    },
    SessionEnd {
        broker: u32,
    },
    AlterPartition(Proposal),
    AssignDirectory {
        broker: u32,
        epoch: u32,
        topic: String,
        partition: u32,
        directory: u32,
    },
    Balance,
    CreateTopic {
        topic: String,
        min_isr: u8,
        unclean: bool,
        assignment: Vec<Vec<i64>>,
    },
    AddPartitions {
        topic: String,
        count: u32,
        assignment: Vec<Vec<i64>>,
    },
    DeleteTopic {
        topic: String,
    },
    AlterTopic {
        topic: String,
        min_isr: u8,
        unclean: bool,
    },
    Elect {
        topic: String,
        partition: u32,
        unclean: bool,
    },
    /// No target cancels the reassignment.
    Reassign {
        topic: String,
        partition: u32,
        target: Option<Vec<i64>>,
    },
}

/// The ISR that a leader proposes.
#[derive(Clone, Debug, Hash, Serialize)]
pub(super) struct Proposal {
    broker: u32,
    epoch: u32,
    topic: String,
    /// False if the topic of the proposal is deleted, and a new one may have its name.
    is_current: bool,
    partition: u32,
    leader_epoch: u32,
    partition_epoch: u32,
    /// Each member with its broker epoch.
    isr: Vec<(u32, Option<u32>)>,
    recovering: bool,
}

/// A step of the model's controller.
pub(super) struct Step<'s> {
    pub(super) config: &'s Config,
    pub(super) before: &'s Controller,
    pub(super) after: &'s Cluster,
}

impl Request {
    pub(super) fn kind(&self) -> String {
        text(&fields(self)[0].1)
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.kind())?;
        let mut rest = fields(self).into_iter().skip(1);
        rest.try_for_each(|(name, value)| write!(f, " {name}={}", text(&value)))
    }
}

impl Step<'_> {
    /// Returns the request for an input, or `None` if Kafka's managers have no part in it.
    pub(super) fn request(&self, input: &Input<models::Kafka>) -> Option<Request> {
        match input {
            Input::Received {
                from: Node::Broker(id),
                msg,
                ..
            } => self.of_broker(*id, msg),
            Input::Fired(Timer::Session(id)) => Some(Request::SessionEnd { broker: id.0 }),
            Input::Fired(Timer::Balance) => Some(Request::Balance),
            Input::Commanded(command) => self.of_operator(command),
            Input::Received { .. } | Input::Fired(_) | Input::Disconnected(_) | Input::Local(_) => None,
        }
    }

    fn of_broker(&self, id: BrokerId, msg: &Msg) -> Option<Request> {
        let broker = id.0;
        Some(match msg {
            Msg::Register {
                epoch,
                previous,
                directory,
            } => Request::Register {
                broker,
                epoch: epoch.0,
                previous: previous.map(|epoch| epoch.0),
                directory: directory.0,
                has_session: self.before.timers.is_armed(Timer::Session(id)),
            },
            Msg::Heartbeat(epoch, wish) => Request::Heartbeat {
                broker,
                epoch: epoch.0,
                wish: *wish,
            },
            Msg::AlterPartition(alter) => Request::AlterPartition(self.proposal(id, alter)),
            Msg::AssignDirectory {
                epoch,
                partition,
                directory,
            } => {
                // Only the model's broker repeats a report.
                if self.before.cluster.is_placed(*partition, id) {
                    return None;
                }
                let (topic, partition) = self.named(*partition);
                Request::AssignDirectory {
                    broker,
                    epoch: epoch.0,
                    topic,
                    partition,
                    directory: directory.0,
                }
            }
            other => unreachable!("the controller gets no such message: {other:?}"),
        })
    }

    fn proposal(&self, id: BrokerId, alter: &AlterPartition) -> Proposal {
        let (topic, partition) = self.named(alter.partition);
        let members = alter.isr.iter();
        Proposal {
            broker: id.0,
            epoch: alter.broker_epoch.0,
            topic,
            is_current: self.before.cluster.topic_id(self.config.placed(alter.partition).topic) == alter.topic,
            partition,
            leader_epoch: alter.leader_epoch.0,
            partition_epoch: alter.partition_epoch.0,
            isr: members.map(|(id, epoch)| (id.0, epoch.map(|epoch| epoch.0))).collect(),
            recovering: alter.recovery == Recovery::Recovering,
        }
    }

    fn of_operator(&self, command: &Command) -> Option<Request> {
        let reassign = |partition: &Partition, target| {
            let (topic, partition) = self.named(*partition);
            Request::Reassign {
                topic,
                partition,
                target,
            }
        };
        Some(match command {
            Command::CreateTopic(topic) => {
                let settings = self.config.topics[usize::from(topic.0)].settings;
                Request::CreateTopic {
                    topic: self.name(*topic),
                    min_isr: settings.min_isr,
                    unclean: settings.unclean == UncleanElection::Allowed,
                    assignment: self.assignment(*topic, |partition| {
                        self.config.placed(partition).birth == Creation::WithTopic
                    }),
                }
            }
            Command::AddPartitions(topic, count) => Request::AddPartitions {
                topic: self.name(*topic),
                count: *count,
                assignment: self.assignment(*topic, |partition| {
                    self.config.placed(partition).number < *count && self.before.cluster.partition(partition).is_none()
                }),
            },
            Command::DeleteTopic(topic) => Request::DeleteTopic {
                topic: self.name(*topic),
            },
            Command::AlterTopic(topic, settings) => self.alter_topic(*topic, *settings),
            Command::SetMinIsr { topic, values } => {
                let (topic, min_isr) = *values.iter().find(|(index, _)| Some(*index) == *topic)?;
                let known = self
                    .before
                    .cluster
                    .topic(topic)
                    .copied()
                    .unwrap_or(TopicSettings::STOCK);
                self.alter_topic(topic, TopicSettings { min_isr, ..known })
            }
            Command::Elect(partition, election) => {
                let (topic, partition) = self.named(*partition);
                let unclean = *election == Election::Unclean;
                Request::Elect {
                    topic,
                    partition,
                    unclean,
                }
            }
            Command::Reassign(partition, target) => reassign(partition, Some(ids(target))),
            Command::CancelReassignment(partition) => reassign(partition, None),
            // The other commands go to brokers, to clients or to the quorum.
            _ => return None,
        })
    }

    fn alter_topic(&self, topic: TopicIndex, settings: TopicSettings) -> Request {
        Request::AlterTopic {
            topic: self.name(topic),
            min_isr: settings.min_isr,
            unclean: settings.unclean == UncleanElection::Allowed,
        }
    }

    /// Returns the replicas of new partitions. Kafka places them at random, so it gets those that the model has chosen.
    fn assignment(&self, topic: TopicIndex, is_new: impl Fn(Partition) -> bool) -> Vec<Vec<i64>> {
        let row = |partition| match self.after.partition(partition) {
            Some(state) => ids(&state.replicas),
            None => ids(&self.config.placed(partition).assignment),
        };
        let new = self.config.partitions_of(topic).filter(|partition| is_new(*partition));
        new.map(row).collect()
    }

    fn name(&self, topic: TopicIndex) -> String {
        self.config.topics[usize::from(topic.0)].name.clone()
    }

    fn named(&self, partition: Partition) -> (String, u32) {
        let placed = self.config.placed(partition);
        (self.name(placed.topic), placed.number)
    }
}
