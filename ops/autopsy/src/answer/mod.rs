//! The answer for an operator: the cluster, then its nodes, then its partitions, with the advice and the open questions.
//!
//! # Limits of `sim autopsy`
//!
//! - It reads KRaft clusters from 3.3 to 4.4, and is tested on incidents of 3.9.1 and 4.4.0 with the default log
//!   levels.
//! - With ZooKeeper it reads only the logs of brokers and tool output, and judges neither the ensemble nor the
//!   controller. This is tested on one incident of 3.9.1.
//! - The files do not show which records were acknowledged, so a record written with `acks=1` looks like one that was
//!   never acknowledged.
//! - A crashed broker has not logged the end of its log, so the report says "at least": later offsets may be lost, too.
//!   Its last segment, or its next start, makes the offsets exact.
//! - Records that a command or retention deleted are listed, but do not change the verdict.
//! - If all processes end at once, no file shows it, so the verdict is `unknown` without tool output.
//! - A power loss of the only in-sync replica shows only if another file has a higher offset.
//! - A new disk is recognised by `directory.id`, which exists since 3.7. A dedicated controller does not register its
//!   id, so the advice asks you to check it.
//! - For each partition it keeps the latest 16 to 32 changes, and those around its last four doubtful elections or
//!   truncations. Older losses are not listed.
//! - It names `missed-deposition` from `state-change.log` and `moved-directory` from `server.log`. It cannot detect
//!   `recreated-topic`, because it does not compare records.
//! - It advises a start or an election only after it has read the segments of all replicas, unless there is only one
//!   replica. It does not read indexes, so it misses an index that points beyond a shortened segment.
//! - No checksum covers the leader epoch of a batch. If that of the last batch is damaged, and its broker has recovered the log
//!   since, this log looks like the newest one. The advice then saves the later records of the other logs, and does not keep their offsets.
//! - It tells the log of a deleted topic from that of a new one with the same name only by `partition.metadata`,
//!   and only if the metadata log or a table has the id of the topic.
//! - It compares a `-stray`, `-delete` or `-future` folder only with the segments of the leader, and does not expect a start to
//!   replace a log by its `-future` copy.
//! - It does not read the segments of a partition that had a leader and all replicas in sync throughout the files, unless a
//!   command or a new setting has deleted records of it.
//! - It repairs only the logs of stopped brokers, and takes a segment that only tiered storage has for a missing one.
//! - In a compacted topic, the records that a later leader has replaced are kept only by the copy of the folder.
//! - It does not read the data of ZooKeeper. A topic that is on a disk but not in the table counts as stranded, so describe all topics.
//! - It does not follow single transactions, so it only warns of aborted ones, and of hanging ones if a file names `__transaction_state`.
//! - The period of lost records is approximate: a follower can lag before its shutdown, and a leader that is cut off still accepts `acks=1`.
//! - Of two folders of a partition on one broker, it reads only the better one, and it cannot tell them apart in a dump.
//! - It notices controllers with older metadata only by `__cluster_metadata-0` of a broker that is no voter.
//! - It tells a lost first segment from retention only in a copy of the whole folder.
//! - Steps are played on the decisions of the controller. That assumes that a started broker stays up and catches up, and that
//!   nothing else fails meanwhile.
//! - A dynamic `unclean.leader.election.enable` for one single controller shows only in the log of that controller.
//! - A saved script has one partition and lets the cluster settle after each event, so it cannot repeat a race, and
//!   says so.

mod advice;
mod commands;
mod condition;
mod coverage;
mod elections;
mod leaderless;
mod lost;
mod nodes;
mod obstacle;
mod open_questions;
mod partitions;
mod quorum;
mod recovery;
mod removed;
mod story;
mod text;
mod verdict;
mod words;

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;
use serde::Serialize;
use sim_tools::coverage::Gap;

use crate::evidence::Process;
use crate::file_kind::FileKind;
use crate::history::{History, PartitionEntry};
use crate::offsets::Loss;
use crate::time::Time;

