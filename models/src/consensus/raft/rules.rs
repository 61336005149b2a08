//! Protocol rules of the metadata quorum as switches, each with its KIP or ticket.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::message::raft::VoterKey;
use crate::rules::{ControlPlane, Switch, release_named, switch_table, switch_values};

switch_values! {
    /// Whether a member collects pre-votes before it increments the epoch (KIP-996).
    pub enum PreVote {
        /// No pre-votes (before 4.0).
        Off = "off",
        /// Voters that follow a leader reject pre-votes. No Kafka release does this.
        Naive = "naive",
        /// Voters that follow a leader still grant pre-votes until their first successful fetch from it (4.0).
        Kip996 = "kip996",
    }
}

switch_values! {
    /// How a voter is identified (KIP-853).
    pub enum VoterIdentity {
        /// By node id only, so a replaced disk belongs to the same voter (up to 3.8).
        Id = "id",
        /// By node id and directory ID (3.9).
        IdAndDir = "id_and_dir",
    }
}

switch_values! {
    /// When a leader can change the voter set (KIP-853).
    pub enum ReconfigGate {
        /// At any time.
        None = "none",
        /// After it has committed an entry of its own epoch.
        CommittedInEpoch = "committed_in_epoch",
    }
}

switch_values! {
    /// How many changes of the voter set can be uncommitted at once (KIP-853).
    pub enum PendingReconfig {
        /// Any number.
        Many = "many",
        /// One. Further changes are rejected until it is committed.
        One = "one",
    }
}

switch_table! {
    /// Protocol rules of a quorum.
    pub struct Rules {
        /// A leader that restarts resigns instead of leading the same epoch again.
        resign_on_restart: Switch, "KAFKA-10527";
        /// Only flushed entries are acknowledged, both by the leader for itself and by a follower's fetch offset.
        flush_before_ack: Switch, "KAFKA-10533";
        /// Epoch and vote are flushed before the response is sent.
        vote_durable: Switch, "KIP-595";
        /// Voters reject candidates whose log is behind their own.
        vote_up_to_date: Switch, "KIP-595";
        /// The leader validates the last fetched epoch, and followers truncate diverging entries.
        fetch_divergence: Switch, "KIP-595";
        /// Entries of earlier epochs are committed only together with an entry of the leader's own epoch.
        commit_own_epoch: Switch, "KIP-595";
        /// A leader resigns if no majority of voters fetches from it.
        check_quorum: Switch, "KAFKA-15489";
        /// Whether a member collects pre-votes before it increments the epoch.
        pre_vote: PreVote, "KIP-996";
        /// How a voter is identified.
        voter_identity: VoterIdentity, "KIP-853";
        /// When a leader can change the voter set.
        reconfig_gate: ReconfigGate, "KIP-853";
        /// How many changes of the voter set can be uncommitted at once.
        max_pending_reconfig: PendingReconfig, "KIP-853";
        /// A controller that renounces after a failure also resigns the raft leadership.
        controller_resign_coupled: Switch, "KAFKA-13104";
        /// A controller that loses the leadership reverts its metadata to the last committed state.
        snapshot_on_promotion: Switch, "KAFKA-13100";
        /// Snapshots contain only committed entries.
        snapshot_committed: Switch, "KIP-630";
    }
}

impl Rules {
    /// The rules of the newest release.
    pub const NEWEST: Rules = Rules {
        resign_on_restart: Switch::On,
        flush_before_ack: Switch::On,
        vote_durable: Switch::On,
        vote_up_to_date: Switch::On,
        fetch_divergence: Switch::On,
        commit_own_epoch: Switch::On,
        check_quorum: Switch::On,
        pre_vote: PreVote::Kip996,
        voter_identity: VoterIdentity::IdAndDir,
        reconfig_gate: ReconfigGate::CommittedInEpoch,
        max_pending_reconfig: PendingReconfig::One,
        controller_resign_coupled: Switch::On,
        snapshot_on_promotion: Switch::On,
        snapshot_committed: Switch::On,
    };

    /// Rules of 4.0 and later for voters listed in the configuration, which are identified by node id only. Clusters formatted without
    /// `--standalone` or a similar option have such voters.
    pub const LISTED_VOTERS: Rules = Rules {
        voter_identity: VoterIdentity::Id,
        ..Rules::NEWEST
    };

    /// Returns the rules of the release that a preset names, or those of 3.9 if it names none.
    pub fn of_preset(name: &str) -> Rules {
        let release = match release_named(name) {
            Some((ControlPlane::Kraft, version)) => version,
            Some((ControlPlane::ZooKeeper, _)) | None => (3, 9),
        };
        Rules {
            check_quorum: if release >= (3, 7) { Switch::On } else { Switch::Off },
            pre_vote: if release >= (4, 0) {
                PreVote::Kip996
            } else {
                PreVote::Off
            },
            ..Rules::LISTED_VOTERS
        }
    }

    /// Returns true if both keys identify the same voter.
    pub fn is_same(&self, voter: &VoterKey, key: VoterKey) -> bool {
        match self.voter_identity {
            VoterIdentity::Id => voter.id == key.id,
            VoterIdentity::IdAndDir => *voter == key,
        }
    }

    /// The newest rules without pre-votes, for searches with fewer messages and more elections.
    pub const WITHOUT_PRE_VOTE: Rules = Rules {
        pre_vote: PreVote::Off,
        ..Rules::NEWEST
    };
}
