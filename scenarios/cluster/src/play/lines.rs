//! The lines that a script adds to the journal.

use sim_tools::tools::output::ToolOutput;

use super::Player;
use crate::Cluster;
use crate::driver::Driver;
use crate::journal::Journal;

impl<'c, 'w> Player<'c, 'w> {
    /// Adds a line with a result.
    pub(super) fn add_line(&mut self, text: String) {
        let now = self.cluster.now();
        self.cluster.guide_mut().add_result_line(now, text);
    }

    /// Adds a line with an event that needs no action.
    pub(super) fn add_event_line(&mut self, text: String) {
        let now = self.cluster.now();
        self.cluster.guide_mut().add_event_line(now, text);
    }

    /// Adds a line for each line that a tool prints.
    pub(super) fn print(&mut self, printed: ToolOutput) {
        let lines = printed.stdout.into_iter().chain(printed.stderr);
        for line in lines.filter(|line| !line.is_empty()) {
            self.add_line(line);
        }
    }

    /// Performs an event, and adds its line before the lines of its results. `act` returns false if the event is not possible.
    pub(super) fn announce(&mut self, sentence: String, act: impl FnOnce(&mut Cluster<'c, Journal<'c, 'w>>) -> bool) {
        let bookmark = self.cluster.guide().bookmark(self.cluster.now());
        let was_possible = act(&mut self.cluster);
        self.cluster
            .guide_mut()
            .insert_event_line(bookmark, sentence, was_possible);
        self.cluster.disturb();
    }

    /// Names the current moment.
    pub(super) fn add_label(&mut self, name: &str) {
        let now = self.cluster.now();
        let values = self.cluster.world().values().to_vec();
        let given = self.cluster.cluster_settings().configs().of_brokers();
        let groups = self.cluster.all_groups();
        self.cluster.guide_mut().add_label(now, name, values, given, groups);
    }
}
