//! Writes the markers of transactions to the leaders of their partitions. Kafka: `TransactionMarkerChannelManager`.
//!
//! Differs from Kafka: the request to another broker takes no time. It waits while the link is cut.

use std::time::{Duration, Instant};

use models::coordinator::group::Response;
use models::coordinator::txn::Marker;
use models::coordinator::{CoordinatorError, TopicPartition};
use models::message::{Acks, Msg};
use sim_cluster::outside::OFFSETS_TOPIC;

use super::{APPEND_TIMEOUT, Pending, Place};
use crate::batch::Batch;
use crate::edge::Edge;
use crate::simulation::Ticket;
use crate::store::Stored;

/// The pause before a coordinator repeats a marker that a leader has refused.
const BACKOFF: Duration = Duration::from_millis(100);

/// A marker that is repeated until it is replicated.
pub(super) struct MarkerWrite {
    pub(super) partition: TopicPartition,
    pub(super) marker: Marker,
    stage: Stage,
}

enum Stage {
    /// The next attempt is at this time.
    Due(Instant),
    /// A leader has got the marker at this time.
    Sent(Place, Ticket, Instant),
    /// The groups with offsets of the transaction have got the marker.
    Groups(Vec<Pending<Response>>),
}

impl MarkerWrite {
    pub(super) fn new(partition: TopicPartition, marker: Marker, now: Instant) -> Self {
        Self {
            partition,
            marker,
            stage: Stage::Due(now),
        }
    }

    /// Returns the result, as soon as there is one. `own` is the partition of the coordinator.
    pub(super) fn poll(&mut self, edge: &mut Edge, own: Place, now: Instant) -> Option<Result<(), CoordinatorError>> {
        let (simulation, broker) = (&edge.simulation, own.0);
        let found = simulation.partition(simulation.controlled(), &self.partition.topic, self.partition.partition);
        let Ok(partition) = found else {
            return Some(Ok(()));
        };
        let leader = simulation.reachable_leader(broker, partition).map(|id| (id, partition));
        if matches!(self.stage, Stage::Due(at) if at <= now) {
            let epoch = simulation.replica(broker, own.1)?.leader_epoch.0.into();
            let place = leader.filter(|place| simulation.leaders_log(*place).is_some())?;
            self.stage = match self.partition.topic == OFFSETS_TOPIC {
                true => Stage::Groups(edge.end_pending_offsets(place, self.marker, now).ok()?),
                false => match edge.write_marker(place, self.marker, epoch, now) {
                    Ok(ticket) => Stage::Sent(place, ticket, now),
                    Err(error) => return Some(Err(error)),
                },
            };
        }
        let is_written = match &self.stage {
            Stage::Due(_) => return None,
            Stage::Sent(place, ticket, sent) => match ticket.get() {
                None if leader == Some(*place) && now < *sent + APPEND_TIMEOUT => return None,
                response => matches!(response, Some(Msg::Produced { result: Ok(_), .. })),
            },
            Stage::Groups(pending) => {
                let responses: Vec<&Response> = pending.iter().map(|one| one.get()).collect::<Option<_>>()?;
                responses.iter().all(|response| **response == Response::Done)
            }
        };
        self.stage = Stage::Due(now + BACKOFF);
        is_written.then_some(Ok(()))
    }
}

impl Edge {
    /// Passes a marker to a leader, unless its log has a later epoch of the producer or of the coordinator.
    pub(crate) fn write_marker(
        &mut self,
        place: Place,
        marker: Marker,
        coordinator_epoch: i32,
        now: Instant,
    ) -> Result<Ticket, CoordinatorError> {
        let entry = self.producers_of(place).entry(marker.producer.id);
        entry.check_marker(marker.producer.epoch, Some(coordinator_epoch))?;
        let batch = Batch::of_marker(marker, coordinator_epoch, self.calendar.at(now));
        Ok(self.write(place, Stored::Batch(batch), Acks::All))
    }
}
