//! A sweep searches each command and each pair of commands against each one or two faults, and compares two sets of rules.
//!
//! | file | job |
//! |---|---|
//! | `cells` | the built-in clusters, and their combinations of commands and faults |
//! | `compare` | the searches of one cell |

mod cells;
mod compare;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::sync::Mutex;

use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_search::in_order::run_in_order;

use crate::diagnosis::answer::{Exit, Verdict};
use crate::diagnosis::gaps::Gap;
use crate::diagnosis::judge::Judged;
use crate::diagnosis::search::Effort;
pub use cells::clusters;
use cells::{Cell, cells};
pub use compare::{Changes, Effect};
use compare::{Compared, compare};

/// The work of the symbolic search in a cell with at most one command and one fault.
const SMALL_CELL_WORK: u64 = 1_000_000;

/// The question of a sweep.
pub struct Sweep<'s> {
    /// Their budgets list the commands and the kinds of faults.
    pub clusters: &'s [Scenario],
    pub changes: &'s Changes,
    /// Events of the explorer in each cell.
    pub events: u64,
    /// The seed of the first cell. Each later one has the next.
    pub seed: u64,
    /// Number of threads. It affects only the speed.
    pub jobs: usize,
}

/// The result of a sweep.
#[derive(Default)]
pub struct Swept {
    pub cells: usize,
    /// The cells that were searched. They are fewer only after an interruption.
    pub searched: usize,
    /// The cells in which all states were seen, with all their faults and properties.
    pub decided: usize,
    /// The cells that have lost a fault or a property to get past a known defect.
    pub reduced: usize,
    /// Each gap, with the number of cells that have it.
    pub gaps: BTreeMap<Gap, usize>,
    /// The cells in which a changed switch was read.
    pub affected: usize,
    /// In the order of their effects, and unknown violations first.
    pub rows: Vec<Row>,
}

/// What a sweep concludes, in the order of precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conclusion {
    Breaks,
    UnknownViolation,
    Interrupted,
    /// No run has read a changed switch.
    NotExercised,
    /// Each cell has lost a fault or a property.
    Reduced,
    NoneFound,
}

impl Conclusion {
    pub fn verdict(self) -> Verdict {
        match self {
            Self::Breaks => Verdict::NotSafe,
            Self::UnknownViolation => Verdict::Violated,
            Self::Interrupted | Self::NotExercised | Self::Reduced => Verdict::Inconclusive,
            Self::NoneFound => Verdict::NoneFound,
        }
    }

    pub fn exit(self) -> Exit {
        if self == Self::Interrupted {
            Exit::Interrupted
        } else {
            self.verdict().exit()
        }
    }
}

/// The cells with the same violation, on which the change has the same effect.
pub struct Row {
    pub effect: Effect,
    pub cells: usize,
    /// The violation in the smallest of them.
    pub first: Judged,
}

/// Receives the number of searched cells and of all cells. The sweep ends if it breaks.
pub type Watcher<'w> = dyn FnMut(usize, usize) -> ControlFlow<()> + Send + 'w;

impl Sweep<'_> {
    /// Searches all cells.
    ///
    /// # Errors
    /// If a cell cannot be simulated.
    ///
    /// # Panics
    /// If a thread panics.
    pub fn run(&self, watch: &mut Watcher<'_>) -> Result<Swept, Refusal> {
        let cells = cells(self.clusters);
        let progress = Mutex::new((0, watch));
        let search_cell = |position: u64, _: &(dyn Fn() -> bool + Sync)| {
            let result = self.search(position as usize, &cells[position as usize]);
            let (searched, watch) = &mut *progress.lock().expect("no thread panics while it reports progress");
            let is_last = watch(*searched, cells.len()).is_break() || result.is_err();
            *searched += 1;
            (result, is_last)
        };

        let results = run_in_order(0..cells.len() as u64, self.jobs, search_cell, |(_, is_last)| *is_last);
        let results: Vec<Compared> = results
            .into_iter()
            .map(|(result, _)| result)
            .collect::<Result<_, _>>()?;
        Ok(Swept::of(cells.len(), results))
    }

    fn search(&self, position: usize, cell: &Cell) -> Result<Compared, Refusal> {
        let scenario = Scenario {
            faults: cell.faults.clone(),
            ..self.clusters[cell.cluster].clone()
        };
        let effort = Effort {
            events: self.events,
            work: if cell.is_small() { SMALL_CELL_WORK } else { 0 },
            seed: self.seed.wrapping_add(position as u64),
        };
        compare(&scenario, self.changes, effort)
    }
}

impl Swept {
    pub fn conclusion(&self, changes: &Changes) -> Conclusion {
        let is_unknown = |row: &Row| row.effect == Effect::Stays && row.first.known.is_none();
        if self.rows.iter().any(|row| row.effect == Effect::Breaks) {
            Conclusion::Breaks
        } else if self.rows.iter().any(is_unknown) {
            Conclusion::UnknownViolation
        } else if self.searched < self.cells {
            Conclusion::Interrupted
        } else if !changes.is_empty() && self.affected == 0 {
            Conclusion::NotExercised
        } else if self.reduced == self.cells {
            Conclusion::Reduced
        } else {
            Conclusion::NoneFound
        }
    }

    fn of(cells: usize, results: Vec<Compared>) -> Self {
        let mut swept = Self {
            cells,
            searched: results.len(),
            ..Self::default()
        };
        let mut rows = BTreeMap::new();
        for result in results {
            swept.decided += usize::from(result.is_decided);
            swept.reduced += usize::from(result.is_reduced);
            for gap in BTreeSet::from_iter(result.gaps) {
                *swept.gaps.entry(gap).or_default() += 1;
            }
            swept.affected += usize::from(result.is_affected);
            for (effect, first) in result.violations {
                let key = (effect, first.known.is_some(), first.name());
                rows.entry(key)
                    .or_insert(Row {
                        effect,
                        cells: 0,
                        first,
                    })
                    .cells += 1;
            }
        }
        swept.rows = rows.into_values().collect();
        swept
    }
}
