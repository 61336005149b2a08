//! `sim graph`: prints a state space as a drawing or as data, the states nearest to the start first.

use checker::cluster::Cluster;
use scenarios::diagnosis::answer::Exit;
use serde_json::{Value, json};
use sim_core::words::counted;
use sim_search::search::drawing::Drawing;

use super::Call;
use crate::args::{Graph, GraphFormat};
use crate::exit::CommandResult;
use crate::input;
use crate::process::output::{Format, Output};
use crate::report::{Report, each};
use crate::subject::{Subject, subject};

/// Draws the states of one scenario.
pub fn run(call: &mut Call<'_>, args: &Graph) -> CommandResult {
    let Subject { scenario, given, .. } = subject(
        call,
        args.scenario.as_deref().unwrap_or(input::SMALLEST),
        &args.faults,
        &args.property,
        false,
    )?;
    let built = input::build_without_clock(&scenario, given)?;
    let cluster = Cluster::new(&built.config, &built.properties, &built.step_properties);
    let drawing = Drawing::of(&cluster, args.max_nodes.max(1));
    if drawing.cut > 0 {
        call.out.hint(format_args!(
            "{} next to these {} left out: --max-nodes {}",
            counted(drawing.cut, "state"),
            if drawing.cut == 1 { "was" } else { "were" },
            args.max_nodes
        ));
    }
    if args.to == GraphFormat::Json {
        call.out.format = Format::Json;
    }
    call.answer(&drawing, Exit::Expected)
}

impl Report for Drawing {
    const SCHEMA: &'static str = "sim.graph/1";

    fn text(&self, out: &mut Output) {
        out.verbatim(self.to_dot());
    }

    /// # JSON: sim.graph/1
    ///
    /// The answer of `sim graph --to json`.
    ///
    /// - `what`: Always `states`.
    /// - `nodes`: Each state has its `id` and `depth`, the properties that it `violates`, and whether it is a `dead_end`.
    /// - `edges`: Each step has `from`, `to`, `action` and `violates`.
    /// - `initial`, `cut`: How many of the first states are initial, and how many neighbours were left out.
    fn json(&self) -> Value {
        let nodes = each(
            self.nodes.iter().enumerate(),
            |(id, node)| json!({ "id": id, "depth": node.depth, "violates": node.violates, "dead_end": node.dead_end }),
        );
        let edges = each(
            &self.edges,
            |edge| json!({ "from": edge.from, "to": edge.to, "action": edge.action, "violates": edge.violates }),
        );
        json!({ "what": "states", "initial": self.initial, "nodes": nodes, "edges": edges, "cut": self.cut })
    }
}
