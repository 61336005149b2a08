//! Repeats the inputs of a session in a new cluster.

use models::message::Relayed;
use sim_cluster::Cluster;
use sim_core::{Instant, Span};
use sim_formats::scenario::schema::Scenario;

use crate::Error;
use crate::input::{self, Input, execute, open_cluster};
use crate::recorder::Header;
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
    /// The time of the last digest that agrees, if a later one does not.
    pub(super) differs_from: Option<Span>,
    agreed_until: Span,
    /// False in format 1, whose server has run the coordinators itself.
    has_coordinators: bool,
}

impl<'s> Replay<'s> {
    pub(super) fn new(scenario: &Scenario, header: &Header, inputs: &'s [(Span, Input)]) -> Result<Self, Error> {
        let (mut cluster, _) = open_cluster(scenario, header.seed).map_err(Error)?;
        let has_coordinators = header.session > 1;
        if has_coordinators {
            input::serve_clients(&mut cluster, header.generation.unwrap_or(0));
        }
        Ok(Self {
            begin: cluster.now(),
            cluster,
            inputs,
            next: 0,
            dropped_steps: 0,
            records: 0,
            transfers: 0,
            differs_from: None,
            agreed_until: Span::ZERO,
            has_coordinators,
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
        self.cluster.take_replies();
        self.cluster.take_entries();
        Ok(true)
    }

    /// Returns false if an input names something that the cluster does not have.
    fn apply(&mut self, input: &Input) -> bool {
        let now = self.time();
        let cluster = &mut self.cluster;
        let fits = match input {
            // After a fault has moved, a request may reach a broker that is down or suspended.
            Input::Relay(to, ..) | Input::Request(to, ..)
                if life(cluster.world(), *to).is_some_and(|life| !is_serving(life)) =>
            {
                return true;
            }
            Input::Relay(to, partition, request) => cluster.relay(*to, *partition, *request),
            Input::Request(to, partition, request) => {
                self.has_coordinators && cluster.request(*to, *partition, (**request).clone()).is_some()
            }
            Input::Clock(time_us) => {
                input::set_clock(cluster, *time_us);
                true
            }
            Input::ProducerId(broker) => cluster.new_producer_id(*broker) >= 0,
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
            Input::Digest(recorded) => {
                if *recorded == input::digest(cluster) {
                    self.agreed_until = now;
                } else {
                    self.differs_from = self.differs_from.or(Some(self.agreed_until));
                }
                true
            }
            Input::Time | Input::Client(_) | Input::End => true,
        };
        if self.has_coordinators && matches!(input, Input::Admin(_) | Input::Command(_)) {
            input::finish_command(cluster);
        }
        let written = input.written();
        let has_read = matches!(input, Input::Relay(_, _, Relayed::Read { records_max: 1.., .. }));
        self.records += written.map_or(0, |(.., count)| count as usize);
        self.transfers += usize::from(written.is_some() || has_read);
        fits
    }
}
