//! Builds the whole graph of states, to judge liveness in cycles and to write the file of `--save-graph`.

use std::path::Path;

use checker::cluster::{self, in_a_circle};
use checker::exact::Question;
use models::Kafka;
use sim_formats::trace::write_whole;
use sim_search::engine::SearchVerdict;
use sim_search::interned::{Graph, Interned, TooLarge};

use super::monitor::Monitor;
use super::outcome::{Cycles, SearchOutcome};
use super::reductions::unreduced_but_for_round_trips;
use crate::args::Check;
use crate::commands::Call;
use crate::exit::CallError;
use crate::process::memory::MemoryLimit;
use crate::process::output::grouped;
use crate::report::object;

/// Maximum states of a saved graph.
const STATES_WRITTEN: usize = 1_000_000;

/// Writes all states and steps to the file of `--save-graph`.
pub fn save_if_asked(call: &mut Call<'_>, args: &Check, question: &Question<'_>) -> Result<(), CallError> {
    let Some(path) = &args.save_graph else { return Ok(()) };
    let world = unreduced_but_for_round_trips(&call.settings, question);
    let graph = build_graph(call, &world, STATES_WRITTEN).map_err(|TooLarge| {
        let most = grouped(STATES_WRITTEN);
        let refusal = CallError::usage(format!(
            "--save-graph writes at most {most} states within --max-mem, and there are more"
        ));
        refusal.help("give fewer faults or records; `sim graph --max-nodes 100` draws the states nearest to the start")
    })?;
    let drawing = cluster::drawing(&graph);
    let to_dot = Path::new(path).extension().is_some_and(|ending| ending == "dot");
    let text = if to_dot {
        drawing.to_dot()
    } else {
        object(&drawing, None).to_string() + "\n"
    };
    if std::fs::read_to_string(path).is_ok_and(|there| there != text) {
        let refusal = CallError::io(format!("{path} already exists with different content"));
        return Err(refusal.help("choose another name"));
    }
    write_whole(Path::new(path), &text)?;
    let (states, steps) = (grouped(graph.states()), grouped(graph.steps()));
    call.out
        .note(format_args!("{states} states and {steps} steps are in {path}"));
    Ok(())
}

/// Judges liveness properties in the fair cycles of an explicit search, if no state or step violates a property.
pub fn search_cycles(call: &Call<'_>, question: &Question<'_>, answer: &mut SearchOutcome) {
    if question.liveness.is_empty() || answer.report.verdict != SearchVerdict::Holds {
        return;
    }
    answer.cycles = Cycles::Undecided;
    let world = unreduced_but_for_round_trips(&call.settings, question);
    let most = Graph::capacity(&world, MemoryLimit::new(call.settings.memory()).of_search());
    if answer.report.states > most as u64 {
        return;
    }
    let Ok(graph) = build_graph(call, &world, most) else {
        return;
    };
    answer.cycles = Cycles::None;
    if let Some((property, lasso)) = in_a_circle(&graph, question.liveness) {
        let length = lasso.cycle.len();
        answer.set_cycle(property, lasso.stem.into_iter().chain(lasso.cycle).collect(), length);
    }
}

fn build_graph<'s, 'c>(
    call: &Call<'_>,
    space: &'s Interned<'c, Kafka>,
    most: usize,
) -> Result<Graph<'s, 'c, Kafka>, TooLarge> {
    let mut monitor = Monitor::new(&call.settings);
    cluster::graph(space, most, &mut |states| {
        let flow = monitor.tick(|_| format!("{} states kept with their steps", grouped(states)));
        flow.is_continue()
    })
}
