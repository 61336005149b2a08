//! `sim export`: prints a trace in the format of another tool.

mod rust_test;
mod script;

use page::report::export;

use super::{Call, replay, report};
use crate::args::{Export, Target};
use crate::exit::Ended;

/// Prints the trace to standard output.
pub fn run(call: &mut Call<'_>, args: &Export) -> Ended {
    call.text_only("sim export")?;
    let opened = replay::open(call, &args.trace)?;
    let text = match args.to {
        Target::KafkaCli => script::text(&opened)?,
        Target::RustTest => rust_test::text(&opened),
        Target::Csv | Target::Mermaid | Target::Shiviz | Target::Perfetto => {
            let trace = report::diagram(&opened)?;
            match args.to {
                Target::Csv => export::csv(&trace),
                Target::Mermaid => export::mermaid(&trace),
                Target::Shiviz => export::shiviz(&trace),
                _ => export::perfetto(&trace),
            }
        }
    };
    call.out.verbatim(text);
    Ok(opened.end(call))
}
