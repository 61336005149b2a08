//! Turns the flags and the settings of a call into a question.

use checker::explore::{SAMPLERS, SamplerKind};
use scenarios::ask::{Question, Strategy};
use sim_formats::scenario::schema::Scenario;

use crate::args::Explore;
use crate::commands::Call;
use crate::exit::{CallError, known};
use crate::settings::{Settings, Source, samplers};
use crate::{expected, input, trials};

/// The default number of explorations of the tour. Together they take about a second.
const EXPLORATIONS_OF_TOUR: u64 = 7;
/// The same if the default search asks only about losses, which its guided runs find much sooner.
const EXPLORATIONS_BESIDE_RACES: u64 = 3;
/// With the faults of the tour, each release with KRaft loses a record by this bug.
const BUG_OF_TOUR: &str = "forgotten-proposal";

pub(super) fn is_tour(args: &Explore) -> bool {
    args.scenario.as_deref().is_none_or(|given| given == input::TOUR)
}

pub(super) fn question(call: &Call<'_>, args: &Explore, scenario: Scenario) -> Question {
    let settings = &call.settings;
    let mut expected = expected::of_flags(&scenario, args.fail_on, args.expect);
    expected.tolerated = (is_tour(args) && args.faults.is_empty() && args.expect.is_none()).then_some(BUG_OF_TOUR);
    let mut question = Question::expecting(scenario, expected);
    question.first_seed = args.seed;
    question.jobs = settings.jobs();
    question.tries_max = settings.number("max-tries");
    question.has_deadline = args.budget.is_some();
    question.keeps_going = args.keep_going;
    question.exhaustive.bytes_max = settings.search_memory();
    question.exhaustive.bounds.max_states = Some(settings.number("max-states"));
    let has_script = !question.scenario.script.is_empty();
    let sampling = &mut question.sampling;
    if !has_script {
        sampling.strategy = strategy(settings, args);
    }
    if *settings.source("runs") != Source::Default || !has_script && sampling.strategy == Strategy::SingleRuns {
        question.seeds = settings.number("runs");
    } else if is_tour(args) {
        let has_races = sampling.strategy == Strategy::Default
            && args.property.is_empty()
            && !question.expected.expects_violation();
        question.seeds = if has_races {
            EXPLORATIONS_BESIDE_RACES
        } else {
            EXPLORATIONS_OF_TOUR
        };
    }
    sampling.sampler = sampler(call);
    sampling.shard = args.shard.unwrap_or((0, 1));
    sampling.shrinks = !args.no_shrink;
    // The small world of a bug has the faults of the catalogue.
    sampling.small_world = (args.shard.is_none() && args.faults.is_empty()).then(|| trials::limits(settings));
    if args.property.is_empty() {
        settings.overridden_keys().for_each(|key| question.ask_about(key));
    }
    question
}

/// Calls that count runs or save them keep `swarm`, so that they repeat the runs of earlier releases.
fn strategy(settings: &Settings, args: &Explore) -> Strategy {
    let counts_runs = *settings.source("runs") != Source::Default || args.shard.is_some() || args.save.is_some();
    match settings.sampler() {
        "auto" if !counts_runs => Strategy::Default,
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
