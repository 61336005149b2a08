//! Converts a state of the cluster to the tables of Kafka's tools, from the metadata of the controller or of one broker.

pub(crate) mod proposal;

use std::collections::{BTreeMap, BTreeSet};

use models::World;
use models::config::Config;
use models::consensus::raft::member::Role as Raft;
use models::message::raft::VoterKey;
use models::metadata::{Cluster, PartitionState};
use models::rules::Switch;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Brokers, Node, Partition, RecordId, TopicIndex};
use models::terms::members::NodeId as Member;
use models::terms::{Code, TopicSettings, UncleanElection};
use models::world::authority_slot;
use models::world::migration::MigrationView;
use sim_formats::build::{ClusterSetup, MIN_ISR, UNCLEAN};
use sim_formats::names;
use sim_tools::command::Nodes;
use sim_tools::deployment::Process;
use sim_tools::ids::{DirectoryId, LeaderEpoch, Offset, PartitionIndex, TopicId, TopicPartition};
use sim_tools::tools;
use sim_tools::tools::configs::ClusterConfigs;
use sim_tools::tools::describe::{Filter, describe};
use sim_tools::tools::logs::{LogRecord, PartitionLogs, ReplicaLog, Role as ToolRole};
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::quorum::{Quorum, VoterChangeError};
use sim_tools::tools::view::{ConfigEntry, PartitionView, Reassignment, TopicView};
use sim_tools::tools::{Dialect, KafkaRelease};

use crate::state::{controlled, image, live, log, replica};
/// The source of the metadata to show.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Seen {
    /// The committed metadata of the controller.
    ByController,
    /// The metadata that a broker has applied. It may be outdated.
    ByBroker(BrokerId),
}

/// The host names of the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hosts {
    /// `localhost` for all nodes.
    Localhost,
    /// `node-10` for node 10.
    Own,
}

/// The cluster id of every simulated cluster.
pub(crate) const CLUSTER_ID: &str = "AAAAAAAAAAAAAAAAAAAAAQ";

/// Port of the controller listener of node 0. Node N has this port plus N.
const CONTROLLER_PORT: i32 = 30092;

/// Returns the output of `kafka-metadata-quorum describe`: the status, then the replication table.
pub fn quorum_text(built: &ClusterSetup, world: &World<'_>) -> String {
    let status = quorum_status(built, world);
    match quorum_of(world, Hosts::Localhost, &Nodes::default()) {
        Some(quorum) => format!("{status}\n{}", quorum.replication().stdout_text()),
        None => status,
    }
}

/// Returns only the status.
///
/// Differs from Kafka: `--show quorum` and `sim describe` print a message if the quorum has no leader, whereas Kafka's
/// tool waits. They also lack the times of the last fetches, which the shell's `kafka-metadata-quorum` has.
pub fn quorum_status(built: &ClusterSetup, world: &World<'_>) -> String {
    quorum_of(world, Hosts::Localhost, &Nodes::default())
        .map_or("no controller leads a quorum\n".to_owned(), |quorum| {
            quorum.status(edition(built)).stdout_text()
        })
}

/// Returns the quorum of a simulated cluster whose nodes have these host names, unless the deployment has their addresses.
fn quorum_of(world: &World<'_>, hosts: Hosts, nodes: &Nodes) -> Option<Quorum> {
    quorum_at(world, hosts, nodes, None)
}

/// Like [`quorum_of`], for a tool that asks this node. After `--standalone`, it may lead a quorum of its own.
pub(crate) fn quorum_at(world: &World<'_>, hosts: Hosts, nodes: &Nodes, asked: Option<BrokerId>) -> Option<Quorum> {
    let row = |id: i32| nodes.row(Process::Node(BrokerId(id.cast_unsigned())));
    let declared = |id| row(id)?.controller.clone();
    quorum_for(world, asked, CLUSTER_ID, |id| match (declared(id), hosts) {
        (Some(address), _) => address,
        (None, Hosts::Localhost) => format!("localhost:{}", CONTROLLER_PORT + id),
        (None, Hosts::Own) => format!("node-{id}:{}", CONTROLLER_PORT + id),
    })
}

