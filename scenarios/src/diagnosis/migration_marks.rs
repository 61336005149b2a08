//! The events of a migration from ZooKeeper to KRaft by which signatures recognise a trace.
//!
//! No release will fix these defects, so the model has no switch that could confirm a cause. Each mark is therefore the very
//! step that goes wrong, and not merely a fault that precedes it.

use std::collections::BTreeSet;

use checker::properties::shared::replicas;
use models::fact::Fact;
use models::message::Msg;
use models::message::migration::{DriverResponse, MigrationMsg};
use models::metadata::Cluster;
use models::state::migration::{
    ControllerKind, DriverState, MigrationDriver, MigrationNodes, MigrationState, MigrationStatus,
};
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::Lane;
use models::terms::ids::{BrokerId, Node, Partition, PartitionEpoch};
use models::world::migration::MigrationView;
use models::{Kafka, World};
use serde::Deserialize;
use sim_cluster::state::{replica, tree};
use sim_core::{Action, Op, Scratch};

/// A kind of event in a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub enum MigrationMark {
    /// The driver of a new quorum skips the copy, because `/migration` has an offset.
    SkippedCopy,
    /// The copy has a partition without a leader.
    CopiedWithoutLeader,
    /// The driver sends a request again after a lost connection.
    RepeatedRequest,
    /// A write of the driver fails, or its claim of `/controller` is refused.
    FailedWrite,
    /// A deposed driver overwrites the `/migration` of its successor.
    LateOverwrite,
    /// A `LeaderAndIsr` request without news makes a leader drop the ISR that it has proposed.
    ForgottenProposal,
    /// A leader in KRaft mode commits a record while ZooKeeper is behind the metadata log.
    CommittedAheadOfZooKeeper,
    /// A rollback returns to an older leader or ISR, because the quorum stopped before it had written the last ones.
    RolledBackToOlderState,
    /// At a rollback, the version of a state node is below the partition epoch that the brokers have.
    RolledBackToOlderVersion,
    /// At a rollback, a leader lacks a change that ZooKeeper has, because the quorum stopped before its request arrived.
    RolledBackAheadOfLeader,
    /// After a rollback, a state node has a later controller epoch than the controller.
    LaterStateEpoch,
    /// In the end, ZooKeeper lacks a topic although the driver has written everything.
    TopicMissingInZooKeeper,
    /// In the end, a replica has the log of an earlier topic of the same name.
    LogOfDeletedTopic,
}

/// Collects the marks of a trace, step by step.
pub(crate) struct MigrationMarks {
    before: State,
    /// Whether the quorum last stopped while ZooKeeper was behind.
    has_stopped_behind: bool,
    marks: BTreeSet<MigrationMark>,
}

/// The parts of a world that are compared before and after a step.
struct State {
    driver: MigrationDriver,
    nodes: MigrationNodes,
    status: MigrationStatus,
    /// Each leader, with its partition epoch and whether it has proposed an ISR.
    leaders: BTreeSet<(BrokerId, Partition, PartitionEpoch, bool)>,
}

impl MigrationMarks {
    /// Returns `None` if the cluster cannot migrate.
    pub(crate) fn of(world: &World<'_>) -> Option<Self> {
        world.config().migration.as_ref().map(|_| Self {
            before: State::of(world),
            has_stopped_behind: false,
            marks: BTreeSet::new(),
        })
    }

    /// Follows an action, which has had these effects and has led to this world.
    pub(crate) fn follow(&mut self, action: &Action<Kafka>, effects: &Scratch<Kafka>, world: &World<'_>) {
        let (before, after) = (&self.before, State::of(world));
        if before.status.has_quorum && !after.status.has_quorum {
            self.has_stopped_behind = !before.status.is_written;
        }
        self.marks.extend(of_driver(before, &after, effects));
        self.marks.extend(of_leaders(before, &after, action, effects));
        if before.status.ruler == ControllerKind::Kraft && after.status.ruler == ControllerKind::ZooKeeper {
            self.marks
                .extend(of_rollback(before, &after.status.cluster, self.has_stopped_behind));
        }
        if after.status.is_written && tree(world).is_some_and(|tree| lacks_a_partition(tree, &after.status)) {
            self.marks.insert(MigrationMark::TopicMissingInZooKeeper);
        }
        self.before = after;
    }

    /// Returns all marks, with those of the last world.
    pub(crate) fn finish(mut self, world: &World<'_>) -> BTreeSet<MigrationMark> {
        let tree = tree(world).expect("a cluster that can migrate has ZooKeeper");
        let status = &self.before.status;
        let has_later_epoch = tree.written_by.iter().any(|epoch| *epoch > tree.controller_epoch);
        let zookeeper_rules = status.ruler == ControllerKind::ZooKeeper;
        let has_stale_log = has_log_of_deleted_topic(world, status);
        self.marks.extend(holding([
            (MigrationMark::LaterStateEpoch, zookeeper_rules && has_later_epoch),
            (MigrationMark::LogOfDeletedTopic, has_stale_log),
        ]));
        self.marks
    }
}

