//! Reduces a state to features: small relations between a few nodes, without ids and absolute offsets.
//!
//! Most compare what one node believes with what another one has, because Kafka's safety rests on these beliefs. A state is rare if
//! one of its features is. There are only some thousand of them, so that a search can return to each many times.

mod clients;
mod leaders;
mod lives;
mod messages;
mod replicas;

use std::hash::{BuildHasher, Hash};

use models::fact::Stored;
use models::metadata::PartitionState;
use models::terms::ids::{BrokerId, Node, Partition, TopicId};
use rustc_hash::FxBuildHasher;

use crate::action::{Action, Api, Batches, Link, Timer};
use crate::cluster::{Call, Cluster, Replica};
use crate::run::Run;

/// What a feature is about. A search gives each subject the same share of its runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Subject {
    /// The controller's state of a partition, and its view of each replica.
    Controller,
    /// A log, compared with the leader's.
    Log,
    /// Requests of brokers other than proposals, compared with the state of their senders.
    Messages,
    /// A proposal or its response in flight, compared with the state of its receiver.
    Proposal,
    /// A leader's metadata, compared with the controller's.
    Leader,
    /// A follower as the elected leader counts it, compared with the controller's ISR and ELR.
    Member,
    /// A follower as any leader remembers it, compared with its log and its process.
    Memory,
    /// A client's request, compared with the state of its receiver.
    Clients,
    /// The last faults and tasks of a broker.
    Life,
    /// The place of a stalled thread.
    Race,
    /// A copy in another log directory, compared with its log.
    Move,
    /// The metadata that a replica has yet to apply.
    Backlog,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Feature {
    pub(super) subject: Subject,
    /// The number of wrong beliefs in it that only a further check of Kafka keeps from violating a property.
    pub(super) risk: u8,
    hash: u64,
}

/// A feature in a state.
pub(super) struct Sighting {
    pub(super) feature: Feature,
    /// The step that would end it. A run that begins there lets other things happen first.
    pub(super) ending: Option<Action>,
}

/// Adds the features of a run's state.
pub(super) fn collect(run: &Run<'_>, sightings: &mut Vec<Sighting>) {
    let cluster = run.cluster();
    for (partition, state) in cluster
        .partitions
        .iter()
        .filter(|(partition, _)| !cluster.is_deleted(**partition))
    {
        let promises = run.ledger().promises(*partition);
        let mut view = View {
            cluster,
            partition: *partition,
            state,
            topic: promises.topic,
            last_committed: promises.committed.values().next_back().map(|known| known.stored),
            sightings,
        };
        view.of_controller();
        view.of_copies(run.ledger());
        for id in cluster.brokers.keys() {
            view.of_replica(*id, run.ledger().is_lossy(*id));
            view.of_messages(*id);
            view.of_leader(*id);
            view.of_move(*id);
            view.of_backlog(*id, run.unapplied_decisions(*id, *partition));
            view.of_life(*id, &run.history().actions);
        }
        view.of_clients(run);
    }
}

/// One partition in a state.
struct View<'v> {
    cluster: &'v Cluster,
    partition: Partition,
    state: &'v PartitionState,
    /// The same relation counts anew in a topic that was created again.
    topic: TopicId,
    last_committed: Option<Stored>,
    sightings: &'v mut Vec<Sighting>,
}

/// The controller's view of one broker in a partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Standing {
    InSync,
    Eligible,
    Outside,
}

impl<'v> View<'v> {
    /// Adds a feature whose risk is the number of the first `dangers` that are true, because each one builds on those before it.
    fn add_risk(&mut self, subject: Subject, relation: impl Hash, dangers: &[bool], ending: Option<Action>) {
        let feature = Feature {
            subject,
            risk: dangers.iter().take_while(|is_true| **is_true).count() as u8,
            hash: FxBuildHasher.hash_one((self.topic, relation)),
        };
        self.sightings.push(Sighting { feature, ending });
    }

    /// A leader also learns from the responses to its proposals, so some of its backlog can be older than its state.
    fn of_backlog(&mut self, id: BrokerId, decisions: usize) {
        let Some(replica) = self.cluster.replica(id, self.partition).filter(|_| decisions > 0) else {
            return;
        };
        let news = self.state.partition_epoch.0.saturating_sub(replica.partition_epoch.0) as usize;
        let outdated = decisions.saturating_sub(news);
        let isr = replica.leadership.as_ref().map(|leadership| leadership.isr.len());
        let relation = (news.min(2), outdated.min(2), isr, self.state.leader == Some(id));
        self.add_risk(
            Subject::Backlog,
            relation,
            &[outdated > 0, outdated > 1],
            Some(metadata_of(id)),
        );
    }

    fn of_move(&mut self, id: BrokerId) {
        let copied = self.cluster.broker(id).copies.get(&self.partition);
        let Some((copied, replica)) = copied.zip(self.cluster.replica(id, self.partition)) else {
            return;
        };
        let report = self
            .cluster
            .calls_of(Link::to_controller(id, Api::AssignReplicasToDirs))
            .next();
        let offsets = [replica.start, replica.high_watermark, replica.end].map(|offset| copied.cmp(&offset));
        let relation = (
            offsets,
            replica.leadership.is_some(),
            self.standing(id),
            report.map(|(_, call)| call.stage),
        );
        let next_round = Action::Fire(id, Timer::Task("alter-log-dirs".into()));
        self.add_risk(Subject::Move, relation, &[], Some(next_round));
    }

    fn calls_of(&self, id: BrokerId) -> impl Iterator<Item = &'v Call> + use<'v> {
        let calls = self.cluster.calls.values();
        calls.filter(move |call| call.link.from == Node::Broker(id))
    }

    fn standing(&self, id: BrokerId) -> Standing {
        match (self.state.isr.contains(&id), self.state.elr.contains(&id)) {
            (true, _) => Standing::InSync,
            (false, true) => Standing::Eligible,
            (false, false) => Standing::Outside,
        }
    }

    fn is_electable(&self, id: BrokerId) -> bool {
        self.standing(id) != Standing::Outside
    }

    /// Returns true if a broker has the last committed record.
    fn is_complete(&self, id: BrokerId) -> bool {
        let is_deleted = |last: &Stored| {
            let replica = self.cluster.replica(id, self.partition);
            replica.is_some_and(|own| own.start > last.offset)
        };
        let records = self.cluster.records(id, self.partition);
        self.last_committed
            .is_none_or(|last| records.contains(&last) || is_deleted(&last))
    }

    fn epochs_behind(&self, replica: &Replica) -> u32 {
        self.state.leader_epoch.0.saturating_sub(replica.leader_epoch.0).min(2)
    }
}

fn metadata_of(id: BrokerId) -> Action {
    Action::Metadata(id, Batches::All)
}

/// Returns the delivery without which a follower gets no further record.
fn records_for(follower: BrokerId, leader: BrokerId) -> Action {
    Action::Response(Link::fetch(follower, leader))
}

/// Returns the step in which the message of a call arrives.
fn arrival(call: &Call) -> Option<Action> {
    call.next_step().filter(|step| !step.is_timer())
}
