//! Automatic placement with the random choices of a recording.

use models::config::PartitionConfig;
use models::decisions::placement::{cached, shifted, striped};
use models::terms::ids::{BrokerId, Brokers};
use models::{Kafka, World};
use sim_cluster::NotModelled;
use sim_cluster::state::controlled;
use sim_core::{Shared, Timed};
use sim_formats::names;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::Topic;
use sim_formats::scenario::validate::PARTITIONS_MAX;
use sim_tools::ids::NodeId;
use sim_tools::tools::{KafkaRelease, Release};

use super::{Blueprint, RecordedCluster, RecordingGuide};

impl RecordedCluster<'_, '_> {
    /// Returns the placement of a topic of the recorded size, with the recorded start and order of the brokers.
    pub(crate) fn placement(&mut self, topic: &str) -> Result<Vec<Vec<NodeId>>, NotModelled> {
        let hint = self.guide_mut().delays.hints.placement(topic);
        let recorded = hint.ok_or_else(|| NotModelled(format!("the size of {topic} is not recorded")))?;
        let cluster = models::world::authority(self.world());
        let registered = cluster.brokers().iter().map(|(id, _)| *id);
        let brokers: Vec<BrokerId> = registered.filter(|id| cluster.is_active(*id)).collect();
        let copies = recorded.first().map_or(0, Vec::len);
        if self.guide().blueprint.config().has_zookeeper() {
            return Ok(nodes(&with_zookeeper(&brokers, &recorded, copies)));
        }
        let mut answers = answers(&brokers, &recorded).into_iter();
        let rows = striped(&brokers, recorded.len(), copies, &mut |_, of| {
            answers.next().unwrap_or(0).min(of - 1)
        });
        Ok(nodes(&rows))
    }
}

impl RecordingGuide {
    /// Appends room to the cluster. New partitions get the replicas that the recording shows; without those the controller chooses.
    pub(super) fn append(&mut self, timed: &mut Timed<'_, Kafka>, mut room: Extension) -> Result<(), NotModelled> {
        let known = self.blueprint.config().partitions.len();
        let mut added = Vec::new();
        match &mut room {
            Extension::Topic(topic) if topic.assignment.is_none() => {
                let rows = self.first_replicas(topic);
                if !rows.is_empty() && rows.iter().flatten().all(|id| self.blueprint.head.brokers.contains(id)) {
                    (topic.assignment, topic.partitions, topic.replication) = (Some(rows), None, None);
                }
            }
            Extension::Partitions { topic, partitions, .. } => {
                added = self.later_replicas(&timed.world, topic, *partitions)
            }
            _ => {}
        }
        let Blueprint { built, scenario, .. } = &mut self.blueprint;
        let grown = built.grow(scenario, &room);
        grown.map_err(|problem| NotModelled(problem.message.to_string()))?;
        for (placed, row) in built.config.partitions[known..].iter_mut().zip(added) {
            *placed = PartitionConfig {
                birth: placed.birth,
                ..PartitionConfig::new(placed.topic, placed.number, row)
            };
        }
        timed.grow(Shared::new(built.config.clone()));
        Ok(())
    }

    /// Returns the recorded replicas of a new topic. Further recorded rows are partitions that were added later.
    fn first_replicas(&mut self, topic: &Topic) -> Vec<Vec<NodeId>> {
        let count = topic.partitions.map(|count| count as usize);
        match (self.delays.hints.placement(&topic.name), count) {
            (Some(rows), _) if topic.name.starts_with("__") => rows,
            (Some(rows), _) => rows.into_iter().take(count.unwrap_or(usize::MAX)).collect(),
            (None, Some(count)) if topic.replication == Some(1) => self.single_copies(&topic.name, count),
            (None, _) => Vec::new(),
        }
    }

    /// Returns a placement with one replica per partition that fits all recorded states of the topic. Only for ZooKeeper.
    fn single_copies(&self, name: &str, count: usize) -> Vec<Vec<NodeId>> {
        let (known, config) = (self.delays.hints.single_copies(name), self.blueprint.config());
        if !config.has_zookeeper() || known.is_empty() || count as u64 > PARTITIONS_MAX {
            return Vec::new();
        }
        let order = cached(&config.broker_ids().collect::<Vec<_>>());
        let fits = |rows: &Vec<Vec<NodeId>>| {
            let has = |number: u32, id| rows.get(number as usize).is_none_or(|row| row[..] == [id]);
            known.iter().all(|(number, id)| has(number.0, *id))
        };
        let mut placed = (0..order.len()).map(|start| nodes(&shifted(&order, 0, count, 1, &mut |_, _| start)));
        placed.find(fits).unwrap_or_default()
    }

