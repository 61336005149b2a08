//! The lasting effects of faults that the model does not store: slow links, and disks that are not formatted.

use std::collections::{BTreeMap, BTreeSet};

use models::Kafka;
use models::state::slots::{Slot, lanes_between};
use models::terms::Event;
use models::terms::Lane;
use models::terms::disks::DirectoryIndex;
use models::terms::ids::Node;
use sim_core::{Instant, Span, Timed};
use sim_formats::scenario::event::Traffic;
use sim_tools::ids::NodeId;

/// The state of the hosts and the network around the processes of the model.
#[derive(Clone, Debug, Default)]
pub struct Processes {
    /// The nodes whose disks are not formatted.
    blank_disks: BTreeSet<NodeId>,
    /// The extra latency of slow links, by their nodes in ascending order.
    slow_links: BTreeMap<(Node, Node), Span>,
    /// Whether a fault may have reached slots that the cluster does not have yet.
    has_had_faults: bool,
    /// The numbers of the stopped servers of a ZooKeeper without Zab, whose model only counts them.
    pub(super) stopped_servers: BTreeSet<u32>,
    /// Whether a site was cut off. From then on, the pings of ZooKeeper time out on cut links.
    pub(super) has_cut_site: bool,
    /// The name of the last file that has filled each log directory.
    pub(super) fillers: BTreeMap<(NodeId, DirectoryIndex), String>,
}

impl Processes {
    /// Notes that the disk of a node needs `kafka-storage format`.
    pub fn mark_blank(&mut self, node: NodeId) {
        self.blank_disks.insert(node);
    }

    pub(crate) fn is_blank(&self, node: NodeId) -> bool {
        self.blank_disks.contains(&node)
    }

    /// Formats the disk of a node. Returns false if it was formatted before.
    pub(crate) fn format(&mut self, node: NodeId) -> bool {
        self.blank_disks.remove(&node)
    }

    /// Notes that the world is no longer as its configuration starts it.
    pub(crate) fn note_fault(&mut self) {
        self.has_had_faults = true;
    }

    /// Returns the extra latency between two nodes, if their link was ever slow.
    pub(crate) fn link_delay(&self, one: Node, other: Node) -> Option<Span> {
        self.slow_links.get(&(one.min(other), one.max(other))).copied()
    }

    /// Adds latency to the messages between two nodes. Returns the arrival of the last message in flight on each lane.
    pub(crate) fn slow_link(&mut self, timed: &mut Timed<'_, Kafka>, one: Node, other: Node, by: Span) -> Vec<Instant> {
        self.slow_links.insert((one.min(other), one.max(other)), by);
        let mut arrivals = Vec::new();
        for (from, to, lane) in lanes_between(&timed.world.shared_config(), one, other) {
            let lane = Slot::Queue(from, to, lane);
            timed.slow_down(lane, by);
            arrivals.extend(timed.last_arrival(lane));
        }
        arrivals
    }

    /// Applies earlier faults to a slot that the world has just got. Returns the event that the slot needs before its first use.
    pub(crate) fn prepare_slot(&self, timed: &mut Timed<'_, Kafka>, slot: Slot) -> Option<Event> {
        match slot {
            Slot::Queue(from, to, _) => {
                if let Some(by) = self.link_delay(from, to) {
                    timed.slow_down(slot, by);
                }
                None
            }
            Slot::Replica(id, partition) if self.has_had_faults => Some(Event::AddReplica(id, partition)),
            Slot::Client(id) if self.has_had_faults => Some(Event::AddClient(id)),
            Slot::Life(id) if self.has_had_faults => Some(Event::AddBroker(id)),
            _ => None,
        }
    }
}

/// Adds latency to one kind of messages of a broker, or of all. Returns the arrival of the last message in flight on each lane.
pub(crate) fn slow_messages(
    timed: &mut Timed<'_, Kafka>,
    broker: Option<NodeId>,
    traffic: Traffic,
    by: Span,
) -> Vec<Instant> {
    let is_meant = |node: Node| matches!(node, Node::Broker(id) if broker.is_none_or(|broker| broker == id));
    let is_slowed = |slot: &Slot| matches!(*slot, Slot::Queue(from, to, lane) if (is_meant(from) || is_meant(to)) && traffic_of(lane) == Some(traffic));
    let lanes: Vec<Slot> = timed.world.slots().iter().copied().filter(is_slowed).collect();
    lanes.iter().for_each(|lane| timed.slow_down(*lane, by));
    lanes.iter().filter_map(|lane| timed.last_arrival(*lane)).collect()
}

fn traffic_of(lane: Lane) -> Option<Traffic> {
    match lane {
        Lane::Fetch(_) => Some(Traffic::Fetches),
        Lane::Metadata | Lane::Channel | Lane::Ask | Lane::Answer => Some(Traffic::Metadata),
        Lane::Alter(_) => Some(Traffic::IsrChanges),
        Lane::Control | Lane::Session => Some(Traffic::Heartbeats),
        Lane::Client => Some(Traffic::Requests),
        Lane::Markers | Lane::Verification => None,
    }
}
