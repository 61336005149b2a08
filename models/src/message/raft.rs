//! Messages between quorum members. Kafka: `Vote`, `BeginQuorumEpoch`, `EndQuorumEpoch`, `Fetch`, `FetchSnapshot`.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::words::joined;

use crate::fact::Fact;
use crate::metadata::{Cluster, Record};
use crate::terms::ids::{Directory, Offset};
use crate::terms::members::{Epoch, Lane, NodeId, Waiting};

/// Identifies a voter by its node id and directory ID.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct VoterKey {
    pub id: NodeId,
    pub directory: Directory,
}

impl fmt::Display for VoterKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.directory {
            Directory(0) => write!(f, "{}", self.id.0),
            Directory(disk) => write!(f, "{}/dir {disk}", self.id.0),
        }
    }
}

/// Whether a vote is binding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Ballot {
    /// A regular vote: one per epoch, stored on disk.
    Binding,
    /// A pre-vote (KIP-996).
    Pre,
}

/// End of a log, or of a part of it. Kafka: `OffsetAndEpoch`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Tip {
    /// Epoch of the last entry before `end`.
    pub epoch: Epoch,
    /// Offset after the last entry.
    pub end: Offset,
}

impl fmt::Display for Tip {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (epoch {})", self.end, self.epoch)
    }
}

/// A vote or pre-vote request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Vote {
    pub ballot: Ballot,
    /// Epoch of the election. For a pre-vote, the current epoch of the candidate.
    pub epoch: Epoch,
    pub candidate: VoterKey,
    /// Receiver of the request, as the candidate identifies it.
    pub voter: VoterKey,
    /// End of the candidate's log.
    pub tip: Tip,
}

/// A fetch request. It acknowledges all entries before its offset.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Fetch {
    /// Epoch of the follower.
    pub epoch: Epoch,
    /// Replica that fetches.
    pub replica: VoterKey,
    /// Fetch offset, and the epoch of the entry before it.
    pub from: Tip,
    /// High watermark of the follower.
    ///
    /// Differs from Kafka: in every release, a fetch of the metadata log carries the follower's high watermark
    /// (KIP-1166). Before 4.1, a real follower learns of a new high watermark within 500 ms instead.
    pub high_watermark: Offset,
}

/// Result of a fetch.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Fetched {
    /// Entries from the fetch offset on.
    Entries {
        /// The fetch offset.
        from: Offset,
        entries: Vec<Entry>,
        /// High watermark of the leader.
        high_watermark: Offset,
    },
    /// The logs diverge. Holds the end of the newest epoch on the leader that both logs can contain.
    Diverging(Tip),
    /// A snapshot has replaced the requested entries. Holds the end of the snapshot.
    Snapshot(Tip),
}

