//! The cheapest known way to each feature. Kafka's classes cannot be copied, so a way is the beginning of an earlier run.

use std::collections::BTreeSet;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use sim_core::Stream;

use super::features::{Feature, Subject};
use super::walk::Held;
use crate::action::Action;
use crate::run::History;

/// A feature is continued about so often before that has halved its weight.
const PICKS_PER_HALVING: u64 = 6;
/// Each level of risk multiplies the weight of a feature by this, and so its number of runs by the root of this.
const WEIGHT_PER_RISK: u64 = 12;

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
    /// The step that would end the feature.
    pub(super) ending: Option<Action>,
    pub(super) defects: Arc<BTreeSet<String>>,
}

struct Cell {
    feature: Feature,
    prefix: Prefix,
    /// The number of runs that have reached the feature, and of those that have begun there.
    visits: u64,
    picks: u64,
    is_of_corpus: bool,
}

impl Cell {
    /// The search that has made the corpus has continued its features often enough.
    fn is_urgent(&self) -> bool {
        self.feature.risk > 1 && !self.is_of_corpus
    }

    /// A cheap way is preferred, because it takes less time and leaves more faults.
    fn weight(&self) -> u32 {
        let price = u64::from(self.prefix.mark.price) + 40;
        let divisor = (self.visits + 1) * (self.picks + PICKS_PER_HALVING) * price * price;
        let worth = WEIGHT_PER_RISK.pow(self.feature.risk.into()) << 32;
        (worth / divisor).clamp(1, 1 << 22) as u32
    }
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

    /// Picks a feature that few runs have reached, and returns the way to it.
    pub(super) fn choose(&mut self, random: &mut Stream) -> Option<Prefix> {
        let subjects: BTreeSet<Subject> = self.cells.iter().map(|cell| cell.feature.subject).collect();
        let subject = *random.pick(&Vec::from_iter(subjects))?;
        // Otherwise, a risky feature of a run that has just met a bug would wait long for the turn of its subject.
        let takes_urgent = random.below(2) == 0 && self.cells.iter().any(Cell::is_urgent);
        let weight = |cell: &Cell| match takes_urgent {
            true if cell.is_urgent() => cell.weight(),
            false if cell.feature.subject == subject => cell.weight(),
            _ => 0,
        };
        let at = random.weighted(&self.cells.iter().map(weight).collect::<Vec<_>>())?;
        self.cells[at].picks += 1;
        Some(self.cells[at].prefix.clone())
    }

    /// Counts a run that has reached a feature. `way` is given if it may be cheaper than the known one.
    pub(super) fn visit(&mut self, feature: Feature, way: Option<Prefix>, is_of_corpus: bool) {
        match (self.index.get(&feature), way) {
            (Some(at), way) => {
                let cell = &mut self.cells[*at];
                cell.visits += 1;
                cell.is_of_corpus |= is_of_corpus;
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
                    picks: 0,
                    is_of_corpus,
                });
            }
            (None, None) => {}
        }
    }

    /// Returns each feature's way, followed by the step that ends the feature.
    pub(super) fn ways(&self) -> impl Iterator<Item = Vec<Action>> {
        self.cells.iter().map(|cell| {
            let Prefix { run, mark } = &cell.prefix;
            run.actions[..mark.actions]
                .iter()
                .chain(&mark.ending)
                .cloned()
                .collect()
        })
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
