//! Helpers for properties: views of replicas, lookups in the ledger, and the quiescent world at the end of a run.

use std::ops::Range;

use models::config::{Config, TimeModel};
use models::consensus::raft;
use models::fact::Stored;
use models::message::raft::VoterKey;
use models::metadata::{Cluster, PartitionState};
use models::rules::Exercised;
use models::state::application::Subscriber;
use models::state::broker::{Life, Stage};
use models::state::client::{Client, Work};
use models::state::ledger::{Excuse, Ledger, Promises};
use models::state::log::Log;
use models::state::replica::{Leading, Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::Choice;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition, RecordId, TopicId};
use models::terms::tiered::StoreHealth;
use models::world::authority;
use models::world::migration::MigrationView;
use models::{Kafka, World};
use sim_core::{Failure, Model};

use super::changes::{Keyed, Offsets};
use crate::quiescence::is_at_rest;

sim_core::view! { Kafka, Slot, Value;
    /// The log of a replica, and the ledger.
    pub struct OneReplica(broker: BrokerId, partition: Partition) {
        ledger: Ledger(),
        log: Log(broker, partition),
    }

    /// The logs of two replicas of one partition, and the ledger.
    pub struct TwoReplicas(one: BrokerId, other: BrokerId, partition: Partition) {
        ledger: Ledger(),
        log: Log(one, partition),
        other_log: Log(other, partition),
    }
}

impl Keyed for OneReplica<'static> {
    fn key(slots: &[Slot]) -> Option<(BrokerId, Partition)> {
        let [Slot::Ledger, Slot::Log(broker, partition)] = *slots else {
            return None;
        };
        Some((broker, partition))
    }
}

impl Keyed for TwoReplicas<'static> {
    fn key(slots: &[Slot]) -> Option<(BrokerId, BrokerId, Partition)> {
        let [Slot::Ledger, Slot::Log(one, partition), Slot::Log(other, _)] = *slots else {
            return None;
        };
        Some((one, other, partition))
    }
}

/// Returns all replicas of a configuration.
pub fn replicas(config: &Config) -> Vec<(BrokerId, Partition)> {
    let of_broker = |id| config.hosted(id).map(move |partition| (id, partition));
    config.broker_ids().flat_map(of_broker).collect()
}

/// Returns all replicas, if there is an idempotent producer.
pub(crate) fn of_idempotent(config: &Config) -> Vec<(BrokerId, Partition)> {
    if config.idempotent.is_empty() {
        Vec::new()
    } else {
        replicas(config)
    }
}

/// Returns all pairs of replicas of the same partition.
pub(crate) fn pairs(config: &Config) -> Vec<(BrokerId, BrokerId, Partition)> {
    let with_later = |(one, partition): (BrokerId, Partition)| {
        let later = config.hosts_above(partition, one).into_iter();
        later.map(move |other| (one, other, partition))
    };
    replicas(config).into_iter().flat_map(with_later).collect()
}

/// Returns the state of a client that is a member of a group.
pub fn subscriber(client: &Client) -> Option<&Subscriber> {
    let Work::Application(own) = &client.work else {
        return None;
    };
    own.job.subscriber()
}

/// Returns the log of a replica, if the world has room for it.
pub fn log<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> Option<&'w Log> {
    let slot = Slot::Log(id, partition);
    match world.has(slot).then(|| world.get(slot))? {
        Value::Log(log) => Some(log),
        other => panic!("the slot of a log holds {other:?}"),
    }
}

/// Returns the process of a broker.
pub fn life<'w>(world: &'w World<'_>, id: BrokerId) -> &'w Life {
    match world.get(Slot::Life(id)) {
        Value::Life(life) => life,
        other => panic!("the slot of a life holds {other:?}"),
    }
}

/// Returns the ledger in the value of its slot.
pub fn ledger(value: &Value) -> &Ledger {
    match value {
        Value::Ledger(ledger) => ledger,
        other => panic!("the slot of the ledger holds {other:?}"),
    }
}

/// Whether all leaders of this partition were elected cleanly. [`Ledger::excuse`] is exact for a single record.
pub(crate) fn elections_were_clean(promises: &Promises) -> bool {
    promises.unclean == Choice::Clean
}

/// Whether Kafka promises all committed records of a partition: no unclean election, no declared loss, and no deletion.
pub(crate) fn is_intact(promises: &Promises) -> bool {
    let has_lost = !promises.gave_way.is_empty() || promises.committed.values().any(|known| known.copies.are_lost());
    elections_were_clean(promises) && !has_lost && !was_made_again(promises) && promises.purged == Offset::ZERO
}

