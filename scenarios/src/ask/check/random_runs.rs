//! Runs the explorer beside the symbolic search of a scenario with faults of files, and tries known violations during a long one.
//!
//! Such a fault has dozens of variants, and does harm only after several restarts, so the symbolic search reaches the loss late.
//! Its work decides when each seed runs, never the clock.

use std::ops::ControlFlow;

use checker::exact::Question;
use checker::explore::{Found, Plan};
use models::terms::faults::Fault;

/// The work of the symbolic search for each seed. The two take about the same time.
const WORK_OF_SEED: u64 = 1_000_000;
/// After so many seeds, the symbolic search goes on alone.
const SEEDS_MAX: u64 = 300;
/// The work at which the shortcut is tried. A search that ends sooner takes about a second.
const WORK_BEFORE_SHORTCUT: u64 = 5_000_000;

/// Runs the short searches, and breaks if they violate safety. The run comes with it, unless it has timeouts that this search lacks.
pub(super) type Shortcut<'s> = &'s mut dyn FnMut() -> ControlFlow<Option<Found>>;

/// The seeds that have run for a question.
pub(super) struct RandomRuns<'q> {
    question: &'q Question<'q>,
    next_seed: u64,
    shortcut: Option<Shortcut<'q>>,
    /// Whether the shortcut has a violation.
    is_decided: bool,
    /// The first violation of a safety property.
    pub found: Option<Found>,
}

impl<'q> RandomRuns<'q> {
    pub fn new(question: &'q Question<'q>, shortcut: Shortcut<'q>) -> Self {
        let has_budget = |fault: &Fault| question.config.faults.left(*fault).allows();
        Self {
            question,
            next_seed: if Fault::OF_FILES.iter().any(has_budget) {
                0
            } else {
                SEEDS_MAX
            },
            shortcut: Some(shortcut),
            is_decided: false,
            found: None,
        }
    }

    /// Runs the seeds that are due after this work. Returns whether one of them has found a violation.
    pub(crate) fn keep_up_with(&mut self, work: u64) -> bool {
        let question = self.question;
        while self.found.is_none() && self.next_seed < SEEDS_MAX.min(work / WORK_OF_SEED) {
            let plan = Plan {
                properties: question.properties,
                step_properties: question.step_properties,
                liveness: &[],
                ..Plan::new(question.config)
            };
            let found = sim_explorer::explore(question.config, &plan, self.next_seed, &|| false).found;
            let is_allowed = |found: &Found| !found.decisions.iter().any(|step| (question.is_omitted)(&step.action));
            self.found = found.filter(is_allowed);
            self.next_seed += 1;
        }
        if self.found.is_none()
            && work >= WORK_BEFORE_SHORTCUT
            && let Some(shortcut) = self.shortcut.take()
            && let ControlFlow::Break(found) = shortcut()
        {
            self.found = found;
            self.is_decided = true;
        }
        self.is_decided || self.found.is_some()
    }
}
