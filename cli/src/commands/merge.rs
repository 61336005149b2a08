//! `sim merge`: prints the answer of a command whose parts ran on several machines.

use super::{Call, explore, matrix, mutants};
use crate::args::{Merge, Verb};
use crate::exit::{CallError, CommandResult, Exit};
use crate::parts::Parts;

/// Combines the parts of a command.
pub fn run(call: &mut Call<'_>, args: &Merge) -> CommandResult {
    let parts = Parts::read(&args.parts)?;
    let missing = parts.missing();
    let exit = match parts.typed(call)? {
        Verb::Explore(args) => explore::merge(call, &args, parts)?,
        Verb::Mutants(args) => mutants::merge(call, &args, &parts)?,
        Verb::Matrix(args) => matrix::merge(call, &args, &parts)?,
        _ => return Err(CallError::usage("this command has no parts")),
    };
    if missing.is_empty() {
        return Ok(exit);
    }
    call.out.hint(format_args!("the answer is incomplete: {missing}"));
    Ok(Exit::worst([exit, Exit::Inconclusive]))
}
