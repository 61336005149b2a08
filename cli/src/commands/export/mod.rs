//! `sim export`: prints a trace in the format of another tool.

mod rust_test;

use page::report::{data, export};
use sim_explain::causality::Causality;

use super::Call;
use crate::args::{Export, Target};
use crate::exit::{CallError, CommandResult};
use crate::loaded::{self, LoadedTrace};
use crate::pages::{language, trace_input};

/// Prints the trace to standard output.
pub fn run(call: &mut Call<'_>, args: &Export) -> CommandResult {
    call.text_only("sim export")?;
    let opened = loaded::open(call, &args.trace)?;
    let text = match args.to {
        Target::KafkaCli => shell_script(&opened)?,
        Target::Steps => match crate::named_runs::bug(&args.trace).and_then(|bug| bug.story()) {
            Some((steps, _)) => steps.to_owned(),
            None => sim_steps::export::steps_of(&opened.trace, &scenarios::builtin::scenario)?,
        },
        Target::RustTest => rust_test::text(&opened),
        Target::Svg => animated_svg(&opened, language(call).unwrap_or("en"))?,
        Target::Csv => export::csv(&diagram(&opened)?),
        Target::Mermaid => export::mermaid(&diagram(&opened)?),
        Target::Shiviz => export::shiviz(&diagram(&opened)?),
        Target::Perfetto => export::perfetto(&diagram(&opened)?),
    };
    call.out.verbatim(text);
    Ok(opened.end(call))
}

fn shell_script(opened: &LoadedTrace) -> Result<String, CallError> {
    let script = real::script::of_trace(&opened.name, &opened.trace.scenario, &opened.replayed()?);
    script.ok_or_else(|| {
        CallError::usage("no Kafka tool repeats the requests of the members and producers of this trace")
            .help("`--to rust-test` and the diagrams work for it")
    })
}

/// Returns a trace as an animated picture.
fn animated_svg(opened: &LoadedTrace, language: &'static str) -> Result<String, CallError> {
    let replayed = opened.replayed()?;
    let causality = Causality::of(&replayed);
    let explanation = opened.explanation(&replayed, &causality);
    let input = trace_input(opened, &replayed, &causality);
    Ok(page::report::animated_svg(&input, explanation.as_ref(), language))
}

/// Returns the steps and messages of a trace, without states and explanation.
fn diagram(opened: &LoadedTrace) -> Result<data::Trace, CallError> {
    let replayed = opened.replayed()?;
    let causality = Causality::of(&replayed);
    Ok(page::report::diagram(&trace_input(opened, &replayed, &causality)))
}
