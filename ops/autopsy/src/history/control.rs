//! Evidence of the control plane: the voters, the answers of tools, and a metadata log that has begun anew.

use models::terms::ids::{BrokerId, Brokers};

use crate::evidence::{Latest, LogTime};
use crate::time::Time;

#[derive(Debug, Default)]
pub(crate) struct ControlPlane {
    pub has_zookeeper: bool,
    /// Whether a broker has not answered a request for which it has to read ZooKeeper.
    pub is_zookeeper_silent: bool,
    /// The voters in the output of `kafka-metadata-quorum`, and those in a file `quorum-state`.
    pub listed_voters: Option<Brokers>,
    pub stored_voters: Option<Brokers>,
    pub logged_voters: Latest<Brokers>,
    /// The answer of the active controller to `kafka-metadata-quorum describe`.
    pub status: Option<QuorumStatus>,
    /// Whether a broker has answered with a table of topics.
    pub has_table: bool,
    /// Whether that table is from `kafka-topics`, which asks the active controller for the reassignments.
    pub has_asked_controller: bool,
    pub silence: Option<Silence>,
    /// The times at which a controller has found the metadata log empty.
    pub empty_starts: Vec<LogTime>,
    pub older_log: Option<OlderLog>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct QuorumStatus {
    pub leader: Option<BrokerId>,
    pub high_watermark: Option<i64>,
    /// Whether a voter has stopped fetching. Only `--replication` names it.
    pub has_lagging_voter: bool,
    pub lagging: Brokers,
    /// The voters whose process runs as an observer, because its directory id is not that of the voter.
    pub replaced: Brokers,
}

/// A tool of Kafka that has ended with a timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Silence {
    /// No node has answered at the address of the tool.
    Cluster,
    /// A broker has answered, but not a request that it forwards to the active controller.
    Controller,
}

/// Copies of the metadata log from before the time at which it began anew.
#[derive(Clone, Debug)]
pub(crate) struct OlderLog {
    pub holders: Brokers,
    /// The offset after its last record, and the time of that record.
    pub end: (i64, Time),
    pub topics: Vec<String>,
}

impl ControlPlane {
    pub(crate) fn voters(&self) -> Option<&Brokers> {
        let logged = self.logged_voters.get().map(|(_, voters)| voters);
        let all = [self.listed_voters.as_ref(), logged, self.stored_voters.as_ref()];
        all.into_iter().flatten().find(|voters| !voters.is_empty())
    }

    pub(crate) fn is_lagging(&self, id: BrokerId) -> bool {
        self.status.as_ref().is_some_and(|status| status.lagging.contains(&id))
    }

    /// Returns the timeout of a tool, unless another output shows that the nodes answer.
    pub(crate) fn unanswered(&self) -> Option<Silence> {
        self.silence.filter(|silence| match silence {
            Silence::Cluster => self.status.is_none() && !self.has_table,
            Silence::Controller => self.status.is_none(),
        })
    }
}
