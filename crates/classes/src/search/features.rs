//! Reduces a state to features: small relations between a few nodes, without ids and absolute offsets.
//!
//! Most compare what one node believes with what another one has, because Kafka's safety rests on these beliefs. A state is rare if
//! one of its features is. There are only some thousand of them, so that a search can return to each many times.

use std::cmp::Ordering;
use std::hash::{BuildHasher, Hash};

use models::fact::Stored;
use models::metadata::PartitionState;
use models::terms::{BrokerId, Node, Partition};
use rustc_hash::FxBuildHasher;

use crate::action::{Api, Link};
use crate::cluster::{Call, CallStage, Cluster, Follower, Leadership, PartitionFields, Race, Replica};
use crate::run::Run;

/// What a feature is about. A search gives each subject the same share of its runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Subject {
    /// The controller's state of a partition, and its view of each replica.
    Controller,
    /// A log, compared with the leader's.
    Log,
    /// Requests in flight, compared with the state of their senders.
    Messages,
    /// A leader's metadata, compared with the controller's.
    Leader,
    /// A follower as the elected leader counts it, compared with the controller's ISR and ELR.
    Member,
    /// A follower as any leader remembers it, compared with its log and its process.
    Memory,
    /// The place of a stalled thread.
    Race,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Feature {
    pub(super) subject: Subject,
    hash: u64,
}

/// Adds the features of a run's state.
pub(super) fn collect(run: &Run<'_>, features: &mut Vec<Feature>) {
    let cluster = run.cluster();
    for (partition, state) in &cluster.partitions {
        let promises = run.ledger().promises(*partition);
        let mut view = View {
            cluster,
            partition: *partition,
            state,
            last_committed: promises.committed.values().next_back().map(|known| known.stored),
            features,
        };
        view.of_controller();
        for id in cluster.brokers.keys() {
            view.of_broker(*id, run.ledger().is_lossy(*id));
        }
        view.of_retries(run);
    }
}

/// One partition in a state.
struct View<'v> {
    cluster: &'v Cluster,
    partition: Partition,
    state: &'v PartitionState,
    last_committed: Option<Stored>,
    features: &'v mut Vec<Feature>,
}

/// The controller's view of one broker in a partition.
#[derive(Clone, Copy, PartialEq, Hash)]
enum Standing {
    InSync,
    Eligible,
    Outside,
}

impl<'v> View<'v> {
    fn add(&mut self, subject: Subject, relation: impl Hash) {
        let hash = FxBuildHasher.hash_one(relation);
        self.features.push(Feature { subject, hash });
    }

    fn of_controller(&mut self) {
        let state = self.state;
        let min_isr = usize::from(self.cluster.settings[&self.partition].min_isr);
        let sizes = [&state.isr, &state.elr].map(|list| list.len().min(2));
        let is_moving = !state.adding.is_empty() || !state.removing.is_empty();
        let are_enough = (state.isr.len() >= min_isr, state.isr.len() + state.elr.len() >= min_isr);
        let relation = (state.leader.is_some(), sizes, is_moving, are_enough, state.recovery);
        self.add(Subject::Controller, ("partition", relation));
    }

    fn of_broker(&mut self, id: BrokerId, is_lossy: bool) {
        let (broker, records) = (self.cluster.broker(id), self.cluster.records(id, self.partition));
        let is_complete = self.last_committed.is_none_or(|last| records.contains(&last));
        let is_chosen = self.state.leader == Some(id) || self.state.last_known_elr.contains(&id);
        let standing = (self.standing(id), is_chosen, self.state.replicas.contains(&id));
        let relation = (standing, is_complete, is_lossy, broker.is_active(), broker.is_up());
        self.add(Subject::Controller, ("replica", relation));
        for call in self.calls_of(id).filter(|call| call.stage == CallStage::Late) {
            self.add(Subject::Messages, ("late", call.link.api, broker.stage, broker.session));
        }
        let Some(replica) = self.cluster.replica(id, self.partition) else {
            return;
        };
        self.of_log(id, replica, records);
        if let Some(Race::Stalled { broker, method, .. }) = &self.cluster.race
            && *broker == id
        {
            let role = (replica.leadership.is_some(), self.epochs_behind(replica) > 0);
            self.add(Subject::Race, (method, role, replica.high_watermark < replica.end));
        }
        match &replica.leadership {
            Some(leadership) => self.of_leader(id, replica, leadership),
            None => self.of_fetches(id, replica),
        }
    }

