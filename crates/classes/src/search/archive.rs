//! The cheapest known way to each feature. Kafka's classes cannot be copied, so a way is the beginning of an earlier run.

use std::collections::BTreeSet;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use sim_core::Stream;

use super::features::Feature;
use super::walk::Held;
use crate::run::History;

/// The best of so many random features is continued.
const TOURNAMENT: usize = 8;
const RARE_VISITS_MAX: u32 = 3;

/// The beginning of a run.
#[derive(Clone, Default)]
pub(super) struct Prefix {
    pub(super) run: Arc<History>,
    pub(super) mark: Mark,
}

/// A point in a run.
#[derive(Clone, Default)]
pub(super) struct Mark {
    pub(super) actions: usize,
    pub(super) orders: usize,
    /// The hash of all events up to here.
    pub(super) digest: u64,
    /// How much of the budget and of the workload is used up, and how long the way is.
    pub(super) price: u32,
    pub(super) held: Arc<Held>,
    pub(super) defects: Arc<BTreeSet<String>>,
}

struct Cell {
    feature: Feature,
    prefix: Prefix,
    /// The number of runs that have reached the feature, or have begun there.
    visits: u32,
}

#[derive(Default)]
pub(super) struct Archive {
    /// In the order of their discovery, so that no choice depends on a hash table.
    cells: Vec<Cell>,
    index: FxHashMap<Feature, usize>,
}

impl Archive {
    pub(super) fn len(&self) -> usize {
        self.cells.len()
    }

    /// Returns the price of the best known way to a feature.
    pub(super) fn price(&self, feature: Feature) -> Option<u32> {
        self.index.get(&feature).map(|at| self.cells[*at].prefix.mark.price)
    }

    pub(super) fn is_rare(&self, feature: Feature) -> bool {
        self.index
            .get(&feature)
            .is_none_or(|at| self.cells[*at].visits <= RARE_VISITS_MAX)
    }

    /// Picks a feature that few runs have reached, and returns the way to it.
    pub(super) fn choose(&mut self, random: &mut Stream) -> Option<Prefix> {
        let count = self.cells.len() as u64;
        let drawn = (0..TOURNAMENT)
            .filter(|_| count > 0)
            .map(|_| random.below(count) as usize);
        let at = drawn.min_by_key(|at| self.cells[*at].visits)?;
        self.cells[at].visits += 1;
        Some(self.cells[at].prefix.clone())
    }

    /// Counts a run that has reached a feature. `way` is given if it may be cheaper than the known one.
    pub(super) fn visit(&mut self, feature: Feature, way: Option<Prefix>) {
        match (self.index.get(&feature), way) {
            (Some(at), way) => {
                let cell = &mut self.cells[*at];
                cell.visits += 1;
                if let Some(way) = way.filter(|way| way.mark.price < cell.prefix.mark.price) {
                    cell.prefix = way;
                }
            }
            (None, Some(prefix)) => {
                self.index.insert(feature, self.cells.len());
                self.cells.push(Cell {
                    feature,
                    prefix,
                    visits: 1,
                });
            }
            (None, None) => {}
        }
    }

    /// Drops the ways that pass the place of a defect, because its fix changes them.
    pub(super) fn forget(&mut self, defect: &str) {
        self.cells.retain(|cell| !cell.prefix.mark.defects.contains(defect));
        self.index = self
            .cells
            .iter()
            .enumerate()
            .map(|(at, cell)| (cell.feature, at))
            .collect();
    }
}
