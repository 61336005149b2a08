//! The steps that Kafka's classes take in addition to those of the model. A real cluster can take each of them at that point.

/// A reason for additional steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Bridge {
    /// A starting broker reports with further heartbeats that it has caught up. The model has one heartbeat for a start.
    StartHeartbeats,
    /// The session of a fenced broker ends before its next process registers. A search keeps no such session.
    FencedSession,
    /// A broker repeats a late registration, because only a response gives it its epoch.
    RepeatedRegistration,
    /// A controlled shutdown begins after the heartbeat that the model has sent before it, or with the metadata that stops a fetcher.
    LaterStop,
    /// A stopping broker repeats an earlier heartbeat after a disconnect, while that has no effect.
    RepeatedHeartbeat,
    /// The other brokers confirm a controlled shutdown with their heartbeats. The model does not wait for them.
    ShutdownHeartbeats,
    /// The session of a stopping broker ends, because another broker has not read the records of its shutdown.
    ShutdownTimeout,
    /// A fetcher ends the request that it waits for, because the model has sent the next one already.
    EarlierFetch,
    /// A follower repeats its fetch, so that its leader proposes it for the ISR. The model proposes it without a fetch.
    RepeatedFetch,
    /// A further fetch stays in flight when its follower ends or changes its epoch, so that it can arrive for such a proposal.
    SpareFetch,
    /// A connection breaks once more before a fetch is delayed, because only a full fetch outlives its session.
    FullFetch,
    /// A follower repeats its fetch with a new session, because its leader has restarted.
    NewSession,
    /// The lag time of a follower outside the ISR passes, so that the high watermark does not wait for it.
    LagTime,
    /// A proposal that the model has dropped is sent again and refused.
    RepeatedProposal,
    /// The periodic tasks write the checkpoint files just before a crash.
    Checkpoint,
    /// The periodic search for unclean elections runs as soon as they are allowed.
    UncleanElection,
    /// A producer uses up the retries of a batch that the model's producer has ended.
    Retries,
    /// The periodic task writes the recovery points after a roll, or as the first write into a failed or full directory.
    RecoveryPoints,
    /// A broker whose disk has had a fault loads its logs before it registers.
    EarlyLoad,
}

impl Bridge {
    pub fn name(self) -> &'static str {
        match self {
            Self::StartHeartbeats => "start-heartbeats",
            Self::FencedSession => "fenced-session",
            Self::RepeatedRegistration => "repeated-registration",
            Self::LaterStop => "later-stop",
            Self::RepeatedHeartbeat => "repeated-heartbeat",
            Self::ShutdownHeartbeats => "shutdown-heartbeats",
            Self::ShutdownTimeout => "shutdown-timeout",
            Self::EarlierFetch => "earlier-fetch",
            Self::RepeatedFetch => "repeated-fetch",
            Self::SpareFetch => "spare-fetch",
            Self::FullFetch => "full-fetch",
            Self::NewSession => "new-session",
            Self::LagTime => "lag-time",
            Self::RepeatedProposal => "repeated-proposal",
            Self::Checkpoint => "checkpoint",
            Self::UncleanElection => "unclean-election",
            Self::Retries => "retries",
            Self::RecoveryPoints => "recovery-points",
            Self::EarlyLoad => "early-load",
        }
    }
}
