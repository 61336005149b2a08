//! The interface between a group and its host: inputs, timers and effects.

use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::{Instant, Span};

use super::config::Config;
use super::message::{Request, Response};
use super::state::{Deferred, Entry, Write};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::RequestId;

/// The part of its broker that a handler reads.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub config: &'a Config,
    /// The timestamp of new entries. Only the expiry of offsets reads timestamps, so a search passes a constant.
    pub now: Instant,
    /// Returns the number of partitions of a topic, or 0 if it does not exist.
    pub partition_count: &'a dyn Fn(&str) -> u32,
}

/// An event for a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// Each request gets exactly one response, now or with a later input.
    Request(RequestId, Request),
    Fired(Timer),
    /// The oldest open [`Effect::Append`] is replicated.
    Appended,
    /// `offsets.retention.check.interval.ms` has passed.
    RetentionChecked,
    TopicDeleted(String),
    /// The broker is no longer the coordinator, or an append has failed. The host then drops the group and its timers.
    Resigned,
}

/// An order to the host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Respond(RequestId, Response),
    /// Starts a timer, or starts it again.
    SetTimer(Timer, Span),
    CancelTimer(Timer),
    /// Appends one batch to the log. The host reports its replication with [`Input::Appended`], in the order of the appends.
    Append(Vec<Entry>),
}

/// A timer of a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// `group.initial.rebalance.delay.ms`
    InitialDelay,
    /// The rebalance timeout for the `JoinGroup` of all members.
    Join,
    /// The rebalance timeout for the `SyncGroup` of all members.
    Sync,
    /// The session timeout of a member.
    Session(String),
    /// The rebalance timeout for the revocation by a member of a consumer group.
    Rebalance(String),
    /// The rebalance timeout for the `JoinGroup` of a classic member of a consumer group.
    MemberJoin(String),
    /// The rebalance timeout for the `SyncGroup` of a classic member of a consumer group.
    MemberSync(String),
}

/// The result of a request handler. An error is the response.
pub(super) type Handled = Result<(), CoordinatorError>;

/// Collects the effects of one input.
pub(super) struct Outbox<'a> {
    pub(super) context: Context<'a>,
    pub(super) writes: &'a mut VecDeque<Write>,
    pub(super) effects: Vec<Effect>,
}

impl<'a> Outbox<'a> {
    pub(super) fn new(context: &Context<'a>, writes: &'a mut VecDeque<Write>) -> Self {
        Self {
            context: *context,
            writes,
            effects: Vec::new(),
        }
    }

    pub(super) fn respond(&mut self, request: RequestId, response: Response) {
        self.effects.push(Effect::Respond(request, response));
    }

    /// Refuses a request that waits, if there is one.
    pub(super) fn refuse(&mut self, request: Option<RequestId>, error: CoordinatorError) {
        if let Some(request) = request {
            self.respond(request, Response::Refused(error));
        }
    }

    /// Responds after all appends so far are replicated. Kafka: `CoordinatorRuntime`.
    pub(super) fn respond_when_replicated(&mut self, request: RequestId, response: Response) {
        match self.writes.back_mut() {
            Some(write) => write.deferred.push(Deferred::Respond(request, response)),
            None => self.respond(request, response),
        }
    }

    pub(super) fn set(&mut self, timer: Timer, span: Span) {
        self.effects.push(Effect::SetTimer(timer, span));
    }

    pub(super) fn cancel(&mut self, timer: Timer) {
        self.effects.push(Effect::CancelTimer(timer));
    }

    /// Cancels the rebalance timeouts of a member of a consumer group.
    pub(super) fn cancel_rebalance(&mut self, id: &str) {
        for timer in [Timer::Rebalance, Timer::MemberJoin, Timer::MemberSync] {
            self.cancel(timer(id.into()));
        }
    }

    /// Appends entries as one batch, unless there are none.
    pub(super) fn append(&mut self, entries: Vec<Entry>, deferred: Option<Deferred>) {
        if entries.is_empty() {
            return;
        }
        let offsets = entries.iter().filter(|entry| !matches!(entry, Entry::Group(_)));
        self.writes.push_back(Write {
            offsets: offsets.cloned().collect(),
            deferred: deferred.into_iter().collect(),
        });
        self.effects.push(Effect::Append(entries));
    }
}
