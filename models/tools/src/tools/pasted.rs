//! Parses tables of `kafka-topics --describe` that users paste, in any dialect, and the output of `kcat -L`.
//! Joins lines that a terminal has broken, accepts the separators of other programs, and skips unknown columns and the text
//! around a table. Lists each line that may be a row and cannot be parsed.

mod around;
mod columns;
mod compare;
mod grid;
mod kcat;
mod line;
pub mod named_cells;
mod pairs;
mod report;
mod row;
mod rows;
mod unread;

use std::collections::{BTreeMap, BTreeSet};

use models::rules::{ControlPlane, NEWEST, NEWEST_WITH_ZOOKEEPER};
use models::terms::ids::BrokerId;
use sim_text::encoding;

use crate::tools::release::Dialect;
use crate::tools::view::{MIN_INSYNC_REPLICAS, PartitionView, TopicView};
use around::damage;
pub(crate) use around::is_prompt;
use columns::Cell;
pub use compare::{Table, differences, has_table};
pub use line::ElrColumns;
use line::cells;
use line::{Line, PartitionLine, TopicLine, read_line};
use row::{Piece, Row};
use rows::pieces;
use unread::Problem;
pub use unread::{Fault, UnreadLine};

/// The parsed content of a paste.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastedTopics {
    /// The topics in the order of their first line.
    pub topics: Vec<PastedTopic>,
    /// Lines that may be rows and cannot be parsed, and topics with missing rows, in order.
    pub unread: Vec<UnreadLine>,
    /// Number of parsed topic and partition lines.
    pub understood: usize,
    /// Number of lines that are not blank.
    pub lines: usize,
    /// The dialect, if the table determines it. `kraft-3.9` and `kraft-4.3` can look the same.
    pub dialect: Option<Dialect>,
}

/// One topic of a pasted table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastedTopic {
    /// The topic with its partitions in order. It has no settings if there is no topic line.
    pub view: TopicView,
    /// The numbers of the topic line. `None` for the output of filters.
    pub head: Option<TopicHead>,
}

/// The numbers of a topic line, to compare with the partition lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TopicHead {
    /// Line number in the paste, from 1.
    pub line: usize,
    /// The column `PartitionCount`.
    pub partition_count: usize,
    /// The column `ReplicationFactor`.
    pub replication_factor: usize,
}

/// The facts that only some pastes show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coverage {
    /// The columns of the partition that has the least of them. An empty `elr` is a fact only if they are listed.
    pub elr: ElrColumns,
    /// The brokers that run according to the responding broker. Only `kcat -L` lists them.
    pub running: Option<BTreeSet<BrokerId>>,
}

/// Returns the preset for a cluster whose release only a table of this dialect hints at. `plane` is the control plane, if
/// another input shows it.
///
/// A safeguard counts only if the table shows it, so that a wrong guess does not hide a loss. Empty columns for eligible leader
/// replicas (ELR) do not show that ELR is on, and a table without these columns can be from a cluster with ZooKeeper.
pub fn guess_release(dialect: Option<Dialect>, plane: Option<ControlPlane>) -> &'static str {
    match (plane, dialect) {
        (Some(ControlPlane::ZooKeeper) | None, Some(Dialect::Zk2_5)) => "zk-2.5",
        (None, Some(Dialect::Kraft3_7)) => "zk-2.8",
        (Some(ControlPlane::ZooKeeper), _) | (None, Some(Dialect::Zk3_9)) => NEWEST_WITH_ZOOKEEPER,
        (_, Some(Dialect::Kraft4_3)) => NEWEST,
        (_, Some(Dialect::Kraft3_7)) => "kraft-3.7",
        (_, Some(Dialect::Zk2_5 | Dialect::Zk3_9 | Dialect::Kraft3_9) | None) => "kraft-3.9",
    }
}

/// Parses a paste.
pub fn parse(text: &str) -> PastedTopics {
    parse_with_coverage(text).0
}

