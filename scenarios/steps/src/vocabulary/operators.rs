//! The sentences for the commands of an operator.

use std::collections::BTreeMap;

use models::terms::migration::Mode;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::{AdminCommand, ElectionKind};
use sim_formats::scenario::schema::{Control, Topic};
use sim_tools::ids::{NodeId, PartitionIndex};

use super::sentence::{Sentence, one};
use crate::grammar::Captures;
use crate::pattern::{Clause, Condition, Event, Who};

pub(super) const SENTENCES: &[Sentence] = &[
    Sentence {
        template: "([an] operator (runs|requests|triggers) [a] (preferred|unclean) [leader] election|[a] (preferred|unclean) [leader] \
                   election (runs|happens))",
        example: "the operator runs a preferred election",
        remark: "",
        meaning: |words| {
            let (topic, partition) = place(words);
            let kind = if words.has("unclean") {
                ElectionKind::Unclean
            } else {
                ElectionKind::Preferred
            };
            command(AdminCommand::Elect {
                topic,
                partition: Some(partition),
                kind,
            })
        },
    },
    Sentence {
        template: "([an] operator reassigns [partition]|[partition] is reassigned) to {brokers}",
        example: "the operator reassigns t-0 to 2,3",
        remark: "",
        meaning: |words| {
            let (topic, partition) = place(words);
            command(AdminCommand::Reassign {
                topic,
                to: [(partition, nodes(words))].into(),
            })
        },
    },
    Sentence {
        template: "([an] operator cancels reassignment|reassignment is cancelled)",
        example: "the operator cancels the reassignment",
        remark: "",
        meaning: |words| {
            let (topic, partition) = place(words);
            command(AdminCommand::CancelReassignment {
                topic,
                partition: Some(partition),
            })
        },
    },
    Sentence {
        template: "[an] operator sets {settings} [(of|for|on) [topic] {topic}]",
        example: "the operator sets min.insync.replicas=1",
        remark: "",
        meaning: |words| {
            let change = |(key, value)| {
                command(AdminCommand::AlterConfig {
                    topic: place(words).0,
                    key,
                    value,
                })
            };
            settings(words).into_iter().flat_map(change).collect()
        },
    },
    Sentence {
        template: "([an] operator deletes topic [{topic}]|topic [{topic}] is deleted)",
        example: "the operator deletes topic t",
        remark: "As an expectation, it means that the deletion completes.",
        meaning: |words| match place(words).0 {
            topic if words.cast.is_expectation && words.cast.has_gaps => one(Clause {
                partition: Some(format!("{topic}-0")),
                ..Condition::IsDeleted.into()
            }),
            topic => command(AdminCommand::DeleteTopic { topic }),
        },
    },
    Sentence {
        template: "([an] operator creates topic [{topic}]|topic [{topic}] is created) [on {brokers}] [with {settings}]",
        example: "the operator creates topic t on 1,2",
        remark: "One that the scenario's list of commands has, or one that was deleted. Other settings than its first ones make \
                 the answer inconclusive, and so do two such lines with different replicas.",
        meaning: created,
    },
    Sentence {
        template: "[an] operator gives topic [{topic}] {number} partitions",
        example: "the operator gives topic t 2 partitions",
        remark: "",
        meaning: |words| {
            let (name, count) = (place(words).0, words.number("number").unwrap_or(0));
            let is_listed = |listed: &&AdminCommand| matches!(listed, AdminCommand::AddPartitions { topic, partitions, .. } if (topic, *partitions) == (&name, count));
            let listed = words.cast.scenario.faults.admin.iter().find(is_listed).cloned();
            command(listed.unwrap_or(AdminCommand::AddPartitions {
                topic: name,
                partitions: count,
                assignment: None,
            }))
        },
    },
    Sentence {
        template: "[an] operator deletes records [below [offset] {offset}]",
        example: "the operator deletes the records below offset 1",
        remark: "",
        meaning: |words| {
            let (topic, partition) = place(words);
            command(AdminCommand::DeleteRecords {
                topic,
                partition,
                below: words.number("offset"),
            })
        },
    },
    Sentence {
        template: "[an] operator (adds {node} to|removes {node} from) (voters|quorum)",
        example: "the operator removes controller 103 from the voters",
        remark: "",
        meaning: |words| {
            if words.has("adds") {
                command(AdminCommand::AddController {
                    controller: node(words),
                })
            } else {
                command(AdminCommand::RemoveController {
                    controller: node(words),
                })
            }
        },
    },
    Sentence {
        template: "[an] operator restarts {node} as {word}",
        example: "the operator restarts broker 2 as 3.9",
        remark: "A release, or in a migration `zk`, `hybrid` or `kraft`.",
        meaning: |words| {
            let word = words.word("word").unwrap_or_default().to_lowercase();
            let mode = Mode::parse(&word);
            command(AdminCommand::RestartAs {
                node: node(words),
                release: mode.is_none().then_some(word),
                mode,
            })
        },
    },
    Sentence {
        template: "[an] operator (upgrades|downgrades) to {settings}",
        example: "the operator upgrades to metadata.version=3.9",
        remark: "",
        meaning: |words| {
            if words.has("upgrades") {
                command(AdminCommand::UpgradeFeatures { to: settings(words) })
            } else {
                command(AdminCommand::DowngradeFeatures { to: settings(words) })
            }
        },
    },
    Sentence {
        template: "[an] operator unregisters {node}",
        example: "the operator unregisters broker 3",
        remark: "",
        meaning: |words| command(AdminCommand::Unregister { node: node(words) }),
    },
    Sentence {
        template: "[an] operator formats {node} as standalone",
        example: "the operator formats controller 102 as standalone",
        remark: "",
        meaning: |words| {
            command(AdminCommand::FormatStandalone {
                controller: node(words),
            })
        },
    },
    Sentence {
        template: "[an] operator takes next step of migration",
        example: "the operator takes the next step of the migration",
        remark: "The scenario has the steps.",
        meaning: |_| one(Event::MigrationStep),
    },
    Sentence {
        template: "quorum elects another leader",
        example: "the quorum elects another leader",
        remark: "In a migration, whose quorum is a single node.",
        meaning: |_| one(Event::MigrationFailover),
    },
];

