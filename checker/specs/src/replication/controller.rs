//! Controller steps, the same in all variants. The controller removes any replica from the ISR at any time and elects
//! any ISR member, without a liveness check.

use super::state::{Decision, State};
use crate::replicas::{Replica, ReplicaSet};

impl super::Replication {
    /// Assigns the next leader epoch to a decision and sends it to all replicas. Each replica applies the request at
    /// any time, or never.
    fn decide(&self, state: &State, decision: Decision) -> Option<State> {
        let has_epochs = usize::from(state.decided()) <= self.bounds.max_leader_epoch;
        has_epochs.then(|| state.with_quorum(decision).with_request(decision))
    }

    #[inline(always)]
    pub(super) fn controller_removes(&self, state: &State, replica: Replica) -> Option<State> {
        let Decision { leader, isr } = state.quorum();
        let decision = match leader == Some(replica) {
            true if isr == ReplicaSet::only(replica) => Decision { leader: None, isr },
            true => Decision {
                leader: None,
                isr: isr.without(replica),
            },
            // Without a leader, this can empty the ISR. After that no election is possible.
            false if isr.contains(replica) => Decision {
                leader,
                isr: isr.without(replica),
            },
            false => return None,
        };
        self.decide(state, decision)
    }

    #[inline(always)]
    pub(super) fn controller_elects(&self, state: &State, replica: Replica) -> Option<State> {
        let Decision { leader, isr } = state.quorum();
        let eligible = isr.contains(replica) && leader != Some(replica);
        eligible
            .then(|| {
                self.decide(
                    state,
                    Decision {
                        leader: Some(replica),
                        isr,
                    },
                )
            })
            .flatten()
    }
}