    fn of_log(&mut self, id: BrokerId, replica: &Replica, records: &[Stored]) {
        let Some(leader) = self.state.leader else { return };
        let theirs = self.cluster.records(leader, self.partition);
        let to_leader = compare(records, theirs);
        let knows_commits = self
            .last_committed
            .is_none_or(|last| replica.high_watermark > last.offset);
        let is_informed = self.epochs_behind(replica) == 0;
        let is_electable = self.standing(id) != Standing::Outside;
        let relation = (
            leader == id,
            is_electable,
            is_informed,
            to_leader,
            knows_commits,
            replica.start.0 > 0,
        );
        self.add(Subject::Log, ("offsets", relation));
        let last_epoch = |records: &[Stored]| records.last().map(|last| last.epoch);
        let is_shared = theirs.iter().any(|stored| Some(stored.epoch) == last_epoch(records));
        let epochs = (
            last_epoch(records).cmp(&last_epoch(theirs)),
            is_shared,
            replica.epochs.len().min(3),
        );
        self.add(Subject::Log, ("epochs", to_leader, epochs));
    }

    /// Relates a follower's fetches in flight to its present state.
    fn of_fetches(&mut self, id: BrokerId, replica: &Replica) {
        let partition = self.partition;
        let own = |fields: &&PartitionFields| fields.partition == partition;
        for call in self.calls_of(id).filter(|call| call.link.api == Api::Fetch) {
            let asked = call.request.partitions.iter().find(own);
            let is_outdated = asked.is_some_and(|fields| fields.epoch != Some(replica.leader_epoch));
            let has_moved = asked.is_some_and(|fields| fields.offset != Some(replica.end));
            let got = call.response.partitions.iter().find(own);
            let got = got.map(|fields| (&fields.error, fields.records.is_empty(), fields.diverging_end.is_some()));
            let is_to_leader = replica.leader.map(Node::Broker) == Some(call.link.to);
            self.add(Subject::Messages, ("fetch", is_to_leader, is_outdated, has_moved, got));
        }
    }

    fn of_retries(&mut self, run: &Run<'_>) {
        let clients = run.setup().config().client_ids().filter_map(|id| run.client(id));
        let partition = self.partition;
        for client in clients.filter(|client| client.partition == partition && client.must_retry()) {
            let first = client.batch().map(|(records, _)| records[0]);
            let Some(leader) = self.state.leader else { continue };
            let stored = self.cluster.records(leader, partition).iter();
            let epoch = stored
                .filter(|own| Some(own.record) == first)
                .map(|own| own.epoch)
                .next();
            let is_of_this_epoch = epoch.map(|epoch| epoch == self.state.leader_epoch);
            self.add(
                Subject::Messages,
                ("retry", is_of_this_epoch, self.cluster.broker(leader).life > 1),
            );
        }
    }

