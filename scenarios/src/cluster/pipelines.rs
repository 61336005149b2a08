//! Gives the idempotent producers of [`models::application`] a clock. They have up to five requests in flight.
//!
//! Their handlers are those of searches, where each timer may fire at any moment. This module only chooses the moments.

use std::collections::BTreeMap;

use models::application::next_command;
use models::client::Work;
use models::state::application::{Application, Attempt, Job, Numbering};
use models::terms::actions::Timer;
use models::terms::ids::{ClientId, Node, RecordId};
use sim_core::{Action, Instant, Span};

use super::Cluster;
use super::driver::Guide;

/// `request.timeout.ms`
const REQUEST_TIMEOUT: Span = Span::from_s(30);

/// The times of the requests in flight.
#[derive(Clone, Debug, Default)]
pub(super) struct Pipelines {
    /// The first time at which each attempt was seen, by producer.
    sent: BTreeMap<ClientId, BTreeMap<(RecordId, Attempt), Instant>>,
    /// The number of lookups so far. The brokers that serve get them in turn.
    lookups: usize,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Lets a producer time out, look up a leader, and fill its pipeline.
    pub(super) fn continue_pipeline(&mut self, client: ClientId) {
        let (now, node) = (self.timed.now(), Node::Client(client));
        let known = self.pipelines.sent.remove(&client).unwrap_or_default();
        let batches = self.numbering(client).into_iter().flat_map(|own| &own.batches);
        let in_flight = batches.filter(|batch| matches!(batch.attempt, Attempt::Sent(..)));
        let since = |key| (key, known.get(&key).copied().unwrap_or(now));
        let sent: BTreeMap<_, Instant> = in_flight.map(|batch| since((batch.record, batch.attempt))).collect();
        if sent.values().any(|since| *since + REQUEST_TIMEOUT <= now) {
            self.perform(&Action::Fire(node, Timer::Request));
        } else {
            self.pipelines.sent.insert(client, sent);
        }
        if self.application(client).is_some_and(|own| own.network.lookup.is_some()) {
            let brokers = self.timed.world.config().broker_ids();
            let serving: Vec<_> = brokers.filter(|id| self.serves(*id)).collect();
            if let Some(asked) = serving.get(self.pipelines.lookups % serving.len().max(1)) {
                self.pipelines.lookups += 1;
                self.perform(&Action::Fire(node, Timer::Lookup(*asked)));
            }
        }
        let next = |cluster: &Self| next_command(cluster.timed.world.config(), client, cluster.application(client)?);
        while let Some(command) = next(self).filter(|_| !self.guide.is_over()) {
            self.perform(&Action::Command(node, command));
        }
    }

    /// Returns true if a producer has records to write, and the leader of its oldest batch accepts them.
    pub(super) fn has_pipelined_work(&self, client: ClientId) -> bool {
        self.numbering(client).is_some_and(|own| match own.batches.first() {
            Some(oldest) => self.is_writable(oldest.partition),
            None => (own.taken as usize) < self.timed.world.config().records_of(client).len(),
        })
    }

    pub(super) fn application(&self, client: ClientId) -> Option<&Application> {
        match &self.client(client).work {
            Work::Application(own) => Some(own),
            Work::Producer { .. } | Work::Consumer(_) | Work::Relay(_) => None,
        }
    }

    fn numbering(&self, client: ClientId) -> Option<&Numbering> {
        let Job::Producer(numbering) = &self.application(client)?.job else {
            return None;
        };
        Some(numbering)
    }
}