/// Converts the result of a voter change for the tool. Returns an error for codes that the tool has no message for.
pub(crate) fn unchanged(answer: Result<(), Code>) -> Result<Result<(), VoterChangeError>, Code> {
    match answer {
        Ok(()) => Ok(Ok(())),
        Err(Code::DuplicateVoter) => Ok(Err(VoterChangeError::Duplicate)),
        Err(Code::VoterNotFound) => Ok(Err(VoterChangeError::NotFound)),
        Err(code) => Err(code),
    }
}

/// Returns the controller's message for a partition that it does not reassign.
pub(crate) fn unmoved(code: Code) -> String {
    let words = match code {
        Code::UnknownTopicOrPartition => "The partition does not exist.",
        Code::UnknownServerError => "The server experienced an unexpected error when processing the request.",
        Code::RequestTimedOut => "The request timed out.",
        _ => "The manual partition assignment is not valid.",
    };
    words.to_owned()
}

/// Returns the controller's message for a reassignment that it does not cancel.
///
/// Kafka: `ReplicationControlManager.cancelPartitionReassignment`.
pub(crate) fn unreverted(code: Code, partition: &TopicPartition) -> String {
    match code {
        Code::InvalidReplicaAssignment => format!(
            "Unable to revert partition assignment for {}:{} because it would require an unclean leader election.",
            partition.topic, partition.partition
        ),
        code => unmoved(code),
    }
}

/// Returns the quorum of controllers as its leader sees it. Returns `None` without a leader or without a quorum. `address`
/// returns the address of the controller with this id.
pub fn quorum(world: &World<'_>, cluster_id: &str, address: impl Fn(i32) -> String) -> Option<Quorum> {
    quorum_for(world, None, cluster_id, address)
}

fn quorum_for(
    world: &World<'_>,
    asked: Option<BrokerId>,
    cluster_id: &str,
    address: impl Fn(i32) -> String,
) -> Option<Quorum> {
    let roster = world.config().quorum.as_ref()?;
    let manager = |id: Member| match world.get(Slot::RaftManager(id)) {
        Value::RaftManager(manager) => manager,
        other => panic!("the slot of a member holds {other:?}"),
    };
    let leaders = roster.controllers().filter(|(id, _)| manager(*id).member.leads());
    let leaders = leaders.filter(|(id, node)| !manager(*id).is_standalone() || asked == Some(BrokerId(node.0)));
    let (leader, controller) =
        leaders.max_by_key(|(id, _)| (manager(*id).is_standalone(), manager(*id).member.epoch()))?;
    let Raft::Leader(leading) = &manager(leader).member.role else {
        return None;
    };
    let offset = |offset: models::terms::ids::Offset| i64::from(offset.0);
    let log = &manager(leader).log;
    let mut voters = roster.voters(log);
    voters.sort_by_key(|voter| voter.id);
    // Observers are the members without a vote that follow this leader. A voter with a new disk is one of them.
    // Kafka: `LeaderState.getOrCreateReplicaState`.
    let epoch = manager(leader).member.epoch();
    let keys = roster.members().map(|id| manager(id).member.key(id));
    let follows = |key: &VoterKey| manager(key.id).member.state().leader_in(epoch) == Some(leader);
    let observers: Vec<VoterKey> = keys.filter(|key| !roster.is_voter(log, *key) && follows(key)).collect();
    let end_of = |key: VoterKey| {
        let parked = leading.parked.get(&key.id).map(|parked| parked.offset);
        let has_two_rows = [&voters, &observers]
            .iter()
            .all(|keys| keys.iter().any(|other| other.id == key.id));
        match has_two_rows {
            _ if key.id == leader => Some(log.end()),
            // Differs from Kafka: after a voter has got a new disk, the quorum's table shows the offset -1 for its old
            // directory. In Kafka, that row keeps its last offset until the next election, and its lag grows.
            true => parked.filter(|_| observers.contains(&key)),
            false => leading.ends.get(&key.id).copied().or(parked),
        }
    };
    let row = |key: VoterKey, node: u32| tools::quorum::Member {
        id: node as i32,
        directory: manager(leader)
            .has_logged_voters(world.config())
            .then(|| DirectoryId::of_node(node, key.directory.0)),
        address: address(node as i32),
        log_end: end_of(key).map(offset),
    };
    let number = |id: Member| match roster.node(id) {
        Node::Voter(controller) => controller.0,
        node => {
            let broker = roster.broker(id);
            broker.unwrap_or_else(|| panic!("{node} is no member of a quorum")).0
        }
    };
    Some(Quorum {
        cluster_id: cluster_id.to_owned(),
        leader: (controller.0 as i32, manager(leader).member.epoch().0),
        high_watermark: offset(log.high_watermark()),
        log_end: offset(log.end()),
        voters: voters.iter().map(|key| row(*key, number(key.id))).collect(),
        observers: observers.iter().map(|key| row(*key, number(key.id))).collect(),
    })
}

