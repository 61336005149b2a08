//! Turns the flags and the settings of a call into a question.

use checker::explore::{SAMPLERS, SamplerKind};
use scenarios::ask::{Question, Strategy};
use sim_formats::scenario::schema::Scenario;

use crate::args::Explore;
use crate::commands::Call;
use crate::exit::{CallError, known};
use crate::settings::{Settings, Source, samplers};
use crate::{expected, input, subject, trials};

/// The default number of explorations of the tour. Together they take about a second.
const EXPLORATIONS_OF_TOUR: u64 = 7;
/// The same if the default search asks only about losses, which its guided runs find much sooner.
const EXPLORATIONS_BESIDE_RACES: u64 = 3;

pub(super) fn is_tour(args: &Explore) -> bool {
    args.scenario.as_deref().is_none_or(|given| given == input::TOUR)
}

pub(super) fn question(call: &Call<'_>, args: &Explore, scenario: Scenario) -> Question {
    let settings = &call.settings;
    let expected = expected::of_flags(&scenario, args.fail_on, args.expect);
    let mut question = subject::question(settings, scenario, expected, &args.property);
    question.first_seed = args.seed;
    question.has_deadline = args.budget.is_some();
    question.keeps_going = args.keep_going;
    question.exhaustive.bytes_max = settings.search_memory();

    let has_script = !question.scenario.script.is_empty();
    let sampling = &mut question.sampling;
    if !has_script {
        sampling.strategy = strategy(settings);
    }
    sampling.sampler = sampler(call);
    sampling.shard = args.shard.unwrap_or((0, 1));
    sampling.shrinks = !args.no_shrink;
    // The small world of a bug has the faults of the catalogue.
    sampling.small_world = (args.shard.is_none() && args.faults.is_empty()).then(|| trials::limits(settings));

    let strategy = sampling.strategy;
    if is_tour(args) {
        let has_races =
            strategy == Strategy::Default && args.property.is_empty() && !question.expected.expects_violation();
        question.seeds = if has_races {
            EXPLORATIONS_BESIDE_RACES
        } else {
            EXPLORATIONS_OF_TOUR
        };
    }
    // Only single runs can be counted, shared out and saved.
    let needs_single_runs = match strategy {
        Strategy::Default => args.shard.is_some() || args.save.is_some(),
        Strategy::SingleRuns => !has_script,
        Strategy::Explorer => false,
    };
    if needs_single_runs || *settings.source("runs") != Source::Default {
        question.add_single_runs(settings.number("runs"));
    }
    question
}

fn strategy(settings: &Settings) -> Strategy {
    match settings.sampler() {
        "auto" => Strategy::Default,
        sim_explorer::NAME => Strategy::Explorer,
        _ => Strategy::SingleRuns,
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
    call.settings.flag("jobs", args.jobs);
    call.settings.flag("runs", args.runs);
    call.settings.flag("out", args.out.clone());
    if let Some(sampler) = &args.sampler {
        known("sampler", "samplers", sampler, &samplers())?;
        call.settings.flag("sampler", Some(sampler.clone()));
    }
    call.check_folder()
}
