//! Finds the random placements in notes: the ids of the brokers, and the first replicas of each topic.

use std::collections::{BTreeMap, BTreeSet};

use sim_tools::ids::NodeId;
use sim_tools::tools::pasted;
use sim_tools::tools::view::TopicView;

use crate::notes::{EnteredCommand, Notes};
use crate::verify::items::{self, CURRENT, Syntax};

/// The brokers of a cluster without a scenario.
const DEFAULT_BROKERS: [u32; 3] = [1, 2, 3];
/// Maximum number of brokers that are taken from notes.
const BROKERS_MAX: usize = 12;

/// The replicas of the partitions of a topic, by their numbers.
pub(crate) type Replicas = BTreeMap<u32, Vec<NodeId>>;

/// The placements that the notes show below each command.
pub(crate) struct Placements<'n> {
    commands: &'n [EnteredCommand],
    /// The topics of the tables, with the index of their command.
    tables: Vec<(usize, TopicView)>,
    /// The replicas of tables and of the current assignments that `kafka-reassign-partitions` prints.
    rows: BTreeMap<String, Vec<(usize, u32, Vec<NodeId>)>>,
}

impl<'n> Placements<'n> {
    pub(crate) fn of(commands: &'n [EnteredCommand]) -> Self {
        let (mut tables, mut rows) = (Vec::new(), BTreeMap::<String, Vec<_>>::new());
        for (at, command) in commands.iter().enumerate() {
            for passage in command.shown() {
                let text: String = passage.lines.iter().flat_map(|line| [&line.text, "\n"]).collect();
                for topic in pasted::parse(&text).topics {
                    let of_topic = rows.entry(topic.view.name.clone()).or_default();
                    let partitions = topic.view.partitions.iter();
                    of_topic.extend(partitions.map(|row| (at, row.partition.0, row.replicas.clone())));
                    tables.push((at, topic.view));
                }
                let parsed = items::parse(&passage.lines, Syntax::Tool).items;
                for (topic, number, replicas) in parsed.iter().filter_map(current_replicas) {
                    rows.entry(topic).or_default().push((at, number, replicas));
                }
            }
        }
        Self { commands, tables, rows }
    }

    /// Returns the first replicas that the notes show for a topic from a command on, before a command changes them.
    pub(crate) fn first(&self, topic: &str, from: usize) -> Replicas {
        let Some(rows) = self.rows.get(topic) else {
            return Replicas::new();
        };
        let changes = |command: &EnteredCommand| {
            let script = command.script();
            let moves = script.contains("reassign") && script.contains("--execute");
            !command.is_remark() && (moves || (script.contains("--delete") && names(script, topic)))
        };
        let later = self.commands.iter().skip(from + 1).position(changes);
        let last = later.map_or(usize::MAX, |distance| from + 1 + distance);
        let shown = rows.iter().rev().filter(|(at, ..)| (from..=last).contains(at));
        shown.map(|(_, number, replicas)| (*number, replicas.clone())).collect()
    }

    /// Returns the first complete table of each topic that no command creates, with the index of its command.
    pub(crate) fn without_creation(&self) -> Vec<(usize, TopicView)> {
        let scripts = self
            .commands
            .iter()
            .filter(|command| !command.is_remark())
            .map(EnteredCommand::script);
        let creations: Vec<&str> = scripts.filter(|script| script.contains("--create")).collect();
        let mut seen = BTreeSet::new();
        let first = self.tables.iter().filter(|(_, topic)| seen.insert(&topic.name));
        let wanted = first.filter(|(_, topic)| {
            let is_complete = topic
                .partitions
                .iter()
                .zip(0..)
                .all(|(row, number)| row.partition.0 == number);
            let is_created = creations.iter().any(|script| names(script, &topic.name));
            is_complete && !topic.partitions.is_empty() && !is_created && !topic.name.starts_with("__")
        });
        wanted.cloned().collect()
    }
}

/// Returns true if the name of a topic is a whole word of a text.
pub(crate) fn names(text: &str, topic: &str) -> bool {
    let mut words = text.split(|letter: char| !letter.is_alphanumeric() && !"._-".contains(letter));
    words.any(|word| word == topic)
}

fn current_replicas(item: &items::Item) -> Option<(String, u32, Vec<NodeId>)> {
    let ids = item
        .cell("replicas")
        .filter(|_| item.cell("section") == Some(CURRENT))?;
    let replicas: Option<Vec<NodeId>> = ids.split(',').map(|id| id.parse().ok().map(NodeId)).collect();
    Some((
        item.cell("topic")?.to_owned(),
        item.cell("partition")?.parse().ok()?,
        replicas?,
    ))
}

/// Returns the ids of the brokers in the tables of notes, unless the default cluster has them all.
pub fn shown_brokers(notes: &Notes) -> Option<Vec<u32>> {
    let placements = Placements::of(&notes.commands);
    let rows = placements.tables.iter().flat_map(|(_, topic)| &topic.partitions);
    let mut ids: BTreeSet<u32> = rows.flat_map(|row| &row.replicas).map(|id| id.0).collect();
    if ids.iter().all(|id| DEFAULT_BROKERS.contains(id)) || ids.len() > BROKERS_MAX {
        return None;
    }
    // Tables of small topics do not show all brokers.
    let wanted = notes.commands.iter().filter_map(replication_factor).max().unwrap_or(1);
    let first = *ids.first()?;
    let mut next = first..=first.checked_add(DEFAULT_BROKERS.len() as u32)?;
    while ids.len() < wanted.min(DEFAULT_BROKERS.len()) {
        ids.insert(next.next()?);
    }
    Some(ids.into_iter().collect())
}

fn replication_factor(command: &EnteredCommand) -> Option<usize> {
    let (_, behind) = command.script().split_once("--replication-factor")?;
    behind.trim_start_matches('=').split_whitespace().next()?.parse().ok()
}
