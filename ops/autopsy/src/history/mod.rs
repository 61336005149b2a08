//! The brokers and partitions of a real cluster over time.

mod broker;
mod configuration;
mod control;
mod infer;
mod partition;
mod present;
mod removal;
mod replay;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use models::metadata::PartitionState;
use models::rules::{Preset, RulesInForce};
use models::terms::UncleanElection;
use models::terms::ids::BrokerId;
use sim_tools::coverage::{self, Gap, Owner};
use sim_tools::ids::TopicId;

use crate::evidence::Process;
use crate::file_kind::{FileKind, METADATA};
use crate::judge::{DecisionContext, Input};
use crate::record::Record;
use crate::release::Release;
use crate::time::Time;
pub(crate) use broker::{Broker, Change, Stop};
pub(crate) use control::{ControlPlane, OlderLog, QuorumStatus, Silence};
pub(crate) use partition::{
    ElectionRisk, EmptyLogCause, Finding, Partition, Reason, Seen, Source, Step, doubted_epochs, empty_state,
};
pub(crate) use present::Activity;
pub(crate) use removal::{Removals, RetentionChange, Stray};

/// The topic settings that affect elections.
pub(crate) const MIN_ISR: &str = "min.insync.replicas";
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";
const INTERNAL_TOPICS: [&str; 3] = ["__consumer_offsets", "__transaction_state", "__share_group_state"];

/// The content of the files of a cluster. Its size depends on the number of replicas, not on the length of the files.
#[derive(Debug, Default)]
pub struct History {
    pub(crate) log: MetadataLog,
    pub(crate) release: Release,
    pub(crate) brokers: BTreeMap<BrokerId, Broker>,
    pub(crate) processes: BTreeMap<BrokerId, Process>,
    /// The processes whose logs have no id, by the paths of these logs.
    pub(crate) unnamed_processes: BTreeMap<PathBuf, Process>,
    pub(crate) control: ControlPlane,
    /// The brokers that a table shows to run.
    pub(crate) running: BTreeSet<BrokerId>,
    /// Whether a tool has listed all brokers that run.
    pub(crate) has_all_running: bool,
    pub(crate) topics: BTreeMap<String, Topic>,
    pub(crate) names: BTreeMap<TopicId, String>,
    /// The number of topics that were ever added.
    pub(crate) topic_count: u32,
    /// The settings of the cluster in the metadata.
    pub(crate) defaults: Settings,
    /// The settings in configuration files: `min.insync.replicas` of any node, and unclean elections of the controllers.
    pub(crate) configured: Settings,
    /// The times at which another controller became active.
    pub(crate) failovers: Vec<Time>,
    pub(crate) removals: Removals,
    /// The number of files of each kind.
    pub(crate) files: BTreeMap<FileKind, usize>,
    /// Problems of single files, each with the rest of a sentence that starts with the file.
    pub(crate) file_notes: Vec<(PathBuf, String)>,
    /// Sentences about the files as a whole.
    pub(crate) notes: Vec<String>,
    /// The time of the last log line of any process.
    pub(crate) last_line: Time,
    /// Whether the zone of a log could not be determined.
    pub(crate) has_local_times: bool,
    pub(crate) is_anonymous: bool,
}

