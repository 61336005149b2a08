//! Collects the lines of one event in the layout of log4j, and names what they mention.

use models::config::Config;
use models::metadata::{PartitionState, Recovery};
use models::terms::ids::{BrokerId, Partition, TopicIndex};
use sim_core::words::joined;
use sim_tools::command::logs::LogName;
use sim_tools::ids::{DirectoryId, TopicId};
use sim_tools::tools::files::calendar_time;

/// The facts about a cluster that its lines mention.
pub struct Deployment<'d> {
    pub config: &'d Config,
    /// The major and the minor number of the release.
    pub version: (u32, u32),
    pub cluster_id: &'d str,
    /// Returns the host and the port of a broker.
    pub address: &'d dyn Fn(BrokerId) -> String,
    /// Returns the log directories of a broker.
    pub directories: &'d dyn Fn(BrokerId) -> Vec<String>,
}

pub(super) const STATE_CHANGES: &str = "state.change.logger";

pub(super) struct Writer<'w> {
    pub(super) cluster: &'w Deployment<'w>,
    pub(super) node: BrokerId,
    pub(super) time: i64,
    /// `None` takes the lines of all files.
    pub(super) file: Option<LogName>,
    pub(super) lines: Vec<String>,
}

impl Writer<'_> {
    pub(super) fn info(&mut self, logger: &str, message: &str) {
        self.log("INFO", logger, message);
    }

    pub(super) fn warn(&mut self, logger: &str, message: &str) {
        self.log("WARN", logger, message);
    }

    pub(super) fn error(&mut self, logger: &str, message: &str) {
        self.log("ERROR", logger, message);
    }

    /// Adds a line with a level and a logger, unless it belongs to another file. Kafka: `config/log4j2.yaml`.
    fn log(&mut self, level: &str, logger: &str, message: &str) {
        let file = match logger {
            STATE_CHANGES => LogName::StateChange,
            _ if logger.contains("kafka.controller.") => LogName::Controller,
            _ => LogName::Server,
        };
        if self.file.is_none_or(|wanted| wanted == file) {
            let time = calendar_time(self.time, ' ', ',');
            self.lines.push(format!("[{time}] {level} {message} ({logger})"));
        }
    }

    pub(super) fn is_from(&self, major: u32, minor: u32) -> bool {
        self.cluster.version >= (major, minor)
    }

    /// Returns the first value from a release on, and the second one before it.
    pub(super) fn since<T>(&self, version: (u32, u32), new: T, old: T) -> T {
        if self.cluster.version >= version { new } else { old }
    }

    pub(super) fn log_manager(&self) -> &'static str {
        let new = "org.apache.kafka.storage.internals.log.LogManager";
        self.since((4, 3), new, "kafka.log.LogManager")
    }

    /// Differs from Kafka: the server logs name the first log directory of a broker for each of its replicas.
    pub(super) fn directory(&self) -> String {
        (self.cluster.directories)(self.node).swap_remove(0)
    }

    pub(super) fn host_and_port(&self, broker: BrokerId) -> (String, String) {
        let address = (self.cluster.address)(broker);
        let (host, port) = address.rsplit_once(':').unwrap_or((&address, "9092"));
        (host.to_owned(), port.to_owned())
    }

    pub(super) fn name(&self, partition: Partition) -> String {
        self.cluster.config.partition_name(partition)
    }

    pub(super) fn topic_id(&self, partition: Partition) -> TopicId {
        topic_id(self.cluster.config.placed(partition).topic)
    }
}

pub(super) fn topic_id(topic: TopicIndex) -> TopicId {
    TopicId::from_index(topic.0.into())
}

/// Returns an id of 22 letters for a life of a broker.
pub(super) fn incarnation(broker: BrokerId, epoch: u32) -> DirectoryId {
    let number = u128::from(broker.0) << 16 | u128::from(epoch);
    DirectoryId((number + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835))
}

pub(super) fn leader_id(leader: Option<BrokerId>) -> i64 {
    leader.map_or(-1, |id| id.0.into())
}

/// Returns `[1, 2, 3]`.
pub(super) fn array(ids: &[BrokerId]) -> String {
    format!("[{}]", joined(ids, ", "))
}

pub(super) fn recovery(state: &PartitionState) -> &'static str {
    match state.recovery {
        Recovery::Recovered => "RECOVERED",
        Recovery::Recovering => "RECOVERING",
    }
}

/// Differs from Kafka: the state of a partition in a server log lacks the directory ids of its replicas.
pub(super) fn registration(state: &PartitionState) -> String {
    format!(
        "PartitionRegistration(replicas={}, isr={}, removingReplicas={}, addingReplicas={}, elr={}, lastKnownElr={}, \
         leader={}, leaderRecoveryState={}, leaderEpoch={}, partitionEpoch={})",
        array(&state.replicas),
        array(&state.isr),
        array(&state.removing),
        array(&state.adding),
        array(&state.elr),
        array(&state.last_known_elr),
        leader_id(state.leader),
        recovery(state),
        state.leader_epoch.0,
        state.partition_epoch.0,
    )
}
