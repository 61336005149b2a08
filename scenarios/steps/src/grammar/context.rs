//! What a line can refer to: the nodes of the cluster, and the lines before it.

use std::cell::RefCell;

use models::terms::ids::BrokerId;
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::Scenario;

use crate::pattern::{Clause, Event, Who};

pub(super) const ORDINALS: [&str; 4] = ["first", "second", "third", "fourth"];

/// The names that the lines of a file may use.
pub(crate) struct Cast<'s> {
    pub(crate) scenario: &'s Scenario,
    /// The names of brokers and controllers beside their ids, in lower case.
    pub(crate) aliases: &'s [(String, u32)],
    /// The number that each earlier line has in the file.
    pub(crate) labels: Vec<Option<u32>>,
    /// The reason why a phrase was not understood, if it is more helpful than a list of sentences.
    pub(crate) hint: RefCell<Option<String>>,
    /// Whether the line is an expectation.
    pub(crate) is_expectation: bool,
    /// False in a file for Kafka's classes.
    pub(crate) has_gaps: bool,
    /// Whether "the consumer" is consumer 1, because the lines have "consumer 2" beside it.
    pub(crate) has_second_consumer: bool,
}

/// What the clauses so far have said.
#[derive(Clone, Debug, Default)]
pub(crate) struct Story {
    pub(crate) clauses: Vec<Clause>,
    /// The node that "it" means.
    pub(crate) subject: Option<Who>,
    /// The nodes that a sentence without a subject is about.
    pub(crate) subjects: Vec<Who>,
    /// The nodes that a line has taken down, and that none has started since.
    pub(crate) down: Vec<Who>,
    /// The highest number of a record so far.
    pub(crate) last_record: u32,
    /// The leader of the first partition, unless it has failed and no line has named the next one.
    pub(crate) leader: Option<BrokerId>,
    pub(crate) old_leader: Option<BrokerId>,
    /// The standard form of the last line.
    pub(crate) standard: String,
    /// The sentence to write in place of the last line, if the model can only come near the meaning of that line.
    pub(crate) nearest: Option<String>,
    /// How many paraphrases are being read, one inside the other.
    pub(crate) depth: usize,
}

impl<'s> Cast<'s> {
    pub(crate) fn new(scenario: &'s Scenario, aliases: &'s [(String, u32)]) -> Self {
        Self {
            scenario,
            aliases,
            labels: Vec::new(),
            hint: RefCell::default(),
            is_expectation: false,
            has_gaps: true,
            has_second_consumer: false,
        }
    }

    /// Returns the replicas that the first partition has at the start.
    pub(crate) fn replicas(&self) -> Vec<BrokerId> {
        let topic = self.scenario.topics.iter().find(|topic| !topic.name.starts_with("__"));
        let first = topic.and_then(|topic| topic.assignment.as_ref()?.first());
        first.into_iter().flatten().map(|id| BrokerId(id.0)).collect()
    }

    pub(crate) fn brokers(&self) -> impl Iterator<Item = BrokerId> {
        self.scenario.brokers.iter().map(|id| BrokerId(id.0))
    }
}

impl Story {
    /// Returns the partition and the target of the reassignment with an ordinal such as "second", or else of the last one.
    pub(crate) fn reassignment(&self, ordinal: Option<&str>) -> Option<(String, Vec<BrokerId>)> {
        let mut all = self.clauses.iter().filter_map(|clause| match clause.event()? {
            Event::Command(AdminCommand::Reassign { topic, to }) => {
                let (partition, target) = to.iter().next()?;
                Some((
                    format!("{topic}-{}", partition.0),
                    target.iter().map(|id| BrokerId(id.0)).collect(),
                ))
            }
            _ => None,
        });
        match ORDINALS.iter().position(|it| Some(*it) == ordinal) {
            Some(index) => all.nth(index),
            None => all.next_back(),
        }
    }

    pub(crate) fn replicas(&self, cast: &Cast<'_>) -> Vec<BrokerId> {
        self.reassignment(None)
            .map_or_else(|| cast.replicas(), |(_, target)| target)
    }

    /// Returns the replicas beside the last known leader.
    pub(crate) fn followers(&self, cast: &Cast<'_>) -> Option<Vec<Who>> {
        let leader = self.leader.or(self.old_leader)?;
        Some(
            self.replicas(cast)
                .into_iter()
                .filter(|id| *id != leader)
                .map(Who::Broker)
                .collect(),
        )
    }

    pub(crate) fn is_down(&self, who: &Who) -> bool {
        self.down.contains(who)
    }
}
