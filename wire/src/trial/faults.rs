//! The named faults. Each waits for a message of the program, so that it hits at the moment that matters.
//!
//! # Faults of `sim test`
//!
//! Each fault waits up to 12 seconds for a request to hit. The cluster is then repaired, and the program must recover.
//! All times are real.

use std::str::FromStr;

use crate::Aim;

/// A fault of `sim test`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A write is stored, but its connection breaks 3 seconds later without a response.
    LoseAck,
    /// One write gets a retriable error while later ones wait behind it.
    RefuseWrite,
    /// The leader loses contact with its followers during a write, and dies 2 seconds later.
    IsolateLeader,
    /// A coordinator dies between a commit and its response.
    MoveCoordinator,
    /// The program is paused before a commit, until its session expires.
    PauseMember,
    /// The program is killed just after a commit, and restarted.
    KillAfterCommit,
    /// The program is killed just before a commit, and restarted.
    KillBeforeCommit,
    /// The network delays a write, and the program is killed before it arrives.
    KillDuringWrite,
}

impl Fault {
    /// In the order in which they are played.
    pub const ALL: [Self; 8] = [
        Self::LoseAck,
        Self::RefuseWrite,
        Self::IsolateLeader,
        Self::MoveCoordinator,
        Self::PauseMember,
        Self::KillAfterCommit,
        Self::KillBeforeCommit,
        Self::KillDuringWrite,
    ];

    /// Returns its name for `--fault`.
    pub fn name(self) -> &'static str {
        match self {
            Self::LoseAck => "lose-ack",
            Self::RefuseWrite => "refuse-write",
            Self::IsolateLeader => "isolate-leader",
            Self::MoveCoordinator => "move-coordinator",
            Self::PauseMember => "pause-member",
            Self::KillAfterCommit => "kill-after-commit",
            Self::KillBeforeCommit => "kill-before-commit",
            Self::KillDuringWrite => "kill-during-write",
        }
    }

    pub(crate) fn aim(self) -> Aim {
        match self {
            Self::LoseAck => Aim::Acknowledgement,
            Self::RefuseWrite | Self::IsolateLeader | Self::KillDuringWrite => Aim::Write,
            Self::PauseMember | Self::KillBeforeCommit => Aim::Commit,
            Self::MoveCoordinator | Self::KillAfterCommit => Aim::CommitResponse,
        }
    }
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|fault| fault.name() == name);
        found.ok_or_else(|| format!("the faults are {}", Self::ALL.map(Self::name).join(", ")))
    }
}
