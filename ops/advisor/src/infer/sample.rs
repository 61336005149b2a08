//! The rows of two tables, and clusters that have only some of their partitions.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::BrokerId;
use sim_cluster::play::{Options, play};
use sim_cluster::view::{Seen, View, dialect};
use sim_formats::build::Refusal;
use sim_formats::scenario::event::{Disk, ElectionKind, Event, StopKind};
use sim_formats::scenario::schema::Scenario;
use sim_tools::ids::{NodeId, PartitionIndex};
use sim_tools::tools::view::{PartitionView, TopicView};

use super::Cause;
use crate::audit::trial::{settle, start, stop};

/// Maximum number of partitions in one simulation that checks an answer.
const CHECKED_MAX: usize = 60;

/// The cells of a row that count. The order of the ISR has no meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cells {
    pub(super) leader: Option<BrokerId>,
    pub(super) isr: BTreeSet<BrokerId>,
    elr: BTreeSet<BrokerId>,
    last_known_elr: BTreeSet<BrokerId>,
    pub(super) replicas: Vec<BrokerId>,
}

impl Cells {
    fn of(row: &PartitionView) -> Cells {
        Cells {
            leader: row.leader,
            isr: row.isr.iter().copied().collect(),
            elr: row.elr.iter().copied().collect(),
            last_known_elr: row.last_known_elr.iter().copied().collect(),
            replicas: row.replicas.clone(),
        }
    }

    /// Returns the brokers whose place differs.
    pub(super) fn changed(&self, other: &Cells) -> Vec<NodeId> {
        let isr = self.isr.symmetric_difference(&other.isr);
        let elr = self.elr.symmetric_difference(&other.elr);
        let leaders = self
            .leader
            .iter()
            .chain(&other.leader)
            .filter(|_| self.leader != other.leader);
        isr.chain(elr).chain(leaders).copied().collect()
    }
}

/// A partition that both tables have.
#[derive(Debug)]
pub(super) struct Row {
    pub(super) topic: String,
    /// The partition of the scenario, which numbers the rows from 0.
    index: usize,
    pub(super) before: Cells,
    pub(super) after: Cells,
}

/// Both tables, with one partition of each shape.
pub(super) struct Tables<'s> {
    scenario: &'s Scenario,
    pub(super) rows: Vec<Row>,
    pub(super) only_before: Vec<String>,
    pub(super) only_after: Vec<String>,
    /// Events that lead to the state of the first table.
    pub(super) prelude: Vec<Cause>,
}

impl<'s> Tables<'s> {
    pub(super) fn new(scenario: &'s Scenario, before: &[TopicView], after: &[TopicView]) -> Tables<'s> {
        let rows_of = |topics: &[TopicView]| {
            let mut rows = BTreeMap::new();
            for topic in topics {
                let mut own: Vec<&PartitionView> = topic.partitions.iter().collect();
                own.sort_by_key(|row| row.partition);
                let numbered = own.into_iter().enumerate();
                rows.extend(
                    numbered.map(|(index, row)| ((topic.name.clone(), row.partition), (index, Cells::of(row)))),
                );
            }
            rows
        };
        let (old, mut new) = (rows_of(before), rows_of(after));
        let name = |(topic, partition): &(String, _)| format!("{topic}-{partition}");
        let (mut rows, mut only_before, mut shapes) = (Vec::new(), Vec::new(), BTreeSet::new());
        for (key, (index, before)) in old {
            let Some((_, after)) = new.remove(&key) else {
                only_before.push(name(&key));
                continue;
            };
            // Partitions of a topic with the same cells are the same in all states.
            if shapes.insert((key.0.clone(), before.clone(), after.clone())) {
                let topic = key.0;
                rows.push(Row {
                    topic,
                    index,
                    before,
                    after,
                });
            }
        }
        let down = scenario.script.iter().filter_map(|event| match event {
            Event::Stop { broker, .. } => Some(*broker),
            _ => None,
        });
        let down: Vec<NodeId> = down.collect();
        let prelude = (!down.is_empty()).then_some(Cause::Stop(down, StopKind::Kill));
        Tables {
            scenario,
            rows,
            prelude: prelude.into_iter().collect(),
            only_before,
            only_after: new.keys().map(name).collect(),
        }
    }

    /// Returns some rows that differ, spread over the table.
    pub(super) fn first_sample(&self, count: usize) -> Vec<usize> {
        let differs = |at: &usize| self.rows[*at].before != self.rows[*at].after;
        let differ: Vec<usize> = (0..self.rows.len()).filter(differs).collect();
        differ
            .iter()
            .step_by(differ.len().div_ceil(count).max(1))
            .copied()
            .collect()
    }

    /// Returns the cluster with these rows only, in the state of the first table.
    pub(super) fn sample(&self, rows: &[usize]) -> Sample<'_> {
        let rows: Vec<&Row> = rows.iter().map(|at| &self.rows[*at]).collect();
        let mut scenario = self.scenario.clone();
        let mut places = vec![0; rows.len()];
        for topic in &mut scenario.topics {
            let assignment = topic.assignment.take().unwrap_or_default();
            let own = || (0..).zip(&rows).filter(|(_, row)| row.topic == topic.name);
            let states = scenario.state.partitions.remove(&topic.name).unwrap_or_default();
            let mut kept = BTreeMap::new();
            for (place, (at, row)) in own().enumerate() {
                places[at] = place;
                let state = states.get(&PartitionIndex(row.index as u32));
                kept.extend(state.map(|state| (PartitionIndex(place as u32), state.clone())));
            }
            if !kept.is_empty() {
                scenario.state.partitions.insert(topic.name.clone(), kept);
            }
            topic.assignment = Some(
                own()
                    .filter_map(|(_, row)| assignment.get(row.index).cloned())
                    .collect(),
            );
        }
        scenario
            .topics
            .retain(|topic| topic.assignment.as_ref().is_some_and(|rows| !rows.is_empty()));
        let named = rows
            .iter()
            .flat_map(|row| row.before.replicas.iter().chain(&row.after.replicas));
        let brokers: BTreeSet<NodeId> = named.copied().collect();
        scenario.brokers = brokers.iter().copied().collect();
        scenario.racks.retain(|id, _| brokers.contains(id));
        scenario.state.down.retain(|id| brokers.contains(id));
        scenario.script.clear();
        Sample {
            scenario,
            rows,
            places,
            prelude: &self.prelude,
        }
    }