impl Fetched {
    /// Replaces the entries with `words(entries)`, and keeps everything else.
    pub(crate) fn map(&self, words: impl Fn(&[Entry]) -> Vec<Entry>) -> Self {
        match self {
            Self::Entries {
                from,
                entries,
                high_watermark,
            } => Self::Entries {
                from: *from,
                entries: words(entries),
                high_watermark: *high_watermark,
            },
            Self::Diverging(tip) => Self::Diverging(*tip),
            Self::Snapshot(tip) => Self::Snapshot(*tip),
        }
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Msg {
    Vote(Vote),
    /// Response to `Vote`.
    Voted {
        /// Whether this answers a vote or a pre-vote request.
        ballot: Ballot,
        /// Current epoch of the responding member.
        epoch: Epoch,
        /// Leader of that epoch, if known.
        leader: Option<NodeId>,
        granted: bool,
    },
    /// `BeginQuorumEpoch`: announces the sender as leader of the epoch.
    Begin(Epoch),
    /// `EndQuorumEpoch`: the leader resigns. The named successor can start an election at once.
    End(Epoch, NodeId),
    /// Rejects a request with an outdated epoch or to a member that is not the leader. Holds the current epoch and leader.
    Current(Epoch, Option<NodeId>),
    Fetch(Fetch),
    /// Response to `Fetch`.
    Fetched(Epoch, Fetched),
    /// Requests the snapshot that ends here.
    FetchSnapshot(Epoch, Tip),
    /// Response to `FetchSnapshot`.
    ///
    /// Differs from Kafka: a snapshot of the metadata log arrives in one piece. Kafka sends it in chunks.
    Snapshot(Epoch, Vec<Entry>),
    Notice(Notice),
}

/// Notification from the log to the controller on the same node. Kafka: `RaftClient.Listener`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Notice {
    /// Newly committed entries (`handleCommit`), with the offset of the first.
    Committed(Offset, Vec<Entry>),
    /// This node is the leader (`handleLeaderChange`). All entries before its epoch were sent already.
    Leads(Epoch),
    /// This node is no longer the leader.
    Lost,
    /// A snapshot was loaded (`handleLoadSnapshot`). Holds the entries that are new here, with the offset of the first.
    Loaded(Offset, Vec<Entry>),
}

impl Msg {
    /// Returns true unless a receiver in epoch `to`, which waits for `waiting`, would ignore this message.
    pub(crate) fn matters(&self, to: Epoch, waiting: Waiting) -> bool {
        let waits_for = |ballot| match ballot {
            Ballot::Binding => waiting == Waiting::Votes,
            Ballot::Pre => waiting == Waiting::PreVotes,
        };
        match self {
            Self::Voted {
                ballot, epoch, leader, ..
            } => *epoch > to || (*epoch == to && (leader.is_some() || waits_for(*ballot))),
            Self::Current(epoch, _) | Self::Fetched(epoch, _) | Self::Snapshot(epoch, _) => *epoch >= to,
            Self::Vote(_) | Self::Begin(_) | Self::End(..) | Self::Fetch(_) | Self::FetchSnapshot(..) => true,
            Self::Notice(_) => true,
        }
    }

    pub(crate) fn lane(&self) -> Lane {
        match self {
            Self::Vote(_) | Self::Begin(_) | Self::End(..) | Self::Fetch(_) | Self::FetchSnapshot(..) => Lane::Ask,
            Self::Notice(_) => Lane::Ask,
            Self::Voted { .. } | Self::Current(..) | Self::Fetched(..) | Self::Snapshot(..) => Lane::Answer,
        }
    }
}

fn led_by(leader: Option<NodeId>) -> String {
    match leader {
        Some(leader) => format!(", led by {leader}"),
        None => ", without a leader".into(),
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Vote(vote) => {
                let question = match vote.ballot {
                    Ballot::Binding => "vote",
                    Ballot::Pre => "pre-vote",
                };
                let (candidate, epoch, tip) = (vote.candidate, vote.epoch, vote.tip);
                write!(f, "{question} for {candidate} in epoch {epoch}? end {tip}")
            }
            Self::Voted {
                ballot,
                epoch,
                leader,
                granted,
            } => {
                let what = match (ballot, granted) {
                    (Ballot::Binding, true) => "vote given",
                    (Ballot::Binding, false) => "vote refused",
                    (Ballot::Pre, true) => "pre-vote given",
                    (Ballot::Pre, false) => "pre-vote refused",
                };
                match leader {
                    None => write!(f, "{what}, epoch {epoch}"),
                    Some(_) => write!(f, "{what}, epoch {epoch}{}", led_by(*leader)),
                }
            }
            Self::Begin(epoch) => write!(f, "begin epoch {epoch}"),
            Self::End(epoch, successor) => write!(f, "end epoch {epoch}, {successor} may go first"),
            Self::Current(epoch, leader) => write!(f, "the epoch is {epoch}{}", led_by(*leader)),
            Self::Fetch(fetch) => {
                let (epoch, from, high_watermark) = (fetch.epoch, fetch.from, fetch.high_watermark);
                write!(f, "fetch from {from} in epoch {epoch}, hw {high_watermark}")
            }
            Self::Fetched(epoch, fetched) => match fetched {
                Fetched::Entries {
                    from,
                    entries: list,
                    high_watermark,
                } => write!(f, "epoch {epoch}: from {from} {}, hw {high_watermark}", entries(list)),
                Fetched::Diverging(tip) => write!(f, "epoch {epoch}: logs part at {tip}"),
                Fetched::Snapshot(tip) => write!(f, "epoch {epoch}: snapshot up to {tip}"),
            },
            Self::FetchSnapshot(epoch, tip) => write!(f, "fetch snapshot up to {tip} in epoch {epoch}"),
            Self::Snapshot(epoch, list) => write!(f, "epoch {epoch}: snapshot {}", entries(list)),
            Self::Notice(Notice::Committed(from, list)) => write!(f, "committed from {from} {}", entries(list)),
            Self::Notice(Notice::Loaded(from, list)) => write!(f, "snapshot loaded from {from} {}", entries(list)),
            Self::Notice(Notice::Leads(epoch)) => write!(f, "leads epoch {epoch}"),
            Self::Notice(Notice::Lost) => f.write_str("leads no longer"),
        }
    }
}

