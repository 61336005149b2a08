//! Committed metadata of the quorum. Protocol handlers never read it. Facts of a decision are announced when it is committed.

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::Context;
use crate::consensus::raft::ledger::Fact;
use crate::message::raft::{Content, MergedEntries};
use crate::state::raft_host::{Committed, MERGED_MIN};
use crate::terms::ids::Offset;
use crate::terms::members::NodeId;

impl Committed {
    /// Records a fact of a member. If it commits new entries, applies their records and announces their facts.
    pub(super) fn record(&mut self, cx: &mut Context<'_>, member: NodeId, fact: &Fact) {
        let before = self.ledger.committed.len();
        self.ledger.record(member, fact);
        for committed in &self.ledger.committed[before..] {
            let Content::Decision(decision) = &committed.entry.content else {
                continue;
            };
            decision.records.iter().for_each(|record| self.cluster.apply(record));
            decision.facts.iter().for_each(|fact| cx.announce(fact.clone()));
        }
    }

    /// Frees the committed entries, if there are enough of them. Their result stays.
    pub(super) fn merge_entries(&mut self) {
        if self.ledger.committed.len() >= MERGED_MIN {
            let merged = MergedEntries {
                last: Offset(self.ledger.end().0 - 1),
                cluster: self.cluster.clone(),
                voter_sets: Vec::new(),
            };
            self.ledger.merge(Content::Merged(Arc::new(merged)));
        }
    }
}
