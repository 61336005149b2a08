//! Reduces a state to features: small relations between a few nodes, without ids and absolute offsets. None is about a known defect.
//!
//! A state is rare if one of its features is. There are some thousand of them, where whole states would never repeat.

use std::cmp::Ordering;
use std::hash::{BuildHasher, Hash};

use models::fact::Stored;
use models::metadata::PartitionState;
use models::terms::{BrokerId, Node, Partition};
use rustc_hash::FxBuildHasher;

use crate::action::{Api, Link};
use crate::cluster::{CallStage, Cluster, Leadership, Race, Replica};
use crate::run::Run;

/// The hash of a feature.
pub(super) type Feature = u64;

/// Adds the features of a run's state.
pub(super) fn collect(run: &Run<'_>, features: &mut Vec<Feature>) {
    let cluster = run.cluster();
    let mut out = Features(features);
    for (partition, state) in &cluster.partitions {
        let promises = run.ledger().promises(*partition);
        let view = View {
            cluster,
            partition: *partition,
            state,
            last_committed: promises.committed.values().next_back().map(|known| known.stored),
        };
        view.of_controller(&mut out);
        for id in cluster.brokers.keys() {
            view.of_replica(*id, run.ledger().is_lossy(*id), &mut out);
        }
    }
    for (leader, partition, replica, leadership) in cluster.leaders() {
        let view = View {
            cluster,
            partition,
            state: &cluster.partitions[&partition],
            last_committed: None,
        };
        view.of_leader(leader, replica, leadership, &mut out);
    }
    for broker in cluster.brokers.values() {
        let is_registered = broker
            .registration
            .map(|(epoch, state)| (Some(epoch) == broker.epoch, state));
        out.add((
            "process",
            broker.stage,
            broker.ending,
            broker.session,
            is_registered,
            broker.epoch.is_some(),
        ));
    }
    for call in cluster.calls.values().filter(|call| call.stage == CallStage::Late) {
        let sender = match call.link.from {
            Node::Broker(id) => Some((cluster.broker(id).stage, cluster.broker(id).session)),
            _ => None,
        };
        out.add(("late", call.link.api, sender));
    }
}

struct Features<'f>(&'f mut Vec<Feature>);

impl Features<'_> {
    fn add(&mut self, feature: impl Hash) {
        self.0.push(FxBuildHasher.hash_one(feature));
    }
}

/// One partition in a state.
struct View<'v> {
    cluster: &'v Cluster,
    partition: Partition,
    state: &'v PartitionState,
    last_committed: Option<Stored>,
}

/// The controller's view of one broker in a partition.
#[derive(Hash, PartialEq, Clone, Copy)]
enum Standing {
    Leader,
    InSync,
    Eligible,
    LastKnown,
    Outside,
}

