//! The random choices of a recording, the only results that the model gets from it.

mod members;
mod outputs;
mod timeouts;

use std::collections::BTreeMap;

use sim_core::Span;
use sim_formats::recording::{
    Block, ClientRun, Content, Disk, LogRecord, MetadataRecord, Mode, Observed, PartitionState, Recording, ToolRun,
    shorten,
};
use sim_tools::command::ProduceResult;
use sim_tools::command::client::{ClientCommand, Produce};
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::ids::{Leader, LeaderEpoch, NodeId, Offset, PartitionIndex, TopicPartition};
use sim_tools::tools::reassign::Row as Target;

use super::cells::{Thing, node_of};
use super::history::{History, history, records};

pub use outputs::ToolOutcome;
use outputs::{PartitionRow, ends, listed, outcome, partition_rows, proposed, refused_connections};

/// The random choices of a recording, in order. The model asks for each one when it has to choose.
///
/// [`used`](Self::used) counts those with more than one possible result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    registrations: Vec<NodeId>,
    unfencings: Vec<NodeId>,
    fencings: Vec<NodeId>,
    controllers: Vec<NodeId>,
    states: BTreeMap<TopicPartition, Path>,
    /// The states that brokers reported, each with its time.
    shown: BTreeMap<TopicPartition, Vec<(Span, PartitionState)>>,
    leaders_in_metadata: BTreeMap<usize, NodeId>,
    outcomes: BTreeMap<usize, ToolOutcome>,
    refused_connections: BTreeMap<usize, Vec<NodeId>>,
    placements: BTreeMap<String, Vec<Vec<NodeId>>>,
    proposals: BTreeMap<usize, Vec<Target>>,
    tables: BTreeMap<usize, Vec<PartitionRow>>,
    settings: BTreeMap<usize, Vec<(String, String)>>,
    /// The end of each partition, as `kafka-get-offsets` showed it last.
    ends: BTreeMap<TopicPartition, Offset>,
    members: members::Ranks,
    checks: timeouts::Checks,
    /// The shortest time from the start of a tool to the next step. Some recordings run their tools in a JVM that has started already.
    pub(super) quickest_tool: Option<Span>,
    /// The leader of the quorum in each recorded epoch.
    quorum: BTreeMap<i64, NodeId>,
    used: usize,
}

/// The progress of a follower that replicates a long log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copying {
    /// The follower is in the ISR at this time.
    Until(Span),
    /// The follower does not fetch beyond this offset from this leader.
    UpTo(Offset),
}

/// The states of a partition in order, and the current state of the model.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Path {
    states: Vec<PartitionState>,
    /// The index of the current state of the model, if the recording has this state.
    at: Option<usize>,
}

impl Hints {
    /// Reads the random choices from a recording.
    pub fn of(recording: &Recording) -> Self {
        let mut hints = Self {
            controllers: controllers(recording),
            members: members::ranks(recording),
            checks: timeouts::Checks::of(&recording.blocks),
            quickest_tool: quickest_tool(&recording.blocks),
            quorum: quorum_leaders(recording),
            ..Self::default()
        };
        hints.read_brokers(recording);
        let history = history(records(recording));
        let seen = seen(recording);
        for (partition, states) in seen.iter().chain(&history) {
            let path = Path {
                states: states.clone(),
                at: None,
            };
            hints.states.insert(partition.clone(), path);
        }
        for (i, block) in recording.blocks.iter().enumerate() {
            match &block.content {
                Content::Observed(Observed::Change { partition, new, .. }) => {
                    let shown = hints.shown.entry(partition.clone()).or_default();
                    shown.push((block.at, new.clone()));
                }
                Content::Command(command) => {
                    hints
                        .outcomes
                        .extend(outcome(command).map(|outcome| (block.line, outcome)));
                    hints
                        .refused_connections
                        .insert(block.line, refused_connections(command));
                    hints.read_table(command);
                    hints.proposals.extend(proposed(command).map(|rows| (block.line, rows)));
                    hints.tables.insert(block.line, partition_rows(command));
                    hints.settings.insert(block.line, listed(command));
                    hints.ends.extend(ends(command));
                }
                Content::Client(run) => {
                    let told = leader_in_metadata(recording, i, run, &[&history, &seen]);
                    hints
                        .leaders_in_metadata
                        .extend(told.map(|leader| (block.line, leader)));
                }
                Content::Disk(Disk::Placement { topic, replicas }) => {
                    hints.placements.insert(topic.clone(), replicas.clone());
                }
                _ => {}
            }
        }
        hints
    }