pub use advice::Restart;
pub(crate) use condition::{Condition, PartitionHealth};
pub use elections::Election;
pub use lost::{Decision, LostRecords};
pub use nodes::{Node, NodeState};
use partitions::Parts;
pub use partitions::Trouble;
pub use quorum::{Quorum, QuorumState};
use recovery::{Recovery, Situation, Subject};
use removed::Removed;
use story::Story;
pub use story::StoryLine;
pub(crate) use story::period;
pub use verdict::Verdict;
pub(crate) use words::state;

const SILENT_ZOOKEEPER: &str = "ZooKeeper may be down, because a broker has not answered in time what it reads there. Leaders and ISRs may be out of date.";

/// The answer. Its fields are the keys of its JSON form.
#[derive(Clone, Debug, Serialize)]
pub struct Answer {
    /// The worst verdict of the quorum, a node or a partition. It is `Healthy` only if `unproven` is empty.
    #[serde(rename = "answer")]
    pub verdict: Verdict,
    /// The evidence that `Healthy` needs and the files lack, each with the way to get it.
    pub unproven: Vec<String>,
    /// The settings of topics that the model lacks, and that can change this answer.
    pub not_modelled: BTreeSet<Gap>,
    /// The troubles of the cluster as a whole and of its nodes, one sentence each.
    pub cluster: Vec<String>,
    /// Whether the metadata log has begun anew.
    pub has_lost_metadata: bool,
    /// Whether a broker has not answered in time what it reads from ZooKeeper.
    #[serde(skip)]
    pub is_zookeeper_silent: bool,
    /// The quorum, or `None` for a cluster with ZooKeeper.
    pub quorum: Option<Quorum>,
    /// The brokers and controllers.
    pub nodes: Vec<Node>,
    /// The release whose rules have judged, if the files show the release.
    pub preset: Option<&'static str>,
    /// The time at which the files end.
    pub time: Option<Time>,
    /// The number of partitions.
    pub partition_count: usize,
    /// The number of partitions whose state at the end the files do not show.
    pub unknown_count: usize,
    /// The number of changes in the metadata log that were compared with the model.
    pub judged: u64,
    /// The partitions in trouble, the worst first.
    pub partitions: Vec<Trouble>,
    /// The eligible brokers that partitions wait for, or else the brokers that the advice starts first. The most useful one is first.
    pub start_first: Vec<BrokerId>,
    /// The eligible brokers that must not start before the segments of all replicas are compared. The advice has the commands.
    pub check_first: Vec<BrokerId>,
    /// The brokers whose start can lose records now.
    pub keep_stopped: Vec<BrokerId>,
    /// The things to do, in their order. Each is a sentence, followed by its commands on lines of their own.
    pub advice: Vec<String>,
    /// The brokers whose restart would do harm now.
    pub restarts: Vec<Restart>,
    /// The records that are gone.
    pub lost: Vec<LostRecords>,
    /// A sentence for each partition with records that were only on disks that have lost them.
    pub stranded: Vec<String>,
    /// A sentence for the records that left without an election: by retention, a deletion, or as a stray log.
    pub removed: Vec<String>,
    /// A sentence for each unclean election that the logs show to have lost nothing.
    pub harmless: Vec<String>,
    /// The decisions of the controller that no rule allows, or that have a known bug.
    pub decisions: Vec<Decision>,
    /// The events that led here, at most ten.
    pub story: Vec<StoryLine>,
    /// The open questions, each with the file that would answer it.
    pub not_known: Vec<String>,
}

/// The verdict on a partition, with its losses.
type Case<'h> = (Verdict, PartitionEntry<'h>, Vec<Loss>);

/// The verdicts above the partitions.
struct Overview {
    quorum: Option<Quorum>,
    nodes: Vec<Node>,
    removed: Removed,
    has_quorum: bool,
}

