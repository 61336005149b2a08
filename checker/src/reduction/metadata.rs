//! Metadata that leaves the role of a broker as it is.

use models::config::Config;
use models::metadata::{BrokerState, Cluster, PartitionState, Record, Recovery, Registration};
use models::state::broker::{Life, Stage};
use models::state::replica::{Leading, Proposal, Replica, Role};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Partition};

use super::Class;

/// A broker that receives metadata.
pub(super) struct Broker<'v> {
    pub(super) me: BrokerId,
    pub(super) life: &'v Life,
    pub(super) image: &'v Cluster,
    pub(super) replicas: Vec<(Partition, &'v Replica)>,
}

impl Broker<'_> {
    /// Returns the class of a batch of records, if all its records have the same one.
    pub(super) fn class(&self, config: &Config, faults: &Faults, records: &[Record]) -> Option<Class> {
        match self.life.stage {
            Stage::Registering(_) => {
                let is_empty = self.image.brokers().is_empty() && self.image.partitions().next().is_none();
                return is_empty.then_some(Class::BeforeSnapshot);
            }
            Stage::Loaded | Stage::Serving | Stage::Stopping => {}
            Stage::Down | Stage::Leaving(_) => return None,
        }
        if !self
            .replicas
            .iter()
            .all(|(partition, replica)| self.is_settled(*partition, replica))
        {
            return None;
        }
        let mut classes = records.iter().map(|record| match record {
            Record::Broker(id, next) => self.of_broker(*id, next),
            Record::Partition(partition, next) => {
                let alone = records.len() == 1;
                self.of_partition(config, faults, (*partition, next), alone)
            }
            Record::Upgrade(_) | Record::Directory(..) => None,
            Record::Topic(..) | Record::Placed(..) | Record::NoTopic(_) | Record::NoPartition(_) => None,
        });
        let first = classes.next()??;
        classes.all(|class| class == Some(first)).then_some(first)
    }

    /// Whether the replica has applied the metadata of the broker and has no read in progress.
    fn is_settled(&self, partition: Partition, replica: &Replica) -> bool {
        let known = self.image.partition(partition);
        replica.unmade.is_none()
            && replica.slices.is_empty()
            && self.image.is_placed(partition, self.me)
            && known.is_some_and(|known| known.leader_epoch == replica.leader_epoch)
    }

    fn of_broker(&self, id: BrokerId, next: &Registration) -> Option<Class> {
        let known = self.image.broker(id);
        let only_follows = self
            .replicas
            .iter()
            .all(|(_, replica)| matches!(replica.role, Role::Follower(_)));
        if only_follows {
            let stays = |known: &Registration| (known.epoch, known.directory) == (next.epoch, next.directory);
            let is_seen = id == self.me && !(known.is_some_and(stays) && next.is_active());
            return (!is_seen).then_some(Class::ToFollower);
        }
        let stays = known.is_some_and(|known| {
            known.directory == next.directory && [known.state, next.state] == [BrokerState::Fenced; 2]
        });
        (stays && id != self.me).then_some(Class::ToLeaderOfFenced)
    }

    fn of_partition(
        &self,
        config: &Config,
        faults: &Faults,
        (partition, next): (Partition, &PartitionState),
        alone: bool,
    ) -> Option<Class> {
        let known = self.image.partition(partition)?;
        let same = (known.leader, known.leader_epoch) == (next.leader, next.leader_epoch)
            && (&known.replicas, &known.adding, &known.removing) == (&next.replicas, &next.adding, &next.removing);
        if !same {
            return None;
        }
        let replica = self.replicas.iter().find(|(own, _)| *own == partition);
        let Some((_, replica)) = replica else {
            return Some(Class::ToFollower);
        };
        match &replica.role {
            Role::Follower(_) => Some(Class::ToFollower),
            Role::Leader(_) if next.partition_epoch <= replica.partition_epoch => Some(Class::KnownIsr),
            Role::Leader(leading) => {
                let min_isr = self.image.min_isr(config, config.rules(self.me), partition, None);
                // The lag timer of a new member starts with the metadata.
                let fits = alone && !faults.left(Fault::Expiry).allows() && leading.isr.len() >= min_isr;
                (fits && is_proposed(leading, next)).then_some(Class::ProposedIsr)
            }
            Role::Offline => None,
        }
    }
}

/// Whether the leader has proposed this ISR, and it has no fewer members than the last one.
fn is_proposed(leading: &Leading, next: &PartitionState) -> bool {
    let grows = leading.isr.iter().all(|id| next.isr.contains(id));
    let is_proposed = |proposal: &Proposal| proposal.brokers().eq(next.isr.iter().copied());
    grows
        && leading.asked
        && leading.pending.as_ref().is_some_and(is_proposed)
        && leading.recovery == Recovery::Recovered
}
