//! Searches all states of a small part of a scenario, as far as a fixed amount of work allows.

use std::ops::ControlFlow;

use checker::exact::{self, ExactOptions, Question};
use checker::explore::{Found, Plan};
use checker::reduction::shortened;
use checker::watch::Watch;
use models::world::settle::settled;
use sim_search::engine::SearchVerdict;

/// Maximum estimated memory of the search.
const BYTES_MAX: u64 = 256 << 20;
/// Maximum replays that shorten the trace of a violation.
const TRIES_MAX: u64 = 100;
/// The search keeps a set of properties in 32 bits.
const PROPERTIES_MAX: usize = 32;

/// The result of [`search_exactly`].
pub enum Exact {
    /// No state violates a property, and there are so many. Fair cycles were not searched.
    Holds(u128),
    Violated(Found),
    Undecided,
}

/// Searches the cluster of a plan symbolically, with at most this much work.
pub fn search_exactly(plan: &Plan<'_>, work: u64) -> Exact {
    search_exactly_until(plan, work, BYTES_MAX, &|| false)
}

/// Like [`search_exactly`], but also gives up at this memory, and as soon as `is_stopped` returns true.
pub fn search_exactly_until(plan: &Plan<'_>, work: u64, bytes_max: u64, is_stopped: &dyn Fn() -> bool) -> Exact {
    let question = Question {
        config: plan.config,
        properties: plan.properties,
        step_properties: plan.step_properties,
        liveness: plan.liveness,
        is_omitted: |_| false,
    };
    if work == 0 || question.property_count() > PROPERTIES_MAX {
        return Exact::Undecided;
    }
    let options = ExactOptions {
        max_memory: Some(bytes_max.min(BYTES_MAX)),
        max_work: Some(work),
        ..ExactOptions::default()
    };
    let (report, _) = exact::symbolic(&question, &options, &mut |_| {
        if is_stopped() {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        }
    });
    match report.verdict {
        SearchVerdict::Holds => Exact::Holds(report.states),
        SearchVerdict::Inconclusive(_) => Exact::Undecided,
        SearchVerdict::Violated { trace, .. } => {
            let watch = Watch::new(&settled(plan.config), plan.properties, plan.step_properties).ending(plan.liveness);
            let found = shortened(plan.config, &watch, &trace, TRIES_MAX);
            Exact::Violated(found.expect("a search replays its own trace to the violation"))
        }
    }
}