    /// Returns the broker that registers first. Call this once per registration.
    pub fn first_to_register(&mut self, among: &[NodeId]) -> Option<NodeId> {
        take(&mut self.registrations, among, &mut self.used)
    }

    /// Returns the broker that is unfenced first. Call this once per unfenced broker.
    pub(crate) fn first_to_unfence(&mut self, among: &[NodeId]) -> Option<NodeId> {
        take(&mut self.unfencings, among, &mut self.used)
    }

    /// Returns the broker that is fenced first. Call this once per fenced broker, also after a controlled shutdown.
    pub fn first_to_expire(&mut self, among: &[NodeId]) -> Option<NodeId> {
        take(&mut self.fencings, among, &mut self.used)
    }

    /// Returns the node that becomes the next controller. Call this once per new controller.
    pub fn next_controller(&mut self, among: &[NodeId]) -> Option<NodeId> {
        take(&mut self.controllers, among, &mut self.used)
    }

    /// Returns the same node as [`Self::next_controller`] without a change.
    pub(crate) fn next_to_control(&self, among: &[NodeId]) -> Option<NodeId> {
        self.controllers.iter().find(|node| among.contains(node)).copied()
    }

    /// Returns true if a candidate of the quorum leads in the recording only one epoch later, so that this election can have failed.
    pub(crate) fn wins_next_election(&self, candidate: NodeId, epoch: i64) -> bool {
        self.quorum.range(epoch..).next() == Some((&(epoch + 1), &candidate))
    }

    /// Returns the same broker as [`Self::first_to_unfence`] without a change.
    pub(crate) fn next_to_unfence(&self, among: &[NodeId]) -> Option<NodeId> {
        self.unfencings.iter().find(|node| among.contains(node)).copied()
    }

    /// Returns the same broker as [`Self::first_to_expire`] without a change.
    pub(crate) fn next_to_expire(&self, among: &[NodeId]) -> Option<NodeId> {
        self.fencings.iter().find(|node| among.contains(node)).copied()
    }

    /// Notes a new state of a partition in the model. Call this once per new state.
    pub fn reached(&mut self, partition: &TopicPartition, state: &PartitionState) {
        let Some(path) = self.states.get_mut(partition) else {
            return;
        };
        let from = path.at.unwrap_or(0);
        path.at = path.states[from..]
            .iter()
            .position(|other| other == state)
            .map(|steps| from + steps);
    }

    /// Returns the next state of a partition. Returns `None` if the recording does not have the current state of the model.
    pub fn next_state(&self, partition: &TopicPartition) -> Option<&PartitionState> {
        let path = self.states.get(partition)?;
        path.states.get(path.at? + 1)
    }

    /// Returns true if brokers have reported this state by this time.
    pub(crate) fn is_shown_by(&self, time: Span, partition: &TopicPartition, state: &PartitionState) -> bool {
        let shown = self.shown.get(partition);
        shown.is_some_and(|shown| shown.iter().any(|(at, seen)| *at <= time && seen == state))
    }

    /// Returns the progress of a follower in a leader epoch.
    pub(crate) fn copying(&self, partition: &TopicPartition, epoch: LeaderEpoch, follower: NodeId) -> Option<Copying> {
        let mut shown = self.shown.get(partition).into_iter().flatten();
        let joined = shown.find(|(_, state)| state.epoch == epoch && state.isr.contains(&follower));
        let end = || self.ends.get(partition).copied().map(Copying::UpTo);
        joined.map(|(at, _)| Copying::Until(*at)).or_else(end)
    }

    /// Counts a choice.
    pub(crate) fn count(&mut self) {
        self.used += 1;
    }

