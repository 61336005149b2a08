//! Keeps the followers that stay behind for good, although they run and reach their leader. A bug or lost metadata is the reason.
//!
//! Kafka removes such a follower from the ISR, but the model counts each lag timeout as a fault. No single slot shows that a follower
//! will never fetch. So the searches note each one that they meet in a settled cluster, and then begin again with its lag for free.

use std::cell::RefCell;

use models::World;
use models::state::replica::{FetchState, Role};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, LeaderEpoch, Partition};

/// What a leader and a follower have in common with the state in which that follower has stayed behind.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Stall {
    /// The slots of the two replicas.
    replicas: [Slot; 2],
    epochs: [LeaderEpoch; 2],
    fetches_from: Option<BrokerId>,
}

#[derive(Default)]
pub(super) struct Stalls {
    known: RefCell<Vec<Stall>>,
    /// Those that the present search has met. It must not change its rules on the way.
    new: RefCell<Vec<Stall>>,
}

pub(super) fn replicas(partition: Partition, leader: BrokerId, follower: BrokerId) -> [Slot; 2] {
    [leader, follower].map(|id| Slot::Replica(id, partition))
}

impl Stall {
    pub(super) fn of(world: &World<'_>, replicas: [Slot; 2]) -> Option<Self> {
        let [Some(Value::Replica(leader)), Some(Value::Replica(follower))] =
            replicas.map(|slot| world.has(slot).then(|| world.get(slot)))
        else {
            return None;
        };
        Some(Self {
            replicas,
            epochs: [leader.leader_epoch, follower.leader_epoch],
            fetches_from: match &follower.role {
                Role::Follower(it) if !matches!(it.fetch, FetchState::Idle | FetchState::Failed) => it.leader,
                Role::Follower(_) | Role::Leader(_) | Role::Offline => None,
            },
        })
    }
}

impl Stalls {
    /// Whether the lag of this follower depends on these replicas.
    pub(super) fn has_any(&self, replicas: [Slot; 2]) -> bool {
        self.known.borrow().iter().any(|stall| stall.replicas == replicas)
    }

    pub(super) fn has(&self, world: &World<'_>, replicas: [Slot; 2]) -> bool {
        self.has_any(replicas) && Stall::of(world, replicas).is_some_and(|it| self.known.borrow().contains(&it))
    }

    pub(super) fn note(&self, stall: Stall) {
        let mut new = self.new.borrow_mut();
        if !new.contains(&stall) {
            new.push(stall);
        }
    }

    /// Lets the new ones count, and returns whether there were any.
    pub(super) fn accept_new(&self) -> bool {
        let new = self.new.take();
        self.known.borrow_mut().extend(&new);
        !new.is_empty()
    }
}
