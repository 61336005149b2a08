//! Computes the table "Which disk faults does Kafka survive?" of `docs/disks.md`. `UPDATE_EXPECT=1` rewrites it.

use std::collections::BTreeMap;
use std::fs;

use checker::{Findings, Steps, System};
use models::World;
use models::config::Config;
use models::message::Command;
use models::rules::Features;
use models::state::slots::Value;
use models::terms::Event;
use models::terms::disks::DirectoryChange::{self, Drop, Fail, Free, Repair, Replace, Restore, Save};
use models::terms::disks::Position::{First, Last, Middle};
use models::terms::disks::{BackupId, CheckpointFile, Cut, Damage, FileFault, IndexEntry, TextFault};
use models::terms::ids::{BrokerId, ClientId, Node};
use sim_core::Action;
use sim_specs::violations;

use crate::disks::{config, directory, file, state, violated, with_three_segments};
use crate::manual_run::{ENDLESS, Run};

/// The largest number of clean stops beside those that belong to the fault.
const STOPS_MAX: u8 = 2;
/// The whole table takes minutes, so a test without `UPDATE_EXPECT` computes only these rows.
const CHECKED_ROWS: [&str; 2] = ["the first segment is removed", "`partition.metadata` is removed"];

/// A part of a fault. Other steps can happen between two parts.
#[derive(Clone, Copy)]
enum Part {
    WhileRunning(FileFault),
    /// The broker stops cleanly before it, unless it is down.
    WhileStopped(FileFault),
    OfDirectory(DirectoryChange),
    OfStoppedDirectory(DirectoryChange),
    FullDisk,
}

/// Returns the label of each row, with the number of log directories and the parts of its fault.
#[rustfmt::skip]
fn rows() -> Vec<(&'static str, u8, Vec<Part>)> {
    use Part::{FullDisk, OfDirectory, OfStoppedDirectory, WhileRunning, WhileStopped};
    let damage = |at, damage| vec![WhileRunning(FileFault::Damage(at, damage))];
    let stopped = |fault| vec![WhileStopped(fault)];
    let failure = |then| vec![OfDirectory(Fail), OfStoppedDirectory(then)];
    let copy = BackupId(0);
    vec![
        ("a directory fails, and is repaired", 2, failure(Repair)),
        ("a directory fails, and is replaced", 2, failure(Replace)),
        ("a directory fails, and is dropped", 2, failure(Drop)),
        ("the disk is full until space is freed", 1, vec![FullDisk, OfDirectory(Free)]),
        ("the directory is restored from a copy", 1, vec![OfStoppedDirectory(Save(copy)), OfStoppedDirectory(Restore(copy))]),
        ("the body of a batch is damaged", 1, damage(Middle, Damage::Body)),
        ("the header of a batch is zeroed", 1, damage(Middle, Damage::Header)),
        ("the offset of the last batch is raised", 1, damage(Last, Damage::Offset)),
        ("the epoch of the last batch is raised", 1, damage(Last, Damage::Epoch)),
        ("the last segment is shortened", 1, stopped(FileFault::Shorten(Last, Cut::Before, IndexEntry::Within))),
        ("the first segment is removed", 1, stopped(FileFault::RemoveSegment(First))),
        ("a middle segment is removed", 1, stopped(FileFault::RemoveSegment(Middle))),
        ("an index is removed", 1, stopped(FileFault::RemoveIndex(Middle))),
        ("the partition's folder is removed", 1, stopped(FileFault::RemoveFolder)),
        ("`partition.metadata` is removed", 1, stopped(FileFault::TopicIdFile(TextFault::Removed))),
        ("`leader-epoch-checkpoint` is removed", 1, stopped(FileFault::EpochFile(TextFault::Removed))),
        ("`leader-epoch-checkpoint` is malformed", 1, stopped(FileFault::EpochFile(TextFault::Malformed))),
        ("the file of high watermarks is removed", 1, vec![OfStoppedDirectory(DirectoryChange::RemoveCheckpoint(CheckpointFile::HighWatermarks))]),
        ("the file of log start offsets has a later one", 1, stopped(FileFault::WrongCheckpoint(CheckpointFile::LogStartOffsets, Middle))),
    ]
}

