//! The lines about the start and the end of a broker.

use super::writer::Writer;
use crate::server_logs::event::BrokerEvent;

const BROKER_SERVER: &str = "kafka.server.BrokerServer";
const KAFKA_SERVER: &str = "kafka.server.KafkaServer";

impl Writer<'_> {
    pub(super) fn broker(&mut self, event: &BrokerEvent) {
        let (manager, directory) = (self.log_manager(), self.directory());
        if self.cluster.config.has_zookeeper() {
            self.lifecycle_with_zookeeper(event);
        } else {
            self.lifecycle(event);
        }
        match *event {
            BrokerEvent::Started { logs: 0, .. } => {
                self.info(manager, &format!("No logs found to be loaded in {directory}"));
            }
            BrokerEvent::Started { logs, was_clean } => {
                let (verb, article) = if was_clean {
                    ("Skipping recovery of", "")
                } else {
                    ("Recovering", "no ")
                };
                let reason = format!("{article}clean shutdown file was found");
                self.info(manager, &format!("{verb} {logs} logs from {directory} since {reason}"));
            }
            BrokerEvent::DirectoryFailed => {
                self.warn(manager, &format!("Stopping serving logs in dir {directory}"));
                let message = format!("Shutdown broker because all log dirs in {directory} have failed");
                self.error(manager, &message);
            }
            BrokerEvent::DirectoryOffline(index) => {
                let paths = (self.cluster.directories)(self.node);
                let path = paths.get(usize::from(index.0)).unwrap_or(&directory);
                let message = format!("Stopping serving replicas in dir {path} because the log directory has failed.");
                self.warn("kafka.server.ReplicaManager", &message);
            }
            BrokerEvent::Halted => {
                self.error("kafka.Kafka$", "Exiting Kafka due to fatal exception");
            }
            BrokerEvent::Registered(_) | BrokerEvent::Serving | BrokerEvent::Stopping | BrokerEvent::Stopped => {}
        }
    }

    /// Adds the lines with the release and the time of the start.
    pub(super) fn release(&mut self) {
        let ((major, minor), time) = (self.cluster.version, self.time);
        let new = "org.apache.kafka.common.utils.internals.AppInfoParser";
        let logger = self.since((4, 4), new, "org.apache.kafka.common.utils.AppInfoParser");
        self.info(logger, &format!("Kafka version: {major}.{minor}.0"));
        self.info(logger, &format!("Kafka startTimeMs: {time}"));
    }

    pub(super) fn raft_server_started(&mut self) {
        let id = self.node;
        self.release();
        let message = format!("[KafkaRaftServer nodeId={id}] Kafka Server started");
        self.info("kafka.server.KafkaRaftServer", &message);
    }

    fn transition(&mut self, from: &str, to: &str) {
        let id = self.node;
        let message = format!("[BrokerServer id={id}] Transition from {from} to {to}");
        self.info(BROKER_SERVER, &message);
    }

    fn lifecycle_manager(&mut self, message: &str) {
        let new = "org.apache.kafka.server.BrokerLifecycleManager";
        let (id, logger) = (
            self.node,
            self.since((4, 3), new, "kafka.server.BrokerLifecycleManager"),
        );
        self.info(logger, &format!("[BrokerLifecycleManager id={id}] {message}"));
    }

    fn lifecycle(&mut self, event: &BrokerEvent) {
        let id = self.node;
        match event {
            BrokerEvent::Started { .. } => self.transition("SHUTDOWN", "STARTING"),
            BrokerEvent::Registered(epoch) => {
                self.lifecycle_manager(&format!(
                    "Successfully registered broker {id} with broker epoch {}",
                    epoch.0
                ));
                self.lifecycle_manager("The broker has caught up. Transitioning from STARTING to RECOVERY.");
            }
            BrokerEvent::Serving => {
                self.lifecycle_manager("The broker has been unfenced. Transitioning from RECOVERY to RUNNING.");
                self.transition("STARTING", "STARTED");
                self.raft_server_started();
            }
            BrokerEvent::Stopping => {
                self.transition("STARTED", "SHUTTING_DOWN");
                self.info(BROKER_SERVER, &format!("[BrokerServer id={id}] shutting down"));
                self.lifecycle_manager("Beginning controlled shutdown.");
            }
            BrokerEvent::Stopped => {
                self.info(BROKER_SERVER, &format!("[BrokerServer id={id}] shut down completed"));
                self.transition("SHUTTING_DOWN", "SHUTDOWN");
            }
            BrokerEvent::DirectoryFailed | BrokerEvent::DirectoryOffline(_) | BrokerEvent::Halted => {}
        }
    }

    fn kafka_server(&mut self, message: &str) {
        self.info(KAFKA_SERVER, &format!("[KafkaServer id={}] {message}", self.node));
    }

    fn lifecycle_with_zookeeper(&mut self, event: &BrokerEvent) {
        let id = self.node;
        match event {
            BrokerEvent::Started { .. } => {
                self.info(KAFKA_SERVER, "starting");
                self.info(KAFKA_SERVER, "Connecting to zookeeper on localhost:2181");
            }
            BrokerEvent::Registered(epoch) => {
                let (address, cluster) = ((self.cluster.address)(id), self.cluster.cluster_id);
                self.info(KAFKA_SERVER, &format!("Cluster ID = {cluster}"));
                let message = format!(
                    "Registered broker {id} at path /brokers/ids/{id} with addresses: PLAINTEXT://{address}, \
                     czxid (broker epoch): {}",
                    epoch.0
                );
                self.info("kafka.zk.KafkaZkClient", &message);
            }
            BrokerEvent::Serving => {
                self.release();
                self.kafka_server("started");
            }
            BrokerEvent::Stopping => {
                self.kafka_server("shutting down");
                self.kafka_server("Starting controlled shutdown");
            }
            BrokerEvent::Stopped => self.kafka_server("shut down completed"),
            BrokerEvent::DirectoryFailed | BrokerEvent::DirectoryOffline(_) | BrokerEvent::Halted => {}
        }
    }
}