/// A state of a cluster, with the source of the metadata to show.
#[derive(Clone, Copy)]
pub struct View<'v, 'm> {
    config: &'v Config,
    world: &'v World<'m>,
    seen: Seen,
    given: Option<&'v ClusterConfigs>,
    /// The broker that responds with the settings. `None` is the first live one.
    settings_source: Option<BrokerId>,
    /// The metadata with the active reassignments, if it is not the metadata to show.
    reassignments: Option<&'v Cluster>,
    /// The only topic to show.
    only: Option<&'v str>,
    /// The settings that each topic was created with.
    first_settings: &'v [BTreeMap<String, String>],
    /// The values of records by their numbers.
    values: Option<&'v BTreeMap<RecordId, String>>,
}

impl<'v, 'm> View<'v, 'm> {
    /// Shows this state with the metadata of `seen`. A stopped broker has no metadata.
    pub fn new(built: &'v ClusterSetup, world: &'v World<'m>, seen: Seen) -> Self {
        Self {
            config: &built.config,
            world,
            seen,
            given: None,
            settings_source: None,
            reassignments: None,
            only: None,
            first_settings: &built.topic_settings,
            values: Some(&built.values),
        }
    }

    /// Shows what a tool prints that asks this broker. The controller responds with the active reassignments.
    pub fn of_broker(world: &'v World<'m>, id: BrokerId) -> Self {
        Self {
            config: world.config(),
            world,
            seen: Seen::ByBroker(id),
            given: None,
            settings_source: None,
            reassignments: Some(controlled(world)),
            only: None,
            first_settings: &[],
            values: None,
        }
    }

    /// Shows the committed metadata in place of that of a broker.
    pub(crate) fn with_committed_metadata(self) -> Self {
        Self {
            seen: Seen::ByController,
            ..self
        }
    }

    /// Adds the dynamic settings of brokers, which topics inherit.
    pub fn with(self, given: Option<&'v ClusterConfigs>) -> Self {
        Self { given, ..self }
    }

    /// Adds all settings, as this broker reports them.
    pub(crate) fn with_settings_of(self, given: &'v ClusterConfigs, settings_source: BrokerId) -> Self {
        Self {
            given: Some(given),
            settings_source: Some(settings_source),
            ..self
        }
    }

    /// Shows these values of records.
    pub(crate) fn with_values(self, values: &'v BTreeMap<RecordId, String>) -> Self {
        Self {
            values: Some(values),
            ..self
        }
    }

    /// Shows only the topic with this name, if there is one.
    pub(crate) fn only(self, topic: Option<&'v str>) -> Self {
        Self { only: topic, ..self }
    }

