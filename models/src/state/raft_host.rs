//! The state of a process in the KRaft quorum: its raft member, its controller, and the committed metadata.

use alloc::borrow::Cow;
use alloc::boxed::Box;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::Timers;

use super::host::{Format, Host};
use super::kraft::Controller;
use crate::config::Config;
use crate::config::roster::Voters;
use crate::consensus::net;
use crate::consensus::raft::ledger::Ledger;
use crate::consensus::raft::member::Member;
use crate::consensus::raft::rules::VoterIdentity;
use crate::consensus::raft::{self, Log};
use crate::message::{Msg, Standing};
use crate::metadata::Cluster;
use crate::terms::Derived;
use crate::terms::ids::{BrokerEpoch, BrokerId, Offset, Partition};
use crate::terms::members::{Epoch, NodeId, NodeSet};
use crate::terms::{Mark, Silence, Timer};

/// Without a clock: number of elections that a member can start without spending budget after it has lost its leader.
pub(crate) const PATIENCE: u8 = 3;

/// A snapshot with so many entries keeps only their result, so that a run of days has bounded memory. Searches never get there.
pub const MERGED_MIN: usize = 200;

/// The raft member of a process, for its controller and its broker. Kafka: `KafkaRaftManager`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct RaftManager {
    /// Role and quorum-state file.
    pub member: Member,
    /// Metadata log.
    pub log: Log,
    /// With a clock: armed timers.
    pub timers: Timers<Timer>,
    /// Number of starts of the process, which is the epoch of its broker.
    pub(crate) lives: BrokerEpoch,
    /// Whether the broker of this process has received its first metadata.
    pub(crate) first: FirstMetadata,
    /// Epoch of the last leader that was announced to the broker of this process.
    pub(crate) told: Epoch,
    /// Without a clock: epoch in which the requested controller was not active, or 0.
    pub(crate) refused: Epoch,
    /// With a clock: voters that have fetched since the leader last restarted its check-quorum timeout.
    pub(crate) heard: NodeSet,
    /// Without a clock: number of elections that it can still start without spending budget.
    pub(crate) patience: u8,
    /// The installed release.
    pub host: Host,
    /// With a clock: the metadata that its broker has read at its last start.
    #[serde(skip)]
    pub(crate) last_read: Derived<Option<Box<ReadMetadata>>>,
}

/// The metadata that the entries below `end` describe. That holds while the log has this number of rewrites.
#[derive(Clone, Debug)]
pub(crate) struct ReadMetadata {
    pub(crate) rewrites: u32,
    pub(crate) end: Offset,
    pub(crate) cluster: Cluster,
}

/// Whether a broker has received its first metadata since its start. Kafka: `BrokerMetadataPublisher.firstPublish`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub(crate) enum FirstMetadata {
    /// Not yet, because this process has not received the committed registration.
    #[default]
    Awaited,
    /// The broker has received it, and now receives each new batch.
    Published,
}

impl RaftManager {
    /// Returns the leader of the current epoch, if the process is running and has learned of one.
    pub fn leader(&self) -> Option<NodeId> {
        self.member.state().leader.filter(|_| self.member.is_up())
    }

    /// Returns true if the voters can change and have directory ids, according to this member's log (`kraft.version=1`).
    pub fn has_logged_voters(&self, config: &Config) -> bool {
        config.roster().voters == Voters::Logged || self.host.format == Format::Observer || self.log.voters().is_some()
    }

    /// Returns the configuration of the quorum under the release and the `kraft.version` of this member.
    pub fn raft_config<'c>(&self, config: &'c Config) -> Cow<'c, raft::Config> {
        let mut raft = Cow::Borrowed(&config.roster().raft);
        if self.host.running.is_some() {
            raft.to_mut().rules = config.roster().rules(self.host.running);
        }
        if config.roster().voters == Voters::Listed && self.host != Host::default() && self.has_logged_voters(config) {
            raft.to_mut().rules.voter_identity = VoterIdentity::IdAndDir;
        }
        raft
    }

    /// Returns true if the disk of this member was formatted for a quorum of its own.
    pub fn is_standalone(&self) -> bool {
        self.host.format == Format::Standalone
    }

    /// Returns true during a graceful shutdown: the controller waits for the next leader. Only with a clock.
    pub fn is_leaving(&self) -> bool {
        self.timers.is_armed(Timer::Leave) || self.timers.is_armed(Timer::Halt)
    }

    /// Without a clock: returns true if the member can start an election without spending budget.
    pub(crate) fn is_patient(&self) -> bool {
        self.patience > 0
    }

    /// Counts an election that spends no budget.
    pub(crate) fn wait_once(&mut self) {
        self.patience = self.patience.saturating_sub(1);
    }

    /// Applies a mark to this member.
    pub(crate) fn mark(&mut self, mark: Mark) {
        let lost = |id| self.member.state().leader == Some(id) && !self.member.leads();
        match mark {
            Mark::Freeze => self.timers.freeze(),
            Mark::Thaw => self.timers.thaw(),
            Mark::Gone(id) => self.member.mark(net::Mark::Gone(id)),
            Mark::Dead(id) => {
                if lost(id) {
                    self.patience = PATIENCE;
                }
                self.member.mark(net::Mark::Dead(id));
            }
            Mark::Apart(id) if lost(id) => self.patience = PATIENCE,
            Mark::Apart(_) => {}
            Mark::Silence(..) | Mark::Unsilence(..) | Mark::Close(..) | Mark::Heal(..) => panic!("not told: {mark}"),
            Mark::Ended
            | Mark::Leader(..)
            | Mark::HeartbeatDue
            | Mark::Stopped(_)
            | Mark::Produced(_)
            | Mark::RemoteMetadata => {
                panic!("not told: {mark}")
            }
            Mark::Outdated(..) | Mark::Heard(_) | Mark::Applied(..) | Mark::Unused => panic!("not told: {mark}"),
        }
    }
}

