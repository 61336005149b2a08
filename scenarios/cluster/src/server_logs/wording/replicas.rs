//! The lines about the role, the ISR and the log of a replica.

use models::metadata::{PartitionState, Recovery};
use models::terms::disks::DiskEffect;
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_tools::tools::output::comma_list;

use super::writer::{STATE_CHANGES, Writer, array, leader_id, registration};
use crate::server_logs::event::{ReplicaEvent, RoleChange, Shrink};

const PARTITION: &str = "kafka.cluster.Partition";

/// Returns `ISR [1,2], adding replicas [] and removing replicas []`.
fn members(state: &PartitionState) -> String {
    let [isr, adding, removing] = [&state.isr, &state.adding, &state.removing].map(|ids| comma_list(ids));
    format!("ISR [{isr}], adding replicas [{adding}] and removing replicas [{removing}]")
}

impl Writer<'_> {
    pub(super) fn replica(&mut self, partition: Partition, event: &ReplicaEvent) {
        let (id, name) = (self.node, self.name(partition));
        let (manager, folder) = (self.log_manager(), format!("{}/{name}", self.directory()));
        match event {
            ReplicaEvent::Created => self.info(manager, &format!("Created log for partition {name} in {folder}")),
            ReplicaEvent::Loaded { start, end } => self.loaded(partition, &folder, *start, *end),
            ReplicaEvent::RoleTaken(change) => self.role_taken(partition, change),
            ReplicaEvent::RoleKept(state, high_watermark) => self.role_kept(partition, state, *high_watermark),
            ReplicaEvent::Shrinking(shrink) => self.shrinking(&name, shrink),
            ReplicaEvent::IsrUpdated {
                isr,
                version,
                is_under_min_isr,
            } => {
                let (isr, version) = (comma_list(isr), version.0);
                let warning = if *is_under_min_isr { "(under-min-isr)" } else { "" };
                let change = if self.is_from(2, 7) {
                    format!("{isr} {warning} and version updated to {version}")
                } else {
                    format!("[{isr}] and zkVersion updated to [{version}]")
                };
                let message = format!("[Partition {name} broker={id}] ISR updated to {change}");
                self.info(PARTITION, &message);
            }
            ReplicaEvent::Truncated {
                leader,
                to,
                high_watermark,
            } => self.truncated(&name, *leader, *to, *high_watermark),
            ReplicaEvent::Purged(start) => {
                let (prefix, logger) = self.of_log(&name);
                let reason = "client delete records request";
                let message = format!("{prefix} Incremented log start offset to {start} due to {reason}");
                self.info(logger, &message);
            }
            ReplicaEvent::Closed(end) => {
                let new = "org.apache.kafka.storage.internals.log.ProducerStateManager";
                let logger = self.since((3, 5), new, "kafka.log.ProducerStateManager");
                let message =
                    format!("[ProducerStateManager partition={name}] Wrote producer snapshot at offset {end}");
                self.info(logger, &message);
            }
            ReplicaEvent::Disk(effect, first_lost) => self.disk(&name, *effect, *first_lost),
            ReplicaEvent::Deleted => {
                let renamed = format!("{folder}.{:032x}-delete", self.topic_id(partition).0);
                let message = format!("Log for partition {name} is renamed to {renamed} and is scheduled for deletion");
                self.info(manager, &message);
            }
        }
    }

    /// Adds the line about a change of files. A broker logs nothing about the faults that it does not notice.
    fn disk(&mut self, name: &str, effect: DiskEffect, first_lost: Option<Offset>) {
        let (manager, directory) = (self.log_manager(), self.directory());
        let loader = self.since(
            (4, 0),
            "org.apache.kafka.storage.internals.log.LogLoader",
            "kafka.log.LogLoader",
        );
        match (effect, first_lost) {
            (DiskEffect::CutAtBadBatch | DiskEffect::EmptiedOnFullDisk, _) => {
                let end = first_lost
                    .map(|offset| format!(", truncating to offset {offset}"))
                    .unwrap_or_default();
                let message =
                    format!("[LogLoader partition={name}, dir={directory}] Corruption found in a segment{end}");
                self.warn(loader, &message);
            }
            (DiskEffect::SetAside, _) => {
                self.warn(manager, &format!("Log in {directory}/{name} marked stray and renamed"));
            }
            (DiskEffect::Moved(_), _) => {
                let message =
                    format!("The current replica is successfully replaced with the future replica for {name}");
                self.info(manager, &message);
            }
            _ => {}
        }
    }

    /// Returns the prefix and the logger of the lines of a log.
    fn of_log(&self, name: &str) -> (String, &'static str) {
        let (class, logger) = match self.cluster.version {
            (4.., _) => ("UnifiedLog", "org.apache.kafka.storage.internals.log.UnifiedLog"),
            (3, 1..) => ("UnifiedLog", "kafka.log.UnifiedLog"),
            _ => ("Log", "kafka.log.Log"),
        };
        (format!("[{class} partition={name}, dir={}]", self.directory()), logger)
    }

    fn loaded(&mut self, partition: Partition, folder: &str, start: Offset, end: Offset) {
        let config = self.cluster.config;
        let (topic, number) = (&config.topic_of(partition).name, config.placed(partition).number);
        let topic_id = self.since((2, 8), format!("topicId={}, ", self.topic_id(partition)), String::new());
        let message = format!(
            "Completed load of Log(dir={folder}, {topic_id}topic={topic}, partition={number}, highWatermark={start}, \
             lastStableOffset={start}, logStartOffset={start}, logEndOffset={end})"
        );
        self.info(self.log_manager(), &message);
    }

    fn state_change(&mut self, message: &str) {
        self.info(STATE_CHANGES, &format!("[Broker id={}] {message}", self.node));
    }

    fn role_taken(&mut self, partition: Partition, change: &RoleChange) {
        let (id, name, topic_id) = (self.node, self.name(partition), self.topic_id(partition));
        if change.previous.is_none() && !self.cluster.config.has_zookeeper() {
            self.state_change(&format!("Creating new partition {name} with topic id {topic_id}."));
        }
        if change.state.recovery == Recovery::Recovering {
            let message = format!(
                "The topic partition {name} was marked as RECOVERING. \
                 Marking the topic partition as RECOVERED."
            );
            self.state_change(&message);
        }
        let role = if self.is_from(3, 3) {
            self.role(partition, change)
        } else {
            self.role_of_old_release(&name, change)
        };
        self.state_change(&role);
        if let Some(leader) = change.state.leader.filter(|leader| *leader != id) {
            let (host, port) = self.host_and_port(leader);
            let new = format!("[id={leader}, host={host}, port={port}]");
            let endpoint = self.since((4, 0), new, format!("(id={leader}, host={host}:{port})"));
            let topic_id = self.since((3, 1), format!("Some({topic_id}),"), String::new());
            let message = format!(
                "[ReplicaFetcherManager on broker {id}] Added fetcher to broker {leader} for partitions \
                 HashMap({name} -> InitialFetchState({topic_id}BrokerEndPoint{endpoint},{},{}))",
                change.state.leader_epoch.0, change.end
            );
            self.info("kafka.server.ReplicaFetcherManager", &message);
        }
    }

    fn role(&self, partition: Partition, change: &RoleChange) -> String {
        let (state, name, committed) = (&change.state, self.name(partition), change.high_watermark);
        let leads = state.leader == Some(self.node);
        // Up to 3.9 a follower prints the new leader and epoch as the previous ones.
        let previous = if leads || self.is_from(4, 0) {
            change.previous
        } else {
            Some((state.leader, state.leader_epoch))
        };
        let previous = match previous {
            Some((leader, epoch)) => format!("Some({}) and previous leader epoch was {}", leader_id(leader), epoch.0),
            None => "None and previous leader epoch was -1".to_owned(),
        };
        let start = format!(
            "starts at leader epoch {} from offset {} with partition epoch {}",
            state.leader_epoch.0, change.end, state.partition_epoch.0
        );
        if leads {
            format!(
                "Leader {name} with topic id Some({}) {start}, high watermark {committed}, {} . \
                 Previous leader {previous}.",
                self.topic_id(partition),
                members(state)
            )
        } else {
            format!(
                "Follower {name} {start} and high watermark {committed}. Current leader is {}. Previous leader {previous}.",
                leader_id(state.leader)
            )
        }
    }

    fn role_of_old_release(&self, name: &str, change: &RoleChange) -> String {
        let state = &change.state;
        let start = format!(
            "starts at leader epoch {} from offset {} with high watermark {}",
            state.leader_epoch.0, change.end, change.high_watermark
        );
        let previous = change.previous.map_or(-1, |(_, epoch)| epoch.signed());
        let [isr, adding, removing] = [&state.isr, &state.adding, &state.removing].map(|ids| comma_list(ids));
        if state.leader == Some(self.node) {
            format!(
                "Leader {name} {start} ISR [{isr}] addingReplicas [{adding}] removingReplicas [{removing}]. \
                 Previous leader epoch was {previous}."
            )
        } else {
            format!("Follower {name} {start}. Previous leader epoch was {previous}.")
        }
    }

    fn role_kept(&mut self, partition: Partition, state: &PartitionState, high_watermark: Option<Offset>) {
        let name = self.name(partition);
        let epoch = state.leader_epoch.0;
        let described = if self.is_from(4, 0) {
            format!(", partition registration {} and isNew=false", registration(state))
        } else {
            format!(" and partition state {}", self.leader_and_isr_state(partition, state))
        };
        let (role, reason) = match high_watermark {
            Some(offset) => (
                "leader",
                format!(
                    "the leader with leader epoch {epoch}. Current high watermark {offset}, {}",
                    members(state)
                ),
            ),
            None => ("follower", format!("a follower with leader epoch {epoch}")),
        };
        let message = format!(
            "Skipped the become-{role} state change for {name} with topic id Some({}){described} \
             since it is already {reason}.",
            self.topic_id(partition)
        );
        self.state_change(&message);
    }

    fn leader_and_isr_state(&self, partition: Partition, state: &PartitionState) -> String {
        format!(
            "LeaderAndIsrPartitionState(topicName='{}', partitionIndex={}, controllerEpoch=-1, leader={}, \
             leaderEpoch={}, isr={}, partitionEpoch={}, replicas={}, addingReplicas={}, removingReplicas={}, \
             isNew=false, leaderRecoveryState={})",
            self.cluster.config.topic_of(partition).name,
            self.cluster.config.placed(partition).number,
            leader_id(state.leader),
            state.leader_epoch.0,
            array(&state.isr),
            state.partition_epoch.0,
            array(&state.replicas),
            array(&state.adding),
            array(&state.removing),
            u8::from(state.recovery == Recovery::Recovering),
        )
    }

    fn shrinking(&mut self, name: &str, shrink: &Shrink) {
        let replica = |(id, end): &(BrokerId, Option<Offset>)| {
            format!(
                "(brokerId: {id}, endOffset: {})",
                end.map_or(-1, |end| i64::from(end.0))
            )
        };
        let lagging: Vec<String> = shrink.lagging.iter().map(replica).collect();
        let message = format!(
            "[Partition {name} broker={}] Shrinking ISR from {} to {}. Leader: (highWatermark: {}, endOffset: {}). \
             Out of sync replicas: {}.",
            self.node,
            comma_list(&shrink.from),
            comma_list(&shrink.to),
            shrink.high_watermark,
            shrink.end,
            lagging.join(" ")
        );
        self.info(PARTITION, &message);
    }

    fn truncated(&mut self, name: &str, leader: Option<BrokerId>, to: Offset, high_watermark: Offset) {
        let (prefix, logger) = self.of_log(name);
        if let Some(leader) = leader.filter(|_| self.is_from(2, 7)) {
            let message = format!(
                "[ReplicaFetcher replicaId={}, leaderId={leader}, fetcherId=0] Truncating partition {name} with \
                 TruncationState(offset={to}, completed=true) due to leader epoch and offset",
                self.node
            );
            self.info("kafka.server.ReplicaFetcherThread", &message);
        }
        if to < high_watermark {
            let message = format!("{prefix} Truncating {name} to offset {to} below high watermark {high_watermark}");
            self.warn(logger, &message);
        }
        self.info(logger, &format!("{prefix} Truncating to offset {to}"));
    }
}
