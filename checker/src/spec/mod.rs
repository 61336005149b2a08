//! Small models of single mechanisms, each with the guards that it needs. Re-exports the published specifications of `sim-specs`.

pub mod cleaner;
pub mod directories;
pub mod groups;
pub mod handover;
mod hosted;
pub mod idempotence;
mod members;
pub mod recovery;
pub mod small;
pub mod tiered;
pub mod timestamps;
pub mod transactions;

pub use sim_specs::*;

/// Searches a small model. Returns the violated properties, and whether all witnesses were reached.
#[cfg(test)]
fn violations<S: sim_search::System>(system: &S) -> (Vec<&'static str>, bool) {
    let search = sim_search::Search {
        on_violation: sim_search::search::OnViolation::CountAll,
        ..sim_search::Search::breadth_first()
    };
    let report = search.run(system);
    let violated = report.properties.iter().filter(|one| one.first.is_some());
    (
        violated.map(|one| one.name).collect(),
        report.unreached().next().is_none(),
    )
}
