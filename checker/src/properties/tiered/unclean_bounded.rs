//! An unclean election of a tiered partition loses no record below the elected replica's log end.
//! Formula, assumptions and source: `ABOUT`.

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::view::{check_log_start, tiered_replicas};
use crate::properties::About;
use crate::properties::shared::{OneReplica, elections_were_clean};

/// Claim, formula, assumptions and source.
pub(crate) const ABOUT: About = About {
    name: "unclean-bounded",
    claim: "An unclean election of a tiered partition loses no record below the elected replica's log end.",
    formula: "unclean > 0 ∧ b = C.leader ∧ b ∉ lossy ⇒ ∀ o ∉ Expired: start(b) ≤ o",
    assumptions: "tiered-readable checks that the offsets from the log start on can be read",
    source: "KIP-405; UnifiedLog.truncateTo",
    korean: "계층형 파티션의 언클린 선출은 선출된 복제본의 로그 끝보다 앞에 있는 레코드를 잃지 않는다.",
};

/// See `ABOUT`.
pub struct UncleanBounded;

impl Property<Kafka> for UncleanBounded {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        tiered_replicas(config)
    }

    fn check(_config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        if elections_were_clean(at.promises()) {
            Ok(())
        } else {
            check_log_start(&at, at.promises().purged)
        }
    }
}