impl Answer {
    /// Answers from a history.
    pub fn of(history: &History) -> Self {
        let overview = Overview::of(history);
        let (mut parts, cases) = judge_partitions(history, overview.has_quorum);
        let mut unproven = coverage::of_present(history, overview.quorum.as_ref());
        unproven.extend(coverage::of_past(history));
        let of_partitions = parts
            .troubles
            .iter()
            .map(|trouble| trouble.verdict)
            .fold(Verdict::Healthy, Verdict::max);
        let mut found = of_partitions.max(overview.verdict());
        let unknown = cases.iter().filter(|(_, entry, _)| entry.state_now().known().is_none());
        let recovery = overview.recovery(history, std::mem::take(&mut parts.subjects));
        parts.advice.kept.extend(&recovery.kept);
        let (keep_stopped, check_first) = (parts.advice.kept.clone(), parts.advice.check_first.clone());
        let (of_partitions_now, start_first, restarts) = std::mem::take(&mut parts.advice).finish(&recovery);
        let mut cluster = overview.sentences(history, found);
        if found <= Verdict::Truncated {
            cluster.extend(parts.unknown.reservation());
        }
        // An error that a process has survived matters only if the files have nothing better.
        cluster.extend(nodes::quotes(
            history,
            unknown.clone().count() == cases.len() && found <= Verdict::Unknown,
        ));
        if history.unnamed_processes.values().any(Process::has_failed) {
            found = found.max(Verdict::Degraded);
        }
        Self {
            verdict: match found {
                _ if unproven.is_empty() => found,
                Verdict::Healthy if is_snapshot(history) => Verdict::HealthyNow,
                _ => found.max(Verdict::Unknown),
            },
            unproven,
            not_modelled: history
                .topics
                .values()
                .flat_map(|topic| topic.not_modelled.values())
                .cloned()
                .collect(),
            cluster,
            is_zookeeper_silent: history.control.is_zookeeper_silent,
            has_lost_metadata: overview.removed.trouble.is_some(),
            preset: history.preset(),
            time: Some(history.end()).filter(|time| *time > Time(0)),
            partition_count: cases.len(),
            unknown_count: unknown.count(),
            judged: history.log.judged,
            partitions: parts.troubles,
            start_first,
            check_first: check_first.into_iter().collect(),
            advice: overview.advice(history, &recovery, of_partitions_now),
            keep_stopped: keep_stopped.into_iter().collect(),
            restarts,
            lost: parts.lost,
            stranded: parts.stranded,
            harmless: parts.harmless,
            decisions: parts.decisions,
            story: story(history, &cases, of_partitions, &overview),
            not_known: parts.unknown.finish(history, overview.has_quorum),
            removed: overview.removed.sentences,
            quorum: overview.quorum,
            nodes: overview.nodes,
        }
    }
}

impl Overview {
    fn of(history: &History) -> Self {
        let quorum = Quorum::of(history);
        let has_quorum = !quorum.as_ref().is_some_and(Quorum::is_down);
        Self {
            nodes: Node::all(history, has_quorum),
            removed: Removed::of(history),
            quorum,
            has_quorum,
        }
    }

    fn verdict(&self) -> Verdict {
        let of_metadata = self.removed.trouble.as_ref().map(|(verdict, _)| *verdict);
        let all = self
            .nodes
            .iter()
            .map(Node::verdict)
            .chain(self.quorum.as_ref().map(Quorum::verdict));
        all.chain(of_metadata).fold(Verdict::Healthy, Verdict::max)
    }

    fn sentences(&self, history: &History, verdict: Verdict) -> Vec<String> {
        let of_metadata = self.removed.trouble.iter().map(|(_, sentence)| sentence.clone());
        let quorum = self.quorum.iter().filter(|quorum| quorum.verdict() > Verdict::Healthy);
        let of_nodes = self.nodes.iter().filter_map(|node| node.sentence.clone());
        let mut all: Vec<String> = of_metadata
            .chain(quorum.map(|quorum| quorum.sentence.clone()))
            .chain(of_nodes)
            .collect();
        if history.control.is_zookeeper_silent {
            all.insert(0, SILENT_ZOOKEEPER.to_owned());
        }
        // A person who asks about a cluster without trouble may be looking for these records.
        all.extend(self.removed.headline().filter(|_| verdict == Verdict::Healthy));
        let is_down = |node: &&Node| node.verdict() > Verdict::Healthy && node.sentence.is_none() && !node.is_voter;
        let down: Vec<BrokerId> = self.nodes.iter().filter(is_down).map(|node| node.id).collect();
        // The sentence of a partition names the brokers that it lacks.
        let mut entries = history.partition_entries();
        if !down.is_empty() && entries.any(|entry| entry.state_now().known().is_none()) {
            let is = sim_core::words::plural(down.len(), "is", "are");
            let brokers = words::capital(&words::brokers(&down));
            all.push(format!("{brokers} {is} down at the end of these files."));
        }
        all
    }

