//! Repeats the inputs of a session in a new cluster.

use models::message::Relayed;
use sim_cluster::Cluster;
use sim_core::{Instant, Span};
use sim_formats::scenario::schema::Scenario;

use crate::Error;
use crate::input::{Input, execute, open_cluster};
use crate::simulation::{is_serving, life};

/// The longest wait in one piece. A cluster would skip the idle time of long ones, which a server never does.
const WAIT_MAX: Span = Span::from_ms(250);
/// A time that no session reaches.
pub(super) const NEVER: Span = Span::from_s(100 * 365 * 24 * 3_600);

/// A cluster at some time of a session.
pub(super) struct Replay<'s> {
    pub(super) cluster: Cluster<'static>,
    begin: Instant,
    inputs: &'s [(Span, Input)],
    /// The index of the next input.
    next: usize,
    /// The number of steps that the cluster has dropped.
    dropped_steps: usize,
    /// The number of records that clients have written.
    pub(super) records: usize,
    /// The number of requests that have written or read records.
    pub(super) transfers: usize,
}

impl<'s> Replay<'s> {
    pub(super) fn new(scenario: &Scenario, seed: u64, inputs: &'s [(Span, Input)]) -> Result<Self, Error> {
        let (cluster, _) = open_cluster(scenario, seed).map_err(Error)?;
        Ok(Self {
            begin: cluster.now(),
            cluster,
            inputs,
            next: 0,
            dropped_steps: 0,
            records: 0,
            transfers: 0,
        })
    }

    pub(super) fn time(&self) -> Span {
        self.cluster.now().saturating_since(self.begin)
    }

    /// Returns the number of steps since the start.
    pub(super) fn steps(&self) -> usize {
        self.dropped_steps + self.cluster.decisions().len()
    }

    /// Drops the steps so far. The step of a later violation counts from here.
    pub(super) fn drop_steps(&mut self) {
        self.dropped_steps = self.steps();
        self.cluster.forget_steps();
    }

    /// Applies the next input, or waits a little for it. Returns false at the end of the session, and at the time `limit`.
    pub(super) fn advance(&mut self, limit: Span) -> Result<bool, Error> {
        let Some((time, input)) = self.inputs.get(self.next).filter(|_| self.time() < limit) else {
            return Ok(false);
        };
        if self.time() < *time {
            self.cluster
                .wait(limit.min(*time).saturating_sub(self.time()).min(WAIT_MAX));
        } else if self.apply(input) {
            self.next += 1;
        } else {
            let line = self.next + 2;
            return Err(Error(format!("line {line} of the session does not fit its cluster")));
        }
        self.cluster.take_responses();
        self.cluster.take_entries();
        Ok(true)
    }

    /// Returns false if an input names something that the cluster does not have.
    fn apply(&mut self, input: &Input) -> bool {
        let cluster = &mut self.cluster;
        match input {
            // After a fault has moved, a request may reach a broker that is down or suspended.
            Input::Relay(to, ..) if life(cluster.world(), *to).is_some_and(|life| !is_serving(life)) => true,
            Input::Relay(to, partition, request) => {
                if let Relayed::Produce { count, .. } = request {
                    self.records += *count as usize;
                }
                let transfers = matches!(
                    request,
                    Relayed::Produce { .. } | Relayed::Read { records_max: 1.., .. }
                );
                self.transfers += usize::from(transfers);
                cluster.relay(*to, *partition, *request)
            }
            // A refusal was the same in the session.
            Input::Admin(request) => {
                let count = cluster.world().config().partitions.len();
                let fits = request
                    .partition()
                    .is_none_or(|partition| usize::from(partition.0) < count);
                fits.then(|| cluster.administer(request)).is_some()
            }
            Input::Command(text) => {
                let _ = execute(cluster, text);
                true
            }
            Input::Time => true,
        }
    }
}
