//! Compares the lines of brokers' logs in a recording about damaged disks, if they state something that the model has.

use models::state::replica::{FetchState, Role};
use sim_cluster::state::{replica, replica_log};
use sim_tools::ids::{NodeId, TopicPartition};

use crate::cells::{Kind, Row};
use crate::disk_rows::{directory_row, replica_row};
use crate::run::Run;

/// Returns the word behind a phrase, without the punctuation that ends it.
fn word_after<'t>(text: &'t str, phrase: &str) -> Option<&'t str> {
    text.split_once(phrase)?.1.split([' ', ',']).next()
}

/// Returns the last part of a path.
fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

impl Run<'_, '_, '_> {
    /// Compares a line of a broker's log, or counts it as not compared.
    pub(in crate::run) fn compare_log_line(&mut self, line: usize, node: NodeId, text: &str) {
        let about_replica = self.replica_statement(line, node, text);
        match about_replica.or_else(|| self.directory_statement(line, node, text)) {
            Some((row, statement, holds)) => {
                let got = if holds { "yes" } else { "no" };
                self.tally.cell(&row, &statement, "yes", got);
            }
            None => self
                .tally
                .skip(line, Kind::Log, format!("a line of the log of node {node}")),
        }
    }

    /// Returns what a line states about a replica, and whether that holds in the model.
    fn replica_statement(&self, line: usize, node: NodeId, text: &str) -> Option<(Row, String, bool)> {
        let phrases = [
            "partition=",
            "for partition ",
            "Partition ",
            "Log in ",
            "future replica for ",
        ];
        let mut named = phrases.iter().filter_map(|phrase| word_after(text, phrase));
        let name: TopicPartition = named.find_map(|word| file_name(word).parse().ok())?;
        let (world, partition) = (self.cluster.world(), self.cluster.partition(&name).ok()?);
        let (log, directories) = (replica_log(world, node, partition)?, self.cluster.directories(node));
        let number = |phrase| word_after(text, phrase)?.parse::<u32>().ok();
        let (statement, holds) = if let Some(offset) = number("] Truncating to offset ") {
            let mut truncations = self.cluster.truncations(node).into_iter();
            let has = truncations.any(|(of, to)| of == name && to.0 == i64::from(offset));
            (format!("has truncated to {offset}"), has)
        } else if let Some(offset) = number(", truncating to offset ").filter(|_| text.contains("Corruption found")) {
            let end = self.disks.loaded_ends.get(&(node, partition));
            (
                format!("was recovered up to {offset}"),
                end.is_some_and(|end| end.0 == offset),
            )
        } else if let Some(offset) = number("Incremented log start offset to ") {
            (format!("starts at {offset}"), log.start().0 == offset)
        } else if let Some(offset) = number(" offset ").filter(|_| text.contains("Found invalid messages during fetch"))
        {
            (format!("is stuck at {offset}"), log.end().0 == offset)
        } else if text.contains(" marked as failed") {
            let role = &replica(world, node, partition).role;
            let has_failed = matches!(role, Role::Follower(following) if following.fetch == FetchState::Failed);
            ("has stopped fetching".to_owned(), has_failed)
        } else if text.contains(" marked stray ") {
            let is_stray = directories.is_some_and(|all| all.strays.contains_key(&partition));
            ("is set aside".to_owned(), is_stray)
        } else if text.contains("successfully replaced with the future replica") {
            let has_ended = directories.is_some_and(|all| !all.moves.contains_key(&partition));
            ("has ended its move".to_owned(), has_ended)
        } else {
            return None;
        };
        Some((replica_row(line, node, &name, ""), statement, holds))
    }

    /// Returns what a line states about a log directory, and whether that holds in the model.
    fn directory_statement(&self, line: usize, node: NodeId, text: &str) -> Option<(Row, String, bool)> {
        let phrases = [" logs from ", "Stopping serving replicas in dir ", "all log dirs in "];
        let name = file_name(phrases.iter().find_map(|phrase| word_after(text, phrase))?);
        let index = self.cluster.directory_index(node, name).ok()?;
        let had_marker = self.disks.markers.get(&(node, index));
        let (statement, holds) = if text.contains("since clean shutdown file was found") {
            ("had its marker", had_marker == Some(&true))
        } else if text.contains("since no clean shutdown file was found") {
            ("had no marker", had_marker == Some(&false))
        } else if text.contains("because the log directory has failed") || text.contains(" have failed") {
            (
                "is offline",
                self.cluster.directory(node, index).is_some_and(|own| own.is_offline),
            )
        } else {
            return None;
        };
        Some((directory_row(line, node, name), statement.to_owned(), holds))
    }
}
