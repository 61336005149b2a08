//! No leader epoch of a partition is given to two leaders, across both controllers.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::migration::MigrationStatus;
use models::state::slots::{Slot, Value};
use sim_core::{Failure, Property};

use crate::properties::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "epoch-once",
    claim: "No leader epoch of a partition is given to two leaders, across both controllers.",
    formula: "b is given epoch e ∧ b' is given epoch e ⇒ b = b'",
    assumptions: "an election counts when ZooKeeper has stored it, or when a controller has sent it to the leader",
    source: "KIP-101, KIP-866",
    korean: "두 컨트롤러를 통틀어, 파티션의 한 리더 에포크가 두 리더에게 주어지는 일은 없다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// The status of the migration.
    pub struct Elections() {
        status: MigrationStatus(),
    }
}

/// See [`ABOUT`].
pub struct EpochOnce;

impl Property<Kafka> for EpochOnce {
    type View = Elections<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<()> {
        config.migration.iter().map(|_| ()).collect()
    }

    fn check(_config: &Config, at: Elections<'_>) -> Result<(), Failure> {
        let leaders = &at.status.leaders;
        // The set is sorted, so two leaders of one epoch are neighbours.
        for (&(partition, topic, epoch, one), &next) in leaders.iter().zip(leaders.iter().skip(1)) {
            let (.., other) = next;
            if next == (partition, topic, epoch, other) {
                let reason = format!("brokers {one} and {other} were both made the leader of {partition} in {epoch}");
                return Err(Failure::new(partition.to_string(), reason));
            }
        }
        Ok(())
    }
}
