//! The life of a coordinator on one replica, for all drivers: it loads, appends, waits for replication, fires timers and resigns.
//!
//! Kafka: `CoordinatorRuntime`, `TransactionStateManager`, `TransactionMarkerChannelManager`.
//!
//! A driver implements [`Host`], passes requests to a [`Runtime`], and calls [`Runtime::follow`] after each change of the replica.
//!
//! | module | job |
//! |---|---|
//! | `host` | the part of a broker that a coordinator uses |
//! | `groups` | runs the handlers of groups, and performs their effects |
//! | `transactions` | the same for transactional ids, with their markers |

mod groups;
mod host;
mod transactions;

use alloc::vec::Vec;

use sim_core::{Instant, Span};

use crate::coordinator::{CoordinatorError, group, txn};
use crate::state::coordinator::{ClockedTimer, Coordinator, Owner};
use crate::terms::ids::Offset;
pub(super) use groups::in_context;
pub use host::{Host, Record, Stored};

/// A coordinator with its broker, for the time of one input.
pub struct Runtime<'c, H: Host> {
    pub state: &'c mut Coordinator<H::Group, H::Transaction>,
    pub host: H,
}

impl<H: Host> Runtime<'_, H> {
    /// Loads or unloads the coordinator after a change of the role, completes the replicated appends, and sends the markers that are due.
    ///
    /// Differs from Kafka: a coordinator loads its log instantly, unless a search has `coordinator_load=later`. In
    /// Kafka, clients retry while it loads.
    pub fn follow(&mut self) {
        let epoch = self.host.leadership().map(|own| own.epoch);
        if epoch != self.state.epoch {
            // Kafka: a group coordinator that stays leader keeps its state. A transaction coordinator loads in each epoch.
            let stays = epoch.is_some() && !self.state.groups.is_empty();
            if !stays {
                self.resign();
            }
            self.state.epoch = epoch;
            if !stays && epoch.is_some() {
                let stored = self.host.stored();
                self.load_groups(stored.groups);
                self.load_transactions(stored.transactions);
            }
        }
        self.catch_up();
    }

    /// Refuses the requests that wait with `NOT_COORDINATOR`, and drops the state.
    pub(crate) fn resign(&mut self) {
        self.to_all_groups(&group::Input::Resigned);
        for id in self.state.transactions.keys().cloned().collect::<Vec<_>>() {
            self.drive_transaction(&id, txn::Input::Resigned);
        }
        self.host.resigned(&self.state.groups);
        *self.state = Coordinator {
            slot: core::mem::take(&mut self.state.slot),
            ..Coordinator::default()
        };
    }

    /// Completes the replicated appends, and sends the markers that are due.
    pub(crate) fn catch_up(&mut self) {
        self.complete_appends(|host, end| host.leadership().is_some_and(|own| own.has_replicated(end)));
        self.send_markers();
    }

    /// Completes the oldest appends, as long as `is_replicated` accepts their end offsets.
    pub(super) fn complete_appends(&mut self, is_replicated: impl Fn(&H, Offset) -> bool) {
        while let Some((end, owner)) = self.state.writes.front().cloned()
            && is_replicated(&self.host, end)
        {
            self.state.writes.pop_front();
            match owner {
                Owner::Group(name) => self.to_group(&name, group::Input::Appended),
                Owner::Transaction(id) => self.drive_transaction(&id, txn::Input::Appended),
            }
        }
    }

    /// With a clock: fires the earliest timer that is due and that `may_fire` accepts, and returns it.
    pub fn fire(
        &mut self,
        may_fire: impl Fn(&ClockedTimer<H::Group, H::Transaction>) -> bool,
    ) -> Option<ClockedTimer<H::Group, H::Transaction>> {
        let now = self.host.now();
        let deadlines = self.state.deadlines.iter();
        let due = deadlines.filter(|(alarm, at)| **at <= now && may_fire(alarm));
        let alarm = due.min_by_key(|(_, at)| **at)?.0.clone();
        self.state.deadlines.remove(&alarm);
        match &alarm {
            ClockedTimer::Group(name, timer) => self.to_group(name, group::Input::Fired(timer.clone())),
            // The entry stays in the log, and counts if it is replicated later.
            ClockedTimer::Append(name, request) => {
                let response = group::Response::Refused(CoordinatorError::CoordinatorNotAvailable);
                let own = self.state.groups.entry(name.clone()).or_default();
                self.host.respond_for_group(own, *request, response);
            }
            ClockedTimer::Transaction(id, timer) => self.drive_transaction(id, txn::Input::Fired(*timer)),
            ClockedTimer::Markers(id) => self.retry_markers(id),
        }
        Some(alarm)
    }

    pub(super) fn accepts_writes(&self) -> bool {
        self.host.leadership().is_some_and(|own| own.accepts_writes)
    }

    /// Appends an entry. Its owner gets an input when the high watermark has passed it.
    ///
    /// Differs from Kafka: with too few in-sync replicas, a record that a coordinator writes without a request is
    /// appended and waits. In Kafka, the append fails and is repeated.
    fn append(&mut self, record: Record<H::Group, H::Transaction>) {
        let owner = match &record {
            Record::Group(name, _) => Owner::Group(name.clone()),
            Record::Transaction(id, _) => Owner::Transaction(id.clone()),
        };
        let end = self.host.append(record);
        self.state.writes.push_back((end, owner));
    }

    fn arm(&mut self, alarm: ClockedTimer<H::Group, H::Transaction>, at: Instant) {
        if H::HAS_CLOCK {
            self.state.deadlines.insert(alarm, at);
        }
    }
}

impl<G: Ord, T: Ord> Coordinator<G, T> {
    /// Extends all sessions, as the heartbeats would have done that a driver has skipped.
    pub fn extend_sessions(&mut self, by: Span) {
        for (alarm, at) in &mut self.deadlines {
            if matches!(alarm, ClockedTimer::Group(_, group::Timer::Session(_))) {
                *at += by;
            }
        }
    }
}
