//! `sim completions`: prints a completion script for a shell.

use clap::Arg;
use clap::builder::PossibleValuesParser;
use scenarios::diagnosis::answer::Exit;
use sim_formats::build::names;

use super::Call;
use crate::args::Completions;
use crate::exit::CommandResult;

/// Prints the script. It also completes the names of presets, properties and samplers.
pub fn run(call: &mut Call<'_>, args: &Completions) -> CommandResult {
    call.text_only("sim completions")?;
    let command = crate::args::command().mut_args(with_names);
    let mut command = command.mut_subcommands(|command| command.mut_args(with_names));
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut command, "sim", &mut script);
    call.out.verbatim(String::from_utf8_lossy(&script));
    Ok(Exit::Expected)
}

/// Adds the valid names of an argument to it.
fn with_names(arg: Arg) -> Arg {
    let names = names();
    let valid = match arg.get_id().as_str() {
        "preset" | "presets" => names.presets.to_vec(),
        "property" => names.properties.to_vec(),
        "sampler" => crate::settings::samplers(),
        _ => return arg,
    };
    arg.value_parser(PossibleValuesParser::new(valid))
}
