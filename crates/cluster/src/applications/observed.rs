//! Shows the coordinators and the leaders of a quiescent cluster to the properties of clients.

use checker::clients::{Observed, Readable};
use checker::watch::Violation;
use models::coordinator::TopicPartition;
use models::coordinator::group::Group;
use models::terms::ids::Offset;
use sim_formats::names::responded;

use crate::Cluster;
use crate::driver::Guide;
use crate::journal::Journal;

impl<'c, G: Guide<'c>> Observed for Cluster<'c, G> {
    fn groups(&self) -> Vec<(&str, Option<&Group>)> {
        let is_judged = |name: &&String| {
            let home = self.partition_of_group(name);
            home.is_some_and(|home| self.current(home).is_some() && self.is_all_readable(home))
        };
        let names = self.coordinators.groups.keys().filter(is_judged);
        names.map(|name| (name.as_str(), self.current_group(name))).collect()
    }

    fn known_partitions(&self, group: &str, topic: &str) -> u32 {
        let all = self.applications.consumers.values();
        let own = all.filter(|one| one.process.settings.group == group);
        let known = own.filter_map(|one| one.consumer.metadata.get(topic).copied());
        known.fold(self.partition_count(topic), u32::min)
    }

    fn readable(&self, name: &TopicPartition) -> Option<Readable<'_>> {
        let (leader, partition) = self.leader_of(&responded(name))?;
        let log = self
            .log(leader, partition)
            .filter(|_| self.is_all_readable(partition))?;
        let mut records = Cluster::readable(self, leader, partition, Offset::ZERO);
        records.retain(|(_, record)| !self.clients.is_marker(*record));
        let transactions = self.transactional_batches((leader, partition));
        Some(Readable {
            log,
            records,
            transactions,
        })
    }

    fn may_end(&self, producer: i64, partition: &TopicPartition) -> bool {
        self.has_open(producer, partition)
    }
}

impl<'c> Cluster<'c, Journal<'c, '_>> {
    /// Checks the properties of clients. The cluster must be quiescent.
    pub(crate) fn check_clients(&mut self) {
        let built = self.guide.built.clone();
        if built.client_properties.is_empty() {
            return;
        }
        let clients = self.applications.ledger.clients(self);
        for property in &built.client_properties {
            if let Err(failure) = (property.check)(&clients) {
                let property = property.name;
                self.guide
                    .violated(&self.timed.world, self.timed.now(), Violation { property, failure });
            }
        }
    }
}
