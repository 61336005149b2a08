//! The driver between the KRaft controller and ZooKeeper. It has one request in flight. Kafka: `KRaftMigrationDriver`.

use alloc::boxed::Box;

use sim_core::Op;

use super::sides::{QuorumSide, take_over};
use super::{propagator, zk_writer};
use crate::Context;
use crate::control::kraft::ControllerSide;
use crate::decisions::zk_election;
use crate::fact::Fact;
use crate::message::Msg;
use crate::message::migration::{DriverRequest, DriverResponse, MigrationMsg, MigrationZnode};
use crate::metadata::{Cluster, LogRecord, Record};
use crate::rules::MigrationClaim;
use crate::state::migration::{ControllerKind, DriverState, MetadataImage, MigrationState};
use crate::state::slots::Slot;
use crate::terms::Lane;
use crate::terms::ids::{Node, TopicIndex};

/// Handles a response of ZooKeeper.
pub(crate) fn on_response(mut at: QuorumSide<'_>, cx: &mut Context<'_>, response: &DriverResponse) {
    let memory = &mut at.driver.memory;
    match response {
        DriverResponse::Brokers(required) if memory.state == DriverState::Waiting => {
            memory.required.clone_from(required);
            at.claim_when_ready(cx);
        }
        DriverResponse::Vacant if memory.state == DriverState::Claiming && memory.in_flight.is_none() => at.claim(cx),
        DriverResponse::Brokers(_) | DriverResponse::Vacant => {}
        DriverResponse::ClaimRefused => memory.in_flight = None,
        DriverResponse::Claimed(epoch) => {
            memory.in_flight = None;
            memory.controller_epoch = *epoch;
            at.fence(cx);
        }
        DriverResponse::Topics(tree, doomed) if memory.state == DriverState::Copying => at.copy(cx, tree, doomed),
        DriverResponse::Topics(tree, doomed) => {
            memory.in_flight = None;
            memory.writes = zk_writer::of_snapshot(cx.config(), tree, doomed, &memory.images[0].cluster);
            at.write_next(cx);
        }
        DriverResponse::Migration(znode) => at.on_success(cx, *znode),
        DriverResponse::BadVersion | DriverResponse::NoNode => at.on_failure(cx),
    }
    at.publish_status(cx);
}

/// Sends the request in flight again, although ZooKeeper may have applied it. Kafka: `KafkaZkClient.retryRequestsUntilConnected`.
pub(crate) fn on_connection_lost(mut at: QuorumSide<'_>, cx: &mut Context<'_>) {
    if let Some(request) = at.driver.memory.in_flight.take() {
        at.request(cx, at.driver.memory.state, request);
    }
}

