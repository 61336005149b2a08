//! Follows the changes of an ISR: lag timeouts, proposals and their responses. Reports of directories share their connection in the model.

use models::message::{AlterPartition, Altered, Msg};
use models::metadata::{PartitionState, Recovery};
use models::state::log::Log;
use models::state::replica::Leading;
use models::terms::Lane;
use models::terms::ids::{BrokerId, Node, Partition};
use sim_core::Arrival;

use super::compare::{normalised, sorted};
use super::mapping::{Mapping, ROUNDS_MAX};
use super::{Bridge, Cause};
use crate::action::{Action, Api, Link};
use crate::cluster::{Call, CallStage, Follower, PartitionFields, PendingId, Replica};

impl Mapping<'_, '_> {
    pub(super) fn lag(&mut self, leader: BrokerId, partition: Partition, follower: BrokerId) {
        // The model forgets a timeout that cannot lead to a proposal, whereas Kafka would act on it at its next check of the ISR.
        let is_blocked = self
            .before
            .replica(leader, partition)
            .is_some_and(|own| own.unanswered.is_some())
            || self
                .before
                .leading(leader, partition)
                .is_none_or(|own| own.pending.is_some());
        if is_blocked {
            return;
        }
        let replica = self.kafka.cluster().replica(leader, partition);
        if replica.is_some_and(|own| overdue_members(own).any(|member| member.id != follower)) {
            self.memory.suspects.add(Cause::SeveralLagging, leader, partition);
        }
        self.kafka.take(&Action::lag(leader, partition, follower));
    }

    /// Kafka's high watermark also waits for a follower outside the ISR that was caught up within `replica.lag.time.max.ms`. That
    /// time passes before the step in which the model's high watermark overtakes such a follower.
    pub(super) fn pass_lag_times(&mut self) {
        let mut lags = Vec::new();
        for (leader, partition, replica, leadership) in self.kafka.cluster().leaders() {
            let high_watermark = self.after.log(leader, partition).map(Log::high_watermark);
            // The same step checks the ISR, which must not remove a member.
            let would_shrink = leadership.proposal.is_empty() && overdue_members(replica).next().is_some();
            if high_watermark <= Some(replica.high_watermark) || would_shrink {
                continue;
            }
            // The step itself can end the wait for a follower, by dropping a proposal. The check removes none while one is pending.
            let counted = self.after.leading(leader, partition).map(Leading::maximal_isr);
            let is_ignored = |id: &BrokerId| counted.as_ref().is_some_and(|isr| !isr.contains(id));
            let is_safe = |id: &BrokerId| !leadership.proposal.is_empty() || !leadership.isr.contains(id);
            let behind = leadership
                .followers
                .iter()
                .filter(|own| own.was_caught_up && own.end < high_watermark);
            let awaited = behind
                .filter(|own| is_ignored(&own.id) && is_safe(&own.id) && self.after.image(leader).is_active(own.id));
            for follower in awaited {
                // The end of the lag time does not make Kafka check its high watermark, and neither does metadata that it has
                // applied already, in one batch with that of another partition.
                if follower.end <= Some(replica.high_watermark) && self.is_ahead_in_metadata(leader) {
                    self.memory.suspects.add(Cause::AwaitedFollower, leader, partition);
                }
                lags.push(Action::lag(leader, partition, follower.id));
            }
        }
        for lag in &lags {
            self.kafka.bridge(Bridge::LagTime, lag);
        }
    }

    /// Returns true if the step delivers metadata to a broker, and Kafka's broker has applied that already.
    fn is_ahead_in_metadata(&self, id: BrokerId) -> bool {
        let end = self.memory.metadata.get(&id).and_then(|ends| ends.front());
        let is_applied = end.is_some_and(|end| *end <= self.kafka.cluster().broker(id).applied);
        is_applied && self.before.image(id) != self.after.image(id)
    }

