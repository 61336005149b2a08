//! While a rollback is permitted, each ISR in ZooKeeper has only replicas with all committed records.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::ledger::Ledger;
use models::state::log::Log;
use models::state::migration::MigrationStatus;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use crate::properties::About;
use crate::properties::changes::ALL_OFFSETS;
use crate::properties::shared::{OneReplica, elections_were_clean, replicas};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "rollback-safe",
    claim: "While a rollback is permitted, each ISR in ZooKeeper has only replicas with all committed records.",
    formula: "KRaft is in charge ∧ no KRaft broker ∧ b ∈ ZK.isr ∧ b ∉ lossy ⇒ Committed ∖ Declared ⊆ log(b)",
    assumptions: "the migration is not finalized, and each broker has last started in hybrid mode, as Kafka's guide \
        demands; no unclean election",
    source: "KIP-866, KAFKA-15010; KRaftMigrationZkWriter",
    korean: "롤백이 허용되는 동안 주키퍼의 ISR에는 커밋된 레코드를 모두 가진 복제본만 있다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// The log of a replica, the ledger, and the status of the migration.
    pub struct MigratingReplica(broker: BrokerId, partition: Partition) {
        ledger: Ledger(),
        log: Log(broker, partition),
        status: MigrationStatus(),
    }
}

/// See [`ABOUT`].
pub struct RollbackSafe;

impl Property<Kafka> for RollbackSafe {
    type View = MigratingReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        config.migration.iter().flat_map(|_| replicas(config)).collect()
    }

    fn check(_config: &Config, at: MigratingReplica<'_>) -> Result<(), Failure> {
        let MigratingReplica {
            broker,
            partition,
            ledger,
            log,
            status,
        } = at;
        let promises = ledger.promises(partition);
        let is_electable =
            status.electable_in_tree.contains(&(partition, promises.topic, broker)) && !ledger.is_lossy(broker);
        if !status.permits_rollback() || !is_electable || !elections_were_clean(promises) {
            return Ok(());
        }
        let replica = OneReplica {
            broker,
            partition,
            ledger,
            log,
        };
        replica.must_hold_committed("ZooKeeper's ISR member", ALL_OFFSETS)
    }
}
