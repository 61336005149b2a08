//! Models that are smaller than a cluster, each with the guards that it needs. `sim spec` searches them.
//!
//! | module | job |
//! |---|---|
//! | [`replication`], [`isr_negotiation`], [`two_phase_commit`] | published specifications, with their exact state counts |
//! | [`mechanisms`] | single mechanisms, such as idempotence or a rebalance, with the handlers of `models` |
//! | [`storage`] | the files of one log: compaction, retention and recovery |
//! | [`quorum`] | the metadata quorum and the ZooKeeper ensemble |
//!
//! The published specifications share no code with the model of a cluster, so their counts test the search itself.

mod bounds;
pub mod isr_negotiation;
pub mod mechanisms;
pub mod quorum;
mod replicas;
pub mod replication;
mod report;
mod specification;
pub mod storage;
pub mod two_phase_commit;

use std::ops::ControlFlow;

pub use bounds::{BoundsError, Guard, Symmetry};
pub use replicas::{Replica, ReplicaSet};
pub use report::{Invariant, SpecReport};
pub use specification::Specification;

use sim_search::search::{Progress, Search};

use isr_negotiation::IsrNegotiation;
use replication::Replication;

/// Counts all states of a specification by level, and the states that violate each invariant.
///
/// ```
/// # use sim_specs::{Specification, Symmetry, run_spec, replication::{Bounds, Variant}};
/// let bounds = Bounds::new(2, 2, 2, 1).expect("small enough");
/// let report = run_spec(&Specification::Replication(Variant::Kip320, bounds, Symmetry::Off));
/// assert_eq!((report.distinct, report.depth), (957, 15));
/// assert_eq!(report.invariants["StrongIsr"].violating_states, 0);
/// ```
pub fn run_spec(spec: &Specification) -> SpecReport {
    run_spec_watched(spec, &mut |_| ControlFlow::Continue(()))
}

/// Searches a small model. Returns the violated properties, and whether all witnesses were reached.
pub fn violations<S: sim_search::System>(system: &S) -> (Vec<&'static str>, bool) {
    let search = Search {
        on_violation: sim_search::search::OnViolation::CountAll,
        ..Search::breadth_first()
    };
    let report = search.run(system);
    let violated = report.properties.iter().filter(|one| one.first.is_some());
    (
        violated.map(|one| one.name).collect(),
        report.unreached().next().is_none(),
    )
}

/// Like [`run_spec`], and reports progress to `watch`. When `watch` breaks, the report covers the states reached by
/// then.
pub fn run_spec_watched(spec: &Specification, watch: &mut dyn FnMut(Progress) -> ControlFlow<()>) -> SpecReport {
    run_spec_on(1, spec, watch)
}

/// Like [`run_spec_watched`], with several threads. The report is the same.
pub fn run_spec_on(
    threads: usize,
    spec: &Specification,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> SpecReport {
    let search = Search::breadth_first().count_all();
    match *spec {
        Specification::Replication(variant, bounds, symmetry) => {
            let system = Replication::new(variant, bounds, symmetry);
            SpecReport::new(spec, &search.run_on(threads, &system, watch))
        }
        Specification::IsrNegotiation(bounds, symmetry) => {
            let system = IsrNegotiation::new(bounds, symmetry);
            SpecReport::new(spec, &search.run_on(threads, &system, watch))
        }
    }
}