impl View<'_> {
    fn of_controller(&self, out: &mut Features<'_>) {
        let state = self.state;
        let min_isr = usize::from(self.cluster.settings[&self.partition].min_isr);
        let sizes = [&state.isr, &state.elr, &state.last_known_elr].map(|list| list.len().min(2));
        let moves = (!state.adding.is_empty(), !state.removing.is_empty());
        let enough = (
            state.isr.len().cmp(&min_isr),
            (state.isr.len() + state.elr.len()).cmp(&min_isr),
        );
        out.add((
            "controller",
            state.leader.is_some(),
            sizes,
            moves,
            enough,
            state.recovery,
        ));
    }

    fn of_replica(&self, id: BrokerId, is_lossy: bool, out: &mut Features<'_>) {
        let (broker, records) = (self.cluster.broker(id), self.cluster.records(id, self.partition));
        let standing = (self.standing(id), self.state.replicas.contains(&id));
        let is_complete = self.last_committed.map(|last| records.contains(&last));
        let replica = self.cluster.replica(id, self.partition);
        out.add((
            "standing",
            standing,
            is_complete,
            is_lossy,
            broker.is_active(),
            broker.stage,
            replica.is_some(),
        ));
        let Some(replica) = replica else { return };
        let role = (replica.leadership.is_some(), self.epochs_behind(replica));
        let to_leader = self
            .state
            .leader
            .map(|leader| compare(records, self.cluster.records(leader, self.partition)));
        let to_committed = self
            .last_committed
            .map(|last| replica.high_watermark.cmp(&last.offset.plus(1)));
        let shape = (replica.high_watermark < replica.end, replica.start.0 > 0);
        out.add(("log", standing.0, role, to_leader, to_committed, shape));
        if let Some(Race::Stalled { broker, method, .. }) = &self.cluster.race
            && *broker == id
        {
            out.add(("race", method, role, shape.0, to_leader));
        }
        if let (Some(leader), None) = (replica.leader, &replica.leadership) {
            self.of_fetch(id, leader, replica, out);
        }
    }

    /// Relates the response that a follower is about to get to its present state.
    fn of_fetch(&self, id: BrokerId, leader: BrokerId, replica: &Replica, out: &mut Features<'_>) {
        let fetches = self.cluster.calls.values();
        for call in fetches.filter(|call| call.link.from == Node::Broker(id) && call.link.api == Api::Fetch) {
            let is_current = |fields: &crate::cluster::PartitionFields| {
                (
                    fields.epoch == Some(replica.leader_epoch),
                    fields.offset.map(|offset| offset.cmp(&replica.end)),
                )
            };
            let own = |fields: &&crate::cluster::PartitionFields| fields.partition == self.partition;
            let asked = call.request.partitions.iter().find(own).map(is_current);
            let got = call.response.partitions.iter().find(own);
            let got = got.map(|fields| (&fields.error, fields.records.is_empty(), fields.diverging_end.is_some()));
            out.add((
                "fetch",
                call.stage,
                call.link.to == Node::Broker(leader),
                asked,
                got,
                call.is_orphaned,
            ));
        }
    }

    fn of_leader(&self, id: BrokerId, replica: &Replica, leadership: &Leadership, out: &mut Features<'_>) {
        let (cluster, state) = (self.cluster, self.state);
        let min_isr = cluster.settings[&self.partition].min_isr;
        let is_current = (state.leader == Some(id), self.epochs_behind(replica));
        let is_informed = (
            replica.partition_epoch == state.partition_epoch,
            cluster.broker(id).applied == cluster.batches,
        );
        let minimum = (
            replica.min_isr.cmp(&min_isr),
            leadership.isr.len().cmp(&usize::from(replica.min_isr)),
        );
        let proposal = (!leadership.proposal.is_empty()).then(|| leadership.proposal.len().cmp(&leadership.isr.len()));
        let link = Link {
            from: Node::Broker(id),
            to: Node::Controller,
            api: Api::AlterPartition,
        };
        let in_flight = || cluster.calls.values().filter(|call| call.link == link);
        let stages = in_flight().fold(0_u8, |stages, call| stages | 1 << call.stage as u8);
        let has_uncommitted = replica.high_watermark < replica.end;
        let is_serving = cluster.broker(id).is_serving();
        out.add((
            "leader",
            is_current,
            is_informed,
            minimum,
            proposal,
            stages,
            has_uncommitted,
            is_serving,
        ));
        let own_records = cluster.records(id, self.partition);
        for follower in &leadership.followers {
            let counted = (
                leadership.isr.contains(&follower.id),
                leadership.maximal_isr.contains(&follower.id),
            );
            let standing = self.standing(follower.id);
            let is_proposed = in_flight().any(|call| {
                let mut parts = call.request.partitions.iter();
                parts.any(|own| own.partition == self.partition && own.isr.contains(&follower.id) && !counted.0)
            });
            let progress = follower
                .end
                .map(|end| (end.cmp(&replica.high_watermark), end == replica.end));
            let shared = own_records.iter().zip(cluster.records(follower.id, self.partition));
            let shared_end = shared
                .take_while(|(a, b)| a == b)
                .last()
                .map_or(replica.start, |(a, _)| a.offset.plus(1));
            let is_overrated = follower.end.is_some_and(|end| end > shared_end);
            let broker = cluster.broker(follower.id);
            let life = (
                follower.broker_epoch.map(|epoch| Some(epoch) == broker.epoch),
                broker.is_active(),
            );
            let holds_back = follower.was_caught_up && !counted.1;
            out.add((
                "member",
                is_current,
                is_informed,
                counted,
                standing,
                is_proposed,
                progress,
                holds_back,
            ));
            out.add((
                "belief",
                is_current,
                counted,
                standing,
                is_proposed,
                is_overrated,
                life,
                has_uncommitted,
            ));
            out.add(("minimum", is_current.0, minimum, counted.1, standing, progress));
        }
    }

    fn standing(&self, id: BrokerId) -> Standing {
        let state = self.state;
        let lists = [
            (state.leader.as_slice(), Standing::Leader),
            (&state.isr, Standing::InSync),
            (&state.elr, Standing::Eligible),
            (&state.last_known_elr, Standing::LastKnown),
        ];
        let found = lists.into_iter().find(|(list, _)| list.contains(&id));
        found.map_or(Standing::Outside, |(_, standing)| standing)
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
