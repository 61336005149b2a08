//! `sim new`: creates the folder of a bug from a trace that shows it, or a scenario from the files of a cluster.

mod bug;
mod files;
mod scenario;

use super::Call;
use crate::args::{New, Thing};
use crate::exit::Ended;

pub fn run(call: &mut Call<'_>, args: &New) -> Ended {
    match args.what {
        Thing::Bug => bug::run(call, args),
        Thing::Scenario => scenario::run(call, args),
    }
}
