//! The state machine that applies the metadata log.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::message::raft::{Content, Entry};
use crate::terms::ids::Offset;
use crate::terms::members::Epoch;

/// State of the controller in memory.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Controller {
    /// Epoch in which the controller is active, if it is.
    pub active: Option<Epoch>,
    /// Applied metadata entries, in order.
    pub memory: Vec<u8>,
    /// Number of entries in `memory` that are committed.
    pub committed: u8,
    /// End offset of the committed entries that the log has delivered.
    pub told: Offset,
}

impl Controller {
    /// Applies committed entries. An active controller skips its own, which it has applied already.
    pub(super) fn apply(&mut self, from: Offset, entries: &[Entry]) {
        let known = self.told.0.saturating_sub(from.0) as usize;
        for entry in entries.iter().skip(known) {
            if let Content::Metadata(number) = entry.content {
                if self.active.is_none() || usize::from(self.committed) >= self.memory.len() {
                    self.memory.push(number);
                }
                self.committed += 1;
            }
        }
        self.told = self.told.max(from.plus(entries.len()));
    }
}
