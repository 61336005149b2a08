//! The timeouts of ZooKeeper's pings on the cut links of a site.
//!
//! The servers of the model send no pings, so a broker would stay with a server that it cannot reach, and so would a follower.
//!
//! Differs from Kafka: ZooKeeper servers send no pings. After a site is cut off, their silent connections break early,
//! and only for the length of one session. Real pings detect a silent connection at any time.

use std::collections::BTreeSet;

use models::World;
use models::state::slots::lanes_between;
use models::terms::Event;
use models::terms::ids::Node;
use sim_core::Span;

use super::events::is_running;
use crate::state::links;

/// The number of checks after a fault. A broker needs one for each unreachable server that it tries.
const CHECKS: u64 = 16;

/// Returns the delays after a fault at which silent connections break.
pub(crate) fn check_delays(world: &World<'_>) -> Vec<Span> {
    let interval = world.config().times.session.as_us() / CHECKS;
    let has_any = !timed_out(world).is_empty();
    let numbers = (1..=CHECKS).filter(|_| has_any);
    numbers.map(|number| Span::from_us(interval * number)).collect()
}

/// Returns an event that breaks the connection of each cut link of a server.
pub(crate) fn timed_out(world: &World<'_>) -> Vec<Event> {
    let cut = links(world).cut().iter();
    let pairs: BTreeSet<(Node, Node)> = cut.map(|(from, to)| (*from.min(to), *from.max(to))).collect();
    let has_connection = |node: &Node| match node {
        Node::Broker(id) => is_running(world, *id),
        _ => true,
    };
    let reset = |(one, other): (Node, Node)| {
        let ends = [one, other];
        let is_of_server = ends.iter().any(|node| matches!(node, Node::Server(_))) && ends.iter().all(has_connection);
        let (from, to, lane) = lanes_between(world.config(), one, other)
            .next()
            .filter(|_| is_of_server)?;
        Some(Event::Reset(from, to, lane))
    };
    pairs.into_iter().filter_map(reset).collect()
}
