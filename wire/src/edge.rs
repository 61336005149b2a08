//! The state behind the ports: the simulated cluster, and everything about real clients that its model has no room for.

use std::collections::{BTreeMap, BTreeSet};

use crate::api::Patterns;
use crate::cleaner::Cleaner;
use crate::clock::Calendar;
use crate::coordinator::{Coordinators, Place, Transactions};
use crate::listeners::Endpoint;
use crate::producers::Producers;
use crate::simulation::Simulation;
use crate::store::Store;

/// Maximum number of different warnings. Later ones are dropped.
const WARNINGS_MAX: usize = 1_000;

/// The state that requests read and change.
pub(crate) struct Edge {
    pub(crate) simulation: Simulation,
    pub(crate) store: Store,
    pub(crate) coordinators: Coordinators,
    pub(crate) transactions: Transactions,
    pub(crate) producers: BTreeMap<Place, Producers>,
    pub(crate) cleaner: Cleaner,
    pub(crate) patterns: Patterns,
    pub(crate) calendar: Calendar,
    pub(crate) endpoints: Vec<Endpoint>,
    /// The number of clusters that these ports had before. Ids differ between them.
    pub(crate) generation: u64,
    /// New lines for the server's log.
    pub(crate) notes: Vec<String>,
    warnings: BTreeSet<String>,
    ids: u64,
}

impl Edge {
    pub(crate) fn new(simulation: Simulation, endpoints: Vec<Endpoint>, generation: u64) -> Self {
        Self {
            store: Store::new(simulation.first_record()),
            coordinators: Coordinators::new(&simulation),
            transactions: Transactions::new(&simulation, (generation << 32).cast_signed()),
            producers: BTreeMap::new(),
            cleaner: Cleaner::new(&simulation),
            patterns: Patterns::default(),
            calendar: Calendar::new(),
            simulation,
            endpoints,
            generation,
            notes: Vec::new(),
            warnings: BTreeSet::new(),
            ids: generation << 32,
        }
    }

    /// Adds a line to the server's log, unless it was there before.
    pub(crate) fn warn(&mut self, line: String) {
        if self.warnings.len() < WARNINGS_MAX && self.warnings.insert(line.clone()) {
            self.notes.push(line);
        }
    }

    /// Returns a number that no request or member has had.
    pub(crate) fn new_id(&mut self) -> u64 {
        self.ids += 1;
        self.ids
    }
}
