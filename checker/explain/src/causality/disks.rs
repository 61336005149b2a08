//! Follows damage through a trace: from the files of one replica, past the elections, to the copies on the other brokers.

use std::collections::BTreeSet;

use checker::damage::{Harm, rule_text};
use models::fact::Fact;
use models::terms::Choice;
use models::terms::disks::DiskEffect;
use models::terms::ids::{Node, RecordId};

use super::text::Paragraph;
use crate::narrate::{ReplayedTrace, log_of};

/// Returns the harm to files in a trace, by step. With a record, it leaves out the harm to other records.
pub(super) fn harms(replayed: &ReplayedTrace<'_>, record: Option<RecordId>) -> Vec<(usize, Harm)> {
    let mut all = Vec::new();
    for step in replayed.steps() {
        for (node, fact) in step.facts() {
            let (Node::Broker(broker), Fact::Disk(partition, fact)) = (node, fact) else {
                continue;
            };
            let is_wanted = match record {
                Some(record) => fact.records.iter().any(|stored| stored.record == record),
                None => !matches!(fact.effect, DiskEffect::Offline | DiskEffect::Moved(_)),
            };
            let log = is_wanted.then(|| log_of(replayed, broker, *partition, step.number));
            all.extend(log.flatten().map(|log| (step.number, Harm::of(broker, fact, log))));
        }
    }
    all
}

/// Returns a paragraph for each harm.
pub(super) fn of_harms(harms: &[(usize, Harm)]) -> impl Iterator<Item = Paragraph> {
    harms.iter().map(|(step, harm)| Paragraph {
        label: if harm.is_limit() { "damage" } else { "defect" },
        step: Some(*step),
        words: format!("{}.", harm.event()),
    })
}

/// Returns the rules behind the harm. `election` is the choice of a leader without the record, and `has_spread` says whether a
/// follower has given up an intact copy.
pub(super) fn rules(harms: &[(usize, Harm)], election: Option<Choice>, has_spread: bool) -> Vec<Paragraph> {
    let is_silent = harms.iter().any(|(_, harm)| harm.is_limit());
    let trust = (is_silent && election == Some(Choice::Clean)).then_some(15);
    let own = harms.iter().filter_map(|(_, harm)| harm.rule);
    let mut seen = BTreeSet::new();
    let rules = own.chain(trust).chain(has_spread.then_some(6));
    let paragraphs = rules.filter(|rule| seen.insert(*rule)).map(|rule| Paragraph {
        label: "rule",
        step: None,
        words: format!("{rule}: {}", rule_text(rule)),
    });
    paragraphs.collect()
}

/// Says whether the loss of a harmed record is a limit or a defect.
pub(super) fn verdict(harms: &[(usize, Harm)]) -> Paragraph {
    let (label, words) = if harms.iter().all(|(_, harm)| harm.is_limit()) {
        (
            "limit",
            "this is a limit of Kafka: it never compares replicas, and promises nothing about silent damage.",
        )
    } else {
        ("defect", "this is a defect: Kafka itself has removed intact records.")
    };
    Paragraph {
        label,
        step: None,
        words: format!("{words} docs/disks.md has the rules."),
    }
}
