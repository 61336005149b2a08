//! The cluster in which the steps happen.

use std::cell::Cell;

use checker::watch::Watch;
use models::World;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Partition, RecordId};
use sim_core::Budget;
use sim_explain::stream::{History, View};
use sim_formats::build::ClusterSetup;

use super::stalls::Stalls;
use crate::pattern::Clause;

/// The default memory limit of a search in bytes. The searches estimate their memory, so that no answer depends on the machine.
pub const MEMORY_MAX: u64 = 2 << 30;

pub(crate) struct Stage<'c> {
    pub(crate) built: &'c ClusterSetup,
    pub(crate) start: World<'c>,
    pub(super) partitions: Vec<Partition>,
    pub(super) stalls: Stalls,
    /// Whether the record behind which a follower lags can be written in any earlier gap, and not only in that of the lag.
    pub(crate) writes_early: bool,
    /// It is called when a search begins to take long.
    pub(crate) on_long_search: Cell<Option<Box<dyn FnOnce() + 'c>>>,
    /// The estimated bytes at which a search gives up, and whether one has.
    pub(crate) max_memory: u64,
    pub(crate) is_out_of_memory: Cell<bool>,
    value: Box<dyn Fn(RecordId) -> String + 'c>,
    no_history: History,
}

impl<'c> Stage<'c> {
    pub(crate) fn new(built: &'c ClusterSetup) -> Self {
        // The lines limit the faults. A count of them would only tell equal states apart.
        let mut faults = built.config.faults.clone();
        for (fault, _) in built.config.faults.iter().filter(|(_, left)| left.allows()) {
            faults.set(fault, Budget::Unlimited);
        }
        let mut start = built.initial();
        start.set(start.index(Slot::Faults), Value::Faults(faults));
        Self {
            built,
            start,
            partitions: built.config.all_partitions().collect(),
            stalls: Stalls::default(),
            writes_early: false,
            on_long_search: Cell::new(None),
            max_memory: MEMORY_MAX,
            is_out_of_memory: Cell::new(false),
            value: Box::new(|record| built.record(record)),
            no_history: History::default(),
        }
    }

    pub(crate) fn view<'v>(&'v self, world: &'v World<'c>, history: &'v History) -> View<'v, 'c> {
        View {
            world,
            history,
            partitions: &self.partitions,
            value: &self.value,
        }
    }

    /// Returns whether a search has exceeded the memory limit, and notes that for the answer.
    pub(super) fn exceeds_memory(&self, bytes: u64) -> bool {
        let is_over = bytes > self.max_memory;
        self.is_out_of_memory.set(self.is_out_of_memory.get() || is_over);
        is_over
    }

    pub(crate) fn first_view(&self) -> View<'_, 'c> {
        self.view(&self.start, &self.no_history)
    }

    /// Returns the partition that a clause names.
    pub(crate) fn partition_of(&self, clause: &Clause) -> Option<Partition> {
        let name = clause.partition.as_deref()?;
        let mut all = self.partitions.iter().copied();
        all.find(|partition| self.built.config.partition_name(*partition) == name)
    }

    pub(super) fn slots(&self, is_wanted: impl Fn(Slot) -> bool) -> Vec<Slot> {
        self.start
            .slots()
            .iter()
            .copied()
            .filter(|slot| is_wanted(*slot))
            .collect()
    }

    pub(crate) fn watch(&self, property: &str) -> Watch {
        let mut states = self.built.properties.clone();
        states.retain(|known| known.name == property);
        let mut ends = self.built.liveness.clone();
        ends.retain(|known| known.name == property);
        Watch::new(&self.start, &states, &[]).ending(&ends)
    }
}
