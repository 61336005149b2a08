//! The search of `sim explore`: many seeds between some short searches.

mod explored;
mod plays;
mod repeats;
mod seeds;
mod small_world;

use models::config::TimeModel;
use sim_core::words::counted;
use sim_diagnosis::answer::{Exit, Extent};
use sim_diagnosis::survey::{Proof, Survey};
use sim_formats::build::{Refusal, build};

use super::Question;
use super::by_kind;
use super::host::{Host, Stop};
use super::question::{Repeats, Strategy};
use super::search::{Findings, Search};
pub use explored::{Coverage, Explored, FirstViolation, NotablePlays, Play, ViolatingRun};
pub use seeds::STEPS_MAX;
pub use small_world::SmallWorldSearch;

/// Searches for what the faults of a scenario can do to its records, as `sim explore` does. It proves only a small scenario.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn explore(question: &Question, host: &dyn Host) -> Result<Findings<Explored>, Refusal> {
    if !question.has_short_searches() || !question.scenario.script.is_empty() {
        return explore_whole(question, host);
    }
    let built = build(&question.scenario, Some(TimeModel::Free))?;
    let Some(mut of_kinds) = by_kind::ask(question, &built, host, explore_whole, Explored::cases)? else {
        return explore_whole(question, host);
    };
    if let Extent::AllStates(states) = of_kinds.answer.extent {
        of_kinds.answer.extent = Extent::Sample(format!("all {} of single partitions", counted(states, "state")));
        of_kinds.details.coverage = Coverage::Seeds;
    }
    if of_kinds.exit != Exit::Expected
        || built.config.partitions.len() > by_kind::PARTITIONS_SEARCHED_MAX
        || host.stop().is_some()
    {
        return Ok(of_kinds);
    }
    // What the settings allow is known by now, so the whole cluster only gets seeds, for the bugs that need several partitions.
    let mut whole = question.clone();
    whole.sampling.strategy = Strategy::Explorer;
    whole.sampling.repeats = Repeats::None;
    whole.seeds = question.seeds.div_ceil(2);
    let of_whole = explore_whole(&whole, host)?;
    if of_whole.answer.violated.is_some() || of_whole.answer.is_interrupted {
        return Ok(by_kind::joined(of_kinds, of_whole));
    }
    Ok(of_kinds)
}

fn explore_whole(question: &Question, host: &dyn Host) -> Result<Findings<Explored>, Refusal> {
    let has_script = !question.scenario.script.is_empty();
    let pace = if has_script { TimeModel::Clock } else { TimeModel::Free };
    let built = build(&question.scenario, Some(pace))?;
    let is_overdue = || host.stop() >= Some(Stop::Overdue);
    let mut search = Search::new(question, &built, host, &is_overdue);
    // A harmless bug of an old release must not end the search for a loss.
    if question.has_short_searches() {
        search.judge.catalogue = Some(crate::catalogued);
    }
    // A script decides what happens, so only its random faults are searched.
    if has_script {
        return plays::explore(&search);
    }
    let sampling = &question.sampling;
    let is_default = sampling.strategy == Strategy::Default;
    let mut survey = Survey::new(search.judge, crate::catalogued, question.first_seed)
        .asking(sampling.also_asked)
        .counting_delays(is_default);

    // A scenario that waits for one violation asks about nothing else.
    let has_short_searches = question.has_short_searches();

    // What the settings allow violates no property, so the seeds would not report it.
    if has_short_searches {
        survey.search_with_few_delays(|_| true);
    }
    if has_short_searches || sampling.repeats == Repeats::All {
        survey.search_for_harms();
    }
    let proof = if has_short_searches {
        prove_or_search_deeper(&search, &mut survey)
    } else {
        None
    };
    let mut explored = seeds::run(&search, proof)?;
    // A seed can lose a record without a violation, and a broken invariant is not yet a harm.
    repeats::add_outcomes(&search, &mut survey, &explored, has_short_searches);
    // Only the short searches have the timeouts that faults cause, and the expected loss may need one.
    let misses_expected = is_default && !has_short_searches && explored.first.is_none();
    if misses_expected {
        survey.search_with_few_delays(|_| true);
        survey.search_for_losses();
    }
    // Shrinking keeps the order of a run, and another order may need fewer faults.
    if is_default {
        survey.minimise_faults();
    }
    if has_short_searches || misses_expected {
        explored.add_violation_that_seeds_missed(question, &mut survey);
    }

    let watched = match &explored.coverage {
        Coverage::Proved(proof) => proof.watched.clone(),
        Coverage::NoPropertyApplies | Coverage::Seeds => survey.open_properties(),
    };
    let mut answer = explored.conclude(&search, |extent| survey.answer(extent, &watched));
    if is_default && sampling.seeks_remedy {
        answer.remedy = answer.head().and_then(|head| survey.remedy(head));
    }
    Ok(search.findings(answer, explored))
}

/// Returns a proof if that is quick, which makes the seeds needless. Otherwise looks for what the seeds are likely to miss.
fn prove_or_search_deeper(search: &Search<'_>, survey: &mut Survey<'_>) -> Option<Proof> {
    let proof = survey.prove();
    if proof.is_none() {
        search.look_for_narrow_losses(survey);
    }
    // An invariant that the scenario does not select can lead the way to a harm.
    survey.search_for_other_promises();
    proof
}
