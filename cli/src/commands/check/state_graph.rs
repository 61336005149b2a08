//! Builds the whole graph of states, to judge liveness in cycles and to write the file of `--save-graph`.

use std::path::Path;

use checker::cluster::{self, in_a_circle};
use models::Kafka;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_formats::trace::write_whole;
use sim_search::engine::{SearchReport, SearchVerdict};
use sim_search::interned::{Graph, Interned, TooLarge};

use crate::commands::Call;
use crate::exit::CallError;
use crate::interrupt;
use crate::output::grouped;
use crate::progress::Progress;
use crate::report::object;

/// Maximum states of a saved graph.
const STATES_WRITTEN: usize = 1_000_000;

/// Writes all states and steps to a file.
pub fn save(call: &mut Call<'_>, space: &Interned<'_, Kafka>, path: &str) -> Result<(), CallError> {
    let graph = build_graph(call, space, STATES_WRITTEN).map_err(|TooLarge| {
        let most = grouped(STATES_WRITTEN);
        let refusal = CallError::usage(format!("--save-graph writes at most {most} states, and there are more"));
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

/// Judges liveness properties in fair cycles. The search has judged them in quiescent states.
pub fn check_liveness(
    call: &mut Call<'_>,
    built: &ClusterSetup,
    space: &Interned<'_, Kafka>,
    report: &mut SearchReport<Decision<Kafka>>,
) -> LivenessCheck {
    if built.liveness.is_empty() {
        return LivenessCheck::NotJudged;
    }
    if !matches!(report.verdict, SearchVerdict::Holds) {
        return LivenessCheck::QuiescentOnly;
    }
    let most = Graph::capacity(space, call.settings.memory());
    if report.states > most as u64 {
        return LivenessCheck::TooLarge;
    }
    let Ok(graph) = build_graph(call, space, most) else {
        return LivenessCheck::TooLarge;
    };
    let Some((property, lasso)) = in_a_circle(&graph, &built.liveness) else {
        return LivenessCheck::Everywhere;
    };
    let circle = lasso.cycle.len();
    let trace = lasso.stem.into_iter().chain(lasso.cycle).collect();
    report.verdict = SearchVerdict::Violated { property, trace };
    LivenessCheck::Cycle(circle)
}

fn build_graph<'s, 'c>(
    call: &Call<'_>,
    space: &'s Interned<'c, Kafka>,
    most: usize,
) -> Result<Graph<'s, 'c, Kafka>, TooLarge> {
    let mut progress = Progress::new(call.settings.verbosity);
    cluster::graph(space, most, &mut |states| {
        progress.tick(|_| format!("{} states kept with their steps", grouped(states)));
        interrupt::flow().is_continue()
    })
}

/// How liveness properties were judged. They can fail in a quiescent state, or in a fair cycle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LivenessCheck {
    /// The scenario has no liveness properties, or this search does not support them.
    NotJudged,
    /// Only in quiescent states, because there is a violation or the search is incomplete.
    QuiescentOnly,
    /// Only in quiescent states, because the graph of all states and steps does not fit into memory.
    TooLarge,
    /// In quiescent states and in cycles. All properties hold.
    Everywhere,
    /// A cycle violates a property. Its length is the number of steps at the end of the trace.
    Cycle(usize),
}