    /// Plays an answer on all partitions that it may change. Returns a row that it does not explain.
    pub(super) fn unexplained(&self, sequence: &[Cause]) -> Result<Option<usize>, Refusal> {
        let may_change = |row: &Row| {
            row.before != row.after
                || sequence.iter().any(|cause| match cause {
                    Cause::Stop(ids, _) | Cause::Start(ids) => row.before.replicas.iter().any(|id| ids.contains(id)),
                    Cause::ElectPreferred(topics) | Cause::ElectUnclean(topics) | Cause::Reassign(topics) => {
                        topics.contains(&row.topic)
                    }
                })
        };
        let checked: Vec<usize> = (0..self.rows.len()).filter(|at| may_change(&self.rows[*at])).collect();
        for part in checked.chunks(CHECKED_MAX) {
            let sample = self.sample(part);
            let reached = sample.after(sequence)?;
            let wrong = reached
                .rows
                .iter()
                .zip(&sample.rows)
                .position(|(now, row)| *now != row.after);
            if let Some(at) = wrong {
                return Ok(Some(part[at]));
            }
        }
        Ok(None)
    }
}

/// The state after some events.
pub(super) struct ReachedState {
    pub(super) rows: Vec<Cells>,
    pub(super) down: BTreeSet<NodeId>,
}

/// A cluster with some rows of the tables.
pub(super) struct Sample<'t> {
    pub(super) scenario: Scenario,
    pub(super) rows: Vec<&'t Row>,
    /// The partition of each row in this cluster.
    places: Vec<usize>,
    prelude: &'t [Cause],
}

impl Sample<'_> {
    /// Returns the events of this cluster for a cause.
    pub(super) fn events(&self, cause: &Cause) -> Vec<Event> {
        let is_here = |broker: &&NodeId| self.scenario.brokers.contains(broker);
        let elect = |topics: &[String], kind: ElectionKind| {
            let topics = self.scenario.topics.iter().filter(|topic| topics.contains(&topic.name));
            let event = |topic: &sim_formats::scenario::schema::Topic| Event::Elect {
                topic: topic.name.clone(),
                partition: None,
                kind,
                at: None,
            };
            topics.map(event).collect()
        };
        match cause {
            Cause::Stop(ids, how) => ids.iter().filter(is_here).map(|id| stop(id.0, *how)).collect(),
            Cause::Start(ids) => ids.iter().filter(is_here).map(|id| start(id.0, Disk::Kept)).collect(),
            Cause::ElectPreferred(topics) => elect(topics, ElectionKind::Preferred),
            Cause::ElectUnclean(topics) => elect(topics, ElectionKind::Unclean),
            Cause::Reassign(topics) => topics.iter().filter_map(|topic| self.reassignment(topic)).collect(),
        }
    }

    /// Returns the reassignment of a topic to the replicas of the second table.
    fn reassignment(&self, topic: &str) -> Option<Event> {
        let rows = self.rows.iter().zip(&self.places);
        let moved = rows.filter(|(row, _)| row.topic == topic && row.before.replicas != row.after.replicas);
        let to: BTreeMap<PartitionIndex, Vec<NodeId>> = moved
            .map(|(row, place)| (PartitionIndex(*place as u32), row.after.replicas.clone()))
            .collect();
        (!to.is_empty()).then(|| Event::Reassign {
            topic: topic.to_owned(),
            to,
            additional: false,
            throttle: None,
            at: None,
        })
    }

    /// Simulates a sequence, and returns the state after it.
    pub(super) fn after(&self, sequence: &[Cause]) -> Result<ReachedState, Refusal> {
        let mut scenario = self.scenario.clone();
        for cause in self.prelude.iter().chain(sequence) {
            let events = self.events(cause);
            if !events.is_empty() {
                scenario.script.extend(events);
                scenario.script.push(settle(None));
            }
        }
        let played = play(&scenario, &Options::default(), None)?;
        let world = played.world();
        let view = View::new(&played.built, &world, Seen::ByController);
        let topics = view.topics(dialect(&played.built));
        let topics: BTreeMap<&str, &TopicView> = topics.iter().map(|topic| (topic.name.as_str(), topic)).collect();
        let cells = |(row, place): (&&Row, &usize)| {
            let partitions = topics.get(row.topic.as_str()).map(|topic| &topic.partitions);
            let found = partitions
                .into_iter()
                .flatten()
                .find(|one| one.partition.0 as usize == *place);
            found.map(Cells::of).unwrap_or_default()
        };
        let live = view.live_brokers();
        let down = scenario.brokers.iter().copied();
        Ok(ReachedState {
            rows: self.rows.iter().zip(&self.places).map(cells).collect(),
            down: down.filter(|id| !live.contains(id)).collect(),
        })
    }

    pub(super) fn topics(&self) -> Vec<String> {
        self.scenario.topics.iter().map(|topic| topic.name.clone()).collect()
    }
}
