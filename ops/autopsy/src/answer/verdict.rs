//! The verdict on a partition or on a cluster.

use serde::Serialize;

use crate::offsets::Certainty;

/// The state of a partition or of a cluster, the mildest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// The files show that the quorum works, that all replicas are in sync, and that no log has lost records.
    Healthy,
    /// The files are only outputs of Kafka's tools. They show all partitions with a leader and all replicas in sync, but no past.
    HealthyNow,
    /// Records that were never committed are gone. Only producers with `acks=1` or `acks=0` have lost them.
    Truncated,
    /// The files show no trouble, but they are not enough to rule it out.
    Unknown,
    /// There is a leader, but replicas are not in sync, or a node is down.
    Degraded,
    /// A partition or the quorum has no leader until a node is back.
    Offline,
    /// The trouble will not end by itself.
    Stuck,
    /// An ordinary stop or start of a broker would lose records.
    AtRisk,
    /// A replica that may have lacked records was elected.
    MaybeLost,
    /// Records are gone.
    Lost,
}

impl Certainty {
    pub(crate) fn verdict(self) -> Verdict {
        match self {
            Self::Uncommitted => Verdict::Truncated,
            Self::Possible => Verdict::MaybeLost,
            Self::Lost => Verdict::Lost,
        }
    }
}