    pub(super) fn deliver_proposal(&mut self, leader: BrokerId, proposal: &AlterPartition, arrival: Arrival) {
        let link = Link::to_controller(leader, Api::AlterPartition);
        let call = match arrival {
            Arrival::InOrder => self.send_proposal(leader, proposal),
            Arrival::Overdue => self
                .kafka
                .find(link, CallStage::Late, |call| has_proposal(call, proposal)),
        };
        if let Some(call) = call {
            self.note_shared_request(leader, call);
            self.kafka.advance(call);
            self.note_recovery(leader, proposal.partition);
        }
    }

    /// Notes a proposal that has led to an unclean election, if the two controllers agree on all but the recovery state.
    fn note_recovery(&mut self, leader: BrokerId, partition: Partition) {
        let state = self.after.metadata().partition(partition);
        let Some(state) = state.filter(|own| own.leader != Some(leader) && own.recovery == Recovery::Recovering) else {
            return;
        };
        let recovered = PartitionState {
            recovery: Recovery::Recovered,
            ..normalised(state)
        };
        if recovered == normalised(&self.kafka.cluster().partitions[&partition]) {
            self.memory.suspects.add(Cause::ReportedRecovery, leader, partition);
        }
    }

    pub(super) fn deliver_decision(&mut self, leader: BrokerId, response: &Altered) {
        let link = Link::to_controller(leader, Api::AlterPartition);
        let fits = |call: &Call| {
            fields_of(call, response.partition).is_some_and(|own| own.epoch == Some(response.to.leader_epoch))
        };
        if let Some(call) = self.kafka.find(link, CallStage::Response, fits) {
            self.note_shared_request(leader, call);
            self.kafka.advance(call);
        }
    }

    pub(super) fn delay_proposal(&mut self, leader: BrokerId, proposal: &AlterPartition) {
        if let Some(call) = self.send_proposal(leader, proposal) {
            self.kafka.delay(call);
        }
    }

    pub(super) fn reset_proposal(&mut self, leader: BrokerId, partition: Partition) {
        let link = Link::to_controller(leader, Api::AlterPartition);
        if let Some((call, _)) = self.kafka.awaited(link, |call| fields_of(call, partition).is_some()) {
            self.note_shared_request(leader, call);
            self.kafka.reset(call);
        }
    }

    /// Completes each request that the model no longer has. After a disconnect, Kafka repeats even a proposal that metadata has dropped.
    pub(super) fn flush_dropped_proposals(&mut self) {
        for leader in self.after.config().broker_ids() {
            for _ in 0..ROUNDS_MAX {
                let found = self
                    .kafka
                    .awaited(Link::to_controller(leader, Api::AlterPartition), |_| true);
                let Some((id, call)) = found.filter(|(_, call)| !self.is_in_flight(leader, call)) else {
                    break;
                };
                if call.stage == CallStage::Request {
                    for fields in &call.request.partitions {
                        self.memory
                            .suspects
                            .add(Cause::RepeatedProposal, leader, fields.partition);
                    }
                    self.kafka.note(Bridge::RepeatedProposal);
                }
                self.kafka.advance(id);
            }
        }
    }

    /// The model's broker reports a directory with all new metadata, and Kafka's does so once. So only the first report counts.
    pub(super) fn deliver_directory(&mut self, id: BrokerId, partition: Partition, arrival: Arrival) {
        let (before, after) = (self.before.metadata(), self.after.metadata());
        let is_placed_anew = !before.is_placed(partition, id) && after.is_placed(partition, id);
        if !is_placed_anew && before.directory_of(partition, id) == after.directory_of(partition, id) {
            return;
        }
        // The request for the previous partition has had this directory, too.
        if self.memory.reporting == Some(id) {
            return;
        }
        self.note_reused_epoch(id);
        for other in self
            .after
            .config()
            .hosted(id)
            .filter(|other| !after.is_placed(*other, id))
        {
            self.memory.suspects.add(Cause::SharedRequest, id, other);
        }
        let late = self.kafka.find(
            Link::to_controller(id, Api::AssignReplicasToDirs),
            CallStage::Late,
            |_| true,
        );
        let call = match arrival {
            Arrival::InOrder => self.send_directories(id).or(late),
            Arrival::Overdue => late.or_else(|| self.send_directories(id)),
        };
        if let Some(call) = call {
            self.kafka.exchange(call);
            self.memory.reporting = Some(id);
        }
    }