    /// Returns the leader that the new client of this line found in its metadata, if a log shows it. Call this only if the brokers
    /// name different leaders.
    pub fn leader_in_metadata(&mut self, line: usize) -> Option<NodeId> {
        let leader = self.leaders_in_metadata.get(&line).copied();
        self.used += usize::from(leader.is_some());
        leader
    }

    /// Returns the result of the tool of this line. Call this only while a broker is suspended.
    pub fn tool_outcome(&mut self, line: usize) -> Option<ToolOutcome> {
        let outcome = self.outcomes.get(&line).copied();
        self.used += usize::from(outcome.is_some());
        outcome
    }

    /// Returns those of these brokers that refused the connection of the tool of this line. Call this for brokers that are down but
    /// not yet fenced.
    pub(crate) fn refused_connections(&mut self, line: usize, among: &[NodeId]) -> Vec<NodeId> {
        let tried = self.refused_connections.get(&line).into_iter().flatten().copied();
        let tried: Vec<NodeId> = tried.filter(|node| among.contains(node)).collect();
        self.used += usize::from(!tried.is_empty());
        tried
    }

    /// Returns the replicas of a new topic with automatic placement.
    pub fn placement(&mut self, topic: &str) -> Option<Vec<Vec<NodeId>>> {
        let placement = self.placements.get(topic).cloned();
        self.used += usize::from(placement.is_some());
        placement
    }

    /// Returns the replicas that the tool of this line proposed for a topic.
    pub(crate) fn proposal(&mut self, line: usize, topic: &str) -> Vec<Vec<NodeId>> {
        let rows = self.proposals.get(&line).into_iter().flatten();
        let rows = rows.filter(|(partition, _)| partition.topic == topic);
        let rows: Vec<Vec<NodeId>> = rows.map(|(_, replicas)| replicas.clone()).collect();
        self.used += usize::from(!rows.is_empty());
        rows
    }

    /// Returns the number of partitions in the table of this line that have the leader, replicas and ISR that `shows` returns.
    pub(crate) fn matching_rows(&self, line: usize, shows: impl Fn(&TopicPartition) -> Option<[String; 3]>) -> usize {
        let rows = self.tables.get(&line).into_iter().flatten();
        rows.filter(|(partition, seen)| shows(partition).as_ref() == Some(seen))
            .count()
    }

    /// Returns true if all topics in the table of this line have the settings that `shows` returns.
    pub(crate) fn has_settings(&self, line: usize, shows: impl Fn(&str) -> String) -> bool {
        let listed = self.settings.get(&line).into_iter().flatten();
        listed.into_iter().all(|(topic, settings)| shows(topic) == *settings)
    }

    /// Returns the place of the random id of a member in its group.
    pub(crate) fn member_rank(&mut self, group: &str, client: &str) -> Option<u32> {
        let ranks = self.members.get_mut(&(group.to_owned(), client.to_owned()))?;
        self.used += 1;
        match ranks.len() {
            1 => ranks.front().copied(),
            _ => ranks.pop_front(),
        }
    }

    /// Returns the time at which the coordinator on a broker aborts a transaction that expires at `due`.
    pub(crate) fn timeout_check(&self, broker: NodeId, due: Span, interval: Span) -> Option<Span> {
        self.checks.next(broker, due, interval)
    }

    /// Returns the number of choices so far.
    pub fn used(&self) -> usize {
        self.used
    }

    /// Returns the replica of each partition of a topic that has only one, as far as recorded states show it.
    pub(crate) fn single_copies(&self, topic: &str) -> BTreeMap<PartitionIndex, NodeId> {
        let of_topic = self.states.iter().filter(|(partition, _)| partition.topic == topic);
        let lies = of_topic.filter_map(|(partition, path)| match &path.states.first()?.isr[..] {
            [only] => Some((partition.partition, *only)),
            _ => None,
        });
        lies.collect()
    }

