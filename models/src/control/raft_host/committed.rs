//! Committed metadata of the quorum. Protocol handlers never read it. Facts of a decision are announced when it is committed.

use crate::Context;
use crate::consensus::raft::ledger::Fact;
use crate::message::raft::Content;
use crate::state::raft_host::Committed;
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
}
