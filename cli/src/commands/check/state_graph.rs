//! Writes the file of `--save-graph`.

use std::path::Path;

use checker::cluster;
use scenarios::ask::{Host, Progress, Question};
use sim_core::words::grouped;
use sim_formats::build::ClusterSetup;
use sim_search::interned::TooLarge;
use sim_search::search::drawing::Drawing;
use sim_text::whole_file;

use crate::args::Check;
use crate::commands::Call;
use crate::exit::CallError;
use crate::report::object;
use crate::search_host::SearchHost;

/// Maximum states of a saved graph.
const STATES_WRITTEN: usize = 1_000_000;

/// Returns true for a graph that `sim` has written.
pub fn is_graph(text: &str) -> bool {
    let empty = Drawing::default().to_dot();
    text.starts_with(empty.trim_end_matches("}\n")) || text.starts_with(r#"{"schema":"sim.graph/"#)
}

/// Writes all states and steps to the file of `--save-graph`.
pub fn save_if_asked(
    call: &mut Call<'_>,
    args: &Check,
    question: &Question,
    built: &ClusterSetup,
) -> Result<(), CallError> {
    let Some(path) = &args.save_graph else { return Ok(()) };
    let world = question
        .exhaustive
        .world_with_all_cycles(&question.exhaustive.cluster(built));
    let host = SearchHost::new(call, args.budget, path, "graph");
    let graph = cluster::graph(&world, STATES_WRITTEN, &mut |states| {
        host.progress(Progress::Graph(states)).is_continue()
    });
    drop(host);
    let graph = graph.map_err(|TooLarge| {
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
    let written = whole_file::write(Path::new(path), text, is_graph);
    if call.out.files.named(written).is_some() {
        let (states, steps) = (grouped(graph.states()), grouped(graph.steps()));
        call.out
            .note(format_args!("{states} states and {steps} steps are in {path}"));
    }
    Ok(())
}