    /// Returns the metadata to show.
    pub fn cluster(&self) -> &'v Cluster {
        match self.seen {
            Seen::ByController => controlled(self.world),
            Seen::ByBroker(id) => image(self.world, id),
        }
    }

    /// Returns the live brokers according to the metadata.
    pub fn live_brokers(&self) -> BTreeSet<BrokerId> {
        live(self.cluster()).collect()
    }

    /// Returns all topics that brokers list, in the order of the scenario.
    pub fn topics(&self, dialect: Dialect) -> Vec<TopicView> {
        let topics = 0..self.config.topics.len();
        let existing = topics.filter_map(|at| {
            let topic = TopicIndex(at as u16);
            let name = &self.config.topics[at].name;
            self.only.is_none_or(|only| only == name).then_some(())?;
            let settings = self.cluster().topic(topic).filter(|_| !self.is_doomed(topic))?;
            self.topic(topic, settings, dialect)
        });
        existing.collect()
    }

    /// Returns true if the topic is queued for deletion in ZooKeeper. Brokers no longer list it.
    fn is_doomed(&self, topic: TopicIndex) -> bool {
        match (self.seen, self.world.get(authority_slot(self.world.config()))) {
            (Seen::ByController, Value::ZooKeeper(tree)) => tree.doomed.contains(&topic),
            (Seen::ByController, Value::MigrationStatus(_)) => MigrationView::of(self.world)
                .is_some_and(|view| !view.has_left_zookeeper() && view.tree.doomed.contains(&topic)),
            _ => false,
        }
    }

    fn topic(&self, topic: TopicIndex, settings: &TopicSettings, dialect: Dialect) -> Option<TopicView> {
        let config = self.config;
        let at = usize::from(topic.0);
        let partitions: Vec<PartitionView> = config
            .partitions_of(topic)
            .filter_map(|partition| self.partition(partition))
            .collect();
        (!partitions.is_empty()).then(|| TopicView {
            name: config.topics[at].name.clone(),
            id: Some(TopicId::from_index(u32::from(topic.0))),
            partitions,
            configs: match self.given {
                Some(given) => self.inherited(given, &config.topics[at].name),
                None => self.configs(at, settings, dialect),
            },
        })
    }

    /// Returns all settings that differ from Kafka's defaults, as the first live broker reports them.
    fn inherited(&self, given: &ClusterConfigs, topic: &str) -> Vec<ConfigEntry> {
        let first = || self.live_brokers().first().copied().unwrap_or(BrokerId(0));
        let shown = given
            .shown(topic, self.settings_source.unwrap_or_else(first))
            .into_iter();
        shown.map(|(name, value)| ConfigEntry::new(name, value)).collect()
    }

    /// Returns the current values of the settings that the scenario sets. With eligible leader replicas, each topic also has
    /// the `min.insync.replicas` of the cluster.
    fn configs(&self, topic: usize, now: &TopicSettings, dialect: Dialect) -> Vec<ConfigEntry> {
        let mut named = self.first_settings[topic].clone();
        let first = &self.config.topics[topic].settings;
        if now.min_isr != first.min_isr || dialect == Dialect::Kraft4_3 && !named.contains_key(MIN_ISR) {
            named.insert(MIN_ISR.to_owned(), now.min_isr.to_string());
        }
        if now.unclean != first.unclean {
            let allowed = now.unclean == UncleanElection::Allowed;
            named.insert(UNCLEAN.to_owned(), allowed.to_string());
        }
        named
            .into_iter()
            .map(|(name, value)| ConfigEntry::new(name, value))
            .collect()
    }

    /// Returns a partition as its row shows it, if it exists.
    pub fn partition(&self, partition: Partition) -> Option<PartitionView> {
        let state = self.cluster().partition(partition)?;
        let number = self.config.placed(partition).number;
        let moved = self.reassignments.unwrap_or(self.cluster()).partition(partition);
        Some(PartitionView {
            partition: PartitionIndex(number),
            leader: state.leader.filter(|leader| self.cluster().is_live(*leader)),
            replicas: brokers(&state.replicas),
            isr: brokers(&state.isr),
            reassignment: moved.and_then(moving),
            elr: brokers(&state.elr),
            last_known_elr: brokers(&state.last_known_elr),
        })
    }

    /// Returns all existing partitions with their states.
    pub fn partitions(&self) -> impl Iterator<Item = (TopicPartition, &'v PartitionState)> {
        let config = self.config;
        self.cluster()
            .partitions()
            .map(move |(partition, state)| (names::name(config, partition), state))
    }

    /// Returns the output of `kafka-topics --describe`.
    pub fn describe(&self, filter: Filter, dialect: Dialect) -> ToolOutput {
        describe(&self.topics(dialect), filter, &self.live_brokers(), dialect)
    }

    /// Returns the logs of all existing partitions.
    pub fn logs(&self) -> Vec<PartitionLogs> {
        let partitions = self.cluster().partitions();
        partitions
            .map(|(partition, state)| self.partition_logs(partition, state))
            .collect()
    }

    fn partition_logs(&self, partition: Partition, state: &PartitionState) -> PartitionLogs {
        let config = self.config;
        let settings = self.cluster().topic(config.placed(partition).topic);
        let mut hosts: Vec<BrokerId> = state.replicas.to_vec();
        hosts.sort_unstable();
        PartitionLogs {
            partition: names::name(config, partition),
            leader_epoch: LeaderEpoch(state.leader_epoch.signed()),
            leader: state.leader,
            isr: brokers(&state.isr),
            min_insync_replicas: settings.map_or(1, |settings| usize::from(settings.min_isr)),
            replicas: hosts.into_iter().map(|id| self.replica_log(id, partition)).collect(),
        }
    }

    fn record(&self, id: RecordId) -> String {
        let value = self.values.and_then(|values| values.get(&id));
        value.cloned().unwrap_or_else(|| id.to_string())
    }

    fn replica_log(&self, id: BrokerId, partition: Partition) -> ReplicaLog {
        let log = log(self.world, id, partition);
        let start = log.start().max(log.local_base());
        let mut records: Vec<_> = log.records(start, log.end()).collect();
        // A file can have batches that its broker does not count, such as those whose offsets it has appended again.
        if log.has_irregular_files() {
            let files = log.files();
            let batches = files
                .iter()
                .flat_map(|file| &file.entries)
                .filter(|entry| !entry.ends_a_walk() || entry.is_counted);
            let stored = batches.flat_map(|entry| {
                let numbered = (0..).zip(entry.batch.records.iter());
                numbered.map(|(at, record)| (entry.batch.base.plus(at), *record, entry.batch.epoch))
            });
            let stored: Vec<_> = stored.filter(|(offset, ..)| *offset >= start).collect();
            if !stored.is_sorted_by(|one, next| one.0 < next.0) {
                records = stored;
            }
        }
        ReplicaLog {
            broker: id,
            role: match &replica(self.world, id, partition).role {
                Role::Offline => ToolRole::Stopped,
                Role::Leader(_) => ToolRole::Leader,
                Role::Follower(_) => ToolRole::Follower,
            },
            records: records
                .into_iter()
                .map(|(offset, record, epoch)| LogRecord {
                    offset: Offset(i64::from(offset.0)),
                    value: match log.batch_covering(offset).and_then(|batch| log.damage_at(batch.base)) {
                        Some(damage) => format!("{} (damaged {})", self.record(record), damage.name()),
                        None => self.record(record),
                    },
                    leader_epoch: LeaderEpoch(epoch.signed()),
                })
                .collect(),
            log_end_offset: Offset(i64::from(log.end().0)),
            high_watermark: Offset(i64::from(log.high_watermark().0)),
        }
    }
}

