//! Sends records while other things happen: the caller does not wait for the response.

use models::message::{Acks, Command, Knowledge};
use models::terms::ids::{ClientId, Node};
use sim_core::Action;
use sim_formats::names;
use sim_tools::tools::TopicPartition;

use super::Cluster;
use super::driver::Guide;

/// `retries` of such a record. With few of them, the cluster settles soon during an outage.
const RETRIES: u8 = 2;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Lets a [`producer`](Cluster::producer) send a record. No time passes. Returns false if the producer still waits for its
    /// last response, or if there is no such partition.
    pub fn offer(&mut self, client: ClientId, name: &TopicPartition, value: &str, acks: Acks) -> bool {
        let partition = names::partition(self.timed.world.config(), name);
        let Some(partition) = partition.filter(|_| self.client(client).is_idle()) else {
            return false;
        };
        let (ticket, content) = (self.ticket(), (None, Some(value.to_owned())));
        let ids = self.clients.send_together(ticket, [content].into_iter());
        self.guide.named(ids[0], value);
        let command = Command::Send {
            partition,
            records: ids.into_iter().collect(),
            acks,
            retries: RETRIES,
            knowledge: Knowledge::Kept,
        };
        self.perform(&Action::Command(Node::Client(client), command))
    }
}
