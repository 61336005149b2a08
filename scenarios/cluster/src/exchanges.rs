//! The requests to coordinators with their responses, as the trace of a play shows them.

use models::terms::ids::BrokerId;
use sim_core::Span;

/// The first word of the line that a consumer logs for each poll with records.
pub(crate) const READS: &str = "reads";

/// A place between the steps of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// The last step before it.
    pub step: usize,
    /// The virtual time since the beginning.
    pub time: Span,
}

/// One attempt of a request that travels beside the queues of the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// The name of the sender.
    pub client: String,
    /// The receiver.
    pub broker: BrokerId,
    /// The `group.id` or the `transactional.id`.
    pub subject: String,
    pub kind: RequestKind,
    /// The request in the notation of messages.
    pub request: String,
    pub sent: Moment,
    /// `None` if the run ended before, or the sender dropped the request.
    pub response: Option<Responded>,
}

/// The meaning of a request for an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    Heartbeat,
    /// Its success is a promise: `OffsetCommit` or `EndTxn`.
    Commit,
    /// `OffsetFetch`
    Fetch,
    Other,
}

/// The end of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Responded {
    pub at: Moment,
    /// The response, or `no response` after a timeout or a broken connection.
    pub text: String,
    pub is_success: bool,
}
