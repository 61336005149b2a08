//! The response to `GetReplicaLogInfo`, with which an unclean recovery compares logs (KIP-966, apache/kafka#19664).

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::terms::ids::{BrokerEpoch, LeaderEpoch, Offset, Partition};

/// The end of a replica's log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LogInfo {
    pub partition: Partition,
    /// The leader epoch of the request.
    pub asked_in: LeaderEpoch,
    pub broker_epoch: BrokerEpoch,
    /// `LastWrittenLeaderEpoch`, unless the log is empty.
    pub last_epoch: Option<LeaderEpoch>,
    /// `LogEndOffset`.
    pub end: Offset,
}

impl fmt::Display for LogInfo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "LogInfo {} {} end {}", self.asked_in, self.broker_epoch, self.end)?;
        self.last_epoch.map_or(Ok(()), |epoch| write!(f, " last {epoch}"))
    }
}
