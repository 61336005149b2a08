//! The lines about the start and the end of a broker.

use super::writer::{Writer, log};
use crate::server_logs::event::BrokerEvent;

const BROKER_SERVER: &str = "kafka.server.BrokerServer";
const KAFKA_SERVER: &str = "kafka.server.KafkaServer";

impl Writer<'_> {
    pub(super) fn broker(&mut self, event: &BrokerEvent) {
        let (manager, directory) = (self.log_manager(), self.directory());
        match self.cluster.config.has_zookeeper() {
            true => self.lifecycle_with_zookeeper(event),
            false => self.lifecycle(event),
        }
        match *event {
            BrokerEvent::Started { logs: 0, .. } => {
                log!(self, INFO, manager, "No logs found to be loaded in {directory}");
            }
            BrokerEvent::Started { logs, was_clean } => {
                let (verb, article) = if was_clean {
                    ("Skipping recovery of", "")
                } else {
                    ("Recovering", "no ")
                };
                let reason = format!("{article}clean shutdown file was found");
                log!(
                    self,
                    INFO,
                    manager,
                    "{verb} {logs} logs from {directory} since {reason}"
                );
            }
            BrokerEvent::DirectoryFailed => {
                log!(self, WARN, manager, "Stopping serving logs in dir {directory}");
                log!(
                    self,
                    ERROR,
                    manager,
                    "Shutdown broker because all log dirs in {directory} have failed"
                );
            }
            BrokerEvent::DirectoryOffline(index) => {
                let paths = (self.cluster.directories)(self.node);
                let path = paths.get(usize::from(index.0)).unwrap_or(&directory);
                log!(
                    self,
                    WARN,
                    "kafka.server.ReplicaManager",
                    "Stopping serving replicas in dir {path} because the log directory has failed."
                );
            }
            BrokerEvent::Halted => {
                log!(self, ERROR, "kafka.Kafka$", "Exiting Kafka due to fatal exception");
            }
            BrokerEvent::Registered(_) | BrokerEvent::Serving | BrokerEvent::Stopping | BrokerEvent::Stopped => {}
        }
    }

    /// Adds the lines with the release and the time of the start.
    pub(super) fn release(&mut self) {
        let ((major, minor), time) = (self.cluster.version, self.time);
        let new = "org.apache.kafka.common.utils.internals.AppInfoParser";
        let logger = self.since((4, 4), new, "org.apache.kafka.common.utils.AppInfoParser");
        log!(self, INFO, logger, "Kafka version: {major}.{minor}.0");
        log!(self, INFO, logger, "Kafka startTimeMs: {time}");
    }

    pub(super) fn raft_server_started(&mut self) {
        let id = self.node;
        self.release();
        log!(
            self,
            INFO,
            "kafka.server.KafkaRaftServer",
            "[KafkaRaftServer nodeId={id}] Kafka Server started"
        );
    }

    fn transition(&mut self, from: &str, to: &str) {
        let id = self.node;
        log!(
            self,
            INFO,
            BROKER_SERVER,
            "[BrokerServer id={id}] Transition from {from} to {to}"
        );
    }

    fn lifecycle_manager(&mut self, message: &str) {
        let new = "org.apache.kafka.server.BrokerLifecycleManager";
        let (id, logger) = (
            self.node,
            self.since((4, 3), new, "kafka.server.BrokerLifecycleManager"),
        );
        log!(self, INFO, logger, "[BrokerLifecycleManager id={id}] {message}");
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
                log!(self, INFO, BROKER_SERVER, "[BrokerServer id={id}] shutting down");
                self.lifecycle_manager("Beginning controlled shutdown.");
            }
            BrokerEvent::Stopped => {
                log!(self, INFO, BROKER_SERVER, "[BrokerServer id={id}] shut down completed");
                self.transition("SHUTTING_DOWN", "SHUTDOWN");
            }
            BrokerEvent::DirectoryFailed | BrokerEvent::DirectoryOffline(_) | BrokerEvent::Halted => {}
        }
    }

    fn lifecycle_with_zookeeper(&mut self, event: &BrokerEvent) {
        let id = self.node;
        match event {
            BrokerEvent::Started { .. } => {
                log!(self, INFO, KAFKA_SERVER, "starting");
                log!(self, INFO, KAFKA_SERVER, "Connecting to zookeeper on localhost:2181");
            }
            BrokerEvent::Registered(epoch) => {
                let (address, cluster) = ((self.cluster.address)(id), self.cluster.cluster_id);
                log!(self, INFO, KAFKA_SERVER, "Cluster ID = {cluster}");
                log!(
                    self,
                    INFO,
                    "kafka.zk.KafkaZkClient",
                    "Registered broker {id} at path /brokers/ids/{id} with addresses: PLAINTEXT://{address}, \
                     czxid (broker epoch): {}",
                    epoch.0
                );
            }
            BrokerEvent::Serving => {
                self.release();
                log!(self, INFO, KAFKA_SERVER, "[KafkaServer id={id}] started");
            }
            BrokerEvent::Stopping => {
                log!(self, INFO, KAFKA_SERVER, "[KafkaServer id={id}] shutting down");
                log!(
                    self,
                    INFO,
                    KAFKA_SERVER,
                    "[KafkaServer id={id}] Starting controlled shutdown"
                );
            }
            BrokerEvent::Stopped => log!(self, INFO, KAFKA_SERVER, "[KafkaServer id={id}] shut down completed"),
            BrokerEvent::DirectoryFailed | BrokerEvent::DirectoryOffline(_) | BrokerEvent::Halted => {}
        }
    }
}