/// The part of the metadata log that was replayed.
#[derive(Debug, Default)]
pub(crate) struct MetadataLog {
    /// The first offset, and its time.
    pub start: Option<(i64, Time)>,
    pub next: i64,
    pub last: Time,
    /// The epoch of the quorum.
    pub epoch: i32,
    /// Whether the state has all records so far. Only then are changes judged.
    pub is_whole: bool,
    /// Whether another file has a state that the log has not reached.
    pub is_overtaken: bool,
    /// Whether the files that are watched have disappeared.
    pub is_unreadable: bool,
    /// The records of the transaction that has not ended.
    pub transaction: Option<Vec<(i64, Record)>>,
    /// The first ranges of offsets that neither a segment nor a snapshot has.
    pub gaps: Vec<(i64, i64)>,
    /// The number of changes that were judged, and of those that no rule allows or that have a known defect.
    pub judged: u64,
    pub wrong: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Settings {
    pub min_isr: Option<usize>,
    pub unclean: Option<bool>,
    pub is_compacted: Option<bool>,
}

impl Settings {
    /// Sets or deletes a setting. Ignores those without effect on an answer.
    pub(crate) fn set(&mut self, name: &str, value: Option<&str>) {
        match name {
            MIN_ISR => self.min_isr = value.and_then(|value| value.trim().parse().ok()),
            UNCLEAN => self.unclean = value.map(|value| value.trim().eq_ignore_ascii_case("true")),
            "cleanup.policy" | "log.cleanup.policy" => self.is_compacted = value.map(|value| value.contains("compact")),
            _ => {}
        }
    }

    pub(crate) fn or(self, other: Self) -> Self {
        Self {
            min_isr: self.min_isr.or(other.min_isr),
            unclean: self.unclean.or(other.unclean),
            is_compacted: self.is_compacted.or(other.is_compacted),
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Topic {
    pub id: Option<TopicId>,
    /// Its number in anonymous answers.
    pub number: u32,
    /// The time of its creation, if the metadata log has it.
    pub created: Option<Time>,
    pub settings: Settings,
    /// The settings in a table of topics. They include those in the configuration file of the responding broker.
    pub shown: Settings,
    pub has_shown_settings: bool,
    /// Its settings that the model lacks, by their names.
    pub not_modelled: BTreeMap<String, Gap>,
    /// Whether a file shows that it is compacted, or was earlier.
    pub was_compacted: bool,
    /// The last change of its retention after its creation.
    pub retention: Option<RetentionChange>,
    pub partitions: BTreeMap<u32, Partition>,
    /// Whether the snapshot that is being loaded has not named it yet.
    pub is_stale: bool,
}

impl Topic {
    /// Hands a setting to the table of what is not modelled. `None` deletes it.
    pub(crate) fn classify(&mut self, name: &str, value: Option<&str>) {
        self.was_compacted |= name == "cleanup.policy" && value.is_some_and(|value| value.contains("compact"));
        self.not_modelled.remove(name);
        let gap = value.and_then(|value| coverage::gap(Owner::Topic, name, value).or_else(|| tier_gap(name, value)));
        self.not_modelled.extend(gap.map(|gap| (name.to_owned(), gap)));
    }
}

/// The model has tiered storage, but the files of a broker do not say which records the remote store has.
fn tier_gap(name: &str, value: &str) -> Option<Gap> {
    (name == "remote.storage.enable" && value.trim().eq_ignore_ascii_case("true")).then(|| Gap {
        name: format!("{name}=true"),
        reason: "tiered storage".to_owned(),
    })
}

/// A partition with its topic.
#[derive(Clone, Copy)]
pub(crate) struct PartitionEntry<'h> {
    pub history: &'h History,
    pub topic_name: &'h str,
    pub topic: &'h Topic,
    pub index: u32,
    pub partition: &'h Partition,
}

impl History {
    /// Returns the time at which the files end.
    pub(crate) fn end(&self) -> Time {
        self.log.last.max(self.last_line)
    }

    /// Returns the name of the preset of the release, if the files show it.
    pub fn preset(&self) -> Option<&'static str> {
        self.release.known().map(|preset| preset.name)
    }

    /// Returns the rules of the release, with the features that the files show to be on or off.
    pub fn rules(&self) -> RulesInForce {
        self.release.rules()
    }

    /// Makes an answer judge the present state by these rules. That is for a table of topics, which does not show them. The records
    /// of a metadata log were judged when they were read.
    pub fn set_rules(&mut self, rules: RulesInForce) {
        self.release.given_rules = Some(rules);
    }

    /// Takes note that the cluster has ZooKeeper, which a table of topics does not show. `preset` is the release of its brokers.
    pub fn set_zookeeper(&mut self, preset: Option<&'static Preset>) {
        self.control.has_zookeeper = true;
        self.release.logged_with_zookeeper = self.release.logged_with_zookeeper.or(preset);
        self.release.observe_zookeeper();
    }

    /// Takes note that a broker has not answered a request for which it has to read ZooKeeper.
    pub fn set_silent_zookeeper(&mut self) {
        self.control.is_zookeeper_silent = true;
    }

    /// Whether the files include a part of the metadata log, a log of a process, or a table with the segments of a replica.
    pub fn has_logs(&self) -> bool {
        let has_segments = self.control.has_table && self.count(&[FileKind::Data, FileKind::DataDump]) > 0;
        has_segments || self.count(&METADATA) + self.count(&[FileKind::Log]) > 0
    }

    /// Returns all partitions in the order of their names.
    pub(crate) fn partition_entries(&self) -> impl Iterator<Item = PartitionEntry<'_>> {
        self.topics.iter().flat_map(move |(topic_name, topic)| {
            topic.partitions.iter().map(move |(index, partition)| PartitionEntry {
                history: self,
                topic_name,
                topic,
                index: *index,
                partition,
            })
        })
    }

