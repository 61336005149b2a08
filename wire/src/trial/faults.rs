//! The named faults. Each waits for a message of the program, so that it hits at the moment that matters.
//!
//! # Faults of `sim test`
//!
//! Each fault waits up to 12 seconds for a request to hit. The cluster is then repaired, and the program must recover.
//! A single `--fault` strikes five times, or as often as fits into a minute. A fault before a
//! commit also hits a consumer that commits nothing, at any moment.
//!
//! The test removes a dead process from its group at once, unless it is a static member. With `--fault`, it leaves the
//! victim of `kill-after-commit` there, too. Without `--fault`, the test of a program that commits offsets without
//! transactions also skips most of a dead broker's session, so a failover takes 2 seconds. All other times are real.

use std::str::FromStr;

/// A fault of `sim test`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// A write is stored, but its connection breaks 3 seconds later without a response.
    LoseAck,
    /// One write gets a retriable error while later ones wait behind it.
    RefuseWrite,
    /// The leader loses contact with its followers during a write, and dies 2 seconds later. If the program only reads, it is
    /// a leader of its input.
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
    /// The program gets SIGTERM between two commits, while the network delays its writes. A new process starts when it has
    /// ended, or after 10 seconds and SIGKILL.
    Deploy,
    /// A second instance joins the group, works for 2 seconds, and gets SIGTERM.
    SecondInstance,
    /// The program is paused before a commit, and wakes when a second instance has taken over its partitions.
    Zombie,
    /// A write of a transaction gets an error that demands an abort. The member keeps its partitions.
    AbortTransaction,
    /// The input gets three records whose transactions are aborted.
    AbortInput,
    /// Writes with `acks=all` get `NOT_ENOUGH_REPLICAS` for 45 seconds, while reads and commits go on. For a program that
    /// commits offsets it is 35 seconds, unless you give `--fault` or `--outage`.
    TooFewReplicas,
    /// All brokers die during a write, and start again after 45 seconds, or after the time of `--outage`.
    /// If the program reads nothing, the write of the first strike is stored, but gets no response.
    Outage,
    /// Only with `--kafka`: a leader crashes while all replicas are in sync, and returns without its logs.
    LoseDisk,
    /// Only with `--kafka`: if a topic allows unclean elections, its followers and then its leader crash, and a follower returns first.
    UncleanElection,
}

impl Fault {
    /// The faults that need real Kafka servers.
    pub const ON_SERVERS: [Self; 2] = [Self::LoseDisk, Self::UncleanElection];

    /// All other faults, in the order in which they are played.
    pub(crate) const USUAL: [Self; 15] = [
        Self::LoseAck,
        Self::RefuseWrite,
        Self::IsolateLeader,
        Self::MoveCoordinator,
        Self::PauseMember,
        Self::KillAfterCommit,
        Self::KillBeforeCommit,
        Self::KillDuringWrite,
        Self::Deploy,
        Self::SecondInstance,
        Self::Zombie,
        Self::AbortTransaction,
        Self::AbortInput,
        Self::TooFewReplicas,
        Self::Outage,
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
            Self::Deploy => "deploy",
            Self::SecondInstance => "second-instance",
            Self::Zombie => "zombie",
            Self::AbortTransaction => "abort-transaction",
            Self::AbortInput => "abort-input",
            Self::TooFewReplicas => "too-few-replicas",
            Self::Outage => "outage",
            Self::LoseDisk => "lose-disk",
            Self::UncleanElection => "unclean-election",
        }
    }
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let all = || Self::USUAL.into_iter().chain(Self::ON_SERVERS);
        let found = all().find(|fault| fault.name() == name);
        found.ok_or_else(|| format!("the faults are {}", Vec::from_iter(all().map(Self::name)).join(", ")))
    }
}

#[cfg(test)]
mod tests {
    use super::Fault;

    #[test]
    fn the_jvm_gets_each_fault_under_the_name_of_the_flag() {
        for fault in Fault::USUAL.into_iter().chain(Fault::ON_SERVERS) {
            assert_eq!(fault.name().parse(), Ok(fault));
            assert_eq!(serde_json::json!(fault), fault.name());
        }
    }
}
