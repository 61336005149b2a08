//! Simulates `kafka-reassign-partitions --generate`. The tool reads the current assignment and places the replicas itself.

use std::collections::BTreeMap;

use models::config::PlacementOrder;
use models::decisions::placement::{Algorithm, Choose, Placer, shifted, striped};
use models::metadata::Cluster;
use models::terms::ids::{BrokerId, Brokers, Partition};
use sim_tools::ids::TopicPartition;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::reassign::{Row, generate, too_few_brokers};
use sim_tools::tools::{KafkaRelease, Release};

use super::brokers;
use crate::state::live;

/// A request to the tool: partitions by topic, in the order of their numbers, and the brokers that may get them.
#[derive(Clone, Copy, Debug)]
pub struct ProposalRequest<'w> {
    /// The release of the tool.
    pub edition: KafkaRelease,
    /// The partitions of each topic.
    pub topics: &'w [Vec<(Partition, TopicPartition)>],
    /// `--broker-list`
    pub among: &'w [BrokerId],
}

/// Returns the output of the tool for this cluster, with its brokers in these racks. `choose` makes the tool's random choices, topic by
/// topic. `folder` returns the log directory of a broker.
///
/// Kafka: `ReassignPartitionsCommand.generateAssignment`. Ignores listed brokers that do not exist in the cluster.
pub fn proposal_by_racks(
    cluster: &Cluster,
    wish: &ProposalRequest<'_>,
    racks: &BTreeMap<BrokerId, String>,
    choose: Choose<'_>,
    folder: impl Fn(BrokerId) -> String,
) -> ToolOutput {
    let usable: Vec<BrokerId> = usable(cluster, wish.among);
    let (mut current, mut proposed): (Vec<Row>, Vec<Row>) = (Vec::new(), Vec::new());
    for topic in wish.topics {
        let rows = topic.iter().filter_map(|(partition, name)| {
            let state = cluster.partition(*partition)?;
            Some((name.clone(), brokers(&state.replicas)))
        });
        let rows: Vec<Row> = rows.collect();
        let copies = rows.first().map_or(0, |(_, replicas)| replicas.len());
        if copies > usable.len() {
            return too_few_brokers(wish.edition, copies, usable.len());
        }
        let placed = place(wish.edition, racks, &usable, rows.len(), copies, choose);
        let names = rows.iter().map(|(name, _)| name.clone());
        proposed.extend(names.zip(placed.iter().map(brokers)));
        current.extend(rows);
    }
    generate(wish.edition, current, proposed, &answering(cluster, folder))
}

/// Returns the log directory of a live broker. The tool gets no response from other brokers.
pub fn answering(
    cluster: &Cluster,
    folder: impl Fn(BrokerId) -> String,
) -> impl Fn(&TopicPartition, BrokerId) -> Option<String> {
    let live: Vec<BrokerId> = brokers(&live(cluster).collect());
    move |_, id| live.contains(&id).then(|| folder(id))
}

/// Returns the live brokers among these, in ascending order.
pub fn usable(cluster: &Cluster, among: &[BrokerId]) -> Vec<BrokerId> {
    let mut usable: Vec<BrokerId> = live(cluster).filter(|id| among.contains(id)).collect();
    usable.sort_unstable();
    usable
}

/// Places replicas like the tool: up to 4.0 as a controller with ZooKeeper, later as a KRaft controller (KAFKA-18798).
fn place(
    edition: KafkaRelease,
    racks: &BTreeMap<BrokerId, String>,
    usable: &[BrokerId],
    count: usize,
    copies: usize,
    choose: Choose<'_>,
) -> Vec<Brokers> {
    let algorithm = if edition.release() >= Release::V4_1 {
        Algorithm::Striped
    } else {
        Algorithm::Alternating
    };
    let rows = Placer {
        algorithm,
        racks,
        order: PlacementOrder::Kafka,
    }
    .across_racks(usable, &[], 0..count, copies, choose);
    rows.unwrap_or_else(|| match algorithm {
        Algorithm::Striped => striped(usable, count, copies, choose),
        Algorithm::Alternating => shifted(usable, 0, count, copies, choose),
    })
}
