//! `sim new`: creates the folder of a bug from a trace that shows it, or a scenario from the files of a cluster.

mod bug;
mod files;
pub mod scenario;

use super::Call;
use crate::args::{New, NewKind};
use crate::exit::CommandResult;

pub fn run(call: &mut Call<'_>, args: &New) -> CommandResult {
    match args.what {
        NewKind::Bug => bug::run(call, args),
        NewKind::Scenario => scenario::run(call, args),
    }
}