impl QuorumSide<'_> {
    /// Starts the driver of a new active controller. Kafka: `KRaftLeaderEvent`.
    pub(super) fn recover(&mut self, cx: &mut Context<'_>) {
        self.request(
            cx,
            DriverState::Recovering,
            DriverRequest::ReadMigration(self.driver.log.end.epoch),
        );
    }

    /// Handles a committed batch. The controller does not wait for the driver. Kafka: `MetadataChangeEvent`.
    pub(super) fn on_commit(&mut self, cx: &mut Context<'_>) {
        self.driver.log.end.offset.0 += 1;
        // Before the synchronization, the driver needs only the latest image.
        if !self.driver.memory.images.is_empty() {
            let image = self.image();
            self.driver.memory.images.push(image);
        }
        let memory = &self.driver.memory;
        if memory.state == DriverState::Waiting {
            self.claim_when_ready(cx);
        } else if memory.state == DriverState::DualWrite && memory.in_flight.is_none() {
            self.begin_batch(cx);
        }
        self.publish_status(cx);
    }

    /// Shows the operator and the properties what has changed.
    pub(super) fn publish_status(&mut self, cx: &Context<'_>) {
        let driver = &*self.driver;
        let memory = &driver.memory;
        self.status.has_quorum = driver.mode.is_some();
        self.status.is_written =
            memory.state == DriverState::DualWrite && memory.in_flight.is_none() && !memory.has_failed;
        self.status.state = driver.log.state;
        // A quorum that was formatted anew has no say until its driver has taken over.
        let has_metadata = driver.log.state != MigrationState::PreMigration || memory.state == DriverState::DualWrite;
        if self.status.ruler == ControllerKind::Kraft && has_metadata {
            self.status.cluster.clone_from(&self.controller.cluster);
        }
        self.status.note_leaders(cx.config(), &self.controller.cluster, |id| {
            !driver.log.hybrid.contains(&id)
        });
    }

    fn image(&self) -> MetadataImage {
        MetadataImage {
            cluster: self.controller.cluster.clone(),
            hybrid: self.driver.log.hybrid.clone(),
            position: self.driver.log.end,
        }
    }

    fn request(&mut self, cx: &mut Context<'_>, state: DriverState, request: DriverRequest) {
        self.driver.memory.state = state;
        self.driver.memory.in_flight = Some(request.clone());
        cx.send(
            Node::ZooKeeper,
            Msg::Migration(Box::new(MigrationMsg::Request(request))),
        );
    }

    fn on_success(&mut self, cx: &mut Context<'_>, znode: MigrationZnode) {
        let epoch = self.driver.log.end.epoch;
        let memory = &mut self.driver.memory;
        let request = memory.in_flight.take();
        memory.znode = MigrationZnode { epoch, ..znode };
        match memory.state {
            // Kafka: `WaitForControllerQuorumEvent`.
            DriverState::Recovering => match self.driver.log.state {
                MigrationState::PreMigration => self.request(cx, DriverState::Waiting, DriverRequest::ReadBrokers),
                MigrationState::Migration if znode.position.is_some() => self.claim(cx),
                MigrationState::Migration => memory.state = DriverState::WithoutOffset,
                MigrationState::PostMigration => memory.state = DriverState::Inactive,
            },
            DriverState::Fencing | DriverState::Copying => self.copy_or_synchronize(cx),
            DriverState::DualWrite if matches!(request, Some(DriverRequest::Update(_))) => {
                let before = memory.images.remove(0);
                propagator::send_delta(cx, memory.controller_epoch, &before, &memory.images[0]);
                self.begin_batch(cx);
            }
            DriverState::Synchronizing | DriverState::DualWrite => self.write_next(cx),
            DriverState::Inactive | DriverState::WithoutOffset | DriverState::Waiting | DriverState::Claiming => {
                panic!("a driver in {} has not asked for /migration", memory.state)
            }
        }
    }

    /// Ends the current event with an exception. The driver never reads the versions again, so a conflict lasts until a failover.
    fn on_failure(&mut self, cx: &mut Context<'_>) {
        let memory = &mut self.driver.memory;
        memory.in_flight = None;
        memory.has_failed = true;
        memory.writes.clear();
        if memory.state == DriverState::DualWrite {
            // Neither ZooKeeper nor the brokers get the rest of this batch.
            memory.images.remove(0);
            self.begin_batch(cx);
        } else {
            // Differs from Kafka: a driver whose copy or synchronization has failed waits for the next failover. In Kafka it
            // repeats a synchronization, and a failed copy ends the controller's process.
            memory.images.clear();
        }
    }

    /// A registration suffices, even if its broker is fenced. Kafka: `areZkBrokersReadyForMigration`.
    fn claim_when_ready(&mut self, cx: &mut Context<'_>) {
        let required = &mut self.driver.memory.required;
        if !required.is_empty() && required.iter().all(|id| self.driver.log.hybrid.contains(id)) {
            required.clear();
            self.claim(cx);
        }
    }

    fn claim(&mut self, cx: &mut Context<'_>) {
        self.request(
            cx,
            DriverState::Claiming,
            DriverRequest::Claim(self.driver.log.end.epoch),
        );
    }

    /// Learns the version of `/migration`, which the previous driver may have written meanwhile. Kafka: `BecomeZkControllerEvent`.
    fn fence(&mut self, cx: &mut Context<'_>) {
        let znode = self.driver.memory.znode;
        match cx.config().controller_rules().migration_claim() {
            MigrationClaim::Alone => self.copy_or_synchronize(cx),
            MigrationClaim::Reads => self.request(cx, DriverState::Fencing, DriverRequest::ReadMigration(znode.epoch)),
            MigrationClaim::Writes => self.request(cx, DriverState::Fencing, DriverRequest::Overwrite(znode)),
        }
    }

    /// Only `/migration` decides whether the metadata is copied, even if it stems from another quorum. Kafka: `SyncKRaftMetadataEvent`.
    fn copy_or_synchronize(&mut self, cx: &mut Context<'_>) {
        let Some(written) = self.driver.memory.znode.position else {
            return self.request(cx, DriverState::Copying, DriverRequest::ReadTopics);
        };
        self.driver.memory.state = DriverState::Synchronizing;
        // The driver waits until its log has reached that position. Idle records get it to any offset, but not to a later epoch.
        if written.epoch > self.driver.log.end.epoch {
            return;
        }
        self.driver.log.end = self.driver.log.end.max(written);
        self.driver.memory.images = [self.image()].into();
        if cx.config().controller_rules().migration_sync().is_on() {
            self.request(cx, DriverState::Synchronizing, DriverRequest::ReadTopics);
        } else {
            self.write_next(cx);
        }
    }

    /// Copies the topics into the metadata log, in one transaction. Kafka: `MigrateMetadataEvent`, `ZkMigrationClient.migrateTopics`.
    fn copy(&mut self, cx: &mut Context<'_>, tree: &Cluster, doomed: &[TopicIndex]) {
        let mut tree = tree.clone();
        for topic in doomed {
            tree.delete(cx.config(), *topic);
        }
        let cluster = &mut self.controller.cluster;
        for topic in zk_writer::topics(cx.config()) {
            cluster.identify(topic, tree.topic_id(topic));
            if let Some(settings) = tree.topic(topic) {
                cluster.apply(&Record::Topic(topic, *settings));
                cx.announce(Fact::Wrote(Box::new(LogRecord::Topic(topic))));
            }
        }
        for (partition, stored) in tree.partitions() {
            let mut state = stored.clone();
            // A partition without a state node gets all its replicas as ISR, whether they are live or not.
            if zk_election::is_new(stored) {
                state.isr.clone_from(&stored.replicas);
                state.leader = stored.replicas.first().copied();
            }
            cx.announce(Fact::Wrote(Box::new(LogRecord::Partition(partition, state.clone()))));
            cluster.apply(&Record::Partition(partition, state));
        }
        take_over(self.status, cx, ControllerKind::Kraft, cluster);
        ControllerSide {
            controller: self.controller,
        }
        .watch_balance(cx);
        self.driver.log.state = MigrationState::Migration;
        self.driver.log.end.offset.0 += 1;
        for id in self.driver.refused.drain(..) {
            cx.order(
                Slot::Queue(Node::Controller, Node::Broker(id), Lane::Control),
                Op::Break,
            );
        }
        let position = Some(self.driver.log.end);
        let znode = MigrationZnode {
            position,
            ..self.driver.memory.znode
        };
        self.request(cx, DriverState::Copying, DriverRequest::Update(znode));
    }

    /// Begins to write the next committed batch, if there is one.
    fn begin_batch(&mut self, cx: &mut Context<'_>) {
        let memory = &mut self.driver.memory;
        if let [before, after, ..] = &memory.images[..] {
            memory.writes = zk_writer::of_delta(cx.config(), &before.cluster, &after.cluster);
            self.write_next(cx);
        }
    }

    /// Sends the next write. The last one of a batch is its offset, and full requests to the brokers follow a synchronization.
    fn write_next(&mut self, cx: &mut Context<'_>) {
        let memory = &mut self.driver.memory;
        let state = memory.state;
        if !memory.writes.is_empty() {
            let write = DriverRequest::Write(memory.controller_epoch, memory.znode, memory.writes.remove(0));
            self.request(cx, state, write);
        } else if state == DriverState::DualWrite {
            let position = Some(memory.images[1].position);
            let znode = MigrationZnode {
                position,
                ..memory.znode
            };
            self.request(cx, state, DriverRequest::Update(znode));
        } else {
            // Kafka: `SendRPCsToBrokersEvent`.
            memory.state = DriverState::DualWrite;
            take_over(self.status, cx, ControllerKind::Kraft, &self.controller.cluster);
            self.status
                .note_leaders(cx.config(), &memory.images[0].cluster, |_| true);
            propagator::send_image(cx, memory.controller_epoch, &memory.images[0]);
            self.begin_batch(cx);
        }
    }
}