fn command(command: AdminCommand) -> Vec<Clause> {
    one(Event::Command(command))
}

/// Returns the topic and the partition that the sentence names, or else the first ones.
fn place(words: &Captures<'_>) -> (String, PartitionIndex) {
    if let Some((topic, number)) = words.partition().and_then(|name| name.rsplit_once('-')) {
        return (topic.to_owned(), PartitionIndex(number.parse().unwrap_or(0)));
    }
    let mut names = words.cast.scenario.topics.iter().map(|topic| &topic.name);
    let first = names.find(|name| !name.starts_with("__")).cloned();
    (words.word("topic").or(first).unwrap_or_default(), PartitionIndex(0))
}

fn node(words: &Captures<'_>) -> NodeId {
    match (words.who("node"), &words.cast.scenario.control) {
        (Who::Broker(id), _) => NodeId(id.0),
        (Who::Voter(id), _) => NodeId(id.0),
        (Who::Controller, Control::Kraft { controllers }) if controllers.len() == 1 => controllers[0],
        // A command needs an id, so the check of the scenario refuses this one.
        _ => NodeId(u32::MAX),
    }
}

fn nodes(words: &Captures<'_>) -> Vec<NodeId> {
    words.brokers().into_iter().map(|id| NodeId(id.0)).collect()
}

pub(super) fn settings(words: &Captures<'_>) -> BTreeMap<String, ConfigValue> {
    let pairs = words.list("settings").into_iter().filter_map(|word| {
        let (key, value) = word.split_once('=')?;
        Some((key.to_lowercase(), ConfigValue::of_text(value)))
    });
    pairs.collect()
}

fn created(words: &Captures<'_>) -> Vec<Clause> {
    let (scenario, name) = (words.cast.scenario, place(words).0);
    let listed = scenario.faults.admin.iter().filter_map(|command| match command {
        AdminCommand::CreateTopic { topic } => Some(topic),
        _ => None,
    });
    let known = listed.chain(&scenario.topics).find(|topic| topic.name == name);
    let mut topic = known
        .cloned()
        .unwrap_or_else(|| Topic::new(&name, [words.cast.brokers().map(|id| id.0)]));
    if !words.brokers().is_empty() {
        (topic.assignment, topic.partitions, topic.replication) = (Some(vec![nodes(words)]), None, None);
    }
    topic.config.extend(settings(words));
    command(AdminCommand::CreateTopic { topic })
}
