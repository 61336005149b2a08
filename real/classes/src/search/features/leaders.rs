//! The features of what a leader believes about its mandate and its followers.

use models::fact::Stored;
use models::terms::ids::BrokerId;

use super::{Subject, View, metadata_of, records_for};
use crate::action::Api;
use crate::cluster::{Call, CallStage, Follower, Leadership, Replica};

/// A replica that acts as the leader.
#[derive(Clone, Copy)]
struct Leader<'l> {
    id: BrokerId,
    replica: &'l Replica,
    leadership: &'l Leadership,
    /// Whether the controller has elected it, and how many later leader epochs it has missed.
    mandate: (bool, u32),
}

impl Leader<'_> {
    fn is_current(self) -> bool {
        self.mandate == (true, 0)
    }

    /// Returns true if it would commit a record that its ISR has.
    fn has_enough(self) -> bool {
        let replicas = self.leadership.followers.len() + 1;
        self.leadership.isr.len() >= replicas.min(self.replica.min_isr.into())
    }
}

impl<'v> View<'v> {
    pub(super) fn of_leader(&mut self, id: BrokerId) {
        let replica = self.cluster.replica(id, self.partition);
        let Some((replica, leadership)) = replica.and_then(|own| Some((own, own.leadership.as_ref()?))) else {
            return;
        };
        let leader = Leader {
            id,
            replica,
            leadership,
            mandate: (self.state.leader == Some(id), self.epochs_behind(replica)),
        };
        self.of_mandate(leader);
        for follower in &leadership.followers {
            if leader.is_current() && !leadership.isr.contains(&follower.id) {
                self.of_member(leader, follower);
            }
            self.of_memory(leader, follower);
        }
    }

    fn of_mandate(&mut self, leader: Leader<'_>) {
        let (broker, leadership) = (self.cluster.broker(leader.id), leader.leadership);
        let proposal = (!leadership.proposal.is_empty()).then_some(leadership.proposal.len() > leadership.isr.len());
        let has_request = self.proposals_of(leader.id).next().is_some();
        let ending = Some(metadata_of(leader.id));
        if leader.is_current() {
            let minimum = leader
                .replica
                .min_isr
                .cmp(&self.cluster.settings[&self.partition].min_isr);
            let knowledge = (self.is_informed(leader), minimum);
            let relation = ("current", knowledge, proposal, has_request, leader.has_enough());
            self.add_risk(Subject::Leader, relation, &[minimum.is_ne()], ending.clone());
        } else {
            let standing = self.standing(leader.id);
            let relation = ("earlier", leader.mandate, has_request, leader.has_enough(), standing);
            self.add_risk(Subject::Leader, relation, &[leader.has_enough()], ending.clone());
        }
        let relation = ("process", leader.mandate, broker.stage, broker.is_active(), proposal);
        self.add_risk(Subject::Leader, relation, &[], ending);
    }

    /// Describes a follower that the elected leader does not have in its ISR.
    fn of_member(&mut self, leader: Leader<'_>, follower: &Follower) {
        let (replica, id) = (leader.replica, follower.id);
        let is_counted = leader.leadership.maximal_isr.contains(&id);
        let is_proposed = self.proposals_of(leader.id).any(|call| {
            let mut parts = call.request.partitions.iter();
            parts.any(|own| own.partition == self.partition && own.isr.contains(&id))
        });
        let progress = follower
            .end
            .map(|end| (end >= replica.high_watermark, end == replica.end));
        let (is_informed, has_enough) = (self.is_informed(leader), leader.has_enough());
        let view = (is_counted, is_informed, has_enough, progress, follower.was_caught_up);
        let is_behind = follower.end != Some(replica.end);
        let is_ahead = |other: &Follower| other.end > Some(replica.high_watermark);
        let mut members = leader
            .leadership
            .followers
            .iter()
            .filter(|own| leader.leadership.isr.contains(&own.id));
        let holds_commit_back = replica.high_watermark < replica.end && members.all(is_ahead);
        let dangers = [
            self.is_electable(id) || is_proposed,
            has_enough && (is_behind || !is_counted),
            holds_commit_back,
        ];
        let ending = if is_informed == (true, true) {
            records_for(id, leader.id)
        } else {
            metadata_of(leader.id)
        };
        let relation = (view, self.standing(id), is_proposed, holds_commit_back);
        self.add_risk(Subject::Member, relation, &dangers, Some(ending));
    }

    /// Describes what a leader remembers of a follower's last fetch, if that can still commit a record or is no longer true.
    fn of_memory(&mut self, leader: Leader<'_>, follower: &Follower) {
        let believed = self.cluster.records(leader.id, self.partition).iter();
        let last = believed.take_while(|stored| Some(stored.offset) < follower.end).last();
        let lacks = |id: BrokerId, stored: &Stored| !self.cluster.records(id, self.partition).contains(stored);
        let is_overrated = last.is_some_and(|stored| lacks(follower.id, stored));
        let is_pending = follower.end > Some(leader.replica.high_watermark);
        let running = self.cluster.broker(follower.id).epoch;
        let is_of_this_life = follower.broker_epoch.map(|epoch| Some(epoch) == running);
        if !is_pending && !is_overrated && (is_of_this_life == Some(true) || follower.end.is_none()) {
            return;
        }
        // The follower is going to truncate a record that the elected leader lacks.
        let is_doomed = last
            .zip(self.state.leader)
            .is_some_and(|(stored, elected)| lacks(elected, stored));
        let is_counted = leader.leadership.maximal_isr.contains(&follower.id);
        let view = (is_overrated, is_doomed, is_pending, is_of_this_life, is_counted);
        let standing = (self.standing(leader.id), self.is_electable(follower.id));
        let can_matter = is_pending && is_counted && self.is_electable(leader.id) && self.is_electable(follower.id);
        let dangers = [can_matter, is_doomed || is_overrated, is_overrated];
        let relation = (leader.mandate, view, standing);
        self.add_risk(Subject::Memory, relation, &dangers, Some(metadata_of(leader.id)));
    }

    /// Returns whether a leader has the controller's partition epoch, and whether it has all metadata.
    fn is_informed(&self, leader: Leader<'_>) -> (bool, bool) {
        (
            leader.replica.partition_epoch == self.state.partition_epoch,
            self.cluster.broker(leader.id).applied == self.cluster.batches,
        )
    }

    /// Returns the proposals of a broker that the controller has not handled yet.
    fn proposals_of(&self, id: BrokerId) -> impl Iterator<Item = &'v Call> + use<'v> {
        let calls = self.calls_of(id);
        calls.filter(|call| call.link.api == Api::AlterPartition && call.stage != CallStage::Response)
    }
}
