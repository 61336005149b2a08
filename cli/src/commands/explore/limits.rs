//! The threads, the seeds, the steps and the sampler of a call.

use checker::explore::{SAMPLERS, SamplerKind};
use sim_formats::build::names;

use super::rules::RuleSet;
use crate::args::Explore;
use crate::commands::Call;
use crate::exit::CallError;
use crate::settings::{Settings, Source};
use crate::{input, traces};

/// Maximum steps of a run, unless the scenario sets another limit.
pub(super) const STEPS_MAX: u64 = 1_000;

/// Number of plays if neither flag nor setting gives one. A play takes a hundred times as long as a run without a clock.
pub(super) const PLAYS: u64 = 200;

/// Returns the number of seeds of a call without a time limit.
pub(super) fn seeds(settings: &Settings, set: &RuleSet) -> u64 {
    match *settings.source("runs") == Source::Default && set.has_script() {
        true => PLAYS,
        false => settings.number("runs"),
    }
}

pub(super) fn sampler(call: &Call<'_>) -> SamplerKind {
    let named = SAMPLERS.iter().find(|(name, ..)| *name == call.settings.sampler());
    named.map_or(SamplerKind::Swarm, |(_, kind, _)| *kind)
}

pub(super) fn apply_flags(call: &mut Call<'_>, args: &Explore) -> Result<(), CallError> {
    call.settings.flag("jobs", args.jobs.map(|jobs| jobs.to_string()));
    call.settings.flag("runs", args.runs.map(|runs| runs.to_string()));
    call.settings.flag("out", args.out.clone());
    if let Some(sampler) = &args.sampler {
        input::known("sampler", "samplers", sampler, names().samplers)?;
        call.settings.flag("sampler", Some(sampler.clone()));
    }
    traces::check_folder(&call.settings)
}