    /// Returns the replicas of the partitions that a topic gets. With ZooKeeper they continue from the first replica of partition 0.
    ///
    /// Kafka: `AdminZkClient.addPartitions`.
    fn later_replicas(&mut self, world: &World<'_>, name: &str, count: u32) -> Vec<Brokers> {
        let config = world.config();
        let have: Vec<_> = names::partitions(config, name).collect();
        let first = have.first().and_then(|first| controlled(world).partition(*first));
        let brokers: Vec<BrokerId> = config.broker_ids().collect();
        let Some(first) = first.filter(|_| config.has_zookeeper() && u64::from(count) <= PARTITIONS_MAX) else {
            let recorded = self.delays.hints.placement(name).unwrap_or_default();
            let rows = recorded.into_iter().skip(have.len());
            let known = rows.take_while(|row| !row.is_empty() && row.iter().all(|id| brokers.contains(id)));
            return known.map(Brokers::from_iter).collect();
        };
        let start = brokers
            .iter()
            .position(|id| Some(id) >= first.replicas.first())
            .unwrap_or(0);
        let further = (count as usize).saturating_sub(have.len());
        shifted(&brokers, have.len(), further, first.replicas.len(), &mut |_, _| start)
    }
}

/// Converts replicas to those of a recording.
fn nodes(rows: &[Brokers]) -> Vec<Vec<NodeId>> {
    rows.iter().map(|row| row.to_vec()).collect()
}

/// Returns the placement of a topic with ZooKeeper.
///
/// Three things are random: the order of two brokers in the same bucket, the start, and the distance of the second replica. The
/// first round of the recorded rows determines them.
fn with_zookeeper(brokers: &[BrokerId], recorded: &[Vec<BrokerId>], copies: usize) -> Vec<Brokers> {
    let descending: Vec<BrokerId> = brokers.iter().rev().copied().collect();
    let orders = [cached(brokers), cached(&descending)];
    let found = orders
        .iter()
        .find_map(|order| Some((order, start_of(order, recorded, copies)?)));
    let (order, answers) = found.unwrap_or((&orders[0], [0, 0]));
    along(order, answers, recorded.len(), copies)
}

fn along(order: &[BrokerId], answers: [usize; 2], count: usize, copies: usize) -> Vec<Brokers> {
    let mut answers = answers.into_iter();
    let mut choose = |_: &'static str, of: usize| answers.next().unwrap_or(0).min(of.max(1) - 1);
    shifted(order, 0, count, copies, &mut choose)
}

/// Returns the start and the distance of the second replica that lead to the recorded first round.
fn start_of(order: &[BrokerId], recorded: &[Vec<BrokerId>], copies: usize) -> Option<[usize; 2]> {
    let first_round = &recorded[..recorded.len().min(order.len())];
    let starts = (0..order.len()).flat_map(|start| (0..order.len()).map(move |distance| [start, distance]));
    let has_it = |answers: &[usize; 2]| {
        let rows = along(order, *answers, first_round.len(), copies);
        rows.len() == first_round.len() && rows.iter().zip(first_round).all(|(row, seen)| row[..] == seen[..])
    };
    starts.into_iter().find(has_it)
}

/// Returns the random choices of `--generate` for one topic that lead to the recorded first round.
pub(super) fn proposed_as(edition: KafkaRelease, usable: &[BrokerId], recorded: &[Vec<BrokerId>]) -> Vec<usize> {
    if edition.release() >= Release::V4_1 {
        return answers(usable, recorded);
    }
    let copies = recorded.first().map_or(0, Vec::len);
    start_of(usable, recorded, copies).map_or_else(Vec::new, |answers| answers.to_vec())
}

/// Returns the random choices that lead to the recorded order: the start, then the next broker of each further round among the
/// remaining ones.
fn answers(brokers: &[BrokerId], recorded: &[Vec<BrokerId>]) -> Vec<usize> {
    let mut sorted = brokers.to_vec();
    sorted.sort_unstable();
    let mut answers = Vec::new();
    for (round, rows) in recorded.chunks(sorted.len().max(1)).enumerate() {
        let seen = order_of(rows);
        if round == 0 {
            let first = seen.first().and_then(|id| sorted.iter().position(|other| other == id));
            answers.push(first.unwrap_or(0));
            continue;
        }
        let mut left = sorted.clone();
        let rest: Vec<BrokerId> = left.iter().copied().filter(|id| !seen.contains(id)).collect();
        for id in seen.iter().chain(&rest) {
            let Some(at) = left.iter().position(|other| other == id) else {
                continue;
            };
            if left.len() > 1 {
                answers.push(at);
            }
            left.remove(at);
        }
    }
    answers
}

/// Returns the order of the brokers that the rows of one round show. Each row starts one broker later.
fn order_of(rows: &[Vec<BrokerId>]) -> Vec<BrokerId> {
    let mut order: Vec<BrokerId> = Vec::new();
    for id in rows.iter().flatten() {
        if !order.contains(id) {
            order.push(*id);
        }
    }
    order
}
