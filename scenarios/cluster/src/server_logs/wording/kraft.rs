//! The lines of a KRaft controller.

use models::metadata::{BrokerState, PartitionState, Recovery};
use models::terms::ids::{BrokerEpoch, BrokerId, Partition, TopicIndex};
use models::terms::{TopicSettings, UncleanElection};
use sim_core::words::joined;

use super::writer::{Writer, array, incarnation, leader_id, recovery, registration, topic_id};
use crate::server_logs::event::KraftEvent;

const QUORUM: &str = "QuorumController";
const REPLICATION: &str = "ReplicationControlManager";
const HEARTBEATS: &str = "BrokerHeartbeatManager";
const REGISTRATIONS: &str = "ClusterControlManager";

impl Writer<'_> {
    /// Adds a line of a class of the controller.
    fn controller(&mut self, class: &str, message: &str) {
        let logger = format!("org.apache.kafka.controller.{class}");
        self.info(&logger, &format!("[QuorumController id={}] {message}", self.node));
    }

    fn controller_server(&mut self, message: &str) {
        let line = format!("[ControllerServer id={}] {message}", self.node);
        self.info("kafka.server.ControllerServer", &line);
    }

    pub(super) fn kraft(&mut self, event: &KraftEvent) {
        let (class, message) = match event {
            KraftEvent::Started => return self.controller_started(),
            KraftEvent::Stopped => return self.controller_server("shutting down"),
            KraftEvent::Quorum { epoch, leader } => return self.quorum_state(*epoch, *leader),
            KraftEvent::Activated(epoch) => (QUORUM, format!("Becoming the active controller at epoch {epoch}.")),
            KraftEvent::Renounced(epoch) => (QUORUM, format!("Renouncing the leadership at epoch {epoch}.")),
            KraftEvent::Registered {
                broker,
                epoch,
                is_first,
            } => (REGISTRATIONS, self.registered(*broker, *epoch, *is_first)),
            KraftEvent::SessionExpired(broker, epoch) => {
                let epoch = self.since((4, 0), format!(" at epoch {}", epoch.0), String::new());
                let message = format!("Fencing broker {broker}{epoch} because its session has timed out.");
                (REPLICATION, message)
            }
            KraftEvent::Released(broker) => {
                let message = format!("Unfenced broker {broker} has requested and been granted an immediate shutdown.");
                (HEARTBEATS, message)
            }
            KraftEvent::BrokerChanged(broker, epoch, state) => return self.broker_changed(*broker, *epoch, *state),
            KraftEvent::TopicCreated(topic) => {
                let (name, topic) = (self.topic_name(*topic), topic_id(*topic));
                (
                    REPLICATION,
                    format!("Replayed TopicRecord for topic {name} with topic ID {topic}."),
                )
            }
            KraftEvent::TopicRemoved(topic) => {
                let (name, topic) = (self.topic_name(*topic), topic_id(*topic));
                (
                    REPLICATION,
                    format!("Replayed RemoveTopicRecord for topic {name} with ID {topic}."),
                )
            }
            KraftEvent::Configured(topic, old, new) => return self.configured(*topic, *old, *new),
            KraftEvent::PartitionCreated(partition, state) => {
                let (name, topic, state) = (self.name(*partition), self.topic_id(*partition), registration(state));
                let message =
                    format!("Replayed PartitionRecord for new partition {name} with topic ID {topic} and {state}.");
                (REPLICATION, message)
            }
            KraftEvent::PartitionChanged(partition, states) => return self.partition_changed(*partition, states),
        };
        self.controller(class, &message);
    }

    fn topic_name(&self, topic: TopicIndex) -> String {
        self.cluster.config.topics[usize::from(topic.0)].name.clone()
    }

    fn controller_started(&mut self) {
        let (id, cluster) = (self.node, self.cluster.cluster_id);
        self.controller_server("Starting controller");
        self.controller(
            QUORUM,
            &format!("Creating new QuorumController with clusterId {cluster}"),
        );
        // A combined node has started when its broker serves.
        if self.cluster.config.broker_ids().all(|broker| broker != id) {
            self.raft_server_started();
        }
    }

    fn quorum_state(&mut self, epoch: u32, leader: Option<BrokerId>) {
        let id = self.node;
        let state = match leader {
            Some(leader) if leader == id => format!("Leader(localId={id}, epoch={epoch})"),
            Some(leader) => format!("FollowerState(epoch={epoch}, leader={leader})"),
            None => format!("{}(epoch={epoch})", self.since((4, 0), "UnattachedState", "Unattached")),
        };
        let message = format!("[RaftManager id={id}] Completed transition to {state}");
        self.info("org.apache.kafka.raft.QuorumState", &message);
    }

    fn registered(&self, broker: BrokerId, epoch: BrokerEpoch, is_first: bool) -> String {
        let what = if is_first {
            "initial RegisterBrokerRecord for"
        } else {
            "RegisterBrokerRecord establishing a new incarnation of"
        };
        let (host, port) = self.host_and_port(broker);
        format!(
            "Replayed {what} broker {broker}: RegisterBrokerRecord(brokerId={broker}, isMigratingZkBroker=false, \
             incarnationId={}, brokerEpoch={}, endPoints=[BrokerEndpoint(name='PLAINTEXT', host='{host}', port={port}, \
             securityProtocol=0)], fenced=true, inControlledShutdown=false)",
            incarnation(broker, epoch.0),
            epoch.0
        )
    }

    fn broker_changed(&mut self, broker: BrokerId, epoch: BrokerEpoch, state: BrokerState) {
        let (fenced, is_shutting_down) = match state {
            BrokerState::Fenced => (1, 0),
            BrokerState::Unfenced | BrokerState::Controlling => {
                let message =
                    format!("The request from broker {broker} to unfence has been granted because it has caught up.");
                self.controller(HEARTBEATS, &message);
                (-1, 0)
            }
            BrokerState::ShuttingDown => {
                let message = format!("Unfenced broker {broker} has requested and been granted a controlled shutdown.");
                self.controller(HEARTBEATS, &message);
                (0, 1)
            }
        };
        let message = format!(
            "Replayed BrokerRegistrationChangeRecord modifying the registration for broker {broker}: \
             BrokerRegistrationChangeRecord(brokerId={broker}, brokerEpoch={}, fenced={fenced}, \
             inControlledShutdown={is_shutting_down}, logDirs=[])",
            epoch.0
        );
        self.controller(REGISTRATIONS, &message);
    }

    fn configured(&mut self, topic: TopicIndex, old: TopicSettings, new: TopicSettings) {
        let is_unclean = new.unclean != UncleanElection::Refused;
        let changes = [
            (old.min_isr != new.min_isr).then(|| format!("min.insync.replicas to {}", new.min_isr)),
            (old.unclean != new.unclean).then(|| format!("unclean.leader.election.enable to {is_unclean}")),
        ];
        for change in changes.into_iter().flatten() {
            let resource = format!("ConfigResource(type=TOPIC, name='{}')", self.topic_name(topic));
            let message = format!("Replayed ConfigRecord for {resource} which set configuration {change}");
            self.controller("ConfigurationControlManager", &message);
        }
    }

    /// Kafka logs an ordinary change only at the level `DEBUG`.
    fn partition_changed(&mut self, partition: Partition, [old, new]: &[PartitionState; 2]) {
        let (topic, number) = (self.topic_id(partition), self.cluster.config.placed(partition).number);
        let is_from_outside_isr = |id: &_| new.leader != old.leader && !old.isr.contains(id);
        if let Some(leader) = new.leader.filter(is_from_outside_isr) {
            let is_unclean = new.recovery == Recovery::Recovering;
            if is_unclean || old.elr.contains(&leader) {
                let message = format!(
                    "Setting new leader for topicId {topic}, partition {number} to {leader} using {}. Previous partition: {}",
                    if is_unclean { "an unclean election" } else { "ELR" },
                    registration(old)
                );
                self.info("org.apache.kafka.controller.PartitionChangeBuilder", &message);
            }
            if is_unclean {
                let (name, difference) = (self.name(partition), difference(old, new));
                let message = format!("UNCLEAN partition change for {name} with topic ID {topic}: {difference}");
                self.controller(REPLICATION, &message);
            }
        }
        if (&old.replicas, &old.adding, &old.removing) != (&new.replicas, &new.adding, &new.removing) {
            let message = self.assignment_change(partition, old, new);
            self.controller(REPLICATION, &message);
        }
    }

    fn assignment_change(&self, partition: Partition, old: &PartitionState, new: &PartitionState) -> String {
        let config = self.cluster.config;
        let [isr, replicas, removing, adding] =
            [&new.isr, &new.replicas, &new.removing, &new.adding].map(|ids| array(ids));
        let has_election = old.leader_epoch != new.leader_epoch;
        let result = format!(
            ". (isr: {} -> {isr}, replicaSet: {} -> {replicas}, partitionEpoch: {}, leaderEpoch: {})",
            array(&old.isr),
            array(&old.replicas),
            new.partition_epoch.0,
            new.leader_epoch.0
        );
        format!(
            "Replayed partition assignment change PartitionChangeRecord(partitionId={}, topicId={}, isr={}, leader={}, \
             replicas={replicas}, removingReplicas={removing}, addingReplicas={adding}) for topic {}{}",
            config.placed(partition).number,
            self.topic_id(partition),
            if old.isr == new.isr { "null" } else { &isr },
            if has_election { leader_id(new.leader) } else { -2 },
            config.topic_of(partition).name,
            self.since((4, 0), result.as_str(), "")
        )
    }
}

/// Lists the fields that differ. Kafka: `PartitionRegistration.diff`.
fn difference(old: &PartitionState, new: &PartitionState) -> String {
    let fields = |state: &PartitionState| {
        [
            ("isr", array(&state.isr)),
            ("leader", leader_id(state.leader).to_string()),
            ("leaderRecoveryState", recovery(state).to_owned()),
            ("leaderEpoch", state.leader_epoch.0.to_string()),
            ("elr", array(&state.elr)),
            ("lastKnownElr", array(&state.last_known_elr)),
            ("partitionEpoch", state.partition_epoch.0.to_string()),
        ]
    };
    let changed = fields(old).into_iter().zip(fields(new)).filter(|(old, new)| old != new);
    let parts = changed.map(|((name, old), (_, new))| format!("{name}: {old} -> {new}"));
    joined(parts, ", ")
}
