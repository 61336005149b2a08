//! The events of a migration from ZooKeeper to KRaft by which signatures recognise a trace.
//!
//! No release will fix these defects, so the model has no switch that could confirm a cause. Each mark is therefore the very
//! step that goes wrong, and not merely a fault that precedes it.

use std::collections::BTreeSet;

use models::fact::Fact;
use models::message::Msg;
use models::message::migration::MigrationMsg;
use models::state::migration::{ControllerKind, DriverState, MigrationDriver, MigrationNodes};
use models::state::migration::{MigrationState, MigrationStatus};
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::{BrokerId, Lane, Node, Partition, PartitionEpoch};
use models::{Kafka, World};
use serde::Deserialize;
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
    /// A write of the driver fails.
    FailedWrite,
    /// A deposed driver overwrites the `/migration` of its successor.
    LateOverwrite,
    /// A `LeaderAndIsr` request without news makes a leader drop the ISR that it has proposed.
    ForgottenProposal,
    /// A leader in KRaft mode commits a record while ZooKeeper is behind the metadata log.
    CommittedAheadOfZooKeeper,
    /// A rollback returns to an older leader or ISR, because the quorum stopped before it had written the last ones.
    RolledBackToOlderState,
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
        let has_copied = |state: &State| state.driver.log.state != MigrationState::PreMigration;
        let is_offline = after
            .status
            .cluster
            .partitions()
            .any(|(_, state)| state.leader.is_none());
        let copies_no_leader = !has_copied(before) && has_copied(&after) && is_offline;
        let skips_copy = !has_copied(&after) && after.driver.memory.state == DriverState::Synchronizing;
        let ops = || effects.ops.iter().map(|(_, op)| op);
        let repeats = before.driver.memory == after.driver.memory && ops().any(is_request_of_driver);
        let commits_ahead = !after.status.is_written && ops().any(|op| is_commit_in_kraft_mode(op, &after.status));
        let is_control_request = matches!(action, Action::Deliver(Slot::Queue(Node::Controller, _, Lane::Channel)));
        let writer = |state: &State| state.nodes.migration.map(|znode| znode.epoch);
        let found = [
            (MigrationMark::SkippedCopy, skips_copy),
            (MigrationMark::CopiedWithoutLeader, copies_no_leader),
            (MigrationMark::RepeatedRequest, repeats),
            (MigrationMark::FailedWrite, after.driver.memory.has_failed),
            (
                MigrationMark::LateOverwrite,
                writer(&after).is_some() && writer(&after) < writer(before),
            ),
            (
                MigrationMark::ForgottenProposal,
                is_control_request && has_dropped_proposal(before, &after),
            ),
            (MigrationMark::CommittedAheadOfZooKeeper, commits_ahead),
            (
                MigrationMark::RolledBackToOlderState,
                self.has_stopped_behind && has_rolled_back_state(before, &after),
            ),
        ];
        self.marks.extend(holding(found));
        self.before = after;
    }

    /// Returns all marks, with those of the last world.
    pub(crate) fn finish(mut self, world: &World<'_>) -> BTreeSet<MigrationMark> {
        let Value::ZooKeeper(tree) = world.get(Slot::ZooKeeper) else {
            panic!("a cluster that can migrate has ZooKeeper");
        };
        let status = &self.before.status;
        let has_later_epoch = tree.written_by.iter().any(|epoch| *epoch > tree.controller_epoch);
        self.marks.extend(holding([
            (
                MigrationMark::LaterStateEpoch,
                status.ruler == ControllerKind::ZooKeeper && has_later_epoch,
            ),
            (
                MigrationMark::TopicMissingInZooKeeper,
                status.is_written && lacks_a_partition(tree, status),
            ),
            (
                MigrationMark::LogOfDeletedTopic,
                has_log_of_deleted_topic(world, status),
            ),
        ]));
        self.marks
    }
}

impl State {
    fn of(world: &World<'_>) -> Self {
        let slots = [Slot::MigrationDriver, Slot::MigrationNodes, Slot::MigrationStatus];
        let [
            Value::MigrationDriver(driver),
            Value::MigrationNodes(nodes),
            Value::MigrationStatus(status),
        ] = slots.map(|slot| world.get(slot))
        else {
            panic!("a cluster that can migrate has the slots of a migration");
        };
        let mut leaders = BTreeSet::new();
        for id in world.config().broker_ids() {
            for partition in world.config().hosted(id) {
                if let Value::Replica(replica) = world.get(Slot::Replica(id, partition))
                    && let Role::Leader(leading) = &replica.role
                {
                    leaders.insert((id, partition, replica.partition_epoch, leading.pending.is_some()));
                }
            }
        }
        Self {
            driver: (**driver).clone(),
            nodes: (**nodes).clone(),
            status: (**status).clone(),
            leaders,
        }
    }
}

fn holding(marks: impl IntoIterator<Item = (MigrationMark, bool)>) -> impl Iterator<Item = MigrationMark> {
    marks.into_iter().filter(|(_, holds)| *holds).map(|(mark, _)| mark)
}

fn is_request_of_driver(op: &Op<Kafka>) -> bool {
    matches!(op, Op::Push(Msg::Migration(message)) if matches!(**message, MigrationMsg::Request(_)))
}

fn is_commit_in_kraft_mode(op: &Op<Kafka>, status: &MigrationStatus) -> bool {
    matches!(op, Op::Record(Node::Broker(id), Fact::Committed { .. }) if status.kraft_brokers.contains(id))
}

/// With the same partition epoch, the leader has learned nothing about the fate of its proposal.
fn has_dropped_proposal(before: &State, after: &State) -> bool {
    let mut proposers = before.leaders.iter().filter(|(.., has_proposed)| *has_proposed);
    proposers.any(|&(id, partition, epoch, _)| after.leaders.contains(&(id, partition, epoch, false)))
}

fn has_rolled_back_state(before: &State, after: &State) -> bool {
    let rolls_back = before.status.ruler == ControllerKind::Kraft && after.status.ruler == ControllerKind::ZooKeeper;
    rolls_back
        && before.status.cluster.partitions().any(|(partition, last)| {
            let stored = after.status.cluster.partition(partition);
            stored.is_none_or(|stored| stored.leader_epoch != last.leader_epoch || stored.isr != last.isr)
        })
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
