//! Joins the tables, the advice and the bugs into one answer.

use scenarios::diagnosis::answer::{Cause, Outcome};
use sim_formats::build::Refusal;
use sim_formats::trace::TraceFile;

use super::advice::{Advice, advice, clean_elections};
use super::effects::Simulator;
use super::tables::{Row, Table, tables};
use super::{Cluster, Failure, bugs};
use crate::rules::ephemeral;

/// What a cluster survives.
pub struct Survival {
    /// The weakest first. A partition without a leader has none.
    pub tables: Vec<Table>,
    /// The changes that improve the `weakest` row.
    pub advice: Vec<Advice>,
    /// The losses by bugs of the release that need no more faults than a row.
    pub bugs: Vec<Outcome>,
    /// The bugs that may lose a record with so few faults in a narrow race.
    pub races: Vec<&'static str>,
}

impl Survival {
    /// # Errors
    /// If the cluster cannot be simulated.
    pub fn of(cluster: &Cluster) -> Result<Self, Refusal> {
        let mut simulator = Simulator::new(&cluster.base)?;
        let tables = tables(cluster, &mut simulator, &|_| true)?;
        let (bugs, races) = bugs::of(&tables, &simulator);
        let mut survival = Self {
            tables,
            advice: Vec::new(),
            bugs,
            races,
        };
        // No flush helps a disk that a blackout takes with its pod.
        if let Some((table, row)) = survival.weakest()
            && (row.failure != Failure::Blackout || ephemeral(&cluster.base).is_empty())
        {
            survival.advice = advice(cluster, &mut simulator, table, row)?;
        }
        if let Some(table) = survival.only_unclean() {
            survival.advice.splice(0..0, clean_elections(cluster, table)?);
        }
        Ok(survival)
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = (&Table, &Row)> {
        self.tables
            .iter()
            .flat_map(|table| table.rows.iter().map(move |row| (table, row)))
    }

    /// Returns the cause of each loss that needs only one broker or one rack to fail. It is `None` if the only copy of a record
    /// is on the disks that fail.
    pub fn single_losses(&self) -> impl Iterator<Item = Option<&Cause>> {
        let rows = self.rows().filter(|(_, row)| row.is_decisive());
        let bugs = self.bugs.iter().filter(|bug| bugs::needs_one_broker(bug));
        rows.map(|(_, row)| row.effect.cause())
            .chain(bugs.map(|bug| Some(&bug.cause)))
    }

    /// Whether one broker or one rack has the majority of the voters. No trial takes their disks.
    pub fn has_untried_disks(&self) -> bool {
        self.single_failures().any(|row| row.effect.records.lack_quorum)
    }

    /// Returns the run of the first loss in the verdict, and a name for it. A blackout needs no explanation.
    pub fn trace(&self) -> Option<(String, TraceFile)> {
        let decisive = self.weakest_of(Row::is_decisive);
        if let (None, Some(bug)) = (decisive, self.bug_of_one_broker()) {
            return Some((bug.cause.name().unwrap_or("bug").to_owned(), bugs::trace(bug)?));
        }
        let (table, row) = decisive
            .or(self.weakest())
            .filter(|(_, row)| row.failure != Failure::Blackout)?;
        let partition = row.partitions.first().unwrap_or(&table.partitions[0]);
        Some((
            format!("{partition}-{}", row.failure.name()),
            row.effect.loss.as_ref()?.trace()?,
        ))
    }

    /// Returns a table with unclean elections, if no row shows their risk. The ELR prevents them while a complete replica runs.
    pub(super) fn only_unclean(&self) -> Option<&Table> {
        let has_loss = self.rows().any(|(_, row)| row.is_loss());
        self.tables.iter().find(|table| {
            !has_loss && table.condition.is_unclean && table.condition.min_isr < table.condition.replicas.len()
        })
    }

    /// Returns the row that an operator should mend first.
    pub(crate) fn weakest(&self) -> Option<(&Table, &Row)> {
        self.weakest_of(|row| row.concern().is_some())
    }

    pub(super) fn weakest_of(&self, is_wanted: fn(&Row) -> bool) -> Option<(&Table, &Row)> {
        let concerning = self.rows().filter(|(_, row)| is_wanted(row));
        concerning.min_by_key(|(_, row)| (row.concern(), row.failure))
    }
}