/// Parses a paste, and says which facts it shows.
pub fn parse_with_coverage(text: &str) -> (PastedTopics, Coverage) {
    let text = encoding::plain(text);
    let (mut table, elr) = parse_table(&text);
    let mut running = None;
    if kcat::is_listing(&text) {
        let listing = kcat::parse(&text);
        running = listing.running;
        // A table of `kafka-topics` in the same text shows more about each topic.
        if table.understood == 0 {
            let topics = listing.topics.into_iter();
            table.topics = topics.map(|view| PastedTopic { view, head: None }).collect();
            table.understood = table.topics.iter().map(|topic| 1 + topic.view.partitions.len()).sum();
            table.unread = listing.unread;
        }
    }
    (table, Coverage { elr, running })
}

fn parse_table(text: &str) -> (PastedTopics, ElrColumns) {
    let mut reader = Reader::default();
    for piece in pieces(text) {
        match piece {
            Piece::Row(row) => match reader.add(&row) {
                Ok(()) => reader.understood += 1,
                Err(problem) => reader.unread.push(row.unread(problem)),
            },
            Piece::Other(row) => reader
                .unread
                .extend(damage(&row.text).map(|problem| row.unread(problem))),
            Piece::Unreadable(row, problem) => reader.unread.push(row.unread(problem)),
        }
    }
    reader.check_whole(text);
    let dialect = reader.dialect();
    let lines = text.lines().filter(|line| !line.trim().is_empty()).count();
    let elr = reader.columns.iter().map(|(columns, ..)| *columns).min();
    let table = PastedTopics {
        topics: reader.topics,
        unread: reader.unread,
        understood: reader.understood,
        lines,
        dialect,
    };
    (table, elr.unwrap_or(ElrColumns::Absent))
}

/// Returns true if the first `lines` lines of a text have a table of topics, even a damaged one.
pub fn has_topics(text: &str, lines: usize) -> bool {
    let end = text.match_indices('\n').nth(lines).map_or(text.len(), |(at, _)| at);
    let text = encoding::plain(&text[..end]);
    if kcat::is_listing(&text) {
        return true;
    }
    pieces(&text).iter().any(|piece| match piece {
        Piece::Row(row) => cells(&row.text).iter().any(|(name, _)| name.starts_with("Partition")),
        Piece::Other(row) => columns::count(&row.text) > 2,
        Piece::Unreadable(..) => true,
    })
}

/// The state of the parser.
#[derive(Default)]
struct Reader {
    topics: Vec<PastedTopic>,
    unread: Vec<UnreadLine>,
    understood: usize,
    /// Index of each topic in `topics`.
    places: BTreeMap<String, usize>,
    /// Line number of each partition.
    partition_lines: BTreeMap<(usize, u32), usize>,
    /// The columns of each partition, with its topic and the row's last line.
    columns: Vec<(ElrColumns, usize, usize)>,
    /// The place of each topic's partition count, or of its name in the first partition.
    counts: Vec<UnreadLine>,
}

impl Reader {
    fn add(&mut self, row: &Row<'_>) -> Result<(), Problem> {
        match read_line(&row.text)? {
            Line::Topic(topic) => self.add_topic(row, topic),
            Line::Partition(partition) => self.add_partition(row, partition),
        }
    }

    fn place(&mut self, row: &Row<'_>, topic: Cell<'_>) -> usize {
        if let Some(place) = self.places.get(topic.text) {
            return *place;
        }
        let view = TopicView {
            name: topic.text.to_owned(),
            id: None,
            partitions: Vec::new(),
            configs: Vec::new(),
        };
        self.topics.push(PastedTopic { view, head: None });
        self.counts.push(row.unread(topic.problem("")));
        self.places.insert(topic.text.to_owned(), self.topics.len() - 1);
        self.topics.len() - 1
    }

    fn add_topic(&mut self, row: &Row<'_>, line: TopicLine<'_>) -> Result<(), Problem> {
        let place = self.place(row, line.name);
        let topic = &mut self.topics[place];
        if let Some(first) = topic.head {
            return Err(line
                .name
                .problem(format!("this topic is already in line {}", first.line)));
        }
        topic.head = Some(TopicHead {
            line: row.number(),
            partition_count: line.partition_count.1,
            replication_factor: line.replication_factor,
        });
        topic.view.configs = line.configs;
        topic.view.id = line.id;
        self.counts[place] = row.unread(line.partition_count.0.problem(""));
        Ok(())
    }

