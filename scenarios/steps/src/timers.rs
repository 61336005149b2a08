//! The names of the timers of the model.

use models::Kafka;
use models::message::Command;
use models::terms::migration::MigrationTimer;
use models::terms::tiered::TierTimer;
use models::terms::{BatchTimer, CoordinatorTimer, Election, Thread, Timer};
use sim_core::Action;

use crate::pattern::{Clause, Event};

pub(crate) const SESSION: &str = "session timeout";
pub(crate) const LAG: &str = "lag timeout";

/// The timers of the model that share a name.
pub struct NamedTimer {
    pub name: &'static str,
    pub(crate) fits: fn(Timer) -> bool,
}

macro_rules! timers {
    ($($name:expr => $pattern:pat,)*) => {
        /// The timeouts and tasks that a line can name.
        pub const TIMERS: &[NamedTimer] = &[$(NamedTimer { name: $name, fits: |timer| matches!(timer, $pattern) },)*];

        // A new timer of the model does not compile until it has a name here.
        const _: fn(Timer) = |timer| match timer { $($pattern => {})* };
    };
}

timers! {
    SESSION => Timer::Session(_),
    LAG => Timer::Lag(..),
    "fetch wait" => Timer::FetchWait(..) | Timer::QuorumWait,
    "fetch backoff" => Timer::FetchBackoff(_),
    "fetch timeout" => Timer::FetchTimeout,
    "produce timeout" => Timer::ProduceWait(..),
    "request timeout" => Timer::Request | Timer::Batch(BatchTimer::Request, _),
    "delivery timeout" => Timer::Delivery | Timer::Batch(BatchTimer::Delivery | BatchTimer::Blocked, _),
    "retry backoff" => Timer::Retry | Timer::ClientRetry | Timer::Leave | Timer::Channel | Timer::Backoff(_)
        | Timer::Batch(BatchTimer::Backoff(_), _) | Timer::Migration(MigrationTimer::Retry) | Timer::Tier(_, TierTimer::Retry),
    "linger time" => Timer::Batch(BatchTimer::Linger | BatchTimer::Sticky, _),
    "heartbeat interval" => Timer::Heartbeat | Timer::Migration(MigrationTimer::Heartbeat),
    "shutdown timeout" => Timer::Migration(MigrationTimer::Shutdown),
    "metadata age" => Timer::MetadataAge | Timer::ReadReplica,
    "leader lookup" => Timer::Lookup(_),
    "delayed response" => Timer::Slice(..) | Timer::Respond(_),
    "leader balance" => Timer::Balance | Timer::FirstBalance,
    "checkpoint task" => Timer::Checkpoint(_),
    "ISR check" => Timer::IsrCheck | Timer::LookAgain(_),
    "ISR proposal" => Timer::Propose(_),
    "ISR notification" => Timer::IsrNotice,
    "exit" => Timer::Halt | Timer::Exit(_),
    "election timeout" => Timer::Election(_),
    "check-quorum timeout" => Timer::CheckQuorum,
    "idle interval" => Timer::Idle,
    "registration handler" => Timer::Registration,
    "unclean recovery timeout" => Timer::UncleanRecovery(_),
    "unclean election scan" => Timer::UncleanScan,
    "flush" => Timer::Flush,
    "initial rebalance delay" => Timer::Coordinator(_, CoordinatorTimer::InitialDelay(_)),
    "member timeout" => Timer::Coordinator(_, CoordinatorTimer::Session(..)),
    "rebalance timeout" => Timer::Coordinator(_, CoordinatorTimer::Rebalance(_)),
    "offset retention" => Timer::Coordinator(_, CoordinatorTimer::Retention(_)),
    "transaction timeout" => Timer::Coordinator(_, CoordinatorTimer::Timeout(_)),
    "transactional id expiration" => Timer::Coordinator(_, CoordinatorTimer::Expiry(_)),
    "marker backoff" => Timer::Coordinator(_, CoordinatorTimer::Markers(_)),
    "coordinator load" => Timer::Coordinator(_, CoordinatorTimer::Load),
    "log mover" => Timer::CopyLog(_),
    "fetcher thread" => Timer::Continue(_, Thread::Fetcher, _),
    "network thread" => Timer::Continue(_, Thread::Network, _),
    "copy task" => Timer::Tier(_, TierTimer::Copy) | Timer::Continue(_, Thread::Copy, _),
    "expiration task" => Timer::Tier(_, TierTimer::Expire) | Timer::Continue(_, Thread::Expiration, _),
    "follower task" => Timer::Tier(_, TierTimer::Follow),
    "remote metadata consumer" => Timer::Tier(_, TierTimer::ReadMetadata),
    "segment time" => Timer::Tier(_, TierTimer::Roll),
    "local retention" => Timer::Tier(_, TierTimer::DeleteLocal),
    "retention time" => Timer::Tier(_, TierTimer::Age),
    "remote store timeout" => Timer::Tier(_, TierTimer::Fail(_)),
}

/// Returns true if a follower may have to lag for this clause, which it can do only behind a record.
pub(crate) fn needs_a_record(clause: &Clause) -> bool {
    let mut events = clause.events();
    events.any(|event| matches!(event, Event::Timer { name: LAG, .. }))
}

/// Whether an action is a preferred election, which the controller also runs by itself.
pub(crate) fn is_balance(action: &Action<Kafka>) -> bool {
    matches!(action, Action::Command(_, Command::Elect(_, Election::Preferred)))
}
