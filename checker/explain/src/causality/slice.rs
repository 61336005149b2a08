//! Finds all steps that a step depends on: its ancestors in the happens-before graph, and the step itself.

use std::collections::BTreeSet;

use petgraph::graph::NodeIndex;
use petgraph::visit::{Dfs, Reversed};

use super::Causality;

impl Causality {
    /// Returns these steps and all steps that they depend on, in order.
    pub fn slice(&self, roots: &[usize]) -> BTreeSet<usize> {
        let mut slice = BTreeSet::new();
        for root in roots
            .iter()
            .filter(|root| (1..=self.graph.node_count()).contains(*root))
        {
            let mut search = Dfs::new(Reversed(&self.graph), NodeIndex::new(root - 1));
            while let Some(node) = search.next(Reversed(&self.graph)) {
                slice.insert(self.graph[node]);
            }
        }
        slice
    }

    /// Whether the later step depends on the earlier one.
    pub(crate) fn happens_before(&self, earlier: usize, later: usize) -> bool {
        earlier < later && self.slice(&[later]).contains(&earlier)
    }
}