/// Whether the only excuse for the loss of a record is silent damage, which the properties in `disks` report.
pub(super) fn is_damaged(ledger: &Ledger, partition: Partition, offset: Offset, record: RecordId) -> bool {
    matches!(
        ledger.excuse(partition, offset, record),
        Some(Excuse::SilentDamage { .. })
    )
}

/// Whether the topic was deleted and created again. Clients may still have positions in the previous topic.
pub fn was_made_again(promises: &Promises) -> bool {
    promises.topic > TopicId(0)
}

/// Describes the content of a log at an offset, to follow the name of the log's owner.
pub fn found(log: &Log, offset: Offset) -> String {
    match log.at(offset) {
        _ if log.local_segments().is_some() && offset < log.start() => format!("starts at offset {}", log.start()),
        _ if offset < log.local_base() && log.epoch_at(offset).is_none() => {
            "lacks the leader epoch to find it in the remote store".into()
        }
        Some((record, epoch)) => format!("has {record} of {epoch} there"),
        None if offset < log.end() && log.batch_covering(offset).is_none() && !log.journal().is_torn() => {
            "has a gap there".into()
        }
        None if offset < log.end() => "cannot read what stands there".into(),
        None => format!("ends at offset {}", log.end()),
    }
}

impl OneReplica<'_> {
    /// Returns the promises about its partition.
    pub(crate) fn promises(&self) -> &Promises {
        self.ledger.promises(self.partition)
    }

    /// Whether the broker is the leader that the controller decided on. A lossy broker does not count: it is down and
    /// is replaced before it returns.
    pub(crate) fn leads(&self) -> bool {
        let decided = self.promises().decided.and_then(|(_, leader)| leader);
        decided == Some(self.broker) && !self.ledger.is_lossy(self.broker)
    }

    /// Returns the records of a workload in the log of the leader. Other replicas have none.
    pub(crate) fn records_in(&self, workload: Range<u32>) -> impl Iterator<Item = (Offset, RecordId)> + '_ {
        let leads = self.leads();
        let records = self.log.records(self.log.start(), self.log.end());
        let records = records.map(|(offset, record, _)| (offset, record));
        records.filter(move |(_, record)| leads && workload.contains(&record.0))
    }

    /// Whether the loss of a record at this offset is [declared](Ledger::loss_is_declared).
    pub(crate) fn loss_is_declared(&self, offset: Offset) -> bool {
        self.ledger.loss_is_declared(self.partition, offset)
    }

    /// Fails unless this record is at this offset. `was` describes the promise about the record, `role` the broker.
    pub(crate) fn must_hold(&self, offset: Offset, record: RecordId, was: &str, role: &str) -> Result<(), Failure> {
        match self.record_at(offset) {
            Some((stands, _)) if stands == record => Ok(()),
            Some(_) | None => Err(self.lacks(offset, record, was, role)),
        }
    }

    /// Returns those of the offsets whose records were not deleted.
    pub(super) fn undeleted(&self, offsets: Offsets) -> Offsets {
        offsets.start.max(self.promises().purged).min(offsets.end)..offsets.end
    }

    /// Fails unless the log has the committed records of these offsets in the right leader epoch. Records with an excuse are exempt.
    pub(crate) fn must_hold_committed(&self, role: &str, offsets: Offsets) -> Result<(), Failure> {
        if self.promises().are_all_in(self.log) {
            return Ok(());
        }
        let committed = self.promises().committed.range(self.undeleted(offsets));
        let is_promised = |stored: &&Stored| {
            self.ledger
                .excuse(self.partition, stored.offset, stored.record)
                .is_none()
        };
        let after_deletion = self.promises().committed_after_deletion();
        for stored in after_deletion
            .chain(committed.map(|(_, known)| &known.stored))
            .filter(is_promised)
        {
            if self.record_at(stored.offset) != Some((stored.record, stored.epoch)) {
                return Err(self.lacks(
                    stored.offset,
                    stored.record,
                    &format!("committed in {}", stored.epoch),
                    role,
                ));
            }
        }
        Ok(())
    }

    /// Returns the record at an offset. A tiered log stands for the remote records of its epochs; `tiered-readable` looks into the store.
    pub(super) fn record_at(&self, offset: Offset) -> Option<(RecordId, LeaderEpoch)> {
        if self.hides(offset) {
            return None;
        }
        self.log.at(offset).or_else(|| {
            let stored = self.promises().committed_at(offset)?;
            let is_remote = offset < self.log.local_base() && self.log.epoch_at(offset) == Some(stored.epoch);
            is_remote.then_some((stored.record, stored.epoch))
        })
    }

    /// Whether the log start offset hides a promised record, even if a segment still has it.
    fn hides(&self, offset: Offset) -> bool {
        let follows_deletion = || offset < self.promises().purged && self.promises().gave_way.contains(&offset);
        offset < self.log.start() && (self.log.local_segments().is_some() || follows_deletion())
    }

    fn lacks(&self, offset: Offset, record: RecordId, was: &str, role: &str) -> Failure {
        let found = if self.hides(offset) {
            format!("starts at offset {}", self.log.start())
        } else {
            found(self.log, offset)
        };
        let broker = self.broker;
        Failure::new(
            record.to_string(),
            format!("{record} was {was} at offset {offset}, but {role} {broker} {found}"),
        )
    }
}