/// Returns the word of the table for a violated property. A promised property stands under its own name.
fn outcome(property: &'static str) -> &'static str {
    match property {
        "damage-stays-local" | "log-start-stays-local" | "gap-stays-local" => "spreads",
        "intact-records-readable" => "unreadable",
        "writes-resume" => "blocks",
        "start-keeps-batches" => "empties",
        "no-committed-loss" | "leader-complete" | "isr-complete" => "loses",
        other => other,
    }
}

/// One fault on one disk, with a write, and clean stops and starts of any broker. The cluster settles after each step.
struct Survival<'c> {
    config: &'c Config,
    parts: &'c [Part],
    /// Whether the fault begins on the leader, or on a follower in the ISR.
    hits_leader: bool,
    stops: u8,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct State {
    values: Vec<Value>,
    victim: Option<BrokerId>,
    parts_done: usize,
    stops_left: u8,
    /// Nothing follows a lost record or a loop, because most other properties then fail, too.
    has_ended: bool,
}

impl Survival<'_> {
    fn run(&self, state: &State) -> Run<'_> {
        let mut world = World::new(self.config);
        world.set_values(state.values.clone());
        Run::from_world(world)
    }

    /// Adds the step that `perform` makes. `next` has all changes but those of the cluster.
    fn add(&self, steps: &mut Steps<Self>, next: State, text: String, perform: impl FnOnce(&mut Run<'_>)) {
        let mut run = self.run(&next);
        perform(&mut run);
        let mut outcomes: Vec<&str> = if run.broken.contains(&ENDLESS) {
            vec![ENDLESS]
        } else {
            violated(&run).into_iter().map(outcome).collect()
        };
        let loss = ["loses", "spreads", ENDLESS]
            .into_iter()
            .find(|loss| outcomes.contains(loss));
        outcomes.retain(|own| loss.is_none_or(|loss| loss == *own));
        let after = State {
            values: run.world.into_values(),
            has_ended: loss.is_some(),
            ..next
        };
        let found: &mut Findings = steps.add(text, after);
        for outcome in outcomes {
            found.violated(outcome);
        }
    }

    fn add_part(&self, steps: &mut Steps<Self>, before: &State, id: BrokerId, is_up: bool) {
        let Some(part) = self.parts.get(before.parts_done) else {
            return;
        };
        let (stops, event) = match *part {
            Part::WhileRunning(fault) => (false, file(id, fault)),
            Part::WhileStopped(fault) => (is_up, file(id, fault)),
            Part::OfDirectory(change) => (false, directory(id, change)),
            Part::OfStoppedDirectory(change) => (is_up, directory(id, change)),
            Part::FullDisk => (false, Event::FillDisk(id)),
        };
        let events: Vec<Event> = stops.then_some(Event::Stop(id)).into_iter().chain([event]).collect();
        let next = State {
            victim: Some(id),
            parts_done: before.parts_done + 1,
            ..before.clone()
        };
        self.add(steps, next, event.to_string(), |run| run.goes_through(&events));
    }
}

impl System for Survival<'_> {
    type State = State;
    type Action = String;

    fn initial(&self) -> Vec<State> {
        vec![State {
            values: with_three_segments(self.config).world.into_values(),
            victim: None,
            parts_done: 0,
            stops_left: self.stops,
            has_ended: false,
        }]
    }

    fn successors(&self, before: &State, steps: &mut Steps<Self>) {
        if before.has_ended {
            return;
        }
        let run = self.run(before);
        let partition = state(&run);
        let write = Action::Command(Node::Client(ClientId(0)), Command::SendNext);
        if partition.leader.is_some() && run.offers(&write) {
            self.add(steps, before.clone(), "write".into(), |run| run.writes());
        }
        for id in self.config.broker_ids() {
            let has_role = partition.isr.contains(&id) && (partition.leader == Some(id)) == self.hits_leader;
            if before.victim.map_or(has_role, |victim| victim == id) {
                self.add_part(steps, before, id, run.is_up(id));
            }
            let (event, cost) = match run.is_up(id) {
                true => (Event::Stop(id), 1),
                // A start that would fail again is not offered.
                false if before.victim.is_some() && run.offers(&Action::Environment(Event::Start(id))) => {
                    (Event::Start(id), 0)
                }
                false => continue,
            };
            if let Some(stops_left) = before.stops_left.checked_sub(cost) {
                let next = State {
                    stops_left,
                    ..before.clone()
                };
                self.add(steps, next, event.to_string(), |run| run.goes_through(&[event]));
            }
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        let all = checker::properties::ALL.iter();
        let mut outcomes: Vec<&str> = all.map(|about| outcome(about.name)).chain([ENDLESS]).collect();
        outcomes.sort_unstable();
        outcomes.dedup();
        outcomes
    }
}

/// Returns the outcomes of a fault, each with the smallest number of other stops that it needs.
fn cell(config: &Config, parts: &[Part], hits_leader: bool) -> String {
    let mut fewest_stops = BTreeMap::new();
    for stops in 0..=STOPS_MAX {
        let system = Survival {
            config,
            parts,
            hits_leader,
            stops,
        };
        for outcome in violations(&system).0 {
            fewest_stops.entry(outcome).or_insert(stops);
        }
    }
    let mut found: Vec<_> = fewest_stops.into_iter().collect();
    found.sort_by_key(|(_, stops)| *stops);
    let words: Vec<String> = found.iter().map(|(word, stops)| format!("{word} ({stops})")).collect();
    if words.is_empty() {
        "survives".to_owned()
    } else {
        words.join(", ")
    }
}

fn row(label: &str, directories: u8, parts: &[Part]) -> String {
    let cells = [Features::KRAFT_3_9, Features::KRAFT_4_4].map(|features| {
        let config = config(features, directories);
        [true, false].map(|hits_leader| cell(&config, parts, hits_leader))
    });
    format!("| {label} | {} |\n", cells.as_flattened().join(" | "))
}

#[test]
fn the_table_of_the_manual_is_what_the_search_finds() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/disks.md");
    let page = fs::read_to_string(path).expect("the manual has this page");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        let rule = "|---|---|---|---|---|\n";
        let start = page.find(rule).expect("the page has the table") + rule.len();
        let end = start + page[start - 1..].find("\n\n").expect("a paragraph follows it");
        let table = rows()
            .into_iter()
            .map(|(label, directories, parts)| row(label, directories, &parts));
        let table: String = table.inspect(|row| eprint!("{row}")).collect();
        return fs::write(path, [&page[..start], &table, &page[end..]].concat()).expect("the page can be written");
    }
    for (label, directories, parts) in rows() {
        let expected = if CHECKED_ROWS.contains(&label) {
            row(label, directories, &parts)
        } else {
            format!("| {label} | ")
        };
        assert!(page.contains(&expected), "the table lacks {expected}");
    }
}
