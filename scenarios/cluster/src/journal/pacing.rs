//! Spaces out the checks of long logs after a loss, so that a write costs what it cost before.
//!
//! A property compares one sum while a log has all committed records. After a loss it reads each record.

use models::Kafka;
use models::fact::Fact;
use sim_core::{Op, Scratch};

/// Up to so many committed records, each step is checked.
const RECORDS_FEW: usize = 1_000;
/// The records that the properties read for each commit, on average.
const RECORDS_PER_COMMIT: usize = 20;

/// Decides after which steps the properties of states are checked. Those of steps always are.
#[derive(Clone, Default)]
pub(super) struct CheckPacing {
    has_loss: bool,
    committed_records: usize,
    unchecked_commits: usize,
}

impl CheckPacing {
    /// Follows a step. Returns true after each step that can remove a record or make its loss visible, and after some commits.
    pub(super) fn is_due(&mut self, scratch: &Scratch<Kafka>, has_violation: bool) -> bool {
        self.has_loss |= has_violation;
        let mut is_due = false;
        for (_, op) in &scratch.ops {
            let Op::Record(_, fact) = op else { continue };
            self.has_loss |= matches!(fact, Fact::Lost { .. } | Fact::Truncated { .. });
            is_due |= matches!(
                fact,
                Fact::Lost { .. }
                    | Fact::Truncated { .. }
                    | Fact::Decided { .. }
                    | Fact::Assigned { .. }
                    | Fact::Registered(..)
                    | Fact::Led { .. }
            );
            if let Fact::Committed { records, .. } = fact {
                self.committed_records += records.len();
                self.unchecked_commits += 1;
                is_due |= self.unchecked_commits * RECORDS_PER_COMMIT >= self.committed_records;
            }
        }
        is_due |= !self.has_loss || self.committed_records <= RECORDS_FEW;
        if is_due {
            self.unchecked_commits = 0;
        }
        is_due
    }
}