    fn of_leader(&mut self, id: BrokerId, replica: &Replica, leadership: &Leadership) {
        let (broker, state) = (self.cluster.broker(id), self.state);
        let mandate = (state.leader == Some(id), self.epochs_behind(replica));
        let is_current = mandate == (true, 0);
        let is_informed = (
            replica.partition_epoch == state.partition_epoch,
            broker.applied == self.cluster.batches,
        );
        let proposal = (!leadership.proposal.is_empty()).then_some(leadership.proposal.len() > leadership.isr.len());
        let has_request = self.proposals_of(id).any(|call| call.stage != CallStage::Response);
        let has_enough = leadership.isr.len() >= usize::from(replica.min_isr);
        let minimum = (
            replica.min_isr.cmp(&self.cluster.settings[&self.partition].min_isr),
            has_enough,
        );
        if is_current {
            self.add(
                Subject::Leader,
                ("current", is_informed, proposal, has_request, minimum),
            );
        } else {
            self.add(
                Subject::Leader,
                ("earlier", mandate, has_request, has_enough, self.standing(id)),
            );
        }
        self.add(
            Subject::Leader,
            ("process", mandate, broker.stage, broker.is_active(), proposal),
        );
        for follower in &leadership.followers {
            let counted = (
                leadership.isr.contains(&follower.id),
                leadership.maximal_isr.contains(&follower.id),
            );
            if is_current && counted != (true, true) {
                self.of_member((id, replica), follower, (counted, is_informed));
            }
            let is_overrated = self.is_overrated(id, follower);
            let running = self.cluster.broker(follower.id).epoch;
            let is_of_this_life = follower.broker_epoch.map(|epoch| Some(epoch) == running);
            let is_pending = follower.end > Some(replica.high_watermark);
            if is_pending || is_overrated || is_of_this_life != Some(true) && follower.end.is_some() {
                let view = (is_overrated, is_pending, is_of_this_life, counted.1);
                let standing = (self.standing(id), self.standing(follower.id) == Standing::Outside);
                self.add(Subject::Memory, (mandate, view, standing));
            }
        }
    }

    /// Describes a follower that the leader does not have in its ISR.
    fn of_member(&mut self, (leader, replica): (BrokerId, &Replica), follower: &Follower, known: impl Hash) {
        let partition = self.partition;
        let is_proposed = self.proposals_of(leader).any(|call| {
            let mut parts = call.request.partitions.iter();
            call.stage != CallStage::Response
                && parts.any(|own| own.partition == partition && own.isr.contains(&follower.id))
        });
        let progress = follower
            .end
            .map(|end| (end >= replica.high_watermark, end == replica.end));
        let standing = self.standing(follower.id);
        self.add(
            Subject::Member,
            (known, standing, is_proposed, progress, follower.was_caught_up),
        );
    }

    /// Returns true if a leader believes that a follower has more of its records than it has.
    fn is_overrated(&self, leader: BrokerId, follower: &Follower) -> bool {
        let theirs = self.cluster.records(follower.id, self.partition);
        let believed = self.cluster.records(leader, self.partition).iter();
        let last = believed.take_while(|stored| Some(stored.offset) < follower.end).last();
        last.is_some_and(|stored| !theirs.contains(stored))
    }

    fn calls_of(&self, id: BrokerId) -> impl Iterator<Item = &'v Call> + use<'v> {
        self.cluster
            .calls
            .values()
            .filter(move |call| call.link.from == Node::Broker(id))
    }

    fn proposals_of(&self, id: BrokerId) -> impl Iterator<Item = &'v Call> + use<'v> {
        let link = Link {
            from: Node::Broker(id),
            to: Node::Controller,
            api: Api::AlterPartition,
        };
        self.calls_of(id).filter(move |call| call.link == link)
    }

    fn standing(&self, id: BrokerId) -> Standing {
        match (self.state.isr.contains(&id), self.state.elr.contains(&id)) {
            (true, _) => Standing::InSync,
            (false, true) => Standing::Eligible,
            (false, false) => Standing::Outside,
        }
    }

    fn epochs_behind(&self, replica: &Replica) -> u16 {
        self.state.leader_epoch.0.saturating_sub(replica.leader_epoch.0).min(2)
    }
}

/// Returns whether a log is shorter or longer than another, and whether the two differ at some offset.
fn compare(own: &[Stored], other: &[Stored]) -> (Ordering, bool) {
    let end = |records: &[Stored]| records.last().map(|last| last.offset);
    let differs = |stored: &Stored| {
        other
            .iter()
            .any(|theirs| theirs.offset == stored.offset && theirs != stored)
    };
    (end(own).cmp(&end(other)), own.iter().any(differs))
}