/// Whether metadata can change. A quorum of controllers needs an active controller and a majority that follows it.
/// ZooKeeper servers need a leader with a majority. A timeout would restore this, but the budget may have none left.
pub fn is_governed(world: &World<'_>) -> bool {
    if let Some(migration) = MigrationView::of(world) {
        return migration.is_governed();
    }
    if world.config().ensemble.is_some() {
        return is_served(world);
    }
    let Some(roster) = &world.config().quorum else {
        return true;
    };
    let is_active =
        |id| matches!(world.get(Slot::QuorumController(id)), Value::QuorumController(at) if at.active.is_some());
    let manager = |id| match world.get(Slot::RaftManager(id)) {
        Value::RaftManager(at) => at,
        other => panic!("the slot of a member of the quorum holds {other:?}"),
    };
    let takes_part = |voter: &&VoterKey| {
        let member = &manager(voter.id).member;
        // With a new disk, a controller is an observer, although the voters have its id (KIP-853).
        let is_voter = manager(voter.id)
            .raft_config(world.config())
            .rules
            .is_same(voter, member.key(voter.id));
        is_voter && (member.leads() || matches!(member.role, raft::member::Role::Follower(_)))
    };
    let active = roster.controllers().map(|(id, _)| id).find(|id| is_active(*id));
    active.is_some_and(|id| {
        let voters = roster.voters(&manager(id).log);
        let part = voters.iter().filter(takes_part).count();
        part > voters.len() / 2
    })
}

/// Whether a ZooKeeper server leads and all running servers serve in its epoch. A server that follows an old leader
/// notices it by missing pings, but the budget may have no timeout left.
fn is_served(world: &World<'_>) -> bool {
    let server = |id| match world.get(Slot::ZkServer(id)) {
        Value::ZkServer(server) => server,
        other => panic!("the slot of a server holds {other:?}"),
    };
    let up = || {
        world
            .config()
            .servers()
            .map(server)
            .filter(|server| server.member.is_up())
    };
    let leader = up().find(|server| server.leads());
    leader.is_some_and(|leader| {
        let epoch = leader.member.current();
        up().all(|server| server.is_settled() && server.member.current() == epoch)
    })
}

/// Returns all existing partitions, except those of topics with a pending deletion.
pub(crate) fn partitions<'w>(world: &'w World<'_>) -> impl Iterator<Item = (Partition, &'w PartitionState)> {
    let config = world.config();
    let doomed = match config.has_zookeeper().then(|| world.get(Slot::ZooKeeper)) {
        Some(Value::ZooKeeper(tree)) => &tree.doomed[..],
        _ => &[],
    };
    let stays = move |partition| !doomed.contains(&config.placed(partition).topic);
    authority(world).partitions().filter(move |(id, _)| stays(*id))
}

/// Whether a link is cut, a process is paused, or a disk is stalled.
pub(super) fn is_disturbed(world: &World<'_>) -> bool {
    world.values().iter().any(|value| match value {
        Value::Queue(queue) => queue.is_obstructed(),
        Value::RemoteStore(store) => store.health == StoreHealth::Down,
        other => Kafka::suspended(other),
    })
}

/// A quiescent world in which all links, processes and disks work.
pub struct Quiet<'w, 'm>(&'w World<'m>);

impl<'w, 'm> Quiet<'w, 'm> {
    /// Returns `None` if liveness cannot be expected: a link is cut, a process is paused, a disk is stalled, or
    /// metadata cannot change. It also returns `None` if a broker with ZooKeeper received an outdated list of live
    /// brokers after a newer one.
    pub fn new(world: &'w World<'m>) -> Option<Self> {
        if is_disturbed(world) {
            return None;
        }
        let obstacle = if ledger(world.get(Slot::Ledger)).is_told_late() {
            Some(Exercised::OutdatedBrokers)
        } else {
            (!is_governed(world)).then_some(Exercised::NoController)
        };
        let Some(obstacle) = obstacle else {
            return Some(Self(world));
        };
        // A lasting fault always ends, but such a state can last. So the verdict has to say that it was not judged.
        if world.config().pace == TimeModel::Free && is_at_rest(world) {
            world.config().reads.note_exercised(obstacle);
        }
        None
    }

