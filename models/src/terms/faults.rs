//! The remaining fault budget. It is a slot, so that a search is finite.

use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::Budget;

macro_rules! kinds {
    ($($variant:ident $name:literal $about:literal;)*) => {
        /// Kinds of faults that a budget counts.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
        pub enum Fault {
            $(#[doc = $about] $variant,)*
        }

        impl Fault {
            /// All kinds, in order.
            pub const ALL: &'static [Fault] = &[$(Fault::$variant,)*];

            /// The name in scenarios and output.
            pub const fn name(self) -> &'static str {
                match self { $(Fault::$variant => $name,)* }
            }

            /// The description.
            pub const fn about(self) -> &'static str {
                match self { $(Fault::$variant => $about,)* }
            }
        }
    };
}

kinds! {
    Kill "kill" "A broker process is killed; written data stays in the page cache.";
    Power "power" "A host loses power; each file keeps its flushed data, and possibly more.";
    PowerAll "power-all" "All hosts lose power at the same moment.";
    Wipe "wipe" "The data folder of a stopped broker is deleted and formatted again.";
    Pause "pause" "A process is paused; its connections stay open.";
    Stop "stop" "An operator stops a broker with a controlled shutdown.";
    Reset "reset" "A connection breaks; each end detects it separately.";
    Cut "cut" "Packets between two nodes are lost in both directions, without an error.";
    CutOneWay "cut-one-way" "Packets from one node to another are lost, without an error.";
    Late "late" "A request is handled after its connection has closed.";
    SlowDisk "slow-disk" "A disk stalls: operations on the log wait, heartbeats continue.";
    DirFail "dir-fail" "The log directory fails, and the broker halts.";
    FullDisk "full-disk" "The disk is full: the next append fails and the broker halts.";
    Expiry "expiry" "A timeout of a running node expires: session, lag, request.";
    Admin "admin" "An operator runs one of the listed commands.";
    Snapshot "snapshot" "A process replaces a committed prefix of its metadata log by a snapshot.";
    Store "store" "One request to the remote store of a tiered topic fails.";
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// The remaining budget of each kind.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Faults([Budget; Fault::ALL.len()]);

impl Faults {
    /// An unlimited budget of all kinds, for scripts and timed runs.
    pub fn unlimited() -> Self {
        Self([Budget::Unlimited; Fault::ALL.len()])
    }

    /// The remaining budget of one kind.
    pub fn left(&self, fault: Fault) -> Budget {
        self.0[fault as usize]
    }

    /// Sets the remaining budget of one kind.
    pub fn set(&mut self, fault: Fault, budget: Budget) {
        self.0[fault as usize] = budget;
    }

    /// Returns the budget with `left` faults of one kind.
    #[must_use]
    pub fn with(mut self, fault: Fault, left: u8) -> Self {
        self.set(fault, Budget::Left(left));
        self
    }

    /// Spends one fault.
    pub fn spend(&mut self, fault: Fault) {
        self.0[fault as usize].spend();
    }

    /// All kinds with their remaining budgets.
    pub fn iter(&self) -> impl Iterator<Item = (Fault, Budget)> + '_ {
        Fault::ALL.iter().map(|fault| (*fault, self.left(*fault)))
    }
}
