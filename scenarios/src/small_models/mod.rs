//! The table of small models, with one row for each. `sim spec` searches them, and `sim mutants` switches off their guards.

mod model;

use sim_specs::Guard;
use sim_specs::mechanisms::groups::{Delivery, Failover, Groups};
use sim_specs::mechanisms::handover::Handover;
use sim_specs::mechanisms::idempotence::Idempotence;
use sim_specs::mechanisms::moves::Moves;
use sim_specs::mechanisms::small::SmallSystem;
use sim_specs::mechanisms::tiered::Tiered;
use sim_specs::mechanisms::transactions::{Faults, Transactions};
use sim_specs::storage::cleaner::{Cleaner, Policy};
use sim_specs::storage::recovery::Recovery;
use sim_specs::storage::timestamps::Timestamps;

use model::Wording;
pub use model::{Bound, BoundKind, Parameters, SmallModel};

/// The models, in the order of `sim list specs`.
pub const ALL: [SmallModel; 10] = [
    GROUPS,
    HANDOVER,
    COMPACTION,
    RETENTION,
    IDEMPOTENCE,
    TRANSACTIONS,
    RECOVERY,
    DIRECTORIES,
    TIMESTAMPS,
    TIERED,
];

/// Returns the model with this name.
pub fn find(name: &str) -> Option<&'static SmallModel> {
    ALL.iter().find(|model| model.name == name)
}

pub(crate) const GROUPS: SmallModel = SmallModel {
    name: "groups",
    about: "a consumer group: members join, process and commit while sessions expire",
    bounds: &[
        members(2),
        fixed("partitions", 2),
        records(2),
        fault("expiry", 0),
        Bound {
            wording: Wording::UnlessZero,
            ..fault("change", 0)
        },
    ],
    guards: &["fencing", "process_first", "replication"],
    proposed_guards: &[],
    build: |parameters| {
        let group = Groups {
            members: parameters.bound("members"),
            partitions: parameters.bound("partitions"),
            records: parameters.bound("records"),
            expiries: parameters.bound("expiry"),
            fencing: parameters.guard("fencing"),
            delivery: match parameters.guard("process_first") {
                Guard::On => Delivery::AtLeastOnce,
                Guard::Off => Delivery::AtMostOnce,
            },
        };
        SmallSystem::Groups(Failover {
            group,
            changes: parameters.bound("change"),
            replication: parameters.guard("replication"),
        })
    },
};

pub(crate) const HANDOVER: SmallModel = SmallModel {
    name: "handover",
    about: "a consumer group with KIP-848, which moves one partition after the other",
    bounds: &[members(3), fixed("partitions", 4), fault("expiry", 0)],
    guards: &["revocation", "fencing"],
    proposed_guards: &[],
    build: |parameters| {
        SmallSystem::Handover(Handover {
            members: parameters.bound("members"),
            partitions: parameters.bound("partitions"),
            expiries: parameters.bound("expiry"),
            revocation: parameters.guard("revocation"),
            fencing: parameters.guard("fencing"),
        })
    },
};

pub(crate) const COMPACTION: SmallModel = SmallModel {
    name: "compaction",
    about: "two replicas keep the newest record of each key, while a reader follows",
    bounds: CLEANER_BOUNDS,
    guards: &["high_watermark", "tombstone_delay"],
    proposed_guards: &[],
    build: |parameters| cleaner(Policy::Compact, parameters),
};

pub(crate) const RETENTION: SmallModel = SmallModel {
    name: "retention",
    about: "two replicas delete their oldest records, while a reader follows",
    bounds: CLEANER_BOUNDS,
    guards: &["high_watermark", "reset_error"],
    proposed_guards: &[],
    build: |parameters| cleaner(Policy::Delete, parameters),
};

const CLEANER_BOUNDS: &[Bound] = &[fixed("replicas", 2), fixed("keys", 2), records(4), fault("election", 0)];

fn cleaner(policy: Policy, parameters: &Parameters) -> SmallSystem {
    SmallSystem::Cleaner(Cleaner {
        policy,
        records: parameters.bound("records"),
        elections: parameters.bound("election"),
        high_watermark: parameters.guard("high_watermark"),
        horizon: parameters.guard("tombstone_delay"),
        reports: parameters.guard("reset_error"),
    })
}

pub(crate) const IDEMPOTENCE: SmallModel = SmallModel {
    name: "idempotence",
    about: "an idempotent producer sends records twice, and the partition deletes old ones",
    bounds: &[records(3), fixed("in flight", 2), fault("repeat", 1)],
    guards: &["producer_state", "first_sequence"],
    proposed_guards: &[],
    build: |parameters| {
        SmallSystem::Idempotence(Idempotence {
            records: parameters.bound("records"),
            repeats: parameters.bound("repeat"),
            producer_state: parameters.guard("producer_state"),
            first_sequence: parameters.guard("first_sequence"),
        })
    },
};