/// Payload of an entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Content {
    /// Start of an epoch with this leader. Kafka: the control record `LeaderChange`.
    LeaderChange(NodeId),
    /// Metadata that the controller wrote, identified by a number.
    Metadata(u8),
    /// The voter set from here on. Kafka: the control record `KRaftVoters`.
    Voters(Vec<VoterKey>),
    /// Everything that the cluster's controller decided in one event.
    Decision(Arc<Decision>),
    /// The result of all entries up to this offset, which it replaces. Only the first entry of a long log can be one.
    Merged(Arc<MergedEntries>),
}

/// The metadata that the beginning of a log describes. Kafka: the content of a snapshot file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct MergedEntries {
    /// The offset of the last of the entries.
    pub last: Offset,
    pub cluster: Cluster,
    /// Their voter sets, in order.
    pub voter_sets: Vec<Vec<VoterKey>>,
}

/// Everything that the cluster's controller decided in one event. It takes effect when it is committed.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Decision {
    /// Records that brokers apply.
    pub records: Vec<Record>,
    /// Facts to announce on commit. No handler reads them.
    pub facts: Vec<Fact>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// Epoch of the leader that appended the entry.
    pub epoch: Epoch,
    pub content: Content,
}

impl Entry {
    /// Returns the offset of this entry, if it is the first one of a log.
    pub fn offset_as_first(&self) -> Offset {
        match &self.content {
            Content::Merged(merged) => merged.last,
            Content::LeaderChange(_) | Content::Metadata(_) | Content::Voters(_) | Content::Decision(_) => Offset::ZERO,
        }
    }

    /// Returns the records that brokers apply.
    pub fn records(&self) -> &[Record] {
        match &self.content {
            Content::Decision(decision) => &decision.records,
            Content::LeaderChange(_) | Content::Metadata(_) | Content::Voters(_) | Content::Merged(_) => &[],
        }
    }

    /// Returns the voter sets that it has, or stands for.
    pub(crate) fn voter_sets(&self) -> &[Vec<VoterKey>] {
        match &self.content {
            Content::Voters(voters) => core::slice::from_ref(voters),
            Content::Merged(merged) => &merged.voter_sets,
            Content::LeaderChange(_) | Content::Metadata(_) | Content::Decision(_) => &[],
        }
    }

    /// Applies the entry to the metadata of the earlier ones.
    pub fn apply_to(&self, cluster: &mut Cluster) {
        if let Content::Merged(merged) = &self.content {
            cluster.clone_from(&merged.cluster);
        }
        self.records().iter().for_each(|record| cluster.apply(record));
    }

    /// Returns true if the entry has no effect (`NoOpRecord`).
    pub fn is_idle(&self) -> bool {
        matches!(&self.content, Content::Decision(decision) if decision.records.is_empty() && decision.facts.is_empty())
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.content {
            Content::LeaderChange(leader) => write!(f, "e{}:leader {}", self.epoch, leader.0),
            Content::Metadata(number) => write!(f, "e{}:m{number}", self.epoch),
            Content::Voters(voters) => {
                write!(f, "e{}:voters", self.epoch)?;
                voters.iter().try_for_each(|voter| write!(f, " {voter}"))
            }
            Content::Decision(decision) => {
                write!(f, "e{}:", self.epoch)?;
                decision.records.iter().try_for_each(|record| write!(f, " [{record}]"))
            }
            Content::Merged(merged) => write!(f, "e{}:snapshot up to {}", self.epoch, merged.last),
        }
    }
}

/// Formats entries as a list in brackets.
pub fn entries(list: &[Entry]) -> impl fmt::Display + '_ {
    format!("[{}]", joined(list, ", "))
}
