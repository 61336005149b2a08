//! The threads, the seeds, the steps and the sampler of a call.

use checker::explore::{SAMPLERS, SamplerKind};
use sim_formats::scenario::schema::Scenario;

use super::rules::{RuleSet, TOUR};
use crate::args::Explore;
use crate::commands::Call;
use crate::exit::CallError;
use crate::settings::{Settings, Source, samplers};
use crate::{input, traces};

/// Maximum steps of a run, unless the scenario sets another limit.
pub(super) const STEPS_MAX: u64 = 1_000;

/// Number of plays if neither flag nor setting gives one. A play takes a hundred times as long as a run without a clock.
pub(super) const PLAYS: u64 = 200;

/// Number of explorations if neither flag nor setting gives one. Together they take some seconds, and those of the tour about one.
const EXPLORATIONS: u64 = 63;
const EXPLORATIONS_OF_TOUR: u64 = 12;

/// Whether the explorer runs in place of a sampler. Calls that count runs or save them keep `swarm`, so that they repeat the runs of
/// earlier releases.
pub(super) fn uses_explorer(settings: &Settings, args: &Explore, scenario: &Scenario) -> bool {
    let counts_runs = *settings.source("runs") != Source::Default || args.shard.is_some() || args.save.is_some();
    scenario.script.is_empty()
        && (settings.sampler() == sim_explorer::NAME || (settings.sampler() == "auto" && !counts_runs))
}

/// Whether the call leaves the way of searching open, so that other searches may come before the seeds.
pub(super) fn is_default_search(settings: &Settings, args: &Explore, scenario: &Scenario) -> bool {
    settings.sampler() == "auto" && uses_explorer(settings, args, scenario)
}

/// Returns the number of seeds of a call without a time limit.
pub(super) fn seeds(settings: &Settings, args: &Explore, set: &RuleSet) -> u64 {
    match settings.source("runs") {
        Source::Default if set.has_script() => PLAYS,
        Source::Default if uses_explorer(settings, args, &set.scenario) => match args.scenario.as_deref() {
            None | Some(TOUR) => EXPLORATIONS_OF_TOUR,
            Some(_) => EXPLORATIONS,
        },
        _ => settings.number("runs"),
    }
}

/// Refuses `--sampler explorer` for runs that only a sampler can make.
pub(super) fn refuse_explorer(args: &Explore, subject: &str) -> Result<(), CallError> {
    match args.sampler.as_deref() {
        Some(sim_explorer::NAME) => Err(CallError::usage(format!("the explorer does not work with {subject}"))
            .help("leave out --sampler, or take another one of `sim list samplers`")),
        _ => Ok(()),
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
        input::known("sampler", "samplers", sampler, &samplers())?;
        call.settings.flag("sampler", Some(sampler.clone()));
    }
    traces::check_folder(&call.settings)
}
