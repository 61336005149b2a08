//! Budget of a run: the number of faults by kind, and the number of entries to write.

use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::Budget;

macro_rules! kinds {
    ($($variant:ident $name:literal $about:literal;)*) => {
        /// Kinds of faults that the budget limits.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
        pub enum Kind {
            $(#[doc = $about] $variant,)*
        }

        impl Kind {
            /// All kinds, in order.
            pub const ALL: &'static [Kind] = &[$(Kind::$variant,)*];

            /// Returns the name used in options and outputs.
            pub const fn name(self) -> &'static str {
                match self { $(Kind::$variant => $name,)* }
            }

            pub const fn about(self) -> &'static str {
                match self { $(Kind::$variant => $about,)* }
            }

            /// Returns the kind with this name.
            pub fn named(name: &str) -> Option<Kind> {
                Kind::ALL.iter().copied().find(|kind| kind.name() == name)
            }
        }
    };
}

kinds! {
    Election "election" "A member waits no longer and stands for election.";
    Expiry "expiry" "A leader has not heard from a majority for too long.";
    Kill "kill" "A process ends at once; what it wrote stays in the page cache.";
    Power "power" "A host loses power; each file keeps what was flushed, and perhaps more.";
    Wipe "wipe" "The disk of a member is replaced by an empty one. A running member stops at once.";
    Cut "cut" "Packets between two members vanish, both ways; nobody is told.";
    CutOneWay "cut-one-way" "Packets from one member to another vanish; nobody is told.";
    Reset "reset" "A connection breaks; both ends learn of it.";
    Late "late" "One request outlives its connection and is handled later.";
    Snapshot "snapshot" "A member replaces the committed beginning of its log by a snapshot.";
    Reconfigure "reconfig" "An operator adds or removes a voter.";
    Fail "fail" "Something in an active controller fails; its process goes on.";
}

/// A unit of the budget.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Fault {
    Of(Kind),
    /// The entry with this number. Entries are written once each, in order, starting at 1.
    Write(u8),
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Of(kind) => f.pad(kind.name()),
            Self::Write(number) => write!(f, "entry {number}"),
        }
    }
}

/// Remaining budget of a run.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Faults {
    left: [Budget; Kind::ALL.len()],
    /// Number of the next entry to write.
    next: u8,
    /// Number of the last entry to write.
    last: u8,
}

impl Faults {
    /// Returns a budget without faults, for entries 1 to `last`.
    pub fn entries(last: u8) -> Self {
        Self {
            left: [Budget::Left(0); Kind::ALL.len()],
            next: 1,
            last,
        }
    }

    /// Returns the budget with `left` faults of this kind.
    #[must_use]
    pub fn with(mut self, kind: Kind, left: u8) -> Self {
        self.left[kind as usize] = Budget::Left(left);
        self
    }

    /// Returns the budget with unlimited faults of this kind, for runs that end for another reason.
    #[must_use]
    pub fn without_end(mut self, kind: Kind) -> Self {
        self.left[kind as usize] = Budget::Unlimited;
        self
    }

    /// Returns the remaining budget for this kind.
    pub(crate) fn left(&self, kind: Kind) -> Budget {
        self.left[kind as usize]
    }

    /// Returns the total number of entries.
    pub(crate) fn all_entries(&self) -> u8 {
        self.last
    }

    /// Returns true if the budget covers this fault or entry.
    pub(crate) fn allows(&self, fault: Fault) -> bool {
        match fault {
            Fault::Of(kind) => self.left(kind).allows(),
            Fault::Write(number) => number == self.next && number <= self.last,
        }
    }

    /// Deducts a fault or an entry.
    pub(crate) fn spend(&mut self, fault: Fault) {
        assert!(self.allows(fault), "spent what the budget does not have: {fault}");
        match fault {
            Fault::Of(kind) => self.left[kind as usize].spend(),
            Fault::Write(_) => self.next += 1,
        }
    }

    /// Iterates over all kinds with their remaining budget.
    pub fn iter(&self) -> impl Iterator<Item = (Kind, Budget)> + '_ {
        Kind::ALL.iter().map(|kind| (*kind, self.left(*kind)))
    }
}
