//! Saves the state of a cluster, and goes back to it.

use super::Cluster;

/// A cluster at an earlier moment. It shares the journal up to that moment with the cluster that saved it.
pub struct Saved<'c> {
    cluster: Cluster<'c>,
    decisions: usize,
    entries: usize,
}

impl<'c> Cluster<'c> {
    /// Returns the current state, for [`Cluster::restore`]. It has no copy of the steps so far.
    pub fn save(&mut self) -> Saved<'c> {
        let decisions = std::mem::take(&mut self.guide.decisions);
        let entries = std::mem::take(&mut self.guide.entries);
        let saved = Saved {
            cluster: self.clone(),
            decisions: decisions.len(),
            entries: entries.len(),
        };
        (self.guide.decisions, self.guide.entries) = (decisions, entries);
        saved
    }

    /// Goes back to a state that this cluster has saved. States that it saved later must not be restored afterwards.
    pub fn restore(&mut self, saved: Saved<'c>) {
        let later = std::mem::replace(self, saved.cluster).guide;
        (self.guide.decisions, self.guide.entries) = (later.decisions, later.entries);
        self.guide.decisions.truncate(saved.decisions);
        self.guide.entries.truncate(saved.entries);
    }
}
