//! `sim plan`: orders in which an operator stops and starts brokers.

mod given;
mod recover;
mod restart;

use super::Call;
use crate::args::{Plan, PlanVerb};
use crate::exit::Ended;

pub fn run(call: &mut Call<'_>, args: &Plan) -> Ended {
    match &args.verb {
        PlanVerb::Restart(args) => restart::run(call, args),
        PlanVerb::Recover(args) => recover::run(call, args),
    }
}
