//! The features of the messages in flight, which may have become outdated since they were sent.

use models::terms::ids::{BrokerId, Node, Offset};

use super::{Subject, View, arrival};
use crate::action::Api;
use crate::cluster::{Call, CallStage, Message, PartitionFields, Replica};

impl View<'_> {
    pub(super) fn of_messages(&mut self, id: BrokerId) {
        let (broker, replica) = (self.cluster.broker(id), self.cluster.replica(id, self.partition));
        for call in self.calls_of(id) {
            match (call.link.api, call.stage, replica) {
                (Api::AlterPartition, CallStage::Request | CallStage::Late, _) => self.of_proposal(call, replica),
                (Api::AlterPartition, CallStage::Response, Some(replica)) => self.of_decision(call, replica),
                (Api::Fetch, CallStage::Late, _) => self.of_late_fetch(id, call),
                (api, CallStage::Late, _) => {
                    let relation = ("late", api, broker.stage, broker.session);
                    self.add_risk(Subject::Messages, relation, &[], arrival(call));
                }
                (Api::Fetch, _, Some(replica)) => self.of_fetch(call, replica),
                _ => {}
            }
        }
    }

    /// Relates a proposal to what the controller and its sender have now.
    fn of_proposal(&mut self, call: &Call, sender: Option<&Replica>) {
        let (Some(proposal), state) = (self.fields(&call.request), self.state) else {
            return;
        };
        let is_of_this_leader = proposal.epoch == Some(state.leader_epoch);
        let is_current = proposal.partition_epoch == Some(state.partition_epoch);
        let leadership = sender.and_then(|own| own.leadership.as_ref());
        let is_awaited = leadership.is_some_and(|own| own.proposal == proposal.isr);
        let added = || proposal.isr.iter().filter(|id| !state.isr.contains(id));
        let (adds, adds_incomplete) = (added().next().is_some(), added().any(|id| !self.is_complete(*id)));
        let adds_active = added().all(|id| self.cluster.broker(*id).is_active());
        let epochs = (is_of_this_leader, is_current);
        let relation = (
            "request",
            call.stage,
            epochs,
            is_awaited,
            adds,
            adds_incomplete,
            adds_active,
        );
        let is_outdated = !is_awaited || !is_current || call.stage == CallStage::Late;
        let dangers = [
            is_of_this_leader && (adds || is_outdated),
            adds && is_outdated || adds_incomplete,
            adds_incomplete,
            adds_active,
        ];
        self.add_risk(Subject::Proposal, relation, &dangers, arrival(call));
    }

    /// Relates the response to a proposal to what its receiver has now.
    fn of_decision(&mut self, call: &Call, receiver: &Replica) {
        let (Some(proposal), Some(decision)) = (self.fields(&call.request), self.fields(&call.response)) else {
            return;
        };
        let is_outdated = proposal.partition_epoch != Some(receiver.partition_epoch);
        let epochs = (proposal.epoch == Some(receiver.leader_epoch), is_outdated);
        let sizes = receiver
            .leadership
            .as_ref()
            .map(|own| own.isr.len().cmp(&proposal.isr.len()));
        let has_other_isr = receiver.leadership.as_ref().is_some_and(|own| own.isr != decision.isr);
        let relation = ("response", &decision.error, epochs, sizes, has_other_isr);
        self.add_risk(
            Subject::Proposal,
            relation,
            &[is_outdated, has_other_isr],
            arrival(call),
        );
    }

    /// Relates a fetch without a connection to the log and the process of its follower.
    fn of_late_fetch(&mut self, id: BrokerId, call: &Call) {
        let Some(asked) = self.fields(&call.request) else {
            return;
        };
        let (broker, records) = (self.cluster.broker(id), self.cluster.records(id, self.partition));
        let is_of_this_epoch = asked.epoch == Some(self.state.leader_epoch);
        let confirms = asked.offset > Some(self.last_committed.map_or(Offset::ZERO, |last| last.offset.plus(1)));
        let claims_more = asked.offset > Some(records.last().map_or(Offset::ZERO, |last| last.offset.plus(1)));
        let process = (broker.is_up(), call.request.broker_epoch == broker.epoch);
        let relation = (
            "late fetch",
            is_of_this_epoch,
            confirms,
            claims_more,
            process,
            self.is_electable(id),
        );
        let dangers = [is_of_this_epoch && confirms, claims_more, broker.is_up()];
        self.add_risk(Subject::Messages, relation, &dangers, arrival(call));
    }

    /// Relates a fetch to the present state of its follower.
    fn of_fetch(&mut self, call: &Call, follower: &Replica) {
        let asked = self.fields(&call.request);
        let is_outdated = asked.is_some_and(|fields| fields.epoch != Some(follower.leader_epoch));
        let has_moved = asked.is_some_and(|fields| fields.offset != Some(follower.end));
        let got = self.fields(&call.response);
        let got = got.map(|fields| (&fields.error, fields.records.is_empty(), fields.diverging_end.is_some()));
        let is_to_leader = follower.leader.map(Node::Broker) == Some(call.link.to);
        let news = (
            self.epochs_behind(follower) > 0,
            self.state.leader.map(Node::Broker) == Some(call.link.from),
        );
        let relation = ("fetch", is_to_leader, is_outdated, has_moved, news, got);
        let dangers = [is_outdated || has_moved || news.0];
        self.add_risk(Subject::Messages, relation, &dangers, arrival(call));
    }

    fn fields<'m>(&self, message: &'m Message) -> Option<&'m PartitionFields> {
        message.partitions.iter().find(|own| own.partition == self.partition)
    }
}
