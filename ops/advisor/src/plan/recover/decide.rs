//! Asks the rules of the controller which replica leads a partition after a broker has started.

use models::decisions::partition_change::{PartitionChangeBuilder, default_election};
use models::decisions::reassignment::difference;
use models::decisions::zk_election;
use models::metadata::{Assignment, PartitionState, Recovery};
use models::rules::{ControlPlane, Reads, Rules, RulesInForce, UncleanShutdown};
use models::terms::ids::{BrokerId, LeaderEpoch, PartitionEpoch};
use models::terms::{Choice, Election, UncleanElection};

use super::outage::{LeaderlessPartition, ShutdownKind};

/// The controller of a cluster.
pub(super) struct Controller {
    pub(super) rules: RulesInForce,
}

impl Controller {
    /// Returns the leader after a broker has started, whose last process has ended in this way.
    pub(super) fn after_start(
        &self,
        partition: &LeaderlessPartition,
        broker: u32,
        ended: ShutdownKind,
    ) -> Option<(u32, Choice)> {
        let started = BrokerId(broker);
        let is_live = |id: BrokerId| id == started || !partition.down.contains(&id.0);
        let mut state = state(partition);
        if self.rules.control_plane == ControlPlane::ZooKeeper {
            let outcome = zk_election::offline(&state, is_live, partition.unclean);
            return outcome.and_then(|(next, choice)| Some((next.leader?.0, choice)));
        }
        let leaves = self.rules.has_elr() && self.rules.features.unclean_shutdown == UncleanShutdown::LeavesElr;
        if ended == ShutdownKind::Crash && leaves {
            let others = |id: BrokerId| id != started && is_live(id);
            state = self
                .change(partition, &state, &others, &[started], self.default(partition))
                .0;
        }
        let (next, choice) = self.change(partition, &state, &is_live, &[], self.default(partition));
        Some((next.leader?.0, choice))
    }

    /// Returns the leader after `kafka-leader-election --election-type unclean`, while no other broker starts.
    pub(super) fn after_unclean(&self, partition: &LeaderlessPartition) -> Option<u32> {
        let state = state(partition);
        let is_live = |id: BrokerId| !partition.down.contains(&id.0);
        if self.rules.control_plane == ControlPlane::ZooKeeper {
            let outcome = zk_election::offline(&state, is_live, UncleanElection::Allowed);
            return outcome.and_then(|(next, _)| Some(next.leader?.0));
        }
        let (next, _) = self.change(partition, &state, &is_live, &[], Election::Unclean);
        Some(next.leader?.0)
    }

    /// Returns the election of a change that no operator has ordered. Up to 3.8, KRaft ignores the setting of the topic.
    fn default(&self, partition: &LeaderlessPartition) -> Election {
        if self.rules.features.unclean_setting.is_on() {
            default_election(partition.unclean)
        } else {
            Election::Online
        }
    }

    fn change(
        &self,
        partition: &LeaderlessPartition,
        state: &PartitionState,
        acceptable: &dyn Fn(BrokerId) -> bool,
        unclean_shutdown: &[BrokerId],
        election: Election,
    ) -> (PartitionState, Choice) {
        let reads = Reads::default();
        let (change, choice) = PartitionChangeBuilder {
            state,
            features: Rules::new(&self.rules.features, &reads),
            acceptable,
            target_isr: difference(&state.isr, unclean_shutdown),
            assignment: Assignment::of(state),
            unclean_shutdown,
            election,
            min_isr: partition.min_isr.min(state.replicas.len()),
            recovery: None,
        }
        .build();
        (change.merged(state), choice)
    }
}

fn state(partition: &LeaderlessPartition) -> PartitionState {
    let ids = |ids: &[u32]| ids.iter().copied().map(BrokerId).collect();
    PartitionState {
        replicas: ids(&partition.replicas),
        adding: ids(&partition.adding),
        removing: ids(&partition.removing),
        isr: ids(&partition.isr),
        elr: ids(&partition.elr),
        last_known_elr: ids(&partition.last_known_elr),
        leader: None,
        recovery: Recovery::Recovered,
        leader_epoch: LeaderEpoch(1),
        partition_epoch: PartitionEpoch(1),
    }
}
