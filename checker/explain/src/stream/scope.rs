//! The partitions that a recorder follows, and the names of their nodes and records.

use models::World;
use models::config::Config;
use models::fact::Stored;
use models::terms::ids::{Node, Partition, RecordId};

use crate::stream::step::{Change, Party, Record, State};

/// The view of a recorder on one state.
#[derive(Clone, Copy)]
pub(crate) struct Scope<'s, 'c> {
    pub(crate) world: &'s World<'c>,
    /// The partitions that are recorded, in ascending order.
    pub(crate) partitions: &'s [Partition],
    pub(crate) value: &'s dyn Fn(RecordId) -> String,
}

impl<'s, 'c> Scope<'s, 'c> {
    pub(crate) fn new(
        world: &'s World<'c>,
        partitions: &'s [Partition],
        value: &'s dyn Fn(RecordId) -> String,
    ) -> Self {
        Self {
            world,
            partitions,
            value,
        }
    }

    pub(crate) fn config(&self) -> &Config {
        self.world.config()
    }

    pub(crate) fn has(&self, partition: Partition) -> bool {
        self.partitions.binary_search(&partition).is_ok()
    }

    pub(crate) fn name(&self, partition: Partition) -> String {
        self.config().partition_name(partition)
    }

    pub(crate) fn record(&self, stored: &Stored) -> Record {
        Record {
            offset: stored.offset,
            name: (self.value)(stored.record),
            epoch: stored.epoch,
        }
    }

    pub(crate) fn change(&self, node: Party, partition: Option<Partition>, state: State) -> Change {
        let partition = partition.map(|partition| self.name(partition));
        Change { node, partition, state }
    }

    pub(crate) fn party(&self, node: Node) -> Party {
        match node {
            Node::Broker(id) => Party::Broker(id),
            Node::Client(id) => Party::Client(self.config().clients[usize::from(id.0)].name.clone()),
            Node::Controller | Node::Voter(_) => Party::Controller,
            Node::ZooKeeper | Node::Server(_) => Party::ZooKeeper,
        }
    }
}