    pub(crate) fn entry_of(&self, topic: &str, index: u32) -> Option<PartitionEntry<'_>> {
        let (topic_name, topic) = self.topics.get_key_value(topic)?;
        Some(PartitionEntry {
            history: self,
            topic_name,
            topic,
            index,
            partition: topic.partitions.get(&index)?,
        })
    }

    /// Returns a topic, and adds it if it is new.
    pub(crate) fn topic(&mut self, name: &str) -> &mut Topic {
        if !self.topics.contains_key(name) {
            self.topic_count += 1;
            let topic = Topic {
                number: self.topic_count,
                ..Topic::default()
            };
            self.topics.insert(name.to_owned(), topic);
        }
        self.topics.get_mut(name).expect("it was added")
    }

    /// Returns a partition that a log line names. It may be newer than the copy of the metadata log.
    pub(crate) fn partition_in_line(&mut self, topic: &str, index: u32) -> &mut Partition {
        self.topic(topic).partitions.entry(index).or_default()
    }

    /// Returns a partition that a file without a time names. A whole metadata log has all that exist.
    pub(crate) fn partition_named_in_file(&mut self, topic: &str, index: u32) -> Option<&mut Partition> {
        if self.log.is_whole {
            self.topics.get_mut(topic)?.partitions.get_mut(&index)
        } else {
            Some(self.partition_in_line(topic, index))
        }
    }

    /// Gives a topic its name, if a metadata log without its beginning had only the id.
    pub(crate) fn identify(&mut self, name: &str, id: TopicId) {
        if self.log.is_whole || self.names.get(&id).is_some_and(|known| known == name) {
            return;
        }
        let nameless = self
            .names
            .insert(id, name.to_owned())
            .and_then(|old| self.topics.remove(&old));
        let topic = self.topic(name);
        for (index, mut partition) in nameless.into_iter().flat_map(|topic| topic.partitions) {
            let known = topic.partitions.entry(index).or_default();
            partition.replicas = std::mem::take(&mut known.replicas);
            *known = partition;
            topic.id = Some(id);
        }
    }

    /// Returns the name of a topic for an answer.
    pub(crate) fn label(&self, name: &str) -> String {
        match self.topics.get(name) {
            _ if !self.is_anonymous || INTERNAL_TOPICS.contains(&name) => name.to_owned(),
            Some(topic) => format!("topic{}", topic.number),
            None => "topic".to_owned(),
        }
    }

    pub(crate) fn note_file(&mut self, path: &Path, problem: &str) {
        let note = (path.to_owned(), problem.to_owned());
        if !self.file_notes.contains(&note) {
            self.file_notes.push(note);
        }
    }