    /// Reads the order of registrations, of unfenced and of fenced brokers, and placements, from the metadata log.
    fn read_brokers(&mut self, recording: &Recording) {
        let mut fenced: BTreeMap<NodeId, bool> = BTreeMap::new();
        for record in records(recording) {
            if record.kind == "PARTITION_RECORD" {
                self.read_placement(record);
            }
            let Some(broker) = record.number("brokerId").and_then(|id| Leader::of(id).0) else {
                continue;
            };
            if record.kind == "REGISTER_BROKER_RECORD" {
                self.registrations.push(broker);
                fenced.insert(broker, true);
                continue;
            }
            match record.number("fenced") {
                Some(1) if fenced.insert(broker, true) == Some(false) => self.fencings.push(broker),
                Some(-1) if fenced.insert(broker, false) == Some(true) => self.unfencings.push(broker),
                _ => {}
            }
        }
    }

    fn read_placement(&mut self, record: &MetadataRecord) {
        let topic = record.fields.get("topicId").and_then(|t| t.as_str());
        if let (Some(topic), Some(replicas)) = (topic, record.nodes("replicas")) {
            self.placements.entry(topic.to_owned()).or_default().push(replicas);
        }
    }

    /// Reads placements from the first table with a topic, if the metadata log does not have them.
    fn read_table(&mut self, command: &ToolRun) {
        let known: Vec<String> = self.placements.keys().cloned().collect();
        for row in outputs::printed(command) {
            let [Thing::Topic(topic)] = &row.about[..] else {
                continue;
            };
            let Some(replicas) = row.value("Replicas").filter(|_| !known.contains(topic)) else {
                continue;
            };
            let nodes = replicas
                .split(',')
                .map(|id| id.parse().ok())
                .collect::<Option<Vec<NodeId>>>();
            self.placements.entry(topic.clone()).or_default().extend(nodes);
        }
    }
}

/// Removes and returns the first node of the queue that is among these. Counts a choice if there are several.
fn take(queue: &mut Vec<NodeId>, among: &[NodeId], used: &mut usize) -> Option<NodeId> {
    let at = queue.iter().position(|node| among.contains(node))?;
    *used += usize::from(among.len() > 1);
    Some(queue.remove(at))
}

/// Returns the controller if it never changed: the broker in the znode, or the first one that was not stopped.
fn first_controller(recording: &Recording) -> Option<NodeId> {
    let named = recording.blocks.iter().find_map(|block| match &block.content {
        Content::Disk(Disk::Znode { path, content }) if path == "/controller" => {
            let id = content.as_ref()?.1.get("brokerid")?.as_i64()?;
            Leader::of(id).0
        }
        _ => None,
    });
    let disturbed: Vec<NodeId> = recording.blocks.iter().flat_map(disturbed).collect();
    let brokers = recording.head.brokers.iter().copied();
    named.or_else(|| brokers.into_iter().find(|id| !disturbed.contains(id)))
}

/// Returns the nodes that a block stops or suspends.
fn disturbed(block: &Block) -> Vec<NodeId> {
    use ProcessChange::{Kill, Pause, PowerLoss, Stop};
    let Content::Process(ProcessCommand::Change(Stop | Kill | PowerLoss | Pause, processes, _)) = &block.content else {
        return Vec::new();
    };
    processes.iter().filter_map(node_of).collect()
}

/// Returns the shortest time from a tool that asks the cluster to the next tool or client.
fn quickest_tool(blocks: &[Block]) -> Option<Span> {
    let gap = |pair: &[Block]| {
        let asks = |tool: &ToolRun| tool.words.has("--bootstrap-server") && !tool.words.is_background;
        let is_tool = matches!(&pair[0].content, Content::Command(tool) if asks(tool));
        let is_step = matches!(pair[1].content, Content::Command(_) | Content::Client(_));
        (is_tool && is_step && pair[1].at > pair[0].at).then(|| pair[1].at.saturating_sub(pair[0].at))
    };
    blocks.windows(2).filter_map(gap).min()
}