/// A controller in a quorum.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct QuorumController {
    /// Epoch in which the controller is active, if it is.
    pub active: Option<Epoch>,
    /// Controller state. While the controller is active, it includes uncommitted decisions.
    pub controller: Controller,
    /// While the controller is active: the committed part of its metadata.
    pub(crate) stable: Option<Box<Cluster>>,
    /// End offset of the committed entries that it has received.
    pub(crate) told: Offset,
    /// Responses that wait for a commit.
    pub(crate) pending: Vec<Pending>,
    /// Requests that arrived after this process became raft leader, but before its controller is active.
    pub(crate) early: Vec<(BrokerId, Msg)>,
}

/// A response that waits for a commit.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub(crate) struct Pending {
    /// Log end offset that must be committed.
    pub(crate) end: Offset,
    /// Broker that waits.
    pub(crate) to: BrokerId,
    /// The response. `None` if the broker finds the result in the metadata log, such as a registration.
    pub(crate) answer: Option<Msg>,
    /// Partition of the request, if it has one.
    pub(crate) about: Option<Partition>,
}

impl QuorumController {
    /// Returns an inactive controller with empty metadata.
    pub fn new(config: &Config) -> Self {
        Self {
            active: None,
            controller: Controller::new(config),
            stable: None,
            told: Offset::ZERO,
            pending: Vec::new(),
            early: Vec::new(),
        }
    }

    /// Returns the end offset of the committed entries that it has received.
    pub fn told(&self) -> Offset {
        self.told
    }

    /// Applies a mark to this controller.
    pub(crate) fn mark(&mut self, mark: Mark) {
        let Controller {
            timers,
            silent,
            departures,
            ..
        } = &mut self.controller;
        match mark {
            Mark::Freeze => timers.freeze(),
            Mark::Thaw => timers.thaw(),
            Mark::Silence(id, why) => {
                if why == Silence::Missed {
                    // Drops the early requests of a process that has ended.
                    self.early.retain(|(from, _)| *from != id);
                    // Its connection is closed, so the next process must not get the order to shut down.
                    let is_order = |answer: &Msg| matches!(answer, Msg::HeartbeatAnswer(_, Standing::ShutDownNow));
                    self.pending
                        .retain(|pending| pending.to != id || !pending.answer.as_ref().is_some_and(is_order));
                }
                silent.begin(id, why);
            }
            Mark::Unsilence(id, why) => silent.end(id, why),
            Mark::Heard(id) => silent.heard(id),
            Mark::Applied(id, leaving) => departures.applied(id, leaving),
            Mark::Close(..) | Mark::Heal(..) | Mark::Unused => panic!("not told: {mark}"),
            Mark::Ended
            | Mark::Leader(..)
            | Mark::HeartbeatDue
            | Mark::Stopped(_)
            | Mark::Produced(_)
            | Mark::RemoteMetadata => {
                panic!("not told: {mark}")
            }
            Mark::Gone(_) | Mark::Dead(_) | Mark::Apart(_) | Mark::Outdated(..) => panic!("not told: {mark}"),
        }
    }
}

/// Committed metadata, and the ledger of the quorum.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Committed {
    pub cluster: Cluster,
    /// Leaders of each epoch, and the committed entries.
    pub ledger: Ledger,
}

impl Committed {
    /// Returns the state of an empty log.
    pub fn new(config: &Config) -> Self {
        Self {
            cluster: Cluster::empty(config),
            ledger: Ledger::default(),
        }
    }
}
