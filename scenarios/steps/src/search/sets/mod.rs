//! Searches all runs of the lines as sets of states. Each progress is a phase of [`sim_search::symbolic::phases`].
//!
//! That search gives an action only the values of the slots that it reads. So each test of a clause has to name its slots.
//!
//! | module | job |
//! |---|---|
//! | `effort` | its limit |
//! | `reads`, `audit` | the slots that events and conditions read, and the check of these lists |
//! | `source` | the moves of each phase |
//! | `partial` | a world of which only some slots are known, and the history beside its ledger |

mod audit;
mod effort;
mod partial;
mod reads;
mod source;

use std::ops::ControlFlow;

use sim_search::symbolic::limits::SymbolicProgress;
use sim_search::symbolic::phases::{self, PhaseOptions};

use super::goal::Goal;
use super::question::{Matching, Question, Searched};
use super::run::is_run_of;
use super::stage::Stage;
pub(crate) use audit::missing_read;
use effort::Effort;
use source::Lines;

/// The work that this search may do for each step that the search of single states may try.
const WORK_PER_STEP: u64 = 250;

/// Returns a run that comes further than a known one, or the known one with the proof that there is none, or else the known one.
pub(crate) fn search_sets(stage: &Stage<'_>, question: &Question<'_>, known: &Searched, steps_max: u64) -> Searched {
    let goal = &Goal::new(stage, question, Matching::Any);
    let config = &stage.built.config;
    let world = checker::cluster::interned(config, &[], &goal.scratch().step_properties);
    let (handlers, levels) = checker::exact::symbolic_parts(config, &world);
    let effort = Effort {
        limit: steps_max.saturating_mul(WORK_PER_STEP),
        ..Effort::default()
    };
    let mut lines = Lines::new(goal, handlers, &levels, &effort);
    let options = PhaseOptions {
        goal: goal.len(),
        known: known.reached,
        max_memory: stage.max_memory,
        watch: &mut |progress: SymbolicProgress| {
            if effort.is_over(progress.work) || stage.exceeds_memory(progress.memory) {
                return ControlFlow::Break(());
            }
            ControlFlow::Continue(())
        },
    };
    let furthest = phases::search(&mut lines, &levels, options);
    let mut searched = known.clone();
    let decisions = furthest
        .steps
        .filter(|_| !effort.is_void.get())
        .and_then(|steps| lines.decisions(&steps));
    let question = question.before(furthest.reached);
    if let Some(decisions) = decisions.filter(|it| is_run_of(stage, &question, it)) {
        searched = Searched {
            decisions,
            reached: furthest.reached,
            matching: Matching::Any,
            ..searched
        };
    }
    let is_proof = furthest.is_complete && !effort.is_over(0) && furthest.reached == searched.reached;
    Searched {
        all_states: is_proof.then_some(furthest.states),
        ..searched
    }
}
