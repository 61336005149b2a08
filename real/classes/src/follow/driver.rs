//! Takes the steps of Kafka's classes for the lock step, which names calls by their numbers.

use std::collections::BTreeMap;

use super::Bridge;
use crate::Error;
use crate::action::{Action, Link};
use crate::cluster::{Call, CallStage, Cluster, PendingId, link_and_stages};
use crate::run::Run;

/// A run whose steps return no error. After a failure of the JVM no step is possible, and [`Driver::check`] returns the failure.
pub(super) struct Driver<'r> {
    run: Run<'r>,
    bridges: BTreeMap<Bridge, u64>,
    failure: Option<Error>,
}

impl<'r> Driver<'r> {
    pub(super) fn new(run: Run<'r>) -> Self {
        Self {
            run,
            bridges: BTreeMap::new(),
            failure: None,
        }
    }

    pub(super) fn run(&self) -> &Run<'r> {
        &self.run
    }

    pub(super) fn cluster(&self) -> &Cluster {
        self.run.cluster()
    }

    pub(super) fn check(&self) -> Result<(), Error> {
        self.failure.clone().map_or(Ok(()), Err)
    }

    /// Returns the steps that it has taken, and how often each bridge was among them.
    pub(super) fn finish(self) -> (Vec<Action>, BTreeMap<Bridge, u64>) {
        (self.run.into_history().actions, self.bridges)
    }

    /// Takes a step. Returns false if it is not possible.
    pub(super) fn take(&mut self, action: &Action) -> bool {
        if self.failure.is_some() {
            return false;
        }
        self.run.take(action).unwrap_or_else(|failure| {
            self.failure = Some(failure);
            false
        })
    }

    /// Counts a use of a bridge.
    pub(super) fn note(&mut self, bridge: Bridge) {
        *self.bridges.entry(bridge).or_default() += 1;
    }

    /// Takes a step that the model does not have. Returns false if it is not possible.
    pub(super) fn bridge(&mut self, bridge: Bridge, action: &Action) -> bool {
        let is_taken = self.take(action);
        if is_taken {
            self.note(bridge);
        }
        is_taken
    }

    pub(super) fn call(&self, id: PendingId) -> Option<&Call> {
        self.cluster().calls.get(&id)
    }

    pub(super) fn stage(&self, id: PendingId) -> Option<CallStage> {
        self.call(id).map(|call| call.stage)
    }

    /// Returns the oldest call of a link that is in this stage, and that fits.
    pub(super) fn find(&self, link: Link, stage: CallStage, fits: impl Fn(&Call) -> bool) -> Option<PendingId> {
        let mut calls = self.cluster().calls_of(link);
        calls
            .find(|(_, call)| call.stage == stage && fits(call))
            .map(|(id, _)| id)
    }

    /// Returns the newest call of a link for which its sender waits, and that fits.
    pub(super) fn awaited(&self, link: Link, fits: impl Fn(&Call) -> bool) -> Option<(PendingId, &Call)> {
        let mut calls = self.cluster().calls_of(link);
        calls.rfind(|(_, call)| call.stage != CallStage::Late && fits(call))
    }

    /// Takes the next step of a call: its request or its response arrives, its wait ends, or its sender detects the disconnect.
    pub(super) fn advance(&mut self, id: PendingId) {
        if let Some(step) = self.call(id).and_then(Call::next_step) {
            self.take_for(id, &step);
        }
    }

    /// Delivers a request to the controller, and then its response.
    pub(super) fn exchange(&mut self, id: PendingId) {
        self.advance(id);
        self.advance(id);
    }

    /// Breaks the connection of a call, unless it is broken already.
    pub(super) fn reset(&mut self, id: PendingId) {
        if let Some(call) = self.call(id) {
            self.take_for(id, &Action::Reset(call.link));
        }
    }

    /// Breaks the connection of a request in flight. Returns the copy of the request that can still arrive.
    pub(super) fn delay(&mut self, id: PendingId) -> Option<PendingId> {
        let link = self.call(id).filter(|call| call.stage == CallStage::Request)?.link;
        self.take_for(id, &Action::Late(link));
        let (newest, call) = self.cluster().calls_of(link).next_back()?;
        (call.stage == CallStage::Late).then_some(newest)
    }

    /// Takes an action for one call, although the action is about the oldest call of its link that it can take.
    fn take_for(&mut self, id: PendingId, action: &Action) {
        let (link, stages) = link_and_stages(action).expect("it is a step of a call");
        if self.stage(id).is_none_or(|stage| !stages.contains(&stage)) {
            return;
        }
        if self.cluster().call_of(action).is_some_and(|(oldest, _)| oldest != id) {
            let position = self.cluster().calls_of(link).take_while(|(own, _)| *own != id).count();
            self.take(&Action::Overtake(link, position));
        }
        self.take(action);
    }
}