impl State {
    fn of(world: &World<'_>) -> Self {
        let view = MigrationView::of(world).expect("only a cluster that migrates has these marks");
        let mut leaders = BTreeSet::new();
        for (id, partition) in replicas(world.config()) {
            let replica = replica(world, id, partition);
            if let Role::Leader(leading) = &replica.role {
                leaders.insert((id, partition, replica.partition_epoch, leading.pending.is_some()));
            }
        }
        Self {
            driver: view.driver.clone(),
            nodes: view.nodes.clone(),
            status: view.status.clone(),
            leaders,
        }
    }
}

/// Returns the marks whose conditions hold.
pub(crate) fn holding<M, const N: usize>(marks: [(M, bool); N]) -> Vec<M> {
    marks
        .into_iter()
        .filter(|(_, holds)| *holds)
        .map(|(mark, _)| mark)
        .collect()
}

fn of_driver(before: &State, after: &State, effects: &Scratch<Kafka>) -> Vec<MigrationMark> {
    let has_copied = |state: &State| state.driver.log.state != MigrationState::PreMigration;
    let skips_copy = !has_copied(after) && after.driver.memory.state == DriverState::Synchronizing;
    let copies = !has_copied(before) && has_copied(after);
    let cluster = &after.status.cluster;
    let is_offline = cluster.partitions().any(|(_, state)| state.leader.is_none());
    let sent = || {
        effects.ops.iter().filter_map(|(_, op)| match op {
            Op::Push(Msg::Migration(message)) => Some(&**message),
            _ => None,
        })
    };
    let requests = sent().any(|message| matches!(message, MigrationMsg::Request(_)));
    let is_refused = sent().any(|message| matches!(message, MigrationMsg::Response(DriverResponse::ClaimRefused)));
    let writer = |state: &State| state.nodes.migration.map(|znode| znode.epoch);
    let is_older_writer = writer(after).is_some() && writer(after) < writer(before);
    let repeats = requests && before.driver.memory == after.driver.memory;
    holding([
        (MigrationMark::SkippedCopy, skips_copy),
        (MigrationMark::CopiedWithoutLeader, copies && is_offline),
        (MigrationMark::RepeatedRequest, repeats),
        (MigrationMark::FailedWrite, after.driver.memory.has_failed || is_refused),
        (MigrationMark::LateOverwrite, is_older_writer),
    ])
}

fn of_leaders(before: &State, after: &State, action: &Action<Kafka>, effects: &Scratch<Kafka>) -> Vec<MigrationMark> {
    let is_control_request = matches!(action, Action::Deliver(Slot::Queue(Node::Controller, _, Lane::Channel)));
    // With the same partition epoch, the leader has learned nothing about the fate of its proposal.
    let mut proposers = before.leaders.iter().filter(|(.., has_proposed)| *has_proposed);
    let drops_proposal =
        proposers.any(|&(id, partition, epoch, _)| after.leaders.contains(&(id, partition, epoch, false)));
    let commits_in_kraft_mode = effects.ops.iter().any(|(_, op)| match op {
        Op::Record(Node::Broker(id), Fact::Committed { .. }) => after.status.kraft_brokers.contains(id),
        _ => false,
    });
    let commits_ahead = commits_in_kraft_mode && !after.status.is_written;
    holding([
        (MigrationMark::ForgottenProposal, is_control_request && drops_proposal),
        (MigrationMark::CommittedAheadOfZooKeeper, commits_ahead),
    ])
}

/// Compares the last metadata of the quorum with that in ZooKeeper.
fn of_rollback(before: &State, tree: &Cluster, has_stopped_behind: bool) -> Vec<MigrationMark> {
    let mut marks = Vec::new();
    for (partition, state) in before.status.cluster.partitions() {
        let stored = tree.partition(partition);
        let is_older = stored.is_none_or(|stored| stored.leader_epoch != state.leader_epoch || stored.isr != state.isr);
        let has_older_version = stored.is_some_and(|stored| stored.partition_epoch < state.partition_epoch);
        let is_ahead_of_leader = before.leaders.iter().any(|&(id, led, epoch, _)| {
            led == partition && stored.is_some_and(|stored| stored.leader == Some(id) && stored.partition_epoch > epoch)
        });
        marks.extend(holding([
            (MigrationMark::RolledBackAheadOfLeader, is_ahead_of_leader),
            (MigrationMark::RolledBackToOlderState, is_older && has_stopped_behind),
            (MigrationMark::RolledBackToOlderVersion, !is_older && has_older_version),
        ]));
    }
    marks
}

fn lacks_a_partition(tree: &ZooKeeper, status: &MigrationStatus) -> bool {
    let mut partitions = status.cluster.partitions();
    partitions.any(|(partition, _)| tree.cluster.partition(partition).is_none())
}

fn has_log_of_deleted_topic(world: &World<'_>, status: &MigrationStatus) -> bool {
    status.cluster.partitions().any(|(partition, state)| {
        let current = status.cluster.topic_id(world.config().placed(partition).topic);
        let mut logs = state.replicas.iter().map(|id| world.get(Slot::Log(*id, partition)));
        logs.any(|log| matches!(log, Value::Log(log) if !log.is_blank() && log.topic() < current))
    })
}