    pub(crate) fn note_unread(&mut self, path: &Path, why: &std::io::Error) {
        self.note_file(path, &format!("cannot be read to its end ({})", why.kind()));
    }

    pub(crate) fn count(&self, kinds: &[FileKind]) -> usize {
        kinds.iter().filter_map(|kind| self.files.get(kind)).sum()
    }
}

impl PartitionEntry<'_> {
    /// Returns the name of the topic for an answer.
    pub(crate) fn topic_label(&self) -> String {
        self.history.label(self.topic_name)
    }

    /// Returns the name of the partition for an answer.
    pub(crate) fn label(&self) -> String {
        format!("{}-{}", self.topic_label(), self.index)
    }

    /// Whether only Kafka's coordinators write to the topic.
    pub(crate) fn is_internal(&self) -> bool {
        INTERNAL_TOPICS.contains(&self.topic_name)
    }

    pub(crate) fn settings(&self) -> Settings {
        // Of the values in configuration files, the leader's decides about writes, and the controller's about elections.
        let leader = self.partition.last_leader(self.partition.steps.len());
        let of_leader = leader.and_then(|id| self.history.processes.get(&id)?.min_isr.get());
        let of_nodes = Settings {
            min_isr: of_leader.map(|(_, count)| *count),
            ..self.history.configured
        };
        self.topic
            .settings
            .or(self.history.defaults)
            .or(of_nodes)
            .or(self.topic.shown)
            .or(self.history.configured)
    }

    /// Returns `min.insync.replicas`, capped as Kafka's `getTopicEffectiveMinIsr` does.
    pub(crate) fn min_isr(&self) -> usize {
        let first = self.topic.partitions.get(&0).unwrap_or(self.partition);
        let copies = first.state().map_or(usize::MAX, |state| state.replicas.len());
        self.settings().min_isr.unwrap_or(1).min(copies)
    }

    pub(crate) fn unclean(&self) -> UncleanElection {
        match self.settings().unclean {
            Some(true) => UncleanElection::Allowed,
            Some(false) | None => UncleanElection::Refused,
        }
    }

    /// Whether the broker of a replica can become the leader. Kafka: `ReplicationControlManager.LeaderAcceptor`.
    pub(crate) fn is_acceptable(&self, id: BrokerId) -> bool {
        match self.history.is_up(id) {
            Some(is_up) => is_up && !self.has_failed_directory(id),
            // Without any record of the broker, an ISR with a leader shows that it runs.
            None => (self.partition.state()).is_some_and(|state| state.leader.is_some() && state.isr.contains(&id)),
        }
    }

    /// Whether a replica is in a directory that its broker has not online.
    pub(crate) fn has_failed_directory(&self, id: BrokerId) -> bool {
        if self.partition.passed_over.contains(&id) {
            return true;
        }
        let broker = self.history.brokers.get(&id);
        let directory = self.partition.directory(id);
        broker
            .is_some_and(|broker| broker.has_halted || directory.is_some_and(|directory| !broker.has_online(directory)))
    }

    /// Calls `ask` with the context of a decision for a state of this partition, and the brokers as they are now.
    fn with_decision_context<T>(&self, state: &PartitionState, ask: impl FnOnce(DecisionContext<'_>) -> T) -> T {
        ask(DecisionContext {
            state,
            rules: &self.history.release.rules(),
            min_isr: self.min_isr(),
            unclean: self.unclean(),
            acceptable: &|id| self.is_acceptable(id),
            registration: &|id| self.history.brokers.get(&id).map(Broker::registration),
        })
    }

    /// Returns the state to which an input would lead now.
    pub(crate) fn after(&self, input: &Input) -> Option<PartitionState> {
        let decided = self.with_decision_context(self.partition.state()?, |context| context.decide(input));
        decided.map(|(state, _)| state)
    }
}
