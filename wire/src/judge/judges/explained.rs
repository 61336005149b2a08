//! The records that a finding has already. Later judges leave them out, so that one cause gives one finding.

use std::collections::BTreeSet;

/// The results of the judges of producers and consumers, for those of a user's claims.
#[derive(Default)]
pub(super) struct Explained<'h> {
    /// The topic and the label of each lost record.
    pub(super) lost: Vec<(&'h str, &'h str)>,
    /// The ids of the lost records.
    pub(super) lost_ids: BTreeSet<u32>,
    /// The ids of the records that a retry has stored behind their first copy.
    pub(super) second_copies: BTreeSet<u32>,
    /// The ids of the records that a group has not fetched.
    pub(super) skipped: BTreeSet<u32>,
}
