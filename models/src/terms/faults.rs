//! The table of the kinds of faults, and their remaining budget. The budget is a slot, so that a search is finite.

use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::Budget;

/// The part of a cluster that a kind of fault affects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultTarget {
    /// A process, but not the data on its disk.
    Process,
    /// A disk, or data that is not flushed to it yet. The process may end too.
    Disk,
    /// One connection between running processes, which breaks.
    Connection,
    /// The network between two nodes, with all its connections.
    Link,
    /// Anything else, such as a timer or the remote store.
    Other,
}

macro_rules! kinds {
    ($(
        $variant:ident $name:literal { target: $target:ident, delays: $delays:literal, weight: $weight:literal }
        $about:literal;
    )*) => {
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

            /// The part of a cluster that it affects.
            pub const fn target(self) -> FaultTarget {
                match self { $(Fault::$variant => FaultTarget::$target,)* }
            }

            /// Whether it holds all messages of a connection back while it lasts. The partial-order reduction relies on this.
            pub const fn delays_messages(self) -> bool {
                match self { $(Fault::$variant => $delays,)* }
            }

            /// How often `sim explore` picks it, relative to the other kinds.
            pub const fn weight(self) -> u32 {
                match self { $(Fault::$variant => $weight,)* }
            }
        }
    };
}

// Append a new kind at the end, because seeds depend on the order. `Expiry` has the largest weight, because it has the
// most variants. Faults that delay messages have small ones, because holding a connection back does nearly the same.
kinds! {
    Kill "kill" { target: Process, delays: false, weight: 8 }
        "A broker process is killed; written data stays in the page cache.";
    Power "power" { target: Disk, delays: false, weight: 4 }
        "A host loses power; each file keeps its flushed data, and possibly more.";
    PowerAll "power-all" { target: Disk, delays: false, weight: 2 }
        "All hosts lose power at the same moment.";
    Wipe "wipe" { target: Disk, delays: false, weight: 3 }
        "A node loses its whole data folder, and can return with an empty one. A running node stops at once.";
    Pause "pause" { target: Process, delays: true, weight: 3 }
        "A process is paused; its connections stay open.";
    Stop "stop" { target: Process, delays: false, weight: 4 }
        "An operator stops a broker with a controlled shutdown.";
    Reset "reset" { target: Connection, delays: false, weight: 3 }
        "A connection breaks; each end detects it separately.";
    Cut "cut" { target: Link, delays: true, weight: 1 }
        "Packets between two nodes are lost in both directions, without an error.";
    CutOneWay "cut-one-way" { target: Link, delays: true, weight: 1 }
        "Packets from one node to another are lost, without an error.";
    Late "late" { target: Connection, delays: false, weight: 3 }
        "A request is handled after its connection has closed.";
    SlowDisk "slow-disk" { target: Disk, delays: true, weight: 1 }
        "A disk stalls: operations on the log wait, heartbeats continue.";
    DirFail "dir-fail" { target: Disk, delays: false, weight: 2 }
        "A log directory fails; then it is repaired, replaced or dropped. A broker halts with its last one.";
    FullDisk "full-disk" { target: Disk, delays: false, weight: 2 }
        "A log directory is full, also across starts, until space is freed.";
    Expiry "expiry" { target: Other, delays: false, weight: 16 }
        "A timeout of a running node expires: session, lag, request.";
    Admin "admin" { target: Other, delays: false, weight: 8 }
        "An operator runs one of the listed commands.";
    Snapshot "snapshot" { target: Other, delays: false, weight: 3 }
        "A process replaces a committed prefix of its metadata log by a snapshot.";
    Store "store" { target: Other, delays: false, weight: 8 }
        "One request to the remote store of a tiered topic fails.";
    Damage "damage" { target: Disk, delays: false, weight: 3 }
        "The body, the header, the offset or the epoch of a batch changes on a disk.";
    Shorten "shorten" { target: Disk, delays: false, weight: 3 }
        "A segment ends before or inside a batch. A running broker stops at once.";
    RemoveFile "remove-file" { target: Disk, delays: false, weight: 3 }
        "A segment, an index, a small file or the folder of a replica is lost. A running broker stops at once.";
    SpoilFile "spoil-file" { target: Disk, delays: false, weight: 3 }
        "A small file is malformed, or has a wrong number. A running broker stops at once.";
    Restore "restore" { target: Disk, delays: false, weight: 3 }
        "A log directory is copied, and that copy replaces it later. A running broker then stops at once.";
    Roll "roll" { target: Other, delays: false, weight: 6 }
        "A replica begins a new segment. This is no fault, but a search needs a bound for it.";
    RackPower "rack-power" { target: Disk, delays: false, weight: 4 }
        "All hosts of a rack lose power at the same moment.";
    RackWipe "rack-wipe" { target: Disk, delays: false, weight: 3 }
        "A rack is destroyed; its brokers and controllers can return only with empty disks.";
    RackCut "rack-cut" { target: Link, delays: true, weight: 4 }
        "A rack is cut off from all other servers; clients still reach it.";
}

impl Fault {
    /// The kinds that change files without an error, so that no broker notices them.
    pub const SILENT: [Fault; 4] = [Self::Damage, Self::Shorten, Self::RemoveFile, Self::SpoilFile];

    /// The kinds that act on single files or log directories.
    pub const OF_FILES: [Fault; 7] = [
        Self::Damage,
        Self::Shorten,
        Self::RemoveFile,
        Self::SpoilFile,
        Self::Restore,
        Self::DirFail,
        Self::FullDisk,
    ];

    /// The kinds that end the process of a running broker.
    pub const ENDING: [Fault; 13] = [
        Self::Kill,
        Self::Power,
        Self::PowerAll,
        Self::Wipe,
        Self::Stop,
        Self::DirFail,
        Self::FullDisk,
        Self::Shorten,
        Self::RemoveFile,
        Self::SpoilFile,
        Self::Restore,
        Self::RackPower,
        Self::RackWipe,
    ];

    /// The kinds that act on all nodes of a rack.
    pub const OF_RACKS: [Fault; 3] = [Self::RackPower, Self::RackWipe, Self::RackCut];

    /// Whether a random run draws numbers for this kind even if its budget is 0. A kind after `Store` must not, because the
    /// additional draw would change the runs of all stored seeds.
    pub const fn is_drawn_without_budget(self) -> bool {
        self as usize <= Self::Store as usize
    }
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