/// Returns the leaders of the quorum that tools and files show, by epoch.
fn quorum_leaders(recording: &Recording) -> BTreeMap<i64, NodeId> {
    let shown = |block: &Block| match &block.content {
        Content::Command(command) if command.words.program == "kafka-metadata-quorum" => {
            let number = |name: &str| {
                let line = command.stdout.iter().find_map(|line| line.strip_prefix(name));
                line.and_then(|value| value.trim().parse::<i64>().ok())
            };
            number("LeaderEpoch:").zip(number("LeaderId:"))
        }
        Content::Disk(Disk::QuorumState { fields, .. }) => {
            let number = |name: &str| fields.get(name).and_then(serde_json::Value::as_i64);
            number("leaderEpoch").zip(number("leaderId"))
        }
        _ => None,
    };
    let all = recording.blocks.iter().filter_map(shown);
    all.filter_map(|(epoch, leader)| Some((epoch, Leader::of(leader).0?)))
        .collect()
}

/// Returns all controllers in order: as brokers reported them, or by the epoch of the quorum.
fn controllers(recording: &Recording) -> Vec<NodeId> {
    let mut seen: Vec<Leader> = Vec::new();
    for block in &recording.blocks {
        if let Content::Observed(Observed::Controller { old, new, .. }) = &block.content {
            seen.extend(seen.is_empty().then_some(*old));
            // A broker that lags reports a change that is in the list already.
            let from = seen.iter().rposition(|node| node == old).unwrap_or(0);
            if !seen[from..].contains(new) {
                seen.push(*new);
            }
        }
    }
    match seen.is_empty() {
        true if recording.head.mode == Mode::Zk => first_controller(recording).into_iter().collect(),
        true => quorum_leaders(recording).into_values().collect(),
        false => seen.into_iter().filter_map(|leader| leader.0).collect(),
    }
}

/// Returns the states of partitions that brokers reported.
fn seen(recording: &Recording) -> History {
    let mut seen = History::new();
    for block in &recording.blocks {
        if let Content::Observed(Observed::Change { partition, old, new }) = &block.content {
            let states = seen.entry(partition.clone()).or_default();
            if states.is_empty() {
                states.push(old.clone());
            }
            states.push(new.clone());
        }
    }
    seen
}

/// Returns the leader of the epoch in which a later dump of the log has this record.
fn leader_in_metadata(recording: &Recording, block: usize, run: &ClientRun, known: &[&History]) -> Option<NodeId> {
    let Some(ClientCommand::Produce(produce @ Produce { client: None, .. })) = run.action() else {
        return None;
    };
    let answer: ProduceResult = run.result.first()?.parse().ok()?;
    let name = produce.named_partition()?;
    let shown = produce.values[0].as_deref().map(shorten);
    let is_it = |record: &LogRecord| match record {
        LogRecord::Marker(_) => false,
        LogRecord::Data { offset, key, value } => {
            let at = !matches!(&answer, ProduceResult::At(_, at) if at != offset);
            at && *key == produce.key && *value == shown
        }
    };
    let stored = recording.blocks[block..].iter().find_map(|later| match &later.content {
        Content::Disk(Disk::Log { partition, batches, .. }) if *partition == name => batches
            .iter()
            .find(|batch| batch.records.iter().any(is_it))
            .map(|batch| batch.epoch),
        _ => None,
    });
    let Some(epoch) = stored else {
        return replaced_leader(&recording.blocks[..block], &name, &answer);
    };
    let states = known.iter().filter_map(|history| history.get(&name)).flatten();
    let mut in_epoch = states.filter(|state| state.epoch == epoch);
    in_epoch.find_map(|state| state.leader.0)
}

/// Returns the leader before the last change of leader, for a record that timed out and is in no log.
fn replaced_leader(before: &[Block], name: &TopicPartition, answer: &ProduceResult) -> Option<NodeId> {
    let ProduceResult::Error(error) = answer else {
        return None;
    };
    let mut changes = before.iter().rev().filter_map(|block| match &block.content {
        Content::Observed(Observed::Change { partition, old, new }) if partition == name => {
            Some((old.leader, new.leader))
        }
        _ => None,
    });
    let (old, _) = changes.find(|(old, new)| old != new)?;
    old.0.filter(|_| error == "_MSG_TIMED_OUT")
}
