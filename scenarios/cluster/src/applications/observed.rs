//! Shows the coordinators and the leaders of a quiescent cluster to the properties of clients.

use checker::clients::{Observed, Readable};
use models::coordinator::TopicPartition;
use models::coordinator::group::Group;
use sim_formats::names::responded;

use super::context::ApplicationContext;
use crate::metadata::{is_all_readable, is_writable, leader_of, partition_count, partition_of_group};
use crate::state::replica_log;

/// A quiescent cluster, as the properties of clients read it.
struct ClusterObserved<'a, 'c> {
    context: &'a dyn ApplicationContext<'c>,
}

/// Compares the promises to consumers and transactional producers with the state. The cluster must be quiescent.
pub(crate) fn observe_clients(context: &dyn ApplicationContext<'_>) -> checker::clients::Clients {
    context.core().ledger.clients(&ClusterObserved { context })
}

impl Observed for ClusterObserved<'_, '_> {
    fn groups(&self) -> Vec<(&str, Option<&Group>)> {
        let world = self.context.world();
        let coordinators = self.context.coordinators();
        let is_judged = |name: &&String| {
            let home = partition_of_group(world, name);
            home.is_some_and(|home| coordinators.current(world, home).is_some() && is_all_readable(world, home))
        };
        let names = coordinators.group_names().filter(is_judged);
        names
            .map(|name| (name.as_str(), coordinators.current_group(world, name)))
            .collect()
    }

    fn can_rebalance(&self, group: &str) -> bool {
        let world = self.context.world();
        partition_of_group(world, group).is_some_and(|home| is_writable(world, home))
    }

    fn known_partitions(&self, group: &str, topic: &str) -> u32 {
        let all = self.context.applications().consumers.values();
        let members = all.filter(|running| running.process.settings.group == group);
        let known = members.filter_map(|running| running.consumer.metadata.get(topic).copied());
        known.fold(partition_count(self.context.world(), topic), u32::min)
    }

    fn readable(&self, name: &TopicPartition) -> Option<Readable<'_>> {
        let world = self.context.world();
        let (leader, partition) = leader_of(world, &responded(name))?;
        let log = replica_log(world, leader, partition).filter(|_| is_all_readable(world, partition))?;
        let mut records = self.context.files().readable(world, leader, partition);
        records.retain(|(_, record)| !self.context.records().is_marker(*record));
        let transactions = self.context.records().transactional_batches(world, (leader, partition));
        Some(Readable {
            log,
            records,
            transactions,
        })
    }

    fn may_end(&self, producer: i64, partition: &TopicPartition) -> bool {
        self.context
            .coordinators()
            .has_open_transaction(self.context.world(), producer, partition)
    }
}