    pub(super) fn delay_directories(&mut self, id: BrokerId) {
        if let Some(call) = self.send_directories(id) {
            self.kafka.delay(call);
        }
    }

    /// Returns the report of directories that a broker has in flight, or sends again after a disconnect.
    fn send_directories(&mut self, id: BrokerId) -> Option<PendingId> {
        let link = Link::to_controller(id, Api::AssignReplicasToDirs);
        if let Some(call) = self.kafka.find(link, CallStage::Closed, |_| true) {
            self.kafka.advance(call);
        }
        self.kafka.find(link, CallStage::Request, |_| true)
    }

    /// Returns true if the model has a request, a response or a disconnect in flight that corresponds to a call.
    fn is_in_flight(&self, leader: BrokerId, call: &Call) -> bool {
        call.request.partitions.iter().any(|fields| {
            let (broker, lane) = (Node::Broker(leader), Lane::Alter(fields.partition));
            let requests = self.after.messages(broker, Node::Controller, lane);
            let is_sent = |request: &Msg| matches!(request, Msg::AlterPartition(own) if has_proposal(call, own));
            let responses = self.after.queue(Node::Controller, broker, lane);
            requests.iter().any(is_sent) || responses.is_some_and(|queue| !queue.is_idle())
        })
    }

    /// Lets a leader go on until a request with this proposal is in flight. Returns `None` if another request is in its way.
    fn send_proposal(&mut self, leader: BrokerId, proposal: &AlterPartition) -> Option<PendingId> {
        let link = Link::to_controller(leader, Api::AlterPartition);
        for _ in 0..ROUNDS_MAX {
            let (id, call) = self.kafka.awaited(link, |_| true)?;
            match call.stage {
                CallStage::Request if has_proposal(call, proposal) => return Some(id),
                CallStage::Closed => self.kafka.advance(id),
                _ => {
                    if call
                        .request
                        .partitions
                        .iter()
                        .any(|own| own.partition != proposal.partition)
                    {
                        self.memory
                            .suspects
                            .add(Cause::SharedRequest, leader, proposal.partition);
                    }
                    return None;
                }
            }
        }
        None
    }

    fn note_shared_request(&mut self, leader: BrokerId, id: PendingId) {
        let partitions = self.kafka.call(id).map_or(&[][..], |call| &call.request.partitions);
        for fields in partitions.iter().filter(|_| partitions.len() > 1) {
            self.memory.suspects.add(Cause::SharedRequest, leader, fields.partition);
        }
    }
}

/// Returns the members of the ISR that the next check of a leader would remove.
fn overdue_members(replica: &Replica) -> impl Iterator<Item = &Follower> {
    replica.leadership.iter().flat_map(move |leadership| {
        let members = leadership
            .followers
            .iter()
            .filter(|own| leadership.isr.contains(&own.id));
        members.filter(move |own| !own.was_caught_up && own.end != Some(replica.end))
    })
}

fn fields_of(call: &Call, partition: Partition) -> Option<&PartitionFields> {
    call.request.partitions.iter().find(|own| own.partition == partition)
}

fn has_proposal(call: &Call, proposal: &AlterPartition) -> bool {
    fields_of(call, proposal.partition).is_some_and(|fields| {
        let epochs = (Some(proposal.leader_epoch), Some(proposal.partition_epoch));
        (fields.epoch, fields.partition_epoch) == epochs && fields.isr == sorted(proposal.isr.iter().map(|(id, _)| *id))
    })
}