    fn recovery(&self, history: &History, mut subjects: Vec<Subject<'_>>) -> Recovery {
        let mut nodes = &self.nodes[..];
        // With a new metadata log, each start puts partitions aside. Without ZooKeeper, no broker can start.
        if self.removed.trouble.is_some() || history.control.is_zookeeper_silent {
            (nodes, subjects) = (&[], Vec::new());
        }
        Recovery::of(&Situation::new(history, self.quorum.as_ref(), nodes, subjects))
    }

    /// Puts the warnings for the cluster and its nodes around the advice for partitions.
    fn advice(&self, history: &History, recovery: &Recovery, of_partitions: Vec<String>) -> Vec<String> {
        let of_quorum = self
            .quorum
            .iter()
            .flat_map(|quorum| quorum.advice(history, &recovery.stopped));
        let of_nodes = self.nodes.iter().filter_map(|node| node.advice(history));
        let mut all = self.removed.advice.clone();
        all.extend(history.control.is_zookeeper_silent.then(|| {
            "Restart no broker until ZooKeeper answers: it could neither hand over its partitions nor start again."
                .to_owned()
        }));
        if self.has_quorum {
            all.extend(of_nodes.chain(of_partitions).chain(of_quorum));
        } else {
            all.extend(of_quorum.chain(of_nodes).chain(of_partitions));
        }
        all
    }
}

/// Whether the files are only outputs of tools, among them a table from a cluster that answers.
fn is_snapshot(history: &History) -> bool {
    let is_output = |kind: &FileKind| matches!(kind, FileKind::Topics | FileKind::Quorum | FileKind::Endpoints);
    history.files.keys().all(is_output) && history.control.has_table && !history.control.is_zookeeper_silent
}

/// Judges all partitions: those without a leader first, because they decide which brokers stay stopped.
fn judge_partitions(history: &History, has_quorum: bool) -> (Parts<'_>, Vec<Case<'_>>) {
    let mut entries: Vec<PartitionEntry<'_>> = history.partition_entries().collect();
    let has_leader = |entry: &PartitionEntry<'_>| entry.partition.state().is_some_and(|state| state.leader.is_some());
    entries.sort_by_key(|entry| (has_leader(entry), entry.topic_name.starts_with("__")));
    let mut parts = Parts {
        has_quorum,
        ..Parts::default()
    };
    let cases = entries.into_iter().map(|entry| parts.add(entry)).collect();
    let is_internal = |trouble: &Trouble| trouble.partition.starts_with("__");
    parts
        .troubles
        .sort_by_key(|trouble| (std::cmp::Reverse(trouble.verdict), is_internal(trouble)));
    parts.lost.sort_by_key(|lost| std::cmp::Reverse(lost.certainty));
    parts.decisions.sort_by_key(|decision| (decision.time, decision.record));
    (parts, cases)
}

fn story(history: &History, cases: &[Case<'_>], worst: Verdict, overview: &Overview) -> Vec<StoryLine> {
    // Partitions that only lack a replica are left out of the story of worse ones.
    let floor = match worst {
        Verdict::Healthy | Verdict::Unknown => Verdict::Healthy,
        Verdict::Truncated | Verdict::Degraded => Verdict::Truncated,
        _ => Verdict::Offline,
    };
    let mut story = Story::default();
    let is_told = |(verdict, _, losses): &&Case<'_>| *verdict >= floor || !losses.is_empty();
    for (_, entry, losses) in cases.iter().filter(is_told) {
        story.add(*entry, losses);
    }
    for (time, event) in &overview.removed.events {
        story.add_event(*time, event.clone(), worst <= Verdict::Degraded);
    }
    for (time, event) in overview.nodes.iter().filter_map(|node| node.last_event(history)) {
        story.add_event(time, event, true);
    }
    story.finish(history)
}