    pub fn world(&self) -> &'w World<'m> {
        self.0
    }

    /// Returns the current metadata.
    pub fn cluster(&self) -> &'w Cluster {
        authority(self.0)
    }

    /// Returns all existing partitions, except those of topics with a pending deletion.
    pub fn partitions(&self) -> impl Iterator<Item = (Partition, &'w PartitionState)> {
        partitions(self.0)
    }

    /// Whether this broker runs, and was neither asked to stop nor unregistered.
    pub(crate) fn is_up(&self, id: BrokerId) -> bool {
        !matches!(
            life(self.0, id).stage,
            Stage::Down | Stage::Stopping | Stage::Leaving(_)
        ) && !self.cluster().is_unregistered(id, life(self.0, id).epoch)
    }

    /// Whether this broker is up, and its replica is not in an offline log directory. With KRaft, that counts only
    /// if the metadata has it, because a broker has to report the failure. ZooKeeper does not store it.
    pub fn is_available(&self, id: BrokerId, partition: Partition) -> bool {
        let has_failed =
            || matches!(self.0.get(Slot::Replica(id, partition)), Value::Replica(own) if own.has_failed_log);
        let is_known = || self.0.config().has_zookeeper() || self.cluster().is_in_offline_directory(partition, id);
        self.is_up(id) && !(is_known() && has_failed())
    }

    /// Whether silent damage can keep this replica out of the ISR: its own files have had a fault, or those of its leader.
    /// `writes-resume` judges that.
    pub(super) fn is_behind_damage(&self, id: BrokerId, leader: BrokerId, partition: Partition) -> bool {
        let mut damaged = ledger(self.0.get(Slot::Ledger)).damaged_brokers(partition);
        damaged.any(|broker| broker == id || broker == leader)
    }

    /// Whether this broker is shutting down.
    pub(crate) fn is_stopping(&self, id: BrokerId) -> bool {
        matches!(life(self.0, id).stage, Stage::Stopping | Stage::Leaving(_))
    }

    /// Whether this broker halted because of a partition's log and was not restarted since.
    pub(crate) fn gave_up(&self, id: BrokerId) -> bool {
        life(self.0, id).gave_up
    }

    /// Returns the leader that the controller decided on, if it is up and leads in the current epoch.
    pub(crate) fn serving_leader(&self, partition: Partition, state: &PartitionState) -> Option<BrokerId> {
        let leader = state.leader.filter(|id| self.is_up(*id))?;
        self.leading(leader, partition, state).map(|_| leader)
    }

    /// Returns the serving leader of a partition if it completes appends with `acks=all`, and its topic was never deleted.
    pub(crate) fn writable_leader(&self, partition: Partition) -> Option<BrokerId> {
        let (config, cluster) = (self.0.config(), self.cluster());
        let state = cluster.partition(partition)?;
        let asked = usize::from(cluster.topic(config.placed(partition).topic)?.min_isr);
        let in_sync = state.isr.len() >= asked.min(state.replicas.len()) && state.isr.iter().all(|id| self.is_up(*id));
        let is_first_topic = !was_made_again(ledger(self.0.get(Slot::Ledger)).promises(partition));
        self.serving_leader(partition, state)
            .filter(|_| in_sync && is_first_topic)
    }

    /// Returns an ISR member without a replica in the leader's view. ZooKeeper stores ISR and assignment separately.
    pub(crate) fn stranger(&self, leader: BrokerId, partition: Partition, state: &PartitionState) -> Option<BrokerId> {
        let leading = self.leading(leader, partition, state)?;
        let knows = |id: &BrokerId| *id == leader || leading.peer(*id).is_some();
        state.isr.iter().copied().find(|id| !knows(id))
    }

    fn leading(&self, leader: BrokerId, partition: Partition, state: &PartitionState) -> Option<&'w Leading> {
        match self.0.get(Slot::Replica(leader, partition)) {
            Value::Replica(Replica {
                role: Role::Leader(leading),
                leader_epoch,
                ..
            }) if *leader_epoch == state.leader_epoch => Some(leading),
            _ => None,
        }
    }
}
