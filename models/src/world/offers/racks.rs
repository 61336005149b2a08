//! Faults of whole racks. Each is one action that consists of the faults of single nodes or links.

use alloc::vec::Vec;

use sim_core::{Action, Offer};

use super::parts::Offers;
use super::{broker, links, raft_host};
use crate::Kafka;
use crate::config::Config;
use crate::state::slots::Links;
use crate::terms::faults::{Fault, Faults};
use crate::terms::ids::Node;
use crate::terms::{End, Event};

impl Config {
    /// Returns the name and the members of the rack of a node, if racks can fail.
    pub fn rack_of(&self, node: Node) -> (&str, &[Node]) {
        let rack = self.rack_members.iter().find(|(_, members)| members.contains(&node));
        rack.map_or(("", &[]), |(name, members)| (name, members))
    }

    /// Returns the events of single nodes and links that a combined event, such as that of a rack, consists of. Any other event
    /// is its own only part.
    ///
    /// Differs from Kafka: in a search, no ZooKeeper server fails with its rack. This hides the loss of the metadata
    /// together with a majority of the servers. A search that can destroy a rack with such a majority is inconclusive.
    pub fn parts_of(&self, event: Event) -> Vec<Event> {
        let of_process = |member: &Node| match (*member, event) {
            (Node::Broker(id), Event::WipeRack(_)) => alloc::vec![Event::Wipe(id)],
            (Node::Broker(id), _) => alloc::vec![Event::Power(id)],
            (Node::Voter(id), Event::WipeRack(_)) => alloc::vec![Event::WipeController(id)],
            (Node::Voter(id), _) => alloc::vec![Event::PowerController(id)],
            (Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Server(_), _) => Vec::new(),
        };
        match event {
            Event::PowerRack(node) | Event::WipeRack(node) => {
                self.rack_of(node).1.iter().flat_map(of_process).collect()
            }
            Event::CutRack(node) => outer_links(self, node)
                .map(|(one, other)| Event::Cut(one, other))
                .collect(),
            Event::HealRack(node) => outer_links(self, node)
                .map(|(one, other)| Event::Heal(one, other))
                .collect(),
            Event::KillAndDisk(id, change) => alloc::vec![Event::Kill(id), Event::Disk(id, change)],
            single => alloc::vec![single],
        }
    }
}

/// Returns the node by which events name each rack.
fn first_members(config: &Config) -> impl Iterator<Item = Node> {
    config
        .rack_members
        .values()
        .filter_map(|members| members.first().copied())
}

/// Returns the links between the rack of a node and the other servers, each with the lower node first.
fn outer_links(config: &Config, node: Node) -> impl Iterator<Item = (Node, Node)> {
    let (_, members) = config.rack_of(node);
    let others = config
        .nodes()
        .filter(|other| !matches!(other, Node::Client(_)) && !members.contains(other));
    others.flat_map(|other| {
        members
            .iter()
            .map(move |member| (other.min(*member), other.max(*member)))
    })
}

pub(super) fn of_faults(config: &Config, faults: &Faults, out: &mut Offers<'_>) {
    for node in first_members(config) {
        for (event, fault) in [
            (Event::PowerRack(node), Fault::RackPower),
            (Event::WipeRack(node), Fault::RackWipe),
        ] {
            if faults.left(fault).allows() {
                add(config, event, Some(fault), out);
            }
        }
    }
}

/// Returns the links of the racks that are cut off. They are restored together, which spares a search all their subsets.
pub(super) fn of_links(config: &Config, links: &Links, out: &mut Offers<'_>) -> Vec<(Node, Node)> {
    let mut cut_off = Vec::new();
    for node in first_members(config) {
        if outer_links(config, node).any(|(one, other)| !links.is_cut(one, other) || !links.is_cut(other, one)) {
            add(config, Event::CutRack(node), Some(Fault::RackCut), out);
        } else if outer_links(config, node).next().is_some() {
            add(config, Event::HealRack(node), None, out);
            cut_off.extend(outer_links(config, node));
        }
    }
    cut_off
}

fn add(config: &Config, event: Event, spends: Option<Fault>, out: &mut Offers<'_>) {
    let with_part = |offer: Offer<Kafka>, part| match part {
        Event::Power(id) => broker::end(config, offer, id, End::Power),
        Event::Wipe(id) => broker::destroy(config, offer, id),
        Event::PowerController(id) => raft_host::end_member(config, offer, config.roster().controller(id), End::Power),
        Event::WipeController(id) => raft_host::destroy(config, offer, id),
        Event::Cut(one, other) => links::cut(config, offer, &[(one, other), (other, one)]),
        Event::Heal(one, other) => links::heal(config, offer, one, other),
        other => unreachable!("`{other}` is no part of the fault of a rack"),
    };
    out.add(Action::Environment(event), spends, |offer| {
        config.parts_of(event).into_iter().fold(offer, with_part)
    });
}