/// Returns the release whose tools print the tables. This is the release of the preset, or 3.9 if the preset is not a
/// release.
/// Also returns 3.9 if eligible leader replicas are turned off in a release that has them on.
pub fn edition(built: &ClusterSetup) -> KafkaRelease {
    let release = KafkaRelease::of_preset(&built.preset).unwrap_or(KafkaRelease::Kraft3_9);
    match built.config.controller.elr {
        Switch::Off if release.dialect() == Dialect::Kraft4_3 => KafkaRelease::Kraft3_9,
        Switch::On | Switch::Off => release,
    }
}

/// Returns the table format of this cluster.
pub fn dialect(built: &ClusterSetup) -> Dialect {
    edition(built).dialect()
}

/// Returns Kafka's name of a partition.
pub fn name(built: &ClusterSetup, partition: Partition) -> TopicPartition {
    names::name(&built.config, partition)
}

/// Returns the active reassignment of a partition, as the controller lists it.
pub(crate) fn moving(state: &PartitionState) -> Option<Reassignment> {
    let runs = !state.adding.is_empty() || !state.removing.is_empty();
    runs.then(|| Reassignment {
        replicas: brokers(&state.replicas),
        adding: brokers(&state.adding),
        removing: brokers(&state.removing),
    })
}

pub fn brokers(ids: &Brokers) -> Vec<BrokerId> {
    ids.iter().copied().collect()
}
