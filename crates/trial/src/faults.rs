//! The named faults. Each waits for a message of the program, so that it hits at the moment that matters.

use std::str::FromStr;

use wire::Aim;

/// A fault of `sim test`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    LoseAck,
    RefuseWrite,
    IsolateLeader,
    MoveCoordinator,
    PauseMember,
    KillAfterCommit,
    KillBeforeCommit,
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
