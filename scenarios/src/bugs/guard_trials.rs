//! Tests safeguards of Kafka on the [small models](crate::small_models), if the model of a cluster does not have them.

use std::ops::ControlFlow;

use sim_specs::Guard;
use sim_specs::mechanisms::groups::{COMMITS_ADVANCE, OWNS_ONCE};
use sim_specs::mechanisms::idempotence::{IN_ORDER, ONCE};
use sim_specs::mechanisms::moves::KEPT;
use sim_specs::mechanisms::tiered::READABLE;
use sim_specs::mechanisms::transactions::{ATOMIC, ENDS};
use sim_specs::storage::cleaner::{KEEPS_NEWEST, READS_NEWEST, START_COMMITTED};
use sim_specs::storage::recovery::{CHECKED, DURABLE};
use sim_specs::storage::timestamps::KEEPS_YOUNG;

use crate::small_models::{
    COMPACTION, DIRECTORIES, GROUPS, HANDOVER, IDEMPOTENCE, RECOVERY, RETENTION, SmallModel, TIERED, TIMESTAMPS,
    TRANSACTIONS,
};

/// The safeguards to test, ordered by entry.
pub const ALL: &[GuardTest] = &[
    GuardTest::new(20, "KAFKA-14402", &TRANSACTIONS, "verification", ENDS)
        .with_bounds(&[("late", 1)])
        .with_guards_off(&["epoch_per_transaction"]),
    GuardTest::new(21, "KAFKA-17754", &TRANSACTIONS, "epoch_per_transaction", ATOMIC).with_bounds(&[("repeat", 1)]),
    GuardTest::new(45, "KAFKA-10471", &RECOVERY, "clean_marker", CHECKED),
    GuardTest::new(45, "KAFKA-10101", &RECOVERY, "recovery_point", CHECKED),
    GuardTest::new(45, "KAFKA-3968", &RECOVERY, "directory_flush", DURABLE),
    GuardTest::new(47, "KAFKA-16234", &DIRECTORIES, "failed_log", KEPT),
    GuardTest::new(47, "KAFKA-16082", &DIRECTORIES, "adopted_copy", KEPT),
    GuardTest::new(47, "moved-directory", &DIRECTORIES, "whole_copy", KEPT),
    GuardTest::new(48, "KAFKA-5634", &RETENTION, "high_watermark", START_COMMITTED).with_bounds(&[("records", 3)]),
    GuardTest::new(50, "KIP-937", &TIMESTAMPS, "old_limit", KEEPS_YOUNG),
    GuardTest::new(53, "KAFKA-7190", &IDEMPOTENCE, "producer_state", ONCE),
    GuardTest::new(54, "KAFKA-15591", &IDEMPOTENCE, "first_sequence", IN_ORDER),
    GuardTest::new(55, "KAFKA-6119", &TRANSACTIONS, "fence_on_timeout", ATOMIC).with_bounds(&[("expiry", 1)]),
    GuardTest::new(58, "KAFKA-9144", &TRANSACTIONS, "coordinator_epoch", ATOMIC).with_bounds(&[("change", 1)]),
    GuardTest::new(61, "KAFKA-13194", &COMPACTION, "high_watermark", KEEPS_NEWEST).with_bounds(&[("records", 3)]),
    GuardTest::new(62, "KAFKA-4529", &COMPACTION, "tombstone_delay", READS_NEWEST).with_bounds(&[("records", 3)]),
    GuardTest::new(65, "KIP-62", &GROUPS, "fencing", COMMITS_ADVANCE).with_bounds(&[("partitions", 1), ("expiry", 1)]),
    GuardTest::new(65, "KIP-848", &HANDOVER, "revocation", OWNS_ONCE).with_bounds(&[("partitions", 3)]),
    GuardTest::new(69, "KAFKA-15241", &TIERED, "copied_offset", READABLE),
];

/// A safeguard of a small model, and the property that fails without it.
#[derive(Clone, Copy, Debug)]
pub struct GuardTest {
    /// The number in the list of bugs.
    pub entry: u8,
    /// The ticket or KIP that added the safeguard.
    pub ticket: &'static str,
    pub model: &'static SmallModel,
    pub guard: &'static str,
    pub property: &'static str,
    /// Bounds that differ from the defaults of the model.
    bounds: &'static [(&'static str, u8)],
    /// Later safeguards that would hide the bug. They are off in both searches.
    guards_off: &'static [&'static str],
}

/// The results of the searches without and with a safeguard.
#[derive(Clone, Copy, Debug)]
pub struct GuardTrial {
    pub test: &'static GuardTest,
    /// The length of the shortest violation without the safeguard.
    pub shortest_steps: Option<usize>,
    /// The number of states without the safeguard.
    pub distinct_states: usize,
    /// Whether the property holds with the safeguard.
    pub is_clean: bool,
}

/// The result of one search.
struct SearchResult {
    shortest_steps: Option<usize>,
    distinct_states: usize,
}

impl GuardTest {
    const fn new(
        entry: u8,
        ticket: &'static str,
        model: &'static SmallModel,
        guard: &'static str,
        property: &'static str,
    ) -> GuardTest {
        GuardTest {
            entry,
            ticket,
            model,
            guard,
            property,
            bounds: &[],
            guards_off: &[],
        }
    }

    const fn with_bounds(self, bounds: &'static [(&'static str, u8)]) -> GuardTest {
        GuardTest { bounds, ..self }
    }

    const fn with_guards_off(self, guards_off: &'static [&'static str]) -> GuardTest {
        GuardTest { guards_off, ..self }
    }

    /// Searches all states of the model twice: without the safeguard, and with it.
    pub fn run(&'static self) -> GuardTrial {
        let mutant = self.search(Guard::Off);
        let control = self.search(Guard::On);
        GuardTrial {
            test: self,
            shortest_steps: mutant.shortest_steps,
            distinct_states: mutant.distinct_states,
            is_clean: control.shortest_steps.is_none(),
        }
    }

    fn search(&self, guard: Guard) -> SearchResult {
        let mut parameters = self.model.defaults();
        for (name, value) in self.bounds {
            parameters.set_bound(name, *value);
        }
        // A bug that Kafka still has would violate the property in the control search, too.
        for name in self.model.proposed_guards {
            parameters.set_guard(name, Guard::On);
        }
        for name in self.guards_off {
            parameters.set_guard(name, Guard::Off);
        }
        parameters.set_guard(self.guard, guard);
        let system = self.model.system(&parameters);
        let report = system.search(1, None, &mut |_| ControlFlow::Continue(()));
        let property = report.properties.iter().find(|property| property.name == self.property);
        let violation = property.and_then(|property| property.first.as_ref());
        SearchResult {
            shortest_steps: violation.map(|trace| trace.len()),
            distinct_states: report.states,
        }
    }
}

impl GuardTrial {
    /// Returns true if the property is violated without the safeguard, and holds with it.
    pub fn is_as_expected(&self) -> bool {
        self.shortest_steps.is_some() && self.is_clean
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn each_safeguard_is_needed() {
        for test in ALL {
            assert!(test.model.properties().contains(&test.property), "{test:?}");
            let trial = test.run();
            assert!(trial.is_as_expected(), "{trial:?}");
        }
    }

    #[test]
    fn tests_are_ordered_by_entry() {
        assert!(ALL.is_sorted_by_key(|test| test.entry));
    }
}