    fn add_partition(&mut self, row: &Row<'_>, line: PartitionLine<'_>) -> Result<(), Problem> {
        let place = self.place(row, line.topic);
        let key = (place, line.view.partition.0);
        if let Some(first) = self.partition_lines.get(&key) {
            return Err(line
                .partition
                .problem(format!("this partition is already in line {first}")));
        }
        self.partition_lines.insert(key, row.number());
        self.columns.push((line.elr_columns, place, row.last_number()));
        self.topics[place].view.partitions.push(line.view);
        Ok(())
    }

    /// Reports rows without their last columns, and topics without some of their rows.
    fn check_whole(&mut self, text: &str) {
        self.check_columns(text);
        if self.unread.is_empty() {
            self.check_counts();
        }
    }

    fn check_counts(&mut self) {
        let has_heads = self.topics.iter().any(|topic| topic.head.is_some());
        for (topic, place) in self.topics.iter().zip(&self.counts) {
            let shown = topic.view.partitions.len();
            let message = match topic.head {
                Some(head) if head.partition_count != shown => {
                    format!("the table has {shown} of these partitions: paste the whole table")
                }
                None if has_heads => {
                    "the line with the `PartitionCount:` of this topic is missing: paste the whole table".to_owned()
                }
                Some(_) | None => continue,
            };
            self.unread.push(UnreadLine {
                fault: Fault::Incomplete,
                message,
                ..place.clone()
            });
        }
    }

    fn check_columns(&mut self, text: &str) {
        let whole = self
            .columns
            .iter()
            .filter(|(columns, ..)| *columns != ElrColumns::Absent);
        let whole: BTreeSet<usize> = whole.map(|(_, topic, _)| *topic).collect();
        let is_cut =
            |(columns, topic, _): &&(ElrColumns, usize, usize)| *columns == ElrColumns::Absent && whole.contains(topic);
        let cut: BTreeSet<usize> = self.columns.iter().filter(is_cut).map(|(.., line)| *line).collect();
        let lines = (1..).zip(text.lines()).filter(|(number, _)| cut.contains(number));
        self.unread.extend(lines.map(|(line, text)| UnreadLine {
            fault: Fault::Unreadable,
            line,
            column: text.trim_end().chars().count() + 1,
            width: 1,
            text: text.to_owned(),
            message: "expected `Elr:`, as in the other rows of this topic".to_owned(),
        }));
        self.unread.sort_by_key(|unread| unread.line);
    }

    /// Determines the dialect. The columns distinguish 2.5, ZooKeeper and KRaft. Topic ids distinguish 2.5 from KRaft up to
    /// 3.7.
    /// Eligible leader replicas are on if a partition has one, and off if a topic has no `min.insync.replicas`.
    fn dialect(&self) -> Option<Dialect> {
        let first = &self.columns.first()?.0;
        let mut topics = self.topics.iter();
        match first {
            _ if self.columns.iter().any(|(other, ..)| other != first) => None,
            ElrColumns::Absent if topics.any(|topic| topic.view.id.is_some()) => Some(Dialect::Kraft3_7),
            ElrColumns::Absent => Some(Dialect::Zk2_5),
            ElrColumns::NotAvailable => Some(Dialect::Zk3_9),
            ElrColumns::Listed if topics.clone().any(|topic| topic.view.partitions.iter().any(shows_elr)) => {
                Some(Dialect::Kraft4_3)
            }
            ElrColumns::Listed if topics.any(|topic| topic.head.is_some() && !names_min_isr(&topic.view)) => {
                Some(Dialect::Kraft3_9)
            }
            ElrColumns::Listed => None,
        }
    }
}

fn shows_elr(partition: &PartitionView) -> bool {
    partition.isr.is_empty() || !partition.elr.is_empty() || !partition.last_known_elr.is_empty()
}

fn names_min_isr(topic: &TopicView) -> bool {
    topic.configs.iter().any(|config| config.name == MIN_INSYNC_REPLICAS)
}