pub(crate) const TRANSACTIONS: SmallModel = SmallModel {
    name: "transactions",
    about: "a transactional producer, while its coordinator changes and requests are late",
    bounds: &[
        fixed("transactions", 2),
        Bound {
            wording: Wording::Each,
            ..records(2)
        },
        fault("late", 0),
        fault("repeat", 0),
        fault("expiry", 0),
        fault("change", 0),
    ],
    guards: &[
        "verification",
        "epoch_per_transaction",
        "fence_on_timeout",
        "coordinator_epoch",
    ],
    proposed_guards: &[],
    build: |parameters| {
        SmallSystem::Transactions(Transactions {
            records: parameters.bound("records"),
            faults: Faults {
                late: parameters.bound("late"),
                repeat: parameters.bound("repeat"),
                expiry: parameters.bound("expiry"),
                change: parameters.bound("change"),
            },
            verification: parameters.guard("verification"),
            epoch_per_transaction: parameters.guard("epoch_per_transaction"),
            fence_on_timeout: parameters.guard("fence_on_timeout"),
            coordinator_epoch: parameters.guard("coordinator_epoch"),
        })
    },
};

pub(crate) const RECOVERY: SmallModel = SmallModel {
    name: "recovery",
    about: "the files of a log, while the broker fails and loses power",
    bounds: &[records(3), fault("failure", 2)],
    guards: &["clean_marker", "recovery_point", "directory_flush"],
    proposed_guards: &[],
    build: |parameters| {
        SmallSystem::Recovery(Recovery {
            records: parameters.bound("records"),
            failures: parameters.bound("failure"),
            clean_marker: parameters.guard("clean_marker"),
            recovery_point: parameters.guard("recovery_point"),
            directory_flush: parameters.guard("directory_flush"),
        })
    },
};

pub(crate) const DIRECTORIES: SmallModel = SmallModel {
    name: "directories",
    about: "a replica moves to another log directory, while disks and its broker fail",
    bounds: &[
        fixed("replicas", 2),
        records(2),
        fault("crash", 1),
        fault("dir_fail", 1),
    ],
    guards: &["failed_log", "adopted_copy"],
    proposed_guards: &["whole_copy"],
    build: |parameters| {
        SmallSystem::Moves(Moves {
            records: parameters.bound("records"),
            crashes: parameters.bound("crash"),
            failures: parameters.bound("dir_fail"),
            failed_log: parameters.guard("failed_log"),
            adopted_copy: parameters.guard("adopted_copy"),
            whole_copy: parameters.guard("whole_copy"),
        })
    },
};

pub(crate) const TIMESTAMPS: SmallModel = SmallModel {
    name: "timestamps",
    about: "retention by time, while producers choose the timestamps",
    bounds: &[records(3)],
    guards: &["old_limit", "future_limit"],
    proposed_guards: &[],
    build: |parameters| {
        SmallSystem::Timestamps(Timestamps {
            records: parameters.bound("records"),
            old_limit: parameters.guard("old_limit"),
            future_limit: parameters.guard("future_limit"),
        })
    },
};

pub(crate) const TIERED: SmallModel = SmallModel {
    name: "tiered",
    about: "two replicas with remote storage, while unclean elections change the log",
    bounds: &[fixed("replicas", 2), records(2), fault("election", 2)],
    guards: &["copied_offset"],
    proposed_guards: &["proposed_fixes"],
    build: |parameters| {
        SmallSystem::Tiered(Tiered {
            records: parameters.bound("records"),
            elections: parameters.bound("election"),
            copied_offset: parameters.guard("copied_offset"),
            proposed_fixes: parameters.guard("proposed_fixes"),
        })
    },
};

const fn bound(name: &'static str, default: u8, kind: BoundKind) -> Bound {
    Bound {
        name,
        default,
        kind,
        wording: Wording::Plain,
    }
}

const fn fixed(name: &'static str, value: u8) -> Bound {
    bound(name, value, BoundKind::Fixed)
}

const fn fault(name: &'static str, default: u8) -> Bound {
    bound(name, default, BoundKind::Fault)
}

const fn records(default: u8) -> Bound {
    let flag = "--records";
    bound("records", default, BoundKind::Size { flag, max: 7 })
}

const fn members(default: u8) -> Bound {
    let flag = "--replicas";
    bound("members", default, BoundKind::Size { flag, max: 4 })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A row names its bounds and guards twice, so a misspelled name would silently change nothing.
    #[test]
    fn each_bound_and_each_guard_changes_the_system() {
        for model in &ALL {
            let changes_system = |change: &dyn Fn(&mut Parameters)| {
                let mut parameters = model.defaults();
                change(&mut parameters);
                model.system(&parameters) != model.system(&model.defaults())
            };
            for bound in model.bounds.iter().filter(|bound| bound.kind != BoundKind::Fixed) {
                let raise = |parameters: &mut Parameters| parameters.set_bound(bound.name, bound.default + 1);
                assert!(changes_system(&raise), "{} {}", model.name, bound.name);
            }
            for (names, guard) in [(model.guards, Guard::Off), (model.proposed_guards, Guard::On)] {
                for name in names {
                    let switch = |parameters: &mut Parameters| parameters.set_guard(name, guard);
                    assert!(changes_system(&switch), "{} {name}", model.name);
                }
            }
        }
    }
}
